// In random runs of the lessons and the sandbox, no text lies on another text, a bubble or a control.
import { LESSONS } from '../support/lessons.mjs';
import { Playground } from '../support/page.mjs';
import { randomIntegers } from '../support/random.mjs';
import { sample } from '../support/sample.mjs';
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
    // A line's box has empty space above and below its letters.
    for (const { left, top, right, bottom, height } of range.getClientRects()) {
      texts.push(...visiblePart(element, { left, right, top: top + height / 5, bottom: bottom - height / 5 }));
    }
  }
  // The button over a drawn customer paints nothing.
  const solids = [...screen.querySelectorAll('button:not(.over-customer), select, input, rect.bubble, .notice.shown')]
    .flatMap(solid => visiblePart(solid.matches('.bubble') ? solid.parentElement : solid, solid.getBoundingClientRect()));
  return texts.flatMap((text, nth) => [...texts.slice(nth + 1), ...solids]
    .filter(other => !other.element.contains(text.element) && hasArea(common(text.box, other.box)))
    .map(other => `“${text.element.textContent}” / “${other.element.ariaLabel ?? other.element.textContent}”`));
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
      await page.locator('.dock .big:not([aria-haspopup], [aria-disabled], #explain), .server.asked').evaluateAll((controls, nth) => {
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
