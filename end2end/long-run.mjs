// Measures how promptly the sandbox answers in a short run and in a long one, with and without the Timeline. A time runs
// from the press until the simulation has answered every request and the page is laid out. The memory is the renderer's
// private memory, which only Linux reports.
//
//   cargo xtask dist && node end2end/long-run.mjs [URL of another release's site …]
import { existsSync, readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const ACTION_EVERY_MS = 15_000;
const PRESSES = 7;

const stop = await serve();
try {
  for (const actions of [20, 200]) {
    /** @type {Record<string, object>} */
    const results = {};
    for (const site of [SITE, ...process.argv.slice(2)]) results[site] = await visit(site, actions);
    console.log(`${actions} actions in ${actions * ACTION_EVERY_MS / 60_000} simulated minutes (ms, medians of ${PRESSES} presses)`);
    console.table(results);
  }
} finally {
  stop();
}

/**
 * Purchases, crashes and restarts, at the timings of the plain sandbox.
 * @param {number} actions
 */
function script(actions) {
  const lines = Array.from({ length: actions }, (_, nth) => {
    const [buy, server] = ['buy client=Cheolsu item=magic-shield', 'ABCDE'[Math.floor(nth / 4) % 5]];
    return `(${[buy, `crash server=${server}`, buy, `restart server=${server}`][nth % 4]})\n(pass ms=${ACTION_EVERY_MS})`;
  });
  return ['world seed=1 heartbeat-ms=100 election-ms=1000 latency-ms=1 jitter-ms=0 sync-ms=5 patience-ms=1000 tries=30', ...lines].join('\n');
}

/**
 * @param {string} site
 * @param {number} actions
 */
async function visit(site, actions) {
  const browser = await chromium.launch({ executablePath: process.env.CHROME });
  const page = await browser.newPage({ viewport: { width: 1280, height: 680 } });
  await page.addInitScript(countRequests);
  await page.goto(`${site}en/sandbox/?autoplay=0&motion=reduce`);
  await page.locator('html[data-ready]').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('input[type=file]').setInputFiles({ name: 'long.txt', mimeType: 'text/plain', buffer: Buffer.from(script(actions)) });
  const end = actions * ACTION_EVERY_MS;
  await page.waitForFunction(end => Number(Reflect.get(document.querySelector('.playback [type=range]') ?? {}, 'value')) >= end, end, { timeout: 0 });
  const time = (/** @type {string | number} */ input) => page.evaluate(answerTime, input);
  const median = async (/** @type {string} */ key) => {
    const times = [];
    for (let nth = 0; nth < PRESSES; nth++) times.push(await time(key));
    return times.sort((a, b) => a - b)[PRESSES >> 1];
  };
  await time(0);
  const [toEnd, toMiddle, back] = [await time(end), await time(end / 2), await median('ArrowLeft')];
  await time(end);
  await page.getByRole('button', { name: 'Timeline', exact: true }).click();
  await page.locator('.picture.long').waitFor({ timeout: 0 });
  const [timelineBack, timelinePress] = [await median('ArrowLeft'), await median('b')];
  const megabytes = await memory(browser);
  await browser.close();
  return { toEnd, toMiddle, back, timelineBack, timelinePress, megabytes };
}

/** Runs in the page. The simulation answers each request once. */
function countRequests() {
  const { postMessage } = MessagePort.prototype;
  const count = (/** @type {number} */ by) => Reflect.set(window, 'pending', Math.max(0, (Reflect.get(window, 'pending') ?? 0) + by));
  const onAnswer = () => count(-1);
  MessagePort.prototype.postMessage = function (/** @type {any[]} */ ...message) {
    count(1);
    this.addEventListener('message', onAnswer);
    Reflect.apply(postMessage, this, message);
  };
}

/**
 * Runs in the page.
 * @param {string | number} input A shortcut, or a time to seek.
 */
async function answerTime(input) {
  const answered = async () => {
    do await new Promise(resolve => setTimeout(resolve)); while (Reflect.get(window, 'pending'));
  };
  await new Promise(resolve => setTimeout(resolve, 200));
  await answered();
  const [start, slider] = [performance.now(), /** @type {HTMLInputElement} */ (document.querySelector('.playback [type=range]'))];
  if (typeof input === 'number') Object.assign(slider, { value: input }).dispatchEvent(new Event('input', { bubbles: true }));
  else document.querySelector('.stage')?.dispatchEvent(new KeyboardEvent('keydown', { key: input, bubbles: true }));
  await answered();
  document.body.getBoundingClientRect();
  const time = Math.round(performance.now() - start);
  /** @type {HTMLElement | null} */ (document.querySelector('.playback [aria-label=Pause]'))?.click();
  return time;
}

/** @param {import('@playwright/test').Browser} browser */
async function memory(browser) {
  if (!existsSync('/proc')) return undefined;
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const kilobytes = processInfo.filter(({ type }) => type === 'renderer')
    .map(({ id }) => Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]));
  return Math.round(Math.max(...kilobytes) / 1024);
}
