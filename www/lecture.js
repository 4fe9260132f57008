// The lecture on the lecturers' page: an ordered list of cards, which the browser remembers. Each row of the list
// has its card's id in `data-card`, and `lecture-export.js` reads the lecture from there.
/* global site */
(() => {
  'use strict';

  /** Keys in `localStorage`: a JSON list of `{ item, title, poster }`, and one of the ids of the lecture's cards. */
  const OWN_SLIDES = 'playground.own-slides';
  const LECTURE = 'playground.lecture';

  /** @typedef {{ item: string, title: string, poster?: string }} OwnSlide */

  /** @type {string[]} */
  let lecture = [];

  // In the site as one file the page may come later, so nothing is looked up before it is needed.
  addEventListener('load', async () => {
    await /** @type {any} */ (window).playground?.parsed;
    if (!document.querySelector('.lecture')) return;
    addSlideFromUrl();
    restore();
    // "Add to my lecture" opens another tab.
    addEventListener('storage', restore);
  });
  addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLElement) || !target.closest('.lecture-parts')) return;
    const id = target.closest('.shelf > li')?.id;
    if (id) change(lecture.includes(id) ? without(id) : [...lecture, id]);
    else show();
  });
  addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('.lecture-parts button') : null;
    if (!(button instanceof HTMLElement)) return;
    const item = button.closest('li');
    if (button.dataset.lecture) chooseReadyLecture(button.dataset.lecture.split(' '));
    if (button.matches('.remove')) removeOwnSlide(item?.id ?? '');
    if (button.dataset.move) move(item?.dataset.card ?? '', button.dataset.move);
  });

  /** @type {Record<string, any[]>} Takes the place of a storage that the browser refuses. */
  const unsaved = {};

  /**
   * @param {string} key
   * @returns {any[] | undefined}
   */
  function read(key) {
    try {
      return unsaved[key] ?? [...JSON.parse(localStorage.getItem(key) ?? '')];
    } catch {
      return undefined;
    }
  }

  /**
   * @param {string} key
   * @param {unknown[]} list
   */
  function write(key, list) {
    try {
      localStorage.setItem(key, JSON.stringify(list));
    } catch {
      unsaved[key] = list;
    }
  }

  /** @param {unknown} item */
  function isOwnSlide(item) {
    return typeof item === 'string' && /^\d+\.[\w-]+(\.[^,]*)?$/.test(item);
  }

  /** @returns {OwnSlide[]} */
  function ownSlides() {
    return (read(OWN_SLIDES) ?? []).filter(slide => isOwnSlide(slide?.item));
  }

  /** Until a lecture has been stored, it consists of the own slides. */
  function storedLecture() {
    return read(LECTURE) ?? ownSlides().map(({ item }) => item);
  }

  function addSlideFromUrl() {
    const query = new URLSearchParams(location.search);
    const item = query.get('slide');
    if (!isOwnSlide(item)) return;
    write(LECTURE, [...new Set([...storedLecture(), item])]);
    const poster = /^#poster=([\w-]+)$/.exec(location.hash)?.[1];
    if (poster) location.replace('#own-slides');
    if (ownSlides().every(slide => slide.item !== item)) {
      write(OWN_SLIDES, [...read(OWN_SLIDES) ?? [], { item, title: query.get('title') ?? '', poster }]);
    }
  }

  /**
   * A ready lecture keeps the lecturer's own slides. It asks before it replaces anything that somebody has chosen or ordered.
   * @param {string[]} ids
   */
  function chooseReadyLecture(ids) {
    const own = lecture.filter(isOwnSlide);
    const ready = [...document.querySelectorAll('[data-lecture]')].map(button => button.getAttribute('data-lecture')?.split(' ') ?? []);
    const isHandmade = [[], ...ready].every(cards => [...cards, ...own].join() !== lecture.join());
    if (!isHandmade || confirm(find('.lecture').dataset.replace)) change([...ids, ...own]);
  }

  /** @param {string} id */
  function removeOwnSlide(id) {
    write(OWN_SLIDES, (read(OWN_SLIDES) ?? []).filter(slide => slide?.item !== id));
    change(without(id));
    restore();
  }

  function restore() {
    find('.shelf.own').replaceChildren(...ownSlides().map(ownCard));
    lecture = [...new Set(storedLecture())].filter(id => document.getElementById(id)?.matches('.shelf > li'));
    show();
  }

  /**
   * `item` has the form that `crates/scene/src/slide/mod.rs` describes.
   * @param {OwnSlide} slide
   */
  function ownCard({ item, title: name, poster }) {
    const [presses] = item.split('.');
    const card = Object.assign(copyOf('#own-slide'), { id: item });
    Object.assign(card.dataset, { presses, poster: poster ? `#poster=${poster}` : '' });
    find('.about', card).textContent = find('.about', card).dataset.says?.replace('{count}', presses) ?? '';
    Object.assign(find('a', card), { textContent: name, href: `../sandbox/?${site.slideParameters(item)}` });
    Object.assign(find('input', card), { value: item });
    return card;
  }

  /** @param {string} id */
  function without(id) {
    return lecture.filter(other => other !== id);
  }

  /**
   * @param {string} id
   * @param {string} direction `up`, `down` or `out`
   */
  function move(id, direction) {
    const to = Math.max(lecture.indexOf(id) + (direction === 'up' ? -1 : 1), 0);
    change(direction === 'out' ? without(id) : without(id).toSpliced(to, 0, id));
    const row = find('.lecture ol').children[lecture.indexOf(id)];
    (row ? find(`[data-move=${direction}]`, row) : find('.lecture summary')).focus();
  }

  /** @param {string[]} ids */
  function change(ids) {
    lecture = ids;
    write(LECTURE, ids);
    // A reload must not add the slide in the URL again.
    const url = new URL(location.href);
    if (!ids.includes(url.searchParams.get('slide') ?? '')) ['slide', 'title'].forEach(name => url.searchParams.delete(name));
    history.replaceState(null, '', url);
    show();
  }

  function show() {
    for (const card of document.querySelectorAll('.lecture-parts .shelf > li')) {
      Object.assign(find('input', card), { checked: lecture.includes(card.id) });
    }
    const cards = lecture.flatMap(id => document.getElementById(id) ?? []);
    find('.lecture ol').replaceChildren(...cards.map(card => {
      const row = copyOf('#lecture-row');
      row.dataset.card = card.id;
      find('span', row).textContent = find('h2', card).textContent;
      return row;
    }));
    const slides = cards.filter(card => card.closest('.steps')).length;
    const minutes = cards.reduce((sum, card) => sum + Number(card.dataset.minutes), 0);
    const says = find('.lecture summary b');
    says.textContent = Object.entries({ slides, questions: cards.length - slides, minutes })
      .filter(([, count]) => count).map(([name, count]) => says.dataset[name]?.replace(/\{\w+}/, String(count))).join(' · ');
    find('.lecture').classList.toggle('ready', cards.length > 0);
    find('.lecture').classList.toggle('has-questions', cards.length > slides);
    if (!cards.length) return;
    const deck = cards.map(card => encodeURIComponent(find('input', card).getAttribute('value') ?? '')).join(',');
    const theme = find('#slide-theme :checked').getAttribute('value');
    const first = find('h2 a', cards[0]).getAttribute('href');
    find('#play-lecture').setAttribute('href', `${first}&theme=${theme}&deck=${deck}${cards[0].dataset.poster ?? ''}`);
  }

  /**
   * @param {string} selector
   * @param {ParentNode} below
   */
  function find(selector, below = document) {
    return /** @type {HTMLElement} */ (below.querySelector(selector));
  }

  /** @param {string} selector of a template */
  function copyOf(selector) {
    const { content } = /** @type {HTMLTemplateElement} */ (find(selector));
    return /** @type {HTMLElement} */ (content.children[0].cloneNode(true));
  }
})();
