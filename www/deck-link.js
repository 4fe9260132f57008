// Writes and reads a lecture's slides, title and speaker in a link. The names of the ready decks keep it short, and `check`
// shows whether it was cut.
/* global LECTURES, deckItem, lectureTalk */
/* exported deckLink */
var deckLink = (() => {
  'use strict';
  const CHECK_LENGTH = 4;

  /**
   * The slides that a deck's name or range stands for, such as `ten-patterns.1-8`. Any other name stands for itself.
   * @param {string} name
   */
  function expand(name) {
    const [, deck, first, last = first] = /^([a-z\d-]+)(?:\.([1-9]\d*)(?:-([1-9]\d*))?)?$/.exec(name) ?? [];
    if (!Object.hasOwn(LECTURES.decks, deck)) return [name];
    const all = LECTURES.decks[deck];
    if (!first) return all;
    return Number(first) <= Number(last) && Number(last) <= all.length ? all.slice(Number(first) - 1, Number(last)) : [name];
  }

  /**
   * The longest part of a ready deck with which the names go on from this position.
   * @param {string[]} names
   * @param {number} position
   */
  function rangeAt(names, position) {
    let longest = { name: '', length: 0 };
    for (const [deck, all] of Object.entries(LECTURES.decks)) {
      const first = all.indexOf(names[position]);
      let length = 0;
      while (first >= 0 && first + length < all.length && all[first + length] === names[position + length]) length++;
      if (length > longest.length) longest = { name: length === all.length ? deck : `${deck}.${first + 1}-${first + length}`, length };
    }
    return longest;
  }

  /**
   * The inverse of `expand`, wherever it saves characters.
   * @param {string[]} names
   */
  function shorten(names) {
    const short = [];
    for (let position = 0; position < names.length;) {
      const { name, length } = rangeAt(names, position);
      const isShorter = length > 1 && name.length < names.slice(position, position + length).join().length;
      short.push(isShorter ? name : names[position]);
      position += isShorter ? length : 1;
    }
    return short;
  }

  /**
   * FNV-1a. The browser's own hashes are asynchronous, and are missing on a page without HTTPS.
   * @param {string} deck
   * @param {Byline} byline
   */
  function checkOf(deck, { talk, speaker }) {
    const text = [talk, speaker, deck].join('\n');
    let hash = 0x811c9dc5;
    for (let nth = 0; nth < text.length; nth++) hash = Math.imul(hash ^ text.charCodeAt(nth), 0x01000193);
    return (hash >>> 0).toString(36).padStart(CHECK_LENGTH, '0').slice(-CHECK_LENGTH);
  }

  /**
   * The value of the parameter `deck` or `draft`, encoded for a URL.
   * @param {string[]} names
   */
  const encode = names => names.map(lectureTalk.encode).join(',');

  /**
   * The parameters that stand before `deck`, so that a cut there leaves them.
   * @param {string[]} names
   * @param {Byline} byline
   */
  const head = (names, byline) => `check=${checkOf(names.join(), byline)}${lectureTalk.bylineQuery(byline)}`;

  /**
   * @param {URLSearchParams} parameters
   * @param {'deck' | 'draft'} parameter The one with the slides.
   * @returns {Byline & { names: string[], isAltered: boolean }}
   */
  function read(parameters, parameter) {
    const deck = parameters.get(parameter) ?? '';
    const byline = lectureTalk.readByline(name => parameters.get(name));
    const isAltered = parameters.has('check') && parameters.get('check') !== checkOf(deck, byline);
    const names = deck.split(',').flatMap(expand);
    // A slide that is cut can look like a whole one with fewer words.
    if (isAltered && deckItem.isOwn(names.at(-1))) names.pop();
    return { ...byline, names, isAltered };
  }

  /**
   * The ready deck that has exactly these slides.
   * @param {string[]} names
   */
  const readyDeckOf = names => Object.keys(LECTURES.decks).find(deck => LECTURES.decks[deck].join() === names.join());

  return Object.freeze({ shorten, encode, head, read, readyDeckOf });
})();
