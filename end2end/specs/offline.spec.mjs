// A lecturer without a web server, as in "Without a web server" in docs/embedding.md.
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { unzipSync } from 'fflate';
import { SITE } from '../support/addresses.mjs';
import { slideOf } from '../support/lecture.mjs';
import { Playground } from '../support/page.mjs';
import { sampleFirst } from '../support/sample.mjs';
import { addToNewestLecture, copyCode, download, downloadLecture, follow, makeSlide, pressInDialog, writeDeck } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const NAME = '놀이터 #1 (50% & more).html';
const TITLE = '<b>Mine</b> & $& TITLE';

const ours = path => new URL(path, import.meta.url);

test.skip(({ browserName }) => browserName === 'firefox', 'Playwright does not see downloads in Firefox');
test.beforeEach(({ allowed }) => { allowed.push(/^request: file:/); });

function downloadedSandbox() {
  const file = test.info().outputPath(NAME);
  mkdirSync(dirname(file), { recursive: true });
  copyFileSync(ours('../../dist/playground.html'), file);
  return `${pathToFileURL(file)}?page=en/sandbox/&`;
}

for (const [source, sandbox] of sampleFirst([['the downloaded file', downloadedSandbox], ['localhost', () => 'en/sandbox/?']])) {
  test(`a deck and a lecture that were made from ${source} work in the hall`, async ({ page, context, browser }) => {
    test.slow();
    await page.goto(`${sandbox()}view=raft&purchase=1&seed=7&autoplay=0`);
    await new Playground(page).ready();
    await new Playground(page).button('crashLeader').click();
    await makeSlide(page, TITLE);
    const own = await page.getByRole('dialog').locator('textarea').inputValue();
    const [shelf] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'Add to my lecture' }).click()]);
    await addToNewestLecture(shelf);
    const lecture = await downloadLecture(shelf);
    const zip = await download(page, page.getByRole('button', { name: 'Download the files' }), 'files.zip');
    const code = own + await shelf.evaluate(copyCode, ['election', 'heartbeat']);
    const stick = test.info().outputPath('USB stick');
    renameSync(await writeDeck(code, unzipSync(readFileSync(zip))), stick);
    rmSync(test.info().outputPath(NAME), { force: true });
    await Promise.all([page.close(), shelf.close()]);

    const hall = await browser.newContext({ offline: true });
    const [deck, url] = [await hall.newPage(), pathToFileURL(join(stick, 'index.html'))];
    await deck.goto(url.href);
    await deck.waitForFunction(() => window.Reveal?.isReady());
    await follow(deck, 'PageDown', [0, 1, 0, 1, 2, 3, 4, 5, 6, 0, 1, 2, 'After']);

    const [speaker] = await Promise.all([hall.waitForEvent('page'), deck.keyboard.press('s')]);
    const current = speaker.frameLocator('#current-slide iframe');
    // reveal.js loses a press that comes while its speaker view is starting.
    await expect(current.locator('.reveal.ready iframe[data-shown]')).toHaveCount(1);
    await follow(deck, 'PageUp', [2]);
    await expect(current.locator('section.present iframe[data-shown="2"]')).toHaveCount(1);
    await follow(deck, 'PageUp', [1, 0], speaker.keyboard);
    await speaker.close();

    await deck.goto(`${url}?print-pdf`);
    await expect(deck.locator('.pdf-page [data-shown]')).toHaveCount(2 + 7 + 3);
    for (const name of [TITLE, 'B leads term 2.']) await expect(deck.getByAltText(name)).toBeVisible();

    await deck.goto(`${pathToFileURL(lecture)}?embed=1&page=2&token=abc`);
    await expect(slideOf(deck).getByRole('status'), 'with the query of a learning platform').toContainText(TITLE);
    await expect(deck).toHaveURL(/token=abc/);
    await hall.close();
  });
}

test('a saved lecture plays by touch, from a server that accepts one exact URL', async ({ page, browser }) => {
  test.slow();
  await page.goto('en/lecturers/');
  for (const id of ['majority-quorum', 'partition']) await page.locator(`#${id}`).getByLabel('Add to my lecture').check();
  const body = readFileSync(await downloadLecture(page));
  const tablet = await browser.newPage({ hasTouch: true, viewport: { width: 820, height: 1100 } });
  const [signed, refused] = [`${SITE}lecture.html?expires=1&signature=abc`, []];
  await tablet.route(/^http/, route => {
    if (route.request().url() === signed) return route.fulfill({ body, contentType: 'text/html' });
    refused.push(route.request().url());
    return route.fulfill({ status: 403 });
  });
  await tablet.goto(signed);
  const bar = tablet.getByRole('navigation', { name: 'Lecture' });
  const position = bar.getByRole('progressbar');
  await expect(position).toHaveText('1 / 2');
  for (let press = 0; press < 3; press++) await bar.getByRole('button', { name: 'Step forward' }).tap();
  await expect(slideOf(tablet).locator('.dock .right'), 'the third press has finished the answer').toBeVisible();
  await bar.getByRole('button', { name: 'Step forward' }).tap();
  await expect(position).toHaveText('2 / 2');
  await bar.getByRole('button', { name: 'Step back' }).tap();
  await expect(position).toHaveText('1 / 2');
  await expect(slideOf(tablet).locator('html')).toHaveAttribute('data-step', 'answer');
  await bar.getByRole('button', { name: 'Slides' }).tap();
  await bar.getByRole('listitem').last().tap();
  await expect(position).toHaveText('2 / 2');
  expect(refused.filter(url => !url.endsWith('favicon.ico'))).toEqual([]);
  await tablet.close();
});

test('a slide whose files are missing shows its title and names them', { tag: '@core' }, async ({ page, allowed }) => {
  allowed.push(/^console: .*ERR_FILE_NOT_FOUND/);
  await page.goto('en/lecturers/');
  const code = await page.evaluate(copyCode, ['election']);
  for (const files of [{}, { 'embed.js': readFileSync(ours('../../dist/embed.js')) }]) {
    await page.goto(pathToFileURL(join(await writeDeck(code, files), 'index.html')).href);
    await page.waitForFunction(() => window.Reveal?.isReady());
    await page.keyboard.press('PageDown');
    await expect(page.locator('section.present')).toHaveText(/^An election.*playground\.html, embed\.js/, { useInnerText: true });
  }
});

test('on localhost, a link says that it works only here', async ({ page }) => {
  await page.goto('en/homework/');
  await expect(page.getByText('works only on this computer')).toBeVisible();
  await (await Playground.open(page, 'en/sandbox/')).button('share').click();
  await expect(page.getByRole('dialog')).toContainText('This link works only on this computer.');
});

test('a local copy of a published site makes code for that site, or for use offline', async ({ page }) => {
  await page.route(`${SITE}en/lecturers/`, async route => {
    const body = (await (await route.fetch()).text()).replace('<html ', '<html data-site="https://example.org/raft" ');
    await route.fulfill({ body, contentType: 'text/html' });
  });
  await page.goto('en/lecturers/');
  expect(await page.evaluate(copyCode, ['election'])).toContain('href="https://example.org/raft/en/sandbox/?embed=1&');
  await page.locator('#election > a').click();
  await page.getByText('Options').click();
  await expect(page.getByLabel('For use offline')).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Download the files' })).toBeHidden();
  await page.getByLabel('For use offline').check();
  await pressInDialog(page, 'Close');
  expect(await page.evaluate(copyCode, ['election'])).toContain('href="playground.html?page=en/sandbox/&amp;embed=1&');
});
