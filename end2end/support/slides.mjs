// Copies slides from the lecturers' page, and pastes them into a reveal.js deck on another origin.
import { readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { HOSTS, SITE } from './addresses.mjs';

/**
 * Runs in the lecturers' page, and returns what "Copy code" copies on these cards. Only Chromium lets a test read
 * the clipboard.
 * @param {string[]} ids
 */
export async function copyCode(ids) {
  let code = '';
  navigator.clipboard.writeText = async text => { code += text; };
  for (const id of ids) {
    for (const control of [`[id="${id}"] > a`, '.picks > :nth-last-child(3)', '.go textarea + button', '.share .close']) {
      do await new Promise(resolve => setTimeout(resolve, 50)); while (!document.querySelector(control));
      /** @type {HTMLElement} */ (document.querySelector(control)).click();
    }
  }
  return code;
}

/**
 * Presses buttons of the share dialog, one after the other.
 * @param {import('@playwright/test').Page} page
 * @param {string[]} names
 */
export async function pressInDialog(page, ...names) {
  const dialog = page.locator('dialog.share');
  for (const name of names) {
    const destination = dialog.locator('.picks b').getByText(name, { exact: true });
    await dialog.getByRole('button', { name, exact: true }).or(destination.locator('..')).click();
  }
}

/**
 * Opens the lecturers' page, and chooses plain iframes for a program.
 * @param {import('@playwright/test').Page} page
 */
export async function choosePlainCode(page, program = 'reveal.js') {
  await page.goto('en/lecturers/');
  await page.locator('#election > a').click();
  await pressInDialog(page, 'Code');
  await page.getByLabel('Code for').selectOption({ label: program });
  await page.getByText('Options').click();
  await page.getByLabel('Without a script').check();
  await pressInDialog(page, 'Close');
}

/**
 * Opens "Make a slide" in the sandbox, and types a title.
 * @param {import('@playwright/test').Page} page
 * @param {string} title
 */
export async function makeSlide(page, title) {
  await page.getByRole('button', { name: 'Make a slide' }).click();
  await pressInDialog(page, 'Edit steps and title');
  await page.getByLabel('Title').fill(title);
  await pressInDialog(page, 'Done');
}

/**
 * Answers the question that follows "Add to my lecture": the slide goes to the newest lecture, or to an empty one.
 * @param {import('@playwright/test').Page} page
 */
export async function addToNewestLecture(page) {
  await page.locator('#which-lecture .main').click();
  await pressInDialog(page, 'Close');
}

/**
 * The lectures in the storage, the newest first.
 * @param {import('@playwright/test').Page} page
 */
export async function storedLectures(page) {
  const all = await page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.startsWith('playground.doc.lecture.')));
  return all.map(([, text]) => JSON.parse(text)).sort((one, other) => other.changed - one.changed).map(({ body }) => body);
}

/**
 * Saves the lecture, and returns the path of its file.
 * @param {import('@playwright/test').Page} page
 */
export async function downloadLecture(page, destination = 'File', name = 'lecture.html') {
  await page.locator('#my-lecture').click();
  await pressInDialog(page, destination);
  const file = await download(page, page.locator('.go .main'), name);
  await pressInDialog(page, 'Close');
  return file;
}

/**
 * The test server is on loopback, so copied code names files beside the deck. This points it at the server, as code
 * from a published site would. offline.spec.mjs uses the code unchanged.
 * @param {string} code
 */
export function hosted(code) {
  return code.replace(/"\/?embed\.js"/g, `"${SITE}embed.js"`).replace(/"\/?playground\.html\?page=(.+?)&amp;/g, `"${SITE}$1?`);
}

/** @param {string} code */
export function deckWith(code) {
  return `${HOSTS}pasted.html?${new URLSearchParams({ code: hosted(code) })}`;
}

/**
 * Writes a reveal.js deck into a new folder, and returns that.
 * @param {string} code
 * @param {Record<string, Uint8Array>} files
 */
export async function writeDeck(code, files) {
  const ours = (/** @type {string} */ path) => new URL(path, import.meta.url);
  const folder = test.info().outputPath('deck');
  // On Windows, `cpSync` crashes if the path is not ASCII.
  await cp(ours('../node_modules/reveal.js/dist'), join(folder, 'dist'), { recursive: true });
  const template = readFileSync(ours('../hosts/pasted.html'), 'utf8').replaceAll('../node_modules/reveal.js/', '');
  writeFileSync(join(folder, 'index.html'), template.replace(/<script>document.write.*/, () => code));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

/** Runs in the deck. Returns the heading of the current slide, or the press that its frame has confirmed. */
export function shownInDeck() {
  const slide = document.querySelector('section.present');
  return slide?.querySelector('h2')?.textContent ?? slide?.querySelector('consensus-slide')?.shadowRoot?.querySelector('iframe')?.dataset.shown;
}

/**
 * Presses a key once for each position that the deck should then show.
 * @param {import('@playwright/test').Page} page
 * @param {string} key
 * @param {(string | number)[]} positions
 */
export async function follow(page, key, positions, keyboard = page.keyboard) {
  for (const position of positions) {
    await keyboard.press(key);
    await expect.poll(() => page.evaluate(shownInDeck)).toBe(String(position));
  }
}

/**
 * Clicks a control, and returns the path of the file that it downloads.
 * @param {import('@playwright/test').Page} page
 * @param {import('@playwright/test').Locator} control
 * @param {string} name
 */
export async function download(page, control, name) {
  const saving = page.waitForEvent('download');
  await control.click();
  const file = test.info().outputPath(name);
  await (await saving).saveAs(file);
  return file;
}

/**
 * The link of the prepared slide "An election".
 * @param {import('@playwright/test').Page} page
 */
export async function slideUrl(page) {
  await page.goto('en/lecturers/');
  return new URL(await page.locator('#election > a').getAttribute('href') ?? '', page.url());
}

/**
 * The link that starts a lecture of these cards.
 * @param {import('@playwright/test').Page} page
 * @param {string[]} ids
 */
export async function lectureUrl(page, ids) {
  await page.goto('en/lecturers/');
  for (const id of ids) await page.locator(`[id="${id}"]`).getByLabel('Add to my lecture').check();
  await page.locator('#my-lecture').click();
  await page.locator('.picks').waitFor();
  return new URL(await page.locator('#play-lecture').getAttribute('href') ?? '', page.url()).href;
}
