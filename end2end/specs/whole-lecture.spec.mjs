// A whole lecture: its opening and its summary, and where else it can go.
import { readFile } from 'node:fs/promises';
import { downloaded, position, press, slideOf } from '../support/lecture.mjs';
import { deckWith, downloadLecture, pressInDialog, slideUrl } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const ready = page => page.locator('html[data-ready]').waitFor();

/** Chooses "45 minutes", and returns the link of "Start". */
async function choose45(page) {
  await page.goto('en/lecturers/');
  await page.getByRole('button', { name: '45 minutes' }).click();
  await page.locator('.picks').waitFor();
  return page.locator('#play-lecture').evaluate(link => link.href);
}

test('a ready lecture opens with its title, and the clicker presses the two buttons', { tag: '@core' }, async ({ page }) => {
  await choose45(page);
  await expect(page.locator('#play-lecture')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('img', { name: 'How servers agree' })).toBeVisible();
  await downloaded(page);
  await page.keyboard.press('PageDown');
  await expect(slideOf(page).locator('.dots-of-story .reached')).toHaveCount(2);
  for (const question of ['Who takes over?', 'Will Cheolsu pay twice?']) {
    // The second press finishes the first.
    await press(page, 'ArrowRight', 2);
    await expect(slideOf(page).getByRole('heading', { name: question })).toBeVisible();
  }
  await page.keyboard.press('ArrowRight');
  await expect(position(page)).toHaveText('3 / 14');
  await expect(slideOf(page).getByRole('note')).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(slideOf(page).getByRole('heading', { name: 'Will Cheolsu pay twice?' })).toBeVisible();
});

test('the press after a "what if" leaves no outline around the server of a single slide', async ({ page }) => {
  await page.goto(String(await slideUrl(page)));
  await ready(page);
  await page.locator('#server-B').click();
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(page.locator('#server-B')).toHaveClass(/down/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('#server-B')).not.toHaveClass(/down/);
  await expect(page.locator('.server:focus-visible')).toHaveCount(0);
});

test('the summary spreads its rows evenly over screens, and keeps a lecturer\'s words as text', async ({ page }) => {
  const own = Array.from({ length: 25 }, (_, nth) => `1.v4EAAABwAAAAMABQDQDxB7AAAA0A8C_qPoA0kG.raft..ring..T${nth}.<b>P${nth}</b>`);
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
  await page.locator('#my-lecture').click();
  await expect(page.locator('#play-lecture')).toHaveAttribute('href', /deck=heartbeat&/);
  await page.getByLabel('Title and summary').check();
  await expect(page.locator('#play-lecture')).toHaveAttribute('href', /deck=opening,heartbeat,summary,end&/);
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

test('a lecture goes into a deck as code, onto paper as notes, and into PowerPoint', async ({ page, context, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await page.goto('en/lecturers/');
  for (const id of ['two-buttons', 'same-log', 'heartbeat']) await page.locator(`#${id}`).getByLabel('Add to my lecture').check();
  await page.locator('#my-lecture').click();
  await page.getByLabel('Title and summary').check();

  await pressInDialog(page, 'Code');
  const deck = await context.newPage();
  await deck.goto(deckWith(await page.getByLabel('Code to copy').inputValue()));
  await expect(deck.locator('.slides consensus-slide')).toHaveCount(5);
  await expect(deck.locator('.slides ul').last()).toContainText('The same log gives the same state.');
  await deck.close();

  await page.evaluate(() => { window.print = () => {}; });
  await pressInDialog(page, 'Print');
  await page.getByLabel('Speaker’s notes').check();
  await page.locator('.go .main').click();
  await expect(page.locator('.notes-page > header h2')).toHaveText(['Five servers and two buttons', /./, 'The ending']);
  await expect(page.locator('.notes-page').first().locator('div > b')).toHaveText([/^→ Next: /, '→ Next: Crash leader', '→ Next: Retry request', /^→ Next: /]);
  expect(String(await page.pdf()).match(/\/Type \/Page\b/g)).toHaveLength(4);

  await pressInDialog(page, 'Close');
  await expect(page.locator('.handouts'), 'the pages have stayed until now').toHaveCount(0);
  const archive = await readFile(await downloadLecture(page, 'PowerPoint', 'lecture.pptx'), 'latin1');
  const slides = archive.split('<p:sld ').slice(1).map(slide => slide.split('</p:sld>')[0]);
  expect(slides.map(slide => slide.includes('<p:pic>'))).toEqual([...Array(1 + 3 + 6 + 2).fill(true), false, true]);
  expect(slides.at(-2)).toContain('The same log gives the same state.');
});

test('each explanation fits the page of its question, and a card\'s dialog prints only that card', async ({ page }) => {
  await page.goto('en/lecturers/');
  await page.evaluate(() => { window.print = () => {}; });
  for (const id of ['same-log', 'boss', 'heartbeat']) await page.locator(`#${id}`).getByLabel('Add to my lecture').check();
  await page.locator('#majority-quorum > a').click();
  await page.keyboard.press('Control+p');
  await expect(page.locator('.handouts h2')).toHaveText([await page.locator('#majority-quorum h2').textContent()]);

  await pressInDialog(page, 'Close');
  await page.locator('#my-lecture').click();
  await pressInDialog(page, 'Print');
  await page.getByText('Options').click();
  await page.getByLabel('With answers').check();
  await page.locator('.go .main').click();
  await expect(page.locator('.handouts .answer')).toHaveCount(2);
  await page.emulateMedia({ media: 'print' });
  const overflows = await page.locator('.handouts .answer > p').evaluateAll(all =>
    all.map(text => text.getBoundingClientRect().bottom > text.closest('.handouts > li').getBoundingClientRect().bottom));
  expect(overflows).toEqual([false, false]);
});
