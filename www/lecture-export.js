// Saves the lecture, or one card of it, for PowerPoint, on paper or as one file. The app draws the pictures of a
// slide (`src/share/slide_pictures.rs`), and the page has all others. It also reads such a file again.
/* global deckLink, lectureCards, lectureOffer, lectureOutline, lecturePaper, lectureTalk, loader, shareDialog, site */
/* exported lectureExport */

/**
 * @typedef {{ svg: string, text: string, heading: { title?: string } }} SlidePicture
 * @typedef {{ slide: Part, pictures: SlidePicture[] }[]} Drawn Only the slides that the app draws have pictures.
 * @typedef {(done: number) => boolean} OnProgress Shows the finished share, and returns whether the work is still wanted.
 */

const lectureExport = (() => {
  'use strict';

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
    const drawn = await drawAll(lectureOffer.partsOf(slides), theme, part(onProgress, 0, share));
    const onRest = part(onProgress, share, 1);
    if (what === 'pptx') await savePowerPoint(slides, drawn, theme, onRest);
    else if (what === 'html') await saveFile(slides, drawn, theme, onRest);
    else await printPages(what === 'handout' ? lecturePaper.notes(slides, drawn) : lecturePaper.pages(slides, drawn), onRest);
  }

  /**
   * @param {Part[]} parts
   * @param {string} theme
   * @param {OnProgress} onProgress
   * @returns {Promise<Drawn>}
   */
  async function drawAll(parts, theme, onProgress) {
    const drawn = [];
    for (const [nth, slide] of parts.entries()) {
      const onSlide = part(onProgress, nth / parts.length, (nth + 1) / parts.length);
      if (slide.item === 'end') await lectureTalk.loadCode();
      drawn.push({ slide, pictures: isRun(slide) ? await pictures(slide, theme, onSlide) : [] });
      await reach(onSlide, 1);
    }
    return drawn;
  }

  /** @param {Part} slide */
  const isRun = ({ kind }) => kind === 'story' || kind === 'steps';

  /**
   * The pictures of any slide but the summary.
   * @param {Part} slide
   * @param {string} theme
   * @param {OnProgress} onProgress
   * @returns {Promise<SlidePicture[]>}
   */
  async function pictures(slide, theme, onProgress) {
    const { item, kind, card, place } = slide;
    if (kind === 'images') return lectureTalk.screens(item, place).map(screen => standalone(screen, theme));
    if (kind === 'question') return picturesOfQuestion(slide);
    try {
      return await (await loader.slideTools()).drawSlide(item, !card?.matches('.own'), theme, onProgress);
    } catch (error) {
      // `src/share/slide_frames.rs` gives it this name.
      const isDamaged = error instanceof Error && error.name === 'DamagedSlide';
      if (isDamaged) error.message = lectureCards.fill(lectureOutline.words().damaged, slide.offer.title);
      throw error;
    }
  }

  /** @param {Part} question */
  function picturesOfQuestion({ card }) {
    const images = [...card?.querySelectorAll('.slide-image > svg') ?? []];
    return images.map(image => standalone(/** @type {SVGElement} */ (image.cloneNode(true)), 'light'));
  }

  /**
   * An image cannot use the page's style sheet, so this adds a copy to it.
   * @param {SVGElement} image
   * @param {string} theme
   * @param {object} [words] Members of its heading.
   * @returns {SlidePicture}
   */
  function standalone(image, theme, words) {
    const rules = [...document.styleSheets].flatMap(sheet => [...sheet.cssRules]).map(rule => rule.cssText);
    image.dataset.theme = theme;
    image.appendChild(document.createElementNS(image.namespaceURI, 'style')).textContent = rules.join('\n');
    const heading = { ...JSON.parse(image.dataset.heading ?? ''), ...words, is_dark: theme === 'dark' };
    return { svg: new XMLSerializer().serializeToString(image), text: image.ariaLabel ?? '', heading };
  }

  /**
   * A screen of the talk for PowerPoint, which gets its title and its caption as text.
   * @param {SVGElement} screen
   * @param {string} theme
   * @returns {SlidePicture}
   */
  function withWordsAsText(screen, theme) {
    const [[title], caption, notes, description] = ['title', 'caption', 'note', 'description'].map(role => lectureTalk.said(screen, role));
    screen.querySelectorAll('[data-says=title], [data-says=caption]').forEach(words => words.remove());
    const words = { title, caption: caption.map(text => ({ parts: [[text, false]], is_skipped: false })), description: description.join(' ') };
    return { ...standalone(screen, theme, words), text: [title, ...caption, ...notes].join('\n') };
  }

  /**
   * The URL of a live slide, if the site has a public address.
   * @param {Offer} offer
   */
  const publicLink = ({ page, query }) => site.hasPublicAddress() ? shareDialog.withQuery(site.link(page), query) : undefined;

  /**
   * @param {Slides} slides
   * @param {Drawn} drawn
   * @param {string} theme
   * @param {OnProgress} onProgress
   */
  async function savePowerPoint(slides, drawn, theme, onProgress) {
    const all = drawn.flatMap(({ slide, pictures }) => {
      const { item, kind, place, offer } = slide;
      if (kind === 'outline') return lectureOffer.summaryOf(slides).map(screen => lectureOutline.forPowerPoint(screen, theme));
      if (kind === 'images') return lectureTalk.screens(item, place).map(screen => withWordsAsText(screen, theme));
      const link = publicLink(offer);
      return (kind === 'question' ? picturesOfQuestion(slide) : pictures).map(picture => ({ ...picture, heading: { ...picture.heading, link } }));
    });
    const name = slides.talk || (drawn.length === 1 ? drawn[0].slide.offer.title : 'lecture');
    const cued = all.map((picture, nth) => ({ ...picture, text: lecturePaper.withCue(picture.text.split('\n'), all[nth + 1]?.heading.title).join('\n') }));
    await (await loader.slideTools()).savePowerPoint(cued, name, onProgress);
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
    // On iOS, `afterprint` comes after each preview, and choosing a printer draws the pages again.
    document.querySelector('dialog.share')?.addEventListener('close', () => list.remove(), { once: true });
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
    const wanted = ['lecture/', ...drawn.map(({ slide }) => slide.offer.page)].map(page => `${site.language()}/${page}`);
    const start = `?page=${wanted[0]}&embed=1&deck=${deckLink.encode(lectureOffer.itemsOf(slides))}${lectureTalk.bylineQuery(slides)}&theme=${theme}`;
    const posters = slides.cards.filter(card => card.matches('.own')).map(card => ({ item: lectureCards.itemOf(card), poster: lectureCards.offerOf(card).poster }));
    const escaped = (/** @type {string} */ value) => value.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    const address = lectureTalk.address();
    const pages = `<ul class="shelf handouts">${lecturePaper.pages(slides, drawn).join('')}</ul>`;
    const preview = lectureOutline.element('p', lectureOutline.words().preview).outerHTML;
    const whole = await site.readFile();
    await reach(onProgress, 0.5);
    const file = whole
      .replace(/<template data-path="([\w/-]+)"[^]*?<\/template>\n/g, (page, path) => wanted.includes(path) ? page : '')
      .replace('<html ', () => `<html data-start="${escaped(start)}" data-own-slides="${escaped(JSON.stringify(posters))}" `)
      .replace('<html ', tag => address ? `${tag}data-address="${escaped(address)}" ` : tag)
      // Where no script runs, the file shows these pages, and no longer says that it cannot start.
      .replace(/(<p lang="\w+">[^<]*<\/p>\s*)+(?=<template id="end-of-page">)/, () => preview)
      .replace(/<\/body>\s*<\/html>\s*$/, end => pages + end);
    const missing = wanted.find(path => !file.includes(`<template data-path="${path}"`));
    if (missing) throw new Error(`playground.html: ${missing}`);
    await reach(onProgress, 0.8);
    const blob = new Blob([file], { type: 'text/html' });
    await reach(onProgress, 1);
    const href = URL.createObjectURL(blob);
    Object.assign(document.createElement('a'), { href, download: `${slides.talk || 'lecture'}.html` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  }

  /**
   * A saved lecture's slides and byline, as `#draft=` has them. Nothing else of the file is read, and none of it runs.
   * @param {File} file
   * @returns {Promise<string | null>}
   */
  async function draftOfFile(file) {
    const reader = new FileReader();
    await new Promise(resolve => Object.assign(reader, { onloadend: resolve }).readAsText(file));
    const root = /<html\b[^>]*>/i.exec(String(reader.result))?.[0] ?? '';
    const start = /\sdata-start="([^"]*)"/.exec(root)?.[1] ?? '';
    const parameters = new URLSearchParams(start.replaceAll('&amp;', '&'));
    const deck = parameters.get('deck');
    return deck && `draft=${encodeURIComponent(deck)}${lectureTalk.bylineQuery(lectureTalk.readByline(name => parameters.get(name)))}`;
  }

  return Object.freeze({ pictures, save, draftOfFile });
})();
