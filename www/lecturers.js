// The pages for lecturers: copies the code of a slide or a question, or the link to homework.
/* global site */
(() => {
  'use strict';

  // In the site as one file these pages may come later, so nothing is looked up before it is needed.
  addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('main.text button') : null;
    if (!(button instanceof HTMLButtonElement)) return;
    if (button.matches('.copy')) copy(button);
    if (button.id === 'copy-homework') copyHomework(button);
  });
  // The single file unpacks its page after this event.
  addEventListener('DOMContentLoaded', () => /** @type {any} */ (window).playground?.parsed.then(showNeeds));
  for (const event of ['pageshow', 'change']) addEventListener(event, showNeeds);

  /**
   * The chosen program's code with its placeholders, and the URLs of a page for it.
   * @param {string} [page]
   */
  function chosenCode(page) {
    const program = /** @type {HTMLOptionElement | null} */ (document.querySelector('.program :checked'));
    const code = program?.dataset[document.querySelector('#plain-code:checked') ? 'plain' : 'code'] ?? '';
    const isLink = !program || program.value === 'address';
    const folder = program?.dataset.folder ?? '';
    const urls = site.embedding(page, code.includes('SCRIPT'), document.querySelector('#offline-code:checked') !== null, folder);
    return { code, isLink, folder, ...urls, ...isLink && { page: site.link(page), files: [] } };
  }

  /** Says which files the code needs, or that a link works only on this computer. */
  function showNeeds() {
    const { isLink, files, folder } = chosenCode();
    document.querySelector('main.text .local-link')?.toggleAttribute('hidden', !isLink || site.hasPublicAddress());
    document.querySelector('label:has(#offline-code)')?.toggleAttribute('hidden', isLink || !site.isLocalCopy());
    const [text, button] = document.querySelector('.code-for .deck-files')?.children ?? [];
    if (!(text instanceof HTMLElement)) return;
    text.parentElement?.toggleAttribute('hidden', !files.length);
    text.textContent = fill(text.dataset[folder ? 'inPublic' : 'beside'], files.join(', '));
    button.setAttribute('data-files', files.join('/'));
  }

  /**
   * @param {string | undefined} text with one placeholder
   * @param {string} value
   */
  function fill(text, value) {
    return text?.replace(/\{\w+}/, () => value) ?? '';
  }

  /**
   * Copies a slide in the form that the chosen program takes.
   * @param {HTMLButtonElement} button
   */
  async function copy(button) {
    const card = button.closest('li');
    const [link, settings] = [card?.querySelector('h2 a'), document.querySelector('.code-for')];
    if (!card || !link || !(settings instanceof HTMLElement)) return;
    const [, name, query] = /^\.\.\/(.+?\/)\?(?:embed=1&)?(.*)/.exec(link.getAttribute('href') ?? '') ?? [];
    const { code, isLink, page, script, files } = chosenCode(name);
    const theme = document.querySelector('#slide-theme :checked')?.getAttribute('value');
    const { needsFiles, needsSite } = settings.dataset;
    /** @type {Record<string, string>} */
    const values = {
      'PAGE?embed=1': `${page}${page.includes('?') ? '&' : '?'}embed=1&theme=${theme}&${query}`,
      '#poster=POSTER': card.dataset.poster ?? '',
      SCRIPT: script,
      PRESSES: card.dataset.presses ?? '',
      TITLE: link.textContent ?? '',
      NEEDS: files.length ? fill(needsFiles, files.join(', ')) : fill(needsSite, page.split('/')[2]),
    };
    const write = isLink ? String : escaped;
    await copyText(code.replace(/PAGE\?embed=1|#poster=POSTER|SCRIPT|PRESSES|TITLE|NEEDS/g, name => write(values[name])));
    sayCopied(button);
  }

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
  function escaped(text) {
    const names = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
    return text.replace(/[&<>"]/g, letter => names[/** @type {keyof typeof names} */ (letter)]);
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
