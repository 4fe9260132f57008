// Saves the lecture, or one card of it, for PowerPoint, on paper or as one file. The app draws the pictures of a
// slide (`src/share/slide_pictures.rs`), and any other card has its own.
/* global lecture, lectureOutline, loader, shareDialog, site */
/* exported lectureExport */

/** @typedef {{ svg: string, text: string, heading: object }} SlidePicture */

var lectureExport = (() => {
  'use strict';

  /** @typedef {{ card: HTMLElement, pictures: SlidePicture[] }[]} Drawn */

  /** @type {Promise<unknown>} The simulation draws one slide at a time. */
  let lastDrawing = Promise.resolve();

  /**
   * @param {Slides} slides
   * @param {string} what `pptx`, `print`, `handout` or `html`
   * @param {string} theme
   * @param {(done: number) => void} onProgress
   */
  async function save(slides, what, theme, onProgress) {
    const { cards } = slides;
    // For PowerPoint, the pictures then become PNG files, which takes longer than drawing them.
    const share = what === 'pptx' ? 1 / 3 : 1;
    const drawn = [];
    for (const card of cards) {
      drawn.push({ card, pictures: await pictures(card, theme) });
      onProgress(share * drawn.length / cards.length);
    }
    if (what === 'pptx') await savePowerPoint(slides, drawn, theme, done => onProgress(share + (1 - share) * done));
    else if (what === 'html') await saveFile(slides, drawn, theme);
    else printPages(paper(slides, drawn, what === 'handout'));
  }

  /** @param {HTMLElement} card */
  const isSlide = card => !card.querySelector('.slide-image');

  /**
   * @param {HTMLElement} card
   * @param {string} theme
   * @returns {Promise<SlidePicture[]>}
   */
  async function pictures(card, theme) {
    if (!isSlide(card)) return ownPictures(card, card.querySelector('.handout') ? 'light' : theme);
    const isPrepared = !card.matches('.own');
    const drawing = lastDrawing.then(async () => (await loader.slideTools()).drawSlide(lecture.itemOf(card), isPrepared, theme));
    lastDrawing = drawing.catch(() => {});
    return drawing;
  }

  /**
   * A question and its answer, or an end of "The ten patterns". An image cannot use the page's style sheet, so each gets a copy.
   * @param {HTMLElement} card
   * @param {string} theme
   * @returns {SlidePicture[]}
   */
  function ownPictures(card, theme) {
    const rules = [...document.styleSheets].flatMap(sheet => [...sheet.cssRules]).map(rule => rule.cssText);
    return [...card.querySelectorAll('.slide-image > svg')].map(image => {
      const copy = /** @type {SVGElement} */ (image.cloneNode(true));
      copy.dataset.theme = theme;
      copy.appendChild(document.createElementNS(image.namespaceURI, 'style')).textContent = rules.join('\n');
      const heading = { ...JSON.parse(image.getAttribute('data-heading') ?? ''), is_dark: theme === 'dark' };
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
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {string} theme
   * @param {(done: number) => void} onProgress
   */
  async function savePowerPoint(slides, drawn, theme, onProgress) {
    const linked = drawn.flatMap(({ card, pictures }) =>
      pictures.map(picture => ({ ...picture, heading: { ...picture.heading, link: publicLink(card) } })));
    const [opening, summary] = lecture.endsOf(slides).map(screens => screens.map(screen => lectureOutline.forPowerPoint(screen, theme)));
    const name = drawn.length === 1 && !slides.hasEnds ? lecture.offerOf(drawn[0].card).title : 'lecture';
    await (await loader.slideTools()).savePowerPoint([...opening, ...linked, ...summary], name, onProgress);
  }

  /**
   * The pages on paper: one for each question, and one for each press of a slide or for the whole slide.
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {boolean} isOnePerSlide
   */
  function paper(slides, drawn, isOnePerSlide) {
    const page = (/** @type {string | undefined} */ content) => `<li class="press-page">${content}</li>`;
    const pages = drawn.flatMap(({ card, pictures }) => {
      // The app has escaped the words in its pictures.
      if (isSlide(card)) return isOnePerSlide ? wholeSlide(card, pictures) : pictures.map(({ svg }) => page(svg));
      const handout = card.querySelector('.handout');
      if (handout) return `<li>${handout.outerHTML}</li>`;
      return [...card.querySelectorAll('.slide-image > svg')].slice(isOnePerSlide ? -1 : 0).map(image => page(image.outerHTML));
    });
    const [opening, summary] = lecture.endsOf(slides).map(screens => screens.map(screen => page(lectureOutline.draw(screen).outerHTML)));
    const list = Object.assign(document.createElement('ul'), { className: 'shelf handouts', innerHTML: [...opening, ...pages, ...summary].join('') });
    list.querySelectorAll('.slide-image').forEach(part => part.remove());
    return list;
  }

  /**
   * A slide's title and opening, the headline and the notes of each press, and its closing picture.
   * @param {HTMLElement} card
   * @param {SlidePicture[]} pictures
   */
  function wholeSlide(card, pictures) {
    const element = (/** @type {string} */ name, /** @type {string} */ textContent) =>
      Object.assign(document.createElement(name), { textContent }).outerHTML;
    const [[, ...opening], ...steps] = pictures.map(({ text }) => text.split('\n'));
    const headlines = steps.map(([headline, ...notes]) => `<li>${element('b', headline)} ${element('small', notes.join(' '))}</li>`).join('');
    const words = `${element('h2', lecture.offerOf(card).title)}${element('p', opening.join(' '))}<ol>${headlines}</ol>`;
    return `<li class="press-page whole-slide">${words}${pictures.at(-1)?.svg}</li>`;
  }

  /** @param {HTMLElement} pages */
  function printPages(pages) {
    document.querySelector('.handouts')?.remove();
    document.body.append(pages);
    addEventListener('afterprint', () => pages.remove(), { once: true });
    print();
  }

  /**
   * The site as one file, without the pages that the lecture does not need.
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {string} theme
   */
  async function saveFile(slides, drawn, theme) {
    const offer = lecture.offerOfAll(slides);
    const wanted = [offer, ...slides.cards.map(lecture.offerOf)].map(({ page }) => `${site.language()}/${page}`);
    const start = `?page=${wanted[0]}&embed=1&${lecture.deckOf(slides)}&theme=${theme}`;
    const posters = slides.cards.filter(card => card.matches('.own')).map(card => ({ item: card.id, poster: lecture.offerOf(card).poster }));
    const escaped = (/** @type {string} */ value) => value.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    const pages = paper(slides, drawn, false).outerHTML;
    const file = (await site.readFile())
      .replace(/<template data-path="([\w/-]+)"[^]*?<\/template>\n/g, (page, path) => wanted.includes(path) ? page : '')
      .replace('<html ', () => `<html data-start="${escaped(start)}" data-own-slides="${escaped(JSON.stringify(posters))}" `)
      .replace(/<\/body>\s*<\/html>\s*$/, end => pages + end);
    const missing = wanted.find(path => !file.includes(`<template data-path="${path}"`));
    if (missing) throw new Error(`playground.html: ${missing}`);
    const href = URL.createObjectURL(new Blob([file], { type: 'text/html' }));
    Object.assign(document.createElement('a'), { href, download: 'lecture.html' }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  }

  return Object.freeze({ pictures, save });
})();
