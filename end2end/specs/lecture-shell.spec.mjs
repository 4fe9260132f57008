// The page that presents a lecture: its keys, its URLs, and what can go wrong in the room.
import { fileURLToPath } from 'node:url';
import { HOSTS, SITE } from '../support/addresses.mjs';
import { doneDots, downloaded, expectStep, jumpTo, notice, position, press, slideOf, slideReady } from '../support/lecture.mjs';
import { holdWasm, serveFolder } from '../support/network.mjs';
import { exposePort } from '../support/port.mjs';
import { lectureUrl, slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

/** Opens a lecture of these cards, and waits for the app of its first slide. */
async function open(page, ids) {
  await page.goto(await lectureUrl(page, ids));
  await slideReady(page);
}


test('every key of a remote turns, and the list opens on every kind of slide', { tag: '@core' }, async ({ page }) => {
  await page.goto('en/lecture/?deck=opening,two-buttons,of-a-later-release,heartbeat,summary');
  await expect(position(page)).toHaveText('1 / 4');
  for (const [forward, back] of [['PageDown', 'PageUp'], ['ArrowRight', 'ArrowLeft'], ['ArrowDown', 'ArrowUp'], [' ', 'PageUp']]) {
    await press(page, forward);
    await expect(position(page)).toHaveText('2 / 4');
    await press(page, back);
    await expect(position(page)).toHaveText('1 / 4');
  }
  for (const nth of [2, 3, 4, 1]) {
    await page.locator('#lecture-slides').click();
    await page.getByRole('navigation').getByRole('listitem').nth(nth - 1).click();
    await expect(position(page)).toHaveText(`${nth} / 4`);
  }
});

test('after a "what if", the clicker goes on and leaves no outline, but a server keeps its arrows for the keyboard', async ({ page }) => {
  await open(page, ['majority-commit']);
  const [slide, server] = [slideOf(page), slideOf(page).locator('#server-B')];
  for (const [nth, key] of ['PageDown', 'ArrowRight', 'ArrowDown', ' '].entries()) {
    await server.click();
    await slide.getByRole('menuitem', { name: 'Crash', exact: true }).click();
    await expect(server).toHaveClass(/down/);
    await press(page, key);
    await expect(doneDots(page)).toHaveCount(nth + 1);
    await expect(server).not.toHaveClass(/down/);
    await expect(slide.locator('.server:focus-visible')).toHaveCount(0);
  }
  await press(page, '2');
  await press(page, 'ArrowRight');
  await expect(slide.locator('#server-C')).toBeFocused();
  await press(page, 'Enter');
  await expect(slide.getByRole('menuitem').first()).toBeFocused();
});

test('a turn brings the keyboard into the slide, and only that slide is in the accessibility tree', async ({ page }) => {
  await page.goto('en/lecture/?deck=opening,two-buttons,heartbeat');
  await downloaded(page);
  await press(page, 'PageDown');
  await expect(slideOf(page).locator('.stage')).toBeFocused();
  await expect(page.locator('#slides > [data-place]')).toHaveCount(3);
  await expect(page.locator('#slides > [data-place]:not([inert])')).toHaveAttribute('title', 'Five servers and two buttons');
});

test('a question\'s own buttons keep the count, and a reload keeps the step and the press', async ({ page }) => {
  await open(page, ['heartbeat', 'roles']);
  await slideOf(page).getByRole('button', { name: 'Try it' }).press('Enter');
  await expect(slideOf(page).getByRole('button', { name: 'What really happens' })).toBeFocused();
  await page.reload();
  await expectStep(page, 'game');
  await slideOf(page).getByRole('button', { name: 'What really happens' }).click();
  await expectStep(page, 'answer');
  await expect(slideOf(page).locator('.dock .right'), 'the answer plays to its end').toBeVisible();
  await press(page, 'ArrowRight', 4);
  await expect(doneDots(page)).toHaveCount(3);
  await page.reload();
  await expect(doneDots(page)).toHaveCount(3);
});

test('"." and B blank the screen, also in a server\'s menu, and time waits', async ({ page }) => {
  const cover = page.locator('dialog.blank');
  const picture = () => slideOf(page).locator('.picture').innerHTML();
  await open(page, ['two-buttons', 'majority-commit']);
  await expect(slideOf(page).locator('.stage.plays')).toBeVisible();
  await press(page, '.');
  await expect(cover).toBeVisible();
  const afterFrames = () => page.evaluate(async () => {
    for (let count = 0; count < 30; count++) await new Promise(requestAnimationFrame);
  }).then(picture);
  const blankedAt = await afterFrames();
  expect(await afterFrames()).toBe(blankedAt);
  await cover.click();
  await expect.poll(picture).not.toBe(blankedAt);

  await jumpTo(page, 'Log replication');
  await slideOf(page).locator('#server-B').click();
  await expect(slideOf(page).getByRole('menuitem').first()).toBeFocused();
  await press(page, 'b');
  await expect(cover).toBeVisible();
  await press(page, 'PageDown');
  await expect(cover).toBeHidden();
  await expect(page, 'that key has only uncovered the slide').toHaveURL(/press=0/);
});

test('full screen outlasts a turn, and the display is kept awake', async ({ page }) => {
  await page.addInitScript(() => {
    const request = async () => (window.lock = new EventTarget());
    Object.defineProperty(navigator, 'wakeLock', { value: { request } });
  });
  await open(page, ['heartbeat', 'roles']);
  await press(page, 'f');
  await page.waitForFunction(() => document.fullscreenElement);
  await page.evaluate(() => {
    window.lock.dispatchEvent(new Event('release'));
    window.lock = undefined;
  });
  await jumpTo(page, 'Follower');
  await press(page, 'PageDown');
  await expect(doneDots(page)).toHaveCount(1);
  expect(await page.evaluate(() => [document.fullscreenElement?.tagName, Boolean(window.lock)])).toEqual(['HTML', true]);
});

test('presses before the app has loaded count, and a jump keeps the old slide until the new one has a picture', async ({ page }) => {
  const release = await holdWasm(page);
  await page.goto('en/lecture/?deck=opening,boss,heartbeat');
  await expect(position(page)).toHaveText('1 / 3');
  // Three steps, two presses that finish the answer and the fix, and two turns. They come at once, because a question's
  // first screen needs no app, and would appear between two of them.
  await page.evaluate(() => {
    for (let count = 0; count < 8; count++) document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  });
  await expect(notice(page)).toHaveText('Loading…');
  await expect(position(page)).not.toHaveText('3 / 3');
  release();
  await expect(position(page)).toHaveText('3 / 3');
  await expectStep(page, 'game');
});

test('after its download, a lecture needs no server', async ({ page, allowed }) => {
  allowed.push(/^request: http:\/\/127\.0\.0\.1:/);
  const url = await lectureUrl(page, ['heartbeat', 'election', 'two-buttons', 'boss', 'majority-commit']);
  const server = await serveFolder(fileURLToPath(new URL('../../dist/', import.meta.url)), false);
  await page.goto(url.replace(SITE, server.url));
  await downloaded(page).finally(server.close);
  await page.context().setOffline(true);
  await jumpTo(page, 'Five servers');
  await expect(slideOf(page).locator('.dots-of-story .reached')).toHaveCount(2);
  await jumpTo(page, 'Log replication');
  await slideOf(page).locator('#server-B').click();
  await expect(slideOf(page).getByRole('menuitem', { name: 'Crash', exact: true })).toBeVisible();
});

for (const [what, file] of [['page', /\/heartbeat\/$/], ['simulation', /worker_bg\.wasm/]]) {
  test(`while the server refuses a slide's ${what}, the lecture stays, tries again, and can skip it`, async ({ page, allowed }) => {
    allowed.push(/^console: Failed to load resource/);
    await page.route(file, route => route.fulfill({ status: 503 }));
    await page.goto('en/lecture/?deck=opening,heartbeat,summary');
    await expect(position(page)).toHaveText('1 / 3');
    await press(page, 'PageDown');
    await expect(notice(page)).toContainText('Trying again');
    await press(page, 'PageDown', 2);
    await expect(position(page)).toHaveText('3 / 3');
    await press(page, 'PageUp');
    await expect(notice(page)).toContainText('Trying again');
    await expect(position(page)).toHaveText('3 / 3');
    await page.unrouteAll();
    await expectStep(page, 'answer');
    await expect(notice(page)).toBeEmpty();
  });
}

test('after a panic, the next press opens the next slide, and the slide works again on the way back', async ({ page, allowed, browserName }) => {
  allowed.push(/^console: panicked at/, /^uncaught: RuntimeError: unreachable/);
  await exposePort(page);
  await open(page, ['roles', 'heartbeat']);
  await slideOf(page).locator('html').evaluate(() => port.postMessage('nonsense'));
  await expect(notice(page)).toContainText('This slide has stopped');
  await expect(slideOf(page).locator('#stage')).toBeHidden();
  await press(page, 'PageDown');
  await expect(position(page)).toHaveText('2 / 2');
  await press(page, 'PageUp');
  await expect(slideOf(page).getByRole('heading', { name: 'Follower, candidate, leader' })).toBeAttached();
  await expect(slideOf(page).locator('#server-B')).toBeVisible();
  // Headless Firefox has no pointer, so the slide's buttons stay in the place of its dots.
  await expect(doneDots(page).first()).toBeAttached();
  if (browserName !== 'firefox') await expect(doneDots(page).first()).toBeVisible();
});

test('a lecture works under the content security policy that the manual asks of a server', async ({ page, allowed }) => {
  allowed.push(/^(console|uncaught: Content-Security-Policy): .*blob:/);
  const policy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src blob:";
  await page.route(/\/lecture\//, async route => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'content-security-policy': policy } });
  });
  await open(page, ['heartbeat']);
  await press(page, 'PageDown');
  await expect(slideOf(page).getByRole('button', { name: 'What really happens' })).toBeVisible();
});

