// Reads and writes the lecturer's own slides and their lecture in the browser's storage.
/* global deckItem, lectureOffer, lectureTalk */
/* exported lectureStorage */

/**
 * @typedef {{ item: string, title: string, poster?: string }} OwnSlide
 * @typedef {Byline & { ids: string[], hasEnds: boolean, hasBridges: boolean }} Order The ids of a lecture's cards, perhaps
 *   between an opening and a summary, and perhaps with a bridge between each two patterns.
 * @typedef {{ ownSlides: OwnSlide[], order: Order }} Stored A slide of a later release may have another form, and stays as it is.
 */

const lectureStorage = (() => {
  'use strict';

  /** Keys in `localStorage`: a JSON list of `{ item, title, poster }`, one of the ids of the lecture's cards and its additions, and its byline. */
  const OWN_SLIDES = 'playground.own-slides';
  const LECTURE = 'playground.lecture';
  const BYLINE = 'playground.talk';

  /** The key under which 1.9.0 stored the ends. */
  const SEPARATE_ENDS = 'playground.lecture-ends';

  /** @type {Stored | undefined} Takes the place of a storage that the browser refuses. */
  let unsaved;

  /** @param {string} key */
  function readJson(key) {
    try {
      return JSON.parse(localStorage.getItem(key) ?? '');
    } catch {
      return undefined;
    }
  }

  /**
   * @param {string} key
   * @returns {any[] | undefined}
   */
  function readList(key) {
    const list = readJson(key);
    return Array.isArray(list) ? list : undefined;
  }

  /**
   * The additions that a list of items has.
   * @param {string[]} items
   */
  const additionsOf = items => ({ hasEnds: items.includes('opening'), hasBridges: items.some(deckItem.isBridge) });

  /**
   * Reads the lecture in any form in which a release has stored it. Without one, it consists of the own slides.
   * @returns {Stored}
   */
  function read() {
    if (unsaved) return unsaved;
    const ownSlides = readList(OWN_SLIDES) ?? [];
    const items = [...readList(LECTURE) ?? ownSlides.map(slide => slide?.item).filter(deckItem.isOwn), ...readList(SEPARATE_ENDS) ?? []];
    // The id of a retired card is that of an element in its successor.
    const ids = items.filter(item => !deckItem.isAddition(item)).map(id => document.getElementById(id)?.closest('li')?.id ?? id);
    return { ownSlides, order: { ids: [...new Set(ids)], ...additionsOf(items), ...lectureTalk.readByline(name => readJson(BYLINE)?.[name]) } };
  }

  /** @param {Partial<Stored>} changed */
  function write(changed) {
    const stored = { ...read(), ...changed };
    try {
      writeAll(stored);
      unsaved = undefined;
    } catch {
      unsaved = stored;
    }
  }

  /**
   * The lecture names own slides, so all keys change or none does.
   * @param {Stored} stored
   */
  function writeAll({ ownSlides, order }) {
    const { ids, talk, speaker } = order;
    const before = new Map([OWN_SLIDES, BYLINE].map(key => [key, localStorage.getItem(key)]));
    const set = (/** @type {string} */ key, /** @type {string | null} */ text) => text === null ? localStorage.removeItem(key) : localStorage.setItem(key, text);
    try {
      const text = JSON.stringify(ownSlides);
      if (text !== JSON.stringify(readList(OWN_SLIDES) ?? [])) set(OWN_SLIDES, text);
      set(BYLINE, talk || speaker ? JSON.stringify({ talk, speaker }) : null);
      set(LECTURE, JSON.stringify(lectureOffer.withAdditions(ids, order)));
    } catch (error) {
      for (const [key, text] of before) if (text !== localStorage.getItem(key)) set(key, text);
      throw error;
    }
    localStorage.removeItem(SEPARATE_ENDS);
    // Safari otherwise deletes the storage of a site that has had no visit for some weeks.
    if (before.get(OWN_SLIDES) === null && ownSlides.length) navigator.storage?.persist?.().catch(() => {});
  }

  return Object.freeze({ read, write, additionsOf, isUnsaved: () => unsaved !== undefined });
})();
