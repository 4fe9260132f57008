// A lecture: questions that a class answers before the game begins, led by a presenter's clicker.
import { pathToFileURL } from 'node:url';
import { HOSTS, SITE } from '../support/addresses.mjs';
import { slideOf, slideReady } from '../support/lecture.mjs';
import { sample } from '../support/sample.mjs';
import { choosePlainCode, copyCode, downloadLecture, hosted, lectureUrl, pressInDialog } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const expectShown = (page, lesson, step) => expect(page.locator(`html[data-lesson="${lesson}"][data-step="${step}"]`)).toHaveCount(1);

const STEPS = ['question', 'game', 'answer'];

/** The code of a question as a plain iframe for a program. */
async function copied(page, lesson, program) {
  await choosePlainCode(page, program);
  return hosted(await page.evaluate(copyCode, [lesson]));
}

/** The frame that asks, once it has the clicker. */
async function asking(page) {
  await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe('IFRAME');
  return page.frames().find(frame => frame.url().includes('ask=1'));
}

test('a lecture of questions is one file, and the clicker leads through it and back', async ({ page, allowed, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  test.slow();
  allowed.push(/^request: file:/);
  await page.goto('en/lecturers/');
  await page.locator('.shelf input').evaluateAll(all => all.forEach(box => box.click()));
  const questions = await page.locator('.shelf > li').evaluateAll(cards =>
    cards.map(card => ({ lesson: card.id, asks: card.querySelector('h2').textContent })));
  const file = await downloadLecture(page);

  await page.goto(pathToFileURL(file).href);
  const slide = slideOf(page);
  const stepsOf = lesson => lesson === 'boss' ? [...STEPS, 'fix'] : STEPS;
  const course = sample(questions, (_, index) => index < 3)
    .flatMap(({ lesson, asks }) => stepsOf(lesson).map(step => ({ lesson, step, asks })));
  const follow = async (key, steps) => {
    for (const place of steps) {
      const { lesson, step, asks } = place;
      await expectShown(slide, lesson, step);
      await slideReady(page);
      if (step === 'question' && key === 'PageDown') await expect(slide.getByRole('heading', { name: asks })).toBeVisible();
      if (place === steps.at(-1)) return;
      // A forward press first finishes a run that is still playing.
      if (key === 'PageDown' && ['answer', 'fix'].includes(step)) await page.keyboard.press(key);
      await page.keyboard.press(key);
    }
  };
  await follow('PageDown', course);
  await expect(slide.locator('.say'), 'no order, while the answer plays').toHaveText(course.at(-1).asks);
  await expect(slide.locator('.dock .right'), 'who was right').toBeVisible();
  await page.emulateMedia({ media: 'print' });
  const answer = page.locator('.handouts .answer').first();
  await expect(answer).toBeVisible();
  await follow('PageUp', course.toReversed());
  await expect(answer, 'no answer before the vote').toBeHidden();
  const pdf = String(await page.pdf());
  expect(pdf.match(/\/Type \/Page\b/g), 'on paper, a page for each question').toHaveLength(questions.length);
});

/** All that a press can change in a lecture. `null` while the screen has yet to follow the press. */
const placeInLecture = page => page.evaluate(() => {
  const frame = document.querySelector('[data-place=shown]')?.contentDocument;
  if (!frame || !('ready' in frame.documentElement.dataset) || document.querySelector('[data-place=coming]')) return null;
  const slide = document.getElementById('lecture-position').textContent;
  const count = selector => frame.querySelectorAll(selector).length;
  const isAtEnd = id => document.getElementById(id).ariaDisabled === 'true';
  const ends = { ArrowRight: isAtEnd('step-forward'), ArrowLeft: isAtEnd('step-back') };
  const { step } = frame.documentElement.dataset;
  const presses = count('.presses .done');
  const isBehind = step ? step !== document.documentElement.dataset.step : !location.hash.endsWith(`press=${presses}`);
  return isBehind ? null : { slide, step, presses, revealed: count('.dock .right'), ends };
});

for (const source of ['the site', 'its saved file']) {
  test(`Right alone leads through "45 minutes" from ${source}, and Left leads back`, async ({ page, allowed, browserName }) => {
    test.skip(browserName === 'firefox' && source !== 'the site', 'Playwright does not see downloads in Firefox');
    test.slow();
    allowed.push(/^request: file:/);
    await page.goto('en/lecturers/');
    const ids = await page.evaluate(() => window.LECTURES.decks['raft-45'].slice(1, -2));
    // whole-lecture.spec.mjs has the first card, whose presses are buttons.
    const slides = sample(ids.slice(1), (_, index) => index < 2);
    const url = await lectureUrl(page, slides);
    await pressInDialog(page, 'Close');
    await page.goto(source === 'the site' ? url : pathToFileURL(await downloadLecture(page)).href);

    let place = null;
    const moveOn = async () => {
      const before = JSON.stringify(place);
      const hasMoved = async () => (place = await placeInLecture(page)) !== null && JSON.stringify(place) !== before;
      await expect.poll(hasMoved, { message: `a press changes nothing at ${before}`, intervals: [100] }).toBe(true);
    };
    await moveOn();
    for (const [key, last] of [['ArrowRight', slides.length], ['ArrowLeft', 1]]) {
      const revealed = new Set();
      while (!place.ends[key]) {
        // A server's menu has the focus after this, and then the server itself.
        if (place.step === 'game' || place.presses === 2) await slideOf(page).locator('#server-B').click();
        await page.keyboard.press(key);
        await moveOn();
        if (place.revealed) revealed.add(place.slide);
      }
      expect(place.slide).toBe(`${last} / ${slides.length}`);
      if (key === 'ArrowRight') expect(revealed, 'the class has seen the answer').toContain(`1 / ${slides.length}`);
    }
  });
}

for (const key of ['ArrowRight', ' ', 'Enter']) {
  test(`"${key}" takes a single question to its end`, async ({ page }) => {
    await page.goto('en/generation-clock/?ask=1');
    await page.locator('html[data-ready]').waitFor();
    await page.keyboard.press(key);
    await expectShown(page, 'generation-clock', 'game');
    if (key === 'ArrowRight') await page.locator('#server-B').click();
    await page.keyboard.press(key);
    await expectShown(page, 'generation-clock', 'answer');
  });
}

test('an answer plays to its last ending before it says who was right', async ({ page }) => {
  await page.goto('en/single-server/?ask=1&step=answer&speed=10');
  const says = page.locator('.say');
  await expect(says).toHaveText(/from 50,000 to 95,000/);
  await expect(page.locator('.dock .right')).toBeVisible();
  await expect(says).toHaveText(/^At 95,000, the wait grows from \d+ to \d+ ms/);
});

test('the boss slide says that its rule is wrong, and ends with the fix', async ({ page }) => {
  await page.goto('en/boss/?ask=1&speed=10');
  const note = page.getByRole('note');
  await page.locator('html[data-ready]').waitFor();
  await expect(note).toHaveText('With a changed commit rule');
  await page.keyboard.press('PageDown');
  await expectShown(page, 'boss', 'game');
  await expect(note).toHaveText('With a changed commit rule');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.client.harmed')).toHaveCount(1);
  await page.getByRole('button', { name: 'Show the fix' }).click();
  await expect(page.locator('.dock')).toHaveText(/^The fix: \w/);
  await expect(page.locator('.say')).toContainText('No confirmed purchase was lost');
  await expect(page.locator('.client.harmed')).toHaveCount(0);
  await expect(note).toHaveText('With Raft’s commit rule');
});

test('in a reveal.js deck, a question has the clicker from its first step to its last', async ({ page }) => {
  const slide = await copied(page, 'heartbeat', 'reveal.js');
  await page.goto(`${HOSTS}deck.html?${new URLSearchParams({ site: SITE, slide })}`);
  await page.waitForFunction(() => window.Reveal?.isReady());
  const last = await page.evaluate(() => Reveal.getTotalSlides() - 1);
  const turned = () => page.evaluate(() => Reveal.getIndices().h);
  await page.evaluate(slide => Reveal.slide(slide), last - 2);
  const preloaded = () => page.frames().find(frame => frame.url().includes('ask=1'));
  await expect.poll(preloaded).toBeTruthy();
  await preloaded().locator('html[data-ready]').waitFor({ state: 'attached' });
  expect(await page.evaluate(() => document.activeElement.tagName), 'a hidden frame waits').toBe('BODY');
  await page.evaluate(slide => Reveal.slide(slide), last - 1);
  for (const [key, steps, beside] of [['PageDown', STEPS, last], ['ArrowLeft', STEPS.toReversed(), last - 2]]) {
    const frame = await asking(page);
    for (const step of steps) {
      await expectShown(frame, 'heartbeat', step);
      await page.keyboard.press(key);
    }
    await expect.poll(turned).toBe(beside);
    if (key === 'PageDown') await page.keyboard.press('PageUp');
  }
});

test('a deck that no frame can turn has the clicker back with the last step', async ({ page }) => {
  const [, address] = /src="([^"]*)"/.exec(await copied(page, 'heartbeat', 'Slidev'));
  await page.goto(`${HOSTS}frame.html?${new URLSearchParams({ src: address.replaceAll('&amp;', '&') })}`);
  const frame = await asking(page);
  await page.keyboard.press('PageDown');
  await expectShown(frame, 'heartbeat', 'game');
  await asking(page);
  await page.keyboard.press('PageDown');
  await expectShown(frame, 'heartbeat', 'answer');
  await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe('BODY');
});

