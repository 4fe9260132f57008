// A phone on which a lesson's page has to be scrolled.
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

test.use({ viewport: { width: 375, height: 553 }, hasTouch: true, isMobile: true });
test.skip(({ browserName }) => browserName !== 'chromium', 'only Chromium lets a test move a finger');

/** Puts a finger on the element, at a share of its width, and moves it by each of the steps. */
async function touch(locator, share, ...steps) {
  const client = await locator.page().context().newCDPSession(locator.page());
  const send = (type, ...touchPoints) => client.send('Input.dispatchTouchEvent', { type, touchPoints });
  const box = await locator.boundingBox();
  const [x, y] = [box.x + share * box.width, box.y + box.height / 2];
  await send('touchStart', { x, y });
  for (const [right, down] of steps) await send('touchMove', { x: x + right, y: y + down });
  await send('touchEnd');
}

test('a finger on the time slider seeks with a tap or a drag, but not when it scrolls', async ({ page }) => {
  await Playground.open(page, 'en/majority-quorum/', { motion: 'reduce' });
  const slider = page.locator('.time input');
  const moment = () => slider.getAttribute('aria-valuetext');
  const opening = await moment();

  await touch(slider, 0.5);
  await expect.poll(moment).not.toBe(opening);
  await touch(slider, 0.5, [-30, 0], [-60, 0], [-120, 0]);
  await expect.poll(moment).toMatch(/^0(\.0+)? s/);

  await touch(slider, 0.5, [0, -30], [0, -60], [0, -120]);
  await page.waitForFunction(() => scrollY > 0);
  await expect(slider).toHaveValue('0');
});

test('a link below the last screen opens its run at the top of the page', async ({ page }) => {
  await Playground.open(page, 'en/idempotent-receiver/', { motion: 'reduce' });
  await expect(async () => {
    await page.locator('.moves .main').dispatchEvent('click');
    await expect(page.locator('.summary')).toBeVisible({ timeout: 700 });
  }).toPass();
  await page.evaluate(() => scrollTo({ top: 200, behavior: 'instant' }));
  await page.locator('#extra').tap();
  await expect(page.locator('.kicker')).toBeInViewport();
});
