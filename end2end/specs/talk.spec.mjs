// "The ten patterns" as one talk: its bridges, the speaker's title, and its ending, in each export.
// `tests/it/talk.rs` checks which parts the screens have.
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { SITE } from '../support/addresses.mjs';
import { downloaded, press, slideOf } from '../support/lecture.mjs';
import { deckWith, download, pressInDialog, storedLectures } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const TALK = '<b>Why</b> & "how" {{ 1 }}, 결제';
const SPEAKER = 'Team #1 %';
const DECK = 'problems,story.write-ahead-log,bridge.idempotent-receiver,story.idempotent-receiver,finale,principles,end';
const PUBLIC = 'https://example.org/playground/';

const shown = page => page.locator('[data-place=shown] svg.talk');
const says = (screen, role) => screen.locator(`[data-says=${role}]`);

async function openTalk(page, site = '') {
  await page.goto(`${site}en/lecturers/#draft=${DECK}`);
  await page.getByLabel('Title', { exact: true }).fill(TALK);
  await page.getByLabel('Speaker', { exact: true }).fill(SPEAKER);
  await page.locator('.picks').waitFor();
}

test('a bridge follows the patterns before it, wherever they are moved', { tag: '@core' }, async ({ page }) => {
  await openTalk(page);
  await page.locator('.order').getByRole('button', { name: 'Write-ahead log' }).click();
  await pressInDialog(page, 'Move later');
  await page.locator('#play-lecture').click();
  await expect(says(shown(page), 'title')).toHaveText(TALK);
  await page.evaluate(() => { location.hash = 'position=2'; });
  await expect(says(shown(page), 'caption')).toHaveText('A retry gets the saved reply.');
  await expect(says(shown(page), 'title')).toHaveText('What if the power fails mid-purchase?');

  await page.goto(`en/lecture/?motion=reduce&deck=${DECK}#position=4&press=1`);
  await expect(slideOf(page).locator('.large-form .act')).toHaveText([/^3Write-ahead log/, /crashes/, /^10Idempotent receiver/]);
  await press(page, 'PageDown', 4);
  await expect(says(shown(page), 'title'), 'this address is not public').toHaveText('Questions?');
  await expect(shown(page).locator('[data-field=address], [data-field=code]')).toHaveCount(0);
});

test('a pattern that is put back takes its place in the talk', async ({ page }) => {
  await page.goto('en/lecturers/#draft=story.write-ahead-log,story.update-queue,finale,end');
  await pressInDialog(page, 'Close');
  for (const pattern of ['idempotent-receiver', 'heartbeat']) await page.locator(`[id="story.${pattern}"] input`).dispatchEvent('click');
  expect((await storedLectures(page))[0].deck.join()).toBe('story.write-ahead-log,story.heartbeat,story.update-queue,story.idempotent-receiver,finale,end');
});

test('the title and the name are kept beside the list of slides, and come back from the link', async ({ page }) => {
  await openTalk(page);
  expect(await storedLectures(page)).toEqual([{ deck: DECK.split(','), talk: TALK, speaker: SPEAKER, own: [] }]);
  await page.getByLabel('The shop between patterns').uncheck();
  await page.locator('#play-lecture').click();
  await page.evaluate(() => localStorage.clear());
  await page.mouse.move(9, 9);
  await page.getByRole('link', { name: 'Edit' }).click();
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue(TALK);
  await expect(page.getByLabel('Speaker', { exact: true })).toHaveValue(SPEAKER);
  await expect(page.getByLabel('The shop between patterns')).not.toBeChecked();
});

test('pasted code and PowerPoint have the same screens, with the speaker\'s words as text', async ({ page, context, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await openTalk(page);
  await pressInDialog(page, 'Code');
  const deck = await context.newPage();
  await deck.goto(deckWith(await page.getByLabel('Code to copy').inputValue()));
  const frame = deck.frameLocator('section.present consensus-slide iframe');
  const goTo = nth => deck.evaluate(nth => Reveal.slide(Reveal.getIndices(document.querySelectorAll('section:has(> consensus-slide)')[nth]).h), nth);
  await deck.waitForFunction(() => window.Reveal?.isReady());
  await goTo(0);
  await expect(says(shown(frame), 'title')).toHaveText(TALK);
  await goTo(2);
  await expect(says(shown(frame), 'caption')).toHaveText(/^The log survives/);
  await goTo(5);
  await press(deck, 'PageDown');
  await expect(shown(frame).locator('.system-row')).toHaveCount(2);
  await deck.close();

  await pressInDialog(page, 'PowerPoint');
  const archive = await readFile(await download(page, page.locator('.go .main'), 'talk.pptx'), 'utf8');
  const slides = archive.split('<p:sld ').slice(1).map(slide => slide.split('</p:sld>')[0]);
  expect(slides).toHaveLength(1 + 6 + 1 + 5 + 2 + 2 + 1);
  expect(slides[0]).toContain('<a:t>&lt;b&gt;Why&lt;/b&gt; &amp; &quot;how&quot; {{ 1 }}, 결제</a:t>');
  expect(slides.at(-1)).toContain(`${SPEAKER}</a:t>`);
  expect(archive).toContain('<a:font script="Hang"');
});

test('a talk that is saved from a public site keeps its title and its QR code without a network', async ({ page, context, allowed, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  allowed.push(/^request: (file:|https:\/\/example\.org)/);
  await context.route(`${PUBLIC}**`, async route => route.fulfill({ response: await route.fetch({ url: route.request().url().replace(PUBLIC, SITE) }) }));
  await openTalk(page, PUBLIC);
  await pressInDialog(page, 'File');
  const file = await download(page, page.locator('.go .main'), 'talk.html');
  await context.unrouteAll();

  await page.goto(`${pathToFileURL(file)}#position=6`);
  await downloaded(page);
  await expect(says(shown(page), 'caption')).toHaveText(`${TALK} · ${SPEAKER}`);
  await expect(shown(page).locator('[data-field=address]')).toHaveText('example.org/playground/en');
  await expect(shown(page).locator('.shop-modules')).toHaveAttribute('d', /^m4 4h7/);

  await page.goto('en/lecturers/');
  await page.locator('#lecture-file').setInputFiles(file);
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue(TALK);
});
