// The kinds of item in the parameter `deck`, and the slide that each stands for.
/* global lectureOutline, site */
/* exported lectureItems */

/**
 * A slide is drawn either by the shell, with `draw`, or by a page of the site in a frame, with `page` and `query`.
 * @typedef {object} LectureSlide
 * @property {string} title
 * @property {number} last Its last press. The first picture is press 0.
 * @property {(press: number, open: (position: number) => void) => HTMLElement} [draw]
 * @property {string} [page] A path in the language's folder, such as `sandbox/`.
 * @property {string} [query]
 * @property {string} [poster] The picture that it shows while it loads.
 * @property {(press: number) => boolean} [plays] Whether a forward press first shows the end of this one.
 * @property {string[]} [steps] The value of `data-step` for each press, which the styles for paper read.
 *
 * @typedef {{ matches: (item: string) => boolean, slide: (item: string, items: string[]) => LectureSlide }} ItemKind
 */

const lectureItems = (() => {
  /** `Presses::parse_count` in `crates/scene/src/slide/presses.rs` has the same limit. */
  const PRESSES_MAX = 200;

  const QUESTION_STEPS = ['question', 'game', 'answer', 'fix'];

  /** @type {ItemKind[]} The first kind that matches an item decides. */
  const KINDS = [
    { matches: item => item === 'opening' || item === 'summary', slide: outline },
    { matches: item => item === 'problems' || item === 'principles', slide: images },
    { matches: item => storyOf(item) !== undefined, slide: story },
    { matches: item => /^\d+\./.test(item) && parseInt(item) >= 1 && parseInt(item) <= PRESSES_MAX, slide: run },
    { matches: item => offerOf(item)?.kind === 'question', slide: question },
  ];

  /**
   * @param {string} item
   * @returns {Offer | undefined}
   */
  function offerOf(item) {
    const json = document.getElementById(item)?.dataset.offer;
    return json && JSON.parse(json);
  }

  /** @type {ItemKind['slide']} */
  function outline(item, items) {
    const screens = lectureOutline.screens(item, items);
    const title = JSON.parse(document.getElementById('words')?.textContent ?? '')[`lecture.${item}`];
    return { title, last: screens.length - 1, draw: (press, open) => lectureOutline.draw(screens[press], open) };
  }

  /** @type {ItemKind['slide']} */
  function images(item) {
    const all = document.querySelectorAll(`#${item} .slide-image > svg`);
    const draw = (/** @type {number} */ press) => {
      const slide = Object.assign(document.createElement('div'), { className: 'whole-image' });
      slide.append(all[press].cloneNode(true));
      return slide;
    };
    return { title: lectureOutline.titleOf(item), last: all.length - 1, draw };
  }

  /**
   * A main path has a card, and an own run is played on the page of one.
   * @param {string} item
   */
  function storyOf(item) {
    const [offer, own] = [offerOf(item), site.ownStory(item)];
    if (offer?.kind === 'story') return offer;
    return own && (own.page === 'sandbox/' || offerOf(item.split('.', 2).join('.'))) ? own : undefined;
  }

  /** @type {ItemKind['slide']} */
  function story(item) {
    const { page, query, presses = 0 } = storyOf(item) ?? {};
    return { title: lectureOutline.titleOf(item), last: presses, page, query, plays: press => press > 0 };
  }

  /** @type {ItemKind['slide']} */
  function run(item) {
    const query = String(site.slideParameters(item));
    return { title: lectureOutline.titleOf(item), last: parseInt(item), page: 'sandbox/', query, poster: lectureOutline.posterOf(item) };
  }

  /** @type {ItemKind['slide']} */
  function question(item) {
    const { title, page, query, presses = 0 } = /** @type {Offer} */ (offerOf(item));
    return { title, last: presses, page, query, steps: QUESTION_STEPS, plays: press => press >= QUESTION_STEPS.indexOf('answer') };
  }

  const kindOf = (/** @type {string} */ item) => KINDS.find(kind => kind.matches(item));

  /**
   * Unknown items may come from a later release, and are skipped.
   * @param {string} deck
   * @returns {(LectureSlide & { item: string, inDeck: number })[]} `inDeck` also counts the skipped items.
   */
  function read(deck) {
    const known = deck.split(',').flatMap((item, inDeck) => {
      const kind = kindOf(item);
      if (item && !kind) console.info(`deck=${item.slice(0, 40)} is not known and has no effect`);
      return kind ? { item, inDeck, kind } : [];
    });
    const items = known.map(({ item }) => item);
    return known.map(({ item, inDeck, kind }) => ({ ...kind.slide(item, items), item, inDeck }));
  }

  return { read };
})();
