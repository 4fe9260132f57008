// Measures a story's way back, a lecture's turn, "Sum it up", the exports and a key in a lecture's title, each for a small and
// a large input. An export also reports the longest task that blocked the page, and how soon "Cancel" ends it.
//
//   cargo xtask dist && node end2end/stories-speed.mjs [URL of another release's site …]
//
// ONLY=typeTitle runs only the measurements that call the function with this name.
import { statSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const LONG_STORY_ACTIONS = 100;
const TALK = '#ten-patterns [data-destination]';

/** @type {((site: string) => Promise<void>)[]} */
const MEASUREMENTS = [
  site => goBack('home', `${site}en/?story=main`, 3),
  site => turn(site, '45 minutes'),
  site => turn(site, 'The ten patterns'),
  sumUp,
  site => save(site, 'PowerPoint, home', '[id="story.home"] > a', 'PowerPoint'),
  site => save(site, 'PowerPoint, the ten patterns', TALK, 'PowerPoint'),
  site => save(site, 'File, the ten patterns', TALK, 'File'),
  site => save(site, 'GIF, home', '[id="story.home"] > a', 'Animation'),
  site => save(site, 'GIF, lesson 9', '[id="story.update-queue"] > a', 'Animation'),
  async site => {
    await goBack(`${LONG_STORY_ACTIONS} actions`, await longStory(site), 9);
    await save(site, `PowerPoint, ${LONG_STORY_ACTIONS} actions`, 'li.own > a', 'PowerPoint');
  },
  site => cancel(site, 'PowerPoint, the ten patterns', TALK, 'PowerPoint'),
  site => typeTitle(site, 0),
  site => typeTitle(site, 150),
];

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
const page = await context.newPage();
try {
  // In turns, so that a busy minute hits all sites.
  for (const measure of MEASUREMENTS.filter(it => String(it).includes(process.env.ONLY ?? ''))) {
    for (const site of [SITE, ...process.argv.slice(2)]) {
      console.log(site);
      await measure(site);
      await page.evaluate(() => localStorage.clear());
    }
  }
} finally {
  await browser.close();
  stop();
}

/**
 * Presses a key, and returns the milliseconds until the text of an element has changed and is drawn.
 * @param {string} key
 * @param {string} selector
 */
async function timePress(key, selector) {
  await page.waitForTimeout(1_000);
  return page.evaluate(async ([key, selector]) => {
    const text = () => document.querySelector(selector)?.textContent;
    const before = text();
    const start = performance.now();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    while (text() === before) {
      if (performance.now() - start > 10_000) throw new Error(`${key} has not changed "${before}"`);
      await new Promise(requestAnimationFrame);
    }
    await new Promise(requestAnimationFrame);
    return performance.now() - start;
  }, [key, selector]);
}

/**
 * @param {string} name
 * @param {number[]} times
 */
function printMedian(name, times) {
  console.log(`${name}: ${Math.round(times.sort((a, b) => a - b)[times.length >> 1])} ms`);
}

/**
 * @param {string} name
 * @param {string} url
 * @param {number} presses
 */
async function goBack(name, url, presses) {
  await page.goto(`${url}&step=last`);
  await page.locator('html[data-ready]').waitFor();
  const times = [];
  for (let nth = 0; nth < presses; nth++) times.push(await timePress('PageUp', '.screen'));
  printMedian(`Back, ${name}`, times);
}

/**
 * Makes a story of purchases, crashes and restarts in the sandbox, adds it to the lecture, and returns its URL.
 * @param {string} site
 */
async function longStory(site) {
  const actions = Array.from({ length: LONG_STORY_ACTIONS }, (_, nth) => {
    const [buy, server] = ['buy client=Cheolsu item=magic-shield', 'ABCDE'[Math.floor(nth / 4) % 5]];
    return `(pass ms=5000)\n(${[buy, `crash server=${server}`, buy, `restart server=${server}`][nth % 4]})`;
  });
  const script = ['world seed=1 heartbeat-ms=100 election-ms=1000 latency-ms=1 money=1000000 stock=100', ...actions].join('\n');
  await page.goto(`${site}en/sandbox/?autoplay=0&view=story`);
  await page.locator('html[data-ready]').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('input[type=file]').setInputFiles({ name: 'long.txt', mimeType: 'text/plain', buffer: Buffer.from(script) });
  await page.locator('dialog[open]').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Make a slide' }).click();
  const [teach] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'Add to my lecture' }).click()]);
  await teach.locator('#which-lecture .main').click();
  const url = await teach.locator('.own a[href*="story="]').evaluate(link => /** @type {HTMLAnchorElement} */ (link).href);
  await teach.close();
  return url.replace('#', '&');
}

/** @param {string} site */
async function sumUp(site) {
  await page.goto(`${site}en/idempotent-receiver/?motion=reduce`);
  await page.locator('html[data-ready]').waitFor();
  while (!await page.locator('#sum-up').count()) {
    await page.locator('.moves .main').click();
    await page.waitForTimeout(1_000);
  }
  const ms = await page.locator('#sum-up').evaluate(async button => {
    const start = performance.now();
    button.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    while (!document.querySelector('.stage .summary')) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return performance.now() - start;
  });
  printMedian('"Sum it up" in pattern 10', [ms]);
}

/**
 * @param {string} site
 * @param {string} deck
 */
