// The one reader of an item of the parameter `deck` in JavaScript. `crates/scene/src/slide/mod.rs` and
// `story_slide/mod.rs` write these items, and `tests/slides.json` tests both sides.
/* global slideUrl */
/* exported deckItem */

/**
 * @typedef {object} DeckItem
 * @property {'outline' | 'images' | 'story' | 'question' | 'steps'} kind
 * @property {string} [page] The page that shows it, such as `sandbox/`. The shell itself draws the first two kinds.
 * @property {URLSearchParams} query
 * @property {number} [presses] Present if the item holds its whole slide. Any other needs the card with its name.
 */

const deckItem = (() => {
  'use strict';
  const NAME = /^[a-z][a-z0-9-]*$/;
  const SHARE = /^[\w-]+$/;
  const PANELS = /^(roles|state|(ring|logs|caches)(-(ring|logs|caches))*)$/;

  /** @type {Map<string, DeckItem['kind']>} */
  const DRAWN = new Map([['opening', 'images'], ['problems', 'images'], ['principles', 'images'], ['end', 'images'], ['summary', 'outline']]);

  /**
   * @param {string} item
   * @returns {DeckItem | undefined} Nothing if it is cut off, or has a form of a later release.
   */
  function parse(item) {
    const drawn = isBridge(item) ? 'images' : DRAWN.get(item);
    if (drawn) return { kind: drawn, query: toQuery({}) };
    if (item === 'two-buttons') return { kind: 'story', page: '', query: toQuery({ story: 'main', first: '1' }) };
    if (/^finale(-\d+)*$/.test(item)) return { kind: 'story', page: '', query: toQuery({ story: item }) };
    if (NAME.test(item)) return { kind: 'question', page: `${item}/`, query: toQuery({ ask: '1' }) };
    const parts = item.split('.').map(part => part.replace(/~([012])/g, (_, nth) => '~.,'[nth]));
    return parts[0] === 'story' ? parseStory(parts.slice(1)) : parseSteps(parts);
  }

  /**
   * @param {string[]} parts
   * @returns {DeckItem | undefined}
   */
  function parseStory([name, stops, s = '', chapter = '0', title]) {
    if (!NAME.test(name)) return undefined;
    const page = name === 'home' ? '' : `${name}/`;
    if (stops === undefined) return { kind: 'story', page, query: toQuery({ story: 'main' }) };
    if (!SHARE.test(s) || !/^\d+$/.test(chapter)) return undefined;
    const presses = stops.split('-').length - 1;
    const values = { story: stops, presses: String(presses), chapter: chapter === '0' ? '' : chapter, title, s };
    return { kind: 'story', page, query: toQuery(values), presses };
  }

  /**
   * @param {string[]} parts
   * @returns {DeckItem | undefined}
   */
  function parseSteps([count, s = '', stride, topic, panels, stops, title, point]) {
    const presses = slideUrl.parseCount(count);
    if (!presses || !SHARE.test(s)) return undefined;
    if (stride !== undefined && !['raft', 'story', 'term'].includes(stride)) return undefined;
    if (panels !== undefined && !PANELS.test(panels)) return undefined;
    if (stops && !/^\d+(-\d+)*$/.test(stops)) return undefined;
    const moves = stride === undefined ? { steps: count } : { presses: count, stride, topic, stops, title, point };
    const query = toQuery({ embed: '1', present: '1', view: 'raft', panels, ...moves, s });
    return { kind: 'steps', page: 'sandbox/', query, presses };
  }

  /** @param {Record<string, string | undefined>} values Empty ones are left out. */
  function toQuery(values) {
    return new URLSearchParams(Object.entries(values).flatMap(([name, value]) => value ? [[name, value]] : []));
  }

  /**
   * Whether it is a slide that somebody has made, and so has no card of the site.
   * @param {unknown} item
   */
  const isOwn = item => typeof item === 'string' && parse(item)?.presses !== undefined;

  /**
   * Whether its share string has its checksum, which is CRC-16/IBM-SDLC. `crates/simulation/src/share/mod.rs` reads the run,
   * but a lecture must know of a cut before the simulation has loaded. Like that reader, this allows letters after the run.
   * @param {string} item
   */
  function hasWholeRun(item) {
    const [POLYNOMIAL, RESIDUE] = [0x8408, 0xf0b8];
    const letters = (parse(item)?.query.get('s') ?? '').slice('v4'.length).replaceAll('-', '+').replaceAll('_', '/');
    let crc = 0xffff;
    for (const byte of atob(letters.length % 4 === 1 ? letters.slice(0, -1) : letters)) {
      crc ^= byte.charCodeAt(0);
      for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
      if (crc === RESIDUE) return true;
    }
    return false;
  }

  /** @param {string} item */
  const isBridge = item => /^bridge\.[a-z-]+$/.test(item);

  /**
   * Whether a lecture gets it by a tick, and not by a card.
   * @param {string} item
   */
  const isAddition = item => item === 'opening' || item === 'summary' || isBridge(item);

  /**
   * Gives an own story this title, unless it has one. Any other item stays as it is.
   * @param {string} item
   * @param {string} title
   */
  function withTitle(item, title) {
    const named = parse(item);
    if (!title || named?.kind !== 'story' || !isOwn(item) || named.query.has('title')) return item;
    const [story, page, stops, share, chapter = '0'] = item.split('.');
    return [story, page, stops, share, chapter, title.replace(/[~.,]/g, sign => `~${'~.,'.indexOf(sign)}`)].join('.');
  }

  return Object.freeze({ parse, isOwn, hasWholeRun, isBridge, isAddition, withTitle });
})();
