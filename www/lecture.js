// The lecture on the lecturers' page, which is an ordered list of cards, and the lecturer's own slides. The browser
// remembers both.
/* global lectureOutline, loader, site */
/* exported lecture */

/** @typedef {{ cards: HTMLElement[], hasEnds: boolean }} Slides Cards, perhaps between an opening and a summary. */

var lecture = (() => {
  'use strict';

  /** Keys in `localStorage`: a JSON list of `{ item, title, poster }`, and one of the ids of the lecture's cards and its ends. */
  const OWN_SLIDES = 'playground.own-slides';
  const LECTURE = 'playground.lecture';

  /** The key under which 1.9.0 stored the ends. */
  const SEPARATE_ENDS = 'playground.lecture-ends';
  const BOTH_ENDS = ['opening', 'summary'];

  /** @typedef {{ item: string, title: string, poster?: string }} OwnSlide */

  /** @type {string[]} The ids of the lecture's cards. */
  let order = [];
  let hasEnds = false;

  /** Settles when the whole page is there, with what the browser remembers. */
  const restored = new Promise(resolve => addEventListener('DOMContentLoaded', resolve)).then(async () => {
    // The single file unpacks its page after that event.
    await /** @type {any} */ (window).playground?.parsed;
    if (!document.querySelector('.lecture')) return;
    addSlideFromUrl();
    restore();
    // "Add to my lecture" opens another tab.
    addEventListener('storage', restore);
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
   * @returns {boolean} Whether the browser has stored it.
   */
  function write(key, list) {
    try {
      localStorage.setItem(key, JSON.stringify(list));
      return true;
    } catch {
      unsaved[key] = list;
      return false;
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

  /**
   * Reads the lecture in any form in which a release has stored it. Without one, it consists of the own slides.
   * @returns {{ ids: string[], hasEnds: boolean }}
   */
  function storedLecture() {
    const items = [...read(LECTURE) ?? ownSlides().map(({ item }) => item), ...read(SEPARATE_ENDS) ?? []];
    // The id of a retired card is that of an element in its successor.
    const ids = items.filter(id => !BOTH_ENDS.includes(id)).map(id => document.getElementById(id)?.closest('li')?.id ?? id);
    return { ids: [...new Set(ids)], hasEnds: items.includes('opening') };
  }

  /** @param {{ ids: string[], hasEnds: boolean }} lecture */
  function storeLecture({ ids, hasEnds }) {
    if (write(LECTURE, hasEnds ? ['opening', ...ids, 'summary'] : ids)) localStorage.removeItem(SEPARATE_ENDS);
  }

  function addSlideFromUrl() {
    const query = new URLSearchParams(location.search);
    const item = query.get('slide');
    if (!item || !isOwnSlide(item)) return;
    const stored = storedLecture();
    storeLecture({ ...stored, ids: [...new Set([...stored.ids, item])] });
    const poster = /^#poster=([\w-]+)$/.exec(location.hash)?.[1];
    if (poster) location.replace('#own-slides');
    if (ownSlides().every(slide => slide.item !== item)) {
      write(OWN_SLIDES, [...read(OWN_SLIDES) ?? [], { item, title: query.get('title') ?? '', poster }]);
    }
  }

  /**
   * A ready lecture keeps the lecturer's own slides. It asks before it replaces anything that somebody has chosen or ordered.
   * @param {string[]} ids
   * @returns {boolean} Whether it is now the lecture.
   */
  function choose(ids) {
    const own = order.filter(isOwnSlide);
    const ready = [...document.querySelectorAll('[data-lecture]')].map(button => button.getAttribute('data-lecture')?.split(' ') ?? []);
    const isHandmade = [[], ...ready].every(cards => [...cards, ...own].join() !== order.join());
    if (isHandmade && !confirm(find('.lecture').dataset.replace)) return false;
    hasEnds = true;
    change([...ids, ...own]);
    return true;
  }

  function toggleEnds() {
    hasEnds = !hasEnds;
    change(order);
  }

  /** @param {string} id */
  function removeOwnSlide(id) {
    write(OWN_SLIDES, (read(OWN_SLIDES) ?? []).filter(slide => slide?.item !== id));
    change(without(id));
    restore();
  }

  function restore() {
    const own = ownSlides().map(slide => document.getElementById(slide.item) ?? ownCard(slide));
    document.querySelectorAll('.cards > .own').forEach(card => card.remove());
    find('#own-slides').before(...own);
    const stored = storedLecture();
    order = stored.ids.filter(id => document.getElementById(id)?.matches('li[data-minutes]'));
    hasEnds = stored.hasEnds;
    show();
  }

  /**
   * `item` has the form that `crates/scene/src/slide/mod.rs` describes.
   * @param {OwnSlide} slide
   */
  function ownCard({ item, title: name, poster }) {
    const template = /** @type {HTMLTemplateElement} */ (find('#own-slide'));
    const card = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
    const [title, presses, query] = [String(name || template.dataset.untitled), parseInt(item), String(site.slideParameters(item))];
    Object.assign(card, { id: item, className: 'own' });
    card.dataset.offer = JSON.stringify({ kind: 'slide', title, page: 'sandbox/', query, presses, poster });
    card.dataset.minutes = String(Math.ceil((presses + 1) / 2));
    find('a', card).setAttribute('href', `../sandbox/?${query}`);
    find('b', card).textContent = title;
    find('small', card).textContent = fill(template.dataset.steps, presses);
    Object.assign(find('input', card), { value: item, ariaDescription: title });
    // A damaged poster leaves the card its sign.
    if (poster) loader.decodePoster(poster, '').then(image => find('.thumb', card).replaceChildren(image), () => {});
    return card;
  }

  /** @param {string} id */
  function without(id) {
    return order.filter(other => other !== id);
  }

  /** @param {string} id */
  function toggle(id) {
    change(order.includes(id) ? without(id) : [...order, id]);
  }

  /**
   * @param {string} id
   * @param {number} places
   * @returns {number} The card's new position.
   */
  function move(id, places) {
    change(without(id).toSpliced(Math.max(order.indexOf(id) + places, 0), 0, id));
    return order.indexOf(id);
  }

  /** @param {string[]} ids */
  function change(ids) {
    order = ids;
    storeLecture({ ids, hasEnds });
    // A reload must not add the slide in the URL again.
    const url = new URL(location.href);
    if (!ids.includes(url.searchParams.get('slide') ?? '')) ['slide', 'title'].forEach(name => url.searchParams.delete(name));
    history.replaceState(null, '', url);
    show();
  }

  function show() {
    for (const card of document.querySelectorAll('li[data-minutes]')) {
      Object.assign(find('input', card), { checked: order.includes(card.id) });
      find('.add span', card).textContent = String(order.indexOf(card.id) + 1 || '+');
    }
    find('#my-lecture').hidden = !order.length;
    find('#my-lecture span').textContent = summary();
  }

  const cards = () => order.flatMap(id => document.getElementById(id) ?? []);

  /** The lecture as it is presented and saved. */
  const whole = () => ({ cards: cards(), hasEnds });

  /** The minutes follow `crates/site-generator/src/pages/lectures.rs`. A screen of the summary takes two. */
  function summary() {
    const items = itemsOf(whole());
    const screens = hasEnds ? lectureOutline.screens('summary', items).length : 0;
    const minutes = cards().reduce((sum, card) => sum + Number(card.dataset.minutes), Math.ceil(screens / 2) + 2 * screens);
    return `${fill(find('.lecture').dataset.count, items.length)} · ${fill(find('.lecture').dataset.estimate, minutes)}`;
  }

  /** @param {HTMLElement} card */
  const duration = card => fill(find('.lecture').dataset.minutes, Number(card.dataset.minutes));

  /**
   * @param {HTMLElement} card
   * @returns {Offer}
   */
  const offerOf = card => JSON.parse(card.dataset.offer ?? '');

  /**
   * The card's item in the parameter `deck`.
   * @param {HTMLElement} card
   */
  const itemOf = card => find('input', card).getAttribute('value') ?? '';

  /** @param {Slides} slides */
  const itemsOf = ({ cards, hasEnds }) => hasEnds ? ['opening', ...cards.map(itemOf), 'summary'] : cards.map(itemOf);

  /**
   * The screens of the opening and those of the summary.
   * @param {Slides} slides
   */
  const endsOf = slides => BOTH_ENDS.map(kind => slides.hasEnds ? lectureOutline.screens(kind, itemsOf(slides)) : []);

  /**
   * A lecture opens as its first slide, with all of them in the parameter `deck`.
   * @param {Slides} slides
   * @returns {Offer}
   */
  function offerOfAll(slides) {
    const first = slides.hasEnds ? { title: '', page: 'lecturers/', query: 'embed=1&outline=opening' } : offerOf(slides.cards[0]);
    const query = `${first.query}&deck=${itemsOf(slides).map(encodeURIComponent).join(',')}`;
    const [opening, closing] = endsOf(slides).map(screens =>
      screens.map(({ title, lead, rows }) => ({ title, outline: { lead, rows: rows.map(({ text }) => text) } })));
    return { ...first, kind: 'lecture', query, parts: [...opening, ...slides.cards.map(offerOf), ...closing] };
  }

  /**
   * @param {string | undefined} text with one placeholder
   * @param {number} value
   */
  const fill = (text, value) => text?.replace(/\{\w+}/, String(value)) ?? '';

  /**
   * @param {string} selector
   * @param {ParentNode} below
   */
  function find(selector, below = document) {
    return /** @type {HTMLElement} */ (below.querySelector(selector));
  }

  return Object.freeze({
    restored, cards, whole, toggle, toggleEnds, move, choose, removeOwnSlide, summary, duration, offerOf, offerOfAll, itemOf, endsOf,
  });
})();
