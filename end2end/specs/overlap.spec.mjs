// In random runs of the lessons and the sandbox, and behind each kind of link to a stage, no text lies on another text,
// a bubble or a control.
import { LESSONS } from '../support/lessons.mjs';
import { Playground } from '../support/page.mjs';
import { randomIntegers } from '../support/random.mjs';
import { sample } from '../support/sample.mjs';
import { slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const SIZES = [[1280, 680], [960, 700], [390, 664]];
const PRESSES = 20;

/** Runs in the page. Messages in flight are left out, because they pass behind the servers. */
function findOverlaps() {
  const screen = document.querySelector('.screen');
  const common = (a, b) => ({
    left: Math.max(a.left, b.left), top: Math.max(a.top, b.top), right: Math.min(a.right, b.right), bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = box => box.right - box.left > 2 && box.bottom - box.top > 2;
  const visiblePart = (element, box) => {
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return [];
    for (let outer = element; outer !== screen; outer = outer.parentElement) {
      const style = getComputedStyle(outer);
      if (style.clipPath !== 'none' || style.display === 'none') return [];
      if (style.overflowY !== 'visible') box = common(box, outer.getBoundingClientRect());
    }
    return hasArea(box) ? [{ element, box }] : [];
  };
  const [texts, range, walker] = [[], document.createRange(), document.createTreeWalker(screen, NodeFilter.SHOW_TEXT)];
  while (walker.nextNode()) {
    const { parentElement: element, textContent } = walker.currentNode;
    if (!textContent.trim() || element.closest('.packet, .halo')) continue;
    range.selectNodeContents(walker.currentNode);
    // Firefox reports too wide a range for an SVG text with a `textLength`.
    const lines = element.hasAttribute('textLength') ? [element.getBoundingClientRect()] : range.getClientRects();
    // A line's box has empty space above and below its letters.
    for (const { left, top, right, bottom, height } of lines) {
      texts.push(...visiblePart(element, { left, right, top: top + height / 5, bottom: bottom - height / 5 }));
    }
  }
  // The button over a drawn customer paints nothing.
  const solids = [...screen.querySelectorAll('button:not(.over-customer), select, input, rect.bubble, .notice.shown')]
    .flatMap(solid => visiblePart(solid.matches('.bubble') ? solid.parentElement : solid, solid.getBoundingClientRect()));
  const overflowing = texts.filter(({ element, box }) => {
    const button = element.closest('.dock button, .playback button')?.getBoundingClientRect();
    return button && (box.left < button.left - 1 || box.right > Math.min(button.right, innerWidth) + 1);
  });
  // An opaque notice lies above an open panel on purpose.
  const isLayered = (one, other) => [one, other].some(it => it.closest('.notice')) && [one, other].some(it => it.closest('.selection'));
  const overlaps = texts.flatMap((text, nth) => [...texts.slice(nth + 1), ...solids]
    .filter(other => !other.element.contains(text.element) && !isLayered(text.element, other.element) && hasArea(common(text.box, other.box)))
    .map(other => `“${text.element.textContent}” / “${other.element.ariaLabel ?? other.element.textContent}”`));
  return [...overlaps, ...overflowing.map(({ element }) => `“${element.textContent}” overflows its button`)];
}

const nextPicture = page => page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));

const RUNS = [
  ['sandbox', { seed: 7, purchase: 1 }], ['sandbox', { seed: 8, purchase: 1, view: 'raft' }],
  ...[...Object.keys(LESSONS), 'stale-reads'].map(lesson => [lesson, {}]),
].flatMap(([name, params]) => ['en', 'ko'].map(lang => ({ path: `${lang}/${name}/`, params })));

for (const [seed, { path, params }] of sample([...RUNS.entries()], ([seed]) => seed % 15 === 0)) {
  test(`${path} ${params.view ?? 'story'}`, async ({ page }) => {
    const playground = await Playground.open(page, path, { ...params, motion: 'reduce', speed: 0.1 });
    const [random, found] = [randomIntegers(seed), new Set()];
    for (let count = 0; count < PRESSES; count++) {
      await page.locator('.dock .big:not([aria-haspopup], [aria-disabled], #sum-up), .server.asked').evaluateAll((controls, nth) => {
        controls[nth % controls.length]?.dispatchEvent(new PointerEvent('click', { bubbles: true }));
      }, random(60));
      for (let steps = 1 + random(4); steps > 0; steps--) {
        await nextPicture(page);
        await page.locator('.stage').dispatchEvent('keydown', { key: 'ArrowRight' });
      }
      await playground.button('pause').evaluateAll(buttons => buttons[0]?.click());
      for (const [width, height] of SIZES) {
        await page.setViewportSize({ width, height });
        await nextPicture(page);
        for (const overlap of await page.evaluate(findOverlaps)) found.add(`${width}x${height}: ${overlap}`);
      }
    }
    expect([...found]).toEqual([]);
  });
}

/** The page that has a kind of link, and how to find one. */
const LINKS = {
  'a figure of the article': ['how-raft-works', 'a.live-run'],
  'a wrong rule in the article': ['how-raft-works', 'a[href*="find=1"]'],
  'a term of the glossary': ['glossary', 'main a[href*="sandbox/"]'],
  'the history of an exercise': ['exercises', '#play[href*="presses"]'],
  'an ending in the Raft view': ['heartbeat', 'a[href*="heartbeat/?view=raft"]'],
  'a task of the lab sheet': ['sandbox', 'a[href*="try=2"]'],
  'a symptom': ['two-leaders-in-one-term', 'main a[href*="rulebook/?"]'],
  'an incident': ['happened', 'main a[href*="github-2018"]'],
};

async function expectUsableAtEachSize(page) {
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    await nextPicture(page);
    await nextPicture(page);
    expect.soft(await page.evaluate(findOverlaps), `at ${width}x${height}`).toEqual([]);
    for (const slider of await page.locator('.playback .time:visible').all()) {
      expect.soft((await slider.boundingBox()).width, `the slider at ${width}x${height}`).toBeGreaterThanOrEqual(100);
    }
  }
}

