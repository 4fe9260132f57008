// The two lectures on the lecturers' page, each an ordered list of cards. The browser stores "My lecture". A draft lives in
// the URL, and nothing that is done to it changes the stored lecture until it is kept.
/* global deckItem, lectureCards, lectureLink, lectureOffer, lectureOutline, lectureStorage, lectureTalk */
/* exported lecture */

/**
 * A change that has replaced something, with all that it takes to undo it.
 * @typedef {{ kind: 'removed', slide: OwnSlide, nth: number, position: number }
 *   | { kind: 'edited', slide: OwnSlide, edited: OwnSlide, isOfDraft: boolean }
 *   | { kind: 'kept', before: Order, added: string[] }
 *   | { kind: 'drafted', before: string }} Change
 */

const lecture = (() => {
  'use strict';

  /** @type {Order} */
  const EMPTY = { ids: [], hasEnds: false, hasBridges: false, talk: '', speaker: '' };

  /** @type {Order} Without the slides that this release has no card for. */
  let mine = EMPTY;
  /** @type {Order | undefined} */
  let draft;
  /** Whether the page shows and changes the draft. */
  let isInDraft = false;
  /** Whether the draft's link has named slides that it could not take. */
  let lacksSlides = false;

  /** @type {Map<string, OwnSlide>} The own slides that drafts have brought, by their items. */
  const guests = new Map();

  /** @type {Change[]} The latest is last. The browser's history has them too, so they outlast a reload and a presentation. */
  let changes = [];

  /** Settles when the whole page is there, with what the browser remembers and what the URL brings. */
  const restored = new Promise(resolve => addEventListener('DOMContentLoaded', resolve)).then(async () => {
    // The single file unpacks its page after that event.
    await /** @type {any} */ (window).playground?.parsed;
    if (!document.querySelector('.lecture')) return;
    changes = history.state?.changes ?? [];
    restore();
    followUrl();
    // "Add to my lecture" opens another tab.
    addEventListener('storage', restore);
  });

  const current = () => isInDraft && draft ? draft : mine;
  const storedSlides = () => lectureStorage.read().ownSlides;
  const isStored = (/** @type {string} */ id) => storedSlides().some(slide => slide?.item === id);

  /**
   * @param {Order} order
   * @returns {Slides}
   */
  const slidesOf = ({ ids, ...around }) => ({ cards: ids.flatMap(id => document.getElementById(id) ?? []), ...around });

  /** @param {HTMLElement} card */
  const ofOneCard = card => slidesOf({ ...EMPTY, ids: [card.id] });

  /** The lecture that the page shows, as it is presented and saved. */
  const whole = () => slidesOf(current());

  /**
   * The draft's parameters in the URL. A card of the site has a short name, which stays right in later releases.
   * @param {Order} order
   */
  function encode(order) {
    const deck = lectureOffer.deckOf(slidesOf(order), card => card.matches('.own') ? lectureCards.itemOf(card) : card.id);
    return `draft=${deck}${lectureTalk.bylineQuery(order)}`;
  }

  /** The URL may bring a draft, and a slide from "Add to my lecture" or from "Edit". */
  function followUrl() {
    const [query, fragment] = [location.search, location.hash.slice(1)].map(part => new URLSearchParams(part));
    const [item, edited] = [query.get('slide'), fragment.get('edit')];
    if (fragment.has('draft')) readDraft(String(fragment));
    if (edited) isInDraft &&= fragment.get('of') === 'draft';
    if (item && !lectureOutline.canShowOwn(item) && !lectureCards.has(item)) {
      find('#not-added').hidden = false;
    } else if (item) {
      const slide = { item, title: query.get('title') ?? '', poster: /^[\w-]+$/.exec(fragment.get('poster') ?? '')?.[0] };
      if (edited && lectureCards.has(edited)) edit(edited, slide);
      else add(slide);
      lectureCards.reveal(document.getElementById(item) ?? find('#own-slides'));
    }
    restore();
    if ((edited || fragment.has('poster')) && !isInDraft) lectureCards.reveal(find('#own-slides'))?.scrollIntoView({ behavior: 'instant' });
    if (item || edited) history.replaceState(history.state, '', urlWithoutSlide());
    writeUrl();
  }

  /** A reload must not add the slide again. One that the browser has refused to store has no other place. */
  function urlWithoutSlide() {
    const url = new URL(location.href);
    if (lectureStorage.isUnsaved()) return url;
    ['slide', 'title'].forEach(name => url.searchParams.delete(name));
    return Object.assign(url, { hash: '' });
  }

  function writeUrl() {
    const url = new URL(location.href);
    if (draft) url.hash = encode(draft);
    else if (url.hash.startsWith('#draft=')) url.hash = '';
    const language = document.querySelector('a.language');
    language?.setAttribute('href', `${language.getAttribute('href')?.split('#')[0]}${draft ? url.hash : ''}`);
    lectureLink.rememberDraft(draft ? url.hash : '');
    try {
      history.replaceState({ ...history.state, changes }, '', url);
    } catch {
      // A file viewer has no URL to change, and Safari limits how often a page may do so.
    }
  }

  /** @param {OwnSlide} slide A card of the site has only its item. */
  function add(slide) {
    const { ownSlides, order } = lectureStorage.read();
    const isNew = deckItem.isOwn(slide.item) && !isStored(slide.item);
    isInDraft = false;
    lectureStorage.write({ ownSlides: isNew ? [...ownSlides, slide] : ownSlides, order: { ...order, ids: withCard(order.ids, slide.item) } });
  }

  /**
   * @param {string} id
   * @param {OwnSlide} edited
   */
  function edit(id, edited) {
    const slide = storedSlides().find(it => it?.item === id) ?? guests.get(id);
    if (!slide || id === edited.item) return;
    changes.push({ kind: 'edited', slide, edited, isOfDraft: isInDraft });
    replace(id, edited, isInDraft);
  }

  /**
   * Puts a slide in the place of another, either in the draft or in the storage.
   * @param {string} id
   * @param {OwnSlide} slide
   * @param {boolean} isOfDraft
   */
  function replace(id, slide, isOfDraft) {
    const replaced = (/** @type {Order} */ order) => ({ ...order, ids: [...new Set(order.ids.map(it => it === id ? slide.item : it))] });
    if (isOfDraft) {
      guests.delete(id);
      guests.set(slide.item, slide);
      draft &&= replaced(draft);
    } else {
      const { ownSlides, order } = lectureStorage.read();
      const others = ownSlides.filter(it => it?.item !== slide.item);
      lectureStorage.write({ ownSlides: others.map(it => it?.item === id ? slide : it), order: replaced(order) });
    }
  }

  /**
   * The fragment for the page on which an own slide is edited. That page brings it back.
   * @param {HTMLElement} card
   */
  function editFragment(card) {
    const isOfDraft = !isStored(card.id) || (isInDraft && Boolean(draft?.ids.includes(card.id)));
    // A slide that was taken out of the draft has no other place to which it could return.
    const ids = isOfDraft ? withCard(draft?.ids ?? [], card.id) : draft?.ids;
    const parts = [`edit=${encodeURIComponent(card.id)}`, isOfDraft && 'of=draft', ids && encode({ ...draft ?? EMPTY, ids })];
    return parts.filter(Boolean).join('&');
  }

  /** @param {string} encoded As from `encode`. It may name cards by their ids or by their items. */
  function readDraft(encoded) {
    const parameters = new URLSearchParams(encoded);
    const deck = (parameters.get('draft') ?? '').split(',');
    const names = deck.filter(name => name && !deckItem.isAddition(name));
    for (const item of names.filter(name => !lectureCards.idOf(name) && lectureOutline.canShowOwn(name))) {
      guests.set(item, { item, title: lectureOutline.titleOf(item) });
    }
    restore();
    const ids = [...new Set(names.flatMap(name => lectureCards.idOf(name) ?? []))];
    draft = { ids, ...lectureStorage.additionsOf(deck), ...lectureTalk.readByline(name => parameters.get(name)) };
    lacksSlides = draft.ids.length < names.length;
    isInDraft = true;
  }

  /**
   * Opens a ready lecture, a link or a file. An earlier draft that somebody has put together can be brought back.
   * @param {string} encoded
   */
  function openDraft(encoded) {
    const before = draft?.ids.length ? encode(draft) : undefined;
    readDraft(encoded);
    const ready = [...document.querySelectorAll('[data-lecture]')].map(button => `draft=${button.getAttribute('data-lecture')}`);
    if (before && draft && ![...ready, encode(draft)].includes(before)) changes.push({ kind: 'drafted', before });
    update();
  }

  /**
   * Follows a new fragment. An anchor has taken the draft's place in the URL, and gives it back.
   * @returns {boolean} Whether it has opened another draft.
   */
  function followFragment() {
    const fragment = new URLSearchParams(location.hash.slice(1));
    const isNew = fragment.has('draft') && (!draft || String(fragment) !== String(new URLSearchParams(encode(draft))));
    if (isNew) openDraft(String(fragment));
    else writeUrl();
    return isNew;
  }

  /** @param {boolean} isDraft */
  function choose(isDraft) {
    isInDraft = isDraft;
    show();
  }

  /** Makes the draft "My lecture", with the own slides that it has brought. */
  function keepDraft() {
    if (!draft) return;
    const { ownSlides, order } = lectureStorage.read();
    const added = draft.ids.flatMap(id => isStored(id) ? [] : guests.get(id) ?? []);
    changes.push({ kind: 'kept', before: order, added: added.map(({ item }) => item) });
    lectureStorage.write({ ownSlides: [...ownSlides, ...added], order: draft });
    added.forEach(({ item }) => guests.delete(item));
    [draft, isInDraft, lacksSlides] = [undefined, false, false];
    update();
  }

  /** @param {string} id */
  function removeOwnSlide(id) {
    const { ownSlides, order } = lectureStorage.read();
    const nth = ownSlides.findIndex(slide => slide?.item === id);
    if (nth < 0) return;
    changes.push({ kind: 'removed', slide: ownSlides[nth], nth, position: order.ids.indexOf(id) });
    lectureStorage.write({ ownSlides: ownSlides.toSpliced(nth, 1), order: { ...order, ids: without(order.ids, id) } });
    update();
  }

  /** @returns {HTMLElement | null} The card of the slide that is back. */
  function undo() {
    const change = changes.pop();
    if (change?.kind === 'removed') undoRemoval(change);
    if (change?.kind === 'edited') replace(change.edited.item, change.slide, change.isOfDraft);
    if (change?.kind === 'kept') undoKeeping(change);
    if (change?.kind === 'drafted') readDraft(change.before);
    update();
    return change && 'slide' in change ? document.getElementById(change.slide.item) : null;
  }

  /** @param {{ slide: OwnSlide, nth: number, position: number }} removal */
  function undoRemoval({ slide, nth, position }) {
    const { ownSlides, order } = lectureStorage.read();
    const ids = position < 0 ? order.ids : without(order.ids, slide.item).toSpliced(position, 0, slide.item);
    lectureStorage.write({ ownSlides: ownSlides.filter(it => it?.item !== slide.item).toSpliced(nth, 0, slide), order: { ...order, ids } });
  }

  /**
   * What was kept becomes a draft again, with all changes since.
   * @param {{ before: Order, added: string[] }} keeping
   */
  function undoKeeping({ before, added }) {
    if (draft?.ids.length) changes.push({ kind: 'drafted', before: encode(draft) });
    const isAdded = (/** @type {OwnSlide} */ slide) => added.includes(slide?.item);
    storedSlides().filter(isAdded).forEach(slide => guests.set(slide.item, slide));
    [draft, isInDraft] = [mine, true];
    lectureStorage.write({ ownSlides: storedSlides().filter(slide => !isAdded(slide)), order: before });
  }

  /**
   * @param {string[]} ids
   * @param {string} id
   */
  const without = (ids, id) => ids.filter(other => other !== id);

  /**
   * @param {string[]} ids
   * @param {string} id
   */
  function withCard(ids, id) {
    if (ids.includes(id)) return ids;
    // In a talk, a pattern belongs before the later ones and before the ending. Any other slide is added last.
    const pattern = lectureTalk.patternOf(id);
    const isEnding = (/** @type {string} */ other) => other === 'finale' || other === 'principles';
    if (!pattern || !ids.some(isEnding)) return lectureOffer.withLast(ids, id);
    return ids.toSpliced(ids.findIndex(other => isEnding(other) || (lectureTalk.patternOf(other) ?? 0) > pattern), 0, id);
  }

  /** @param {string} id */
  function toggle(id) {
    const { ids } = current();
    change({ ids: ids.includes(id) ? without(ids, id) : withCard(ids, id) });
  }

  /** The last screen comes and goes with them, unless the lecture has another opening. */
  function toggleEnds() {
    const { ids, hasEnds } = current();
    const withEnd = hasEnds ? without(ids, 'end') : withCard(ids, 'end');
    change({ hasEnds: !hasEnds, ids: ids.includes('problems') ? ids : withEnd });
  }

  /**
   * @param {string} id
   * @param {number} places
   * @returns {number} The card's new position.
   */
  function move(id, places) {
    const { ids } = current();
    change({ ids: without(ids, id).toSpliced(Math.max(ids.indexOf(id) + places, 0), 0, id) });
    return current().ids.indexOf(id);
  }

  /** @param {Partial<Order>} changed */
  function change(changed) {
    const order = { ...current(), ...changed };
    if (isInDraft) {
      draft = order;
    } else {
      mine = order;
      // "My lecture" must not name a slide that only a draft has.
      const added = order.ids.flatMap(id => isStored(id) ? [] : guests.get(id) ?? []);
      lectureStorage.write({ ownSlides: [...storedSlides(), ...added], order });
    }
    show();
    writeUrl();
  }

  function update() {
    restore();
    writeUrl();
  }

  /** Brings the cards and "My lecture" up to date with the storage. */
  function restore() {
    const { ownSlides, order } = lectureStorage.read();
    // The draft keeps a slide that has left the storage.
    for (const card of draft ? slidesOf(draft).cards : []) {
      const { title, poster } = lectureCards.offerOf(card);
      if (card.matches('.own') && !isStored(card.id)) guests.set(card.id, { item: card.id, title, poster });
    }
    const others = [...guests.values()].filter(({ item }) => !isStored(item));
    lectureCards.showOwn([...ownSlides.filter(slide => deckItem.isOwn(slide?.item)), ...others]);
    mine = { ...order, ids: order.ids.filter(lectureCards.has) };
    show();
  }

  function show() {
    const { ids } = current();
    const words = find('.lecture').dataset;
    const add = (isInDraft ? words.addToDraft : words.add) ?? '';
    for (const card of lectureCards.all()) {
      Object.assign(find('input', card), { checked: ids.includes(card.id), ariaLabel: add });
      find('.add span', card).textContent = ids.includes(card.id) ? '✓' : '+';
    }
    find('.adds span').textContent = add;
    showButton(find('#my-lecture'), mine, !isInDraft);
    showButton(find('#draft'), draft, isInDraft);
    find('#not-stored').hidden = !lectureStorage.isUnsaved();
    find('#not-stored button').hidden = !mine.ids.length;
    find('#incomplete').hidden = !(isInDraft && lacksSlides);

    const last = changes.at(-1);
    const slide = last?.kind === 'edited' ? last.edited : last?.kind === 'removed' ? last.slide : undefined;
    for (const place of document.querySelectorAll('.last-change')) {
      // The dialog of a lecture says only what has replaced that lecture.
      const isOfOther = place.closest('dialog') !== null && last?.kind !== (isInDraft ? 'drafted' : 'kept');
      place.toggleAttribute('hidden', !last || isOfOther);
      find('span', place).textContent = last ? words[last.kind] ?? '' : '';
      Object.assign(find('q', place), { hidden: !slide, textContent: slide ? lectureCards.titleOf(slide) : '' });
    }
    find('.keeping .of-draft').hidden = !isInDraft;
  }

  /**
   * @param {HTMLElement} button
   * @param {Order | undefined} order
   * @param {boolean} isShown Whether the ticks on the cards are those of this lecture.
   */
  function showButton(button, order, isShown) {
    // While there is a draft, the two buttons also say which lecture the ticks change.
    button.hidden = !order || (!order.ids.length && !draft);
    button.classList.toggle('main', isShown);
    find('span', button).textContent = order?.ids.length ? lectureOffer.summary(slidesOf(order)) : '';
  }

  /**
   * @param {string} selector
   * @param {ParentNode} below
   */
  function find(selector, below = document) {
    return /** @type {HTMLElement} */ (below.querySelector(selector));
  }

  return Object.freeze({
    restored, whole, ofOneCard, change, toggle, toggleEnds, move, removeOwnSlide, isStored, editFragment, undo,
    openDraft, followFragment, choose, keepDraft, isInDraft: () => isInDraft,
  });
})();
