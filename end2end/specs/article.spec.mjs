// The article "How Raft works". The site generator's tests check the runs of its figures.
import AxeBuilder from '@axe-core/playwright';
import { Playground, overflow } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

/** Runs in the page. Presses Next to the end of a figure, and returns what is wrong with its steps. */
async function faultsOf(figure) {
  const [faults, height, next] = [[], figure.offsetHeight, figure.querySelector('button:last-child')];
  const least = figure.dataset.topic === 'log-repair' ? 12 : 14;
  for (const step of figure.querySelectorAll('li')) {
    const sizes = [...figure.querySelectorAll('.step-picture text')].map(text => {
      const { a, b } = text.getScreenCTM();
      return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
    });
    if (Math.min(...sizes) < least - 0.1) faults.push(`small type: ${step.textContent}`);
    if (figure.offsetHeight !== height) faults.push(`another height: ${step.textContent}`);
    if (figure.querySelector('li:last-child').getBoundingClientRect().bottom > next.getBoundingClientRect().top) faults.push(`too long: ${step.textContent}`);
    next.click();
    await new Promise(done => setTimeout(done));
  }
  return faults;
}

for (const lang of ['en', 'ko']) {
  for (const [width, height] of [[1280, 680], [390, 664]]) {
    test(`every step is legible and keeps the height of its figure (${lang}, ${width})`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.goto(`${lang}/how-raft-works/`);
      await expect(page.locator('.step-picture svg')).toHaveCount(14);
      for (const figure of await page.locator('[data-topic]').all()) expect.soft(await figure.evaluate(faultsOf)).toEqual([]);
      expect(await overflow(page)).toBeLessThanOrEqual(0);
    });
  }
}

test('the keyboard steps through a figure without wasm, and opens its run', { tag: '@core' }, async ({ page }) => {
  const requested = [];
  page.on('request', request => requested.push(request.url()));
  await page.goto('en/how-raft-works/');
  const figure = page.locator('[data-topic=election]');
  await figure.getByRole('button', { name: 'Next' }).press('Enter');
  await figure.getByRole('slider').press('End');
  await expect(figure.getByRole('status')).toContainText('B leads term 2.');
  await expect(figure.locator('.step-picture .server.leader').first()).toContainText('B');
  expect(requested.filter(url => url.includes('.wasm'))).toEqual([]);
  expect((await new AxeBuilder({ page }).exclude('svg').analyze()).violations.map(({ id }) => id)).toEqual([]);
  await figure.getByRole('link', { name: 'Run it live' }).click();
  await expect(new Playground(page).servers('down')).toHaveCount(1);
});

test('the single file has the pictures, and paper gets every step', async ({ page, browserName }) => {
  await page.goto('playground.html?page=ko/how-raft-works/');
  await expect(page.locator('.step-picture svg').first()).toBeVisible();
  test.skip(browserName === 'firefox', 'Playwright cannot emulate paper in Firefox');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.key-picture svg').first()).toBeVisible();
  await expect(page.locator('[data-topic] li span').last()).toBeVisible();
});
