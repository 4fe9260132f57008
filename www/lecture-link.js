// Turns the URL of a slide with the parameter `deck` into that of the lecture's shell, at the same slide and press.
// The build puts this file before `start.js`.
/* global deckItem, slideUrl */
/* exported lectureLink */
const lectureLink = (() => {
  'use strict';

  /** The parameters that must not reach the lecture's other slides. */
  const OF_SLIDE = [...slideUrl.PARAMETERS, 'outline', 'position', 'present', 'pictures', 'make-slide', 'page'];

  /** Those of them that a question's item cannot hold. */
  const OF_QUESTION = ['ask', 'answers', 'right', 'view', 'panels', 's'];

  /** These tell the stories of one page apart. A pasted story keeps its `presses` when its lesson changes. */
  const OF_STORY = ['story', 'first', 'chapter', 's'];

  /**
   * Whether the URL shows this item of `deck`.
   * @param {string} item
   * @param {string} page such as `heartbeat/`
   * @param {Slide} slide
   * @param {URLSearchParams} query
   */
  function shows(item, page, slide, query) {
    if (slide.kind === 'none') return item === (query.get('outline') ?? 'two-buttons');
    const named = deckItem.parse(item);
    if (named?.kind !== slide.kind) return false;
    const isSame = (/** @type {string} */ name) => (query.get(name) ?? '0') === (named.query.get(name) ?? '0');
    switch (slide.kind) {
      case 'question': return named.page === page;
      case 'story': return named.page === page && OF_STORY.every(isSame);
      case 'steps': return slideUrl.PARAMETERS.filter(name => named.query.has(name)).every(isSame);
    }
  }

  /**
   * @param {string} path The current page, such as `en/heartbeat/`.
   * @param {Slide} slide
   * @param {URLSearchParams} query With the run of the fragment, if it is there.
   * @returns {{ query: URLSearchParams, fragment: URLSearchParams } | undefined} Nothing if the page is no part of a lecture.
   */
  function toShell(path, slide, query) {
    const page = path.slice(path.indexOf('/') + 1);
    if (!query.get('deck') || page === 'lecture/' || slide.counter === 'deck') return undefined;

    // A slide can occur twice, and then `position` decides.
    const matches = (query.get('deck') ?? '').split(',').map(item => shows(item, page, slide, query));
    const given = Number(query.get('position'));
    const position = matches[given] ? given : matches.indexOf(true);
    if (position < 0 && (slide.kind !== 'none' || query.has('s'))) return undefined;

    const fragment = new URLSearchParams({ position: String(Math.max(position, 0)) });
    // The opening and the summary have a last screen too.
    const press = slide.kind === 'none' && query.get('step') === 'last' ? 'last' : slide.press;
    fragment.set('press', String(press));
    const ofQuestion = String(new URLSearchParams([...query].filter(([name]) => OF_QUESTION.includes(name))));
    if (slide.kind === 'question' && ofQuestion !== 'ask=1') fragment.set(`slide-${position}`, ofQuestion);

    const shared = new URLSearchParams([...query].filter(([name]) => !OF_SLIDE.includes(name)));
    shared.set('embed', '1');
    return { query: shared, fragment };
  }

  return Object.freeze({ toShell });
})();
