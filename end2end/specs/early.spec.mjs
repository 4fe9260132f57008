// Presses that come before the app has loaded, and its taking over.
import { Host } from '../support/host.mjs';
import { holdWasm } from '../support/network.mjs';
import { Playground } from '../support/page.mjs';
import { copyCode, deckWith, shownInDeck, slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const lines = page => page.locator('.episode .story-lines li');

/** The settled episode: its question, its lines, its takeaway and the moment of its last line. */
async function episodeOf(page) {
  const playground = new Playground(page);
  await playground.ready();
  await expect(page.locator('.slogan')).not.toBeEmpty();
  await expect(page.locator('.takeaway')).not.toBeEmpty();
  const texts = await page.locator('#heading, .episode :is(li, .takeaway)').allTextContents();
  await lines(page).last().getByRole('button').click();
  await expect(lines(page).last().getByRole('button')).toHaveAttribute('aria-current', 'step');
  return [...texts, await playground.time.inputValue()];
}

// The press comes at this line of the arrival, and the wasm at this line of the answer.
for (const [button, pressAt, releaseAt] of [['crashLeader', 1, 1], ['crashLeader', 3, 3], ['retry', 2, 2]]) {
  test(`${button} at line ${pressAt} gets a recorded answer, and the app goes on with the same run`, async ({ page, context }) => {
    const ready = await context.newPage();
    await (await Playground.open(ready, 'en/', {})).button(button).click();
    const expected = await episodeOf(ready);
    await ready.close();

    const release = await holdWasm(page);
    await page.goto('en/');
    await expect(lines(page).nth(pressAt - 1)).toBeVisible();
    await new Playground(page).button(button).press('Enter');
    await expect(page.locator('#heading')).toHaveText(expected[0]);
    await expect(lines(page).nth(releaseAt - 1)).toHaveText(expected[releaseAt]);
    release();
    await new Playground(page).ready();
    expect(await lines(page).count(), 'no line is told again').toBeGreaterThanOrEqual(releaseAt);
    await expect(page.locator('.dock :focus'), 'the button keeps the focus').toHaveCount(1);
    expect(await episodeOf(page)).toEqual(expected);
  });
}

test('a further press shows that it was heard, and is carried out once', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const release = await holdWasm(page);
  await page.goto('en/');
  const playground = new Playground(page);
  await playground.button('crashLeader').click();
  await expect(page.locator('#stage .server.down:visible')).toHaveCount(1);
  await playground.button('retry').dblclick();
  await expect(playground.button('retry')).toHaveCSS('cursor', 'progress');
  release();
  await expect(page.locator('.takeaway')).toHaveText('No. He gets the saved reply.');
  await expect(playground.servers('down')).toHaveCount(1);
});

test('the film plays with a foreign parameter, survives a rotation, and nothing of it is spoken twice', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 820, height: 1100 });
  const release = await holdWasm(page);
  await page.goto('en/?ref=somewhere');
  await expect(page.locator('.takeaway')).not.toBeEmpty();
  await page.setViewportSize({ width: 1180, height: 740 });
  await page.keyboard.press('c');
  await expect(page.locator('#stage .server.down:visible')).toHaveCount(1);
  await expect(page.locator('.takeaway')).toContainText('survived');
  release();
  await new Playground(page).ready();
  // The announcer speaks after 400 ms.
  await page.evaluate(() => new Promise(resolve => setTimeout(resolve, 800)));
  expect(await page.locator('.announcer').textContent()).toBe('');
});

test('a click that spans the handover counts once', async ({ page }) => {
  const release = await holdWasm(page);
  await page.goto('en/');
  const playground = new Playground(page);
  await playground.button('crashLeader').hover();
  await page.mouse.down();
  release();
  await playground.ready();
  await page.mouse.up();
  await expect(page.locator('.takeaway')).toContainText('survived');
  await expect(playground.servers('down')).toHaveCount(1);
});

test('the embed waits for Play, recalls the purchase at an early crash, and tells its host', async ({ page }) => {
  const release = await holdWasm(page);
  await Host.open(page, 'en/');
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('button', { name: 'Play' }).getByText('Play')).toBeVisible();
  await frame.getByRole('button', { name: 'Crash leader' }).click();
  await expect(frame.getByText('The order was committed, but its reply was lost.', { exact: true })).toBeVisible();
  release();
  await page.waitForFunction(() => heard.some(message => message.kind === 'crash'));
  await expect(frame.locator('.takeaway')).toContainText('survived');
});

test('a prepared slide takes keys and taps while it loads, and the app opens at that press', { tag: '@core' }, async ({ page }) => {
  const url = await slideUrl(page);
  const release = await holdWasm(page);
  await page.goto(url.href);
  await expect(page.getByRole('img', { name: 'An election' })).toBeVisible();
  for (const key of ['PageDown', 'ArrowRight', 'PageUp', ' ', 'PageDown', 'PageDown']) await page.keyboard.press(key);
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(page.getByRole('img', { name: 'B leads term 2.' })).toBeVisible();
  release();
  await expect(page.getByRole('status').first()).toContainText('B leads term 2.');
  await expect(page.locator('.first-picture')).toHaveCount(0);
});

test('a changed slide shows no recorded picture, but keeps its presses', async ({ page }) => {
  const url = await slideUrl(page);
  url.searchParams.set('panels', 'logs');
  const release = await holdWasm(page);
  await Promise.all([page.waitForResponse(/early-slide-election/), page.goto(url.href)]);
  for (let press = 0; press < 5; press++) await page.keyboard.press('PageDown');
  await expect(page.locator('.early-presses')).toContainText('5 / 6');
  await expect(page.locator('.first-picture svg')).toHaveCount(0);
  release();
  await new Playground(page).ready();
  await expect(page.getByRole('status').first()).toContainText('B leads term 2.');
});

test('a reveal.js deck steps through a slide that is still loading', async ({ page }) => {
  await page.goto('en/lecturers/');
  const deck = deckWith(await page.evaluate(copyCode, ['election']));
  const release = await holdWasm(page);
  await page.goto(deck);
  await page.waitForFunction(() => window.Reveal?.isReady());
  for (let press = 0; press < 6; press++) await page.keyboard.press('PageDown');
  const slide = page.frameLocator('consensus-slide iframe');
  await expect(slide.getByRole('img', { name: 'B leads term 2.' })).toBeVisible();
  release();
  await expect(slide.locator('html[data-ready]')).toHaveCount(1);
  await expect(slide.getByRole('status').first()).toContainText('B leads term 2.');
});

test('a plain iframe that is still loading takes the clicker, and gives it back at its end', async ({ page }) => {
  const url = `${await slideUrl(page)}&host=slides`;
  await holdWasm(page);
  await page.goto(deckWith(`<section data-background-iframe="${url}" data-background-interactive data-preload></section>`));
  await page.waitForFunction(() => window.Reveal?.isReady());
  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => document.activeElement.matches('iframe'));
  for (let press = 0; press < 6; press++) await page.keyboard.press('PageDown');
  await expect(page.frameLocator('iframe').getByRole('img', { name: 'A majority elects the leader.' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.evaluate(shownInDeck)).toBe('After');
});