test('a question in an article leaves the keyboard to its reader', async ({ page }) => {
  await page.goto(`${HOSTS}frame.html?${new URLSearchParams({ src: `${SITE}en/heartbeat/?embed=1&ask=1` })}`);
  await page.frameLocator('iframe').locator('html[data-ready]').waitFor({ state: 'attached' });
  expect(await page.evaluate(() => document.activeElement.tagName)).toBe('BODY');
});

test('a question of one\'s own is only text, and ends with its answer', { tag: '@core' }, async ({ page }) => {
  const ask = { ask: 'Is <b>this</b> bold?', answers: 'Yes|<i>No</i>', right: 2 };
  await page.goto(`ko/sandbox/?${new URLSearchParams(ask)}`);
  await expect(page.getByRole('heading', { name: ask.ask })).toBeVisible();
  await expect(page.locator('#question li')).toHaveText(['Yes', '<i>No</i>']);
  await page.getByRole('button', { name: '해 보기' }).click();
  await expect(page.getByRole('group', { name: '클러스터' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.dock .right')).toContainText('<i>No</i>');
});

for (const [path, early, then] of [
  ['ko/sandbox/?ask=Is%20it%3F&answers=Yes%7CNo', '해 보기', '구매'],
  ['en/write-ahead-log/', 'Take the challenge', '← 3 · Write-ahead log (WAL)'],
]) {
  test(`"${early}" works before the program is there`, async ({ page }) => {
    let load;
    const pressed = new Promise(resolve => { load = resolve; });
    await page.route(/\.wasm/, async route => {
      await pressed;
      await route.continue();
    });
    await page.goto(path);
    await page.getByRole('button', { name: early }).click();
    load();
    await expect(page.getByRole('button', { name: then })).toBeVisible();
  });
}
