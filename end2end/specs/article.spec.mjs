// The article "How Raft works". The site generator's tests check the runs of its films.
import { accessibilityFaults } from '../support/axe.mjs';
import { holdWasm } from '../support/network.mjs';
import { Playground, overflow } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

/** Runs in the page. Goes through every run of a figure, and returns what is wrong at its stops. */
function faultsOf(figure) {
  const [faults, height, forward] = [[], figure.offsetHeight, figure.querySelector('.forward')];
  const look = () => {
    const caption = figure.querySelector('li.current').textContent;
    const sizes = [...figure.querySelectorAll('.film-picture text')].map(text => {
      const { a, b } = text.getScreenCTM();
      return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
    });
    if (Math.min(...sizes) < 13.9) faults.push(`small type: ${caption}`);
    if (figure.offsetHeight !== height) faults.push(`another height: ${caption}`);
    if (height > innerHeight) faults.push(`higher than the window: ${caption}`);
  };
  const playOn = () => {
    for (look(); forward.matches('.leads-on') && !figure.matches('.asks'); look()) forward.click();
  };
  playOn();
  for (const choice of figure.querySelectorAll('.film-choices button')) {
    choice.click();
    playOn();
  }
  return faults;
}

for (const lang of ['en', 'ko']) {
  for (const [width, height] of [[1280, 680], [390, 664]]) {
    test(`every stop is legible and keeps the height of its figure (${lang}, ${width})`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      // Firefox ignores an emulated preference for reduced motion.
      await page.goto(`${lang}/how-raft-works/?motion=reduce`);
      await expect(page.locator('.film').last().locator('li.current')).toBeVisible();
      await expect(page.locator('.film .forward').first()).toBeInViewport({ ratio: 1 });
      for (const figure of await page.locator('.film').all()) expect.soft(await figure.evaluate(faultsOf)).toEqual([]);
      expect(await overflow(page)).toBeLessThanOrEqual(0);
    });
  }
}

test('the opening plays by itself, and its messages move', async ({ page }) => {
  await page.goto('en/how-raft-works/');
  const order = page.locator('[data-film=opening] .film-picture .packet').first();
  const start = await order.getAttribute('transform');
  await expect(order).not.toHaveAttribute('transform', start);
  await expect(page.getByRole('button', { name: 'Crash it' })).toBeVisible();
});

test('the keyboard makes a wrong choice without wasm, and opens its run', async ({ page }) => {
  const release = await holdWasm(page);
  await page.goto('en/how-raft-works/');
  const figure = page.locator('[data-film=copies]');
  await figure.getByRole('button', { name: '1 copy' }).press('Enter');
  await expect(figure.getByRole('button', { name: 'Crash A' })).toBeFocused();
  await figure.getByRole('slider').press('ArrowRight');
  await expect(figure.getByRole('status')).toContainText('The sword is gone.');
  await expect(figure.locator('.film-picture .client.harmed')).toHaveCount(1);
  release();
  expect(await accessibilityFaults(page, { exclude: 'svg' })).toEqual([]);
  await figure.getByRole('link', { name: 'Open in the sandbox' }).click();
  await expect(new Playground(page).servers('down').first()).toBeVisible();
});

test('without its films, a figure lists its captions', async ({ page }) => {
  await page.route(/films-en\.json/, route => route.fulfill({ contentType: 'application/json', body: '' }));
  await page.goto('en/how-raft-works/');
  await expect(page.getByText('The sword is gone.').first()).toBeVisible();
});

test('the single file has the films, and paper gets every caption', async ({ page, browserName }) => {
  await page.goto('playground.html?page=ko/how-raft-works/');
  await expect(page.locator('[data-film=opening] .film-picture .strip .tile').first()).toBeVisible();
  test.skip(browserName === 'firefox', 'Playwright cannot emulate paper in Firefox');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.key-picture svg').first()).toBeVisible();
  await expect(page.locator('.film li span').last()).toBeVisible();
});
