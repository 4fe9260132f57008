// The dialog that hands out runs, slides, lectures and exercises.
import { accessibilityFaults } from '../support/axe.mjs';
import { holdWasm } from '../support/network.mjs';
import { Playground } from '../support/page.mjs';
import { pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

test('after a press on home, the link has this moment, the code the beginning, and a slide of steps the question', async ({ page }) => {
  const playground = await Playground.open(page, 'en/', { motion: 'reduce' });
  await playground.button('crashLeader').click();
  await expect(page.locator('.takeaway')).toContainText('New leader');
  await playground.button('share').click();
  await expect(page.getByLabel('Link to this moment')).toHaveValue(/\?s=v4/);
  await pressInDialog(page, 'Code');
  const code = page.getByLabel('Code to copy');
  await expect(code).toHaveValue(/autoplay=%31"/);
  await page.getByLabel('Start at this moment').check();
  await expect(code).toHaveValue(/s=v4/);
  await pressInDialog(page, 'Make a slide');
  await expect(code).toHaveValue(/story=.*label="Who takes over\?"/);
  await pressInDialog(page, 'Raft steps instead');
  await expect(code).toHaveValue(/view=raft.*label="Who takes over\?"/);
});

test('a lesson’s link and its code name the chapter, also through the other language', async ({ page }) => {
  const playground = await Playground.open(page, 'en/generation-clock/');
  await playground.button('share').click();
  const link = await page.getByLabel('Link to this moment').inputValue();
  await pressInDialog(page, 'Code');
  await page.getByLabel('Start at this moment').check();
  await expect(page.getByLabel('Code to copy')).toHaveValue(/chapter=2/);
  await page.goto(link);
  await expect(page.locator('.moves .main')).toHaveText('Cut A off');
  await page.getByRole('link', { name: '한국어' }).click();
  await expect(page).toHaveURL(/ko\/generation-clock\/.*chapter=2/);
});

test('an exported picture has the receipts that have moved into place', async ({ page }) => {
  const playground = await Playground.open(page, 'en/');
  await expect(page.locator('.picture .saved')).not.toHaveCount(0);
  await playground.button('share').click();
  const source = await page.locator('dialog .preview img').getAttribute('src');
  const opacities = await page.evaluate(source => {
    const picture = new DOMParser().parseFromString(decodeURIComponent(source.slice(source.indexOf(',') + 1)), 'image/svg+xml');
    return [...picture.querySelectorAll('[opacity]')].map(it => Number(it.getAttribute('opacity')));
  }, source);
  const hidden = await page.locator('.picture .cluster *').evaluateAll(all => all.filter(it => getComputedStyle(it).opacity === '0').length);
  expect(opacities.filter(opacity => opacity === 0).length).toBeLessThanOrEqual(hidden);
});

test('a card opens before the app has loaded, and keeps a press of its main button', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  const release = await holdWasm(page);
  await page.goto('en/lecturers/');
  await page.getByRole('link', { name: 'An election' }).click();
  await expect(page.locator('.preview svg')).toBeVisible();
  await expect(page.getByRole('dialog').getByRole('link', { name: 'Present' })).toHaveAttribute('href', /topic=election/);
  await pressInDialog(page, 'Download for PowerPoint');
  release();
  expect((await page.waitForEvent('download')).suggestedFilename()).toBe('An election.pptx');
  await expect(page.getByRole('button', { name: 'Download for PowerPoint' })).toBeFocused();
});

test('the main button keeps its place in sight at every destination, and axe finds nothing', async ({ page }) => {
  await page.goto('ko/lecturers/');
  for (const [width, height, opener] of [[1024, 600, '#two-buttons > a'], [390, 664, '#log-repair > a'], [667, 375, '#raft-paper [data-lecture]']]) {
    await page.setViewportSize({ width, height });
    await page.locator(opener).first().click();
    const places = new Set();
    await page.locator('.picks').waitFor();
    for (const destination of await page.locator('.picks button').all()) {
      await destination.click();
      await page.locator('.share details').evaluateAll(all => all.forEach(fold => { fold.open = true; }));
      await expect(page.locator('.go .main')).toBeInViewport({ ratio: 1 });
      places.add(Math.round((await page.locator('.go .main').boundingBox()).y));
    }
    expect(places.size, opener).toBe(1);
    expect(await accessibilityFaults(page, { include: 'dialog' })).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

test('if the browser refuses to copy, a phone shows the selected text', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('en/lecturers/');
  await page.evaluate(() => { navigator.clipboard.writeText = () => Promise.reject(new Error('refused')); });
  await page.locator('#live-run > a').click();
  await pressInDialog(page, '2. Copy code');
  await expect(page.getByText('The browser blocked copying.')).toBeInViewport();
  const code = page.getByLabel('Code to copy');
  await expect(code).toBeInViewport({ ratio: 1 });
  expect(await code.evaluate(({ value, selectionStart, selectionEnd }) => value.slice(selectionStart, selectionEnd))).toMatch(/^<section.*section>$/);
});
