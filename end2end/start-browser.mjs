// Starts and closes the Chromium that the argument names, or else Playwright's own, for `xtask/src/browsers.rs`.
import { chromium } from '@playwright/test';

try {
  const browser = await chromium.launch({ executablePath: process.argv[2], timeout: 30_000 });
  await browser.close();
} catch (error) {
  // The rest is the browser's whole command line and log.
  const lines = String(error).split('\n');
  console.error(lines.find(line => line.includes('shared libraries')) ?? lines[0]);
  process.exitCode = 1;
}
