// Stories as slides: the deck "The ten patterns", and the way from a watched run to a file. `tests/it/stories.rs` checks
// their screens.
import { readFile } from 'node:fs/promises';
import { downloaded, jumpTo, position, press, slideOf } from '../support/lecture.mjs';
import { Playground } from '../support/page.mjs';
import { copyCode, deckWith, download, follow, pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const next = page => slideOf(page).locator('.signpost .next');

async function makeSlideOfCrash(page) {
  await Playground.open(page, 'en/', { speed: 10 });
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await expect(page.locator('#stage .server.leader:not(.down)')).toHaveAccessibleName(/term 2/);
  await page.getByRole('button', { name: 'Make a slide' }).click();
}

test('one press presents the ten patterns, and an impatient press finishes its screen', { tag: '@core' }, async ({ page }) => {
  await page.goto('en/lecturers/');
  await page.locator('#ten-patterns').getByRole('link', { name: 'Present' }).click();
  await expect(page.getByRole('img', { name: /^The ten patterns/ })).toBeVisible();
  await downloaded(page);
  await jumpTo(page, 'Crash and retry');
  await expect(slideOf(page).locator('.signpost .name')).toHaveText('Crash and retry');
  await press(page, 'PageDown', 2);
  await expect(next(page)).toHaveText('Next: Crash leader');
  await press(page, 'PageDown', 2);
  await expect(next(page)).toHaveText('Next: Retry request');
  await page.reload();
  await expect(next(page)).toHaveText('Next: Retry request');
  await press(page, 'PageUp', 4);
  await expect(position(page)).toHaveText('11 / 13');
  await jumpTo(page, 'From one server to Raft');
  await press(page, 'PageDown');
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
  await expect(teach.locator('li.own .thumb img')).toBeVisible();
  await teach.getByRole('button', { name: 'My lecture' }).click();
  await expect(teach.locator('.order b')).toHaveText('1. Who takes over?');
  await teach.goto(`${await teach.locator('#play-lecture').evaluate(link => link.href)}#press=last`);
  await expect(slideOf(teach).getByRole('heading', { name: 'Who takes over?' })).toBeVisible();
});

test('a GIF can be cancelled, and leaves the run on the page alone', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await makeSlideOfCrash(page);
  await pressInDialog(page, 'Animation (GIF)', 'Save as a GIF', 'Cancel');
  await expect(page.getByRole('progressbar')).toHaveCount(0);
  const gif = await readFile(await download(page, page.getByRole('button', { name: 'Save as a GIF' }), 'story.gif'));
  expect([gif.toString('latin1', 0, 6), gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual(['GIF89a', 1280, 720]);
  await expect(page.locator('#server-A')).toHaveClass(/down/);
});
