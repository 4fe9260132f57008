// "Your logs" on the page of exercises: the documents of typed logs, and their list under "Examples". The first key after an
// example, a link or a row makes a document, and further keys save themselves.
/* global documents */
/* exported ownLogs */
const ownLogs = (() => {
  'use strict';

  /** The key in `sessionStorage` under which 3.0.0 kept a text that the URL did not hold. */
  const OLD_DRAFT = 'playground.exercise-draft';

  /** How many characters of typed logs name them. */
  const NAME_LENGTH = 40;

  /** @type {StoredDocument<string> | undefined} The one that is being typed. */
  let typing;

  /** @type {StoredDocument<string>[]} For the Undo of "Clear". */
  let cleared = [];

  /** @param {string} id */
  const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

  /** @returns {StoredDocument<string>[]} */
  const list = () => documents.list('logs').filter(({ body }) => typeof body === 'string');

  /** @returns {string | undefined} The logs that were being typed before a reload, or in the other language. */
  function start() {
    const id = new URLSearchParams(location.hash.slice(1)).get('typed') ?? history.state?.logs;
    typing = migrate() ?? list().find(it => it.id === id);
    byId('clear-logs').addEventListener('click', clearOrUndo);
    documents.onChange(show);
    show();
    return typing?.body;
  }

  function migrate() {
    try {
      const text = documents.isAvailable() && sessionStorage.getItem(OLD_DRAFT);
      const document = text ? documents.adopt('logs', text) : undefined;
      if (document?.isStored) sessionStorage.removeItem(OLD_DRAFT);
      return document;
    } catch {
      // A blocked storage has nothing to migrate.
      return undefined;
    }
  }

  /** @param {string} text An emptied field ends the document, and is not saved. */
  function type(text) {
    typing = text.trim() && documents.isAvailable() ? documents.save('logs', text, typing) : undefined;
    show();
  }

  /** Call this when other logs have taken the field. */
  function end() {
    typing = undefined;
    show();
  }

  /** One button does both, so that it keeps the focus. */
  function clearOrUndo() {
    const rows = list();
    for (const { id } of rows) documents.remove('logs', id);
    if (!rows.length) cleared.forEach(document => documents.restore('logs', document));
    cleared = rows;
    end();
  }

  function show() {
    const rows = list();
    const name = (/** @type {string} */ logs) => logs.trim().replace(/\s*\n\s*/g, ' / ').slice(0, NAME_LENGTH);
    byId('own-logs').replaceChildren(...rows.map(({ body }) => new Option(name(body), body)));
    byId('own-logs').hidden = !rows.length;
    byId('not-stored').hidden = rows.every(({ isStored }) => isStored);

    const button = byId('clear-logs');
    button.hidden = !rows.length && !cleared.length;
    button.textContent = (rows.length ? button.dataset.clear : button.dataset.undo) ?? '';
    if (history.state?.logs !== typing?.id) history.replaceState({ ...history.state, logs: typing?.id }, '');
  }

  /** By this, the page in another language finds the logs. */
  const fragment = () => typing ? `#typed=${typing.id}` : '';

  return Object.freeze({ start, type, end, fragment });
})();
