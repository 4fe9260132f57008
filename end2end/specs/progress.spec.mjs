// Lesson progress in browser storage.
import { HANDS, play } from '../support/lessons.mjs';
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

const tick = (page, lesson) => page.locator(`.done > [data-found="${lesson}"]`);

test('a lesson is done at its fix, and not at its failure', async ({ page, context }) => {
  const home = await context.newPage();
  await Playground.open(page, 'en/leader-and-followers/', { speed: 10 });
  for (const [steps, found, ticks] of [[['at-once'], 1, 0], [['switch', 'write', 'apply'], 2, 1]]) {
    await page.bringToFront();
    await play(page, steps, HANDS.mouse);
    await expect(page.locator('.dots .found')).toHaveCount(found);
    await home.goto('en/');
    await expect(home.locator('[data-found="leader-and-followers"]')).toContainText(`${found} /`);
    await expect(tick(home, 'leader-and-followers')).toHaveCount(ticks);
  }
});

test('a tick that 1.9.0 gave for a failure stays', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('playground.write-ahead-log', 'half'));
  await Playground.open(page, 'en/leader-and-followers/', { speed: 10 });
  await play(page, ['at-once'], HANDS.mouse);
  await expect(page.locator('.dots .found')).toHaveCount(1);
  await page.goto('en/');
  await expect(tick(page, 'write-ahead-log')).toHaveCount(1);
  await expect(tick(page, 'leader-and-followers')).toHaveCount(0);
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
