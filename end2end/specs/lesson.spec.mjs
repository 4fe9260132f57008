// Plays lessons with the main button alone, and to their other endings: by mouse and by keyboard in English, and by touch in Korean.
import { HANDS, LESSONS, play } from '../support/lessons.mjs';
import { holdWasm } from '../support/network.mjs';
import { Playground } from '../support/page.mjs';
import { sample, sampleFirst } from '../support/sample.mjs';
import { test, expect } from '../support/test.mjs';

// Together these use every kind of control: buttons, servers and the slider. Outside this sample, sight.spec.mjs
// plays every lesson to its first ending, and tests/it/games.rs to all of them.
const SAMPLE = {
  mouse: ['write-ahead-log'],
  touch: ['stateless-web-servers', 'majority-quorum'],
  keyboard: ['stateless-web-servers', 'high-water-mark'],
};

for (const [hand, lang] of [['mouse', 'en'], ['touch', 'ko'], ['keyboard', 'en']]) {
  test.describe(`by ${hand}`, () => {
    test.use({ hasTouch: hand === 'touch', viewport: hand === 'touch' ? { width: 390, height: 844 } : undefined });
    test.skip(({ browserName }) => hand === 'touch' && browserName === 'firefox', 'Playwright cannot tap in Firefox');
    for (const [lesson, tries] of sample(Object.entries(LESSONS), ([id]) => SAMPLE[hand].includes(id))) {
      test(`${lesson}: other endings`, async ({ page }) => {
        await Playground.open(page, `${lang}/${lesson}/`, { motion: 'reduce', speed: 10 });
        const dots = page.locator('.dots i.found');
        const headline = page.locator('#lesson .headline h1');
        let found = 0;
        for (const steps of tries) {
          const before = await headline.innerText();
          await play(page, steps, HANDS[hand]);
          found += 1;
          if (steps.length > 0) await expect(headline).not.toHaveText(before);
          await expect(dots).toHaveCount(found);
        }
        await page.reload();
        await expect(dots, 'kept in this browser').toHaveCount(found);
      });
    }
  });
}

// The endings that the main button must pass, in order. tests/it/games.rs checks the same for every lesson.
const MAIN_PATHS = {
  'write-ahead-log': ['half', 'all-or-nothing'],
  'high-water-mark': ['shown', 'told', 'unseen'],
  heartbeat: ['elected'],
  'single-server': ['fine', 'slow', 'fire'],
  'stateless-web-servers': ['still-a-line', 'web-server'],
  'leader-and-followers': ['two-sold', 'ask-a'],
  'generation-clock': ['two-truths', 'stepped-down'],
  'majority-quorum': ['too-early', 'forever', 'safe'],
  'update-queue': ['one-by-one', 'batched'],
  'idempotent-receiver': ['twice', 'receipt'],
  boss: ['overwritten', 'nobody-lied'],
  'new-machines': ['closed', 'moved'],
};

for (const [lesson, expected] of sampleFirst(Object.entries(MAIN_PATHS))) {
  test(`${lesson}: the main button leads through failure and fix to the last screen`, { tag: '@core' }, async ({ page }) => {
    await Playground.open(page, `en/${lesson}/`, { speed: 10 });
    const main = page.locator('.moves .main:not([aria-disabled], #skip)');
    const endings = new Set();
    for (;;) {
      const button = await main.elementHandle();
      const stored = await page.evaluate(key => localStorage.getItem(key), `playground.${lesson}`);
      for (const ending of stored?.split(' ') ?? []) endings.add(ending);
      if (await button.getAttribute('id') === 'sum-up') break;
      const before = await page.locator('.screen').innerText();
      await button.press('Enter');
      await expect(page.locator('.screen')).not.toHaveText(before, { useInnerText: true });
    }
    expect([...endings]).toEqual(expected);
    await main.press('Enter');
    const summary = page.locator('.summary');
    await expect(summary.getByRole('heading')).not.toBeEmpty();
    await expect(summary.locator('[aria-current=step]')).toHaveText('Pattern');
    await expect(summary.locator('.main')).toBeFocused();
    if (lesson === 'write-ahead-log') {
      await expect(summary.locator('.two-outcomes li').first()).toContainText('Without these lines: Half saved');
      await expect(summary.locator('.large-form .code-line.added')).toHaveCount(4);
    }
    await page.locator('#explain').click();
    await expect(page.locator('#why h2')).toBeInViewport();
    await expect(page.locator('#next-lesson .main')).toHaveCount(1);
  });
}

