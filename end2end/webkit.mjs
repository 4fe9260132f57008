// The main walk through the playground in WebKitGTK, which has the engine of Safari.
//
//   cargo xtask dist && node end2end/webkit.mjs [the beginning of a check's name]
//
// It needs the Debian packages webkit2gtk-driver and xvfb. Pictures of what fails are in test-results/.
//
// On a busy x86-64 machine, WebKitGTK 2.50 in rare cases runs the worker's wasm incorrectly, usually ending
// with an assertion in `dlmalloc.rs`. We know of no workaround. The worker is deterministic, so a bug of
// ours would recur whenever it gets the same requests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Builder, Key } from 'selenium-webdriver';
import { HOSTS, PORT, SITE } from './support/addresses.mjs';
import { ANSWERS } from './support/answers.mjs';
import { serve } from './support/serve.mjs';
import { copyCode, deckWith, shownInDeck } from './support/slides.mjs';
import { openEveryWay, saveLecture } from './support/starting.mjs';

const DRIVER = PORT + 1;
const DIST = fileURLToPath(new URL('../dist/', import.meta.url));
const PICTURES = fileURLToPath(new URL('test-results/webkit/', import.meta.url));
const PATIENCE_MS = 120_000;

/** The lessons that are played with the main button. Lesson 8 is played with its slider. */
const LESSONS = [
  'single-server', 'stateless-web-servers', 'write-ahead-log', 'leader-and-followers', 'heartbeat', 'generation-clock',
  'majority-quorum', 'update-queue', 'idempotent-receiver', 'boss', 'new-machines', 'stale-reads',
];

