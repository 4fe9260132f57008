// Measures how long "Break it for me" takes, in Chromium, including shrinking and prepared scenarios.
//
//   cargo xtask dist && node end2end/searches.mjs [searches for each word, 20 by default]
import { chromium } from '@playwright/test';
import { SITE } from './support/addresses.mjs';
import { ANSWERS } from './support/answers.mjs';
import { serve } from './support/serve.mjs';

const SEARCHES = Number(process.argv[2] ?? 20);
const NOTHING = 'nothing found';
const stop = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROME });
try {
  console.log('| rule | found | median, s | worst, s | runs | steps | most frequent violation |\n|---|---|---|---|---|---|---|');
  for (const rule of await wrongRules()) {
    const results = [];
    for (let nth = 1; nth <= SEARCHES; nth++) {
      results.push(await search(rule, nth * 1_000));
      // Each of these searches takes 12 s, and seventeen more would say no more.
      if (nth === 3 && results.every(({ violation }) => violation === NOTHING)) break;
    }
    console.log(row(rule, results));
  }
  console.log('\n| task | median, s |\n|---|---|');
  for (const task of Object.keys(ANSWERS)) {
    const all = [];
    for (let nth = 0; nth < 3; nth++) all.push(await firstHarm(task));
    console.log(`| \`${task}\` | ${(all.sort((one, other) => one - other)[1] / 1_000).toFixed(1)} |`);
  }
} finally {
  await browser.close();
  stop();
}

async function open(path) {
  const page = await browser.newPage();
  await page.goto(SITE + path);
  await page.locator('html[data-ready]').waitFor();
  return page;
}

/** All wrong rules that the page offers, as `pattern:value`. */
async function wrongRules() {
  const page = await open('en/rulebook/');
  const rules = new Set();
  const read = async () => {
    for (const rule of new URL(page.url()).searchParams.getAll('rule')) rules.add(rule);
  };
  for (const select of await page.locator('.word').all()) {
    const values = await select.locator('option').evaluateAll(all => all.map(({ value }) => value));
    // "write your own…" leads to another page.
    for (const value of values.slice(1).filter(value => value !== 'write')) {
      await select.selectOption({ value });
      await read();
    }
    await select.selectOption({ value: values[0] });
  }
  await page.locator('.named-bugs summary').click();
  for (const bug of await page.locator('.named-bugs button').all()) {
    await bug.click();
    await read();
  }
  await page.close();
  return rules;
}

async function search(rule, seed) {
  const page = await open(`en/rulebook/?rule=${rule}&seed=${seed}`);
  const result = await page.evaluate(() => new Promise(resolve => {
    const begin = performance.now();
    document.getElementById('break').click();
    const status = document.querySelector('.search-status');
    new MutationObserver(() => {
      const violation = status.querySelector('.violation h2')?.textContent;
      const isOver = violation || (!status.querySelector('.huge') && status.querySelector('h2'));
      if (!isOver) return;
      resolve({
        ms: performance.now() - begin,
        violation,
        steps: status.querySelectorAll('.steps li').length,
        runs: Number(status.textContent.match(/([\d,]+) (?:random )?runs?/)?.[1].replaceAll(',', '') ?? 0),
      });
    }).observe(status, { childList: true, subtree: true });
  }));
  await page.close();
  return { ...result, violation: result.violation ?? NOTHING };
}

/** How many milliseconds the first code of a task in "Write it yourself" needs to harm somebody. */
async function firstHarm(task) {
  const page = await open(`en/write/#${task}`);
  const ms = await page.evaluate(() => new Promise(resolve => {
    const begin = performance.now();
    document.getElementById('run-tests').click();
    const status = document.getElementById('lesson');
    new MutationObserver(() => {
      if (/failed\./.test(status.textContent)) resolve(performance.now() - begin);
    }).observe(status, { childList: true, subtree: true, characterData: true });
  }));
  await page.close();
  return ms;
}

function row(rule, results) {
  const sorted = key => results.map(result => result[key]).sort((one, other) => one - other);
  const median = key => sorted(key)[Math.floor(results.length / 2)];
  const seconds = ms => (ms / 1_000).toFixed(1);
  const found = results.filter(({ violation }) => violation !== NOTHING);
  const count = name => found.filter(({ violation }) => violation === name).length;
  const names = found.map(({ violation }) => violation).sort((one, other) => count(other) - count(one));
  const most = names[0] ?? '–';
  return `| \`${rule.replace(':', '=')}\` | ${found.length} of ${results.length} | ${seconds(median('ms'))} | ` +
    `${seconds(sorted('ms').at(-1))} | ${median('runs')} | ${median('steps')} | ${most} |`;
}
