// Measures the first seconds on a slow phone: 1.6 Mbit/s, 150 ms, a processor four times slower, an empty cache, and gzip.
//
//   cargo xtask dist && node end2end/first-seconds.mjs [dist of another release …]
//
// Prints the medians of five visits: first paint, ready to use, what was loaded by then and in all, and how far the
// page has moved by itself.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { chromium } from '@playwright/test';

const VISITS = 5;
/** The page loads the rest only after it is ready. */
const REST_MS = 8_000;
const PAGES = { home: 'en/', lesson: 'en/heartbeat/', frame: 'en/heartbeat/?embed=1', sandbox: 'en/sandbox/', raft: 'en/sandbox/?view=raft' };
const TYPES = { html: 'text/html', js: 'text/javascript', css: 'text/css', wasm: 'application/wasm', svg: 'image/svg+xml' };

/** @typedef {{ paint: number, ready: number, kbReady: number, kbAll: number, moved: number }} Visit */

const folders = [fileURLToPath(new URL('../dist/', import.meta.url)), ...process.argv.slice(2)];
const sites = await Promise.all(folders.map(serve));
const browser = await chromium.launch({ executablePath: process.env.CHROME });
console.log('| site | page | paint, s | ready, s | KB until ready | KB in all | moved |\n|---|---|---|---|---|---|---|');
for (const [name, path] of Object.entries(PAGES)) {
  /** @type {Visit[][]} */
  const visits = sites.map(() => []);
  // In turns, so that a busy minute hits all of them.
  for (let nth = 0; nth < VISITS; nth++) {
    for (const [site, { port }] of sites.entries()) visits[site].push(await visit(`http://127.0.0.1:${port}/${path}`));
  }
  for (const [site, all] of visits.entries()) {
    /** @param {keyof Visit} key */
    const median = key => all.map(one => one[key]).sort((one, other) => one - other)[VISITS >> 1];
    const seconds = [median('paint'), median('ready')].map(ms => (ms / 1_000).toFixed(1));
    const kb = [median('kbReady'), median('kbAll')].map(Math.round);
    console.log(`| ${[folders[site], name, ...seconds, ...kb, median('moved').toFixed(3)].join(' | ')} |`);
  }
}
await browser.close();
for (const { server } of sites) server.close();

/**
 * Serves a built site with gzip.
 * @param {string} folder
 * @returns {Promise<{ server: import('node:http').Server, port: number }>}
 */
async function serve(folder) {
  /** @type {Map<string, Buffer>} */
  const packed = new Map();
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '', 'http://site').pathname.replace(/\/$/, '/index.html');
    try {
      if (!packed.has(path)) packed.set(path, gzipSync(readFileSync(`${folder}/${path}`)));
      const type = Object.entries(TYPES).find(([end]) => path.endsWith(`.${end}`))?.[1] ?? 'application/octet-stream';
      response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip' }).end(packed.get(path));
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', () => resolve(null)));
  return { server, port: /** @type {import('node:net').AddressInfo} */ (server.address()).port };
}

/**
 * @param {string} address
 * @returns {Promise<Visit>}
 */
async function visit(address) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Network.enable');
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => { bytes += encodedDataLength; });
  const slow = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
  await devtools.send('Network.emulateNetworkConditions', slow);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.addInitScript(() => {
    Object.assign(window, { moved: 0 });
    new PerformanceObserver(list => {
      for (const entry of /** @type {any[]} */ (list.getEntries())) Object.assign(window, { moved: Reflect.get(window, 'moved') + entry.value });
    }).observe({ type: 'layout-shift', buffered: true });
  });
  await page.goto(address, { waitUntil: 'commit' });
  await page.locator('html[data-ready]').waitFor();
  const kbReady = bytes / 1024;
  await page.waitForTimeout(REST_MS);
  const [paint, ready, moved] = await page.evaluate(() => [
    performance.getEntriesByName('first-contentful-paint')[0].startTime,
    performance.getEntriesByName('playground-ready')[0].startTime,
    /** @type {number} */ (Reflect.get(window, 'moved')),
  ]);
  await context.close();
  return { paint, ready, kbReady, kbAll: bytes / 1024, moved };
}
