// The store of the user's work: lectures, runs and typed logs. Each document has its own key in `localStorage`, so one write
// cannot harm another. The build puts this file before `start.js`, and `src/browser/documents.rs` has its bindings.
/* global site */
/* exported documents */

/** @typedef {'lecture' | 'run' | 'logs'} DocumentKind */

/**
 * @template [Body=any]
 * @typedef {object} StoredDocument
 * @property {string} id
 * @property {number} changed In milliseconds since 1970.
 * @property {Body} body
 * @property {boolean} isStored False if the storage has refused it, so that only this page has it.
 */

var documents = (() => {
  'use strict';

  /** The oldest runs and logs go beyond either of these. Lectures have no limit. */
  const COUNT_MAX = 100;
  const CHARACTERS_MAX = 500_000;

  const DAY_MS = 86_400_000;

  /** No slide may fill a list, and no host may reach one. */
  let isAvailable = window.parent === window;

  /**
   * What the storage has refused, by id. Such a document hides the stored version that it `replaces`.
   * @type {Map<string, { kind: DocumentKind, document: StoredDocument, replaces?: StoredDocument }>}
   */
  const unsaved = new Map();

  /** @type {Map<string, { text: string, document: StoredDocument }>} By key. A lecture can have a megabyte of pictures. */
  const parsed = new Map();

  /**
   * @param {DocumentKind} kind
   * @param {string} id
   */
  const keyOf = (kind, id) => `playground.doc.${kind}.${id}`;

  const newId = () => crypto.getRandomValues(new BigUint64Array(1))[0].toString(36);

  /**
   * @param {StoredDocument | undefined} one
   * @param {StoredDocument | undefined} other
   */
  const isSameVersion = (one, other) => one !== undefined && one.id === other?.id && one.changed === other.changed;

  /**
   * @param {StoredDocument} one
   * @param {StoredDocument} other
   */
  const newestFirst = (one, other) => other.changed - one.changed;

  /**
   * @param {DocumentKind} kind
   * @param {string} id
   * @returns {StoredDocument | undefined}
   */
  function read(kind, id) {
    const key = keyOf(kind, id);
    try {
      const text = localStorage.getItem(key) ?? '';
      if (parsed.get(key)?.text !== text) {
        const { changed, body } = JSON.parse(text);
        parsed.set(key, { text, document: { id, changed: Number(changed) || 0, body, isStored: true } });
      }
      return parsed.get(key)?.document;
    } catch {
      return undefined;
    }
  }

  /** @param {DocumentKind} kind */
  function readAll(kind) {
    const prefix = keyOf(kind, '');
    try {
      const keys = Object.keys(localStorage).filter(key => key.startsWith(prefix));
      return keys.flatMap(key => read(kind, key.slice(prefix.length)) ?? []).sort(newestFirst);
    } catch {
      return [];
    }
  }

  /**
   * @param {DocumentKind} kind
   * @param {Omit<StoredDocument, 'isStored'>} document
   * @returns {StoredDocument | undefined} Nothing if the storage is full or blocked.
   */
  function write(kind, { id, changed, body }) {
    const text = JSON.stringify({ changed, body });
    try {
      localStorage.setItem(keyOf(kind, id), text);
    } catch {
      return undefined;
    }
    const document = { id, changed, body, isStored: true };
    parsed.set(keyOf(kind, id), { text, document });
    return document;
  }

  /**
   * The newest comes first.
   * @param {DocumentKind} kind
   * @returns {StoredDocument[]}
   */
  function list(kind) {
    if (!isAvailable) return [];
    const refused = [...unsaved.values()].filter(it => it.kind === kind);
    const stored = readAll(kind).filter(document => !refused.some(({ replaces }) => isSameVersion(document, replaces)));
    return [...refused.map(({ document }) => document), ...stored].sort(newestFirst);
  }

  /**
   * Replaces the document that the caller has `seen`. If that has changed since, or is gone, this makes a new one.
   * @template Body
   * @param {DocumentKind} kind
   * @param {Body} body
   * @param {StoredDocument} [seen]
   * @returns {StoredDocument<Body>} The next call must pass this one, which may have another id.
   */
  function save(kind, body, seen) {
    const waiting = seen && unsaved.get(seen.id);
    const replaces = waiting ? waiting.replaces : seen;
    const own = { id: waiting?.document.id ?? newId(), changed: Math.max(Date.now(), (seen?.changed ?? 0) + 1), body, isStored: false };
    if (!isAvailable) return own;

    const mayReplace = replaces && isSameVersion(replaces, read(kind, replaces.id));
    const stored = write(kind, mayReplace ? { ...own, id: replaces.id } : own);
    if (stored) unsaved.delete(own.id);
    else unsaved.set(own.id, { kind, document: own, replaces });
    guardPage();
    if (stored && kind !== 'lecture') removeOldest(kind, stored);
    return stored ?? own;
  }

  /**
   * @param {DocumentKind} kind
   * @param {StoredDocument} newest It stays, however large it is.
   */
  function removeOldest(kind, newest) {
    let characters = 0;
    for (const [nth, { id }] of [newest, ...readAll(kind).filter(it => it.id !== newest.id)].entries()) {
      characters += parsed.get(keyOf(kind, id))?.text.length ?? 0;
      if (nth >= COUNT_MAX || (nth > 0 && characters > CHARACTERS_MAX)) remove(kind, id);
    }
  }

  /**
   * Saves what an earlier release has stored, unless that has happened before.
   * @template Body
   * @param {DocumentKind} kind
   * @param {Body} body
   * @returns {StoredDocument<Body>}
   */
  function adopt(kind, body) {
    return list(kind).find(it => JSON.stringify(it.body) === JSON.stringify(body)) ?? save(kind, body);
  }

  /**
   * @param {DocumentKind} kind
   * @param {string} id
   */
  function remove(kind, id) {
    if (!isAvailable) return;
    const replaced = unsaved.get(id)?.replaces;
    const storedId = replaced && isSameVersion(replaced, read(kind, replaced.id)) ? replaced.id : id;
    if (read(kind, storedId)) localStorage.removeItem(keyOf(kind, storedId));
    unsaved.delete(id);
    guardPage();
  }

  /**
   * Undoes `remove`, unless another tab has done that.
   * @param {DocumentKind} kind
   * @param {StoredDocument} document
   */
  function restore(kind, document) {
    if (!isAvailable || read(kind, document.id) || write(kind, document)) return;
    unsaved.set(document.id, { kind, document: { ...document, isStored: false } });
    guardPage();
  }

  /** A page that always had this listener would stay out of Firefox's back-forward cache. */
  function guardPage() {
    if (unsaved.size) addEventListener('beforeunload', askBeforeLeaving);
    else removeEventListener('beforeunload', askBeforeLeaving);
  }

  /** @param {Event} event */
  function askBeforeLeaving(event) {
    event.preventDefault();
  }

  /** @param {() => void} listener Another tab may have written. A page in the back-forward cache misses `storage`. */
  function onChange(listener) {
    addEventListener('storage', () => listener());
    addEventListener('pageshow', ({ persisted }) => persisted && listener());
  }

  /** For Teach, which takes no commands from a host. */
  function allowInFrame() {
    isAvailable = true;
  }

  /**
   * For example "today 14:02" or "Sep 2, 2026", in the page's language.
   * @param {number} ms
   */
  function describeTime(ms) {
    const language = site.language();
    const midnight = (/** @type {number} */ time) => new Date(time).setHours(0, 0, 0, 0);
    const days = Math.round((midnight(ms) - midnight(Date.now())) / DAY_MS);
    if (days !== 0 && days !== -1) return new Date(ms).toLocaleDateString(language, { dateStyle: 'medium' });
    const day = new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(days, 'day');
    return `${day} ${new Date(ms).toLocaleTimeString(language, { timeStyle: 'short', hourCycle: 'h23' })}`;
  }

  return Object.freeze({
    list, save, adopt, remove, restore, onChange, allowInFrame, describeTime,
    isAvailable: () => isAvailable, hasUnsaved: () => unsaved.size > 0,
  });
})();
