// A lecture's pages on paper: those for the audience, and the speaker's notes. `www/css/handouts.css` lays them out.
/* global deckItem, lectureOffer, lectureOutline, lectureTalk */
/* exported lecturePaper */
const lecturePaper = (() => {
  'use strict';
  const { element, words } = lectureOutline;

  /** @typedef {{ markup: string, lines: string[] }} PaperScreen A picture, and its headline followed by its notes. */

  /** As the dialog estimates it. */
  const MINUTES_PER_SCREEN = 0.5;

  /** The header and the lines of a program, which the picture beside the notes has already. */
  const PROGRAM = /^[ +✕] |:$/;

  /** The items that share the last page of the notes. */
  const ENDING = /^(finale.*|principles|summary|end)$/;

  /**
   * The screens of any slide but a question.
   * @param {Slides} slides
   * @param {Drawn[number]} drawn
   * @returns {PaperScreen[]}
   */
  function screensOf(slides, { slide: { item, kind, place }, pictures }) {
    if (kind === 'outline') {
      return lectureOffer.summaryOf(slides).map(screen => ({ markup: lectureOutline.draw(screen).outerHTML, lines: [screen.title] }));
    }
    if (kind === 'images') {
      const linesOf = (/** @type {Element} */ screen) => ['title', 'caption', 'note'].flatMap(role => lectureTalk.said(screen, role));
      return lectureTalk.screens(item, place).map(screen => ({ markup: screen.outerHTML, lines: linesOf(screen) }));
    }
    // The app has escaped the words in its pictures.
    return pictures.map(({ svg, text }) => ({ markup: svg, lines: text.split('\n') }));
  }

  /**
   * A question's page, without its images for PowerPoint.
   * @param {Part} question
   */
  function pageOfQuestion({ card }) {
    const handout = /** @type {Element} */ (card?.querySelector('.handout')?.cloneNode(true));
    handout.querySelectorAll('.slide-image').forEach(image => image.remove());
    return `<li>${handout.outerHTML}</li>`;
  }

  /**
   * The markup of a page for each question and for each screen.
   * @param {Slides} slides
   * @param {Drawn} drawn
   */
  function pages(slides, drawn) {
    const page = (/** @type {PaperScreen} */ { markup }) => `<li class="press-page">${markup}</li>`;
    return drawn.flatMap(one => one.slide.kind === 'question' ? pageOfQuestion(one.slide) : screensOf(slides, one).map(page));
  }

  /** @param {string | undefined} line */
  const isCue = line => line?.startsWith(words().next.split('{')[0]);

  /**
   * A story's notes end with its next action. Any others get the headline that comes next.
   * @param {string[]} lines
   * @param {string | undefined} next
   */
  const withCue = (lines, next) => next && !isCue(lines.at(-1)) ? [...lines, words().next.replace('{action}', () => next)] : lines;

  /**
   * The markup of the speaker's notes. Each slide begins a page, but an opening and a bridge stay with what follows.
   * @param {Slides} slides
   * @param {Drawn} drawn
   */
  function notes(slides, drawn) {
    const screens = drawn.map(one => one.slide.kind === 'question' ? [] : screensOf(slides, one));
    const minutes = drawn.map(({ slide }, nth) => Number(slide.card?.dataset.minutes ?? MINUTES_PER_SCREEN * screens[nth].length));
    const minuteOf = (/** @type {number} */ nth) => String(Math.round(minutes.slice(0, nth).reduce((sum, more) => sum + more, 0)));

    const all = [];
    let [first, rows] = [0, ''];
    for (const [nth, { slide }] of drawn.entries()) {
      const next = drawn[nth + 1]?.slide;
      const afterLast = screens[nth + 1]?.[0]?.lines[0] ?? next?.offer.title;
      rows += screens[nth].map((screen, press) => row(screen, screens[nth][press + 1]?.lines[0] ?? afterLast)).join('');

      const leadsOn = deckItem.isBridge(slide.item) || ['opening', 'problems'].includes(slide.item) || ENDING.test(slide.item) && ENDING.test(next?.item ?? '');
      if (leadsOn && next && next.kind !== 'question') continue;
      const title = ENDING.test(slide.item) ? words().ending : lectureOutline.numbered(slide.item, slide.offer.title);
      const minute = words().minute.replace('{nth}', minuteOf(first)).replace('{count}', minuteOf(drawn.length));
      const header = element('header', element('h2', title), element('p', `${words().notes} · ${minute}`)).outerHTML;
      all.push(slide.kind === 'question' ? pageOfQuestion(slide) : `<li class="press-page notes-page">${header}<ol>${rows}</ol></li>`);
      [first, rows] = [nth + 1, ''];
    }
    return all;
  }

  /**
   * @param {PaperScreen} screen
   * @param {string | undefined} next
   */
  function row({ markup, lines }, next) {
    const [headline, ...rest] = withCue(lines, next);
    const cue = isCue(rest.at(-1)) ? [element('b', `→ ${rest.pop()}`)] : [];
    const paragraphs = rest.filter(line => !PROGRAM.test(line)).join('\n').replaceAll('\n· ', ' · ').split('\n').map(line => element('p', line));
    return `<li><figure>${markup}</figure>${element('div', element('h3', headline), ...paragraphs, ...cue).outerHTML}</li>`;
  }

  return Object.freeze({ pages, notes, withCue });
})();
