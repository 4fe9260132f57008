// Reads and drives the shell of a lecture.
import { expect } from '@playwright/test';

/** The frame of the slide on the screen. */
export const slideOf = page => page.frameLocator('iframe[data-place=shown]');

export const position = page => page.locator('#lecture-position');
export const doneDots = page => slideOf(page).locator('.presses .done');
export const notice = page => page.locator('.lecture-notice');

/** Waits until the slide on the screen has its app. */
export const slideReady = page => slideOf(page).locator('html[data-ready]').waitFor({ state: 'attached' });

/** Waits until the lecture needs the network no more. */
export const downloaded = page => page.locator('html[data-downloaded]').waitFor({ state: 'attached' });

export const expectStep = (page, step) => expect(slideOf(page).locator('html')).toHaveAttribute('data-step', step);

export async function press(page, key, times = 1) {
  for (let count = 0; count < times; count++) await page.keyboard.press(key);
}

export async function jumpTo(page, title) {
  await page.locator('#lecture-slides').click();
  await page.getByRole('navigation').getByRole('button', { name: title }).click();
}
