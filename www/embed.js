// For pages and slides that embed the playground: an element, and a plugin for reveal.js. Both make
// an ordinary frame and send it messages (docs/reference/host-api.md); a plain <iframe> does without them.
//
//   <script src="…/embed.js"></script>     or, in a module: import '…/embed.js'
//   <consensus-playground lesson="heartbeat" lang="en" theme="dark"></consensus-playground>
//
//   Reveal.initialize({ plugins: [ConsensusPlayground] });
//   <p class="fragment" data-at="6500">…</p>     takes the frame of the slide to that moment
(() => {
  'use strict';
  // Server-side rendering imports this file too.
  if (typeof document === 'undefined') return;
  // A module has no element. But errors name the script in which they arise, with line and column.
  const script = document.currentScript?.src ?? /\w+:\/\/\S+?(?=:\d+:\d+)/.exec(new Error().stack)?.[0];
  /** The folders of the site's languages, the default one first. */
  const LANGUAGES = ['en', 'ko'];
  /** Attributes that are parameters of the frame's address under the same name. */
  const PARAMETERS = ['theme', 'autoplay', 'speed', 'controls', 'present', 'host', 'links', 'ctl',
    'motion', 'predict', 'at', 'servers', 'seed', 'faces', 'view', 'find', 'cause', 'saboteur',
    'ask', 'answers', 'right', 'step', 'steps', 'presses', 'stride', 'topic', 'stops', 'point', 'panels', 'pictures', 'deck', 'talk', 'speaker', 'check', 'after', 'task',
    'embed', 'autosize', 'purchase', 'paper', 'logs', 'question', 'make-slide', 'position', 'press', 'try', 'story', 'chapter', 'first'];

  class Playground extends HTMLElement {
    static observedAttributes =
      ['site', 'lesson', 'lang', 'frame-id', 'slide-title', 'rule', 'option', 'share', 'width', 'height', ...PARAMETERS];

    /** The address of the frame. */
    get src() {
      const get = name => this.getAttribute(name);
      const lang = (get('lang') ?? document.documentElement.lang).split('-')[0];
      const folder = lang || get('lesson') ? `${LANGUAGES.includes(lang) ? lang : 'en'}/` : '';
      // The site has this script in its root, unless a bundler has moved it.
      const site = get('site')?.replace(/\/?$/, '/');
      const root = site ? new URL(site, document.baseURI) : new URL('./', script);
      const url = new URL(folder + (get('lesson') ? `${get('lesson')}/` : ''), root);
      url.searchParams.set('embed', '1');
      for (const name of PARAMETERS) {
        if (get(name) !== null) url.searchParams.set(name, get(name) || '1');
      }
      if (get('slide-title')) url.searchParams.set('title', get('slide-title'));
      if (get('frame-id')) url.searchParams.set('id', get('frame-id'));
      for (const name of ['rule', 'option']) {
        // Code contains spaces, so a `written` rule extends to the end of the attribute.
        const values = get(name)?.match(/written:[^]*|\S+/g) ?? [];
        for (const value of values) url.searchParams.append(name, value);
      }
      if (get('share')) url.hash = `s=${get('share')}`;
      return url.href;
    }

    connectedCallback() {
      this.frame ??= Object.assign(document.createElement('iframe'),
        { allow: 'fullscreen; clipboard-write; web-share; screen-wake-lock', loading: 'lazy' });
      this.style.display ||= 'block';
      Object.assign(this.frame.style, { border: '0', display: 'block', maxWidth: '100%' });
      addEventListener('message', this);
      this.attributeChangedCallback();
      if (!this.frame.isConnected) this.append(this.frame);
    }

    disconnectedCallback() {
      removeEventListener('message', this);
    }

    attributeChangedCallback() {
      if (!this.frame) return;
      this.frame.title = this.title || 'Consensus Playground';
      this.frame.width = this.getAttribute('width') ?? '100%';
      this.frame.height = this.getAttribute('height') ?? '540';
      if (this.frame.src !== this.src) this.frame.src = this.src;
    }

    handleEvent({ source, data }) {
      if (source !== this.frame.contentWindow || data?.playground !== 1) return;
      const type = `playground-${data.ev}`;
      this.dispatchEvent(new CustomEvent(type, { detail: data, bubbles: true }));
    }

    /** Sends a command, such as `send('seek', { at: 6500 })`. */
    send(cmd, fields = {}) {
      this.frame?.contentWindow?.postMessage({ playground: 1, cmd, ...fields }, '*');
    }
  }
  if (!customElements.get('consensus-playground')) {
    customElements.define('consensus-playground', Playground);
  }

  /**
   * A fragment with `data-at` takes the frames of its slide to that moment; when it is hidden
   * again, they go back. A frame that was still loading when its slide came starts later.
   */
  window.ConsensusPlayground = () => ({
    id: 'consensus-playground',
    init(deck) {
      /** @param {HTMLElement} slide */
      const hasMoments = slide => slide.querySelector('.fragment[data-at]') !== null;
      /** @param {HTMLElement} slide */
      const framesOf = slide => [slide, deck.getSlideBackground(slide)]
        .flatMap(part => [...part?.querySelectorAll('iframe') ?? []]);
      /** @param {HTMLElement} slide */
      const showMoment = slide => {
        if (!hasMoments(slide)) return;
        const visible = [...slide.querySelectorAll('.fragment.visible[data-at]')]
          .sort((one, other) => Number(one.dataset.fragmentIndex) - Number(other.dataset.fragmentIndex));
        const at = Number((visible.pop() ?? slide).dataset.at ?? 0);
        for (const { src, contentWindow } of framesOf(slide)) {
          // For a PDF, the deck may have replaced the slide by now.
          if (!contentWindow || !/[?&]embed=1/.test(src)) continue;
          contentWindow.postMessage({ playground: 1, cmd: 'pause' }, '*');
          contentWindow.postMessage({ playground: 1, cmd: 'seek', at }, '*');
        }
      };
      /**
       * After its events the deck itself tells a frame to play; our commands must come later.
       * @param {HTMLElement} slide
       */
      const soon = slide => setTimeout(() => showMoment(slide));
      for (const event of ['ready', 'slidechanged', 'fragmentshown', 'fragmenthidden']) {
        deck.on(event, () => soon(deck.getCurrentSlide()));
      }
      addEventListener('message', ({ source, data }) => {
        if (data?.playground !== 1 || data.ev !== 'ready') return;
        const slides = [...document.querySelectorAll('section')];
        // A stack of slides contains the frames of its own slides, which come after it.
        const slide = slides.findLast(slide => framesOf(slide).some(frame => frame.contentWindow === source));
        if (!slide) return;
        // For a PDF, the deck copies the slide for each of its fragments.
        if (hasMoments(slide)) return soon(slide);
        const isShown = slide === deck.getCurrentSlide() && !deck.isSpeakerNotes();
        source.postMessage(isShown ? 'slide:start' : 'slide:stop', '*');
      });
    },
  });
})();
