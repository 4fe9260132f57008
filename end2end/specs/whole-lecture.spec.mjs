// A whole lecture: its opening and its summary, what it needs in the room, and where else it can go.
import { readFile } from 'node:fs/promises';
import { exposePort } from '../support/port.mjs';
import { deckWith, downloadLecture, pressInDialog, slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const ready = page => page.locator('html[data-ready]').waitFor();
const position = page => page.locator('#lecture-position');
const doneDots = page => page.locator('.presses .done');

/** Chooses "45 minutes", and returns the link of "Start". */
async function choose45(page) {
  await page.goto('en/lecturers/');
  await page.getByRole('button', { name: '45 minutes' }).click();
  await page.locator('.picks').waitFor();
  return page.locator('#play-lecture').evaluate(link => link.href);
}

/** Opens "45 minutes" at the slide with this title. */
async function openAt(page, title) {
  await page.goto(await choose45(page));
  await page.getByRole('button', { name: title }).click();
  await ready(page);
}

test('a ready lecture opens with its outline, and the clicker presses the two buttons', { tag: '@core' }, async ({ page }) => {
  await choose45(page);
  await expect(page.locator('#play-lecture')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.lecture-outline li')).toHaveCount(10);
  await page.keyboard.press('PageDown');
  await ready(page);
  for (const question of ['Who takes over?', 'Will Cheolsu pay twice?']) {
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('heading', { name: question })).toBeVisible();
  }
  await page.keyboard.press('ArrowRight');
  await ready(page);
  await expect(position(page)).toHaveText('3 / 12');
  await expect(page.getByRole('note')).toHaveCount(0);
  for (const before of ['2 / 12', '1 / 12']) {
    await page.keyboard.press('PageUp');
    await expect(position(page)).toHaveText(before);
  }
});

/** Crashes B with the mouse, and then presses a key of the clicker. */
async function pressAfterCrash(page, key) {
  await page.locator('#server-B').click();
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(page.locator('#server-B')).toHaveClass(/down/);
  await page.keyboard.press(key);
  await expect(page.locator('#server-B')).not.toHaveClass(/down/);
}

test('the press after a "what if" leaves no outline around its server, also on a single slide', async ({ page }) => {
  const outlined = page.locator('.server:focus-visible');
  await openAt(page, 'Log replication');
  for (const key of ['PageDown', 'ArrowRight']) {
    await pressAfterCrash(page, key);
    await expect(outlined).toHaveCount(0);
  }

  await page.goto(String(await slideUrl(page)));
  await ready(page);
  await pressAfterCrash(page, 'PageDown');
  await expect(outlined).toHaveCount(0);
});

test('the summary spreads its rows evenly over screens, and keeps a lecturer\'s words as text', async ({ page }) => {
  const own = Array.from({ length: 25 }, (_, nth) => `1.v4AB.raft..ring..T${nth}.<b>P${nth}</b>`);
  await page.goto(`ko/lecturers/?${new URLSearchParams({ outline: 'summary', deck: [...own, 'summary'].join() })}`);
  const rows = page.locator('.lecture-outline li');
  for (const [count, first] of [[9, 0], [8, 9], [8, 17]]) {
    await expect(rows.first()).toHaveText(`<b>P${first}</b>`);
    await expect(rows).toHaveCount(count);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('#step-forward')).toBeDisabled();
});

test('only a ticked box adds the opening and the summary to a chosen lecture', async ({ page }) => {
  await page.goto('en/lecturers/');
  await page.locator('#heartbeat').getByLabel('Add to my lecture').check();
  await page.getByRole('button', { name: 'My lecture' }).click();
  await expect(page.locator('#play-lecture')).toHaveAttribute('href', /deck=heartbeat&/);
  await page.getByLabel('Title and summary').check();
  await expect(page.locator('#play-lecture')).toHaveAttribute('href', /deck=opening,heartbeat,summary&/);
});

test('"." and B blank any lecture', async ({ page }) => {
  const cover = page.locator('dialog.blank');
  await page.goto('en/heartbeat/?ask=1&deck=heartbeat');
  await ready(page);
  for (const key of ['.', 'b']) {
    await page.keyboard.press(key);
    await expect(cover).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(cover).toBeHidden();
    await expect(page.locator('html'), 'that key has only uncovered the slide').toHaveAttribute('data-step', 'question');
  }
});

test('a reload keeps the press of a slide, and the step of a question', async ({ page }) => {
  await openAt(page, 'Follower, candidate, leader');
  for (let presses = 0; presses < 3; presses++) await page.keyboard.press('PageDown');
  await expect(doneDots(page)).toHaveCount(3);
  await page.reload();
  await ready(page);
  await expect(doneDots(page)).toHaveCount(3);

  await page.goto('en/heartbeat/?ask=1&deck=heartbeat');
  await page.getByRole('button', { name: 'Try it' }).press('Enter');
  await expect(page.getByRole('button', { name: 'What really happens' })).toBeFocused();
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-step', 'game');
});

test('without the network, a lecture stays on its slide, and turns once the network is back', async ({ page, allowed }) => {
  allowed.push(/^console: Failed to load resource/, /^console: .*NetworkError/);
  // A route that is added to an open page can miss its next request.
  await page.route(/autoplay=1/, route => route.abort());
  await page.goto(await choose45(page));
  await expect(position(page)).toHaveText('1 / 12');
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('alert')).toContainText('No connection');
  await page.unrouteAll();
  await page.keyboard.press('PageDown');
  await expect(position(page)).toHaveText('2 / 12');
});

