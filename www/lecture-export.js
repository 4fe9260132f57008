// Saves the lecture, or one card of it, for PowerPoint, on paper or as one file. The app draws the pictures of a
// slide (`src/share/slide_pictures.rs`), and any other card has its own. It also reads such a file again.
/* global lectureCards, lectureOffer, lectureOutline, loader, shareDialog, site */
/* exported lectureExport */

/**
 * @typedef {{ svg: string, text: string, heading: object }} SlidePicture
 * @typedef {(done: number) => boolean} OnProgress Shows the finished share, and returns whether the work is still wanted.
 */

const lectureExport = (() => {
  'use strict';

  /** @typedef {{ card: HTMLElement, pictures: SlidePicture[] }[]} Drawn */

  /** The share of the time that drawing takes. For PowerPoint, `src/share/slide_files.rs` has the same. */
  const DRAWN = { pptx: 0.25, other: 0.9 };

  /**
   * Ends a step of the work, as `src/share/progress.rs` does.
   * @param {OnProgress} onProgress
   * @param {number} done
   */
  async function reach(onProgress, done) {
    await loader.nextTask();
    if (!onProgress(done)) throw new Error('the export was cancelled');
  }

  /**
   * @param {OnProgress} onProgress
   * @param {number} from
   * @param {number} to
   * @returns {OnProgress} That of the work between these two shares.
   */
  const part = (onProgress, from, to) => done => onProgress(from + done * (to - from));

  /**
   * @param {Slides} slides
   * @param {string} what `pptx`, `print`, `handout` or `html`
   * @param {string} theme
   * @param {OnProgress} onProgress
   */
  async function save(slides, what, theme, onProgress) {
    const share = what === 'pptx' ? DRAWN.pptx : DRAWN.other;
    const drawn = await drawAll(slides.cards, theme, part(onProgress, 0, share));
    const onRest = part(onProgress, share, 1);
    if (what === 'pptx') await savePowerPoint(slides, drawn, theme, onRest);
    else if (what === 'html') await saveFile(slides, drawn, theme, onRest);
    else await printPages(paper(slides, drawn, what === 'handout'), onRest);
  }

  /**
   * @param {HTMLElement[]} cards
   * @param {string} theme
   * @param {OnProgress} onProgress
   * @returns {Promise<Drawn>}
   */
  async function drawAll(cards, theme, onProgress) {
    const drawn = [];
    for (const [nth, card] of cards.entries()) {
      const onCard = part(onProgress, nth / cards.length, (nth + 1) / cards.length);
      drawn.push({ card, pictures: await pictures(card, theme, onCard) });
      await reach(onCard, 1);
    }
    return drawn;
  }

  /** @param {HTMLElement} card */
  const isSlide = card => !card.querySelector('.slide-image');

  /**
   * @param {HTMLElement} card
   * @param {string} theme
   * @param {OnProgress} onProgress
   * @returns {Promise<SlidePicture[]>}
   */
  async function pictures(card, theme, onProgress) {
    if (!isSlide(card)) return ownPictures(card, card.querySelector('.handout') ? 'light' : theme);
    const isPrepared = !card.matches('.own');
    return (await loader.slideTools()).drawSlide(lectureCards.itemOf(card), isPrepared, theme, onProgress);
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
    const { page, query } = lectureCards.offerOf(card);
    return site.hasPublicAddress() ? shareDialog.withQuery(site.link(page), query) : undefined;
  }

  /**
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {string} theme
   * @param {OnProgress} onProgress
   */
  async function savePowerPoint(slides, drawn, theme, onProgress) {
    const linked = drawn.flatMap(({ card, pictures }) =>
      pictures.map(picture => ({ ...picture, heading: { ...picture.heading, link: publicLink(card) } })));
    const [opening, summary] = lectureOffer.endsOf(slides).map(screens => screens.map(screen => lectureOutline.forPowerPoint(screen, theme)));
    const name = drawn.length === 1 && !slides.hasEnds ? lectureCards.offerOf(drawn[0].card).title : 'lecture';
    await (await loader.slideTools()).savePowerPoint([...opening, ...linked, ...summary], name, onProgress);
  }

  /**
   * The markup of the pages on paper: one for each question, and one for each press of a slide or for the whole slide.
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
      if (handout) return `<li>${withoutImages(handout)}</li>`;
      return [...card.querySelectorAll('.slide-image > svg')].slice(isOnePerSlide ? -1 : 0).map(image => page(image.outerHTML));
    });
    const [opening, summary] = lectureOffer.endsOf(slides).map(screens => screens.map(screen => page(lectureOutline.draw(screen).outerHTML)));
    return [...opening, ...pages, ...summary];
  }

  /**
   * A question's markup without its images for PowerPoint.
   * @param {Element} handout
   */
  function withoutImages(handout) {
    const copy = /** @type {Element} */ (handout.cloneNode(true));
    copy.querySelectorAll('.slide-image').forEach(image => image.remove());
    return copy.outerHTML;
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
    const words = `${element('h2', lectureCards.offerOf(card).title)}${element('p', opening.join(' '))}<ol>${headlines}</ol>`;
    return `<li class="press-page whole-slide">${words}${pictures.at(-1)?.svg}</li>`;
  }

  /**
   * @param {string[]} pages
   * @param {OnProgress} onProgress
   */
  async function printPages(pages, onProgress) {
    const list = Object.assign(document.createElement('ul'), { className: 'shelf handouts' });
    for (const [nth, page] of pages.entries()) {
      list.insertAdjacentHTML('beforeend', page);
      await reach(onProgress, (nth + 1) / pages.length);
    }
    document.querySelector('.handouts')?.remove();
    document.body.append(list);
    addEventListener('afterprint', () => list.remove(), { once: true });
    print();
  }

  /**
   * The site as one file, without the pages that the lecture does not need.
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {string} theme
   * @param {OnProgress} onProgress
   */
  async function saveFile(slides, drawn, theme, onProgress) {
    const offer = lectureOffer.of(slides);
    const wanted = [offer, ...slides.cards.map(lectureCards.offerOf)].map(({ page }) => `${site.language()}/${page}`);
    const start = `?page=${wanted[0]}&embed=1&deck=${lectureOffer.deckOf(slides)}&theme=${theme}`;
    const posters = slides.cards.filter(card => card.matches('.own')).map(card => ({ item: lectureCards.itemOf(card), poster: lectureCards.offerOf(card).poster }));
    const escaped = (/** @type {string} */ value) => value.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    const pages = `<ul class="shelf handouts">${paper(slides, drawn, false).join('')}</ul>`;
    const whole = await site.readFile();
    await reach(onProgress, 0.5);
    const file = whole
      .replace(/<template data-path="([\w/-]+)"[^]*?<\/template>\n/g, (page, path) => wanted.includes(path) ? page : '')
      .replace('<html ', () => `<html data-start="${escaped(start)}" data-own-slides="${escaped(JSON.stringify(posters))}" `)
      .replace(/<\/body>\s*<\/html>\s*$/, end => pages + end);
    const missing = wanted.find(path => !file.includes(`<template data-path="${path}"`));
    if (missing) throw new Error(`playground.html: ${missing}`);
    await reach(onProgress, 0.8);
    const blob = new Blob([file], { type: 'text/html' });
    await reach(onProgress, 1);
    const href = URL.createObjectURL(blob);
    Object.assign(document.createElement('a'), { href, download: 'lecture.html' }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  }

  /**
   * The parameter `deck` with which a saved lecture starts. Nothing else of the file is read, and none of it runs.
   * @param {File} file
   * @returns {Promise<string | null>}
   */
  async function deckOfFile(file) {
    const reader = new FileReader();
    await new Promise(resolve => Object.assign(reader, { onloadend: resolve }).readAsText(file));
    const root = /<html\b[^>]*>/i.exec(String(reader.result))?.[0] ?? '';
    const start = /\sdata-start="([^"]*)"/.exec(root)?.[1] ?? '';
    return new URLSearchParams(start.replaceAll('&amp;', '&')).get('deck');
  }

  return Object.freeze({ pictures, save, deckOfFile });
})();
