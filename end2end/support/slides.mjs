// Copies slides from the lecturers' page, and pastes them into a reveal.js deck on another origin.
import { HOSTS } from './addresses.mjs';

/**
 * Runs in the lecturers' page, and returns what "Copy code" copies on these cards. Only Chromium lets a test read
 * the clipboard.
 * @param {string[]} ids
 */
export function copyCode(ids) {
  let code = '';
  navigator.clipboard.writeText = async text => { code += text; };
  for (const id of ids) /** @type {HTMLElement} */ (document.querySelector(`#${id} .copy`)).click();
  return code;
}

/** @param {string} code */
export function deckWith(code) {
  return `${HOSTS}pasted.html?${new URLSearchParams({ code })}`;
}

/** Runs in the deck. Returns the heading of the current slide, or the press that its frame has confirmed. */
export function shownInDeck() {
  const slide = document.querySelector('section.present');
  return slide?.querySelector('h2')?.textContent ?? slide?.querySelector('consensus-slide')?.shadowRoot?.querySelector('iframe')?.dataset.shown;
}
