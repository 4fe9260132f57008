// A talk's opening, its bridges and its ending. The build has drawn a sheet for each, with every part that it can have
// (`crates/scene/src/talk/sheet.rs`). This removes the parts that do not fit the deck, and fills in the speaker's words.
/* global LECTURES, deckItem, loader, site */
/* exported lectureTalk */

/**
 * @typedef {{ talk: string, speaker: string }} Byline The speaker's title and name. Either may be empty.
 * @typedef {Byline & { shown: number[], next?: number }} TalkPlace The patterns that a screen builds on, and the one
 *   to which it is the bridge.
 */

var lectureTalk = (() => {
  'use strict';

  /** @type {Record<string, string[]>} A sheet for each screen of an item. */
  const SHEETS = { opening: ['opening'], problems: ['opening'], bridge: ['bridge'], principles: ['shop', 'systems'], end: ['end'] };

  const LENGTHS_MAX = { talk: 80, speaker: 40 };
  const LEADING = 1.15;
  const TYPE_SIZE_MIN = 12;

  /** @type {[size: number, path: string] | undefined} The QR code of the address, once the app has encoded it. */
  let code;

  /** @type {CanvasRenderingContext2D | undefined} Reading the page's font for each key of a title would be slow. */
  let ruler;

  /** A saved lecture remembers the address of the site that it came from. */
  const address = () => document.documentElement.dataset.address ?? (site.hasPublicAddress() ? site.link('') : undefined);

  /**
   * The number of the pattern whose story this item is.
   * @param {string} item
   */
  const patternOf = item => LECTURES.patterns.indexOf(item) + 1 || undefined;

  const allPatterns = () => LECTURES.patterns.map((_, nth) => nth + 1);

  /**
   * @param {(name: keyof Byline) => unknown} valueOf Such as that of a URL's parameter.
   * @returns {Byline}
   */
  function readByline(valueOf) {
    const read = (/** @type {keyof Byline} */ name) => {
      const value = valueOf(name);
      const text = typeof value === 'string' ? value.toWellFormed().replace(/\p{Cc}/gu, ' ').trim() : '';
      return [...text].slice(0, LENGTHS_MAX[name]).join('');
    };
    return { talk: read('talk'), speaker: read('speaker') };
  }

  /**
   * Encodes a text for a URL. Many programs take a period at the end of a link for that of its sentence.
   * @param {string} text
   */
  const encode = text => encodeURIComponent(text).replace(/\.$/, '%2E');

  /**
   * The parameters to append to a query, each with its `&`.
   * @param {Byline} byline
   */
  function bylineQuery({ talk, speaker }) {
    return Object.entries({ talk, speaker }).map(([name, value]) => value && `&${name}=${encode(value)}`).join('');
  }

  /**
   * @param {string[]} items The lecture, as in the parameter `deck`.
   * @param {number} position
   * @param {Byline} byline
   * @param {string} [after] The parameter with this name.
   * @returns {TalkPlace}
   */
  function placeOf(items, position, { talk, speaker }, after = '') {
    const item = items[position];
    const given = after.split('-').map(Number).filter(pattern => allPatterns().includes(pattern));
    const next = deckItem.isBridge(item) ? patternOf(item.replace('bridge.', 'story.')) : undefined;
    const shown = [...given, ...items.slice(0, next ? position : undefined).flatMap(it => patternOf(it) ?? [])];
    const needsPatterns = item === 'finale' || item === 'principles';
    return { talk, speaker, next, shown: needsPatterns && !shown.length ? allPatterns() : shown };
  }

  /**
   * The finale's item and the value of its parameter `story`, with the patterns that it lists.
   * @param {TalkPlace} place
   */
  const finaleOf = ({ shown }) => ['finale', ...shown].join('-');

  /**
   * The query of a lecture that has only this item, and shows it as at this place.
   * @param {string} item
   * @param {TalkPlace} place
   */
  function queryOf(item, place) {
    const after = place.shown.length && item !== 'end' ? `&after=${place.shown.join('-')}` : '';
    const hasByline = sheetsOf(item).some(sheet => sheet.querySelector('[data-field]'));
    return `deck=${item}${after}${hasByline ? bylineQuery(place) : ''}`;
  }

  /** @param {string} item */
  function sheetsOf(item) {
    const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById('talk-sheets'));
    return SHEETS[item.split('.')[0]].map(name => /** @type {SVGElement} */ (content.querySelector(`[data-sheet=${name}]`)));
  }

  /**
   * @param {string} item
   * @param {TalkPlace} place
   */
  const screens = (item, place) => sheetsOf(item).map(sheet => screenOf(sheet, place));

  /**
   * @param {SVGElement} sheet
   * @param {TalkPlace} place
   */
  function screenOf(sheet, place) {
    const { shown, next, talk, speaker } = place;
    const facts = [...shown.map(pattern => `shown-${pattern}`), `first-${shown[0]}`, `last-${shown.at(-1)}`, `next-${next}`, address() && 'address'];
    const isTrue = (/** @type {string} */ fact) => facts.includes(fact.replace('!', '')) !== fact.startsWith('!');
    const screen = document.importNode(sheet, true);
    for (const part of screen.querySelectorAll('[data-if]')) {
      if (!part.getAttribute('data-if')?.split(' ').every(clause => clause.split('|').some(isTrue))) part.remove();
    }

    const byline = [talk, speaker].filter(Boolean).join(' · ');
    /** @type {Record<string, string>} */
    const texts = { talk, speaker, byline, address: address()?.replace(/^https?:\/\/|\/$/g, '') ?? '' };
    for (const field of screen.querySelectorAll('[data-field]')) {
      const name = field.getAttribute('data-field') ?? '';
      if (name === 'code') showCode(field);
      else fill(field, texts[name]);
    }
    screen.ariaLabel = ['title', 'caption', 'note', 'description'].flatMap(role => said(screen, role)).join(' ');
    return screen;
  }

  /**
   * @param {Element} screen
   * @param {string} role A value of `data-says`.
   */
  const said = (screen, role) => [...screen.querySelectorAll(`[data-says=${role}]`)].map(part => part.textContent).filter(Boolean);

  /**
   * @param {Element} field
   * @param {string} text An empty one leaves the field its own.
   */
  function fill(field, text) {
    if (text) (field.firstElementChild ?? field).textContent = text;
    const [width, height, largest] = ['data-width', 'data-height', 'font-size'].map(name => Number(field.getAttribute(name)));
    const words = widthsOfWords(field.textContent);
    let size = largest;
    // Only HTML wraps.
    const rowsMax = () => field.firstElementChild ? height / (LEADING * size) : 1;
    while (size > TYPE_SIZE_MIN && countRows(words, width / size) > rowsMax()) size--;
    field.setAttribute('font-size', String(size));
  }

  /**
   * In multiples of the type size. A deck loads its next slide out of sight, where no element has a size.
   * @param {string} text
   */
  function widthsOfWords(text) {
    return text.split(' ').map(word => (ruler ??= newRuler()).measureText(`${word} `).width / 100);
  }

  function newRuler() {
    const context = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
    context.font = `bold 100px ${getComputedStyle(document.body).fontFamily || 'sans-serif'}`;
    return context;
  }

  /**
   * @param {number[]} words
   * @param {number} room
   */
  function countRows(words, room) {
    let [rows, used] = [1, 0];
    for (const word of words) {
      if (used && used + word > room) [rows, used] = [rows + 1, 0];
      // A word that is longer than a row is broken too.
      [rows, used] = [rows + Math.floor((used + word) / room), (used + word) % room];
    }
    return rows;
  }

  /** @param {Element} field */
  function showCode(field) {
    // Without the app, the audience still has the address.
    if (!code) return void loadCode().then(() => showCode(field), () => {});
    field.setAttribute('viewBox', `0 0 ${code[0]} ${code[0]}`);
    field.firstElementChild?.setAttribute('d', code[1]);
  }

  /** Afterwards, the last screen has its QR code at once. */
  async function loadCode() {
    if (address()) code ??= await (await loader.slideTools()).encodeLink(address());
  }

  return Object.freeze({ address, patternOf, readByline, encode, bylineQuery, placeOf, finaleOf, queryOf, screens, said, loadCode });
})();
