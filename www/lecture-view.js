// One loaded slide of a lecture: a page that the shell draws, or a frame. Both have the same members.
/* global lectureFiles */
/* exported DrawnView, FrameView */

/** @typedef {DrawnView | FrameView} LectureView */

class DrawnView {
  element = Object.assign(document.createElement('div'), { tabIndex: -1, role: 'group', ariaLive: 'polite' });
  press = -1;
  isPlaying = false;
  isUsed = false;
  hasServers = false;
  /** @type {string | undefined} */
  failure;

  /**
   * @param {LectureSlide} slide
   * @param {(position: number) => void} open Jumps to another slide.
   */
  constructor(slide, open) {
    this.slide = slide;
    this.open = open;
    this.element.setAttribute('aria-label', slide.title);
  }

  /** @param {number} press */
  show(press) {
    if (press === this.press || !this.slide.draw) return;
    this.press = press;
    const hadFocus = this.element.contains(document.activeElement);
    this.element.replaceChildren(this.slide.draw(press, this.open));
    if (hadFocus) this.focus();
  }

  finish() {}
  send() {}
  isLoaded() { return true; }
  hasPicture() { return true; }
  focus() { this.element.focus({ preventScroll: true }); }
}

class FrameView {
  element = Object.assign(document.createElement('iframe'), { allow: 'fullscreen; clipboard-write' });
  press = 0;

  /** Whether a forward press must first show the end of the current one. */
  isPlaying = false;

  /** Whether it has been on the screen since its last press, so that the user may have acted on it. */
  isUsed = false;

  /** Whether a click on a server would begin a "what if". */
  hasServers = false;

  /** @type {string | undefined} The kind of its error, as in `start.js`. After `missing`, another attempt may succeed. */
  failure;

  /** An attempt after a failure replaces the error only with the app's picture, or the two would alternate. */
  isRetry = false;

  /** @type {object | undefined} The app's message `ready`, once it listens to commands. */
  ready;

  #listens = false;
  #hasStill = false;
  #hasFilm = false;
  #isDrawn = false;
  #sentPresses = 0;
  #isAnswered = true;

  /**
   * @param {LectureSlide} slide
   * @param {URLSearchParams} query
   * @param {() => void} onChange
   */
  constructor(slide, query, onChange) {
    this.slide = slide;
    this.onChange = onChange;
    this.element.title = slide.title;
    this.element.classList.toggle('has-buttons', slide.steps !== undefined);
    const data = { search: `?${query}`, poster: slide.poster, inLecture: window.parent === window ? 'top' : 'framed' };
    lectureFiles.frameSource(slide.page ?? '', data).then(source => { this.element.srcdoc = source; }, () => this.hear('failed', 'missing'));
  }

  /**
   * Shows a press, without the actions of a "what if".
   * @param {number} press
   */
  show(press) {
    if (press === this.press && !this.isUsed) return;
    this.press = press;
    this.isUsed = false;
    this.isPlaying = this.slide.plays?.(press) ?? false;
    this.#sendPress();
  }

  finish() {
    this.isPlaying = false;
    this.send({ playground: 1, cmd: 'finish' });
  }

  /** @param {unknown} message */
  send(message) {
    if (this.#listens) this.element.contentWindow?.postMessage(message, '*');
  }

  #sendPress() {
    this.#isAnswered = false;
    this.send({ playground: 1, cmd: 'press', press: this.press, ref: `lecture-${++this.#sentPresses}` });
  }

  /** Once all files are there, the app's picture is only a moment away, and a still would flash. */
  #showsStill() {
    return this.#hasFilm || (this.#hasStill && this.press === 0 && !this.isRetry && !lectureFiles.isComplete());
  }

  isLoaded() {
    return this.#isDrawn || this.#showsStill();
  }

  /** Whether it can replace the slide on the screen. */
  hasPicture() {
    if (this.failure) return this.failure !== 'missing';
    return this.#isDrawn ? this.#isAnswered : this.#showsStill();
  }

  focus() {
    this.element.focus({ preventScroll: true });
    this.element.contentWindow?.focus();
  }

  /**
   * Takes a message of `lecture-frame.js` about the slide's state.
   * @param {string} name
   * @param {any} value
   */
  hear(name, value) {
    if (name === 'listens') this.#start();
    if (name === 'still') this.#hasStill = true;
    if (name === 'film') this.#hasFilm = true;
    if (name === 'drawn') this.#isDrawn = true;
    if (name === 'rests' && value === this.press) this.isPlaying = false;
    if (name === 'servers') this.hasServers = value;
    if (name === 'failed') this.failure = value;
    this.onChange();
  }

  /** The button "Reload" of the error card starts a frame a second time. */
  #start() {
    this.#listens = true;
    this.failure = undefined;
    if (this.press === 0) this.#isAnswered = true;
    else this.#sendPress();
    if (this.slide.plays?.(this.press) && !this.isPlaying) this.finish();
  }

  /**
   * Takes a message of the host API. Returns whether it is meant for the shell alone.
   * @param {{ ev: string, ref?: string }} message
   */
  hearEvent(message) {
    const { ev, ref } = message;
    if (ev === 'ready') this.ready = message;
    if (ref === `lecture-${this.#sentPresses}`) this.#isAnswered = true;
    if (ev !== 'event') this.onChange();
    return ev === 'ready' || Boolean(ref?.startsWith('lecture-'));
  }
}