/** @type {Record<string, () => Promise<void>>} */
const CHECKS = {
  'home: crash, retry, a changed word, tell a friend': async () => {
    await open('en/?seed=7');
    for (const name of ['Crash leader', 'Retry request', '#button-buy', 'Switch a rule off', 'Tell a friend']) await press(name);
    await until('a copied text', () => document.querySelector('.notice')?.textContent);
  },
  ...Object.fromEntries(LESSONS.map(lesson => [`lesson: ${lesson}`, async () => {
    await open(`en/${lesson}/?speed=10`);
    await browser.wait(async () => {
      if (await browser.executeScript('return Boolean(document.querySelector(".dots .found"))')) return true;
      await press('.moves .main');
      return false;
    }, PATIENCE_MS, 'an ending', 500);
  }])),
  'lesson: high-water-mark': async () => {
    await open('en/high-water-mark/?speed=10');
    for (const name of ['#move-show', '#move-cut-power', '#switch', '#move-send', '#move-cut-power', '#sum-up', '#extra']) await press(name);
    await until('the slider', () => document.getElementById('slider'));
    await pullSlider(3);
    await press('#move-final');
    await until('four endings', () => document.querySelectorAll('.dots .found').length === 4);
  },
  'sandbox: the menu of a server, the timeline': async () => {
    await open('en/sandbox/?seed=7&at=6000&autoplay=0');
    for (const name of ['#server-A', 'Cut off', 'Timeline', 'Story']) await press(name);
  },
  'the Raft view: a step is explained, a message opens, a retry hits the cache': async () => {
    await open('en/sandbox/?view=raft&seed=7&at=6000&autoplay=0');
    for (const name of ['Buy', 'Step forward', 'Step forward']) await press(name);
    // Until then the messages move, and a click would miss.
    await until('the second step', () => document.querySelector('.episode')?.textContent?.includes('accepts entries'));
    for (const name of ['.packet.append .paper', 'Duplicate', 'Play']) await press(name);
    await until('a saved reply', () => document.querySelectorAll('.stage .cache .receipt').length === 5);
    await press('Retry request');
    await until('a cache hit', () => document.querySelector('.cache.hit'));
    await press('Pause');
    await until('the rule line', () => document.querySelector('.reasons'));
  },
  'slides: a deck on another origin counts the presses, also after a click': async () => {
    await browser.get(`${SITE}en/lecturers/`);
    await browser.get(deckWith(await browser.executeScript(copyCode, ['election'])));
    await until('the deck', () => document.querySelector('.reveal.ready'));
    for (const [key, positions] of [[Key.PAGE_DOWN, '0 1 2 3 4 5 6 After'], [Key.ARROW_LEFT, '6 5 4 3 2 1 0 Before']]) {
      for (const position of positions.split(' ')) {
        await browser.actions().sendKeys(key).perform();
        await browser.wait(async () => await browser.executeScript(shownInDeck) === position, PATIENCE_MS, position);
        await browser.actions().move({ x: 640, y: 20 }).click().pause(500).perform();
      }
    }
  },
  'slides: the range of an own slide, and its PowerPoint file': async () => {
    await open('en/sandbox/?seed=7&at=6000&autoplay=0');
    for (const name of ['Crash leader', 'Make a slide', 'Raft steps instead', 'Edit steps', '.slide-steps li:has(:checked) + li button', 'End here']) await press(name);
    await until('two steps', () => document.querySelectorAll('.slide-steps :checked').length === 2);
    for (const name of ['Done', 'PowerPoint', 'Download for PowerPoint']) await press(name);
    await browser.wait(() => readdirSync(home).some(file => file.endsWith('.pptx')), PATIENCE_MS, 'the file');
  },
  'share: files arrive': async () => {
    await open('en/sandbox/?seed=7&at=6000&autoplay=0');
    for (const name of ['Share', 'File']) await press(name);
    for (const [value, ending] of [['png', '.png'], ['svg', '.svg'], ['run', '.txt']]) {
      await browser.executeScript(`Object.assign(document.querySelector('.share select'), { value: '${value}' }).dispatchEvent(new Event('change', { bubbles: true }))`);
      await press('Download');
      await browser.wait(() => readdirSync(home).some(file => file.endsWith(ending)), PATIENCE_MS, ending);
    }
  },
  'write: each starter code fails, and is fixed': async () => {
    await open('en/write/');
    for (const answer of Object.values(ANSWERS)) {
      await press('#run-tests');
      await until('the harm', () => document.querySelector('.editor.violated'));
      const code = browser.findElement({ css: '.code-input textarea' });
      await code.sendKeys(Key.chord(Key.CONTROL, 'a'));
      await code.sendKeys(answer);
      await until('no harm', () => document.querySelector('h1')?.textContent === 'Your code now passes this run.');
      await press('#run-tests');
      await until('the next task', () => document.querySelector('#next'));
      await press('#next');
    }
    await until('the card', () => document.querySelector('.my-code'));
  },
  'rulebook: no gaps in its sentences': async () => {
    await open('en/rulebook/');
    await until('words as wide as their text', () => [...document.querySelectorAll('select.word')].every(word => {
      const text = document.createElement('span');
      text.textContent = /** @type {HTMLSelectElement} */ (word).selectedOptions[0].text;
      word.after(text);
      text.style.font = getComputedStyle(word).font;
      const { width } = text.getBoundingClientRect();
      text.remove();
      return word.getBoundingClientRect().width < width + 40;
    }), 2_000);
  },
  'rulebook: the search finds a disaster': async () => {
    await open('en/rulebook/?rule=dedupe:off');
    await press('Break it for me');
    await press('#play-counterexample');
  },
  'your own Raft: the example': async () => {
    await browser.get(`${SITE}en/your-raft/`);
    await press('#example');
    await ready();
  },
  'starting: the site, the single file and a saved lecture, from any server and from the disk': async () => {
    await browser.get(`${SITE}en/lecturers/`);
    await openEveryWay(await browser.executeScript(saveLecture), join(home, 'saved'), open);
  },
  'a frame with sandbox="allow-scripts"': async () => {
    const src = `${SITE}${STRICT}?embed=1`;
    await browser.get(`${HOSTS}frame.html?${new URLSearchParams({ src, sandbox: 'allow-scripts' })}`);
    await browser.wait(() => browser.executeScript('return heard.some(({ ev }) => ev === "ready")'), PATIENCE_MS);
  },
};