test('after a panic, the next press opens the next slide', async ({ page, allowed }) => {
  allowed.push(/^console: panicked at/, /^uncaught: RuntimeError: unreachable/);
  await exposePort(page);
  await openAt(page, 'Follower, candidate, leader');
  await page.evaluate(() => port.postMessage('nonsense'));
  await expect(page.getByText('This slide has stopped')).toBeVisible();
  await expect(page.locator('#stage')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(position(page)).toHaveText('6 / 12');
});

test('the picture keeps its size while an answer plays', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('en/leader-and-followers/?ask=1&step=answer&speed=2');
  await ready(page);
  const heights = await page.evaluate(async () => {
    const seen = new Set();
    do {
      await new Promise(requestAnimationFrame);
      seen.add(Math.round(document.querySelector('#stage .pictures').getBoundingClientRect().height));
    } while (!document.querySelector('.dock .right'));
    return [...seen];
  });
  expect(heights).toHaveLength(1);
});

test('a lecture goes into a deck as code, onto one page per slide, and into PowerPoint', async ({ page, context, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await page.goto('en/lecturers/');
  for (const id of ['two-buttons', 'same-log', 'heartbeat']) await page.locator(`#${id}`).getByLabel('Add to my lecture').check();
  await page.getByRole('button', { name: 'My lecture' }).click();
  await page.getByLabel('Title and summary').check();

  await pressInDialog(page, 'Code');
  await expect(page.getByRole('dialog')).toContainText('the mouse on the slide with two buttons');
  const deck = await context.newPage();
  await deck.goto(deckWith(await page.getByLabel('Code to copy').inputValue()));
  await expect(deck.locator('.slides section[data-background-iframe], .slides consensus-slide')).toHaveCount(3);
  await expect(deck.locator('.slides ul').last()).toContainText('The same log gives the same state.');
  await deck.close();

  await page.evaluate(() => { window.print = () => {}; });
  await pressInDialog(page, 'Print');
  await page.getByLabel('One page per slide').check();
  await page.locator('.go .main').click();
  await expect(page.locator('.handouts .whole-slide li')).toHaveCount(5);
  expect(String(await page.pdf()).match(/\/Type \/Page\b/g)).toHaveLength(5);

  await pressInDialog(page, 'Close');
  const archive = await readFile(await downloadLecture(page, 'PowerPoint', 'lecture.pptx'), 'latin1');
  const slides = archive.split('<p:sld ').slice(1).map(slide => slide.split('</p:sld>')[0]);
  expect(slides.map(slide => slide.includes('<p:pic>'))).toEqual([false, ...Array(1 + 6 + 2).fill(true), false]);
  expect(slides.at(-1)).toContain('The same log gives the same state.');
});
