// "Replay your Raft logs": files that somebody's servers wrote, from the first drop to the verdicts.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { test, expect } from '../support/test.mjs';

const EXAMPLE = readFileSync(new URL('../../crates/recording/src/two-leaders.ndjson', import.meta.url));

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
