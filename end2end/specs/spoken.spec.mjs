// The page for people who use a screen reader, the keyboard alone, or a large zoom.
import { test, expect } from '../support/test.mjs';

async function open(page, path) {
  await page.goto(path);
  await page.locator('html[data-ready]').waitFor();
}

const button = (page, name) => page.getByRole('button', { name, exact: true });

test('each step is announced as one whole text, and its visible markup is silent', async ({ page }) => {
  await open(page, 'en/');
  await button(page, 'Crash leader').click();
  await expect(page.locator('.announcer')).toContainText('Who takes over? A crashes. Its heartbeats stop.');
  await expect(page.locator('.announcer *')).toHaveCount(1);
  await expect(page.locator('.episode')).toHaveAttribute('aria-live', 'off');
});

test('the description follows a run that plays', async ({ page }) => {
  await open(page, 'en/sandbox/?view=raft');
  const description = page.getByRole('list', { name: 'What the picture shows' });
  await expect(description).toContainText(', leader, term 1.');
  await button(page, 'Crash leader').click();
  await expect(description).toContainText(', down.');
});

test('the focus moves to another button when the pressed one goes', async ({ page }) => {
  await open(page, 'en/');
  await button(page, 'Crash leader').click();
  await page.locator('#button-bring-back').press('Enter');
  await expect(page.locator('#button-bring-back')).toHaveCount(0);
  await expect(page.locator('.dock button').first()).toBeFocused();
});

test('the Raft view keeps its controls at a zoom of 400%', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await open(page, 'en/sandbox/?view=raft');
  await button(page, 'Pause').click();
  await expect(button(page, 'Play')).toBeVisible();
});

test('the switch for shortcuts covers every character, and is remembered', async ({ page }) => {
  const toggle = page.getByRole('checkbox', { name: 'Single-letter shortcuts' });
  await open(page, 'en/sandbox/');
  await page.keyboard.press('?');
  await toggle.uncheck();
  await open(page, 'en/sandbox/');
  await page.keyboard.press('?');
  await page.keyboard.press('Space');
  await expect(button(page, 'Play')).toBeVisible();
  await expect(toggle).toBeHidden();
});

test('the home page has its tables without scrolling, and they follow the run', async ({ page }) => {
  await open(page, 'en/');
  await page.keyboard.press('c');
  await expect(page.getByRole('table', { name: 'Servers' })).toContainText('down');
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('the arrow keys move the focus through the events of the timeline', async ({ page }) => {
  await open(page, 'en/sandbox/?view=timeline&autoplay=0');
  const lanes = page.getByRole('application');
  await lanes.press('ArrowLeft');
  const option = page.locator(`#${await lanes.getAttribute('aria-activedescendant')}`);
  await expect(option).toHaveText(/^\d.* s /);
  await lanes.press('ArrowLeft');
  await expect(option, 'a new element, so that it is spoken').toHaveCount(0);
});

test('an enlarged slide keeps its reasons, and scrolls', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 180 });
  await open(page, 'en/sandbox/?embed=1&present=1&view=raft&presses=6&seed=7');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.rule-line .reasons')).toBeVisible();
  expect((await page.locator('.pictures').last().boundingBox()).height).toBeGreaterThan(300);
});

test('a default font of 32 px acts like a zoom', async ({ page, browserName }) => {
  test.skip(browserName === 'firefox', 'only Chromium lets a test set it');
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await open(page, 'en/sandbox/');
  const { x, width } = await button(page, 'Set-up').boundingBox();
  const { height } = await button(page, 'Crash leader').boundingBox();
  expect([x + width <= 1280, height >= 80]).toEqual([true, true]);
});

test('the focus stays on a button while the editor tests, and goes to the finding of a recording', async ({ page }) => {
  await open(page, 'en/write/');
  await button(page, 'Run tests').press('Enter');
  await expect(page.locator('.announcer')).toContainText('lost his sword');
  await expect(button(page, 'Run tests')).toBeFocused();
  await page.goto('en/your-raft/');
  await button(page, 'Show an example').press('Enter');
  await expect(page.locator('.found h1')).toBeFocused();
});
