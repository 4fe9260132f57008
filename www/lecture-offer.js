// Describes a lecture for the share dialog: its links, its parts and its length.
/* global deckItem, lectureCards, lectureOutline, lectureTalk, site */
/* exported lectureOffer */

/**
 * @typedef {Omit<Order, 'ids'> & { cards: HTMLElement[] }} Slides A lecture's cards, and what stands around them.
 *
 * @typedef {object} Part One slide of a lecture.
 * @property {string} item As in the parameter `deck`, but a finale has its patterns.
 * @property {DeckItem['kind']} kind
 * @property {HTMLElement} [card] The opening, the summary and the bridges have none.
 * @property {TalkPlace} place
 * @property {Offer} offer The slide on its own.
 */

const lectureOffer = (() => {
  'use strict';
  const { fill, itemOf, offerOf } = lectureCards;

  /** Many web servers refuse a request line of more than 8 KB, which also has the method and the protocol. */
  const URL_LENGTH_MAX = 8000;

  const words = () => /** @type {HTMLElement} */ (document.querySelector('.lecture')).dataset;

  /**
   * Puts the opening, the bridges and the summary among the names of a lecture's cards.
   * @param {string[]} names
   * @param {Pick<Order, 'hasEnds' | 'hasBridges'>} order
   */
  function withAdditions(names, { hasEnds, hasBridges }) {
    const first = names.find(lectureTalk.patternOf);
    const items = names.flatMap(name => hasBridges && name !== first && lectureTalk.patternOf(name) ? [name.replace('story.', 'bridge.'), name] : name);
    return hasEnds ? ['opening', ...withLast(items, 'summary')] : items;
  }

  /**
   * Adds a name at the end, where only the last screen stays behind it.
   * @param {string[]} names
   * @param {string} name
   */
  const withLast = (names, name) => names.toSpliced(names.at(-1) === 'end' ? -1 : names.length, 0, name);

  /**
   * @param {Slides} slides
   * @param {(card: HTMLElement) => string} nameOf
   */
  const itemsOf = (slides, nameOf = itemOf) => withAdditions(slides.cards.map(nameOf), slides);

  /**
   * The value of the parameter `deck`, encoded for a URL.
   * @param {Slides} slides
   * @param {(card: HTMLElement) => string} [nameOf]
   */
  const deckOf = (slides, nameOf) => itemsOf(slides, nameOf).map(encodeURIComponent).join(',');

  /**
   * @param {Slides} slides
   * @returns {Part[]}
   */
  function partsOf(slides) {
    const items = itemsOf(slides);
    return items.map((item, position) => {
      const { kind } = /** @type {DeckItem} */ (deckItem.parse(item));
      const [card, place] = [slides.cards.find(it => itemOf(it) === item), lectureTalk.placeOf(items, position, slides)];
      const offer = card ? offerOf(card) : { kind: 'slide', title: '', page: 'lecture/', query: `deck=${item}` };
      if (kind === 'images') {
        const [title] = lectureTalk.said(lectureTalk.screens(item, place)[0], 'title');
        Object.assign(offer, { title, query: lectureTalk.queryOf(item, place) });
      } else if (item === 'finale') {
        item = lectureTalk.finaleOf(place);
        Object.assign(offer, { story: item, query: offer.query.replace('finale', item) });
      }
      return { item, kind, card, place, offer };
    });
  }

  /** @param {Slides} slides */
  const summaryOf = slides => slides.hasEnds ? lectureOutline.screens(itemsOf(slides)) : [];

  /**
   * Some programs drop the fragment of a link, so the slides go there only if a server might refuse them in the query.
   * @param {string} deck
   * @param {Byline} byline
   */
  function address(deck, byline) {
    const longest = Math.max(site.ownUrl('lecture/').length, site.link('lecture/').length);
    const words = lectureTalk.bylineQuery(byline);
    const fits = longest + `?embed=1&deck=${deck}${words}&theme=light`.length <= URL_LENGTH_MAX;
    return fits ? { query: `embed=1&deck=${deck}${words}` } : { query: `embed=1${words}`, fragment: `deck=${deck}` };
  }

  /**
   * @param {Slides} slides
   * @returns {Offer}
   */
  function of(slides) {
    const lists = () => summaryOf(slides).map(({ title, rows }) => ({ title, rows: rows.map(({ text }) => text) }));
    const parts = partsOf(slides).flatMap(({ kind, offer }) => /** @type {object[]} */ (kind === 'outline' ? lists() : [offer]));
    // In this browser, an own slide finds its poster under the item with which it is stored.
    const here = address(deckOf(slides, card => card.matches('.own') ? card.id : itemOf(card)), slides);
    return { kind: 'lecture', title: '', page: 'lecture/', ...here, elsewhere: address(deckOf(slides), slides), parts };
  }

  /**
   * The minutes follow `crates/site-generator/src/pages/lectures.rs`. A screen of the summary takes two.
   * @param {Slides} slides
   */
  function summary(slides) {
    const items = itemsOf(slides);
    const bridges = items.filter(deckItem.isBridge).length;
    const ofAdditions = Number(slides.hasEnds) + Math.ceil(bridges / 2) + 2 * summaryOf(slides).length;
    const minutes = slides.cards.reduce((sum, card) => sum + Number(card.dataset.minutes), ofAdditions);
    return `${fill(words().count, items.length - bridges)} · ${fill(words().estimate, minutes)}`;
  }

  /** @param {HTMLElement} card */
  const duration = card => fill(words().minutes, Number(card.dataset.minutes));

  return Object.freeze({ of, withAdditions, withLast, deckOf, partsOf, summaryOf, summary, duration });
})();
