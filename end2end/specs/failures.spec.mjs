// Never a white page: whatever is missing or breaks, the text can be read.
import { Playground } from '../support/page.mjs';
import { exposePort } from '../support/port.mjs';
import { test, expect } from '../support/test.mjs';

async function expectReadable(page) {
  const main = page.getByRole('main');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(main.getByRole('img').first(), 'the still picture').toBeVisible();
  expect((await main.innerText()).length).toBeGreaterThan(150);
  await expect(page.locator('.live').filter({ visible: true }), 'buttons that do nothing').toHaveCount(0);
}

test('without scripts the text and a picture are there', { tag: '@core' }, async ({ browser, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright cannot turn scripts off in Firefox');
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto('en/heartbeat/');
  await expectReadable(page);
  for (const part of ['5 · Heartbeat and election', 'Optional extras']) {
    await expect(page.getByRole('heading', { level: 2, name: part, exact: true })).toBeVisible();
  }
  await context.close();
});

test('an old browser gets a sentence and plain text, without black shapes', { tag: '@core' }, async ({ page }) => {
  await page.addInitScript(() => { CSS.supports = () => false; });
  await page.route(/(style|stage)\.css/, route => route.fulfill({ contentType: 'text/css', body: '' }));
  await page.goto('en/heartbeat/');
  await expect(page.getByRole('alert')).toContainText('This browser is too old');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(page.getByRole('main').locator('svg, .live').filter({ visible: true })).toHaveCount(0);
});

// Firefox leaves such a page when a deck unloads a frame that is still loading.
for (const address of ['en/sandbox/?embed=1&presses=3&topic=election', 'en/heartbeat/?ask=1', 'en/exercises/']) {
  test(`half of a page starts nothing: ${address}`, async ({ page, request }) => {
    const whole = await (await request.get(address)).text();
    const body = whole.slice(0, whole.indexOf('<main'));
    await page.route(url => url.href.endsWith(address), route => route.fulfill({ contentType: 'text/html', body }));
    await page.goto(address);
    const hasWaited = () => Promise.race([window.playground.parsed.then(() => false), new Promise(resolve => setTimeout(resolve, 1_000, true))]);
    expect(await page.evaluate(hasWaited)).toBe(true);
  });
}

test('a page whose download broke off can be read, and the single file asks for a new download', async ({ page, request }) => {
  const openCutOff = async address => {
    const whole = await (await request.get(address)).text();
    const body = whole.slice(0, whole.lastIndexOf('<template id="end-of-page">'));
    await page.route(url => url.href.endsWith(address), route => route.fulfill({ contentType: 'text/html', body }));
    await page.goto(address);
  };
  // The root page hides itself until it has changed its language.
  for (const address of ['?lang=ko', 'en/heartbeat/']) {
    await openCutOff(address);
    await expectReadable(page);
  }
  await openCutOff('playground.html');
  await expect(page.getByText('This file cannot start here. Download it')).toBeVisible();
});

test('without workers the simulation runs on the page', { tag: '@core' }, async ({ page }) => {
  await page.addInitScript(() => { delete window.Worker; });
  const playground = await Playground.open(page, 'en/');
  await expect(playground.servers('leader')).toHaveCount(1);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  test.skip(({ browserName }) => browserName === 'firefox', 'Playwright cannot tap in Firefox');

  test('a frame that may not open the share sheet copies instead', async ({ page }) => {
    await page.addInitScript(() => {
      navigator.share = () => Promise.reject(new DOMException('', 'NotAllowedError'));
    });
    await Playground.open(page, 'en/', { seed: 7 });
    await page.locator('#button-buy').tap();
    await page.getByRole('button', { name: '3 of 5', exact: true }).tap();
    await page.getByRole('button', { name: 'Tell a friend' }).tap();
    await expect(page.locator('.notice')).toHaveText(/./);
  });
});

test('a part that fails to load is retried, and if it is gone, the page offers to reload', async ({ page, allowed }) => {
  allowed.push(/^console: Failed to load resource/);
  let answer = route => route.abort();
  await page.route(/split_inside\.wasm/, route => answer(route));
  const playground = await Playground.open(page, 'en/');
  const notice = page.locator('.notice');
  const reload = notice.getByRole('button', { name: 'Reload' });
  const panels = page.locator('#panels');
  await panels.evaluate(element => element.scrollIntoView());
  await expect(notice).toContainText('could not be loaded');
  await expect(reload, 'without a connection, a reload would lose the page').toHaveCount(0);
  await expect(playground.servers('leader')).toHaveCount(1);

  answer = route => route.fulfill({ status: 404 });
  await Promise.all([page.waitForEvent('load'), reload.click()]);
  await playground.ready();
  await panels.evaluate(element => element.scrollIntoView());
  await expect(reload).toBeVisible();

  answer = route => route.continue();
  await expect(panels.getByText('Look inside')).toBeVisible();
  await expect(notice).toHaveText('');
});

test('a cached page whose scripts and styles are gone reloads itself, but only once', async ({ page, allowed }) => {
  allowed.push(/^console: (Failed to load resource|Refused to)/);
  let staleAnswers = 1;
  await page.route(/\/heartbeat\/$/, async route => {
    if (staleAnswers-- <= 0) return route.continue();
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(/\/app-\w+\//g, '/app-0123/') });
  });
  await page.goto('en/heartbeat/', { waitUntil: 'commit' });
  await new Playground(page).ready();

  // The server itself still has the old page. A third request would get the new one.
  staleAnswers = 2;
  await page.goto('ko/heartbeat/', { waitUntil: 'commit' });
  await page.getByRole('alert').getByRole('button', { name: '새로 고침' }).click();
  await new Playground(page, 'ko').ready();
});

test('a simulation whose download fails once still starts', async ({ page, allowed }) => {
  allowed.push(/^console: Failed to load resource/);
  await page.route(/worker_bg\.wasm/, route => route.abort(), { times: 1 });
  await Playground.open(page, 'en/sandbox/');
});

for (const [damaged, pattern] of [['plain modules', /_bg\.wasm$/], ['compressed copies', /_bg\.wasm\./]]) {
  test(`a release starts although its ${damaged} are damaged`, async ({ page }) => {
    test.skip(!process.env.RELEASE, 'a development build has no compressed copies');
    await page.route(pattern, route => route.fulfill({ contentType: 'text/html', body: '<h1>Our university</h1>' }));
    const playground = await Playground.open(page, 'en/sandbox/');
    await playground.button('crashLeader').click();
    await expect(playground.servers('down')).toHaveCount(1);
  });
}

test('a missing program gives a card with the error', { tag: '@core' }, async ({ page, allowed }) => {
  allowed.push(/^console: Failed to load resource/);
  const failed = page.locator('html[data-failed]');
  await page.route(/worker_bg\.wasm/, route => route.fulfill({ status: 404 }));
  // The page's own program may be ready only after that, and must not start.
  await page.route(/ko\.json/, async route => {
    await failed.waitFor({ timeout: 5000 }).catch(() => {});
    await route.continue();
  });
  await page.goto('ko/heartbeat/');
  await failed.waitFor();
  await page.waitForLoadState('networkidle');
  const card = page.getByRole('alert').filter({ has: page.getByRole('button') });
  await expect(card.getByRole('button', { name: '새로 고침' })).toBeVisible();
  await expect(card).toContainText('worker_bg.wasm: 404');
  await expectReadable(page);
});

for (const side of ['page', 'simulation']) {
  test(`a panic of the ${side} gives a card with the error`, async ({ page, allowed }) => {
    allowed.push(/^console: panicked at/, /^uncaught: RuntimeError: unreachable/);
    await exposePort(page);
    await Playground.open(page, 'en/heartbeat/');
    await page.evaluate(side => {
      if (side === 'simulation') port.postMessage('nonsense');
      else port.dispatchEvent(new MessageEvent('message', { data: 'nonsense' }));
    }, side);
    const card = page.getByRole('alert').filter({ has: page.getByRole('button') });
    await expect(card).toContainText('panicked at');
    await expectReadable(page);
  });
}

const BLOCKS = 'web server’s content security policy blocks';

for (const [path, policy, advice] of [
  ['en/heartbeat/', "script-src 'self'", BLOCKS],
  ['en/heartbeat/', "connect-src 'none'", BLOCKS],
  ['playground.html', "script-src 'self'", 'Download it, and open it from your computer'],
]) {
  test(`${path} says what to do under the server's policy "${policy}"`, async ({ page, allowed, browserName }) => {
    test.skip(browserName === 'firefox', 'Playwright cannot add this header in Firefox');
    allowed.push(/^console: /);
    await page.route(`**/${path}`, async route => route.fulfill({
      response: await route.fetch(), headers: { 'content-type': 'text/html', 'content-security-policy': policy },
    }));
    await page.goto(path);
    await expect(page.getByText(advice)).toBeVisible();
  });
}
