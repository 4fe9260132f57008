// The playground in a frame of another site, as docs/reference/host-api.md describes it. Which messages and
// parameters there are is tested natively (crates/player/src/host); here they travel.
import { readFileSync } from 'node:fs';
import { HOSTS, SITE } from '../support/addresses.mjs';
import { Host } from '../support/host.mjs';
import { KNOWN_RUNS } from '../support/known.mjs';
import { OPENING, Playground, overflow } from '../support/page.mjs';
import { holdWasm } from '../support/network.mjs';
import { test, expect } from '../support/test.mjs';

test('it waits at its first picture, and answers every command', { tag: '@core' }, async ({ page }) => {
  const host = await Host.ready(page);
  expect(await host.ask('state')).toMatchObject({ lang: 'en', at: OPENING, playing: false });
  expect(await host.ask('seek', { at: 5000 })).toMatchObject({ ev: 'state', at: 5000 });
  const stepped = await host.ask('step');
  expect(stepped.at).toBeGreaterThan(5000);
  expect((await host.ask('back')).at).toBeLessThan(stepped.at);
  expect(await host.act('crash', { server: 'Z' })).toMatchObject({ ev: 'error', code: 'no-such-server' });
  expect(await host.ask('load', { lesson: 'heartbeat' })).toMatchObject({ lesson: 'heartbeat' });
  expect(await host.ask('play')).toMatchObject({ playing: true });
  await expect.poll(() => host.at()).toBeGreaterThan(300);
  const { at } = await host.ask('pause');
  await page.waitForTimeout(300);
  expect(await host.at(), 'simulated time stands still').toBe(at);
});

test('known runs end in the same states as natively', { tag: '@core' }, async ({ page }) => {
  const host = await Host.ready(page, 'en/sandbox/');
  for (const { name, share, hash } of KNOWN_RUNS) {
    expect(await host.ask('load', { share }), name).toMatchObject({ hash });
  }
});

test('a command that comes before the programs is followed later', async ({ page }) => {
  await page.route(/\.wasm/, async route => {
    await new Promise(resolve => setTimeout(resolve, 1_000));
    await route.continue();
  });
  const host = await Host.open(page, 'en/?seed=7', { first: 'slide:start' });
  await host.heard('ready');
  await expect.poll(() => host.at()).toBeGreaterThan(OPENING);
});

test('early commands are played in order, and each is answered', async ({ page }) => {
  const release = await holdWasm(page);
  const host = await Host.open(page, 'en/sandbox/?seed=7');
  await page.evaluate(() => {
    for (const server of ['B', 'C']) tell({ playground: 1, cmd: 'act', action: 'crash', server, ref: server });
    for (let nth = 2; nth <= 1000; nth++) tell({ playground: 1, cmd: 'dance', ref: String(nth) });
  });
  expect(await host.heard('error'), 'the queue is bounded').toMatchObject({ ref: '1000', code: 'too-many' });
  release();
  await host.heard('ready');
  const { servers } = await host.ask('state');
  expect(servers.filter(({ role }) => role === 'down').map(({ id }) => id)).toEqual(['B', 'C']);
  const answered = await page.evaluate(() => heard.filter(({ ref }) => ref).map(({ ref }) => ref));
  expect(answered.slice(1, 5)).toEqual(['B', 'C', '2', '3']);
  expect(answered).toHaveLength(1002);
});

test('on a large screen servers have eyes only if the slide asks', async ({ page }) => {
  for (const [query, faces] of [['embed=1&present=1', '0'], ['embed=1&present=1&faces=1', '1'], ['ask=1', undefined]]) {
    await page.goto(`en/heartbeat/?${query}`);
    expect(await page.locator('html').evaluate(({ dataset }) => dataset.faces), query).toBe(faces);
  }
});

test('without eyes, a letter stays on its server, also above a term', async ({ page }) => {
  await page.goto('en/github-2018/?embed=1&present=1&at=6000');
  await expect(page.locator('#server-A .caption')).toBeVisible();
  for (const server of await page.locator('.stage .server').all()) {
    const body = await server.locator('.body').boundingBox();
    const letter = await server.locator('.letter').boundingBox();
    const middle = letter.y + letter.height / 2;
    expect((middle - body.y) / body.height).toBeGreaterThan(0.15);
    expect((middle - body.y) / body.height).toBeLessThan(0.6);
  }
});