for (const lang of sample(['en', 'ko'], it => it === 'en')) {
  for (const [kind, [source, link]] of Object.entries(LINKS)) {
    test(`the link to ${kind} (${lang})`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto(`${lang}/${source}/`);
      await page.goto(await page.locator(link).first().evaluate(anchor => anchor.href));
      await new Playground(page).ready();
      await expect(page.locator('.stage .server').first()).toBeVisible();
      await page.locator('.stage').dispatchEvent('keydown', { key: 'ArrowRight' });
      await expect(page.locator('html[data-loading], .stage.plays')).toHaveCount(0);
      await expectUsableAtEachSize(page);
    });
  }
}

test('on half a slide, the controls keep clear of home’s picture', async ({ page }) => {
  await page.setViewportSize({ width: 490, height: 552 });
  const playground = await Playground.open(page, 'en/', { embed: 1, host: 'slides', autoplay: 1, speed: 4 });
  await expect(page.locator('.takeaway')).not.toBeEmpty();
  await playground.button('pause').click();
  await expect(page.locator('.picture').getByText('reply cache').last()).toBeVisible();
  expect(await page.evaluate(findOverlaps)).toEqual([]);
});

/** From `replay hunt --rule log:ack-before-sync`. */
const LOST_PURCHASE = 'v4EQAABQEDAQNsb2cPYWNrLWJlZm9yZS1zeW5jAgdzeW5jLW1z9AMJY3VzdG9tZXJzAQcABQAAEHsAAAAACgICAQIBAAAABQKVJQoCAgABAQIAAAABAAEBmqvPCY45';

test('the link to a failure in the table of grades', async ({ page }) => {
  await page.goto(`en/sandbox/?cause=1&s=${LOST_PURCHASE}`);
  await expect(page.locator('.chain')).toBeVisible();
  await expectUsableAtEachSize(page);
});

const FULL_ROWS = {
  'home in the Raft view': () => 'en/?view=raft&autoplay=0',
  '"Free play"': () => 'en/sandbox/?view=raft&paper=1&embed=1&id=one',
  'a slide as a page': async page => String(await slideUrl(page)).replace('embed=1&present=1&', ''),
};

for (const [name, url] of Object.entries(FULL_ROWS)) {
  test(`${name} stays usable with a server down and the network split`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(await url(page));
    await new Playground(page).ready();
    await page.locator('#button-crash-leader').click();
    await page.locator('#server-D').click();
    await page.getByRole('menuitem', { name: 'Cut off' }).click();
    await expect(page.locator('#button-heal')).toBeVisible();
    await new Playground(page).button('pause').evaluateAll(buttons => buttons[0]?.click());
    await expectUsableAtEachSize(page);
  });
}
