// A slide looks the same wherever it is shown.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { unzipSync } from 'fflate';
import { slideOf } from '../support/lecture.mjs';
import { download, downloadLecture, lectureUrl, pressInDialog, writeDeck } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });

/** One slide of each kind: the id of its card, and the selectors of its parts. */
const SLIDES = [
  { id: 'story.generation-clock', headline: '.story-heading h1', picture: '#stage .picture' },
  { id: 'election', headline: '.raft-heading .rule-line', picture: '#stage .picture' },
  { id: 'heartbeat', headline: '#question h2', picture: '#question > svg[role=img]' },
];

/** In hundredths of the slide's width. A deck scales its frame, and so rounds differently. */
const TOLERANCE = 0.6;

const BAR_HEIGHT = 44;

/** The boxes of a slide's headline and picture, as left, top, right and bottom. `slide` is a page or a frame. */
async function boxesOf(slide, { headline, picture }) {
  await slide.locator('html[data-ready]').waitFor({ state: 'attached' });
  await expect(slide.locator(headline)).not.toBeEmpty();
  const boxOf = selector => slide.locator(selector).evaluate(element => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return [left, top, right, bottom].map(edge => 100 * edge / innerWidth);
  });
  return { headline: await boxOf(headline), picture: await boxOf(picture) };
}

async function expectLook(slide, kind, expected, host) {
  const differences = async () => {
    const { headline, picture } = await boxesOf(slide, kind);
    const isOff = (box, wanted) => box.some((edge, nth) => Math.abs(edge - wanted[nth]) > TOLERANCE);
    return [
      headline[3] > picture[1] + TOLERANCE && 'the picture covers the headline',
      isOff(headline, expected.headline) && `the headline is at ${headline}, not ${expected.headline}`,
      isOff(picture, expected.picture) && `the picture is at ${picture}, not ${expected.picture}`,
    ].filter(Boolean);
  };
  await expect.configure({ soft: true }).poll(differences, { message: `${kind.id} in ${host}`, timeout: 30_000 }).toEqual([]);
}

/** Opens each slide on the site, and returns its path with its query, and its boxes. */
async function openOnSite(page) {
  await page.goto('en/lecturers/');
  const offers = await Promise.all(SLIDES.map(({ id }) => page.locator(`[id="${id}"]`).getAttribute('data-offer')));
  const opened = [];
  for (const [nth, { page: path, query }] of offers.map(offer => JSON.parse(offer)).entries()) {
    await page.goto(`en/${path}?${query}`);
    // A slide with steps gets its words after the app is ready.
    await page.locator('.first-picture').waitFor({ state: 'detached' });
    const boxes = await boxesOf(page, SLIDES[nth]);
    await expectLook(page, SLIDES[nth], boxes, 'the site');
    opened.push({ path, query, boxes });
  }
  return opened;
}

test('each kind of slide looks the same in the single file as on the site', { tag: '@core' }, async ({ page }) => {
  for (const [nth, { path, query, boxes }] of (await openOnSite(page)).entries()) {
    await page.goto(`playground.html?page=en/${path}&${query}`);
    await expectLook(page, SLIDES[nth], boxes, 'the single file');
  }
});

test('so it does in a lecture, in a saved lecture, and in a deck with its zip file', async ({ page, allowed, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  test.slow();
  allowed.push(/^request: file:/);
  const onSite = await openOnSite(page);
  const lecture = await lectureUrl(page, SLIDES.map(({ id }) => id));
  await pressInDialog(page, 'Code');
  const code = await page.getByLabel('Code to copy').inputValue();
  const zip = await download(page, page.getByRole('button', { name: 'Download the files' }), 'files.zip');
  const deck = pathToFileURL(join(await writeDeck(code, unzipSync(readFileSync(zip))), 'index.html'));
  await pressInDialog(page, 'Close');
  const saved = pathToFileURL(await downloadLecture(page));

  // A lecture keeps a question's buttons clear of its bar, so that slide is as on the site in a lower window.
  const window = page.viewportSize();
  await page.setViewportSize({ ...window, height: window.height - BAR_HEIGHT });
  const inLecture = [...onSite.slice(0, -1), (await openOnSite(page)).at(-1)];
  await page.setViewportSize(window);

  for (const [nth, kind] of SLIDES.entries()) {
    for (const [host, url] of [['a lecture', lecture], ['a saved lecture', saved]]) {
      await page.goto('about:blank');
      await page.goto(`${url}#position=${nth}`);
      await expectLook(slideOf(page), kind, inLecture[nth].boxes, host);
    }
    await page.goto(`${deck}#/${nth + 1}`);
    await expectLook(page.locator('section.present iframe').contentFrame(), kind, onSite[nth].boxes, 'reveal.js');
  }
});
