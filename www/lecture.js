// The open lecture of this tab. Opening one never writes. Its first change makes a document, and later changes save
// themselves. There is no DOM here, so `tests/lectures.test.mjs` can drive it.
/* global documents, lectureEdits, lectureStorage */
/* exported lecture */

/**
 * A lecture that this visit has opened.
 * @typedef {object} OpenLecture
 * @property {Lecture} present
 * @property {StoredDocument} [document] The version that this tab has last read or written.
 * @property {Lecture[]} undo
 * @property {Lecture[]} redo
 * @property {string} [field] The one that the last change was typed in. Further keys there belong to the same step.
 */

const lecture = (() => {
  'use strict';

  /** @type {OpenLecture} */
  let open = { present: lectureEdits.EMPTY, undo: [], redo: [] };

  /** @type {Set<OpenLecture>} Each keeps its Undo while another is open. */
  const visited = new Set();

  /** @type {StoredDocument<Lecture>[]} These keep their rows, with Undo, until the page is left. */
  let deleted = [];

  let tellPage = () => {};

  /** @param {string | undefined} id */
  const stored = id => lectureStorage.list().find(document => document.id === id);

  /** @param {Lecture} present A ready deck, a link or a file. */
  function openUnsaved(present) {
    open = { present, undo: [], redo: [] };
    tellPage();
  }

  /**
   * @param {string | undefined} id
   * @returns {boolean} Whether there is such a lecture.
   */
  function openStored(id) {
    const document = stored(id);
    if (!document) return false;
    open = [...visited].find(it => it.document?.id === id) ?? { present: document.body, document, undo: [], redo: [] };
    visited.add(open);
    follow();
    return true;
  }

  function openNewest() {
    if (!openStored(lectureStorage.list()[0]?.id)) openUnsaved(lectureEdits.EMPTY);
  }

  /** @param {Lecture} linked The link of a stored lecture opens that one. */
  function openLink(linked) {
    const alike = lectureStorage.list().find(({ body }) => lectureEdits.isAlike(body, linked));
    if (!openStored(alike?.id)) openUnsaved(linked);
  }

  /**
   * @param {Lecture} next
   * @param {string} [field]
   */
  function step(next, field) {
    if (!field || field !== open.field) open.undo.push(open.present);
    Object.assign(open, { present: next, redo: [], field });
  }

  /**
   * @param {Lecture} next
   * @param {string} [field] The one that it was typed in.
   */
  function change(next, field) {
    step(next, field);
    save();
  }

  function save() {
    const isFirst = !open.document && !lectureStorage.list().length;
    open.document = documents.save('lecture', open.present, open.document);
    visited.add(open);
    // Safari otherwise deletes the storage of a site that has had no visit for some weeks.
    if (isFirst) navigator.storage?.persist?.().catch(() => {});
    tellPage();
  }

  /** It never drops an own slide, because nothing else may have that. */
  function undo() {
    const before = open.undo.pop();
    if (!before) return;
    open.redo.push(open.present);
    Object.assign(open, { present: lectureEdits.withOwnOf(before, open.present), field: undefined });
    save();
  }

  function redo() {
    const after = open.redo.pop();
    if (!after) return;
    open.undo.push(open.present);
    Object.assign(open, { present: after, field: undefined });
    save();
  }

  /** Stores the open lecture as a further one, and opens that. */
  function copy() {
    open = { present: open.present, undo: [], redo: [] };
    save();
  }

  /** Takes over another tab's change as a step of Undo. A lecture that was deleted there stays open, as an unsaved one. */
  function follow() {
    const { document: seen, present } = open;
    const document = stored(seen?.id);
    if (document && document.changed !== seen?.changed) {
      // That tab's keys arrive one by one.
      const isTyped = document.body.deck.join() === present.deck.join() && document.body.own.length === present.own.length;
      step(document.body, isTyped ? 'of another tab' : undefined);
    }
    open.document = document;
    tellPage();
  }

  /** @param {string} id */
  function remove(id) {
    const document = stored(id);
    if (document) {
      documents.remove('lecture', id);
      deleted = [...deleted.filter(it => it.id !== id), document];
    }
    if (open.document?.id === id) openNewest();
    // There may be room now.
    else if (open.document?.isStored === false) save();
    else tellPage();
  }

  /** @param {string} id */
  function restore(id) {
    for (const document of deleted.filter(it => it.id === id)) documents.restore('lecture', document);
    deleted = deleted.filter(it => it.id !== id);
    tellPage();
  }

  /** The rows of "My lectures", the newest first. */
  function rows() {
    const all = lectureStorage.list();
    const gone = deleted.filter(({ id }) => all.every(document => document.id !== id));
    const listed = [...all.map(document => ({ ...document, isDeleted: false })), ...gone.map(document => ({ ...document, isDeleted: true }))];
    return listed.sort((one, other) => other.changed - one.changed);
  }

  /** @param {() => void} listener Called after every change of the open lecture or of the list. */
  function watch(listener) {
    tellPage = listener;
    documents.onChange(follow);
  }

  return Object.freeze({
    openUnsaved, openStored, openNewest, openLink, change, undo, redo, copy, remove, restore, rows, watch,
    present: () => open.present,
    document: () => open.document,
    canUndo: () => open.undo.length > 0,
    canRedo: () => open.redo.length > 0,
  });
})();
