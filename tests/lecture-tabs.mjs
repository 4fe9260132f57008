// A browser for `lectures.test.mjs`: tabs that run the lecturers' scripts without a page, and share one storage.
import { readFileSync } from 'node:fs';
import { Script } from 'node:vm';

const read = path => readFileSync(new URL(path, import.meta.url), 'utf8');

export const DECKS = Object.fromEntries(read('released/decks.txt').split('\n').filter(line => line && !line.startsWith('#'))
  .map(line => line.split(' | ')).map(([name, items]) => [name, items.split(' ')]));

const FILES = ['documents', 'slide-url', 'deck-item', 'lecture-talk', 'deck-link', 'lecture-edits', 'lecture-storage', 'lecture', 'lecture-address'];

/** The three modules that read the page's cards give way to these, for which every name has a card. */
const WITHOUT_CARDS = `
  const lectureCards = { idOfSiteCard: name => deckItem.isOwn(name) ? undefined : name, slidesOf: lecture => lecture };
  const lectureOffer = { shortDeckOf: lecture => deckLink.shorten(lecture.deck) };
  const lectureOutline = { canShow: deckItem.isOwn, canShowOwn: deckItem.isOwn };`;

const SCRIPTS = new Script(`${FILES.map(name => read(`../www/${name}.js`)).join('\n')} ${WITHOUT_CARDS}
  ({ documents, deckItem, deckLink, lectureEdits, lectureStorage, lecture, lectureAddress })`);

export class Storage {
  #isRefusing = false;
  #listeners = [];

  constructor(values = {}) {
    Object.assign(this, values);
  }

  getItem(key) {
    return Object.hasOwn(this, key) ? this[key] : null;
  }

  setItem(key, value) {
    if (this.#isRefusing) throw new DOMException('', 'QuotaExceededError');
    this[key] = value;
    for (const listener of this.#listeners) listener();
  }

  removeItem(key) {
    delete this[key];
    for (const listener of this.#listeners) listener();
  }

  refuse(isRefusing) {
    this.#isRefusing = isRefusing;
  }

  listen(listener) {
    this.#listeners.push(listener);
  }
}

/** Loads the scripts, as a page does. `entry` is its place in the tab's history. */
export function load(localStorage, { sessionStorage = new Storage(), entry = { url: 'https://example.org/' }, isFramed = false } = {}) {
  const listeners = {};
  const window = { document: { querySelectorAll: () => [] } };
  window.parent = isFramed ? {} : window;
  const page = SCRIPTS.runInNewContext({
    window, localStorage, sessionStorage, crypto, atob, URL, URLSearchParams, DOMException,
    navigator: {},
    LECTURES: { decks: DECKS, patterns: DECKS['ten-patterns'].filter(item => item.startsWith('story.')), successors: {} },
    addEventListener: (type, listener) => { listeners[type] = listener; },
    removeEventListener: type => { delete listeners[type]; },
    get location() { return new URL(entry.url); },
    history: {
      get state() { return entry.state; },
      replaceState: (state, _, url) => Object.assign(entry, { state, url: String(url) }),
    },
  });
  return { ...page, listeners };
}

export class Tab {
  #storage;
  #entries = [];
  #hasNews = false;

  constructor(storage) {
    this.#storage = storage;
    storage.listen(() => { this.#hasNews = true; });
    this.go('');
  }

  get page() {
    return this.#entries.at(-1).page;
  }

  /** Follows a link to the lecturers' page, with this query or fragment. */
  go(rest) {
    this.#entries.push({ url: `https://example.org/en/lecturers/${rest}` });
    this.reload();
  }

  reload() {
    const entry = this.#entries.at(-1);
    entry.page = load(this.#storage, { entry });
    const { lecture, lectureAddress } = entry.page;
    this.arrival = lectureAddress.arrive();
    lecture.watch(lectureAddress.write);
    lectureAddress.write();
  }

  back({ isCached }) {
    if (this.#entries.length > 1) this.#entries.pop();
    if (isCached) this.page.listeners.pageshow({ persisted: true });
    else this.reload();
  }

  /** A browser tells of another tab's write some time later. */
  hear() {
    if (this.#hasNews) this.page.listeners.storage();
    this.#hasNews = false;
  }
}
