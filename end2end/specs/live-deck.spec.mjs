// The dialog's own code, in a reveal.js deck with its default settings.
import { HOSTS, SITE } from '../support/addresses.mjs';
import { OPENING, Playground } from '../support/page.mjs';
import { copyCode, deckWith, pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const CARDS = ['live-run', 'free-play', 'plain', 'election'];

test.use({ viewport: { width: 1024, height: 768 } });

/** The deck is on the playground's own site, because the test browser gives other sites' frames no storage. */
const ownDeckWith = code => deckWith(code).replace(new URL(HOSTS).origin, new URL(SITE).origin);

async function deckOf(page, cards) {
  await page.goto('en/lecturers/');
  return ownDeckWith(await page.evaluate(copyCode, cards));
}

/** The frame of a slide. Slide 0 is the deck's own. */
const frameOf = (page, slide) => page.locator(`:is(.backgrounds, .slides) > :nth-of-type(${slide + 1}) iframe`).contentFrame();
const goTo = (page, slide) => page.evaluate(slide => Reveal.slide(slide), slide);
const isOverview = page => page.evaluate(() => Reveal.isOverview());
const timeOf = async frame => Number(await frame.locator('.time input').inputValue());

async function loaded(page, slide) {
  const frame = frameOf(page, slide);
  await new Playground(frame).ready();
  return frame;
}

/** The names of the frame's controls whose centre belongs to the deck, or lies outside the window. */
async function coveredControls(page, frame) {
  const centres = await frame.locator(':is(button, input, select, a, [role=button]):not(.queue *):visible').evaluateAll(controls => controls.map(control => {
    const { x, y, width, height } = control.getBoundingClientRect();
    return { name: control.ariaLabel ?? control.textContent, x: x + width / 2, y: y + height / 2 };
  }));
  expect(centres.length).toBeGreaterThan(3);
  return page.evaluate(centres => centres
    .filter(({ x, y }) => !document.elementFromPoint(x, y)?.matches('iframe, consensus-slide'))
    .map(({ name }) => name), centres);
}

/** Clicks a control of a frame that fills the window. In Firefox, Playwright cannot locate a frame in a shadow root. */
async function clickCentre(page, control) {
  await expect(control).toBeVisible();
  const { x, y, width, height } = await control.evaluate(element => element.getBoundingClientRect().toJSON());
  await page.mouse.click(x + width / 2, y + height / 2);
}

test('each card preloads, plays when shown, stays clear of the deck, and prints', { tag: '@core' }, async ({ page, browserName }) => {
  const deck = await deckOf(page, CARDS);
  await page.goto(deck);
  for (const [nth, card] of CARDS.entries()) {
    const frame = await loaded(page, nth + 1);
    const opening = await timeOf(frame);
    if (card === 'live-run') {
      // Longer than a frame waits for the deck's signal.
      await page.waitForTimeout(2_000);
      await expect(frame.locator('.stage.plays'), 'unseen, it does not play').toHaveCount(0);
      expect(opening).toBeLessThanOrEqual(OPENING);
    }
    await goTo(page, nth + 1);
    await expect.poll(() => coveredControls(page, frame), card).toEqual([]);
    if (card === 'plain') await frame.locator('.moves .main').click();
    if (card === 'election') await page.evaluate(() => Reveal.navigateFragment(2));
    await expect.poll(() => timeOf(frame), card).toBeGreaterThan(opening);
  }

  if (browserName === 'firefox') return;
  await page.goto(`${deck}&print-pdf`);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.pdf-page consensus-slide img').first()).toBeVisible();
  for (const nth of [0, 1, 2]) {
    const frame = page.locator('.pdf-page .slide-background iframe').nth(nth).contentFrame();
    await new Playground(frame).ready();
    await expect(frame.locator('.picture .server').first()).toBeVisible();
    const caption = await frame.locator('.story-lines, .headline').last().boundingBox();
    const footer = await frame.locator('.on-paper').boundingBox();
    expect(footer.y, CARDS[nth]).toBeGreaterThanOrEqual(Math.floor(caption.y + caption.height));
  }
});

test('a shared run plays after a jump straight to its slide, and no view lies under the deck', async ({ page }) => {
  await Playground.open(page, 'en/sandbox/', { paper: 1 });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await pressInDialog(page, 'Code');
  await page.goto(`${ownDeckWith(await page.getByLabel('Code to copy').inputValue())}#/1`);
  const frame = await loaded(page, 1);
  await expect(frame.locator('.stage.plays')).toHaveCount(1);
  for (const view of ['Raft', 'Story']) {
    await frame.getByRole('button', { name: view, exact: true }).click();
    for (const [width, height] of [[1920, 1080], [1280, 720], [1024, 768]]) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => coveredControls(page, frame), `${view} ${width}`).toEqual([]);
    }
  }
});

test('two copies of free play keep separate runs until they start over', async ({ page }) => {
  await page.goto(`${await deckOf(page, ['free-play', 'free-play'])}#/1`);
  const first = await loaded(page, 1);
  await first.locator('#button-crash-leader').click();
  await expect(first.locator('.server.candidate, .server.leader.gen-2').first()).toBeVisible();
  await page.evaluate(() => { Reveal.toggleOverview(); Reveal.toggleOverview(); });
  await loaded(page, 1);
  await expect(first.locator('.server.down')).toHaveCount(1);
  await expect((await loaded(page, 2)).locator('.server.leader')).toHaveCount(1);
  await expect(frameOf(page, 2).locator('.server.down')).toHaveCount(0);
  await first.getByRole('button', { name: 'Start over' }).click();
  await expect(first.locator('.server.down')).toHaveCount(0);
});

for (const card of ['free-play', 'election']) {
  test(`Escape closes a panel of ${card} before it reaches the deck`, async ({ page }) => {
    await page.goto(`${await deckOf(page, [card])}#/1`);
    const frame = await loaded(page, 1);
    const panel = frame.locator('.selection, .popup, dialog[open]');
    const openers = ['.server', '.view > button', '.playback [aria-haspopup=dialog]'];
    if (card === 'free-play') openers.push('.over-customer');
    for (const opener of openers) {
      await clickCentre(page, frame.locator(opener).first());
      await expect(panel, opener).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(panel, opener).toHaveCount(0);
      expect(await isOverview(page), opener).toBe(false);
    }
    await page.keyboard.press('Escape');
    await expect.poll(() => isOverview(page)).toBe(true);
  });
}

test('the clicker turns the slide while a panel is open', async ({ page }) => {
  await page.goto(await deckOf(page, ['free-play']));
  const frame = await loaded(page, 1);
  for (const key of ['PageDown', 'ArrowRight']) {
    await goTo(page, 1);
    await frame.locator('.view > button').click();
    await expect(frame.locator('.popup')).toBeVisible();
    await page.keyboard.press(key);
    await expect(page.locator('section.present'), key).toHaveText('After');
  }
});

test('an exercise gives the clicker back after a click', async ({ page }) => {
  await page.goto(`${deckWith(`<section data-background-iframe="${SITE}en/exercises/?embed=1&seed=1&host=slides" data-background-interactive></section>`)}#/1`);
  await (await loaded(page, 1)).getByRole('button', { name: 'New logs' }).click();
  await page.keyboard.press('PageDown');
  await expect(page.locator('section.present')).toHaveText('After');
});