test('a long lecture is in the fragment, and a link without it says that it was cut', async ({ page }) => {
  const share = (await slideUrl(page)).searchParams.get('s');
  const own = Array.from({ length: 40 }, (_, nth) => `${nth + 1} ${'긴 제목 '.repeat(8)}`).map(title => ({ title, item: `2.${share}.raft..ring..${title}` }));
  await page.evaluate(own => localStorage.setItem('playground.own-slides', JSON.stringify(own)), own);
  await page.reload();
  const url = new URL(await lectureUrl(page, []));
  expect(url.search.length).toBeLessThan(100);
  await page.goto(url.href);
  await jumpTo(page, /^40 /);
  await press(page, 'PageDown');
  await page.reload();
  await expect(position(page)).toHaveText('40 / 40');
  await expect(doneDots(page)).toHaveCount(1);

  await page.goto(url.href.split('#')[0]);
  await expect(page.getByRole('heading', { name: 'This link has no slides' })).toBeVisible();
});

for (const address of ['en/PAGE?', 'playground.html?page=en/PAGE&']) {
  test(`the URL of a slide with deck, as in ${address}, opens the lecture there`, async ({ page }) => {
    const deck = 'deck=opening,two-buttons,heartbeat,boss,heartbeat,summary';
    // The page forwards at once, and in Firefox that can abort a `goto`.
    const at = (path, query) => page.evaluate(url => location.assign(url), `${SITE}${address.replace('PAGE', path)}${query}&${deck}`);
    await at('lecturers/', 'outline=summary');
    await expect(position(page)).toHaveText('6 / 6');
    await at('', 'embed=1&autoplay=1');
    await expect(position(page)).toHaveText('2 / 6');
    await at('heartbeat/', 'ask=1&step=game&position=4&theme=dark');
    await expect(position(page)).toHaveText('5 / 6');
    await expectStep(page, 'game');
    await expect(slideOf(page).locator('html')).toHaveAttribute('data-theme', 'dark');
    await at('boss/', 'ask=Mine');
    await expect(slideOf(page).getByRole('heading', { name: 'Mine' })).toBeVisible();
  });
}

