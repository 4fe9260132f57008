// "My lectures": opening one never writes, and a change saves itself. `tests/lectures.test.mjs` has the long walk.
import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { SITE } from '../support/addresses.mjs';
import { accessibilityFaults } from '../support/axe.mjs';
import { Playground } from '../support/page.mjs';
import { addToNewestLecture, download, downloadLecture, makeSlide, pressInDialog, storedLectures } from '../support/slides.mjs';
import { downloaded, jumpTo, notice } from '../support/lecture.mjs';
import { test, expect } from '../support/test.mjs';

const STEPS = '2.v4EAAABwAAAAMABQDQDxB7AAAA0A8C_qPoA0kG.raft..ring-logs..Mine';
const STORY = 'story.sandbox.600000_2-1962000_3.v4EgAA3bjWwwgAAAoMaGVhcnRiZWF0LW1zZAtlbGVjdGlvbi1tc-gHCmxhdGVuY3ktbXMBCWppdHRlci1tcwAHc3luYy1tcwULcGF0aWVuY2UtbXPoBwV0cmllcx4JY3VzdG9tZXJzAQVtb25leYDC1y8Fc3RvY2vAhD0DAAUC9AMQewAAAQJzAqDA7wELkA';
const OTHER = { deck: ['boss', 'election'], talk: 'The other', speaker: '', own: [] };

const names = page => page.locator('#my-lectures li:not(.deleted) b');
const row = (page, name) => page.locator('#my-lectures li').filter({ hasText: name });
const order = page => page.locator('.order b');
const button = (page, name) => page.getByRole('button', { name });

/** Opens the lecturers' page in a browser that has stored only these lectures. */
async function teachWith(page, lectures, fragment = '') {
  await page.goto('en/glossary/');
  await page.evaluate(lectures => {
    localStorage.clear();
    lectures.forEach((body, nth) => localStorage.setItem(`playground.doc.lecture.${nth}`, JSON.stringify({ changed: 1, body })));
  }, lectures);
  await page.goto(`en/lecturers/${fragment}`);
}

async function addToLecture(page) {
  await page.goto(await page.getByRole('link', { name: 'Add to my lecture' }).getAttribute('href'));
  await addToNewestLecture(page);
}

async function editInOrder(page, nth, change) {
  await page.locator('.order button').nth(nth).click();
  await pressInDialog(page, 'Edit');
  await button(page, 'Save changes').waitFor();
  await change();
  await pressInDialog(page, 'Save changes');
}

test('a lecture is edited from its link and from its file, in a browser that has another', async ({ page, allowed, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  test.slow();
  allowed.push(/^request: file:/);
  await (await Playground.open(page, 'en/sandbox/', { motion: 'reduce' })).button('crashLeader').click();
  await button(page, 'Make a slide').click();
  await page.getByLabel('Title').fill('A, <b>B</b>.');
  await addToLecture(page);
  await (await Playground.open(page, 'en/sandbox/', { view: 'raft', autoplay: 0 })).button('crashLeader').click();
  await makeSlide(page, 'Steps');
  await addToLecture(page);
  await page.goto('en/lecturers/?slide=story.cloudflare-2020');
  await addToNewestLecture(page);
  const file = await downloadLecture(page);
  await page.locator('#my-lecture').click();
  await pressInDialog(page, 'Link');
  const link = await page.locator('.go textarea').inputValue();

  await page.goto(pathToFileURL(file).href);
  await page.locator('#lecture-slides').click();
  await expect(page.locator('.lecture-bar .popup')).toContainText(/A, <b>B<\/b>\..*Open a saved lecture/);
  await expect(page.locator('#edit-lecture')).toBeHidden();

  const ways = [
    () => page.goto(link).then(() => page.getByRole('link', { name: 'Edit' }).click()),
    () => page.locator('#lecture-file').setInputFiles(file),
  ];
  for (const open of ways) {
    await teachWith(page, [OTHER]);
    await open();
    await expect(order(page)).toHaveText(['A, <b>B</b>.', 'Steps', /Cloudflare/]);
    await editInOrder(page, 0, () => page.getByLabel('Title').fill('Changed'));
    await editInOrder(page, 1, async () => {
      await expect(page.getByLabel('Title')).toHaveValue('Steps');
      await page.locator('.slide-steps li:has(:checked) + li:not(:has(:checked)) input').check();
    });
    await expect(order(page)).toHaveText(['Changed', 'Steps', /Cloudflare/]);
    await expect(page.locator('.own small')).toHaveText([/\d/, 'Steps: 2']);
    await page.locator('#play-lecture').click();
    await expect(page.locator('.lecture-bar li button')).toHaveText(['Changed', 'Steps', /Cloudflare/]);
    await expect(page.frameLocator('[data-place=shown]').locator('.signpost .name')).toHaveText('Changed');
    expect(await storedLectures(page)).toEqual([expect.objectContaining({ talk: '' }), OTHER]);
  }
});

test('two lectures from ready decks outlast the visit, and a deleted one comes back', { tag: '@core' }, async ({ page, context }) => {
  await teachWith(page, []);
  for (const deck of ['45 minutes', '90 minutes']) {
    const before = await storedLectures(page);
    await page.locator('#raft-paper').getByRole('button', { name: deck }).click();
    await expect(page.getByText('Your first change saves a copy.')).toBeVisible();
    expect(await storedLectures(page)).toEqual(before);
    await page.getByLabel('Title', { exact: true }).fill(`My ${deck}`);
    await pressInDialog(page, 'Take out', 'Close');
  }
  await page.goto(`en/lecturers/?slide=${STEPS}&title=Mine`);
  expect(await accessibilityFaults(page, { include: '#which-lecture' })).toEqual([]);
  await page.locator('#which-lecture li').filter({ hasText: 'My 45' }).getByRole('button').click();
  await expect(order(page)).toHaveCount(12);
  expect(await accessibilityFaults(page, { include: 'dialog' })).toEqual([]);
  await page.close();

  const later = await context.newPage();
  await later.goto('en/lecturers/');
  await row(later, 'My 45').getByRole('button', { name: 'Delete' }).click();
  await expect(names(later)).toHaveText(['My 90 minutes']);
  await later.keyboard.press('Enter');
  for (const [name, count] of [['My 45 minutes', 1], ['My 90 minutes', 0]]) {
    await row(later, name).getByRole('link', { name: 'Present' }).click();
    await expect(later.locator('[data-place=shown] [data-says=title]')).toHaveText(name);
    await expect(later.locator('.lecture-bar li button').filter({ hasText: 'Mine' })).toHaveCount(count);
    await later.goBack();
  }
});

test('two tabs follow each other, through a reload, Back, the other language and "Leave"', async ({ page, context }) => {
  await teachWith(page, [OTHER], `#draft=heartbeat,majority-quorum,${STEPS}`);
  await pressInDialog(page, 'Take out');
  const other = await context.newPage();
  await other.goto('en/lecturers/');
  await other.locator('#boss').getByLabel('Add to my lecture').check();
  await expect(order(page)).toHaveCount(3);
  await page.keyboard.press('Control+z');
  await expect(other.locator('#boss').getByLabel('Add to my lecture')).not.toBeChecked();

  await row(other, 'The other').getByRole('button', { name: 'Edit' }).click();
  await pressInDialog(other, 'Take out');
  const before = await storedLectures(page);
  const isStillOpen = () => expect(page.locator('#my-lecture')).toContainText(/(Slides: |슬라이드 )2/);
  await page.reload();
  await isStillOpen();
  await page.getByRole('link', { name: '한국어' }).click();
  await isStillOpen();
  await page.goBack();
  await page.locator('#my-lecture').click();
  await page.locator('#play-lecture').click();
  await downloaded(page);
  await page.getByRole('link', { name: 'Leave' }).press('Enter');
  await isStillOpen();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await storedLectures(page)).toEqual(before);
});

