// Compares the frame rates of the Story view, the Raft view and the lessons with a picture of their own on a slow phone,
// whose processor is slowed four times. A visit to the home page shows its first purchase, a crash of the leader and the
// election. In a lesson, the main button is pressed as soon as it offers a move.
//
//   cargo xtask dist && node end2end/frame-rate.mjs [URL of another release's site …]
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const PAGES = ['', '?view=raft', 'single-server/', 'stateless-web-servers/', 'write-ahead-log/', 'update-queue/'];
const VISITS = 3;
const HALF_MS = 5_000;

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
try {
  /** @type {Record<string, number[]>} */
  const rates = Object.fromEntries(PAGES.flatMap(path => [SITE, ...process.argv.slice(2)].map(site => [`${site}en/${path}`, []])));
  // Alternate, so that a busy minute affects all of them.
  for (let nth = 0; nth < VISITS; nth++) {
    for (const [url, ofUrl] of Object.entries(rates)) ofUrl.push(await visit(url));
  }
  for (const [url, ofUrl] of Object.entries(rates)) console.log(`${url}: ${ofUrl.join(', ')} frames per second`);
} finally {
  await browser.close();
  stop();
}

/** @param {string} url */
async function visit(url) {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  await page.goto(url);
  await page.locator('html[data-ready]').waitFor();
  await page.waitForLoadState('networkidle');
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const rate = await page.evaluate(async half => {
    setTimeout(() => document.getElementById('button-crash-leader')?.click(), half);
    setInterval(() => document.querySelector('.moves .main:not(#skip, #sum-up)')?.dispatchEvent(new MouseEvent('click', { bubbles: true })), 200);
    const end = performance.now() + 2 * half;
    let frames = 0;
    while (await new Promise(requestAnimationFrame) < end) frames++;
    return Math.round(500 * frames / half);
  }, HALF_MS);
  await page.close();
  return rate;
}
