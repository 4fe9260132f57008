// Grading a class on the homework page.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { test, expect } from '../support/test.mjs';

const CLASS = fileURLToPath(new URL('../../tests/released/homework/formats', import.meta.url));

test('a folder of homework becomes a table and a CSV, and a failure opens its run', { tag: '@core' }, async ({ page, context, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright cannot choose a folder in Firefox');
  test.slow();
  const requests = [];
  context.on('request', request => requests.push(`${request.method()} ${request.url()}`));
  await page.goto('en/homework/');
  expect(requests.filter(request => request.includes('grader')), 'loaded before files are chosen').toEqual([]);

  await page.getByLabel('Choose a folder').setInputFiles(CLASS);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await expect(page.getByText('Graded 9 submissions.')).toBeVisible({ timeout: 240_000 });
  const row = name => page.getByRole('row', { name });
  await expect(row('김철수_8').getByRole('cell')).toHaveText(['2 of 5', '✓', '✓', '–', '–', '–', '']);
  await expect(page.getByText('Ticked, but submitted by nobody: already_done, on_message, grants_vote.')).toBeVisible();
  await page.getByRole('checkbox', { name: 'already_done' }).uncheck();
  await expect(row('김철수_8').getByRole('cell')).toHaveText(['2 of 4', '✓', '✓', '–', '–', '']);
  for (const name of ['on_message', 'grants_vote']) await page.getByRole('checkbox', { name }).uncheck();
  await expect(row('9-nothing').getByRole('cell')).toHaveText(['0 of 2', '–', '–', /There is no function/]);
  expect(requests.filter(request => !request.startsWith('GET ')), 'uploads').toEqual([]);

  const opening = context.waitForEvent('page');
  await row('3-zip').getByRole('link', { name: 'confirmed: A confirmed purchase is lost.' }).press('Enter');
  const run = await opening;
  await expect(run.getByRole('heading', { name: /^The failure depends on this decision/ })).toBeVisible();
  await expect(run.getByRole('heading', { name: /^Your code.*confirmed/ })).toBeVisible();

  const saving = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download CSV' }).click();
  const csv = await readFile(await (await saving).path(), 'utf8');
  expect(csv).toMatch(/^\ufeffname,hold,is_majority,confirmed,harm,run\r\n"1-file",2,1,1,"",\r\n"2-folder",1,0,1,/);
});

test('the ticks survive a reload, the language switch and a new tab', async ({ page, context }) => {
  const ticked = tab => tab.locator('.functions label:has(:checked) code');
  await page.goto('en/homework/');
  for (const name of ['is_majority', 'confirmed', 'already_done', 'on_message', 'grants_vote']) await page.getByRole('checkbox', { name }).uncheck();
  await expect(page.getByRole('button', { name: 'Copy the link' })).toBeDisabled();
  await page.getByLabel('Choose files').setInputFiles({ name: 'kim.txt', mimeType: 'text/plain', buffer: Buffer.from('Hello') });
  await expect(page.getByText('No task is ticked.')).toBeVisible();

  await page.getByRole('checkbox', { name: 'may_commit' }).check();
  const other = await context.newPage();
  await other.goto('en/homework/');
  await expect(ticked(other)).toHaveText(['may_commit']);

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByRole('link', { name: '한국어' }).click();
  await expect(page).toHaveURL(/\/ko\//);
  await expect(ticked(page)).toHaveText(['may_commit']);
});
