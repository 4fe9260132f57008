// Input means the same whether it comes before or after the app has loaded.
import { holdWasm } from '../support/network.mjs';
import { Playground } from '../support/page.mjs';
import { randomIntegers } from '../support/random.mjs';
import { sampleFirst } from '../support/sample.mjs';
import { slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const BUTTONS = ['#button-crash-leader', '#button-crash-leader', '#button-retry'];
const SHORTCUTS = ['c', 'r', 'b', 'b', 'Control+z'];
const CLICKER = ['PageDown', 'PageDown', 'PageDown', 'PageUp'];

/** The actions of the run as its script lists them, without the time between them. */
async function actions(page) {
  // Playwright does not see downloads in Firefox, whose panel would also take the keyboard.
  await page.evaluate(() => {
    const { createObjectURL } = URL;
    URL.createObjectURL = blob => createObjectURL(window.saved = blob);
    HTMLAnchorElement.prototype.click = () => {};
  });
  await page.getByRole('button', { name: 'Share', exact: true }).press('Enter');
  await page.getByRole('button', { name: /^File/ }).click();
  await page.getByLabel('Save as').selectOption('script');
  await page.getByRole('button', { name: 'Download' }).click();
  const script = await (await page.waitForFunction(() => window.saved?.text())).jsonValue();
  return script.split('\n').filter(line => !/^(#|pass|world|$)/.test(line));
}

/** The press of a slide, or the step of a question. */
function position(page) {
  return page.evaluate(() => document.documentElement.dataset.step ?? document.querySelectorAll('.presses .done').length);
}

// Where a run would play, the space bar pauses it first, so that the speed of the machine decides nothing.
const PAGES = {
  home: { url: () => 'en/', first: [' '], inputs: [...BUTTONS, ...SHORTCUTS], result: actions },
  embed: { url: () => 'en/?embed=1&autoplay=1', first: ['#button-play'], inputs: [...BUTTONS, '#button-buy', ...SHORTCUTS], result: actions },
  lesson: { url: () => 'en/idempotent-receiver/', inputs: ['b', 'b', 'r', 'Control+z'], result: actions },
  sandbox: { url: () => 'en/sandbox/', first: [' '], inputs: SHORTCUTS, result: actions },
  slide: { url: slideUrl, inputs: [...CLICKER, 'ArrowRight', 'ArrowLeft'], result: position },
  'focused slide': { url: slideUrl, first: ['#stage :is(.first-picture, .raft-heading)', ' '], inputs: [...CLICKER, ' '], result: position },
  question: { url: () => 'en/boss/?ask=1', first: ['#try'], inputs: CLICKER, result: position },
};

const perform = (page, input) => input.startsWith('#') ? page.locator(input).click() : page.keyboard.press(input);

/** Waits until the app has taken all input. */
async function settle(page) {
  await page.locator('html[data-ready]:not([data-waits])').waitFor();
  await page.waitForTimeout(300);
}

for (const [name, { url, first = [], inputs, result }] of Object.entries(PAGES)) {
  for (const seed of sampleFirst([1, 2, 3, 4])) {
    test(`${name}: sequence ${seed} has the same effect before and after loading`, async ({ page, context }) => {
      const random = randomIntegers(seed * 7_919);
      const sequence = [...first, ...Array.from({ length: 8 }, () => inputs[random(inputs.length)])];
      const address = String(await url(page));
      await page.goto(address);
      await settle(page);
      const untouched = await result(page);
      await page.goto(address);
      await new Playground(page).ready();
      for (const input of sequence) {
        await perform(page, input);
        await settle(page);
      }
      const expected = await result(page);
      if (seed === 1) expect(expected, 'the sequence does something').not.toEqual(untouched);

      const early = await context.newPage();
      await page.close();
      const release = await holdWasm(early);
      await early.goto(address);
      for (const input of sequence) await perform(early, input);
      release();
      await settle(early);
      expect(await result(early), sequence.join(', ')).toEqual(expected);
    });
  }
}
