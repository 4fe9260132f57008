// Saved runs and scripts that the page refuses.
import { dropFile } from '../support/drop.mjs';
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

test('a refusal names the file, and a long run opens on request', { tag: '@core' }, async ({ page }) => {
  await page.goto('en/sandbox/?seed=7');
  await new Playground(page).ready();
  const notice = page.locator('.notice');
  const openAnyway = notice.getByRole('button', { name: 'Open anyway' });

  await dropFile(page, 'video.mp4', 'x'.repeat(1_000_001));
  await expect(notice).toContainText(/^video\.mp4: .* 1 MB/);
  await expect(openAnyway).toBeHidden();

  await dropFile(page, 'night.txt', 'world servers=1\ncrash server=A\npass ms=43200001\n');
  await expect(notice).toContainText(/^night\.txt: .* 12 simulated hours/);
  await openAnyway.click();
  await expect(notice).toHaveText('');
  await expect(page.getByRole('button', { name: /Server B/ })).toHaveCount(0);
});
