// The visitor's theme is remembered on every page. A frame follows only its URL and its host.
import { SITE } from '../support/addresses.mjs';
import { Host } from '../support/host.mjs';
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

/** @param {import('@playwright/test').Page | import('@playwright/test').Frame} page */
async function choose(page, theme) {
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('combobox', { name: 'Theme' }).selectOption(theme);
}

test('a chosen theme is on every page before its body, and in other tabs', async ({ page, context }) => {
  const other = await context.newPage();
  await other.goto('en/glossary/');
  await Playground.open(page, 'en/sandbox/');
  await choose(page, 'dark');
  await expect(other.locator('html')).toHaveAttribute('data-theme', 'dark');

  await page.addInitScript(() => new MutationObserver(() => {
    if (document.body) window.firstTheme ??= document.documentElement.dataset.theme ?? 'auto';
  }).observe(document, { childList: true, subtree: true }));
  for (const path of ['', 'ko/heartbeat/', 'en/lecturers/', 'playground.html?page=en/glossary/']) {
    await page.goto(path);
    expect(await page.evaluate(() => window.firstTheme), path).toBe('dark');
  }
});

test('a theme in the URL wins until the visitor chooses another there', async ({ page }) => {
  await Playground.open(page, 'en/sandbox/');
  await choose(page, 'dark');
  await Playground.open(page, 'en/sandbox/', { theme: 'light' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await choose(page, 'contrast');
  await page.locator('a.language').click();
  await expect(page.locator('html[lang=ko]')).toHaveAttribute('data-theme', 'contrast');
});

test('a frame neither takes nor changes the remembered theme', async ({ page }) => {
  await Playground.open(page, 'en/sandbox/');
  await choose(page, 'dark');
  const host = await Host.ready(page, 'en/sandbox/', {}, new URL('/end2end/hosts/', SITE).href);
  await expect(host.frame.locator('html')).not.toHaveAttribute('data-theme');
  await host.ask('theme', { value: 'projector' });
  await choose(host.frame, 'contrast');
  await page.goto('en/glossary/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});
