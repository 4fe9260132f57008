// The playground in a reveal.js deck.
import { HOSTS, SITE } from '../support/addresses.mjs';
import { OPENING, Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

const goTo = (page, slide) => page.evaluate(slide => Reveal.slide(slide - 1), slide);
const slide = page => page.evaluate(() => Reveal.getIndices().h + 1);
const isReady = (page, id) => page.waitForFunction(id => ready.has(id), id);
const state = (page, id) => page.evaluate(id => state(id), id);

test.beforeEach(async ({ page }) => {
  await page.goto(`${HOSTS}deck.html?site=${SITE}`);
  await page.waitForFunction(() => window.Reveal?.isReady());
});

test('it plays while its slide is shown', { tag: '@core' }, async ({ page }) => {
  await goTo(page, 3);
  await isReady(page, 'kept');
  expect(await state(page, 'kept'), 'loaded before its slide').toMatchObject({ at: OPENING, playing: false });
  await goTo(page, 4);
  await expect.poll(async () => (await state(page, 'kept')).at).toBeGreaterThan(OPENING);
  await goTo(page, 5);
  await expect.poll(async () => (await state(page, 'kept')).playing).toBe(false);
  await goTo(page, 2);
  await isReady(page, 'lazy');
  await expect.poll(async () => (await state(page, 'lazy')).at).toBeGreaterThan(OPENING);
  await goTo(page, 1);
  await expect(page.locator('#lazy'), 'unloaded').not.toHaveAttribute('src');
});

test('the arrow keys go back to the deck', async ({ page }) => {
  await goTo(page, 2);
  await isReady(page, 'lazy');
  const pause = page.frameLocator('#lazy').getByRole('button', { name: 'Pause' });
  const focused = () => page.evaluate(() => document.activeElement.tagName);
  await pause.click();
  await expect.poll(focused).not.toBe('IFRAME');
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => slide(page), 'after a click').toBe(3);
  await goTo(page, 2);
  await page.frameLocator('#lazy').getByRole('slider', { name: 'Time' }).click();
  await expect.poll(focused).not.toBe('IFRAME');
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => slide(page), 'after a use of the time line').toBe(3);
  await goTo(page, 2);
  await pause.focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowRight');
  expect(await slide(page), 'who uses the keyboard inside keeps it').toBe(2);
  await page.keyboard.press('PageDown');
  await expect.poll(() => slide(page), 'a clicker turns the slide').toBe(3);
  await expect.poll(focused).not.toBe('IFRAME');
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => slide(page), 'and gives the keyboard back').toBe(4);
  await isReady(page, 'kept');
  const kept = new Playground(page.frameLocator('#kept'));
  await kept.servers().first().click();
  await page.keyboard.press('ArrowRight');
  expect(await slide(page), 'an open menu needs the arrow keys').toBe(4);
  await goTo(page, 5);
  await expect.poll(focused, 'until its slide goes').not.toBe('IFRAME');
});

test('fragments take the frame of their slide to their moments, and back', async ({ page }) => {
  await goTo(page, 6);
  await isReady(page, 'steps');
  for (const [move, at] of [['next', 3000], ['next', 6654], ['prev', 3000], ['prev', 0]]) {
    await page.evaluate(move => Reveal[move](), move);
    await expect.poll(() => state(page, 'steps')).toMatchObject({ at, playing: false });
  }
});

test('fragments move a background frame too, in the order of their indexes', async ({ page }) => {
  const slide = `<section data-background-iframe="${SITE}en/?embed=1&host=slides">
    <p class="fragment" data-fragment-index="2" data-at="6000">Later</p>
    <p class="fragment" data-fragment-index="1" data-at="3000">Earlier</p></section>`;
  await page.goto(`${HOSTS}deck.html?${new URLSearchParams({ site: SITE, slide })}`);
  await page.waitForFunction(() => window.Reveal?.isReady());
  await goTo(page, 7);
  const time = page.frameLocator('.slide-background iframe').locator('input[type=range]');
  for (const at of ['3000', '6000']) {
    await page.evaluate(() => Reveal.next());
    await expect(time).toHaveValue(at);
  }
});

test('in a PDF the page of each fragment shows its own moment', async ({ page }) => {
  await page.goto(`${HOSTS}deck.html?print-pdf&site=${SITE}`);
  const frames = page.locator('.pdf-page iframe[title="Step by step"]');
  for (const [nth, at] of [0, 3000, 6600].entries()) {
    // In a lesson the time line is hidden while a decision is due.
    const time = frames.nth(nth).contentFrame().locator('input[type=range]');
    await expect(time).toHaveValue(String(at));
  }
});

test('beside a speaker view only the frame that the audience sees runs', async ({ page }) => {
  const opening = page.waitForEvent('popup');
  await page.keyboard.press('s');
  const speaker = await opening;
  const decks = () => speaker.mainFrame().childFrames();
  await expect.poll(() => decks().length, 'this slide and the next one').toBe(2);
  for (const deck of decks()) await deck.waitForFunction(() => window.Reveal?.isReady());
  await goTo(page, 4);
  await isReady(page, 'kept');
  await expect.poll(async () => (await state(page, 'kept')).at).toBeGreaterThan(OPENING);
  const hasFrame = deck => deck.evaluate(() => ready.has('kept'));
  await expect.poll(async () => (await Promise.all(decks().map(hasFrame))).some(Boolean)).toBe(true);
  for (const deck of decks()) {
    if (await hasFrame(deck)) {
      expect(await state(deck, 'kept')).toMatchObject({ at: OPENING, playing: false });
    }
  }
});
