// Startup must not depend on the order of events, which differs between browsers and servers.
import { Playground } from '../support/page.mjs';
import { openEveryWay, saveLecture } from '../support/starting.mjs';
import { test } from '../support/test.mjs';

test('the site, the single file and a saved lecture start from any server and from the disk', async ({ page, allowed }) => {
  test.skip(!process.env.ALL, 'it matters most in Firefox');
  allowed.push(/^request: (file:|http:\/\/127\.0\.0\.1:)/);
  await page.goto('en/lecturers/');
  await openEveryWay(await page.evaluate(saveLecture), test.info().outputPath(), url => test.step(url, async () => {
    await page.goto(url);
    await new Playground(page).ready();
    await page.goto('about:blank');
  }));
});
