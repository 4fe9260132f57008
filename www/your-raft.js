// The page for somebody's own Raft: takes the files that its servers wrote, and copies the lines that
// write them.
(() => {
  'use strict';
  /** In the site as one file this page may come later, so nothing is looked up before it is needed. */
  const isHere = () => document.documentElement.dataset.page === 'recording';

  addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (button?.id === 'example') open([]);
    if (button?.id === 'language') turn(button);
    if (button?.id === 'copy-lines') copy(button);
  });
  addEventListener('change', event => {
    if (event.target instanceof HTMLInputElement && event.target.id === 'files' && event.target.files?.length) {
      open([...event.target.files]);
      event.target.value = ''; // so that the same file can be chosen again
    }
  });
  addEventListener('dragover', event => { if (isHere()) event.preventDefault(); });
  addEventListener('drop', event => {
    if (!isHere()) return;
    event.preventDefault();
    // Text and links can be dropped too.
    if (event.dataTransfer?.files.length) open([...event.dataTransfer.files]);
  });

  /**
   * Gives the files to `launch.js`. Without any, the program plays its example.
   * @param {File[]} files
   */
  function open(files) {
    document.dispatchEvent(new CustomEvent('recorded', { detail: files }));
  }

  /** @returns {HTMLElement[]} */
  function snippets() {
    return [...document.querySelectorAll('pre[data-language]')].filter(one => one instanceof HTMLElement);
  }

  /**
   * Shows the lines for the next language.
   * @param {HTMLElement} word
   */
  function turn(word) {
    const all = snippets();
    const next = (all.findIndex(one => !one.hidden) + 1) % all.length;
    all.forEach((one, nth) => { one.hidden = nth !== next; });
    word.textContent = all[next].dataset.language ?? '';
  }

  /** @param {HTMLElement} button */
  async function copy(button) {
    const lines = snippets().find(one => !one.hidden);
    const name = button.textContent;
    try {
      await navigator.clipboard.writeText(lines?.textContent ?? '');
      button.textContent = button.dataset.copied ?? name;
      setTimeout(() => { button.textContent = name; }, 2_000);
    } catch {
      // Without permission, the visitor copies what is selected.
      if (lines) getSelection()?.selectAllChildren(lines);
    }
  }
})();
