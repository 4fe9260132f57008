// Measures a story's way back, a lecture's turn, and the exports, each for a small and a large input. An export also
// reports the longest task that blocked the page, and how soon "Cancel" ends it.
//
//   cargo xtask dist && node end2end/stories-speed.mjs
import { statSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const LONG_STORY_ACTIONS = 100;

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
const page = await context.newPage();
try {
  await goBack('home', `${SITE}en/?story=main`, 3);
  await goBack(`${LONG_STORY_ACTIONS} actions`, await longStory(), 9);
  await save(`PowerPoint, ${LONG_STORY_ACTIONS} actions`, 'li.own > a', 'PowerPoint');
  await save(`GIF, ${LONG_STORY_ACTIONS} actions`, 'li.own > a', 'Animation');
  await save(`File, ${LONG_STORY_ACTIONS} actions`, 'li.own > a', 'File');
  await page.evaluate(() => localStorage.clear());
  await turn();
  await page.evaluate(() => localStorage.clear());
  await save('PowerPoint, home', '[id="story.home"] > a', 'PowerPoint');
  await save('PowerPoint, the ten patterns', '#ten-patterns [data-destination=powerpoint]', 'PowerPoint');
  await save('File, the ten patterns', '#ten-patterns [data-destination=file]', 'File');
  await save('GIF, home', '[id="story.home"] > a', 'Animation');
  await save('GIF, lesson 9', '[id="story.update-queue"] > a', 'Animation');
  await cancel('PowerPoint, the ten patterns', '#ten-patterns [data-destination=powerpoint]', 'PowerPoint');
  await cancel('GIF, home', '[id="story.home"] > a', 'Animation');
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

/** Makes a story of purchases, crashes and restarts in the sandbox, adds it to the lecture, and returns its URL. */
async function longStory() {
  const actions = Array.from({ length: LONG_STORY_ACTIONS }, (_, nth) => {
    const [buy, server] = ['buy client=Cheolsu item=magic-shield', 'ABCDE'[Math.floor(nth / 4) % 5]];
    return `(pass ms=5000)\n(${[buy, `crash server=${server}`, buy, `restart server=${server}`][nth % 4]})`;
  });
  const script = ['world seed=1 heartbeat-ms=100 election-ms=1000 latency-ms=1 money=1000000 stock=100', ...actions].join('\n');
  await page.goto(`${SITE}en/sandbox/?autoplay=0&view=story`);
  await page.locator('html[data-ready]').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('input[type=file]').setInputFiles({ name: 'long.txt', mimeType: 'text/plain', buffer: Buffer.from(script) });
  await page.locator('dialog[open]').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Make a slide' }).click();
  const [teach] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'Add to my lecture' }).click()]);
  const url = await teach.locator('.own a[href*="story="]').evaluate(link => /** @type {HTMLAnchorElement} */ (link).href);
  await teach.close();
  return url.replace('#', '&');
}

async function turn() {
  await page.goto(`${SITE}en/lecturers/`);
  await page.locator('#raft-paper').getByText('45 minutes').click();
  await page.goto(await page.locator('#play-lecture[href*="deck="]').evaluate(link => /** @type {HTMLAnchorElement} */ (link).href));
  await page.locator('html[data-downloaded]').waitFor({ state: 'attached' });
  const slides = new URL(page.url()).searchParams.get('deck')?.split(',') ?? [];
  const times = [];
  for (let position = 0; position < slides.length - 1; position++) {
    await page.evaluate(position => { location.hash = `position=${position}&press=last`; }, position);
    await page.waitForTimeout(1_000);
    // While a question's answer plays, a press only finishes it.
    const isPlaying = await page.frameLocator('iframe[data-place=shown]').locator('.stage.plays').count().catch(() => 0);
    if (isPlaying) await page.keyboard.press('PageDown');
    times.push(await timePress('PageDown', '#lecture-position'));
  }
  printMedian('A turn of "45 minutes"', times);
}

/**
 * Opens a card's dialog at a destination, and starts to watch for long tasks.
 * @param {string} card
 * @param {string} destination
 */
async function choose(card, destination) {
  await page.goto(`${SITE}en/lecturers/`);
  await page.locator(card).click();
  await page.locator('.picks').getByText(destination).first().click();
  await page.evaluate(() => new PerformanceObserver(tasks => {
    const { dataset } = document.documentElement;
    dataset.longestTask = String(Math.max(Number(dataset.longestTask ?? 0), ...tasks.getEntries().map(({ duration }) => duration)));
  }).observe({ type: 'longtask' }));
}

/**
 * @param {string} name
 * @param {string} card
 * @param {string} destination
 */
async function save(name, card, destination) {
  await choose(card, destination);
  const start = performance.now();
  const saving = page.waitForEvent('download', { timeout: 0 });
  const refusing = page.getByText('too long for a GIF').waitFor({ timeout: 0 });
  await page.locator('.go .main').click();
  const download = await Promise.any([saving, refusing]);
  const seconds = (performance.now() - start) / 1_000;
  const size = download ? `${(statSync(await download.path()).size / 1e6).toFixed(1)} MB` : 'refused';
  // The last task is reported after it has ended.
  await page.waitForTimeout(500);
  const longest = await page.locator('html').getAttribute('data-longest-task') ?? 'under 50';
  console.log(`${name}: ${seconds.toFixed(1)} s, ${size}, longest task ${longest} ms`);
}

/**
 * Times "Cancel" in the middle of an export, until the dialog says that it has ended.
 * @param {string} name
 * @param {string} card
 * @param {string} destination
 */
async function cancel(name, card, destination) {
  await choose(card, destination);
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