for (const [how, style] of [['not displayed', 'display: none'], ['out of sight', 'margin-top: 5000px']]) {
  test(`${how}, it stands still and then goes on from there`, async ({ page }) => {
    // As in a deck that never says which slide is shown.
    const host = await Host.ready(page, 'en/?seed=7&host=slides&autoplay=1');
    const frame = page.locator('iframe');
    await expect.poll(() => host.at()).toBeGreaterThan(OPENING);
    await frame.evaluate((frame, style) => { frame.style = style; }, style);
    await expect.poll(async () => {
      const before = await host.at();
      await page.waitForTimeout(500);
      return await host.at() - before;
    }).toBe(0);
    const [left, since] = [await host.at(), Date.now()];
    await frame.evaluate(frame => { frame.style = ''; });
    await expect.poll(() => host.at()).toBeGreaterThan(left);
    expect(await host.at() - left, 'it does not catch up').toBeLessThanOrEqual(Date.now() - since);
  });
}

test('in the strictest sandbox it works, and is a polite guest', { tag: '@core' }, async ({ page }) => {
  const host = await Host.ready(page, 'en/?seed=7&host=slides', { sandbox: 'allow-scripts' });
  const focused = () => page.evaluate(() => document.activeElement.tagName);
  const history = await page.evaluate(() => window.history.length);
  await host.ask('seek', { at: 6000 });
  expect((await host.act('crash-leader')).servers.some(({ role }) => role === 'down')).toBe(true);
  expect(await focused(), 'no focus').toBe('BODY');
  expect(await page.evaluate(() => window.history.length)).toBe(history);
  for (const key of ['Escape', 'PageDown']) {
    await new Playground(page.frameLocator('iframe')).button('play').focus();
    await page.keyboard.press(key);
    await expect.poll(focused, `${key} gives the keyboard back`).toBe('BODY');
  }
});

test('a message without a JSON form gets an error', async ({ page }) => {
  const host = await Host.ready(page);
  await page.evaluate(() => tell({ playground: 1, cmd: 'seek', at: 6000n }));
  expect(await host.heard('error')).toMatchObject({ code: 'bad-message' });
});

test('hostile messages do no harm', { tag: '@core' }, async ({ page }) => {
  const host = await Host.ready(page);
  const before = await host.ask('seek', { at: 6000 });
  await page.evaluate(() => {
    const markup = '<img src=x onerror="document.body.remove()">';
    const values = [null, NaN, -1, 2n ** 70n, '', markup, 'x'.repeat(9000), [[]], new Uint8Array(9000),
      '__proto__', JSON.parse('{"__proto__":{"polluted":1}}')];
    for (const value of values) {
      tell(value);
      tell({ playground: value, cmd: 'act', action: 'crash', server: 'A' });
      for (const cmd of ['act', 'seek', 'speed', 'load', 'theme', value]) {
        tell({ playground: 1, cmd, action: value, server: value, at: value, value, lesson: value, share: value });
      }
    }
  });
  expect((await host.ask('state')).hash).toBe(before.hash);
  expect(await host.frame.evaluate(() => [{}.polluted, document.images.length])).toEqual([undefined, 0]);
});

test('with ctl=1 it loads no program before a click', async ({ page }) => {
  const requested = [];
  page.on('request', request => requested.push(request.url()));
  await page.goto('en/?embed=1&ctl=1');
  await page.getByRole('button', { name: 'Play' }).waitFor();
  expect(requested.filter(url => /wasm|worker|page\.js/.test(url))).toEqual([]);
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
});

test('with ctl=1 the picture fills its frame beside the words', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 540 });
  await page.goto('en/?embed=1&ctl=1');
  const picture = page.locator('#stage').getByRole('img').filter({ visible: true });
  await expect.poll(async () => (await picture.boundingBox()).height).toBeGreaterThan(0.75 * 540);
});

