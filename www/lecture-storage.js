// Reads and writes the lecturer's own slides and their lecture in the browser's storage.
/* global deckItem */
/* exported lectureStorage */

/**
 * @typedef {{ item: string, title: string, poster?: string }} OwnSlide
 * @typedef {{ ids: string[], hasEnds: boolean }} Order The ids of a lecture's cards, perhaps between an opening and a summary.
 * @typedef {{ ownSlides: OwnSlide[], order: Order }} Stored A slide of a later release may have another form, and stays as it is.
 */

const lectureStorage = (() => {
  'use strict';

  /** Keys in `localStorage`: a JSON list of `{ item, title, poster }`, and one of the ids of the lecture's cards and its ends. */
  const OWN_SLIDES = 'playground.own-slides';
  const LECTURE = 'playground.lecture';

  /** The key under which 1.9.0 stored the ends. */
  const SEPARATE_ENDS = 'playground.lecture-ends';

  /** @type {Stored | undefined} Takes the place of a storage that the browser refuses. */
  let unsaved;

  /**
   * @param {string} key
   * @returns {any[] | undefined}
   */
  function readList(key) {
    try {
      return [...JSON.parse(localStorage.getItem(key) ?? '')];
    } catch {
      return undefined;
    }
  }

  /**
   * Reads the lecture in any form in which a release has stored it. Without one, it consists of the own slides.
   * @returns {Stored}
   */
  function read() {
    if (unsaved) return unsaved;
    const ownSlides = readList(OWN_SLIDES) ?? [];
    const items = [...readList(LECTURE) ?? ownSlides.map(slide => slide?.item).filter(deckItem.isOwn), ...readList(SEPARATE_ENDS) ?? []];
    // The id of a retired card is that of an element in its successor.
    const ids = items.filter(item => !deckItem.isEnd(item)).map(id => document.getElementById(id)?.closest('li')?.id ?? id);
    return { ownSlides, order: { ids: [...new Set(ids)], hasEnds: items.includes('opening') } };
  }

  /** @param {Partial<Stored>} changed */
  function write(changed) {
    const stored = { ...read(), ...changed };
    try {
      writeBoth(stored);
      unsaved = undefined;
    } catch {
      unsaved = stored;
    }
  }

  /**
   * The lecture names own slides, so both keys change or neither does.
   * @param {Stored} stored
   */
  function writeBoth({ ownSlides, order: { ids, hasEnds } }) {
    const before = localStorage.getItem(OWN_SLIDES);
    const text = JSON.stringify(ownSlides);
    if (text !== JSON.stringify(readList(OWN_SLIDES) ?? [])) localStorage.setItem(OWN_SLIDES, text);
    try {
      localStorage.setItem(LECTURE, JSON.stringify(hasEnds ? ['opening', ...ids, 'summary'] : ids));
    } catch (error) {
      if (before === null) localStorage.removeItem(OWN_SLIDES);
      else localStorage.setItem(OWN_SLIDES, before);
      throw error;
    }
    localStorage.removeItem(SEPARATE_ENDS);
    // Safari otherwise deletes the storage of a site that has had no visit for some weeks.
    if (before === null && ownSlides.length) navigator.storage?.persist?.().catch(() => {});
  }

  return Object.freeze({ read, write, isUnsaved: () => unsaved !== undefined });
})();
