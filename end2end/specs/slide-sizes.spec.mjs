// A slide fits the frames that the manual and the dialog offer, also while the presenter has a panel open.
import { Host } from '../support/host.mjs';
import { sampleFirst } from '../support/sample.mjs';
import { slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const SIZES = [[720, 405], [480, 270], [640, 480], [960, 540], [1280, 720]];

/** The path of each kind of slide in its language's folder. */
const SLIDES = {
  story: () => '?story=main&presses=3',
  steps: async page => `sandbox/${(await slideUrl(page)).search}`,
  question: () => 'heartbeat/?ask=1&step=game',
  'live run': () => '?seed=7',
};

/** Runs in the frame. Lists what leaves the frame or the panel, and the words that are broken across lines. */
function faultsOf(panel) {
  const faults = [];
  const box = panel.getBoundingClientRect();
  if (box.top < 0 || box.left < 0 || box.right > innerWidth || box.bottom > innerHeight) faults.push('the panel leaves the frame');
  const texts = document.createTreeWalker(panel, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode;
    const isForScreenReaders = node.parentElement.closest('p, .unseen')?.clientWidth <= 1;
    if (isForScreenReaders) continue;
    for (const { 0: word, index } of node.data.matchAll(/[\p{L}\d]+/gu)) {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const { left, right, bottom } = range.getBoundingClientRect();
      const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
      const leavesSide = (left < box.left || right > box.right) && !node.parentElement.closest('.scroll');
      const leavesBottom = bottom > box.bottom && !node.parentElement.closest('.details');
      if (lines.size > 1) faults.push(`"${word}" is broken`);
      if (lines.size > 0 && (leavesSide || leavesBottom)) faults.push(`"${word}" leaves the panel`);
    }
  }
  return faults;
}

for (const lang of sampleFirst(['en', 'ko'])) {
  for (const [kind, pathOf] of Object.entries(SLIDES)) {
    test(`a server's panels fit a ${kind} slide of every size, in ${lang}`, async ({ page }) => {
      const { frame } = await Host.ready(page, `${lang}/${await pathOf(page)}&motion=reduce`);
      const expectFit = async state => {
        for (const [width, height] of SIZES) {
          await page.locator('iframe').evaluate((element, size) => Object.assign(element, size), { width, height });
          await frame.waitForFunction(width => innerWidth === width, width);
          expect.soft(await frame.locator('.selection').evaluate(faultsOf), `${state} at ${width} × ${height}`).toEqual([]);
        }
      };
      await frame.locator('#server-E').click();
      await expectFit('the menu');
      await frame.locator('.selection .minor button').last().click();
      await frame.locator('.of-closer-look').waitFor();
      await expectFit('a closer look');
      if (kind !== 'story') return;
      await frame.locator('.selection .close').click();
      await frame.locator('.packet').first().click({ force: true });
      await expectFit('a message');
    });
  }
}
