// "Replay your Raft logs": files that somebody's servers wrote, from the first drop to the verdicts.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { test, expect } from '../support/test.mjs';

const EXAMPLE = readFileSync(new URL('../../crates/recording/src/two-leaders.ndjson', import.meta.url));

const clusterFiles = cluster => ['n1.log', 'n2.log', 'n3.log'].map(name => (
  [name, readFileSync(new URL(`../../crates/recording/clusters/${cluster}/${name}`, import.meta.url), 'utf8')]
));

/** Drops pairs of a name and a text on the page. */
const drop = (page, files) => page.evaluate(files => {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
}, files);

test('a file that cannot be played says why, and the next one opens at the broken moment', { tag: '@core' }, async ({ page }) => {
  await page.goto('en/your-raft/');
  const files = page.locator('#files');
  await files.setInputFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('hello\n') });
  await expect(page.getByText('This file does not show which server is the leader')).toBeVisible();
  // Two files, one of them packed.
  const lines = EXAMPLE.toString().trimEnd().split('\n');
  const half = nth => Buffer.from(lines.filter((_, line) => line % 2 === nth).join('\n') + '\n');
  await files.setInputFiles([
    { name: 'one.ndjson', mimeType: '', buffer: half(0) },
    { name: 'other.ndjson.gz', mimeType: '', buffer: gzipSync(half(1)) },
  ]);
  await expect(page.getByRole('heading', { name: 'Two leaders in term 1.' })).toBeVisible();
  await expect(page.getByText('D voted twice.')).toBeVisible();
  await expect(page.locator('.verdicts')).toContainText('One leader per term');
  await expect(page.getByRole('button', { name: /Crash|Buy|Retry/ })).toHaveCount(0);
});

test('the example needs no file', { tag: '@core' }, async ({ page }) => {
  await page.goto('ko/your-raft/');
  await page.getByRole('button', { name: '예시 보기' }).click();
  await expect(page.getByRole('heading', { name: '텀 1에 리더가 2대입니다.' })).toBeVisible();
  await expect(page.locator('.server.leader')).toHaveCount(2);
});

test('a file of several tests opens with the broken one, and shows any other', async ({ page }) => {
  await page.goto('en/your-raft/');
  const lines = EXAMPLE.toString().replace(/,"ts":[\d.]+/g, '').split('\n');
  const fine = lines.slice(0, 12);
  const buffer = Buffer.from([...fine, ...lines, ...fine].filter(Boolean).join('\n') + '\n');
  await page.locator('#files').setInputFiles({ name: 'raft.ndjson', mimeType: '', buffer });
  await expect(page.getByRole('heading', { name: 'Two leaders in term 1.' })).toBeVisible();
  const runs = page.getByRole('combobox', { name: 'Choose a run' });
  await expect(runs).toHaveValue('1');
  await runs.selectOption('Run 3: No violation was found.');
  await expect(page.getByRole('heading', { name: 'No violation was found.' })).toBeVisible();
});

test('lines of a product that contradict each other are cited in their own files', async ({ page }) => {
  await page.goto('en/your-raft/');
  const log = (id, start) => ({
    name: `${id}.log`,
    mimeType: '',
    buffer: Buffer.from(`${start}10:00:00 ${id} sent MsgVote request to c3 at term 2\n10:00:01 ${id} became leader at term 2\n`),
  });
  await page.locator('#files').setInputFiles([log('a1', ''), log('b2', '\n')]);
  await expect(page.getByRole('heading', { name: 'These lines contradict each other.' })).toBeVisible();
  await expect(page.getByText('Line 2 of a1.log · Line 3 of b2.log')).toBeVisible();
});

test('the example is called one, and each later drop replaces what is shown', async ({ page }) => {
  await page.goto('en/your-raft/');
  await page.getByRole('button', { name: 'Show an example' }).click();
  await expect(page.getByText('This is an example.')).toBeVisible();
  await expect(page.getByText('Names in the example')).toBeVisible();

  await drop(page, clusterFiles('etcd-text'));
  await expect(page.getByText('C = 8bac61c7d461607d (n1.log)')).toBeVisible();
  await expect(page.getByText('This is an example.')).toHaveCount(0);

  await drop(page, [['notes.txt', 'hello\n']]);
  await expect(page.getByText('This file does not show which server is the leader')).toBeVisible();
  await expect(page.locator('.recorded')).toBeHidden();

  await page.locator('#files').setInputFiles({ name: 'raft.ndjson', mimeType: '', buffer: EXAMPLE });
  await expect(page.getByRole('heading', { name: 'Two leaders in term 1.' })).toBeVisible();

  // A drop of no files changes nothing, and of quick drops the last one stays.
  await drop(page, clusterFiles('etcd-json'));
  await drop(page, clusterFiles('vault-json'));
  await drop(page, clusterFiles('mongodb'));
  await drop(page, []);
  await expect(page.getByText('Logs from MongoDB show only elections.')).toBeVisible();
  await expect(page.locator('.yours')).toHaveCount(0);
});

test('real logs open at their longest gap, with clock times, and tell no leader from an unknown one', async ({ page }) => {
  await page.goto('en/your-raft/');
  await page.locator('#files').setInputFiles(clusterFiles('mongodb').map(([name, text]) => ({ name, mimeType: '', buffer: Buffer.from(text) })));
  await expect(page.getByRole('heading', { name: '11:26:04: C is no longer the leader.' })).toBeVisible();
  await expect(page.locator('.leader-changes .long')).toHaveCount(4);
  await expect(page.locator('.missing-leader')).toHaveText('No leader');
  await expect(page.locator('.clock')).toContainText('11:26:04');
  await expect(page.locator('.lanes .outage').first()).toBeAttached();

  await page.getByRole('button', { name: '11:23:48: C no longer sees A as the leader.' }).click();
  await expect(page.locator('.missing-leader')).toHaveText('Leader unknown');
});
