// A lecture opens as a draft, from its link, its file or a ready deck. Only "Keep as my lecture" touches the stored one.
import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { accessibilityFaults } from '../support/axe.mjs';
import { Playground } from '../support/page.mjs';
import { download, downloadLecture, makeSlide, pressInDialog } from '../support/slides.mjs';
import { downloaded, jumpTo } from '../support/lecture.mjs';
import { test, expect } from '../support/test.mjs';

const STEPS = '2.v4EAAABwAAAAMABQDQDxB7AAAA0A8C_qPoA0kG.raft..ring-logs..Mine';
const STORY = 'story.sandbox.600000_2-1962000_3.v4EgAA3bjWwwgAAAoMaGVhcnRiZWF0LW1zZAtlbGVjdGlvbi1tc-gHCmxhdGVuY3ktbXMBCWppdHRlci1tcwAHc3luYy1tcwULcGF0aWVuY2UtbXPoBwV0cmllcx4JY3VzdG9tZXJzAQVtb25leYDC1y8Fc3RvY2vAhD0DAAUC9AMQewAAAQJzAqDA7wELkA';
const OTHER = { 'playground.lecture': '["boss","election"]' };

const stored = page => page.evaluate(() => ({ ...localStorage }));
const order = page => page.locator('.order b');
const button = (page, name) => page.getByRole('button', { name });

/** Opens the lecturers' page in a browser that has stored only this. */
async function teachWith(page, values, fragment = '') {
  await page.goto('en/glossary/');
  await page.evaluate(values => { localStorage.clear(); Object.assign(localStorage, values); }, values);
  await page.goto(`en/lecturers/${fragment}`);
}

async function addToLecture(page) {
  await page.goto(await page.getByRole('link', { name: 'Add to my lecture' }).getAttribute('href'));
  await button(page, 'My lecture').waitFor();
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
  const file = await downloadLecture(page);
  await button(page, 'My lecture').click();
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
  for (const openDraft of ways) {
    await teachWith(page, OTHER);
    await openDraft();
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
    expect(await stored(page)).toEqual(OTHER);
  }
});

test('a ready lecture leaves the stored one alone until it is kept, and keeping is undone', { tag: '@core' }, async ({ page }) => {
  await teachWith(page, OTHER);
  await button(page, '45 minutes').click();
  await pressInDialog(page, 'Take out');
  await expect(order(page)).toHaveCount(11);
  expect(await accessibilityFaults(page, { include: 'dialog' })).toEqual([]);
  await pressInDialog(page, 'Close');
  await page.evaluate(() => document.body.appendChild(Object.assign(document.createElement('a'), { href: '#questions' })).click());
  await expect(page).toHaveURL(/#draft=opening,/);
  await page.reload();
  await expect(order(page)).toHaveCount(11);
  expect(await stored(page)).toEqual(OTHER);

  await pressInDialog(page, 'Keep as my lecture');
  expect(JSON.parse((await stored(page))['playground.lecture'])).toHaveLength(13);
  await page.reload();
  await button(page, 'Undo').click();
  expect(await stored(page)).toEqual(OTHER);
  await button(page, 'Draft').click();
  await expect(order(page)).toHaveCount(11);
});

test('a draft that another has replaced comes back, also in the other language', async ({ page }) => {
  await teachWith(page, {}, `#draft=heartbeat,${STEPS}`);
  await pressInDialog(page, 'Close');
  await button(page, '90 minutes').click();
  await pressInDialog(page, 'Undo', 'Close');
  await page.getByRole('link', { name: '한국어' }).click();
  await expect(order(page)).toHaveText(['다음 리더는 누구일까요?', 'Mine']);
  await expect(page.locator('#dialog-title')).toHaveText('초안');
});

test('"Leave" returns to the draft that was presented, until it is kept', async ({ page }) => {
  const presentAndLeave = async () => {
    await page.getByRole('dialog').getByText('Start', { exact: true }).click();
    await downloaded(page);
    await page.getByRole('link', { name: 'Leave' }).press('Enter');
  };
  await teachWith(page, OTHER, '#draft=heartbeat,majority-quorum');
  await pressInDialog(page, 'Take out');
  await presentAndLeave();
  await expect(order(page)).toHaveText(['How many copies?']);

  await pressInDialog(page, 'Keep as my lecture');
  await presentAndLeave();
  await expect(button(page, 'My lecture')).toBeVisible();
  await expect(button(page, 'Draft')).toBeHidden();
});

test('a cut link and a file that is no lecture are named', async ({ page }, testInfo) => {
  await teachWith(page, OTHER, `#draft=heartbeat,${STORY.slice(0, 25)}`);
  await expect(page.locator('#dialog-about')).toContainText('Slides are missing');
  const file = testInfo.outputPath('notes.html');
  await writeFile(file, '<html><script>localStorage.clear()</script><p data-start="?deck=boss">');
  await page.locator('#lecture-file').setInputFiles(file);
  await expect(page.locator('#not-opened')).toContainText('notes.html: This is not a saved lecture.');
  expect(await stored(page)).toEqual(OTHER);
});

test('"Edit" replaces a stored slide in both keys or in neither, and is undone', async ({ page }) => {
  const before = {
    'playground.own-slides': JSON.stringify([{ item: STEPS, title: 'Mine' }]),
    'playground.lecture': JSON.stringify(['boss', STEPS, 'election']),
  };
  const rename = async () => {
    await page.locator('.own').getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Title').fill('Renamed');
    await pressInDialog(page, 'Save changes');
    await expect(page.locator('.own b')).toHaveText(['Renamed']);
  };
  await teachWith(page, before);
  await rename();
  const after = await stored(page);
  expect(JSON.parse(after['playground.lecture'])).toEqual(['boss', JSON.parse(after['playground.own-slides'])[0].item, 'election']);
  await button(page, 'Undo').click();
  expect(await stored(page)).toEqual(before);

  await page.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (key === 'playground.lecture') throw new DOMException('', 'QuotaExceededError');
      setItem.call(this, key, value);
    };
  });
  await rename();
  await expect(page.getByRole('alert')).toContainText('cannot store');
  expect(await stored(page)).toEqual(before);
});

test('a story that was stored without a title in its item has that of its card everywhere', async ({ page, browserName }) => {
  await teachWith(page, {
    'playground.own-slides': JSON.stringify([{ item: STORY, title: 'Who takes over?' }]),
    'playground.lecture': JSON.stringify(['opening', STORY, 'summary']),
  });
  await button(page, 'My lecture').click();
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
  await teachWith(page, {});
  await page.goto(link);
  await jumpTo(page, 'Summary');
  await expect(page.locator('.lecture-outline li')).toHaveText(['Who takes over?']);
});
