// How to play each lesson, by its buttons, its slider and its servers.
import { expect } from '@playwright/test';

/** One server after the other. */
const joins = servers => [...servers].flatMap(server => ['join', { see: `#server-${server}` }]);
const leave = servers => [...servers].flatMap(server => ['leave', { see: `html:not(:has(#server-${server}))` }]);
const mains = names => names.split(' ').map(main => ({ main }));
const touch = servers => [...servers].map(server => ({ server }));

/**
 * How to get to several endings, one try after the other. A step is the end of a button's id, or a server that
 * is touched, or sets a slider, or waits until something is in the picture. `main` waits until that move is the
 * main button. `again`, `switch`, `onward` and `extra` start another run. `extra` goes by the last screen.
 */
export const LESSONS = {
  'single-server': [[], ['rise'], ['million']],
  'stateless-web-servers': [mains('add add-two'), [{ server: 'web-3' }], ['crash-database']],
  'write-ahead-log': [
    mains('pull'), ['again', 'go', { see: '.client.happy' }, 'pull'], ['switch', ...mains('pull restart')],
  ],
  'leader-and-followers': [['at-once'], ['again', 'in-turn'], ['switch', ...mains('write apply')]],
  heartbeat: [mains('crash elect ask count announce'), ['extra', 'crash', 'together'], ['switch', 'crash', 'together']],
  'generation-clock': [mains('cut sell return'), ['again', ...mains('cut sell'), ...touch('B')], ['switch', ...mains('answer')]],
  'majority-quorum': [mains('cut-power'), ['onward'], ['onward', ...mains('cut-power')]],
  'high-water-mark': [
    mains('show cut-power'), ['switch', ...mains('send')], mains('cut-power'),
    ['extra', { slide: 3 }, 'final'], ['again', { slide: 1 }, 'final'], ['again', { slide: 2 }, 'final'],
    ['switch', { slide: 2 }, 'final'],
  ],
  'update-queue': [mains('serve'), ['switch', ...mains('write replicate')], ['again', { see: '#move-write' }, 'crash']],
  'idempotent-receiver': [mains('ask-again'), ['switch', ...mains('ask-again')]],
  boss: [
    [...touch('A'), 'go'], ['again', ...touch('ABE'), 'go'], ['switch', ...touch('ABE'), 'go'],
  ],
  'new-machines': [
    ['scrap'],
    ['again', ...joins('D'), ...leave('CB'), 'leave'],
    ['again', ...joins('DEF'), ...leave('CB'), 'leave'],
  ],
};

const set = (slider, place) => slider.fill(String(place));

/** Each presses a button, or sets a slider, in its own way. */
export const HANDS = {
  mouse: { press: (button, options) => button.click(options), slide: set },
  touch: { press: (button, options) => button.tap(options), slide: set },
  keyboard: {
    press: async (button, options) => {
      await expect(button).toBeEnabled(options);
      await button.focus(options);
      await button.press('Enter', options);
    },
    slide: async (slider, place) => {
      await slider.press('Home');
      while (Number(await slider.inputValue()) < place) await slider.press('ArrowRight');
    },
  },
};

/** Makes the moves of one try. */
export async function play(page, steps, hand) {
  // Playwright scrolls while it retries a press, and time stands still while the picture is out of sight.
  const press = (button, options) => hand.press(button, options).finally(() => page.evaluate(() => scrollTo(0, 0)));
  for (const step of steps) {
    if (step.see) {
      // With less motion, time goes on in steps.
      const [wait, clock] = ['#move-wait', '.clock'].map(name => page.locator(name));
      while (!await page.locator(step.see).first().isVisible()) {
        if (!await wait.isVisible()) continue;
        const before = await clock.textContent();
        // A decision may just have set time going, and then the button disappears.
        const isPressed = await press(wait, { timeout: 1_000 }).then(() => true, () => false);
        if (isPressed) await expect(clock).not.toHaveText(before);
      }
    } else if (step.main) {
      await press(page.locator(`#move-${step.main}.main`));
    } else if (step.slide) {
      await hand.slide(page.locator('#slider'), step.slide);
    } else if (step.server) {
      await press(page.locator(`#server-${step.server}.asked`));
    } else if (['again', 'switch', 'onward', 'extra'].includes(step)) {
      if (step === 'extra') await press(page.locator('#sum-up'));
      await press(page.locator(`#${step}`));
      // A chapter may play to its ending by itself.
      if (step !== 'onward') await page.locator('#again').waitFor({ state: 'detached' });
    } else await press(page.locator(`#move-${step}`));
  }
}
