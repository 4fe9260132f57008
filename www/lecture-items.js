// The slide that each kind of item in the parameter `deck` stands for.
/* global deckItem, lectureOutline, lectureTalk, slideUrl */
/* exported lectureItems */

/**
 * A slide is drawn either by the shell, with `draw`, or by a page of the site in a frame, with `page` and `query`.
 * @typedef {object} LectureSlide
 * @property {string} title
 * @property {number} last Its last press. The first picture is press 0.
 * @property {(press: number, open: (position: number) => void) => Element} [draw]
 * @property {string} [page] A path in the language's folder, such as `sandbox/`.
 * @property {string} [query]
 * @property {string} [poster] The picture that it shows while it loads.
 * @property {(press: number) => boolean} [plays] Whether a forward press first shows the end of this one.
 * @property {string[]} [steps] The value of `data-step` for each press, which the styles for paper read.
 *
 * @typedef {(item: string, named: DeckItem, place: TalkPlace, items: string[]) => LectureSlide} SlideOfItem
 */

const lectureItems = (() => {
  /** @type {Record<DeckItem['kind'], SlideOfItem>} */
  const SLIDES = { outline, images, story, question, steps };

  /**
   * @param {string} id
   * @returns {Offer | undefined}
   */
  function offerOf(id) {
    const json = document.getElementById(id)?.dataset.offer;
    return json && JSON.parse(json);
  }

  /** @type {SlideOfItem} */
  function outline(item, _named, _place, items) {
    const screens = lectureOutline.screens(items);
    return { title: ownWord(item), last: screens.length - 1, draw: (press, open) => lectureOutline.draw(screens[press], open) };
  }

  const ownWord = (/** @type {string} */ item) => JSON.parse(document.getElementById('words')?.textContent ?? '')[`lecture.${item}`];

  /** @type {SlideOfItem} */
  function images(item, _named, place) {
    const screens = lectureTalk.screens(item, place);
    const title = offerOf(item)?.title ?? ownWord(item) ?? lectureTalk.said(screens[0], 'title')[0];
    return { title, last: screens.length - 1, draw: press => lectureTalk.screens(item, place)[press] };
  }

  /** @type {SlideOfItem} */
  function story(item, named, place) {
    const titled = deckItem.parse(deckItem.withTitle(item, String(lectureOutline.storedSlide(item)?.title ?? '')));
    const { page, query, presses = 0 } = offerOf(item) ?? titled ?? named;
    const own = item === 'finale' ? String(query).replace(item, lectureTalk.finaleOf(place)) : String(query);
    return { title: lectureOutline.titleOf(item), last: presses, page, query: own, plays: press => press > 0 || item === 'finale' };
  }

  /** @type {SlideOfItem} */
  function steps(item, { page, query, presses = 0 }) {
    return { title: lectureOutline.titleOf(item), last: presses, page, query: String(query), poster: lectureOutline.posterOf(item) };
  }

  /** @type {SlideOfItem} */
  function question(item) {
    const { title, page, query, presses = 0 } = /** @type {Offer} */ (offerOf(item));
    const steps = slideUrl.QUESTION_STEPS;
    return { title, last: presses, page, query, steps, plays: press => press >= steps.indexOf('answer') };
  }

  /**
   * Whether this release has the card or the page that the item names.
   * @param {string} item
   * @param {DeckItem} named
   */
  function isKnown(item, { kind }) {
    if (deckItem.isBridge(item)) return lectureTalk.patternOf(item.replace('bridge.', 'story.')) !== undefined;
    return kind === 'outline' || kind === 'images' || offerOf(item)?.kind === kind || lectureOutline.canShowOwn(item);
  }

  /**
   * Unknown items are skipped. They are cut off, or come from a later release.
   * @param {string[]} deck
   * @param {URLSearchParams} parameters
   * @returns {(LectureSlide & { item: string, inDeck: number })[]} `inDeck` also counts the skipped items.
   */
  function read(deck, parameters) {
    const known = deck.flatMap((name, inDeck) => {
      // A ready slide may go by the id of its card.
      const item = document.getElementById(name)?.closest('li')?.dataset.item ?? name;
      const named = deckItem.parse(item);
      if (named && isKnown(item, named)) return { item, inDeck, named };
      if (item) console.info(`deck=${item.slice(0, 40)} is not known and has no effect`);
      return [];
    });
    const items = known.map(({ item }) => item);
    const byline = lectureTalk.readByline(name => parameters.get(name));
    return known.map(({ item, inDeck, named }, position) => {
      const place = lectureTalk.placeOf(items, position, byline, parameters.get('after') ?? '');
      return { ...SLIDES[named.kind](item, named, place, items), item, inDeck };
    });
  }

  return { read };
})();
