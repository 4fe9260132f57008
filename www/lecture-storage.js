// Lists the stored lectures in today's form, whichever release has stored them.
/* global LECTURES, deckItem, deckLink, documents, lectureEdits, lectureTalk */
/* exported lectureStorage */
var lectureStorage = (() => {
  'use strict';

  /** Up to 3.0.0, `localStorage` had one lecture in these keys. Only 1.9.0 wrote the last. */
  const OLD_KEYS = ['playground.lecture', 'playground.own-slides', 'playground.talk', 'playground.lecture-ends'];

  /** The key in `sessionStorage` under which 3.0.0 kept the fragment of a draft. */
  const OLD_DRAFT = 'playground.lecture-draft';

  let hasMigrated = false;

  /** @param {string} id That of a retired card leads to its successor. */
  const currentId = id => Object.hasOwn(LECTURES.successors, id) ? LECTURES.successors[id] : id;

  /**
   * The newest comes first. One with a form of a later release is left out.
   * @returns {StoredDocument<Lecture>[]}
   */
  function list() {
    if (!hasMigrated && documents.isAvailable()) migrate();
    const readable = documents.list('lecture').filter(({ body }) => Array.isArray(body?.deck) && Array.isArray(body.own));
    return readable.map(({ body, ...version }) => {
      const deck = [...new Set(body.deck.map(String).map(currentId))];
      return { ...version, body: { ...body, deck, ...lectureTalk.readByline(name => body[name]) } };
    });
  }

  /** The own slides of all lectures. */
  const ownSlides = () => list().flatMap(({ body }) => lectureEdits.ownSlides(body));

  /** An old key goes only after its document is stored. */
  function migrate() {
    hasMigrated = true;
    try {
      migrateLecture();
      migrateDraft();
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      // A blocked storage has nothing to migrate.
    }
  }

  function migrateLecture() {
    const [stored, slides, byline, ends] = OLD_KEYS.map(key => parse(localStorage.getItem(key)));
    const own = Array.isArray(slides) ? slides : [];
    const items = Array.isArray(stored) ? stored : own.map(slide => slide?.item).filter(deckItem.isOwn);
    const order = lectureEdits.orderOf([...items, ...Array.isArray(ends) ? ends : []].map(String).map(currentId));
    const lecture = { deck: lectureEdits.deckOf(order), ...lectureTalk.readByline(name => byline?.[name]), own };
    if (!order.ids.length && !own.length && !lecture.talk && !lecture.speaker) return;

    const from = deckLink.readyDeckOf(lecture.deck);
    if (documents.adopt('lecture', { ...lecture, from }).isStored) OLD_KEYS.forEach(key => localStorage.removeItem(key));
  }

  function migrateDraft() {
    const fragment = sessionStorage.getItem(OLD_DRAFT);
    if (fragment === null) return;
    const { names, ...byline } = deckLink.read(new URLSearchParams(fragment.slice(1)), 'draft');
    const draft = lectureEdits.ofNames(names, byline, ownSlides());
    const isUntouched = !draft.talk && !draft.speaker && (draft.from || !draft.deck.length);
    const isKnown = list().some(({ body, isStored }) => isStored && lectureEdits.isAlike(body, draft));
    if (isUntouched || isKnown || documents.adopt('lecture', draft).isStored) sessionStorage.removeItem(OLD_DRAFT);
  }

  /** @param {string | null} text */
  function parse(text) {
    try {
      return JSON.parse(text ?? '');
    } catch {
      return undefined;
    }
  }

  return Object.freeze({ list, ownSlides });
})();
