// The pages for lecturers: copies the code of a slide or a question, or the link to homework.
(() => {
  'use strict';
  const html = document.documentElement;

  // In the site as one file these pages may come later, so nothing is looked up before it is needed.
  addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('main.text button') : null;
    if (!(button instanceof HTMLButtonElement)) return;
    if (button.matches('.copy')) copy(button);
    if (button.id === 'copy-homework') copyHomework(button);
  });

  /**
   * The page of a lesson, without parameters.
   * @param {string} lesson
   */
  function pageOf(lesson) {
    const path = `${html.lang}/${lesson}/`;
    if (!('single' in html.dataset)) return new URL(`../${lesson}/`, location.href).href;
    return html.dataset.site ? `${html.dataset.site}/${path}` : `playground.html?page=${path}`;
  }

  /**
   * Copies a slide in the form that the chosen program takes.
   * @param {HTMLButtonElement} button
   */
  async function copy(button) {
    const card = button.closest('li');
    const [link, program] = [card?.querySelector('h2 a'), document.querySelector('.program :checked')];
    if (!card || !link || !(program instanceof HTMLOptionElement)) return;
    const [, name, query] = /^\.\.\/(.+?)\/\?(?:embed=1&)?(.*)/.exec(link.getAttribute('href') ?? '') ?? [];
    const page = pageOf(name);
    const theme = document.querySelector('#slide-theme :checked')?.getAttribute('value');
    // A single file without a public address has no script to load.
    const isFile = page.includes('?');
    /** @type {Record<string, string>} */
    const values = {
      'PAGE?embed=1': `${page}${isFile ? '&' : '?'}embed=1&theme=${theme}&${query}`,
      '#poster=POSTER': card.dataset.poster ?? '',
      SCRIPT: isFile ? '' : new URL('../../embed.js', page).href,
      PRESSES: card.dataset.presses ?? '',
      TITLE: link.textContent ?? '',
    };
    const code = program.dataset[isFile || document.querySelector('#plain-code:checked') ? 'plain' : 'code'] ?? '';
    const write = program.value === 'address' ? String : escaped;
    await copyText(code.replace(/PAGE\?embed=1|#poster=POSTER|SCRIPT|PRESSES|TITLE/g, name => write(values[name])));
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
    const page = pageOf('write');
    const tasks = `task=${names.filter(String).join(',')}`;
    await copyText(page + (page.includes('?') ? '&' : '?') + tasks);
    sayCopied(button);
  }

  /**
   * Says for a moment that it has worked.
   * @param {HTMLButtonElement} button
   */
  function sayCopied(button) {
    const name = button.textContent;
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
