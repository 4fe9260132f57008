// Measures the frames of home, the sandbox and each pattern on a slow phone, whose processor is slowed four times. Halfway
// through a visit, the leader is crashed. In a pattern, the main button is pressed as soon as it offers a move.
//
//   cargo xtask dist && node end2end/frame-rate.mjs [URL of another release's site …]
//
// Prints the medians of three visits: the main thread's time for each frame, and the frames per second. RAFTSCOPE may
// name the URL of a copy of RaftScope, which is then visited in the same turns.
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { serve } from './support/serve.mjs';

const PATTERNS = [
  'single-server', 'stateless-web-servers', 'write-ahead-log', 'leader-and-followers', 'heartbeat',
  'generation-clock', 'majority-quorum', 'high-water-mark', 'update-queue', 'idempotent-receiver',
];
const PAGES = ['', '?view=raft', 'sandbox/?view=raft&paper=1', ...PATTERNS.map(name => `${name}/`)];
const VISITS = 3;
const VISIT_MS = 10_000;

const { RAFTSCOPE } = process.env;
const RAFTSCOPE_LEADER = "state.current.servers.find(server => server.state === 'leader')";

const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
try {
  const ours = PAGES.flatMap(path => [SITE, ...process.argv.slice(2)].map(site => `${site}en/${path}`));
  /** @type {Map<string, { ms: number, rate: number }[]>} */
  const visits = new Map([...RAFTSCOPE ? [RAFTSCOPE] : [], ...ours].map(url => [url, []]));
  // Alternate, so that a busy minute affects all of them.
  for (let nth = 0; nth < VISITS; nth++) {
    for (const [url, ofUrl] of visits) ofUrl.push(await visit(url));
  }
  for (const [url, ofUrl] of visits) {
    const median = (/** @type {'ms' | 'rate'} */ key) => ofUrl.map(it => it[key]).sort((one, other) => one - other)[VISITS >> 1];
    console.log(`${url}: ${median('ms').toFixed(1)} ms, ${Math.round(median('rate'))} frames per second`);
  }
} finally {
  await browser.close();
  stop();
}

/** @param {string} url */
async function visit(url) {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  await page.goto(url, { waitUntil: 'networkidle' });
  if (url === RAFTSCOPE) await page.waitForFunction(RAFTSCOPE_LEADER, null, { timeout: 60_000 });
  else await page.locator('html[data-ready]').waitFor();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const busyMs = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  };
  const before = await busyMs();
  const counting = page.evaluate(countFrames, VISIT_MS);
  await page.waitForTimeout(VISIT_MS / 2);
  await page.evaluate(url === RAFTSCOPE
    ? `raft.stop(state.current, ${RAFTSCOPE_LEADER}); state.save()`
    : "document.getElementById('button-crash-leader')?.click()");
  const frames = await counting;
  const ms = (await busyMs() - before) / frames;
  await page.close();
  return { ms, rate: 1_000 * frames / VISIT_MS };
}

/**
 * Runs in the page.
 * @param {number} ms
 */
async function countFrames(ms) {
  setInterval(() => document.querySelector('.moves .main:not(#skip, #sum-up)')?.dispatchEvent(new MouseEvent('click', { bubbles: true })), 200);
  const end = performance.now() + ms;
  let frames = 0;
  while (await new Promise(requestAnimationFrame) < end) frames++;
  return frames;
}