test('a reload keeps the place, and a link opens the beginning', async ({ page }) => {
  const playground = await Playground.open(page, 'en/leader-and-followers/', { speed: 10 });
  const [headline, part] = [page.locator('#heading'), page.locator('#lesson [aria-current=step]')];
  await play(page, ['at-once', 'switch', 'write', 'apply'], HANDS.mouse);
  await page.locator('#sum-up').waitFor();
  const ending = await headline.textContent();
  await page.reload();
  await playground.ready();
  await expect(headline).toHaveText(ending);
  await expect(part).toHaveText('Fix');
  await page.locator('#sum-up').click();
  await page.locator('.summary').waitFor();
  await page.reload();
  await expect(page.locator('.summary')).toBeVisible();
  await page.goto('en/glossary/');
  await Playground.open(page, 'en/leader-and-followers/', { speed: 10 });
  await expect(part).toHaveText('Problem');
});

test('an explanation links to its moments in the Raft view', async ({ page }) => {
  await page.goto('en/generation-clock/');
  const link = page.locator('.moments a').first();
  const ending = await link.innerText();
  await link.click();
  await expect(page.locator('html[data-raft]')).toHaveCount(1);
  await expect(page.getByRole('status').first()).toContainText(ending);
});

test('a missing ending gives a hint, and a challenge leads back to its lesson', async ({ page }) => {
  await Playground.open(page, 'en/write-ahead-log/', {});
  const hints = page.getByRole('button', { name: 'Hint for a missing ending' });
  await hints.last().click();
  await expect(page.locator('.notice')).toContainText('“Write to a log first”');
  await expect(page.locator('.notice')).toBeInViewport();
  await page.locator('#take-challenge').click();
  await page.getByRole('button', { name: '← 3 · Write-ahead log (WAL)' }).click();
  await expect(hints).toHaveCount(4);
});

test('a lesson’s name leads to the list of lessons', async ({ page }) => {
  for (const [width, height] of [[1280, 680], [390, 664], [844, 390]]) {
    await page.setViewportSize({ width, height });
    await Playground.open(page, 'en/write-ahead-log/', {});
    await page.locator('.kicker a').click();
    await expect(page).toHaveURL(/\/en\/#patterns$/);
  }
});

test('the last lesson\'s card shows the notice that answers its button', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('playground.boss', 'nobody-lied'));
  await Playground.open(page, 'en/boss/', {});
  await page.getByRole('button', { name: 'Share your card' }).click();
  await expect(page.locator('.notice.shown')).toBeInViewport();
});

test('a server opens its menu, unless the lesson has a move for it', { tag: '@core' }, async ({ page }) => {
  await Playground.open(page, 'en/stateless-web-servers/', { motion: 'reduce', speed: 10 });
  await page.locator('#server-web-1').click();
  await expect(page.getByRole('menuitem', { name: 'Crash', exact: true })).toBeFocused();
  await page.keyboard.press('Escape');
  await play(page, LESSONS['stateless-web-servers'].slice(0, 2).flat(), HANDS.mouse);
  await expect(page.locator('.dots .found')).toHaveCount(2);
  await expect(page.getByRole('menu')).toHaveCount(0);
});

test('the pane says what is missing, and then that it is there', async ({ page }) => {
  await Playground.open(page, 'en/leader-and-followers/', { motion: 'reduce', speed: 10 });
  const pane = page.locator('.code-pane .large-form');
  await expect(pane).toContainText('2 lines missing');
  await play(page, ['at-once', 'switch'], HANDS.mouse);
  await expect(pane.locator('.lit').first()).toHaveText('if me != leader:');
  await expect(pane).not.toContainText('missing');
});

