// Saves the lecture, or one card of it, for PowerPoint, on paper or as one file. The app draws the pictures of a
// slide (`src/share/slide_pictures.rs`), and a question's card has its own.
/* global lecture, loader, shareDialog, site */
/* exported lectureExport */

/** @typedef {{ svg: string, text: string, heading: object }} SlidePicture */

var lectureExport = (() => {
  'use strict';

  /** @typedef {{ card: HTMLElement, pictures: SlidePicture[] }[]} Drawn */

  /** @type {Promise<unknown>} The simulation draws one slide at a time. */
  let lastDrawing = Promise.resolve();

  /**
   * @param {HTMLElement[]} cards
   * @param {string} what `pptx`, `print` or `html`
   * @param {string} theme
   * @param {(done: number) => void} onProgress
   */
  async function save(cards, what, theme, onProgress) {
    // For PowerPoint, the pictures then become PNG files, which takes longer than drawing them.
    const share = what === 'pptx' ? 1 / 3 : 1;
    const drawn = [];
    for (const card of cards) {
      drawn.push({ card, pictures: await pictures(card, theme) });
      onProgress(share * drawn.length / cards.length);
    }
    if (what === 'pptx') await savePowerPoint(drawn, done => onProgress(share + (1 - share) * done));
    else if (what === 'html') await saveFile(drawn, theme);
    else printPages(drawn);
  }

  /** @param {HTMLElement} card */
  const isSlide = card => lecture.offerOf(card).kind === 'slide';

  /**
   * @param {HTMLElement} card
   * @param {string} theme
   * @returns {Promise<SlidePicture[]>}
   */
  async function pictures(card, theme) {
    if (!isSlide(card)) return questionPictures(card);
    const drawing = lastDrawing.then(async () => (await loader.slideTools()).drawSlide(lecture.itemOf(card), theme));
    lastDrawing = drawing.catch(() => {});
    return drawing;
  }

  /**
   * The question and its answer. An image cannot use the page's style sheet, so each gets a copy.
   * @param {HTMLElement} card
   * @returns {SlidePicture[]}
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
    const { page, query } = lecture.offerOf(card);
    return site.hasPublicAddress() ? shareDialog.withQuery(site.link(page), query) : undefined;
  }

  /**
   * @param {Drawn} drawn
   * @param {(done: number) => void} onProgress
   */
  async function savePowerPoint(drawn, onProgress) {
    const linked = drawn.flatMap(({ card, pictures }) =>
      pictures.map(picture => ({ ...picture, heading: { ...picture.heading, link: publicLink(card) } })));
    const name = drawn.length === 1 ? lecture.offerOf(drawn[0].card).title : 'lecture';
    await (await loader.slideTools()).savePowerPoint(linked, name, onProgress);
  }

  /**
   * The pages on paper: one for each press of a slide, and one for each question.
   * @param {Drawn} drawn
   */
  function handouts(drawn) {
    // The app has escaped the words in its pictures.
    const pages = drawn.flatMap(({ card, pictures }) =>
      isSlide(card) ? pictures.map(({ svg }) => `<li class="press-page">${svg}</li>`) : `<li>${card.querySelector('.handout')?.outerHTML}</li>`);
    const list = Object.assign(document.createElement('ul'), { className: 'shelf handouts', innerHTML: pages.join('') });
    list.querySelectorAll('.slide-image').forEach(part => part.remove());
    return list;
  }

  /** @param {Drawn} drawn */
  function printPages(drawn) {
    document.querySelector('.handouts')?.remove();
    const pages = document.body.appendChild(handouts(drawn));
    addEventListener('afterprint', () => pages.remove(), { once: true });
    print();
  }

  /**
   * The site as one file, without the pages that the lecture does not need.
   * @param {Drawn} drawn
   * @param {string} theme
   */
  async function saveFile(drawn, theme) {
    const cards = drawn.map(({ card }) => card);
    const wanted = cards.map(card => `${site.language()}/${lecture.offerOf(card).page}`);
    const start = `?page=${wanted[0]}&${lecture.offerOfAll(cards).query}&theme=${theme}`.replaceAll('&', '&amp;');
    const pages = handouts(drawn).outerHTML;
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

  return Object.freeze({ pictures, save });
})();
