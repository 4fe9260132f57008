// Describes a lecture for the share dialog: its name, its links, its parts and its length.
/* global deckItem, deckLink, lectureCards, lectureEdits, lectureOutline, lectureTalk, site */
/* exported lectureOffer */

/**
 * @typedef {Byline & Omit<Order, 'ids'> & { cards: HTMLElement[] }} Slides A lecture's cards, and what stands around them.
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
   * @param {Slides} slides
   * @param {(card: HTMLElement) => string} nameOf
   */
  const itemsOf = (slides, nameOf = itemOf) => lectureEdits.deckOf({ ...slides, ids: slides.cards.map(nameOf) });

  /**
   * The items for a short link. A card of the site goes by its id, which stays right in later releases.
   * @param {Slides} slides
   */
  const shortDeckOf = slides => deckLink.shorten(itemsOf(slides, card => card.matches('.own') ? itemOf(card) : card.id));

  /**
   * @param {Slides} slides
   * @returns {Part[]}
   */
  function partsOf(slides) {
    const items = itemsOf(slides);
    const cards = new Map(slides.cards.map(card => [itemOf(card), card]));
    return items.map((item, position) => {
      const { kind } = /** @type {DeckItem} */ (deckItem.parse(item));
      const [card, place] = [cards.get(item), lectureTalk.placeOf(items, position, slides)];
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
   * @param {string[]} names
   * @param {Byline} byline
   */
  function address(names, byline) {
    const longest = Math.max(site.ownUrl('lecture/').length, site.link('lecture/').length);
    const head = `embed=1&${deckLink.head(names, byline)}`;
    const deck = `deck=${deckLink.encode(names)}`;
    const fits = longest + `?${head}&${deck}&theme=light`.length <= URL_LENGTH_MAX;
    return fits ? { query: `${head}&${deck}` } : { query: head, fragment: deck };
  }

  /**
   * @param {Slides} slides
   * @returns {Offer}
   */
  function of(slides) {
    // In this browser, an own slide finds its poster under the item with which it is stored.
    const here = address(itemsOf(slides, card => card.matches('.own') ? card.id : itemOf(card)), slides);
    return { kind: 'lecture', title: '', page: 'lecture/', ...here, elsewhere: address(shortDeckOf(slides), slides) };
  }

  /**
   * The slides of a lecture's code. A deck gets the summary as lists.
   * @param {Slides} slides
   */
  function offersOfParts(slides) {
    const lists = () => summaryOf(slides).map(({ title, rows }) => ({ title, rows: rows.map(({ text }) => text) }));
    return partsOf(slides).flatMap(({ kind, offer }) => /** @type {object[]} */ (kind === 'outline' ? lists() : [offer]));
  }

  /**
   * Its title, else the name of its ready deck, else that of its first slide.
   * @param {Lecture} lecture
   */
  function nameOf({ talk, from, deck, own }) {
    if (talk) return talk;
    const ready = from && document.querySelector(`[data-lecture="${CSS.escape(from)}"][data-name]`);
    if (ready) return ready.getAttribute('data-name') ?? '';
    const first = lectureEdits.orderOf(deck).ids.find(id => id !== 'problems');
    if (!first) return words().unnamed ?? '';
    return String(own.find(slide => slide?.item === first)?.title || lectureOutline.titleOf(first));
  }

  /**
   * The minutes follow `crates/site-generator/src/pages/lectures.rs`. A screen of the summary takes two.
   * @param {Slides} slides
   */
  function summary(slides) {
    const items = itemsOf(slides);
    const bridges = items.filter(deckItem.isBridge).length;
    const ofEnds = slides.hasEnds ? 1 + 2 * lectureOutline.countScreens(items) : 0;
    const ofAdditions = ofEnds + Math.ceil(bridges / 2);
    const minutes = slides.cards.reduce((sum, card) => sum + Number(card.dataset.minutes), ofAdditions);
    return `${fill(words().count, items.length - bridges)} · ${fill(words().estimate, minutes)}`;
  }

  /** @param {HTMLElement} card */
  const duration = card => fill(words().minutes, Number(card.dataset.minutes));

  return Object.freeze({ of, itemsOf, shortDeckOf, partsOf, offersOfParts, nameOf, summaryOf, summary, duration });
})();