test('the countdowns run between two messages, and a slide plays heartbeats before its first screen', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await Playground.open(page, 'en/heartbeat/', { story: 'main' });
  const bar = page.locator('.picture .countdown').first();
  const widths = await bar.evaluate(async element => {
    const seen = new Set();
    while (seen.size < 20) {
      seen.add(element.getAttribute('width'));
      await new Promise(requestAnimationFrame);
    }
    return seen.size;
  });
  expect(widths).toBe(20);
  await expect(page.locator('.story-heading h1')).toHaveText('Leader A sends a heartbeat every second.');
  await expect(page.locator('.trails .heart')).toHaveCount(4);
});

test('a bet on the line is answered, and the next try has its own', async ({ page }) => {
  await Playground.open(page, 'en/single-server/', { motion: 'reduce', speed: 10 });
  const line = page.getByRole('slider', { name: 'How long will the queue get?' });
  // The first place is next to the server, in the lower right corner.
  const { width, height } = await line.boundingBox();
  await line.click({ position: { x: width - 20, y: height - 20 } });
  await expect(line).toHaveAttribute('aria-valuetext', 'Position 1 of 24');
  await line.press('ArrowRight');
  await page.locator('#move-rise').click();
  await expect(page.locator('#lesson')).toContainText(/You guessed 2, and \d+ are waiting\./);
  await page.locator('#move-million').click();
  await page.locator('#again').click();
  await expect(page.locator('.place.chosen')).toHaveCount(0);
});

test('the orders in a lane move for a few seconds at rest, and not at all with reduced motion', async ({ page, browserName }) => {
  const moving = () => page.evaluate(() => document.querySelector('.picture .props').getAnimations({ subtree: true }).length);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await Playground.open(page, 'en/stateless-web-servers/', {});
  await page.locator('#move-add').click();
  await page.locator('#move-add-two.main').waitFor();
  expect(await moving()).toBeGreaterThan(0);
  await expect.poll(moving).toBe(0);
  test.skip(browserName === 'firefox', 'Playwright cannot emulate reduced motion in Firefox');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await Playground.open(page, 'en/stateless-web-servers/');
  await page.locator('.picture .flow').first().waitFor({ state: 'attached' });
  expect(await moving()).toBe(0);
});

const COURSE = [...Object.keys(LESSONS), 'stale-reads'];

for (const [nth, lesson] of sampleFirst([...COURSE.entries()])) {
  test(`${lesson}: a tap every half second reaches the last screen, which leads on`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await Playground.open(page, `ko/${lesson}/`, {});
    // Only taps from inside the page keep their rhythm on a busy machine.
    await page.locator('.moves .main').evaluate(async main => {
      for (let taps = 0; taps < 120 && !document.querySelector('.summary'); taps++) {
        for (const type of ['pointerdown', 'pointerup', 'click']) main.dispatchEvent(new PointerEvent(type, { bubbles: true, detail: 1 }));
        await new Promise(resolve => setTimeout(resolve, 500));
      }
    });
    await expect(page.locator('#explain')).toBeInViewport();
    await page.locator('.summary .moves').getByRole('link').click();
    await expect(page).toHaveURL(new RegExp(`/ko/${COURSE[nth + 1] ?? 'sandbox'}/`));
  });
}

test('a double click on the main button makes one move', async ({ page }) => {
  await Playground.open(page, 'en/boss/', {});
  await page.locator('#move-crash-a').evaluate(async main => {
    const gap = new Promise(resolve => setTimeout(resolve, 300));
    main.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 1 }));
    await gap;
    main.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 2 }));
  });
  await expect(page.locator('#move-crash-b.main')).toBeEnabled();
});

test('a loading lesson says so, shows a waiting press, and skips nothing unseen', async ({ page }) => {
  const release = await holdWasm(page, /worker_bg\.wasm/);
  await page.goto('en/update-queue/?speed=0.01');
  await new Playground(page).ready();
  const note = () => page.locator('.stage > .pictures').evaluate(it => getComputedStyle(it, '::after').content);
  await expect.poll(note).toBe('"Loading…"');
  await page.locator('#move-serve').click();
  await expect(page.locator('#skip')).toHaveCSS('opacity', '0.6');
  await page.locator('#skip').click();
  release();
  await expect.poll(note).toBe('none');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.locator('#move-serve')).toBeEnabled();
});