test('in a deck\'s iframe, a lecture takes the clicker, and passes it on at both ends', async ({ page }) => {
  const slide = `<section><iframe data-path="en/lecture/?deck=opening,heartbeat&host=slides" width="960" height="540"></iframe></section>`;
  await page.goto(`${HOSTS}deck.html?${new URLSearchParams({ site: SITE, slide })}`);
  await page.waitForFunction(() => window.Reveal?.isReady());
  const own = await page.evaluate(() => Reveal.getTotalSlides() - 2);
  const lecture = page.frameLocator('section.present iframe');
  for (const [key, presses, beside] of [['PageUp', 1, own - 1], ['PageDown', 5, own + 1]]) {
    await page.evaluate(slide => Reveal.slide(slide), own);
    await expect(position(lecture)).toHaveText('1 / 2');
    await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe('IFRAME');
    await press(page, key, presses);
    await expect.poll(() => page.evaluate(() => Reveal.getIndices().h)).toBe(beside);
  }
});

test('a host commands the current slide of a lecture, also in a sandbox', async ({ page }) => {
  const src = `${SITE}en/heartbeat/?ask=1&deck=heartbeat,boss`;
  await page.goto(`${HOSTS}frame.html?${new URLSearchParams({ src, sandbox: 'allow-scripts' })}`);
  await page.waitForFunction(() => heard.some(({ ev }) => ev === 'ready'));
  expect(await page.evaluate(() => ask({ cmd: 'press', press: 1 }))).toMatchObject({ ev: 'state', lesson: 'heartbeat' });
  await expectStep(page.frameLocator('iframe'), 'game');
  expect(await page.evaluate(() => document.activeElement.tagName), 'an article keeps its keyboard').toBe('BODY');
});
