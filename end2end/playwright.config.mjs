// The browser tests of the site in dist/. `cargo xtask test` runs them. To run them by hand, use
// `cargo xtask dist` and then, in this folder, `npx playwright test`.
//
// CHROME   the Chromium or Chrome to use, if not Playwright's own
// PORT     another port, if somebody else tests on this machine
// RELEASE  with any value, adds the tests that need a release build
// ALL      with any value, adds the tests outside the sample, and Firefox, which FIREFOX may name
import { defineConfig } from '@playwright/test';
import { PORT, SITE } from './support/addresses.mjs';

const isOnGitHub = Boolean(process.env.GITHUB_ACTIONS);

const chromium = {
  name: 'chromium',
  use: {
    browserName: 'chromium',
    launchOptions: { executablePath: process.env.CHROME },
  },
};
const firefox = {
  name: 'firefox',
  use: {
    browserName: 'firefox',
    channel: 'moz-firefox',
    launchOptions: {
      executablePath: process.env.FIREFOX,
      firefoxUserPrefs: {
        // Playwright's clicks do not reach frames that run in a process of their own.
        'fission.webContentIsolationStrategy': 0,
        // Playwright waits in vain for a page from the back-forward cache to load. In Chromium, it turns that cache off itself.
        'browser.sessionhistory.max_total_viewers': 0,
        // As on a phone, scrollbars take no room.
        'ui.useOverlayScrollbars': 1,
        // Without a window, Firefox reports no mouse. These two bits stand for a fine pointer that can hover.
        'ui.primaryPointerCapabilities': 2 | 4,
        'ui.allPointerCapabilities': 2 | 4,
      },
    },
  },
};

export default defineConfig({
  testDir: 'specs',
  outputDir: 'test-results',
  // Far more than a test needs, so that a busy machine is no reason to fail. A search that finds nothing is slow
  // in a development build.
  timeout: 240_000,
  expect: { timeout: 90_000 },
  // A test often waits for an animation, so two workers would leave two cores idle for a third of the time.
  workers: 4,
  fullyParallel: true,
  forbidOnly: true,
  // There, one flaky test must not keep the site from being published. It is reported, and leaves its screenshots.
  retries: isOnGitHub ? 1 : 0,
  reporter: isOnGitHub ? [['list'], ['github']] : 'list',
  use: { baseURL: SITE, screenshot: 'only-on-failure', viewport: { width: 1280, height: 800 } },
  projects: process.env.ALL ? [chromium, firefox] : [chromium],
  webServer: {
    command: `npx sirv .. --dev --cors --quiet --host 127.0.0.1 --port ${PORT}`,
    url: `${SITE}robots.txt`,
  },
});
