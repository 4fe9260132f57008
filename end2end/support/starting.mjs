// The ways in which people open the site, for `specs/starting.spec.mjs` and `webkit.mjs`.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { serveFolder } from './network.mjs';

const DIST = fileURLToPath(new URL('../../dist/', import.meta.url));

/**
 * Runs in the lecturers' page, and returns the file that "Save as one file" makes of one slide. Not every browser
 * shows its downloads to a test.
 * @returns {Promise<string>}
 */
export async function saveLecture() {
  const saved = new Promise(resolve => {
    const { createObjectURL } = URL;
    URL.createObjectURL = blob => {
      if (!(blob instanceof Blob) || blob.type !== 'text/html') return createObjectURL(blob);
      resolve(blob.text());
      return 'data:,';
    };
  });
  for (const control of ['#election > a', '.picks > :last-child', '.go .main']) {
    do await new Promise(resolve => setTimeout(resolve, 50)); while (!document.querySelector(control));
    /** @type {HTMLElement} */ (document.querySelector(control)).click();
  }
  return saved;
}

/**
 * Opens the site, the single file and a saved lecture from servers with and without compression, and the two files
 * from the disk.
 * @param {string} lecture
 * @param {string} folder where the lecture is put
 * @param {(url: string) => Promise<unknown>} open
 */
export async function openEveryWay(lecture, folder, open) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'lecture.html'), lecture);
  for (const [root, path] of [[DIST, 'en/'], [DIST, 'playground.html'], [folder, 'lecture.html']]) {
    for (const compresses of [false, true]) {
      const server = await serveFolder(root, compresses);
      await open(server.url + path).finally(server.close);
    }
    if (path.endsWith('.html')) await open(pathToFileURL(join(root, path)).href);
  }
}
