// The homework page: remembers the ticked tasks, and copies the link to them.
/* global site */
(() => {
  'use strict';

  /** The key in `localStorage` of the latest ticks. They apply if the URL has none. */
  const TASKS = 'playground.homework-tasks';

  addEventListener('click', ({ target }) => {
    const button = target instanceof Element && target.closest('#copy-homework');
    if (button instanceof HTMLButtonElement) copyHomework(button);
  });
  addEventListener('change', ({ target }) => {
    if (target instanceof Element && target.closest('.functions')) rememberTasks();
  });
  addEventListener('DOMContentLoaded', async () => {
    // The single file unpacks its page after this event.
    await /** @type {any} */ (window).playground?.parsed;
    if (!document.querySelector('.homework')) return;
    document.querySelector('.homework .local-link')?.toggleAttribute('hidden', site.hasPublicAddress());
    restoreTasks();
  });

  function boxes() {
    return [.../** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('.functions input'))];
  }

  /** The names of the ticked tasks, separated by commas. */
  function tickedTasks() {
    return boxes().filter(box => box.checked).map(box => box.value).join(',');
  }

  function restoreTasks() {
    const tasks = new URLSearchParams(location.search).get('task') ?? storedTasks();
    if (tasks === null) return;
    for (const box of boxes()) box.checked = tasks.split(',').includes(box.value);
    showTasks();
  }

  function storedTasks() {
    try {
      return localStorage.getItem(TASKS);
    } catch {
      return null;
    }
  }

  function rememberTasks() {
    showTasks();
    const url = new URL(location.href);
    url.searchParams.set('task', tickedTasks());
    // A sandboxed frame may not change its URL.
    if (window.origin !== 'null') history.replaceState(history.state, '', url);
    try {
      localStorage.setItem(TASKS, tickedTasks());
    } catch {
      // The URL has the ticks too.
    }
  }

  /** Updates the controls that depend on the ticks. */
  function showTasks() {
    const tasks = tickedTasks();
    document.getElementById('copy-homework')?.setAttribute('aria-disabled', String(!tasks));
    const language = document.querySelector('a.language');
    language?.setAttribute('href', `${language.getAttribute('href')?.split('?')[0]}?task=${tasks}`);
  }

  /**
   * Copies the page with the chosen tasks.
   * @param {HTMLButtonElement} button
   */
  async function copyHomework(button) {
    if (!tickedTasks()) return; // the page would show all tasks, with their answers
    rememberTasks();
    const page = site.link('write/');
    await copyText(`${page}${page.includes('?') ? '&' : '?'}task=${tickedTasks()}`);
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
