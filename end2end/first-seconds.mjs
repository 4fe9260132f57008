// Measures the first seconds on a slow phone: 1.6 Mbit/s, 150 ms, a processor four times slower, an empty cache, and gzip.
//
//   cargo xtask dist && node end2end/first-seconds.mjs [dist of another release …]
//
// Prints the medians of three visits: the first paint, the recorded answer to a press that is made as soon as possible, the
// live simulation's first answer, the bytes loaded until then, and the layout shift. With PLAIN=1, the server compresses nothing.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { serveFolder } from './support/network.mjs';

const VISITS = 3;
/** How long to watch for layout shifts after the first answer. */
const SETTLE_MS = 1_000;
/** How long a reader stays in the article after using a figure. */
const READING_MS = 10_000;

/** @typedef {{ paint: number, recorded: number, answer: number, kb: number, shift: number }} Visit */

const folders = [fileURLToPath(new URL('../dist/', import.meta.url)), ...process.argv.slice(2)];
const sites = await Promise.all(folders.map(folder => serveFolder(folder, !process.env.PLAIN)));
const browser = await chromium.launch({ executablePath: process.env.CHROME });
console.log('| site | page | first paint, s | recorded answer, s | live answer, s | KB until then | layout shift |\n|---|---|---|---|---|---|---|');
for (const name of /** @type {const} */ (['home', 'lesson', 'slide', 'lesson after the article'])) {
  /** @type {Visit[][]} */
  const visits = sites.map(() => []);
  // In turns, so that a busy minute hits all of them.
  for (let nth = 0; nth < VISITS; nth++) {
    for (const [site, { url }] of sites.entries()) {
      visits[site].push(await visit(`${url}en/${paths(folders[site])[name]}`, name === 'lesson after the article'));
    }
  }
  for (const [site, all] of visits.entries()) {
    /** @param {keyof Visit} key */
    const median = key => all.map(one => one[key]).sort((one, other) => one - other)[VISITS >> 1];
    const seconds = [median('paint'), median('recorded'), median('answer')].map(ms => ms ? (ms / 1_000).toFixed(2) : '–');
    console.log(`| ${[folders[site], name, ...seconds, Math.round(median('kb')), median('shift').toFixed(3)].join(' | ')} |`);
  }
}
await browser.close();
for (const site of sites) site.close();

/**
 * The measured pages. The slide is the site's first prepared one.
 * @param {string} folder
 */
function paths(folder) {
  const lecturers = readFileSync(`${folder}/en/lecturers/index.html`, 'utf8').replaceAll('&amp;', '&');
  const lesson = 'heartbeat/';
  return { home: '', lesson, 'lesson after the article': lesson, slide: /sandbox\/\?[^"]*presses=[^"]*/.exec(lecturers)?.[0] };
}

/**
 * @param {string} address
 * @param {boolean} hasReadArticle
 * @returns {Promise<Visit>}
 */
async function visit(address, hasReadArticle) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Network.enable');
  const slow = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
  await devtools.send('Network.emulateNetworkConditions', slow);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  if (hasReadArticle) {
    await page.goto(new URL('../how-raft-works/', address).href);
    await page.locator('figure .forward').first().tap();
    await page.waitForTimeout(READING_MS);
  }
  await page.addInitScript(markAnswerAndShifts);
  await page.addInitScript(pressEarly);
  await page.goto(address, { waitUntil: 'commit' });
  const hasAnswered = () => ['playground-ready', 'answer'].every(name => performance.getEntriesByName(name).length);
  await page.waitForFunction(hasAnswered, null, { polling: 500 });
  await page.waitForTimeout(SETTLE_MS);
  const result = await page.evaluate(readMarks);
  await context.close();
  return result;
}

/** Runs in the page. The worker's first message is its greeting, and the second is its first answer. */
function markAnswerAndShifts() {
  window.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      let count = 0;
      this.port2.addEventListener('message', () => ++count === 2 && performance.mark('answer'));
    }
  };
  new PerformanceObserver(list => {
    for (const entry of list.getEntries()) performance.mark('shift', { detail: entry.toJSON().value });
  }).observe({ type: 'layout-shift', buffered: true });
}

/** Runs in the page. Presses "Crash leader" or the clicker in the first frame that has them, and marks the frame with the answer. */
function pressEarly() {
  let hasPressed = false;
  requestAnimationFrame(function look() {
    const [button, slide] = [document.getElementById('button-crash-leader'), document.querySelector('.first-picture')];
    const isHome = document.documentElement.dataset.page === 'home';
    if ('ready' in document.documentElement.dataset) return;
    if (hasPressed && document.querySelector('.first-picture svg, .streamed .server.down')) return void performance.mark('recorded');
    if (!hasPressed && (slide || isHome && button?.checkVisibility())) {
      hasPressed = true;
      if (isHome) button?.click();
      else document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    }
    requestAnimationFrame(look);
  });
}

/**
 * Runs in the page. An answer counts only once the app can draw it.
 * @returns {Visit}
 */
function readMarks() {
  const time = (/** @type {string} */ name) => performance.getEntriesByName(name)[0].startTime;
  const answer = Math.max(time('playground-ready'), time('answer'));
  const files = performance.getEntries().filter(entry => entry instanceof PerformanceResourceTiming);
  const bytes = files.filter(file => file.responseEnd < answer && file.transferSize > 0).reduce((sum, file) => sum + file.encodedBodySize, 0);
  const shifts = /** @type {PerformanceMark[]} */ (performance.getEntriesByName('shift'));
  const [paint, recorded] = [time('first-contentful-paint'), performance.getEntriesByName('recorded')[0]?.startTime];
  return { paint, recorded: recorded ? Math.max(recorded, paint) : 0, answer, kb: bytes / 1024, shift: shifts.reduce((sum, mark) => sum + mark.detail, 0) };
}
