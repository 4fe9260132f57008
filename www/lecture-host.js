// Connects a page that embeds a lecture to the current slide, so that the host API works as with a single slide.
/* global FrameView, playground */
/* exported lectureHost */
const lectureHost = (() => {
  /** `start.js` keeps as many for a page that is not ready. */
  const KEPT_MAX = 1000;

  /** @type {FrameView | undefined} The current slide, if its app can answer. */
  let connected;

  /** @type {object[]} The host's commands, until there is such a slide. */
  const kept = [];

  /** @param {object | string} message */
  function tell(message) {
    if (window.parent !== window) window.parent.postMessage(message, '*');
  }

  /** @param {(press: number) => void} showPress Keeps the shell's count in step with the command `press`. */
  function listen(showPress) {
    playground.listen(message => {
      // `early-deck.js` follows a deck's signals.
      if (typeof message === 'string') return;
      if (message.cmd === 'press' && Number.isInteger(message.press) && message.press >= 0) showPress(message.press);
      if (connected) connected.send(message);
      else if (kept.length < KEPT_MAX) kept.push(message);
    });
  }

  /**
   * The host hears `ready` from each slide that becomes the current one.
   * @param {LectureView} view
   */
  function connect(view) {
    if (view === connected) return;
    connected = undefined;
    if (!(view instanceof FrameView) || !view.ready) return;
    connected = view;
    tell(view.ready);
    for (const message of kept.splice(0)) view.send(message);
  }

  /** A slide without a simulation sends no state, for which a deck's export would wait (`slide-element.js`). */
  function tellDrawn() {
    if (window.name === 'consensus-slide') tell('consensus-slide:drawn');
  }

  return { listen, connect, tell, tellDrawn };
})();
