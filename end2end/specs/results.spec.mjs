// The result of an episode stays in sight where there is no room for the episode's list.
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

const PLACES = {
  phone: { width: 390, height: 664, params: {}, words: '.episode' },
  embed: { width: 960, height: 540, params: { embed: 1, autoplay: 1 }, words: '.experiment-result' },
};

for (const [name, { width, height, params, words }] of Object.entries(PLACES)) {
  test(`${name}: a cache hit stays after the heartbeats have returned`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await Playground.open(page, 'en/sandbox/', { view: 'raft', paper: 1, speed: 0.25, ...params });
    await page.locator('#button-retry').click();
    await expect(page.locator(words)).toContainText('No. He gets the saved reply.');
    await expect(page.getByRole('status')).toContainText('sends heartbeats');
    for (const text of ['Will Cheolsu pay twice?', 'finds #1 in its reply cache', 'He gets the saved reply']) {
      await expect(page.locator(words).getByText(text)).toBeInViewport({ ratio: 0.8 });
    }
    await expect(page.locator('.picture .cache.hit')).toHaveCount(1);
    await expect(page.locator('.picture').getByText('no new entry')).toBeVisible();
    await expect(page.locator('.reasons')).toHaveCount(0);

    await page.getByRole('button', { name: 'Step back' }).click();
    await expect(page.locator('.experiment-result, .episode.settled')).toHaveCount(0);
  });
}

test('every window keeps the press and the deciding line of a long list, and cuts no line', async ({ page }) => {
  await Playground.open(page, 'en/', { motion: 'reduce' });
  await page.locator('#button-crash-leader').click();
  await page.locator('#button-buy').click();
  await expect(page.locator('.takeaway')).toHaveText('He gets his sword.');

  for (const [width, height] of [[820, 1100], [360, 560], [844, 390], [1024, 600]]) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => page.locator('.story-lines').evaluate(list => list.scrollHeight - list.clientHeight)).toBeLessThan(2);
    for (const line of ['li.asking', 'li.deciding']) await expect(page.locator(line)).toHaveCSS('clip-path', 'none');
  }
});
