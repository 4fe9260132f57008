// A failed download costs only what needs it, and is tried again on the next need.
import { fileURLToPath } from 'node:url';
import { slideOf, slideReady } from '../support/lecture.mjs';
import { serveFolder } from '../support/network.mjs';
import { Playground } from '../support/page.mjs';
import { lectureUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

test.beforeEach(({ allowed }) => { allowed.push(/^console: .*(Failed to load resource|Loading failed|Cross-Origin Request)/); });

const cut = (page, files) => page.route(files, route => route.abort());

test('a lecture goes on from its recordings without the app, which takes over once it loads', async ({ page }) => {
  const url = await lectureUrl(page, ['election', 'partition']);
  await cut(page, /\.wasm|page\.js/);
  await page.goto(url);
  await expect(slideOf(page).getByText('the simulation did not load')).toBeVisible();
  await page.getByRole('button', { name: 'Step forward' }).focus();
  for (let press = 0; press < 7; press++) await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(/^What if the network splits/);
  await expect(slideOf(page).locator('.first-picture svg')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Step forward' })).toBeFocused();
  await page.keyboard.press('PageUp');
  await expect(slideOf(page).getByRole('img', { name: 'A majority elects the leader.' })).toBeVisible();
  await expect(slideOf(page).getByText('the simulation did not load')).toBeVisible();

  await page.unrouteAll();
  await page.keyboard.press('PageUp');
  await slideReady(page);
  await expect(slideOf(page).getByRole('status').first()).toContainText('B leads term 2.');
  await expect(page.getByRole('button', { name: 'Step forward' })).toBeFocused();
});

const NEEDS = {
  'the export of slides': {
    path: 'en/lecturers/',
    ask: async page => {
      await page.locator('#election > a').dispatchEvent('click');
      await page.getByRole('button', { name: 'Download for PowerPoint' }).click();
    },
    failure: '.stand-in [role=status]:has-text("could not be loaded")',
    success: page => page.waitForEvent('download'),
  },
  'the solver': {
    path: 'en/exercises/',
    ask: page => page.locator('textarea').pressSequentially(' '),
    failure: '#mistake:has-text("could not be loaded")',
  },
  'the reader of logs': {
    path: 'en/your-raft/',
    ask: page => page.locator('#example').click(),
    failure: '#refused:has-text("could not be loaded")',
  },
  'the films of the article': {
    path: 'en/how-raft-works/',
    ask: page => page.locator('figure').first().dispatchEvent('click'),
    failure: '.without-films',
    success: page => page.locator('figure li.current').first().waitFor(),
  },
};

for (const [name, { path, ask, failure, success = page => new Playground(page).ready() }] of Object.entries(NEEDS)) {
  test(`a second attempt loads ${name}`, async ({ page, browserName }) => {
    test.skip(browserName === 'firefox' && path.includes('lecturers'), 'Playwright does not see downloads in Firefox');
    await cut(page, /\.wasm|\.json|page\.js/);
    await page.goto(path);
    await ask(page);
    await expect(page.locator(failure)).toBeAttached();
    await page.waitForLoadState('networkidle');
    await page.unrouteAll();
    await Promise.all([success(page), ask(page)]);
    await expect(page.locator(failure)).toHaveCount(0);
  });
}

for (const saveData of [false, true]) {
  test(`a used figure ${saveData ? 'does not prefetch the app if the browser saves data' : 'prefetches the app'}`, async ({ page }) => {
    await page.addInitScript(saveData => {
      Object.defineProperty(navigator, 'connection', { value: { saveData } });
      const { fetch } = window;
      window.sent = [];
      window.fetch = (url, options) => sent.push(url) && fetch(url, options);
    }, saveData);
    const modules = () => page.evaluate(() => sent.filter(url => url.includes('.wasm')));
    await page.goto('en/how-raft-works/');
    expect(await modules()).toEqual([]);
    await page.locator('figure .forward').first().click();
    // The lessons' part is asked for once the page's script has named its files.
    const needed = ['page_bg', 'worker_bg', 'lessons'].map(name => expect.stringContaining(name));
    await expect.poll(modules).toEqual(saveData ? [] : expect.arrayContaining(needed));
  });
}

test.describe('a stalled download', () => {
  /** Serves the site, but sends only half of the first responses for these files, and keeps their connections open. */
  async function serveStalling(files, times) {
    const stalled = [];
    const server = await serveFolder(fileURLToPath(new URL('../../dist', import.meta.url)), false, path => {
      const stalls = files.test(path) && stalled.length < times;
      if (stalls) stalled.push(path);
      return stalls;
    });
    return { ...server, stalled };
  }

  /** Skips the waits, but lets the other downloads go on between them. */
  async function expectAfterSilence(page, locator) {
    await expect(async () => {
      await page.clock.fastForward(4_000);
      await expect(locator).toBeAttached({ timeout: 500 });
    }).toPass({ intervals: [0] });
  }

  test.beforeEach(async ({ page, allowed }) => {
    allowed.push(/^request: http:\/\/127\.0\.0\.1/);
    await page.clock.install();
  });

  for (const files of [/split_write.*\.wasm/, /worker_bg\.wasm/, /page_bg\.wasm/, /page\.js/, /\/en\.json/]) {
    test(`of ${files.source} is tried again`, async ({ page }) => {
      const server = await serveStalling(files, 1);
      await page.goto(`${server.url}en/write/`, { waitUntil: 'commit' });
      await expect.poll(() => server.stalled).toHaveLength(1);
      await expectAfterSilence(page, page.locator('html[data-ready]')).finally(server.close);
    });
  }

  test('that stalls again ends in the card', async ({ page }) => {
    const server = await serveStalling(/worker_bg\.wasm/, Infinity);
    await page.goto(`${server.url}en/heartbeat/`, { waitUntil: 'commit' });
    await expect.poll(() => server.stalled).not.toHaveLength(0);
    await expectAfterSilence(page, page.locator('html[data-failed=missing]')).finally(server.close);
    await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
  });
});
