// A lecture as plain data, and every change that can be made to one. Each returns a new lecture.
/* global deckItem, deckLink, lectureTalk */
/* exported lectureEdits */

/**
 * @typedef {{ item: string, title: string, poster?: string }} OwnSlide Without a title, its item names it.
 *
 * @typedef {Byline & { deck: string[], own: OwnSlide[], from?: string }} Lecture `deck` has the ids of its cards, and the
 *   items that its two ticks add. The id of an own slide is its item. `own` also has those that were taken out. `from` is
 *   the ready deck that it began as. Whatever this release does not know stays as it is.
 *
 * @typedef {{ ids: string[], hasEnds: boolean, hasBridges: boolean }} Order The ids of a lecture's cards, perhaps between
 *   an opening and a summary, and perhaps with a bridge between each two patterns.
 */

var lectureEdits = (() => {
  'use strict';

  /** @type {Lecture} */
  const EMPTY = Object.freeze({ deck: [], talk: '', speaker: '', own: [] });

  /**
   * @param {string[]} deck
   * @returns {Order}
   */
  function orderOf(deck) {
    const ids = [...new Set(deck.filter(name => name && !deckItem.isAddition(name)))];
    return { ids, hasEnds: deck.includes('opening'), hasBridges: deck.some(deckItem.isBridge) };
  }

  /**
   * Puts the opening, the bridges and the summary among the cards.
   * @param {Order} order
   */
  function deckOf({ ids, hasEnds, hasBridges }) {
    const first = ids.find(lectureTalk.patternOf);
    const hasBridge = (/** @type {string} */ id) => hasBridges && id !== first && lectureTalk.patternOf(id);
    const items = ids.flatMap(id => hasBridge(id) ? [id.replace('story.', 'bridge.'), id] : id);
    return hasEnds ? ['opening', ...withLast(items, 'summary')] : items;
  }

  /**
   * A lecture of a ready deck or a link.
   * @param {string[]} names
   * @param {Byline} [byline]
   * @param {OwnSlide[]} [known] These may have the titles and the pictures of its own slides.
   * @returns {Lecture}
   */
  function ofNames(names, { talk, speaker } = EMPTY, known = []) {
    const slideOf = (/** @type {string} */ name) =>
      known.find(({ item, title }) => name === item || name === deckItem.withTitle(item, title)) ?? { item: name, title: '' };
    const slides = new Map(names.filter(deckItem.isOwn).map(name => [name, slideOf(name)]));
    const deck = deckOf(orderOf(names.map(name => slides.get(name)?.item ?? name)));
    return { deck, talk, speaker, own: [...slides.values()], from: deckLink.readyDeckOf(deck) };
  }

  /**
   * Whether an audience would see the same.
   * @param {Lecture} one
   * @param {Lecture} other
   */
  const isAlike = (one, other) => one.talk === other.talk && one.speaker === other.speaker && one.deck.join() === other.deck.join();

  /**
   * @param {Lecture} lecture
   * @param {Partial<Order>} changed
   * @returns {Lecture}
   */
  const withOrder = (lecture, changed) => ({ ...lecture, deck: deckOf({ ...orderOf(lecture.deck), ...changed }) });

  /**
   * @param {string[]} ids
   * @param {string} id
   */
  const without = (ids, id) => ids.filter(other => other !== id);

  /**
   * Adds a name at the end, where only the last screen stays behind it.
   * @param {string[]} names
   * @param {string} name
   */
  const withLast = (names, name) => names.toSpliced(names.at(-1) === 'end' ? -1 : names.length, 0, name);

  /**
   * A part of the talk goes back to its place. Any other slide is added last.
   * @param {string[]} ids
   * @param {string} id
   */
  function withCard(ids, id) {
    if (ids.includes(id)) return ids;
    if (id === 'problems') return [id, ...ids];
    const pattern = lectureTalk.patternOf(id);
    const isEnding = (/** @type {string} */ other) => other === 'finale' || other === 'principles';
    if ((!pattern && id !== 'finale') || !ids.some(isEnding)) return withLast(ids, id);
    const isLater = (/** @type {string} */ other) => (lectureTalk.patternOf(other) ?? 0) > (pattern ?? Infinity);
    return ids.toSpliced(ids.findIndex(other => isEnding(other) || isLater(other)), 0, id);
  }

  /**
   * The slides that this release can show.
   * @param {Lecture} lecture
   */
  const ownSlides = ({ own }) => own.filter(slide => deckItem.isOwn(slide?.item));

  /**
   * @param {Lecture} lecture
   * @param {string} id
   */
  const owns = ({ own }, id) => own.some(slide => slide?.item === id);

  /**
   * @param {Lecture} lecture
   * @param {OwnSlide} slide A card of the site has its id as the item.
   */
  function add(lecture, slide) {
    const isNew = deckItem.isOwn(slide.item) && !owns(lecture, slide.item);
    const own = isNew ? [...lecture.own, slide] : lecture.own;
    return withOrder({ ...lecture, own }, { ids: withCard(orderOf(lecture.deck).ids, slide.item) });
  }

  /**
   * An own slide stays in `own`, so that its card can be ticked again.
   * @param {Lecture} lecture
   * @param {string} id
   */
  const takeOut = (lecture, id) => withOrder(lecture, { ids: without(orderOf(lecture.deck).ids, id) });

  /**
   * @param {Lecture} lecture
   * @param {string} id
   */
  const removeOwn = (lecture, id) => ({ ...takeOut(lecture, id), own: lecture.own.filter(slide => slide?.item !== id) });

  /**
   * @param {Lecture} lecture
   * @param {string} id
   * @param {OwnSlide} edited
   */
  function replaceOwn(lecture, id, edited) {
    const others = lecture.own.filter(slide => slide?.item === id || slide?.item !== edited.item);
    const own = others.map(slide => slide?.item === id ? edited : slide);
    const ids = orderOf(lecture.deck.map(name => name === id ? edited.item : name)).ids;
    return withOrder({ ...lecture, own }, { ids });
  }

  /**
   * @param {Lecture} lecture
   * @param {string} one
   * @param {string} other
   */
  function swap(lecture, one, other) {
    const { ids } = orderOf(lecture.deck);
    return withOrder(lecture, { ids: ids.with(ids.indexOf(one), other).with(ids.indexOf(other), one) });
  }

  /**
   * The last screen comes and goes with them, unless the lecture has another opening.
   * @param {Lecture} lecture
   */
  function toggleEnds(lecture) {
    const { ids, hasEnds } = orderOf(lecture.deck);
    const withEnd = hasEnds ? without(ids, 'end') : withCard(ids, 'end');
    return withOrder(lecture, { hasEnds: !hasEnds, ids: ids.includes('problems') ? ids : withEnd });
  }

  /** @param {Lecture} lecture */
  const toggleBridges = lecture => withOrder(lecture, { hasBridges: !orderOf(lecture.deck).hasBridges });

  /**
   * @param {Lecture} lecture
   * @param {Lecture} other
   * @returns {Lecture}
   */
  const withOwnOf = (lecture, other) => ({ ...lecture, own: [...lecture.own, ...ownSlides(other).filter(({ item }) => !owns(lecture, item))] });

  return Object.freeze({
    EMPTY, orderOf, deckOf, ofNames, isAlike, ownSlides, owns,
    add, takeOut, removeOwn, replaceOwn, swap, toggleEnds, toggleBridges, withOwnOf,
  });
})();
