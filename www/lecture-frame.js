// Runs in the frame of a lecture's slide. Such a frame has no URL: it gets its files from the shell, and tells the shell
// (`lecture-view.js`) these things:
//
//   next, back, blank, full-screen   a key of the lecture, or a button with the same meaning
//   skip                             a button for the next press, which does not finish the current one first
//   listens                          commands no longer get lost
//   still                            it shows its first picture without the app
//   film                             it can show each press without the app
//   drawn                            the app has drawn its picture
//   rests                            this press has nothing left to play
//   points                           the pointer has moved, so the bar appears
//   servers                          whether a click on a server would begin a "what if"
//   theme                            the user or the host has chosen this theme
//   failed                           it shows the error card of this kind
/* global lectureKeys, lecturePointer, playground */
/* exported lectureFrame */
const lectureFrame = (() => {
  const html = document.documentElement;
  const isActive = 'inLecture' in html.dataset;

  /** A slide whose run is damaged never gets its picture, and shows a notice instead. */
  const ANIMATION_FRAMES_MAX = 120;

  /** @type {Record<Slide['kind'], string>} An element that exists once the app has drawn the slide. */
  const PICTURES = { story: '.story-heading h1:not(:empty)', steps: '.stage > .presses', question: 'body', none: 'body' };

  /**
   * @param {string} name
   * @param {string | number | boolean} [value]
   */
  function tell(name, value) {
    if (isActive) window.parent.postMessage({ lecture: name, value }, '*');
  }

  /**
   * @param {'bytes' | 'module' | 'download'} form
   * @param {string} name
   * @returns {Promise<any>}
   */
  function ask(form, name) {
    return new Promise((resolve, reject) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data: { file, error } }) => {
        port1.close();
        if (error) reject(Object.assign(new Error(error.message), { kind: error.kind }));
        else resolve(file);
      };
      window.parent.postMessage({ lecture: form, value: name }, '*', [port2]);
    });
  }

  /**
   * A compiled module cannot cross origins, and in a sandbox each frame has its own.
   * @param {string} name
   */
  async function compile(name) {
    return window.origin === 'null' ? WebAssembly.compile(await ask('bytes', name)) : ask('module', name);
  }

  /** Call this before `early.listen`, so that the lecture gets a key first. */
  function start() {
    lectureKeys.listen(tell);
    lecturePointer.listen(tell, () => tell('points'));
    new MutationObserver(reportServers).observe(html, { subtree: true, attributeFilter: ['data-summary', 'data-what-if'] });
    addEventListener('click', keepSlide, true);
    addEventListener('focus', focusStage);
    playground.atEnd(kind => tell('failed', kind));
    new MutationObserver(() => tell('theme', html.dataset.theme ?? 'auto')).observe(html, { attributeFilter: ['data-theme'] });
    new MutationObserver(reportDrawn).observe(html, { attributeFilter: ['data-ready'] });
    new MutationObserver(focusStage).observe(html, { attributeFilter: ['data-step'] });
    if (playground.slide.kind === 'question') playground.parsed.then(() => tell('still'));
    tell('listens');
  }

  async function reportDrawn() {
    const painted = () => new Promise(requestAnimationFrame);
    const lacksPicture = () => !document.querySelector(PICTURES[playground.slide.kind]);
    for (let count = 0; count < ANIMATION_FRAMES_MAX && lacksPicture(); count++) await painted();
    await painted();
    focusStage();
    reportServers();
    tell('drawn');
  }

  function reportServers() {
    const hasServers = document.querySelector('.screen:not([data-summary], [data-what-if]) .picture .server') !== null;
    tell('servers', hasServers && playground.slide.kind !== 'question');
  }

  /** The shortcuts work only while the focus is on the stage. */
  function focusStage() {
    if (!document.hasFocus() || document.activeElement !== document.body) return;
    /** @type {HTMLElement | null} */ (document.querySelector('#stage .stage'))?.focus({ preventScroll: true });
  }

  /**
   * A link would replace the slide with its target.
   * @param {MouseEvent} event
   */
  function keepSlide({ target }) {
    const link = target instanceof Element ? target.closest('a[href]:not([download])') : null;
    link?.setAttribute('target', '_blank');
  }

  return { isActive, start, tell, ask, compile };
})();
