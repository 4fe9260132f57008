// Slides whose presses the deck counts, from a site on another origin.
import { copyCode, deckWith, follow, shownInDeck } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

async function openDeck(page, ids, parameters = '') {
  await page.goto('en/lecturers/');
  await page.goto(deckWith(await page.evaluate(copyCode, ids)) + parameters);
  await page.waitForFunction(() => window.Reveal?.isReady());
}

test('the clicker leads through a slide and a question, past both ends and after a click', async ({ page }) => {
  await openDeck(page, ['election', 'heartbeat']);
  await follow(page, 'PageDown', [0, 1, 2]);
  await page.mouse.click(640, 20);
  await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe('BODY');
  await follow(page, 'ArrowRight', [3, 4, 5, 6, 0, 1, 2, 'After']);
  await expect(page.locator('consensus-slide iframe'), 'only the frame nearby is loaded').toHaveCount(1);
  await follow(page, 'PageUp', [2, 1, 0, 6, 5, 4, 3, 2, 1, 0, 'Before']);
});

test('the deck counts the presses of a question\'s own buttons', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not find a frame in a shadow root there');
  await openDeck(page, ['heartbeat']);
  await follow(page, 'PageDown', [0]);
  for (const [press, name] of [['1', 'Try it'], ['2', 'What really happens']]) {
    await page.frameLocator('consensus-slide iframe').getByRole('button', { name }).click();
    await expect.poll(() => page.evaluate(shownInDeck)).toBe(press);
  }
  await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe('BODY');
  await follow(page, 'ArrowRight', ['After']);
});

test('the audience follows the speaker view', async ({ page, context }) => {
  await openDeck(page, ['election']);
  const [speaker] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('s')]);
  await speaker.waitForFunction(() => document.querySelector('#current-slide iframe')?.contentWindow.Reveal?.isReady());
  // The speaker view ignores keys until it has connected to the deck.
  await page.keyboard.press('PageDown');
  await speaker.waitForFunction(() => document.querySelector('#current-slide iframe').contentWindow.Reveal.getIndices().h === 1);
  await expect.poll(() => page.evaluate(shownInDeck)).toBe('0');
  await follow(page, 'PageDown', [1, 2], speaker.keyboard);
});

test('a printed deck has a picture of every press', async ({ page }) => {
  await openDeck(page, ['election'], '&print-pdf');
  const pictures = page.locator('.pdf-page img');
  await expect(pictures).toHaveCount(7);
  const texts = await pictures.evaluateAll(all => all.map(({ alt }) => alt.split('\n')[0]));
  expect([texts[0], ...texts.slice(5)]).toEqual(['An election', 'B leads term 2.', 'A majority elects the leader.']);
});

test('a printed partition has its wall', async ({ page }) => {
  await openDeck(page, ['partition'], '&print-pdf');
  const hasWall = press => page.locator('.pdf-page img').nth(press)
    .evaluate(async ({ src }) => (await (await fetch(src)).text()).includes('stroke="rgb(180, 35, 24)" stroke-width="4px"'));
  expect([await hasWall(0), await hasWall(1)]).toEqual([false, true]);
});

test('a slide fills the deck from within any wrapper, and the deck announces its title once', async ({ page }) => {
  await page.goto('en/lecturers/');
  const code = await page.evaluate(copyCode, ['election']);
  const wrappers = [['', ''], ['<div class="fragment">', '</div>'], ['<h3>Votes</h3><div style="position: relative; overflow: hidden"><p>', '</p></div>']];
  for (const [before, after] of wrappers) {
    await page.goto(deckWith(code.replace('<consensus-slide', `${before}$&`).replace('</consensus-slide>', `$&${after}`)));
    await page.waitForFunction(() => window.Reveal?.isReady() && document.querySelector('consensus-slide').shadowRoot.firstChild);
    await follow(page, 'PageDown', [0]);
    const box = async () => Object.values(await page.locator('consensus-slide').boundingBox()).map(length => Math.abs(Math.round(length)));
    await expect.poll(box, before).toEqual([0, 0, ...Object.values(page.viewportSize())]);
    await expect(page.locator('.aria-status')).toHaveText(/^(Votes\W*)?An election\W*$/);
  }
});
