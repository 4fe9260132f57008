// The one reader of a slide's URL in JavaScript. `crates/player/src/host/slide_params.rs` is the app's, and
// `tests/slides.json` tests both.
/* exported slideUrl */

/**
 * @typedef {object} Slide
 * @property {'story' | 'question' | 'steps' | 'none'} kind
 * @property {boolean} isPresented Whether the URL implies `embed=1` and `present=1`.
 * @property {number | 'last'} press The one at which it opens.
 * @property {number} [presses] The last press, if the URL says it.
 * @property {'own' | 'deck' | 'lecture'} counter Who has the clicker, and counts the presses.
 *
 * @typedef {object} SlidePage The `dataset` of a page's `<html>`.
 * @property {string} [page]
 * @property {string} [view] Present if a counterexample takes the place of the page's own run.
 * @property {string} [hasQuestion]
 */

const slideUrl = (() => {
  'use strict';
  const PRESSES_MAX = 200;
  const QUESTION_STEPS = ['question', 'game', 'answer', 'fix'];

  /** Every parameter that describes one slide. */
  const PARAMETERS = ['s', 'view', 'panels', 'step', 'presses', 'steps', 'stride', 'topic', 'stops', 'title', 'point',
    'story', 'chapter', 'first', 'ask', 'answers', 'right'];

  /**
   * @param {string | null} value
   * @returns {number | undefined} Nothing unless it is a possible number of presses.
   */
  function parseCount(value) {
    const count = /^\+?\d+$/.test(value ?? '') ? Number(value) : 0;
    return count >= 1 && count <= PRESSES_MAX ? count : undefined;
  }

  /**
   * A story beats a question, and a question beats steps.
   * @param {URLSearchParams} query
   * @param {SlidePage} page
   * @param {boolean} isFramed
   * @returns {Slide}
   */
  function read(query, page, isFramed) {
    const counter = counterOf(query, isFramed);
    const hasShop = ['home', 'lesson', 'sandbox'].includes(page.page ?? '');
    const presses = parseCount(query.get('presses'));
    const press = query.get('step') === 'last' ? 'last' : 0;
    if (hasShop && query.has('story')) return { kind: 'story', isPresented: true, press, presses, counter };

    const ask = query.get('ask') ?? '';
    if (ask !== '' && ask !== '0') {
      const canAsk = hasShop && page.view === undefined && (ask !== '1' || page.hasQuestion !== undefined);
      if (!canAsk) return { kind: 'none', isPresented: true, press: 0, counter };
      const step = Math.max(QUESTION_STEPS.indexOf(query.get('step') ?? ''), 0);
      return { kind: 'question', isPresented: true, press: step, counter };
    }

    const steps = presses ?? parseCount(query.get('steps'));
    if (steps && query.get('view') === 'raft') return { kind: 'steps', isPresented: false, press, presses: steps, counter };
    return { kind: 'none', isPresented: false, press: 0, counter };
  }

  /**
   * @param {URLSearchParams} query
   * @param {boolean} isFramed
   * @returns {Slide['counter']}
   */
  function counterOf(query, isFramed) {
    if (query.has('in-lecture')) return 'lecture';
    return isFramed && query.get('host') === 'deck' ? 'deck' : 'own';
  }

  return Object.freeze({ PARAMETERS, QUESTION_STEPS, parseCount, read });
})();
