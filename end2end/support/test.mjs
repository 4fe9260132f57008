// The `test` of every spec. In every test, the page must not complain: no error in the console, no
// uncaught error, nothing that the content security policy blocked, no request to another site.
import { test as base, expect } from '@playwright/test';
import { HOSTS, SITE } from './addresses.mjs';

const OURS = [SITE, HOSTS].map(address => new URL(address).origin);

export const test = base.extend({
  /** Teach opens with its sections closed. Most tests are about the cards in them. */
  opensSections: [true, { option: true }],
  sections: [async ({ context, opensSections }, use) => {
    const openAll = () => new MutationObserver(() => {
      for (const section of document.querySelectorAll('#lecturers .shelved:not([data-seen])')) Object.assign(section, { open: true }).dataset.seen = '';
    }).observe(document, { childList: true, subtree: true });
    if (opensSections) await context.addInitScript(`if (location.href.includes('lecturers')) (${openAll})()`);
    await use();
  }, { auto: true }],

  /** A test adds the patterns of complaints that it provokes. */
  allowed: [async ({ context }, use) => {
    // Firefox logs a damaged or interrupted download even if the page handles it. One that it does not handle is
    // also reported in other words.
    const allowed = [/^uncaught: Failed to read data from the ReadableStream/];
    const complaints = [];
    context.on('console', message => {
      if (message.type() === 'error') complaints.push(`console: ${message.text()}`);
    });
    context.on('weberror', error => complaints.push(`uncaught: ${error.error()}`));
    context.on('request', request => {
      const { protocol, origin } = new URL(request.url());
      const isOurs = OURS.includes(origin) || ['data:', 'blob:', 'about:'].includes(protocol);
      if (!isOurs) complaints.push(`request: ${request.url()}`);
    });
    await use(allowed);
    const left = complaints.filter(text => !allowed.some(pattern => pattern.test(text)));
    expect(left, 'the page complained').toEqual([]);
  }, { auto: true }],
});

export { expect };
