// <consensus-slide href="…" presses="6">: a slide whose presses the deck counts. The deck keeps the keyboard, and
// this element tells its frame which press to show. The build appends this file to `embed.js`.
//
// The element's text is what the audience sees if this script or the frame's page is missing.
/* global slideUrl */
(() => {
  'use strict';
  // Every pasted slide brings its own <script>, and server-side rendering imports the file too.
  if (typeof document === 'undefined' || customElements.get('consensus-slide')) return;

  const SLIDES = '.reveal .slides section:not(.stack), .bespoke-marp-slide, .slidev-page';
  const SHOWN_FRAGMENTS = '.visible, [data-bespoke-marp-fragment=active]';

  /** The decks share no event for a new slide, and a speaker view gets none when a frame takes the focus. */
  const POLL_MS = 200;

  /** How long a printout waits for the pictures of one slide. */
  const PATIENCE_MS = 60_000;

  /** How long a frame may give no sign of life before the element shows its text. */
  const SILENCE_MS = 3_000;

  /** Slidev watches which keys are down, and misses one that comes up at once. */
  const KEY_HELD_MS = 30;

  /** In a frame with this name, `start.js` sends a message at once. Browsers tell nobody that a frame's file is missing. */
  const FRAME_NAME = 'consensus-slide';

  /** Only the frame knows its page, so the URL is read as on a page that can show any kind of slide. */
  const ANY_PAGE = { page: 'lesson', hasQuestion: '' };

  // reveal.js scales a box that is smaller than the deck, and the slide should fill the deck. No wrapper around the
  // element may become its containing block.
  const STYLE = `
    consensus-slide { display: block; aspect-ratio: 16 / 9; overflow: hidden }
    :is(.reveal, [data-marpit-svg], .slidev-page) consensus-slide { position: absolute; inset: 0; aspect-ratio: auto }
    .reveal :not(.pdf-page) > section:not(.stack):has(consensus-slide) { top: 0 !important; height: 100% }
    .reveal section:not(.stack) :has(consensus-slide) { position: static !important; transform: none !important }
    .reveal consensus-slide { inset: 50% auto auto 50%; translate: -50% -50%;
      width: calc(var(--viewport-width, 100vw) / var(--slide-scale, 1));
      height: calc(var(--viewport-height, 100vh) / var(--slide-scale, 1)) }
    :is(.print-pdf .reveal, .reveal.overview) consensus-slide {
      position: static; translate: none; width: 100%; height: auto; aspect-ratio: 16 / 9 }`;
  const style = Object.assign(document.createElement('style'), { textContent: STYLE });
  const FILLS = 'display: block; width: 100%; height: 100%; border: 0; object-fit: contain';

  /** @typedef {{ svg: string, text: string | null, heading?: { description: string } }} Picture */

  /** @type {Map<string, Promise<Picture[]>>} */
  const pictures = new Map();

  /** @type {Set<string>} The pages, without their queries, that have answered from a frame. */
  const foundPages = new Set();
  const pageOf = (/** @type {string} */ src) => src.split('?')[0];

  /**
   * A printed deck has a copy of a slide for each press. One frame draws them all, one slide after the other.
   * @param {string} src
   */
  function picturesOf(src) {
    const drawn = pictures.get(src) ?? Promise.all(pictures.values()).then(() => draw(src));
    pictures.set(src, drawn);
    return drawn;
  }

  /**
   * @param {string} src
   * @returns {Promise<Picture[]>}
   */
  function draw(src) {
    const frame = Object.assign(document.createElement('iframe'), { src, name: FRAME_NAME });
    frame.style.cssText = 'position: fixed; inset: 0; opacity: 0';
    document.body.append(frame);
    const drawn = new Promise(resolve => {
      setTimeout(resolve, PATIENCE_MS, []);
      addEventListener('message', ({ source, data }) => {
        if (!source || source !== frame.contentWindow) return;
        foundPages.add(pageOf(src));
        if (data?.ev === 'ready') frame.contentWindow?.postMessage({ playground: 1, cmd: 'pictures' }, '*');
        if (['pictures', 'error'].includes(data?.ev)) resolve(data.pictures ?? []);
      });
    });
    return drawn.finally(() => frame.remove());
  }

  const isLecture = (/** @type {URL} */ url) => (url.searchParams.get('page') ?? url.pathname).endsWith('/lecture/');

  /** @param {Element} slide */
  function isCurrent(slide) {
    if (slide.matches('.slidev-page')) return slide.getClientRects().length > 0;
    return slide.matches(':not(.past, .future) > .present, .bespoke-marp-active');
  }

  customElements.define('consensus-slide', class extends HTMLElement {
    // In a shadow root, reveal.js neither copies the frame nor tells it to play.
    #root = this.attachShadow({ mode: 'open' });
    #frame = Object.assign(document.createElement('iframe'), { name: FRAME_NAME });
    #fallback = document.createElement('slot');
    #loadingSince = Infinity;
    #observer = new MutationObserver(() => this.#update());
    #timer = 0;
    /** @type {number | undefined} */
    #shown;
    /** @type {number | undefined} The press that the frame has reached with its own buttons, and that the deck has yet to count. */
    #reached;
    #hasOpenPanel = false;

    /** Escape closes the frame's panel before it reaches the deck. */
    #passEscape = (/** @type {KeyboardEvent} */ event) => {
      const slide = this.closest(SLIDES);
      if (event.key !== 'Escape' || !this.#hasOpenPanel || slide && !isCurrent(slide)) return;
      event.stopImmediatePropagation();
      this.#hasOpenPanel = false;
      this.#frame.contentWindow?.postMessage('consensus-slide:escape', '*');
    };

    connectedCallback() {
      if (!style.isConnected) document.head.append(style);
      // One empty fragment for each press. Slidev sets `press` instead, and a copy for a PDF has them already.
      while (!this.hasAttribute('press') && this.querySelectorAll('.fragment').length < this.#last) {
        const fragment = Object.assign(document.createElement('i'), { className: 'fragment' });
        this.appendChild(fragment).dataset.marpitFragment = '';
      }
      // `slidev export` waits for this selector.
      this.dataset.waitfor = '[data-shown]';
      this.#observer.observe(this, { subtree: true, attributeFilter: ['class', 'data-bespoke-marp-fragment', 'press'] });
      this.#timer = window.setInterval(() => this.#update(), POLL_MS);
      addEventListener('message', this);
      addEventListener('keydown', this.#passEscape, true);
    }

    disconnectedCallback() {
      this.#observer.disconnect();
      clearInterval(this.#timer);
      removeEventListener('message', this);
      removeEventListener('keydown', this.#passEscape, true);
    }

    /** @param {MessageEvent} message */
    handleEvent({ source, data }) {
      if (!source || source !== this.#frame.contentWindow) return;
      foundPages.add(pageOf(this.#frame.src));
      if (data?.ev === 'state') this.#frame.dataset.shown = data.ref;
      if (data === 'consensus-slide:drawn') this.#frame.dataset.shown = '';
      if (data === 'consensus-slide:open') this.#hasOpenPanel = true;
      if (data === 'consensus-slide:closed') this.#hasOpenPanel = false;
      const reached = /^consensus-slide:press:(\d+)$/.exec(typeof data === 'string' ? data : '');
      if (reached) this.#moveDeck(Number(reached[1]));
      // A prepared slide takes presses from its first sign of life on.
      if (data?.ev !== 'ready' && data !== 'consensus-slide:found') return;
      this.#shown = undefined;
      this.#update();
    }

    /**
     * The decks share no function for their next fragment, but they all take a clicker's keys.
     * @param {number} press
     */
    #moveDeck(press) {
      const slide = this.closest(SLIDES);
      if (Math.abs(press - this.#press) !== 1 || press > this.#last || (slide && !isCurrent(slide))) return;
      this.#reached = press;
      const [key, keyCode] = press > this.#press ? ['PageDown', 34] : ['PageUp', 33];
      const send = (/** @type {string} */ type) =>
        this.dispatchEvent(new KeyboardEvent(type, { key, code: key, keyCode, bubbles: true, cancelable: true }));
      send('keydown');
      setTimeout(send, KEY_HELD_MS, 'keyup');
    }

    get #last() {
      return Math.min(Number(this.getAttribute('presses')), 200);
    }

    /** `marp --pdf` runs no deck, and prints as soon as the network is idle. */
    get #isMarpExport() {
      return document.readyState !== 'loading' && this.matches('[data-marpit-svg]:not(.bespoke-marp-slide) *');
    }

    get #press() {
      const counted = this.getAttribute('press') ?? this.querySelectorAll(SHOWN_FRAGMENTS).length;
      return this.#isMarpExport ? this.#last : Math.min(Number(counted), this.#last);
    }

    get #isNear() {
      const [slides, own] = [[...document.querySelectorAll(SLIDES)], this.closest(SLIDES)];
      if (!own) return document.readyState !== 'loading';
      const nth = slides.indexOf(own);
      return slides.slice(Math.max(nth - 1, 0), nth + 2).some(isCurrent);
    }

    #update() {
      const url = new URL(this.getAttribute('href') ?? '', document.baseURI);
      const isPrinted = this.#isMarpExport || this.matches(':is(.print-pdf, .print-slide-container, html.print) *');
      url.searchParams.set('host', 'deck');
      if (isPrinted) url.searchParams.set('motion', 'reduce');
      const { kind } = slideUrl.read(url.searchParams, ANY_PAGE, true);
      // A question and a screen of a lecture's own are printed as they are.
      if (isPrinted && kind !== 'question' && !isLecture(url)) this.#showPicture(url.href);
      else if (isPrinted || this.#isNear) this.#showFrame(url.href);
      else this.#frame.remove();
      this.#showFallback(!foundPages.has(pageOf(url.href)) && performance.now() > this.#loadingSince + SILENCE_MS);
      if (this.#isMarpExport && !this.#root.querySelector('[data-shown]') && performance.now() < PATIENCE_MS) {
        fetch(url, { method: 'HEAD', mode: 'no-cors', cache: 'no-store' }).catch(() => {});
      }
    }

    /** @param {boolean} isMissing */
    #showFallback(isMissing) {
      // reveal.js reads a slide's text to a screen reader, except that of hidden elements. The text begins with the title.
      for (const text of [...this.childNodes].filter(node => node instanceof Text)) {
        this.insertBefore(document.createElement('span'), text).append(text);
      }
      const spans = [...this.querySelectorAll('span')];
      for (const span of spans) span.ariaHidden = isMissing ? null : 'true';
      const title = this.querySelector('b') ?? this.appendChild(document.createElement('b'));
      title.textContent ||= this.getAttribute('label') ?? '';
      // Code that was written by hand may have no text.
      title.hidden = isMissing && spans.some(span => span.textContent.trim());
      if (!isMissing) return this.#fallback.remove();
      if (this.#fallback.isConnected) return;
      // It pushes the frame out of sight, where the frame goes on loading.
      this.#fallback.style.cssText = 'display: grid; place-content: center; height: 100%; padding: 0 8%; text-align: center';
      this.#root.prepend(this.#fallback);
    }

    /** @param {string} src */
    #showFrame(src) {
      const [frame, press] = [this.#frame, this.#press];
      if (!frame.isConnected || frame.src !== src) {
        const title = this.getAttribute('label') ?? 'Consensus Playground';
        Object.assign(frame, { src, title, tabIndex: -1, allow: 'clipboard-write' }).style.cssText = FILLS;
        delete frame.dataset.shown;
        this.#loadingSince = performance.now();
        this.#root.replaceChildren(frame);
      }
      if (press !== this.#shown) {
        // The position is absolute, so a lost or late message does no harm. A press that is already playing would start again.
        const command = press === this.#reached ? { cmd: 'state' } : { cmd: 'press', press };
        frame.contentWindow?.postMessage({ playground: 1, ...command, ref: String(press) }, '*');
        this.#reached = undefined;
      }
      this.#shown = press;
      if (this.#root.activeElement !== frame) return;
      frame.blur();
      window.focus();
    }

    /** @param {string} src */
    async #showPicture(src) {
      const press = this.#press;
      if (press === this.#shown && !this.#frame.isConnected) return;
      this.#shown = press;
      this.#loadingSince = performance.now();
      this.#root.replaceChildren();
      const { svg, text, heading } = (await picturesOf(src))[press] ?? { svg: '', text: this.getAttribute('label') };
      const alt = `${text}\n${heading?.description ?? ''}`;
      const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt });
      image.style.cssText = FILLS;
      image.dataset.shown = String(press);
      this.#root.replaceChildren(image);
    }
  });
})();
