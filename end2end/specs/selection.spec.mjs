// The selection, the list of messages and the network, with a mouse, a finger and the keyboard.
// tests/it/selecting.rs checks their contents.
import { accessibilityFaults } from '../support/axe.mjs';
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

const FREE_PLAY = { view: 'raft', paper: 1 };

const button = (page, name) => page.getByRole('button', { name, exact: true });
const waits = page => page.locator('.playback').getByText('Time waits');

async function middle(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Opens free play, paused while the four appends of a purchase are in flight. */
async function openWithAppends(page, lang = 'en', query = {}) {
  const playground = await Playground.open(page, `${lang}/sandbox/`, { ...FREE_PLAY, autoplay: 0, ...query });
  await playground.time.fill('900');
  await page.locator('#button-buy').click();
  await page.locator('#step-forward').click();
  await expect(page.locator('.packet.append')).toHaveCount(4);
  return playground;
}

/** Runs in the page. */
function placesOfRingAndLogs() {
  const panel = document.querySelector('.selection')?.getBoundingClientRect();
  return [...document.querySelectorAll('.server .body, .log .paper')].map(shape => {
    const { left, top, right, bottom } = shape.getBoundingClientRect();
    const isCovered = panel && left < panel.right && panel.left < right && top < panel.bottom && panel.top < bottom;
    return isCovered || top < 0 || bottom > innerHeight ? 'out of sight' : [left, top].map(Math.round).join();
  });
}

for (const [lang, width, height, query] of [['en', 1280, 680, {}], ['ko', 1280, 680, {}], ['en', 390, 664, {}], ['ko', 390, 664, {}], ['ko', 800, 580, { embed: 1 }]]) {
  test(`no selection moves or covers the ring or the logs (${lang}, ${width} by ${height})`, async ({ page, browserName }) => {
    // In Firefox, Playwright scrolls the page before it clicks.
    const scrollBack = () => browserName === 'firefox' && page.evaluate(() => scrollTo(0, 0));
    await page.setViewportSize({ width, height });
    await openWithAppends(page, lang, query);
    await scrollBack();
    const before = await page.evaluate(placesOfRingAndLogs);
    expect(before).not.toContain('out of sight');
    const presses = {
      message: '.pick', server: '#server-C', 'closer-look': '.minor > :last-child', link: '.detail [aria-label]', entry: '[data-index]', customer: '.over-customer',
      ...(query.embed ? {} : { split: '#button-split', setup: '#button-setup' }),
    };
    for (const [kind, selector] of Object.entries(presses)) {
      await page.locator(selector).first().click();
      await scrollBack();
      await expect(page.locator(`.selection.of-${kind}`)).toBeInViewport({ ratio: 0.99 });
      expect(await page.evaluate(placesOfRingAndLogs), kind).toEqual(before);
      if (lang === 'en' && width > 1000) expect(await accessibilityFaults(page, { include: '.stage' }), kind).toEqual([]);
    }
  });
}

test('time waits during a menu, goes on after each way out, and plays during a closer look', async ({ page }) => {
  const playground = await Playground.open(page, 'en/sandbox/', FREE_PLAY);
  const item = name => page.getByRole('menuitem', { name });
  const ways = [
    () => page.keyboard.press('Escape'),
    () => button(page, 'Close').click(),
    () => page.getByRole('heading', { level: 1 }).click(),
    () => playground.button('crashLeader').click(),
    () => item('Time out now').click(),
    () => item('A closer look').click(),
  ];
  for (const [nth, leave] of ways.entries()) {
    await page.locator('#server-A').click({ button: nth % 2 ? 'right' : 'left' });
    await expect(waits(page)).toBeVisible();
    await expect(item('Crash')).toBeFocused();
    await leave();
    await expect(page.getByRole('menu')).toHaveCount(0);
    await expect(playground.button('pause')).toBeVisible();
  }
});

test('a moving mouse holds the list still, and a resting one does not', async ({ page }) => {
  const playground = await Playground.open(page, 'en/sandbox/', FREE_PLAY);
  await page.mouse.move(...await middle(page.getByRole('button', { name: 'C → all heartbeats' })), { steps: 40 });
  await expect(waits(page)).toBeVisible();
  await expect(playground.button('pause')).toBeVisible();
});

test('the keyboard drops and delays in the list, and keeps its place', async ({ page }) => {
  await openWithAppends(page);
  const rows = page.getByRole('list', { name: 'Messages in flight' }).getByRole('listitem');
  await button(page, 'Cheolsu').focus();
  for (const key of ['Tab', 'ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(rows.nth(1)).toContainText('dropped');
  await expect(rows.nth(2).getByRole('button').first()).toBeFocused();
  for (const key of ['ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await expect(rows.nth(2)).toContainText('1.0 s');
  await expect(page.getByRole('list', { name: 'Your actions' }).getByRole('button')).toHaveText(['ordered #2', /^dropped C/, /^delayed C/]);
  await page.keyboard.press('Tab');
  await expect(page.locator('#button-experiments')).toBeFocused();
  await expect(waits(page)).toHaveCount(0);
});

test('Tab passes through the list while the run plays', async ({ page }) => {
  const playground = await Playground.open(page, 'en/sandbox/', FREE_PLAY);
  await button(page, 'Start with empty logs').waitFor();
  for (let round = 0; round < 4; round++) {
    await button(page, 'Cheolsu').press('Tab');
    await expect(waits(page)).toBeVisible();
    await page.locator('.pick:focus').press('Tab');
    await expect(page.locator('#button-experiments')).toBeFocused();
    await expect(playground.button('pause')).toBeVisible();
  }
});

test('a double click on the panel does not reach the list beneath it', async ({ page }) => {
  await openWithAppends(page);
  await page.locator('.pick').first().click();
  await button(page, 'Duplicate').dblclick({ delay: 150, position: { x: 60, y: 8 } });
  await expect(page.locator('.packet.append')).toHaveCount(5);
  await expect(page.getByRole('list', { name: 'Your actions' }).getByRole('button')).toHaveCount(2);
  await expect(page.locator('.selection')).toHaveCount(0);
});

test('scissors cut and repair a link, and a drag builds a wall', async ({ page }) => {
  const playground = await Playground.open(page, 'en/sandbox/', FREE_PLAY);
  const cutOff = page.locator('.log .cut-off');
  await page.locator('#server-C').click();
  await page.locator('.scissors').first().click();
  await expect(page.locator('.scissors.repairs')).toHaveCount(1);
  await expect(cutOff, 'one cut link cuts nobody off').toHaveCount(0);
  await expect(page.getByRole('menu')).toBeVisible();
  await page.locator('.scissors.repairs').click();
  await expect(page.locator('.scissors.repairs')).toHaveCount(0);
  const [[left, above], [, below], [right]] = await Promise.all(['E', 'D', 'B'].map(id => middle(page.locator(`#server-${id} .body`))));
  await page.mouse.move(left, (above + below) / 2);
  await page.mouse.down();
  await page.mouse.move(right + 200, (above + below) / 2, { steps: 8 });
  await expect(waits(page)).toBeVisible();
  await page.mouse.up();
  await expect(cutOff).toHaveCount(2);
  await expect(playground.button('pause')).toBeVisible();
  await page.locator('.scissors.repairs').click();
  await expect(cutOff).toHaveCount(0);
});

test('home loads the panel with the first selection', async ({ page }) => {
  const loaded = [];
  page.on('request', request => loaded.push(request.url()));
  await Playground.open(page, 'en/', {});
  expect(loaded.join()).not.toContain('split_panel');
  await page.locator('#server-B').click();
  await expect(page.getByRole('menu')).toBeVisible();
  if (process.env.RELEASE) expect(loaded.join()).toContain('split_panel');
});
