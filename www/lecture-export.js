// Saves the lecture, or one card of it, for PowerPoint, on paper or as one file. The app draws the pictures of a
// slide (`src/slides/export.rs`), and a question's card has its own.
/* global loader, site */
(() => {
  'use strict';

  /**
   * @typedef {{ svg: string, text: string, heading: object }} Picture
   * @typedef {object} Tools
   * @property {(slide: string, theme: string) => Promise<Picture[]>} drawSlide
   * @property {(pictures: Picture[], name: string, onProgress: () => void) => Promise<void>} savePowerPoint
   * @property {(names: string[]) => Promise<void>} saveDeckFiles
   */

  /** @returns {Promise<Tools>} */
  const tools = () => loader.slideTools();
  const bar = () => /** @type {HTMLProgressElement} */ (document.querySelector('.lecture progress'));

  /** @type {Record<string, (cards: HTMLElement[], button: HTMLElement) => Promise<void>>} */
  const EXPORTS = {
    powerpoint: savePowerPoint,
    print: printPages,
    file: saveFile,
    'deck-files': async (_, { dataset }) => (await tools()).saveDeckFiles(dataset.files?.split('/') ?? []),
  };

  addEventListener('click', async ({ target }) => {
    const button = target instanceof Element ? target.closest('button[data-export]') : null;
    if (!(button instanceof HTMLElement) || !bar().hidden) return;
    const own = button.closest('li');
    const rows = [...document.querySelectorAll('.lecture [data-card]')];
    const cards = own ? [own] : rows.flatMap(row => document.getElementById(row.getAttribute('data-card') ?? '') ?? []);
    const failure = /** @type {HTMLElement} */ (document.querySelector('.lecture [role=alert]'));
    failure.textContent = '';
    Object.assign(bar(), { hidden: false, max: cards.length, value: 0 });
    try {
      await EXPORTS[button.dataset.export ?? ''](cards, button);
    } catch (error) {
      failure.textContent = `${failure.dataset.says} (${error instanceof Error ? error.message : error})`;
    }
    bar().hidden = true;
  });

  // The browser's own command would print before the slides are drawn.
  addEventListener('keydown', event => {
    const button = document.querySelector('.lecture.ready [data-export=print]');
    if (event.code !== 'KeyP' || !(event.ctrlKey || event.metaKey) || event.shiftKey || !(button instanceof HTMLElement)) return;
    event.preventDefault();
    button.click();
  });

  /** @param {HTMLElement} card */
  const itemOf = card => card.querySelector('input')?.value ?? '';

  /** @param {HTMLElement} card */
  const isSlide = card => card.matches('.steps > *');

  /** @param {HTMLElement} card */
  async function slidePictures(card) {
    const theme = document.querySelector('#slide-theme :checked')?.getAttribute('value') ?? '';
    return (await tools()).drawSlide(itemOf(card), theme);
  }

  /**
   * The question and its answer. An image cannot use the page's style sheet, so each gets a copy.
   * @param {HTMLElement} card
   * @returns {Picture[]}
   */
  function questionPictures(card) {
    const rules = [...document.styleSheets].flatMap(sheet => [...sheet.cssRules]).map(rule => rule.cssText);
    return [...card.querySelectorAll('.slide-image > svg')].map(image => {
      const copy = image.cloneNode(true);
      copy.appendChild(document.createElementNS(image.namespaceURI, 'style')).textContent = rules.join('\n');
      const heading = JSON.parse(image.getAttribute('data-heading') ?? '');
      return { svg: new XMLSerializer().serializeToString(copy), text: image.getAttribute('aria-label') ?? '', heading };
    });
  }

  /**
   * The URL of a card's live slide, if the site has a public address.
   * @param {HTMLElement} card
   */
  function publicLink(card) {
    const [, name, query] = /^\.\.\/(.+?\/)\?(.*)/.exec(card.querySelector('h2 a')?.getAttribute('href') ?? '') ?? [];
    const page = site.link(name);
    return site.hasPublicAddress() ? `${page}${page.includes('?') ? '&' : '?'}${query}` : undefined;
  }

  /** @param {HTMLElement[]} cards */
  async function savePowerPoint(cards) {
    const pictures = [];
    bar().max *= 3;
    for (const card of cards) {
      const drawn = isSlide(card) ? await slidePictures(card) : questionPictures(card);
      pictures.push(...drawn.map(picture => ({ ...picture, heading: { ...picture.heading, link: publicLink(card) } })));
      bar().value += 1;
    }
    const name = cards.length === 1 && cards[0].querySelector('h2')?.textContent || 'lecture';
    await (await tools()).savePowerPoint(pictures, name, () => { bar().value += 2 * cards.length / pictures.length; });
  }

  /**
   * The pages on paper: one for each press of a slide, and one for each question.
   * @param {HTMLElement[]} cards
   */
  async function handouts(cards) {
    const list = Object.assign(document.createElement('ul'), { className: 'shelf handouts' });
    for (const card of cards) {
      // The app has escaped the words in its pictures.
      const pages = isSlide(card) ? (await slidePictures(card)).map(({ svg }) => `<li class="press-page">${svg}</li>`) : [card.outerHTML];
      list.insertAdjacentHTML('beforeend', pages.join(''));
      bar().value += 1;
    }
    list.querySelectorAll('label, button, .slide-image').forEach(part => part.remove());
    list.querySelectorAll('li').forEach(page => page.removeAttribute('id'));
    return list;
  }

  /** @param {HTMLElement[]} cards */
  async function printPages(cards) {
    document.querySelector('.handouts')?.remove();
    const pages = document.body.appendChild(await handouts(cards));
    addEventListener('afterprint', () => pages.remove(), { once: true });
    print();
  }

  /**
   * The site as one file, without the pages that the lecture does not need.
   * @param {HTMLElement[]} cards
   */
  async function saveFile(cards) {
    const wanted = cards.map(card => `${site.language()}/${isSlide(card) ? 'sandbox' : card.id}/`);
    const { search } = /** @type {HTMLAnchorElement} */ (document.getElementById('play-lecture'));
    const start = `?page=${wanted[0]}&${search.slice(1)}`.replaceAll('&', '&amp;');
    const pages = (await handouts(cards)).outerHTML;
    const file = (await site.readFile())
      .replace(/<template data-path="([\w/-]+)"[^]*?<\/template>\n/g, (page, path) => wanted.includes(path) ? page : '')
      .replace('<html ', () => `<html data-start="${start}" `)
      .replace(/<\/body>\s*<\/html>\s*$/, end => pages + end);
    const missing = wanted.find(path => !file.includes(`<template data-path="${path}"`));
    if (missing) throw new Error(`playground.html: ${missing}`);
    const href = URL.createObjectURL(new Blob([file], { type: 'text/html' }));
    Object.assign(document.createElement('a'), { href, download: 'lecture.html' }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  }
})();
