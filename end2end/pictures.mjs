// Takes the film and the pictures in docs/, and the default link preview, from the built site in Chromium.
//
//   cargo xtask dist && node end2end/pictures.mjs
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const FRAME_MS = 160;
const WIDTH = 960;

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
try {
  await film();
  await preview();
  await lesson();
  await shop();
  await comparison();
  await shareDialog();
  await rolesSlide();
  await sandbox();
  await parts();
} finally {
  await browser.close();
  stop();
}

/** The home page's first minute: the arrival, "Crash leader" and "Retry request". */
async function film() {
  const page = await open('en/', 1280, 680);
  /** @type {Buffer[]} */
  const frames = [];
  /**
   * Takes pictures until an element exists, and for some time after that.
   * @param {string} selector
   * @param {number} restMs
   */
  const filmUntil = async (selector, restMs) => {
    const limit = Date.now() + 30_000;
    let end = limit;
    while (Date.now() < end) {
      const next = Date.now() + FRAME_MS;
      frames.push(await page.screenshot());
      if (end === limit && await page.locator(selector).count()) end = Date.now() + restMs;
      await page.waitForTimeout(Math.max(0, next - Date.now()));
    }
    if (end === limit) throw new Error(`the page never showed ${selector}`);
  };
  await filmUntil('.takeaway:has-text("cannot tell")', 2_500);
  await press(page, 'Crash leader');
  await filmUntil('.takeaway:has-text("New leader")', 2_500);
  await press(page, 'Retry request');
  await filmUntil('.takeaway:has-text("saved reply")', 3_500);
  const small = await Promise.all(frames.map(frame => sharp(frame).resize({ width: WIDTH }).png().toBuffer()));
  await sharp(small, { join: { animated: true } })
    .webp({ delay: frames.map(() => FRAME_MS), loop: 0, quality: 70, effort: 4 })
    .toFile(file('docs/film.webp'));
  await page.close();
}

/** A retry that the new leader answers from its reply cache, with the explanation. */
async function preview() {
  const page = await open('en/?view=raft', 1200, 630);
  await page.locator('#button-buy:not([aria-disabled])').waitFor();
  await press(page, 'Crash leader');
  await page.locator('.screen .server.leader.gen-2').waitFor();
  await page.locator('.screen .tile.gen-2.committed').nth(3).waitFor();
  await press(page, 'Retry request');
  await press(page, 'Pause');
  while (!await page.locator('.cache.hit').count()) {
    await press(page, 'Step forward');
    await page.waitForTimeout(1_500);
  }
  await save(page, 'www/preview.png', 1200);
  await page.close();
}

/** A pattern's slide, with its lit line of code. */
async function lesson() {
  const page = await open('en/heartbeat/?story=main&motion=reduce', 1280, 720);
  while (!await page.locator('.ballot-box').count()) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(1_500);
  }
  await save(page, 'docs/lesson.png', 1280);
  await page.close();
}

/** The talk's picture of all ten patterns. */
async function shop() {
  const page = await open('en/lecture/?deck=principles', 1280, 720);
  await save(page, 'docs/shop.png', 1280);
  await page.close();
}

/** The counterexample of a wrong rule beside the correct run. */
async function comparison() {
  const page = await open('en/rulebook/?rule=quorum:one', 1280, 680);
  await press(page, 'Break it for me');
  await page.locator('#play-counterexample').click();
  await page.locator('.mine .client.harmed').waitFor({ timeout: 60_000 });
  await page.locator('.playback').getByRole('button', { name: 'Play', exact: true }).waitFor();
  await save(page, 'docs/comparison.png', 1280);
  await page.close();
}

/** The sandbox with vote requests in flight. */
async function sandbox() {
  const page = await open('en/sandbox/?view=raft&paper=1&autoplay=0', 1280, 680);
  await press(page, 'Crash leader');
  while (!await page.getByRole('list', { name: 'Messages in flight' }).getByText(/vote/i).count()) {
    await press(page, 'Step forward');
    await page.waitForTimeout(1_500);
  }
  await save(page, 'docs/sandbox.png', 1280);
  await page.close();
}

/** The home page with the names that docs/architecture.md gives to its parts. */
async function parts() {
  const page = await open('en/?motion=reduce', 1280, 680);
  await press(page, 'Crash leader');
  await page.locator('.takeaway:has-text("New leader")').waitFor();
  const names = { question: 'h1', lines: '.story-lines', takeaway: '.takeaway', scene: '.stage .picture' };
  for (const [name, selector] of Object.entries(names)) {
    await page.locator(selector).filter({ visible: true }).first().evaluate((part, name) => {
      const { left, top, width, height } = part.getBoundingClientRect();
      const label = Object.assign(document.createElement('b'), { textContent: name });
      label.style.cssText = `position: fixed; left: ${left - 6}px; top: ${top}px; width: ${width + 12}px; height: ${height}px;
        z-index: 9; padding-right: 4px; border: 2px solid purple; color: purple; font-size: 15px; line-height: 1; text-align: right;
        align-content: ${name === 'scene' ? 'end' : 'start'}`;
      document.body.append(label);
    }, name);
  }
  await save(page, 'docs/parts.png', 1280);
  await page.close();
}

/** The dialog of a prepared slide. */
async function shareDialog() {
  const page = await open('en/', 1280, 680);
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Teach', exact: true }).click();
  await page.locator('#animation > summary').click();
  await page.locator('#election > a').click();
  await page.locator('.preview img').waitFor();
  await save(page, 'docs/share.png', 1280);
  await page.close();
}

/** The slide with Figure 4, while two servers lead. */
async function rolesSlide() {
  const page = await open('en/', 1280, 720);
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Teach', exact: true }).click();
  await page.goto(await page.locator('#roles > a').evaluate(link => /** @type {HTMLAnchorElement} */ (link).href));
  await page.locator('html[data-ready]').waitFor();
  for (let press = 0; press < 5; press++) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(2_500);
  }
  await save(page, 'docs/roles.png', 1280);
  await page.close();
}

/**
 * @param {string} path
 * @param {number} width
 * @param {number} height
 */
async function open(path, width, height) {
  const page = await browser.newPage({ viewport: { width, height } });
  await page.goto(`${SITE}${path}`);
  await page.locator('html[data-ready]').waitFor({ state: 'attached' });
  return page;
}

/**
 * @param {Page} page
 * @param {string} name
 */
function press(page, name) {
  return page.getByRole('button', { name, exact: true }).click();
}

/**
 * @param {Page} page
 * @param {string} path
 * @param {number} width
 */
async function save(page, path, width) {
  await page.mouse.move(0, 0);
  // A slide shows its buttons until the pointer has rested for 2.5 s.
  await page.waitForTimeout(3_000);
  await sharp(await page.screenshot()).resize({ width }).png({ palette: true }).toFile(file(path));
}

/** @param {string} path A path in the repository. */
function file(path) {
  return fileURLToPath(new URL(`../${path}`, import.meta.url));
}
