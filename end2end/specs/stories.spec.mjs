// Stories as slides: the deck "The ten patterns", and the way from a watched run to a file. `tests/it/stories.rs` checks
// their screens.
import { readFile } from 'node:fs/promises';
import { downloaded, jumpTo, notice, position, press, slideOf } from '../support/lecture.mjs';
import { Playground } from '../support/page.mjs';
import { copyCode, deckWith, download, follow, pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const reached = page => slideOf(page).locator('.dots-of-story .reached');

async function makeSlideOfCrash(page) {
  await Playground.open(page, 'en/', { speed: 10 });
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await expect(page.locator('#stage .server.leader:not(.down)')).toHaveAccessibleName(/term 2/);
  await page.getByRole('button', { name: 'Make a slide' }).click();
}

test('one press presents the ten patterns, and an impatient press finishes its screen', { tag: '@core' }, async ({ page }) => {
  await page.goto('en/lecturers/');
  await page.locator('#ten-patterns').getByRole('link', { name: 'Present' }).click();
  await expect(page.getByRole('img', { name: /^Ten patterns of/ })).toBeVisible();
  await downloaded(page);
  await jumpTo(page, 'All together');
  await expect(slideOf(page).locator('.signpost .name')).toHaveText('All together');
  await expect(slideOf(page).locator('.story-heading p')).toContainText('C takes over, and the sale survives.');
  await press(page, 'PageDown', 2);
  await expect(reached(page)).toHaveCount(2);
  await page.reload();
  await expect(reached(page)).toHaveCount(2);
  await press(page, 'PageUp', 2);
  await expect(position(page)).toHaveText('11 / 14');
  await jumpTo(page, 'The finished shop');
  await expect(page.getByRole('img', { name: /Durability first/ })).toBeVisible();
});

test('a deck counts the presses of a pasted story', async ({ page }) => {
  await page.goto('en/lecturers/');
  await page.goto(deckWith(await page.evaluate(copyCode, ['story.home'])));
  await page.locator('.reveal.ready').waitFor();
  await follow(page, 'PageDown', [0, 1, 2, 3]);
  await expect(page.locator('consensus-slide iframe').contentFrame().getByRole('heading', { name: 'Will Cheolsu pay twice?' })).toBeVisible();
});

test('a run on the home page becomes a PowerPoint file and a card of the lecture', async ({ page, context, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await makeSlideOfCrash(page);
  const archive = await readFile(await download(page, page.locator('.go .main'), 'story.pptx'), 'latin1');
  expect(archive.split('<p:sld ').at(-1)).toContain('Who takes over?');

  const [teach] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'Add to my lecture' }).click()]);
  await expect(teach.locator('#which-lecture .thumb img')).toBeVisible();
  await teach.getByRole('button', { name: 'An empty lecture' }).click();
  await expect(teach.locator('.order b')).toHaveText('Who takes over?');
  await teach.goto(`${await teach.locator('#play-lecture').evaluate(link => link.href)}#press=last`);
  await expect(slideOf(teach).getByRole('heading', { name: 'Who takes over?' })).toBeVisible();
});

/** Presses the main button, and "Cancel" once the export is under way. */
async function cancelInTheMiddle(page) {
  await page.locator('.go .main').click();
  // This runs once for each painted frame, so it never sees the middle of an export that freezes the page.
  await page.getByRole('dialog').evaluate(async dialog => {
    while (!(dialog.querySelector('progress')?.value > 0.2)) await new Promise(requestAnimationFrame);
    dialog.querySelector('.exporting button').click();
  });
  await expect(page.getByRole('dialog')).toContainText('Nothing was saved.');
  await expect(page.getByRole('progressbar')).toHaveCount(0);
}

test('a GIF and a PowerPoint file can be cancelled in their middle, and leave the run alone', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  test.slow();
  const files = [];
  page.on('download', file => files.push(file.suggestedFilename()));
  await makeSlideOfCrash(page);
  await cancelInTheMiddle(page);
  await pressInDialog(page, 'Animation (GIF)');
  await cancelInTheMiddle(page);

  // The cancelled exports had less left to do than this one.
  const gif = await readFile(await download(page, page.getByRole('button', { name: 'Save as a GIF' }), 'story.gif'));
  expect([gif.toString('latin1', 0, 6), gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual(['GIF89a', 1280, 720]);
  expect(files).toEqual(['Who takes over.gif']);
  await expect(page.locator('#server-A')).toHaveClass(/down/);
});

test('a lecture\'s export ends at "Cancel", and when its dialog closes', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  const files = [];
  page.on('download', file => files.push(file.suggestedFilename()));
  await page.goto('en/lecturers/');
  await page.locator('#election').getByLabel('Add to my lecture').check();
  await page.locator('#my-lecture').click();
  await pressInDialog(page, 'PowerPoint');
  await cancelInTheMiddle(page);
  await pressInDialog(page, 'Download for PowerPoint', 'Close');

  await page.locator('#election > a').click();
  await download(page, page.locator('.picks ~ .go .main'), 'election.pptx');
  expect(files).toEqual(['An election.pptx']);
});

test('an incident goes into the lecture, and its steps lead back to its story', async ({ page, context }) => {
  await Playground.open(page, 'en/cloudflare-2020/', { 'make-slide': 1 });
  await pressInDialog(page, 'Raft steps instead', 'Story instead');
  const [teach] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'Add to my lecture' }).click()]);
  await teach.getByRole('button', { name: 'An empty lecture' }).click();
  await teach.locator('#play-lecture').click();
  await expect(slideOf(teach).getByRole('heading', { name: 'Does A stay the leader?' })).toBeVisible();

  await press(teach, 'PageDown', 2);
  await expect(slideOf(teach).locator('.dots-of-story .reached')).toHaveCount(2);
  await jumpTo(teach, 'Cloudflare');
  await expect(slideOf(teach).locator('.dots-of-story .reached'), 'the list restarts the current slide').toHaveCount(1);
});

test('a link that is cut inside an item says that a slide is missing', async ({ page }) => {
  await page.goto('en/lecture/?embed=1&deck=problems,story.home.2020000_4-25');
  await expect(notice(page)).toContainText('Slides are missing');
  await page.goto('en/lecturers/?slide=story.home.2020000_4-25');
  await expect(page.getByRole('alert')).toContainText('The slide was not added');
});