async function turn(site, deck) {
  await page.goto(`${site}en/lecturers/`);
  if (deck === '45 minutes') await page.locator('#raft-paper').getByText(deck).click();
  const link = page.locator(`:is(${deck === '45 minutes' ? '#play-lecture' : '#ten-patterns a'})[href*="deck="]`).first();
  await page.goto(await link.evaluate(link => /** @type {HTMLAnchorElement} */ (link).href));
  await page.locator('html[data-downloaded]').waitFor({ state: 'attached' });
  const slides = new URL(page.url()).searchParams.get('deck')?.split(',') ?? [];
  const times = [];
  for (let position = 0; position < slides.length - 1; position++) {
    // A bridge has the number of the pattern that follows it.
    if (slides[position].startsWith('bridge.')) continue;
    await page.evaluate(position => { location.hash = `position=${position}&press=last`; }, position);
    await page.waitForTimeout(1_000);
    // While a question's answer plays, a press only finishes it.
    const isPlaying = await page.frameLocator('iframe[data-place=shown]').locator('.stage.plays').count().catch(() => 0);
    if (isPlaying) await page.keyboard.press('PageDown');
    times.push(await timePress('PageDown', '#lecture-position'));
  }
  printMedian(`A turn of "${deck}"`, times);
}

/**
 * Opens a card's dialog at a destination, and starts to watch for long tasks.
 * @param {string} site
 * @param {string} card
 * @param {string} destination
 */
async function choose(site, card, destination) {
  await page.goto(`${site}en/lecturers/`);
  await page.locator(card).first().dispatchEvent('click');
  await page.locator('.picks').getByText(destination).first().click();
  await page.evaluate(() => new PerformanceObserver(tasks => {
    const { dataset } = document.documentElement;
    dataset.longestTask = String(Math.max(Number(dataset.longestTask ?? 0), ...tasks.getEntries().map(({ duration }) => duration)));
  }).observe({ type: 'longtask' }));
}

/**
 * @param {string} site
 * @param {string} name
 * @param {string} card
 * @param {string} destination
 */
async function save(site, name, card, destination) {
  await choose(site, card, destination);
  const start = performance.now();
  const saving = page.waitForEvent('download', { timeout: 0 });
  await page.locator('.go .main').click();
  const download = await saving;
  const seconds = (performance.now() - start) / 1_000;
  const size = `${(statSync(await download.path()).size / 1e6).toFixed(1)} MB`;
  // The last task is reported after it has ended.
  await page.waitForTimeout(500);
  const longest = await page.locator('html').getAttribute('data-longest-task') ?? 'under 50';
  console.log(`${name}: ${seconds.toFixed(1)} s, ${size}, longest task ${longest} ms`);
}

/**
 * Times "Cancel" in the middle of an export, until the dialog says that it has ended.
 * @param {string} site
 * @param {string} name
 * @param {string} card
 * @param {string} destination
 */
async function cancel(site, name, card, destination) {
  await choose(site, card, destination);
  let files = 0;
  page.on('download', () => files++);
  await page.locator('.go .main').click();
  await page.waitForFunction(() => Number(document.querySelector('progress')?.value) > 0.5, null, { timeout: 0 });
  const box = await page.getByRole('button', { name: 'Cancel' }).boundingBox();
  const start = performance.now();
  await page.mouse.click((box?.x ?? 0) + 5, (box?.y ?? 0) + 5);
  await page.getByText('Nothing was saved').waitFor();
  const ms = Math.round(performance.now() - start);
  await page.waitForTimeout(15_000);
  console.log(`Cancel, ${name}: ${ms} ms, ${files} files`);
}

/**
 * Measures the main thread's CPU time for a key in a talk's title, with its frame. Each own slide has a picture of the usual size.
 * @param {string} site
 * @param {number} ownSlides
 */
async function typeTitle(site, ownSlides) {
  await page.goto(`${site}en/sandbox/?autoplay=0&view=story`);
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await page.getByRole('button', { name: 'Make a slide' }).click();
  const link = new URL(await page.getByRole('link', { name: 'Add to my lecture' }).getAttribute('href') ?? '', page.url());
  const [item, poster] = [link.searchParams.get('slide')?.split('.').slice(0, 4).join('.'), link.hash.split('poster=')[1]];
  const own = Array.from({ length: ownSlides }, (_, nth) => ({ item: `${item}.0.Slide ${nth}`, title: `Slide ${nth}`, poster }));
  const deck = ['problems', ...own.map(({ item }) => item), 'story.heartbeat', 'finale', 'principles', 'end'];
  // Every release reads these keys.
  const stored = { 'playground.lecture': JSON.stringify(deck), 'playground.own-slides': JSON.stringify(own) };
  if (ownSlides) await page.evaluate(stored => Object.assign(localStorage, stored), stored);
  await page.goto(`${site}en/lecturers/`);
  await page.locator(ownSlides ? '.lecture > .main' : TALK).first().click();
  await page.locator('.picks').waitFor();
  await page.waitForTimeout(1_000);
  await page.locator('[name=talk]').focus();
  const devTools = await context.newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busyMs = async () => 1_000 * Number((await devTools.send('Performance.getMetrics')).metrics.find(it => it.name === 'TaskDuration')?.value);
  const times = [];
  for (const letter of 'Why is it paid once?') {
    const before = await busyMs();
    await page.keyboard.type(letter);
    await page.waitForTimeout(150);
    times.push(await busyMs() - before);
  }
  printMedian(`A key in the title, with ${ownSlides} own slides`, times);
}
