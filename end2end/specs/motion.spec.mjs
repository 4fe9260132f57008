// The messages are elements of their own above the picture, and a page that nobody watches stops drawing them.
import { readFile } from 'node:fs/promises';
import { Playground } from '../support/page.mjs';
import { pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

/** Runs in the page. For each append: how much of its way it has covered, and by how much it misses that way. */
function waysOfAppends() {
  const middle = element => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };
  const from = middle(document.querySelector('.picture .server.leader .body'));
  const followers = [...document.querySelectorAll('.picture .server:not(.leader) .body')].map(middle);
  return [...document.querySelectorAll('.picture .packet.append .paper')].map(middle).map(at => {
    const ways = followers.map(to => {
      const [x, y] = [to.x - from.x, to.y - from.y];
      const [covered, missed] = [(at.x - from.x) * x + (at.y - from.y) * y, (at.x - from.x) * y - (at.y - from.y) * x];
      return { covered: covered / (x * x + y * y), missed: Math.abs(missed) / (x * x + y * y) };
    });
    return ways.sort((one, other) => one.missed - other.missed)[0];
  });
}

async function openWithAppends(page) {
  const playground = await Playground.open(page, 'en/sandbox/', { view: 'raft', seed: 7, at: 6000, autoplay: 0, option: 'latency-ms:300' });
  await page.locator('#button-buy').click();
  await page.locator('#step-forward').click();
  await expect(page.locator('.picture .packet.append')).toHaveCount(4);
  return playground;
}

test('messages stand between their servers after a seek and after a resize', { tag: '@core' }, async ({ page }) => {
  const playground = await openWithAppends(page);
  const sent = Number(await playground.time.inputValue());
  await playground.time.fill(String(sent + 200));
  for (const size of [{ width: 1280, height: 800 }, { width: 1700, height: 900 }, { width: 390, height: 664 }]) {
    await page.setViewportSize(size);
    const areOnTheirWay = ways => ways.length === 4 && ways.every(it => it.covered > 0.25 && it.covered < 0.8 && it.missed < 0.15);
    await expect.poll(async () => areOnTheirWay(await page.evaluate(waysOfAppends))).toBe(true);
  }
});

test('a saved picture has the messages where they are on the screen', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  const playground = await openWithAppends(page);
  await playground.time.fill(String(Number(await playground.time.inputValue()) + 200));
  await expect.poll(async () => (await page.evaluate(waysOfAppends))[0].covered).toBeGreaterThan(0.25);
  const shown = await page.locator('.picture .in-front').evaluate(svg => {
    const toUnits = svg.getScreenCTM().inverse();
    return [...document.querySelectorAll('.sprites .packet')].map(it => new DOMPoint().matrixTransform(toUnits.multiply(it.getScreenCTM())).toJSON());
  });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await pressInDialog(page, 'File');
  await page.getByLabel('Save as').selectOption('svg');
  const saving = page.waitForEvent('download');
  await pressInDialog(page, 'Download');
  const svg = await readFile(await (await saving).path(), 'utf8');
  const saved = [...svg.matchAll(/transform="matrix\(1, 0, 0, 1, ([\d.]+), ([\d.]+)\)"|translate\(([\d.]+) ([\d.]+)\)/g)]
    .map(found => found.slice(1).filter(Boolean).map(Number));
  expect(shown.filter(({ x, y }) => !saved.some(at => Math.hypot(at[0] - x, at[1] - y) < 1.5))).toEqual([]);
});

test('an untouched page stops drawing, and a movement of the mouse wakes it', async ({ page }) => {
  await page.addInitScript(() => {
    const request = requestAnimationFrame;
    window.skippedMs = 0;
    window.requestAnimationFrame = tick => request(ms => tick(ms + window.skippedMs));
  });
  const playground = await Playground.open(page, 'en/sandbox/', { seed: 7, at: 6000, autoplay: 1 });
  const moves = async () => {
    const before = await playground.time.inputValue();
    await page.waitForTimeout(1_500);
    return before !== await playground.time.inputValue();
  };
  await expect.poll(moves).toBe(true);
  await page.evaluate(() => { window.skippedMs = 200_000; });
  await expect.poll(moves).toBe(false);
  await page.mouse.move(300, 300);
  await expect.poll(moves).toBe(true);
});

test("a page that is no lesson loads a lesson's picture when its run needs it", async ({ page }) => {
  const loaded = [];
  page.on('request', request => loaded.push(request.url()));
  await Playground.open(page, 'en/');
  expect(loaded.join()).not.toContain('split_lessons');
  await Playground.open(page, 'en/sandbox/', { s: 'v4EgEPd3JpdGUtYWhlYWQtbG9nAAUAAAABvAUQewAAAODengHyuQ', embed: 1 });
  await expect(page.locator('.picture .shop-picture')).toBeVisible();
});
