// The first screen at every window size: nothing overlaps, and nothing moves.
import { HANDS, LESSONS, play } from '../support/lessons.mjs';
import { Playground } from '../support/page.mjs';
import { sample, sampleFirst } from '../support/sample.mjs';
import { test, expect } from '../support/test.mjs';

/** A phone, the same with its browser's bars, a small one, one held sideways, a laptop, and that at 200 %. */
const SIZES = [[390, 844], [390, 664], [360, 560], [664, 390], [844, 390], [1280, 680], [640, 340]];

/** Runs in the page. Lists the texts, people, servers and buttons that are cut off or overlap. */
function look() {
  scrollTo(0, 0); // Playwright scrolls when it presses a button
  const groups = {
    headline: '#lesson :is(h1, .goal, .small, li, .kicker > *), .headline .outcome h1', rule: '.rule p', world: '.world :is(h2 > *, .takeaway)',
    subtitle: '.stage > .headline .say, .episode :is(li, p)', link: '.first-lesson', strip: '.picture:not([hidden]) :is(.strip, .majority, .props > text)',
    person: '.picture:not([hidden]) .client :is(.face, .name, .money, .faint, .inventory)', server: '.mine .server .body, .machine .body',
    note: '.banners p', time: '.playback > *', code: '.code-panel', task: '.task-bar > :is(button, p)', piece: '.snippets button', button: '.dock :is(.big, .slide output, a)',
  };
  const places = Object.entries(groups).flatMap(([group, selector]) => {
    const seen = [...document.querySelectorAll(`.screen :is(${selector})`)]
      .filter(one => one.checkVisibility({ visibilityProperty: true }) && getComputedStyle(one).clipPath === 'none');
    return seen.map(one => {
      // Of a text, only the letters count.
      const range = document.createRange();
      range.selectNodeContents(one);
      const isText = one.matches('h1, p, li, output, .kicker > *');
      const { x, y, width, height } = (isText ? range : one).getBoundingClientRect();
      // In Firefox, the box of a drawing includes room for its strokes.
      const margin = one instanceof SVGElement && navigator.userAgent.includes('Firefox') ? 2 : 0;
      const box = new DOMRect(x + margin, y + margin, width - 2 * margin, height - 2 * margin);
      const shown = one.closest('.story-lines')?.getBoundingClientRect() ?? box;
      const [{ left, right }, top, bottom] = [box, Math.max(box.top, shown.top), Math.min(box.bottom, shown.bottom)];
      return { group, name: `${group} ${one.id || one.textContent.trim().slice(0, 20)}`, left, top, right, bottom };
    });
  }).filter(place => place.right - place.left > 2 && place.bottom - place.top > 2);
  const height = document.querySelector('.screen').getBoundingClientRect().bottom;
  const outside = places.filter(({ left, top, right, bottom }) => left < -1 || top < -1 || right > innerWidth + 1 || bottom > height + 1);
  const lies = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 2;
  const pairs = places.flatMap((one, nth) => places.slice(nth + 1)
    .filter(other => one.group !== other.group && lies(one, other)).map(other => `${one.name} / ${other.name}`));
  return [...pairs, ...outside.map(({ name, ...at }) => `${name} is cut off: ${Object.values(at).slice(1).map(Math.round)} of ${Math.round(height)}`)];
}

async function lookOnEveryScreen(page, when) {
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    // The picture follows its place with the next frame.
    await page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));
    expect(await page.evaluate(look), `${when}, ${width}x${height}`).toEqual([]);
  }
}

async function touchEverywhere(page) {
  await page.setViewportSize({ width: 390, height: 664 });
  const { x, y, width, height } = await page.locator('.pictures >> visible=true').first().boundingBox();
  for (const [right, down] of [[0.1, 0.1], [0.5, 0.2], [0.9, 0.3], [0.3, 0.5], [0.7, 0.6], [0.5, 0.85]]) {
    await page.mouse.click(x + right * width, y + down * height);
    expect(await page.evaluate(() => scrollY), 'the page stays').toBe(0);
    await page.keyboard.press('Escape');
  }
}

test('nothing moves while the page arrives over a slow connection', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'only Chromium measures it');
  test.skip(!process.env.RELEASE, 'a development build is ten times as large');
  await page.setViewportSize({ width: 390, height: 664 });
  await page.addInitScript(() => {
    window.moved = 0;
    new PerformanceObserver(list => { for (const { value } of list.getEntries()) window.moved += value; })
      .observe({ type: 'layout-shift', buffered: true });
  });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions',
    { offline: false, latency: 50, downloadThroughput: 1e6, uploadThroughput: 1e6 });
  for (const path of ['en/', 'ko/heartbeat/', 'en/sandbox/', 'en/write/', 'en/rulebook/?saboteur=7']) {
    await page.goto(path);
    await page.locator('html[data-ready]').waitFor();
    await page.waitForLoadState('networkidle');
    if (path.includes('saboteur')) await page.locator('.suspects').waitFor();
    expect(await page.evaluate(() => window.moved), path).toBeLessThan(0.02);
  }
});

for (const lang of sampleFirst(['ko', 'en'])) {
  test(`write it yourself (${lang})`, async ({ page }) => {
    const tasks = ['#confirmed', '#grants_vote', '#on_message', '#may_commit', '?embed=1&task=grants-vote'];
    for (const task of sample(tasks, (_, index) => index >= 3)) {
      await page.goto('about:blank');
      await page.goto(`${lang}/write/${task}`);
      await page.locator('html[data-ready]').waitFor();
      await lookOnEveryScreen(page, `${task}, at first`);
      await page.locator('#run-tests').click();
      await page.locator('.editor.violated').waitFor();
      await lookOnEveryScreen(page, `${task}, after the harm`);
      await page.setViewportSize({ width: 390, height: 664 });
      expect((await page.locator('.shop').boundingBox()).height, `${task}: the shop`).toBeGreaterThan(110);
    }
  });

  test(`home, to the two worlds (${lang})`, async ({ page }) => {
    const playground = await Playground.open(page, `${lang}/`, { seed: 7, speed: 2 });
    const word = page.locator('.rule .gold');
    await page.locator('#button-buy:not([aria-disabled])').waitFor();
    await lookOnEveryScreen(page, 'at first');
    await playground.button('crashLeader').click();
    await expect(playground.servers('leader')).toHaveCount(1);
    await lookOnEveryScreen(page, 'after a crash');
    await touchEverywhere(page);
    await page.locator('#button-buy').click();
    await word.click();
    await page.locator('.why:not(.early)').waitFor();
    await lookOnEveryScreen(page, 'two worlds');
  });
}

for (const lang of ['en', 'ko']) {
  // The sample has each lesson in one of the two languages.
  for (const [lesson, [steps]] of sample(Object.entries(LESSONS), (_, index) => index % 2 === (lang === 'en' ? 0 : 1))) {
    test(`${lesson} (${lang})`, async ({ page }) => {
      await Playground.open(page, `${lang}/${lesson}/`, { motion: 'reduce', speed: 10 });
      await lookOnEveryScreen(page, 'at first');
      await play(page, steps, HANDS.mouse);
      await page.locator('.dots .found').waitFor();
      await lookOnEveryScreen(page, 'at the end');
      await touchEverywhere(page);
    });
  }
}