test('the link of "90 minutes" has a QR code, and says when it is cut', async ({ page }) => {
  await page.goto('en/lecturers/#draft=raft-90');
  await pressInDialog(page, 'Link');
  await expect(page.locator('.qr')).toBeVisible();
  const link = await page.locator('.go textarea').inputValue();
  expect(link.replace(SITE, '').length).toBeLessThan(70);
  await page.goto(link.replace('deck=raft-90', 'deck=raft-90.1-9'));
  await expect(notice(page)).toContainText('cut off or altered');
});

test('a cut link and a file that is no lecture are named', async ({ page }, testInfo) => {
  for (const length of [25, 90]) {
    await teachWith(page, [OTHER], `#draft=heartbeat,${STORY.slice(0, length)}`);
    await expect(page.locator('#dialog-about')).toContainText('Slides are missing');
  }
  const file = testInfo.outputPath('notes.html');
  await writeFile(file, '<html><script>localStorage.clear()</script><p data-start="?deck=boss">');
  await page.locator('#lecture-file').setInputFiles(file);
  await expect(page.locator('#not-opened')).toContainText('notes.html: This is not a saved lecture.');
  expect(await storedLectures(page)).toEqual([OTHER]);
});

test('"Edit" replaces an own slide at its place, and is undone', async ({ page }) => {
  await teachWith(page, [{ ...OTHER, deck: ['boss', STEPS, 'election'], own: [{ item: STEPS, title: 'Mine' }] }]);
  await page.locator('.own').getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel('Title').fill('Renamed');
  await pressInDialog(page, 'Save changes');
  await expect(order(page)).toHaveText([/./, 'Renamed', /./]);
  await pressInDialog(page, 'Undo');
  await expect(order(page)).toHaveText([/./, 'Mine', /./]);
  expect(await storedLectures(page)).toHaveLength(1);
});

test('a story that was stored without a title in its item has that of its card everywhere', async ({ page, browserName }) => {
  await teachWith(page, [{ ...OTHER, deck: ['opening', STORY, 'summary'], own: [{ item: STORY, title: 'Who takes over?' }] }]);
  await page.locator('#my-lecture').click();
  await pressInDialog(page, 'Link');
  const link = await page.locator('.go textarea').inputValue();
  if (browserName !== 'firefox') {
    await pressInDialog(page, 'PowerPoint');
    expect(await readFile(await download(page, page.locator('.go .main'), 'lecture.pptx'), 'utf8')).toContain('· Who takes over?');
  }
  await pressInDialog(page, 'Present');
  await page.locator('#play-lecture').click();
  await jumpTo(page, 'Summary');
  await expect(page.locator('.lecture-outline li')).toHaveText(['Who takes over?']);
  await teachWith(page, []);
  await page.goto(link);
  await jumpTo(page, 'Summary');
  await expect(page.locator('.lecture-outline li')).toHaveText(['Who takes over?']);
});
