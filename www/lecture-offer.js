// Describes a lecture for the share dialog: its links, its parts and its length.
/* global lectureCards, lectureOutline, site */
/* exported lectureOffer */

/** @typedef {{ cards: HTMLElement[], hasEnds: boolean }} Slides Cards, perhaps between an opening and a summary. */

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
  const itemsOf = ({ cards, hasEnds }, nameOf = itemOf) => hasEnds ? ['opening', ...cards.map(nameOf), 'summary'] : cards.map(nameOf);

  /**
   * The value of the parameter `deck`, encoded for a URL.
   * @param {Slides} slides
   * @param {(card: HTMLElement) => string} [nameOf]
   */
  const deckOf = (slides, nameOf) => itemsOf(slides, nameOf).map(encodeURIComponent).join(',');

  /**
   * The screens of the opening and those of the summary.
   * @param {Slides} slides
   */
  const endsOf = slides => ['opening', 'summary'].map(kind => slides.hasEnds ? lectureOutline.screens(kind, itemsOf(slides)) : []);

  /**
   * Some programs drop the fragment of a link, so the slides go there only if a server might refuse them in the query.
   * @param {string} deck
   */
  function address(deck) {
    const longest = Math.max(site.ownUrl('lecture/').length, site.link('lecture/').length);
    const fits = longest + `?embed=1&deck=${deck}&theme=light`.length <= URL_LENGTH_MAX;
    return fits ? { query: `embed=1&deck=${deck}` } : { query: 'embed=1', fragment: `deck=${deck}` };
  }

  /**
   * @param {Slides} slides
   * @returns {Offer}
   */
  function of(slides) {
    const [opening, closing] = endsOf(slides).map(screens =>
      screens.map(({ title, lead, rows }) => ({ title, outline: { lead, rows: rows.map(({ text }) => text) } })));
    // In this browser, an own slide finds its poster under the item with which it is stored.
    const here = address(deckOf(slides, card => card.matches('.own') ? card.id : itemOf(card)));
    const parts = [...opening, ...slides.cards.map(offerOf), ...closing];
    return { kind: 'lecture', title: '', page: 'lecture/', ...here, elsewhere: address(deckOf(slides)), parts };
  }

  /**
   * The minutes follow `crates/site-generator/src/pages/lectures.rs`. A screen of the summary takes two.
   * @param {Slides} slides
   */
  function summary(slides) {
    const screens = endsOf(slides)[1].length;
    const minutes = slides.cards.reduce((sum, card) => sum + Number(card.dataset.minutes), Math.ceil(screens / 2) + 2 * screens);
    return `${fill(words().count, itemsOf(slides).length)} · ${fill(words().estimate, minutes)}`;
  }

  /** @param {HTMLElement} card */
  const duration = card => fill(words().minutes, Number(card.dataset.minutes));

  return Object.freeze({ of, deckOf, endsOf, summary, duration });
})();
