// A lecture without a keyboard, a saved one without scripts, and the way to the decks.
import { pathToFileURL } from 'node:url';
import { downloaded, position, slideOf } from '../support/lecture.mjs';
import { addToNewestLecture, downloadLecture } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const TALK = 'en/lecture/?motion=reduce&deck=problems,story.heartbeat,bridge.majority-quorum,story.majority-quorum,end';
const hint = page => page.getByText('Click a server to try');

test.describe('on a tablet', () => {
  test.use({ viewport: { width: 1180, height: 740 }, hasTouch: true, isMobile: true });
  test.skip(({ browserName }) => browserName !== 'chromium', 'only Chromium lets a test move a finger');

  async function swipe(page, from, to) {
    const client = await page.context().newCDPSession(page);
    const touch = (type, ...points) => client.send('Input.dispatchTouchEvent', { type, touchPoints: points.map(x => ({ x, y: 400 })) });
    await touch('touchStart', from);
    for (const share of [0.3, 0.6, 1]) await touch('touchMove', from + share * (to - from));
    // A finger that leaves at speed flings the page, and the next tap only stops that.
    await page.waitForTimeout(200);
    await touch('touchEnd');
  }

  test('a swipe is one press, and the bar has the rest', { tag: '@core' }, async ({ page }) => {
    await page.goto(TALK);
    await downloaded(page);
    await swipe(page, 800, 760);
    await swipe(page, 800, 700);
    await expect(hint(page)).toBeVisible();
    await expect(page).toHaveURL(/position=1&press=0/);
    await swipe(page, 700, 800);
    await expect(page).toHaveURL(/position=0&press=0/);
    await expect(hint(page)).toBeHidden();

    await page.getByRole('button', { name: 'Full screen' }).tap();
    await page.waitForFunction(() => document.fullscreenElement);
    await page.getByRole('button', { name: 'Slides' }).tap();
    await expect(page.locator('.lecture-bar li')).toHaveText(['Title', '5 Heartbeat and election', '7 Majority quorum', 'The end']);
    await page.getByRole('button', { name: 'Majority quorum' }).tap();
    await expect(page.getByRole('img', { name: 'When may the leader say' }), 'its bridge').toBeVisible();
    await page.getByRole('link', { name: 'Leave' }).tap();
    await expect(page).toHaveURL(/en\/lecturers\/#draft=problems,/);
  });
});

test('the bar follows the pointer, and a "what if" has its verdict until the next press', async ({ page }) => {
  await page.goto(`${TALK}#position=3&press=3`);
  await downloaded(page);
  const [bar, slide] = [page.locator('.lecture-bar'), slideOf(page)];
  await expect(bar).toHaveCSS('opacity', '0');
  await page.mouse.move(700, 300, { steps: 3 });
  await expect(bar).toHaveCSS('opacity', '1');
  await expect(hint(page)).toBeVisible();
  for (const server of 'BCA') {
    await slide.locator(`#server-${server}`).click();
    await slide.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  }
  await expect(slide.locator('.story-heading')).toHaveText(/^What if.*No leader: 2 of 5 is no majority\.The next press/);
  await expect(hint(page)).toBeHidden();
  await expect(bar).toHaveCSS('opacity', '0');
  await page.keyboard.press('PageDown');
  await expect(slide.locator('.what-if')).toHaveCount(0);
  await expect(position(page)).toHaveText('3 / 4');
});

test('a saved lecture shows its pictures where no script runs', async ({ page, browser, browserName }) => {
  test.skip(browserName === 'firefox', 'Playwright does not see downloads in Firefox');
  await page.goto('en/lecturers/?slide=two-buttons');
  await addToNewestLecture(page);
  const file = await downloadLecture(page);
  const preview = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await preview.goto(pathToFileURL(file).href);
  await expect(preview.locator('.press-page > svg').filter({ visible: true })).toHaveCount(3);
  await expect(preview.locator('body > p')).toHaveText(/^These are the lecture’s pictures/);
});

test.describe('Teach', () => {
  test.use({ opensSections: false });

  test('has its sections closed until an anchor or a choice opens one', async ({ page }) => {
    const open = page.locator('.shelved[open]');
    await page.goto('en/lecturers/');
    await expect(page.locator('.shelved')).toHaveCount(4);
    await expect(open).toHaveCount(0);
    for (const [address, section] of [['#questions', 'questions'], ['?theme=dark#figure-8', 'animation'], ['?slide=story.heartbeat', 'stories'], ['', 'stories']]) {
      await page.goto(`en/lecturers/${address}`);
      if (address.includes('slide=')) await addToNewestLecture(page);
      await expect(open).toHaveId(section);
    }
  });
});
