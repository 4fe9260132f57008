// The pages for lecturers: copies the code of a slide or the link to homework, and assembles slides into a lecture.
(() => {
  'use strict';
  const html = document.documentElement;

  /** The key in `localStorage` of the lecturer's own slides: a JSON list of `{ item, title }`. */
  const OWN_SLIDES = 'playground.own-slides';

  // In the site as one file these pages may come later, so nothing is looked up before it is needed.
  addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('main.text button') : null;
    if (!(button instanceof HTMLButtonElement)) return;
    if (button.matches('.copy')) copy(button);
    if (button.matches('.remove')) removeOwnSlide(button);
    if (button.dataset.lecture) choose(button.dataset.lecture.split(' '));
    if (button.id === 'save-lecture') save(button);
    if (button.id === 'print-lecture') print();
    if (button.id === 'copy-homework') copyHomework(button);
  });
  addEventListener('change', event => {
    if (event.target instanceof HTMLInputElement && event.target.closest('.shelf')) show();
  });
  addEventListener('load', () => {
    showOwnSlides();
    show();
  });

  /** @typedef {{ item: string, title: string }} OwnSlide */

  /** @returns {OwnSlide[]} */
  function storedSlides() {
    try {
      return [...JSON.parse(localStorage.getItem(OWN_SLIDES) ?? '[]')].filter(slide => isRun(slide?.item));
    } catch {
      return [];
    }
  }

  /** @param {OwnSlide[]} slides */
  function storeSlides(slides) {
    try {
      localStorage.setItem(OWN_SLIDES, JSON.stringify(slides));
    } catch {
      // Without storage, the page still has the slide in its URL.
    }
  }

  /** @param {unknown} item */
  function isRun(item) {
    return typeof item === 'string' && /^\d+\.[\w-]+\.\w+\.\.[\w-]+$/.test(item);
  }

  /** Adds the slide that "Make a slide" has put into the URL to the stored ones, and gives each a card. */
  function showOwnSlides() {
    const template = document.getElementById('own-slide');
    if (!(template instanceof HTMLTemplateElement)) return;
    const query = new URLSearchParams(location.search);
    const [added, slides] = [query.get('slide') ?? '', storedSlides()];
    if (isRun(added) && slides.every(({ item }) => item !== added)) {
      slides.push({ item: added, title: query.get('title') ?? '' });
      storeSlides(slides);
    }
    for (const { item, title } of slides) {
      const card = /** @type {DocumentFragment} */ (template.content.cloneNode(true));
      const about = /** @type {HTMLElement} */ (card.querySelector('.about'));
      about.textContent = about.dataset.says?.replace('{count}', slideOf(item).values.presses) ?? '';
      Object.assign(card.querySelector('a') ?? {}, { textContent: title, href: `../sandbox/?${slideOf(item).parameters}` });
      Object.assign(card.querySelector('input') ?? {}, { value: item, checked: true });
      document.querySelector('.shelf.own')?.append(card);
    }
  }

  /** @param {HTMLButtonElement} button */
  function removeOwnSlide(button) {
    const card = button.closest('li');
    storeSlides(storedSlides().filter(({ item }) => item !== card?.querySelector('input')?.value));
    card?.remove();
    // A reload must not add it again.
    const url = new URL(location.href);
    ['slide', 'title'].forEach(name => url.searchParams.delete(name));
    history.replaceState(null, '', url);
    show();
  }

  /**
   * Reads an item of the parameter `deck`: a lesson's name, or `<presses>.<share string>.<stride>.<topic>.<panels>`.
   * @param {string} item
   * @returns {{ page: string, parameters: string, values: Record<string, string> }}
   */
  function slideOf(item) {
    const [presses, s, stride, topic, panels] = item.split('.');
    if (!s) return { page: item, parameters: 'ask=1', values: {} };
    const values = { presses, stride, ...topic && { topic }, panels, s };
    return { page: 'sandbox', parameters: `embed=1&present=1&view=raft&${new URLSearchParams(values)}`, values };
  }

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
    const program = button.closest('.errand')?.querySelector('select');
    if (!card || !program) return;
    const title = card.querySelector('h2')?.textContent ?? '';
    if (program.value === 'office') {
      await copyPicture(imageUrl(card), `${card.id}.png`);
    } else {
      const isCode = program.value !== 'address';
      const slide = slideOf(card.querySelector('input')?.value ?? '');
      const [page, and] = [pageOf(slide.page), isCode ? '&amp;' : '&'];
      const text = (program.selectedOptions[0].dataset.code ?? '')
        .replaceAll('PAGE?', () => page + (page.includes('?') ? and : '?'))
        .replaceAll('TITLE', () => escaped(title))
        .replaceAll(/(\w+)=VALUE/g, (_, name) => `${name}=${slide.values[name]}`);
      await copyText(text);
    }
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

  /**
   * The card's question as an SVG image. An image cannot use the page's style sheet, so it gets a copy.
   * @param {HTMLElement} card
   */
  function imageUrl(card) {
    const image = /** @type {SVGElement} */ (card.querySelector('.slide-image > svg'));
    const rules = [...document.styleSheets].flatMap(sheet => [...sheet.cssRules]).map(rule => rule.cssText);
    const svg = new XMLSerializer().serializeToString(image)
      .replace(/<\/svg>$/, end => `<style>${escaped(rules.join('\n'))}</style>${end}`);
    return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  }

  /**
   * Where the clipboard takes no pictures, the browser saves it instead.
   * @param {string} address
   * @param {string} name
   */
  async function copyPicture(address, name) {
    const picture = drawn(address);
    try {
      // Safari wants the promise, not the picture.
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': picture })]);
    } catch {
      download(await picture, name);
    }
  }

  /**
   * @param {string} address
   * @returns {Promise<Blob>}
   */
  async function drawn(address) {
    const image = Object.assign(new Image(), { src: address });
    await image.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: 1920, height: 1080 });
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return new Promise((resolve, reject) => {
      canvas.toBlob(blob => blob ? resolve(blob) : reject(new Error('no picture')));
    });
  }

  /**
   * @param {Blob} blob
   * @param {string} name
   */
  function download(blob, name) {
    const href = URL.createObjectURL(blob);
    Object.assign(document.createElement('a'), { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  }

  /** @returns {HTMLInputElement[]} */
  function boxes() {
    return [...document.querySelectorAll('.shelf input')]
      .filter(box => box instanceof HTMLInputElement);
  }

  /**
   * Chooses a ready lecture. The lecturer's own slides stay as they are.
   * @param {string[]} items
   */
  function choose(items) {
    for (const box of boxes().filter(box => !box.closest('.own'))) box.checked = items.includes(box.value);
    show();
  }

  /** The chosen slides, in the order of the shelf. */
  function chosen() {
    return boxes().filter(box => box.checked).map(box => box.value);
  }

  /**
   * The parameters of a lecture. They open its first slide, and list all slides.
   * @param {string[]} items
   */
  function parameters(items) {
    return `${slideOf(items[0] ?? '').parameters}&deck=${items.join(',')}`;
  }

  /** Says how long the lecture is, and lets it begin. */
  function show() {
    const lessons = chosen();
    const says = /** @type {HTMLOutputElement | null} */ (document.querySelector('.lecture output'));
    if (!says) return;
    const minutes = lessons.map(name => Number(document.getElementById(name)?.dataset.minutes)).filter(Boolean);
    const slides = lessons.length - minutes.length;
    says.value = [
      slides && says.dataset.slides?.replace('{count}', String(slides)),
      minutes.length && says.dataset.questions?.replace('{count}', String(minutes.length))
        .replace('{minutes}', String(minutes.reduce((sum, next) => sum + next, 0))),
    ].filter(Boolean).join(' + ');
    says.closest('section')?.classList.toggle('ready', lessons.length > 0);
    says.closest('section')?.classList.toggle('has-questions', minutes.length > 0);
    document.getElementById('play-lecture')
      ?.setAttribute('href', `../${slideOf(lessons[0] ?? '').page}/?${parameters(lessons)}`);
  }

  /**
   * The site as one file, without the pages that the lecture does not need.
   * @param {HTMLButtonElement} button
   */
  async function save(button) {
    const lessons = chosen();
    const answer = await fetch(`${html.dataset.root}playground.html`).catch(() => null);
    if (!answer?.ok) {
      button.textContent = button.dataset.missing ?? '';
      return;
    }
    const wanted = [...lessons.map(item => slideOf(item).page), 'lecturers'].map(name => `${html.lang}/${name}/`);
    const start = `?page=${wanted[0]}&${parameters(lessons)}`;
    const file = (await answer.text())
      .replace(/<template data-path="([\w/-]+)"[^]*?<\/template>\n/g,
        (page, path) => wanted.includes(path) ? page : '')
      .replace('<html ', () => `<html data-start="${escaped(start)}" `);
    download(new Blob([file], { type: 'text/html' }), 'lecture.html');
  }
})();
