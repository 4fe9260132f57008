// Typical wrong answers, typed in: the headline says what has happened to people. This takes some minutes, so only
// `cargo xtask test --all` does it.
import { readFileSync } from 'node:fs';
import { test, expect } from '../support/test.mjs';

const table = readFileSync(new URL('../../crates/dsl/tests/decisions.toml', import.meta.url), 'utf8');

/** The headlines whose harm shows on a customer, and the customer in the picture who fits each. */
const SEEN = {
  'A confirmed purchase is lost.': '.client.harmed',
  'The servers cannot commit anything.': '.client.shocked',
  'The shop is slower.': '.client.waiting',
  'One request was applied twice.': '.client.harmed',
};

/** The editor must not stop at these violations, but go on to the harm that follows from them. */
const ONLY_CAUSES = ['leader-appends-only', 'leader-lacks-entry', 'index-committed-twice', 'servers-keep-committed', 'lease-is-exclusive'];

const invariants = readFileSync(new URL('../../locales/en/invariants.toml', import.meta.url), 'utf8');
const violations = [...invariants.split('[violation]')[1].split('[violation-detail]')[0].matchAll(/^(\S+) = "(.*)"$/gm)];
const headlines = violations.filter(([, clause]) => !ONLY_CAUSES.includes(clause)).map(([, , headline]) => headline);

/** The headline about the first code of a task. */
const words = readFileSync(new URL('../../locales/en/write.toml', import.meta.url), 'utf8').split('[write.starter-failure]')[1];
const first = name => new RegExp(`^${name} = "(.*)"$`, 'm').exec(words)[1];

for (const part of table.split('[[function]]').slice(1)) {
  const name = /^name = "(\w+)"/m.exec(part)[1];
  const wrong = part.split('[[function.wrong]]').slice(1).filter(answer => !answer.includes('harmless'));
  test(`wrong answers to ${name}`, async ({ page }) => {
    test.skip(!process.env.ALL, 'only with --all');
    test.slow();
    await page.goto(`en/write/#${name}`);
    for (const answer of wrong) {
      const body = /^code = '.*?\{ (.*) \}'$/m.exec(answer)[1];
      await page.getByRole('textbox', { name: 'Your code' }).fill(body);
      await page.locator('#run-tests').click();
      await expect(page.locator('.editor.violated'), body).toBeVisible();
      const said = await page.locator('#lesson h1').innerText();
      expect([first(name), ...headlines], body).toContain(said);
      // The picture opens at the wrong decision. The harm is at the last stop.
      await page.locator('.stops button').last().click();
      await expect(page.locator(`.shop ${SEEN[said] ?? '.client'}`).first(), `${body}: ${said}`).toBeVisible();
      if (await page.locator('.stops').getByText('not accepted').count()) await expect(page.getByText('still queued')).toHaveCount(0);
      // A change that helps leads out of this run.
      await page.reload();
    }
  });
}
