// Turns the URL of a slide with the parameter `deck` into that of the lecture's shell, at the same slide and press. The
// build puts this file before `start.js`.
/* global site */
/* exported lectureLink */
var lectureLink = (() => {
  'use strict';

  /** The parameters that describe one slide, and not the whole lecture. */
  const OF_SLIDE = ['s', 'view', 'panels', 'presses', 'steps', 'stride', 'topic', 'stops', 'title', 'point', 'ask', 'answers',
    'right', 'step', 'outline', 'position', 'present', 'pictures', 'make-slide', 'page'];

  /** Those of them that a question's item cannot hold. */
  const OF_QUESTION = ['ask', 'answers', 'right', 'view', 'panels', 's'];

  const QUESTION_STEPS = ['question', 'game', 'answer', 'fix'];

  /** @param {URLSearchParams} query */
  const asks = query => !['0', '', null].includes(query.get('ask'));

  /** @param {URLSearchParams} query */
  const hasPresses = query => !asks(query) && (query.has('presses') || query.has('steps'));

  /**
   * Whether the URL shows this item of `deck`.
   * @param {string} item
   * @param {string} page such as `heartbeat/`
   * @param {URLSearchParams} query
   */
  function shows(item, page, query) {
    if (asks(query)) return `${item}/` === page;
    if (!hasPresses(query)) return item === (query.get('outline') ?? 'two-buttons');
    const isSame = (/** @type {string[]} */ [name, value]) => ['embed', 'present'].includes(name) || query.get(name) === value;
    return /^\d+\./.test(item) && [...site.slideParameters(item)].every(isSame);
  }

  /**
   * @param {string} path The current page, such as `en/heartbeat/`.
   * @param {URLSearchParams} query
   * @returns {{ query: URLSearchParams, fragment: URLSearchParams } | undefined} Nothing if the page is no part of a lecture.
   */
  function toShell(path, query) {
    const page = path.slice(path.indexOf('/') + 1);
    const isCountedByDeck = query.get('host') === 'deck' && window.parent !== window;
    if (!query.get('deck') || page === 'lecture/' || isCountedByDeck) return undefined;

    // A slide can occur twice, and then `position` decides.
    const matches = (query.get('deck') ?? '').split(',').map(item => shows(item, page, query));
    const given = Number(query.get('position'));
    const position = matches[given] ? given : matches.indexOf(true);
    if (position < 0 && (asks(query) || hasPresses(query) || query.has('s'))) return undefined;

    const step = query.get('step') ?? '';
    const fragment = new URLSearchParams({ position: String(Math.max(position, 0)) });
    if (asks(query)) fragment.set('press', String(Math.max(QUESTION_STEPS.indexOf(step), 0)));
    else if (step === 'last') fragment.set('press', 'last');
    const ofQuestion = String(new URLSearchParams([...query].filter(([name]) => OF_QUESTION.includes(name))));
    if (asks(query) && ofQuestion !== 'ask=1') fragment.set(`slide-${position}`, ofQuestion);

    const shared = new URLSearchParams([...query].filter(([name]) => !OF_SLIDE.includes(name)));
    shared.set('embed', '1');
    return { query: shared, fragment };
  }

  return Object.freeze({ toShell });
})();