test('an incident disables the commands of its panel, and the main button closes the panel and the notice', async ({ page }) => {
  const playground = await Playground.open(page, 'en/cloudflare-2020/', { motion: 'reduce' });
  await playground.servers().first().click();
  const crash = page.getByRole('menuitem', { name: 'Crash', exact: true });
  await expect(crash).toBeDisabled();
  await crash.press('Enter');
  await expect(page.locator('.notice.shown, #selection')).toHaveCount(2);
  await page.locator('.moves .main').press('Enter');
  await expect(page.locator('.notice.shown, #selection')).toHaveCount(0);
});

test('the Raft view of lesson 8 counts by log index, names no quorum, and has room for its slider', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await Playground.open(page, 'en/high-water-mark/', { view: 'raft', speed: 10 });
  await play(page, [...LESSONS['high-water-mark'].slice(0, 3).flat(), 'extra'], HANDS.mouse);
  await expect(page.locator('.moves output')).toHaveText('3 of 5 servers have entry 7');
  await expect(page.locator('.stage .tally')).toHaveText('2 copies');
  expect((await page.locator('#slider').boundingBox()).width).toBeGreaterThan(100);
});

test('a lesson leads to its challenge', async ({ page }) => {
  await Playground.open(page, 'en/high-water-mark/', { speed: 0.25 });
  // The commit and the crash must come between two heartbeats. On a busy machine, only presses from within the page are on time.
  await page.getByRole('button', { name: 'Take the challenge' }).evaluate(async button => {
    button.click();
    for (const [cue, id] of [['#button-buy', 'button-buy'], ['.client.happy', 'button-crash-leader']]) {
      while (!document.querySelector(cue)) await new Promise(requestAnimationFrame);
      document.getElementById(id).dispatchEvent(new PointerEvent('click', { bubbles: true }));
    }
  });
  await expect(page.locator('#lesson')).toContainText('Solved in 2 moves');
});

test('while a chapter plays, the main button keeps its place and the focus, and skips', { tag: '@core' }, async ({ page }) => {
  // At this speed, the chapter would outlast the test.
  await Playground.open(page, 'en/idempotent-receiver/', { speed: 0.01 });
  const main = await page.locator('#move-ask-again').elementHandle();
  const { x, y } = await main.boundingBox();
  await main.focus();
  // Timers fire in order, so on any machine the second click of a double press comes before the guard ends.
  await main.evaluate(async button => {
    const gap = new Promise(resolve => setTimeout(resolve, 300));
    button.click();
    await gap;
    button.click();
  });
  const skip = page.getByRole('button', { name: 'Skip ahead' });
  await expect(skip).toBeEnabled();
  await expect(skip).toBeFocused();
  expect(await skip.boundingBox()).toMatchObject({ x, y });
  await page.keyboard.press('Enter');
  await expect(page.locator('#switch.main')).toBeFocused();
  await expect(page.locator('.dots .found')).toHaveCount(1);
});

test('on a small phone, the lines of a playing incident stand between the heading and the picture', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await Playground.open(page, 'en/mongodb-w1/', { speed: 0.1 });
  const line = page.locator('.story-lines li').first();
  await expect(line).toBeHidden();
  await page.locator('#begin').click();
  await expect(line).toBeVisible();
  const [heading, lines, picture] = await Promise.all(['#heading', '.episode', '.stage .picture'].map(it => page.locator(it).boundingBox()));
  expect(lines.y).toBeGreaterThanOrEqual(heading.y + heading.height);
  expect(lines.y + lines.height).toBeLessThan(picture.y);
});

test('on a phone, the main button keeps its place whether or not links stand above it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await Playground.open(page, 'en/update-queue/', { speed: 10 });
  const main = page.locator('.moves > :first-child');
  const { y } = await main.boundingBox();
  // In Firefox, Playwright would scroll the page before a click.
  await main.press('Enter');
  await page.locator('#again').waitFor();
  expect((await main.boundingBox()).y).toBe(y);
});