test('a frame with an id comes back to where it was', async ({ page }) => {
  const hosts = new URL('../end2end/hosts/', SITE);
  const reload = async host => {
    const count = () => page.evaluate(() => heard.filter(({ ev }) => ev === 'ready').length);
    const before = await count();
    await page.locator('iframe').evaluate(frame => { frame.src += ''; });
    await expect.poll(count).toBe(before + 1);
    return host.at();
  };
  const plain = await Host.ready(page, 'en/?seed=7', {}, hosts);
  await plain.ask('seek', { at: 4000 });
  expect(await reload(plain), 'without an id').toBe(OPENING);
  expect(await plain.frame.evaluate(() => sessionStorage.length + localStorage.length)).toBe(0);
  const named = await Host.ready(page, 'en/?seed=7&id=slide-3', {}, hosts);
  await expect(async () => {
    await named.ask('seek', { at: 4000 });
    await page.waitForTimeout(1_000); // the run is stored when it has stood still for a moment
    expect(await reload(named)).toBe(4000);
  }).toPass();
});

for (const [width, height] of [[320, 240], [960, 540]]) {
  test(`a frame of ${width} by ${height} shows what matters`, async ({ page }) => {
    const host = await Host.ready(page, 'ko/?seed=7', { width, height });
    const playground = new Playground(page.frameLocator('iframe'), 'ko');
    expect(await overflow(host.frame)).toBeLessThanOrEqual(0);
    await host.ask('seek', { at: 4000 }); // the first purchase is made
    for (const key of ['crashLeader', 'retry', 'play']) {
      await expect(playground.button(key)).toBeInViewport({ ratio: 0.9 });
    }
    await expect(playground.servers().first()).toBeInViewport();
  });
}

test('embed.js makes the same frame as one by hand, and passes messages', { tag: '@core' }, async ({ page }) => {
  await page.goto(`${HOSTS}element.html?site=${SITE}`);
  const element = page.locator('consensus-playground');
  const src = new URL(await element.locator('iframe').getAttribute('src'));
  expect(src.href.split('?')[0]).toBe(`${SITE}ko/heartbeat/`);
  expect([...src.searchParams].map(String).sort()).toEqual(
    ['embed,1', 'id,one', 'rule,pre-vote:off', 'rule,votes:many', 'seed,9', 'theme,dark']);
  await page.waitForFunction(() => heard.some(({ ev }) => ev === 'ready'));
  await element.evaluate(element => element.send('seek', { at: 1500 }));
  await page.waitForFunction(() => heard.some(({ ev, at }) => ev === 'state' && at === 1500));
});

test('the element passes on every parameter of the reference', { tag: '@core' }, async ({ page }) => {
  const reference = readFileSync(new URL('../../docs/reference/urls.md', import.meta.url), 'utf8');
  const table = reference.split('## Parameters')[1];
  const names = [...table.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, name]) => name);
  expect(names).toContain('task');
  // `lang` becomes part of the path.
  const expected = Object.fromEntries(names.filter(name => name !== 'lang').map(name => [name, `my-${name}`]));
  expected.rule = 'written:fn is_majority(count, servers) { count > 0 }';
  await page.goto(`${HOSTS}frame.html?src=about:blank`);
  const passed = await page.evaluate(async ([script, parameters]) => {
    await import(script);
    const element = document.createElement('consensus-playground');
    // HTML has attributes with these two names.
    const renamed = { id: 'frame-id', title: 'slide-title' };
    for (const [name, value] of Object.entries(parameters)) element.setAttribute(renamed[name] ?? name, value);
    return Object.fromEntries(new URL(element.src).searchParams);
  }, [`${SITE}embed.js`, expected]);
  expect(passed).toEqual(expected);
});

test('embed.js can be imported, and told where the site is', { tag: '@core' }, async ({ page }) => {
  await page.goto(`${HOSTS}frame.html?src=about:blank`);
  const addresses = await page.evaluate(async script => {
    await import(script);
    const element = document.createElement('consensus-playground');
    const beside = element.src;
    element.setAttribute('site', 'https://example.org/playground');
    return [beside, element.src];
  }, `${SITE}embed.js`);
  expect(addresses).toEqual([`${SITE}en/?embed=1`, 'https://example.org/playground/en/?embed=1']);
});

test("the manual's example crashes the leader", async ({ page }) => {
  const manual = readFileSync(new URL('../../docs/reference/host-api.md', import.meta.url), 'utf8');
  const example = /```html(.*?)```/s.exec(manual)[1].replace('https://example.org/playground/', SITE);
  await Host.ready(page);
  await page.setContent(example);
  await expect(page.locator('output')).toHaveText('down follower follower follower follower');
});