/** A page as `--site` makes it: its policy names the origin of the site. */
const STRICT = 'en/strict.html';
const home = mkdtempSync(join(tmpdir(), 'webkit-'));
const driver = spawn('xvfb-run', ['--auto-servernum', '--server-args=-screen 0 1280x900x24',
  'WebKitWebDriver', '--host=127.0.0.1', `--port=${DRIVER}`], {
  detached: true,
  stdio: 'ignore',
  // Downloads go to the home folder. The browser's own sandbox does not work as root.
  env: { ...process.env, HOME: home, WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: process.getuid?.() === 0 ? '1' : '' },
});
await once(driver, 'spawn'); // or it throws
writeFileSync(DIST + STRICT, readFileSync(`${DIST}en/index.html`, 'utf8')
  .replaceAll("'self'", `'self' ${new URL(SITE).origin}`));
const stop = await serve();
/** @type {import('selenium-webdriver').WebDriver} */
let browser;
try {
  const address = `http://127.0.0.1:${DRIVER}`;
  while (!await fetch(`${address}/status`).catch(() => null)) await sleep(100);
  browser = await new Builder().usingServer(address).withCapabilities({ browserName: 'MiniBrowser' }).build();
  await browser.manage().window().setRect({ x: 0, y: 0, width: 1280, height: 840 });
  const wanted = Object.entries(CHECKS).filter(([name]) => name.startsWith(process.argv[2] ?? ''));
  for (const [name, check] of wanted) await run(name, check);
  await browser.quit();
} finally {
  process.kill(-(driver.pid ?? 0));
  stop();
  rmSync(DIST + STRICT);
  rmSync(home, { recursive: true, force: true });
}

/**
 * @param {string} name
 * @param {() => Promise<void>} check
 */
async function run(name, check) {
  try {
    await check();
    console.log(`ok      ${name}`);
  } catch (error) {
    process.exitCode = 1;
    console.log(`FAILED  ${name}\n        ${String(error).split('\n')[0]}`);
    // The screenshot shows the page's error report folded.
    const report = await browser.executeScript('return document.querySelector(".report pre")?.textContent');
    if (report) console.log(report);
    mkdirSync(PICTURES, { recursive: true });
    writeFileSync(`${PICTURES}${name.replace(/\W+/g, '-')}.png`, await browser.takeScreenshot(), 'base64');
  }
}

/** @param {string} path */
async function open(path) {
  await browser.get(new URL(path, SITE).href);
  await ready();
}

/** Waits for the first picture of the simulation. */
function ready() {
  return until('the simulation', () => 'ready' in document.documentElement.dataset);
}

/**
 * Waits until a function in the page returns something.
 * @param {string} what
 * @param {() => unknown} find
 */
function until(what, find, ms = PATIENCE_MS) {
  return browser.wait(() => browser.executeScript(`return Boolean((${find})())`), ms, what);
}

/**
 * Presses the first visible button with this name, or what a selector finds.
 * @param {string} name
 */
async function press(name) {
  const find = (/** @type {string} */ name) => {
    const all = [...document.querySelectorAll(/^[#.]/.test(name) ? name : 'button, [role=menuitem]')];
    const named = (/** @type {Element} */ one) => one.getAttribute('aria-label') ?? one.textContent?.trim() ?? '';
    const found = all.find(one => one.checkVisibility() && one.ariaDisabled !== 'true' && (/^[#.]/.test(name) || named(one).startsWith(name)));
    if (!found) return null;
    const { top, bottom } = found.getBoundingClientRect();
    // Within the window, it can still be outside the visible part of a list.
    found.scrollIntoView({ block: top < 0 || bottom > innerHeight ? 'center' : 'nearest' });
    const { x, y, width, height } = found.getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  };
  // WebDriver finds no middle of a server, which is a shape.
  const middle = await browser.wait(() => browser.executeScript(`return (${find})(...arguments)`, name),
    PATIENCE_MS, `a button "${name}"`);
  await browser.actions().move(middle).click().perform();
}

/** @param {number} steps */
async function pullSlider(steps) {
  await browser.executeScript('document.getElementById("slider").focus()');
  await browser.actions().sendKeys(Key.HOME, ...Array(steps).fill(Key.ARROW_RIGHT)).perform();
}
