// "Things to try", and the run that outlasts a reload. tests/it/experiments.rs follows the steps of each experiment.
import { accessibilityFaults } from '../support/axe.mjs';
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

const FREE_PLAY = { view: 'raft', paper: 1 };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const keptRuns = page => page.evaluate(() => Object.keys(localStorage).filter(key => key.startsWith('playground.doc.run.')).length);

for (const viewport of [{ width: 1280, height: 680 }, { width: 390, height: 664 }]) {
  test(`the keyboard leads from the offer to an answer without scrolling, at ${viewport.width} px`, { tag: viewport.width === 390 ? '@core' : [] }, async ({ page }) => {
    await page.setViewportSize(viewport);
    await Playground.open(page, 'en/sandbox/', FREE_PLAY);
    await page.getByRole('button', { name: /^Things to try/ }).press('Enter');
    await expect(page.getByRole('button', { name: /^10 Can/ })).toBeInViewport({ ratio: 0.9 });
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);

    const card = page.getByRole('region', { name: /^3\. Can two/ });
    await expect(button(card, 'Next')).toBeFocused();
    await expect(page.getByRole('heading', { level: 1, name: /^3\. Can two/ })).toBeInViewport({ ratio: 0.9 });
    await expect(page.getByRole('status')).toContainText('He gets his sword.');
    await expect(page.locator('.takeaway')).toHaveCSS('clip-path', 'inset(50%)');
    for (const text of ['“Play”', '“Bring A back”', 'needs 3 of 5 votes']) {
      await page.keyboard.press('Enter');
      await expect(card.getByText(text)).toBeInViewport({ ratio: 1 });
    }
    expect(await page.evaluate(() => scrollY)).toBe(0);
    expect(await accessibilityFaults(page, { include: '.experiment' })).toEqual([]);
  });
}

test('on a phone, "Next" takes a press over the whole height of its bar', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await Playground.open(page, 'en/sandbox/', { ...FREE_PLAY, try: 3 });
  const bar = await page.locator('.experiment').boundingBox();
  const next = await page.locator('#experiment-next').boundingBox();
  await page.mouse.click(next.x + next.width / 2, bar.y + bar.height - 3);
  await expect(page.locator('.experiment .position')).toHaveText(/^2/);
});

test('the page asks before it loses a run that the storage refuses', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = key => {
      window.isRunRefused ||= key.startsWith('playground.doc.run.');
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await Playground.open(page, 'en/sandbox/', { ...FREE_PLAY, try: 7 });
  await button(page, 'Next').click();
  await button(page, 'Crash leader').click();
  await page.waitForFunction(() => window.isRunRefused);
  const asked = page.waitForEvent('dialog');
  await page.evaluate(() => { setTimeout(() => location.reload()); });
  const dialog = await asked;
  expect(dialog.type()).toBe('beforeunload');
  await dialog.dismiss();
  await expect(button(page, 'Bring C back')).toBeVisible();
});

test('a reload returns to the run on the screen, with its step', async ({ page }) => {
  await Playground.open(page, 'en/sandbox/', { ...FREE_PLAY, try: 7 });
  await button(page, 'Next').click();
  await button(page, 'Crash leader').click();
  await expect.poll(() => keptRuns(page)).toBe(1);
  await page.reload();
  await expect(button(page, 'Bring C back')).toBeVisible();
  await expect(page.locator('.experiment')).toContainText('2/3');
});

test('"Recent runs" has the run of each visit, and "Clear" is undone', async ({ page }) => {
  for (const [nth, name] of [/^Crash leader/, /^Buy/].entries()) {
    await page.goto('en/glossary/');
    await Playground.open(page, 'en/sandbox/', FREE_PLAY);
    await page.locator('.dock').getByRole('button', { name }).click();
    await expect.poll(() => keptRuns(page)).toBe(nth + 1);
  }
  await page.locator('.playback .view > button').click();
  await page.getByText('Recent runs').click();
  await expect(page.locator('.recent-runs li')).toHaveText([/ordered #2 open now/, /crashed C today/]);
  expect(await accessibilityFaults(page, { include: '.recent-runs' })).toEqual([]);
  await button(page, 'Clear').click();
  expect(await keptRuns(page)).toBe(0);
  await button(page.locator('.recent-runs'), 'Undo').click();
  await page.locator('.recent-runs li button').last().click();
  await expect(button(page, 'Bring C back')).toBeVisible();
  expect(await keptRuns(page)).toBe(2);
});

test('"Set-up" turns on snapshots', async ({ page }) => {
  await Playground.open(page, 'en/sandbox/', FREE_PLAY);
  for (const name of ['Set-up', 'off', 'taken every 3 entries']) await button(page, name).click();
  await expect(page.getByRole('group', { name: 'What if?' })).toContainText('Snapshots are taken every 3 entries.');
  await expect(page.getByRole('log', { name: 'Events' })).toContainText(/A .* a snapshot/);
});
