// Measures how long the page "Could these logs occur?" takes from a keystroke to the new picture, and the longest pause of its
// main thread. The pictures come from random histories. Half of them are then changed, which makes the search harder.
//
//   cargo xtask dist && node end2end/solver-speed.mjs
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const PICTURES = 400;
const SIZES = { course: { servers: [3, 5, 7], terms: 8, entries: 12 }, limits: { servers: [8, 9], terms: 24, entries: 32 } };

let state = 1;

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 680 } });
  await page.goto(`${SITE}en/exercises/`);
  await page.locator('html[data-ready]').waitFor();
  for (const [name, { servers, terms, entries }] of Object.entries(SIZES)) {
    const pictures = Array.from({ length: PICTURES }, (_, nth) => picture(servers[nth % servers.length], terms, entries, nth % 4 > 1));
    const { times, pause } = await page.evaluate(measure, pictures);
    const slowest = pictures[times.indexOf(Math.max(...times))].replaceAll('\n', ' / ');
    const [median, most, max] = [0.5, 0.99, 1].map(share => times.toSorted((a, b) => a - b)[Math.ceil(share * PICTURES) - 1].toFixed(1));
    console.log(`${name}: median ${median} ms, 99% within ${most} ms, slowest ${max} ms, longest pause ${pause.toFixed(0)} ms\n  ${slowest}`);
  }
} finally {
  await browser.close();
  stop();
}

/** @param {number} limit */
function below(limit) {
  state = state * 48_271 % 2_147_483_647;
  return state % limit;
}

/**
 * @param {number} servers
 * @param {number} terms
 * @param {number} entries
 * @param {boolean} cheats Whether a leader may lack a vote, and a log may be hidden.
 */
function picture(servers, terms, entries, cheats) {
  /** @type {number[][]} */
  const logs = Array.from({ length: servers }, () => []);
  for (let term = 1; term <= terms; term++) {
    logs.sort((a, b) => (a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length);
    const leader = logs[servers - 1 - below(Math.ceil(servers / 2) + Number(cheats))];
    leader.push(...Array(Math.min(below(4), entries - leader.length)).fill(term));
    logs.forEach((log, nth) => {
      const sent = leader.slice(0, leader.length - below(3));
      if (!below(4) && log !== leader && sent.some((entry, at) => entry !== log[at])) logs[nth] = sent;
    });
  }
  return logs.map(log => cheats && !below(9) ? '?' : log.join(' ') || '-').join('\n');
}

/** @param {string[]} pictures */
async function measure(pictures) {
  const field = /** @type {HTMLTextAreaElement} */ (document.getElementById('logs'));
  const times = [];
  let [pause, last] = [0, performance.now()];
  const timer = setInterval(() => {
    pause = Math.max(pause, performance.now() - last);
    last = performance.now();
  });
  for (const text of pictures) {
    const start = performance.now();
    await new Promise(resolve => {
      const observer = new MutationObserver(() => resolve(observer.disconnect()));
      observer.observe(/** @type {Node} */ (document.getElementById('drawing')), { childList: true });
      field.value = text;
      field.dispatchEvent(new Event('input'));
    });
    document.body.getBoundingClientRect(); // includes the layout in the time
    times.push(performance.now() - start);
    await new Promise(requestAnimationFrame);
  }
  clearInterval(timer);
  return { times, pause };
}
