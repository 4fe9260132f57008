// The lecture on the lecturers' page, which is an ordered list of cards, and the lecturer's own slides. The browser
// remembers both.
/* global deckItem, lectureOutline, loader, site */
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

  /** Many web servers refuse a request line of more than 8 KB, which also has the method and the protocol. */
  const URL_LENGTH_MAX = 8000;

  /** @typedef {{ item: string, title: string, poster?: string }} OwnSlide */

  /** @type {string[]} The ids of the lecture's cards. */
  let order = [];
  let hasEnds = false;

  /** @type {{ slide: OwnSlide, nth: number, position: number }[]} With their places among the own slides and in the lecture. */
  const removed = [];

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
    unsaved[key] = list;
    // A stored lecture must not name a slide that is only in memory.
    if (key === LECTURE && OWN_SLIDES in unsaved && !write(OWN_SLIDES, unsaved[OWN_SLIDES])) return false;
    try {
      localStorage.setItem(key, JSON.stringify(list));
    } catch {
      return false;
    }
    delete unsaved[key];
    return true;
  }

  const isUnsaved = () => Object.keys(unsaved).length > 0;

  /** @returns {OwnSlide[]} */
  function ownSlides() {
    return (read(OWN_SLIDES) ?? []).filter(slide => deckItem.isOwn(slide?.item));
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
    if (!item) return;
    if (!deckItem.isOwn(item) && !document.getElementById(item)?.matches('li[data-minutes]')) {
      find('#not-added').hidden = false;
      return;
    }
    const stored = storedLecture();
    const poster = /^#poster=([\w-]+)$/.exec(location.hash)?.[1];
    if (poster) location.replace('#own-slides');
    if (deckItem.isOwn(item) && ownSlides().every(slide => slide.item !== item)) addOwnSlide({ item, title: query.get('title') ?? '', poster });
    storeLecture({ ...stored, ids: [...new Set([...stored.ids, item])] });
  }

  /** @param {OwnSlide} slide */
  function addOwnSlide(slide) {
    const others = read(OWN_SLIDES) ?? [];
    // Safari otherwise deletes the storage of a site that has had no visit for some weeks.
    if (write(OWN_SLIDES, [...others, slide]) && !others.length) navigator.storage?.persist?.().catch(() => {});
  }

  /**
   * A ready lecture keeps the lecturer's own slides. It asks before it replaces anything that somebody has chosen or ordered.
   * @param {string[]} ids
   * @param {boolean} hasOwnEnds Whether it does without the general opening and summary.
   * @returns {boolean} Whether it is now the lecture.
   */
  function choose(ids, hasOwnEnds) {
    const own = order.filter(deckItem.isOwn);
    const ready = [...document.querySelectorAll('[data-lecture]')].map(button => button.getAttribute('data-lecture')?.split(' ') ?? []);
    const isHandmade = [[], ...ready].every(cards => [...cards, ...own].join() !== order.join());
    if (isHandmade && !confirm(find('.lecture').dataset.replace)) return false;
    hasEnds = !hasOwnEnds;
    change([...ids, ...own]);
    return true;
  }

  function toggleEnds() {
    hasEnds = !hasEnds;
    change(order);
  }

  /** @param {string} id */
  function removeOwnSlide(id) {
    const slides = read(OWN_SLIDES) ?? [];
    const nth = slides.findIndex(slide => slide?.item === id);
    if (nth < 0) return;
    removed.push({ slide: slides[nth], nth, position: order.indexOf(id) });
    write(OWN_SLIDES, slides.toSpliced(nth, 1));
    change(without(id));
    restore();
  }

  /** @returns {HTMLElement | null} The card that is back. */
  function undoRemoval() {
    const last = removed.pop();
    if (!last) return null;
    const { slide, nth, position } = last;
    const others = (read(OWN_SLIDES) ?? []).filter(other => other?.item !== slide.item);
    write(OWN_SLIDES, others.toSpliced(nth, 0, slide));
    if (position >= 0) change(without(slide.item).toSpliced(position, 0, slide.item));
    restore();
    return document.getElementById(slide.item);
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

  /** @param {OwnSlide} slide */
  function ownCard({ item, title: name, poster }) {
    const template = /** @type {HTMLTemplateElement} */ (find('#own-slide'));
    const card = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
    const title = String(name || template.dataset.untitled);
    const { kind, page, query, presses = 0 } = /** @type {DeckItem} */ (deckItem.parse(item));
    const ofKind = kind === 'story' ? { kind, story: item } : { kind: 'slide' };
    Object.assign(card, { id: item, className: 'own' });
    card.dataset.offer = JSON.stringify({ ...ofKind, title, page, query: String(query), presses, poster });
    card.dataset.minutes = String(Math.ceil((presses + 1) / 2));
    find('a', card).setAttribute('href', `../${page}?${query}`);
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
    find('#not-stored').hidden = !isUnsaved();
    find('#not-stored button').hidden = !order.length;
    const last = removed.at(-1)?.slide;
    find('#removed').hidden = !last;
    find('#removed q').textContent = last?.title || (find('#own-slide').dataset.untitled ?? '');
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

  /** @param {Slides} slides */
  const deckOf = slides => `deck=${itemsOf(slides).map(encodeURIComponent).join(',')}`;

  /**
   * Some programs drop the fragment of a link, so the slides go there only if a server might refuse them in the query.
   * @param {Slides} slides
   * @returns {Offer}
   */
  function offerOfAll(slides) {
    const deck = deckOf(slides);
    const fits = `${site.ownUrl('lecture/')}?embed=1&${deck}&theme=light`.length <= URL_LENGTH_MAX;
    const link = fits ? { query: `embed=1&${deck}` } : { query: 'embed=1', fragment: deck };
    const [opening, closing] = endsOf(slides).map(screens =>
      screens.map(({ title, lead, rows }) => ({ title, outline: { lead, rows: rows.map(({ text }) => text) } })));
    return { kind: 'lecture', title: '', page: 'lecture/', ...link, parts: [...opening, ...slides.cards.map(offerOf), ...closing] };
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
    restored, cards, whole, toggle, toggleEnds, move, choose, removeOwnSlide, undoRemoval, isUnsaved, summary, duration,
    offerOf, offerOfAll, deckOf, itemOf, endsOf,
  });
})();
