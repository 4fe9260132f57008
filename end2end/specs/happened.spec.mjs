// "It really happened": incidents that can be played, and pages for common mistakes.
import { accessibilityFaults } from '../support/axe.mjs';
import { sampleFirst } from '../support/sample.mjs';
import { test, expect } from '../support/test.mjs';

for (const [lang, begin, lost, kept] of sampleFirst([
  ['en', 'Pull A’s cable', /confirmed purchase was lost/, /Cheolsu has the sword/],
  ['ko', 'A의 랜선 뽑기', /구매가 사라졌습니다/, /검을 받았습니다/],
])) {
  test(`an incident is told, and ends well with the right rule (${lang})`, async ({ page }) => {
    await page.goto(`${lang}/happened/`);
    const link = page.getByRole('link', { name: /Confirmed by one server|혼자 응답하고/ });
    await page.goto(`${await link.evaluate(({ href }) => href)}?speed=4`);
    // Later lines replace this one, so the page watches for it from the start.
    const isTold = page.locator('body').evaluate(body => new Promise(resolve => {
      new MutationObserver(() => /is cut off|고립됩니다/.test(body.querySelector('.episode')?.textContent) && resolve())
        .observe(body, { childList: true, characterData: true, subtree: true });
    }));
    await page.getByRole('button', { name: begin }).click();
    const heading = page.getByRole('heading', { level: 1 });
    await expect(page.locator('.kicker')).toContainText('MongoDB');
    await isTold;
    await expect(heading).toHaveText(lost);
    await page.locator('#switch').click();
    await expect(heading).toHaveText(kept);
  });
}

test('the page of a bug plays a run with that bug', async ({ page }) => {
  await page.goto('en/happened/');
  expect(await accessibilityFaults(page)).toEqual([]);
  await page.getByRole('link', { name: 'Elections never end' }).click();
  await page.getByRole('link', { name: 'Watch it happen' }).click();
  const back = page.getByRole('button', { name: 'To the rules' });
  await expect(back, 'found and played at once').toBeVisible();
});
