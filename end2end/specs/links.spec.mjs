// The ways between the pages, as a learner follows them.
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

test('"Step by step" leads to an animation, which stops at its last press and leads to the next and to the list', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('en/glossary/');
  await page.getByRole('button', { name: 'More on Raft' }).click();
  await page.getByRole('link', { name: /^Step by step/ }).click();
  await expect(page.locator('.animations a')).toHaveCount(24);
  await page.getByRole('link', { name: 'An election', exact: true }).click();
  await new Playground(page).ready();
  await expect(page.locator('#button-crash-leader')).toBeHidden();

  const forward = page.getByRole('button', { name: 'Step forward' });
  for (let press = 0; press < 6; press++) await forward.click();
  await expect(forward).toBeDisabled();
  await expect(page.locator('.presses .done')).toHaveCount(6);
  for (const key of ['ArrowRight', 'c', 'ArrowLeft']) await page.keyboard.press(key);
  await expect(page.locator('.presses .done')).toHaveCount(5);

  await forward.click();
  await page.getByRole('link', { name: 'Next: A split vote' }).click();
  await expect(page.getByRole('img', { name: /^A split vote/ })).toBeVisible();
  await new Playground(page).ready();
  while (await forward.isEnabled()) await page.keyboard.press('ArrowRight');
  await page.getByRole('link', { name: 'All animations' }).click();
  await expect(page.getByRole('heading', { name: 'Step by step' })).toBeInViewport({ ratio: 1 });
});

test('the page of an animation keeps its height, so that "Step forward" stays under the pointer', async ({ page }) => {
  await page.goto('en/how-raft-works/');
  await page.getByRole('link', { name: 'An expired session', exact: true }).click();
  await new Playground(page).ready();
  const heights = await page.evaluateHandle(() => {
    const heights = new Set();
    const measure = () => heights.add(document.documentElement.scrollHeight);
    new MutationObserver(measure).observe(document.body, { subtree: true, attributes: true });
    return heights;
  });
  for (let press = 1; press <= 4; press++) {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.presses .done')).toHaveCount(press);
  }
  expect(await heights.evaluate(heights => [...heights])).toHaveLength(1);
});

test('Back leaves a comparison for the page that has linked to it', async ({ page }) => {
  await page.goto('en/how-raft-works/');
  const link = page.locator('a[href*="votes:many"]');
  await link.click();
  await expect(page.locator('.ways-on .onward:visible')).toHaveText('To the rules');
  await page.goBack();
  await expect(link).toBeInViewport();
});
