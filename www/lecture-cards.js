// The cards on the lecturers' page that a lecture can hold. The site brings its own, and this adds those of own slides.
/* global deckItem, lectureEdits, lectureOutline, loader */
/* exported lectureCards */
const lectureCards = (() => {
  'use strict';

  const template = () => /** @type {HTMLTemplateElement} */ (document.getElementById('own-slide'));
  const all = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll('li[data-minutes]')]);

  /**
   * @param {string} selector
   * @param {HTMLElement} card
   */
  const find = (selector, card) => /** @type {HTMLElement} */ (card.querySelector(selector));

  /**
   * @param {HTMLElement} card
   * @returns {Offer}
   */
  const offerOf = card => JSON.parse(card.dataset.offer ?? '');

  /**
   * The card's item in the parameter `deck`. That of a story which was stored without a title has the title of its card.
   * @param {HTMLElement} card
   */
  const itemOf = card => find('input', card).getAttribute('value') ?? '';

  /**
   * The id of the site's card that an item or an id names.
   * @param {string} name
   */
  function idOfSiteCard(name) {
    const named = document.getElementById(name) ?? document.querySelector(`.add input[value="${CSS.escape(name)}"]`);
    return named?.closest('li[data-minutes]:not(.own)')?.id;
  }

  /**
   * It leaves out the slides that this release has no card for.
   * @param {Lecture} lecture
   * @returns {Slides}
   */
  function slidesOf({ deck, talk, speaker }) {
    const { ids, hasEnds, hasBridges } = lectureEdits.orderOf(deck);
    const cards = ids.flatMap(id => document.getElementById(id) ?? []).filter(card => 'minutes' in card.dataset);
    return { cards, hasEnds, hasBridges, talk, speaker };
  }

  /**
   * @param {HTMLElement} card
   * @returns {OwnSlide}
   */
  const slideOf = card => ({ item: card.id, title: card.dataset.storedTitle ?? '', poster: offerOf(card).poster ?? undefined });

  /** @param {OwnSlide} slide A card that the page lacks is made, but not added. */
  const cardOf = slide => document.getElementById(slide.item) ?? ownCard(slide);

  /** @param {HTMLElement} card */
  function copyOfThumb(card) {
    const thumb = /** @type {HTMLElement} */ (find('.thumb', card).cloneNode(true));
    if (card.matches('.own') && !thumb.querySelector('img')) showPoster(thumb, offerOf(card).poster);
    return thumb;
  }

  /**
   * A damaged poster leaves the card its sign.
   * @param {HTMLElement} thumb
   * @param {string | undefined} poster
   */
  function showPoster(thumb, poster) {
    if (poster) loader.decodePoster(poster, '').then(image => thumb.replaceChildren(image), () => {});
  }

  /**
   * Opens the section that this is, or is in.
   * @param {Element | null} element
   */
  function reveal(element) {
    element?.closest('details')?.setAttribute('open', '');
    return element;
  }

  /**
   * Makes these the cards of own slides. A card that stays keeps its place and the focus.
   * @param {OwnSlide[]} slides
   */
  function showOwn(slides) {
    const items = new Set(slides.map(({ item }) => item));
    for (const card of document.querySelectorAll('.cards > .own')) if (!items.has(card.id)) card.remove();
    for (const slide of slides) if (!document.getElementById(slide.item)) document.getElementById('own-slides')?.before(ownCard(slide));
  }

  /** @param {OwnSlide} slide */
  function ownCard({ item: id, title: name, poster }) {
    const card = /** @type {HTMLElement} */ (template().content.children[0].cloneNode(true));
    const title = String(name || lectureOutline.titleOf(id));
    const item = deckItem.withTitle(id, String(name ?? ''));
    const { kind, page, query, presses = 0 } = /** @type {DeckItem} */ (deckItem.parse(item));
    const ofKind = kind === 'story' ? { kind, story: item } : { kind: 'slide' };
    Object.assign(card, { id, className: 'own' });
    card.dataset.offer = JSON.stringify({ ...ofKind, title, page, query: String(query), presses, poster });
    card.dataset.storedTitle = String(name ?? '');
    card.dataset.minutes = String(Math.ceil((presses + 1) / 2));
    find('a', card).setAttribute('href', `../${page}?${query}`);
    find('b', card).textContent = title;
    find('small', card).textContent = fill(template().dataset.steps, presses);
    Object.assign(find('input', card), { value: item, ariaDescription: title });
    find('.edit-slide', card).ariaDescription = title;
    showPoster(find('.thumb', card), poster);
    return card;
  }

  /**
   * @param {string | undefined} text with one placeholder
   * @param {number | string} value
   */
  const fill = (text, value) => text?.replace(/\{\w+}/, () => String(value)) ?? '';

  return Object.freeze({ all, offerOf, itemOf, idOfSiteCard, slidesOf, slideOf, cardOf, copyOfThumb, reveal, showOwn, fill });
})();
