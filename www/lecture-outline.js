// A lecture's summary, which lists its other slides, and the titles of those. They come from cards, which both the
// lecturers' page and the lecture's shell have.
/* global deckItem, lectureEdits, lectureStorage, lectureTalk, loader */
/* exported lectureOutline */

/**
 * One screen of a summary. `position` is that of the row's slide in the lecture.
 * @typedef {{ text: string, position: number, card?: Element, poster?: string }} OutlineRow
 * @typedef {{ title: string, footer: string, rows: OutlineRow[] }} OutlineScreen
 */

var lectureOutline = (() => {
  'use strict';
  const ROWS_MAX = 12;
  const ROWS_IN_ONE_COLUMN = 5;

  const template = () => /** @type {HTMLTemplateElement} */ (document.getElementById('outline-words'));
  const words = () => JSON.parse(template().dataset.words ?? '');

  /** @type {Map<string, OwnSlide> | undefined} By item. */
  let storedSlides;

  /** @param {string} item */
  const isListed = item => !deckItem.isAddition(item) && item !== 'end';

  /** @param {string[]} items */
  const countScreens = items => Math.max(Math.ceil(items.filter(isListed).length / ROWS_MAX), 1);

  /**
   * @param {string[]} items The lecture, as in the parameter `deck`.
   * @returns {OutlineScreen[]}
   */
  function screens(items) {
    const listed = [...items.entries()].filter(([, item]) => isListed(item));
    const rows = listed.map(([position, item]) => ({ ...rowOf(item), position }));
    const count = countScreens(items);
    return Array.from({ length: count }, (_, nth) => ({
      title: words().summary,
      footer: `${count > 1 ? `${nth + 1}/${count} · ` : ''}${words().footer}`,
      // They are spread evenly.
      rows: rows.splice(0, Math.ceil(rows.length / (count - nth))),
    }));
  }

  /**
   * A slide's title and picture, and its closing sentence as `text`.
   * @param {string} item
   */
  function rowOf(item) {
    const parsed = deckItem.parse(item);
    if (parsed?.kind === 'story' && deckItem.isOwn(item)) return rowOfOwnStory(item, parsed);
    const own = parsed?.query ?? new URLSearchParams();
    // A retired topic has an element with its own words, inside its successor's card.
    const named = document.getElementById(own.get('topic') ?? item);
    const card = /** @type {HTMLElement | undefined} */ (named?.closest('li[data-point]') ?? undefined);
    const title = own.get('title') ?? named?.dataset.title ?? (card ? JSON.parse(card.dataset.offer ?? '').title : storedSlide(item)?.title || words().untitled);
    return { card: ownCard(item) ?? card, poster: posterOf(item), title, text: own.get('point') ?? named?.dataset.point ?? card?.dataset.point ?? title };
  }

  /**
   * Without a title, it takes the name of its lesson, but neither that lesson's picture nor its sentence.
   * @param {string} item
   * @param {DeckItem} parsed
   */
  function rowOfOwnStory(item, { page, query }) {
    const lesson = page === '' ? undefined : mainStoryOf(page);
    const text = query.get('title') || storedSlide(item)?.title || lesson?.title || words().story;
    return { card: ownCard(item), title: String(text), text: String(text), poster: posterOf(item) };
  }

  /**
   * Only the lecturers' page has cards for own slides. Paper cannot wait for a poster, so it takes their pictures.
   * @param {string} item
   */
  function ownCard(item) {
    return document.querySelector(`li.own input[value="${CSS.escape(item)}"]`)?.closest('li') ?? undefined;
  }

  /**
   * @param {string | undefined} page such as `heartbeat/`
   * @returns {Offer | undefined}
   */
  function mainStoryOf(page) {
    const offer = document.getElementById(`story.${page?.slice(0, -1) || 'home'}`)?.dataset.offer;
    return offer && JSON.parse(offer);
  }

  /**
   * Whether it is an own slide whose run is whole, and whose page this release has.
   * @param {string} item
   */
  function canShowOwn(item) {
    const page = deckItem.parse(item)?.page;
    return deckItem.isOwn(item) && deckItem.hasWholeRun(item) && (page === 'sandbox/' || mainStoryOf(page) !== undefined);
  }

  /**
   * Whether a lecture can have this item without a card of the site.
   * @param {string} item
   */
  const canShow = item => deckItem.isAddition(item) || canShowOwn(item);

  /**
   * Only the patterns have numbers.
   * @param {string} item
   * @param {string} title
   */
  const numbered = (item, title) => [lectureTalk.patternOf(item), title].filter(Boolean).join(' · ');

  const titleOf = (/** @type {string} */ item) => rowOf(item).title;

  /**
   * An own slide with its first picture and the title of its card. A saved lecture has it inside, and otherwise the
   * lecturer's browser may have it. The lecturers' page has cards for those.
   * @param {string} item
   * @returns {OwnSlide | undefined}
   */
  function storedSlide(item) {
    const card = ownCard(item);
    if (card) return { item, ...JSON.parse(card.dataset.offer ?? '') };
    const saved = document.documentElement.dataset.ownSlides;
    const all = () => saved ? lectureEdits.ownSlides({ ...lectureEdits.EMPTY, own: JSON.parse(saved) }) : lectureStorage.ownSlides();
    storedSlides ??= new Map(all().toReversed().map(slide => [slide.item, slide]));
    return storedSlides.get(item);
  }

  const posterOf = (/** @type {string} */ item) => storedSlide(item)?.poster;

  /**
   * @param {string} name
   * @param {(Node | string)[]} children
   */
  function element(name, ...children) {
    const created = document.createElement(name);
    created.append(...children);
    return created;
  }

  /**
   * @param {OutlineScreen} screen
   * @param {(position: number) => void} [open] Makes the rows buttons.
   */
  function draw({ title, footer, rows }, open) {
    const row = (/** @type {OutlineRow} */ { text, position, card, poster }) => {
      const thumb = /** @type {Element} */ ((card?.querySelector('.thumb') ?? template().content.children[0]).cloneNode(true));
      // A damaged poster leaves the row its sign.
      if (poster && !thumb.querySelector('img')) loader.decodePoster(poster, '').then(image => thumb.replaceChildren(image), () => {});
      const shown = element(open ? 'button' : 'div', thumb, element('b', text));
      shown.onclick = () => open?.(position);
      return element('li', shown);
    };
    const outline = element('section', element('h1', title), element('ol', ...rows.map(row)), element('footer', open ? footer : ''));
    outline.className = 'lecture-outline';
    outline.dataset.rows = String(rows.length > ROWS_IN_ONE_COLUMN ? Math.ceil(rows.length / 2) : rows.length);
    return outline;
  }

  /**
   * The screen as a slide for PowerPoint, which has text and no picture.
   * @param {OutlineScreen} screen
   * @param {string} theme
   * @returns {SlidePicture}
   */
  function forPowerPoint({ title, rows }, theme) {
    const caption = ['', ...rows.map(({ text }) => `· ${text}`)].map(text => ({ parts: [[text, false]], is_skipped: false }));
    return { svg: '', text: title, heading: { ...words().heading, title, caption, is_dark: theme === 'dark' } };
  }

  return Object.freeze({ words, screens, countScreens, canShow, canShowOwn, numbered, element, titleOf, storedSlide, posterOf, draw, forPowerPoint });
})();
