// The cards on the lecturers' page that a lecture can hold. The site brings its own, and this adds those of own slides.
/* global deckItem, loader */
/* exported lectureCards */
const lectureCards = (() => {
  'use strict';

  const template = () => /** @type {HTMLTemplateElement} */ (document.getElementById('own-slide'));
  const all = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll('li[data-minutes]')]);
  const has = (/** @type {string} */ id) => Boolean(document.getElementById(id)?.matches('li[data-minutes]'));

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
   * The id of the card that an item or an id names.
   * @param {string} name
   */
  function idOf(name) {
    return (document.getElementById(name)?.closest('li[data-minutes]') ?? all().find(card => itemOf(card) === name))?.id;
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
   * Replaces the cards of own slides.
   * @param {OwnSlide[]} slides
   */
  function showOwn(slides) {
    const cards = slides.map(slide => document.getElementById(slide.item) ?? ownCard(slide));
    document.querySelectorAll('.cards > .own').forEach(card => card.remove());
    document.getElementById('own-slides')?.before(...new Set(cards));
  }

  /** @param {OwnSlide} slide */
  function ownCard({ item: id, title: name, poster }) {
    const card = /** @type {HTMLElement} */ (template().content.children[0].cloneNode(true));
    const title = titleOf({ item: id, title: name });
    const item = deckItem.withTitle(id, String(name ?? ''));
    const { kind, page, query, presses = 0 } = /** @type {DeckItem} */ (deckItem.parse(item));
    const ofKind = kind === 'story' ? { kind, story: item } : { kind: 'slide' };
    Object.assign(card, { id, className: 'own' });
    card.dataset.offer = JSON.stringify({ ...ofKind, title, page, query: String(query), presses, poster });
    card.dataset.minutes = String(Math.ceil((presses + 1) / 2));
    find('a', card).setAttribute('href', `../${page}?${query}`);
    find('b', card).textContent = title;
    find('small', card).textContent = fill(template().dataset.steps, presses);
    Object.assign(find('input', card), { value: item, ariaDescription: title });
    find('.edit-slide', card).ariaDescription = title;
    // A damaged poster leaves the card its sign.
    if (poster) loader.decodePoster(poster, '').then(image => find('.thumb', card).replaceChildren(image), () => {});
    return card;
  }

  /** @param {OwnSlide} slide */
  const titleOf = ({ title }) => String(title || template().dataset.untitled);

  /**
   * @param {string | undefined} text with one placeholder
   * @param {number} value
   */
  const fill = (text, value) => text?.replace(/\{\w+}/, String(value)) ?? '';

  return Object.freeze({ all, has, offerOf, itemOf, idOf, reveal, showOwn, titleOf, fill });
})();
