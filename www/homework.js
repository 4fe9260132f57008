// The homework page: copies the link to the chosen tasks.
/* global site */
(() => {
  'use strict';

  addEventListener('click', ({ target }) => {
    const button = target instanceof Element && target.closest('#copy-homework');
    if (button instanceof HTMLButtonElement) copyHomework(button);
  });
  addEventListener('DOMContentLoaded', async () => {
    // The single file unpacks its page after this event.
    await /** @type {any} */ (window).playground?.parsed;
    document.querySelector('.homework .local-link')?.toggleAttribute('hidden', site.hasPublicAddress());
  });

  /**
   * Copies the page with the chosen tasks.
   * @param {HTMLButtonElement} button
   */
  async function copyHomework(button) {
    const boxes = [...document.querySelectorAll('.functions input')];
    const names = boxes.map(box => box instanceof HTMLInputElement && box.checked ? box.value : '');
    if (!names.some(String)) return; // the page would show all tasks, with their answers
    const page = site.link('write/');
    const tasks = `task=${names.filter(String).join(',')}`;
    await copyText(page + (page.includes('?') ? '&' : '?') + tasks);
    sayCopied(button);
  }

  /**
   * Says for a moment that it has worked.
   * @param {HTMLButtonElement} button
   */
  function sayCopied(button) {
    const name = button.dataset.name ??= button.textContent;
    button.textContent = button.dataset.copied ?? name;
    setTimeout(() => { button.textContent = name; }, 2_000);
  }

  /** @param {string} text */
  async function copyText(text) {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      // Without permission, the visitor copies it by hand.
      prompt('', text);
    }
  }
})();
