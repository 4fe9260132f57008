// Lesson progress in browser storage.
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

test('endings that were found in two tabs are all kept', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await Playground.open(tab, 'en/leader-and-followers/', { speed: 4 });
  for (const [nth, [tab, move]] of [[page, 'at-once'], [other, 'in-turn']].entries()) {
    await tab.bringToFront();
    await tab.locator(`#move-${move}`).click();
    await expect(tab.locator('.dots .found')).toHaveCount(nth + 1);
  }
  await page.goto('en/');
  await expect(page.locator('[data-found="leader-and-followers"]')).toHaveText(/^2 \//);
});

test('a question that nobody has played counts for nothing', async ({ page }) => {
  for (const step of ['question', 'answer']) {
    await page.goto(`en/heartbeat/?ask=1&step=${step}`);
    await new Playground(page).ready();
    expect(await page.evaluate(() => localStorage.length), step).toBe(0);
  }
});

test('home counts only endings that the lesson has', { tag: '@core' }, async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('playground.heartbeat', 'missed of-another-release'));
  await Playground.open(page, 'en/');
  await expect(page.locator('[data-found="heartbeat"]')).toHaveText(/^1 \//);
});
