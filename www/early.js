// Owns the input until the app takes over. Presses, shortcuts and clicker keys go into one queue. A film
// (`early-home.js`, `early-slide.js`) answers them from the front for as long as it can, and the app gets the rest in
// the same order (`src/browser/handover.rs`).
/* global playground */
/* exported early */

/**
 * @typedef {object} EarlyInput A press of a button or a key.
 * @property {string} [button] The button's id.
 * @property {HTMLElement} [element] The button itself, if it has no id.
 * @property {KeyboardEventInit} [key]
 * @property {boolean} [isOnStage] Whether the key goes to the stage's shortcuts.
 * @property {number} [direction] On a slide, 1 for forward and -1 for back.
 *
 * @typedef {object} EarlyFilm
 * @property {(input: EarlyInput) => boolean} answer Returns false if the input needs the app.
 * @property {() => object} stop Returns its position, as `Early` in `crates/player/src/page.rs`.
 */
const early = (() => {
  const html = document.documentElement;
  const query = new URLSearchParams(playground.search);
  const { slide } = playground;

  /** The keys of `src/controls/shortcuts.rs`, and those of the clicker. `crates/player/src/keys.rs` says who owns which. */
  const SHORTCUTS = /^([ bcfr1-9+=?-]|Arrow(Left|Right)|Home|End)$/i;
  /** @type {Record<string, number>} */
  const CLICKER_KEYS = { PageDown: 1, ArrowRight: 1, ' ': 1, PageUp: -1, ArrowLeft: -1 };
  /** @type {Record<string, number>} */
  const CLICKER_BUTTONS = { 'step-forward': 1, 'step-back': -1 };

  const BUTTONS = '#stage button:not(.load-button), button.live, .early-presses button';

  /** @type {EarlyInput[]} */
  let queue = [];
  /** @type {'script' | 'handing-over' | 'app'} */
  let owner = 'script';
  /** @type {EarlyFilm | undefined} */
  let film;
  let isReplaying = false;

  const takesClicker = () => 'shell' in html.dataset || (slide.kind !== 'none' && slide.counter === 'own');

  /** Speaks until `src/widgets/announcer.rs` does. */
  const announcer = element('div', { className: 'unseen', ariaLive: 'polite' });

  /**
   * @param {string} name
   * @param {object} properties
   */
  function element(name, properties) {
    return Object.assign(document.createElement(name), properties);
  }

  /** Starts to keep input. */
  function listen() {
    addEventListener('click', event => keep(event, inputOfClick(event)), true);
    addEventListener('keydown', event => keep(event, inputOfKey(event)), true);
    finishHeldPress('mousedown', 'mouseup');
    finishHeldPress('keydown', 'keyup');
  }

  /**
   * @param {UIEvent} event
   * @param {EarlyInput | undefined} input
   */
  function keep(event, input) {
    if (!input || owner === 'app' || isReplaying || html.dataset.failed && !input.direction) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    // As in the app, a double click on these is one press.
    if (event.detail === 2 && ['button-crash-leader', 'button-retry', 'try'].includes(input.button ?? '')) return;
    // A press of a slide drops the actions before it, so those must not hold it up.
    if (input.direction && slide.kind === 'steps') queue = queue.filter(earlier => earlier.direction);
    queue.push(input);
    answerQueue();
  }

  /** @param {Event} event */
  function buttonOf({ target }) {
    const button = target instanceof Element ? target.closest(BUTTONS) : null;
    return button instanceof HTMLElement && button.ariaDisabled !== 'true' ? button : undefined;
  }

  /**
   * @param {MouseEvent} event
   * @returns {EarlyInput | undefined}
   */
  function inputOfClick(event) {
    const button = buttonOf(event);
    return button?.id ? { button: button.id, direction: CLICKER_BUTTONS[button.id] } : button && { element: button };
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {EarlyInput | undefined}
   */
  function inputOfKey({ target, key: name = '', code, shiftKey, ctrlKey, metaKey, altKey }) {
    const isIn = (/** @type {string} */ selector) => target instanceof Element && target.closest(selector) !== null;
    const pressesTarget = isIn('a, button, summary') && [' ', 'Enter'].includes(name);
    if (altKey || pressesTarget || isIn('input, select, textarea, dialog, [role=menu], [role=button]')) return undefined;
    // With a Korean input method, only the code names the letter.
    const letter = /^[ -~]$/.test(name) ? undefined : /^Key(.)/.exec(code)?.[1].toLowerCase();
    const key = { key: letter ?? name, shiftKey, ctrlKey, metaKey };
    const isOnStage = isIn('#stage');
    const direction = slide.kind === 'question' && name === 'Enter' ? 1 : CLICKER_KEYS[name];
    const isPlain = !shiftKey && !ctrlKey && !metaKey;
    if (direction && isPlain && takesClicker()) return { key, isOnStage, direction };
    const stepsByPage = isOnStage && 'raft' in html.dataset && !query.has('host') && name.startsWith('Page');
    const isShortcut = ctrlKey || metaKey ? /^z$/i.test(key.key) : SHORTCUTS.test(key.key) || stepsByPage;
    const reachesStage = isOnStage || target === document.body && worksWithoutFocus(name);
    return isShortcut && reachesStage && !isSwitchedOff(key) ? { key, isOnStage: true } : undefined;
  }

  /** @param {string} key */
  function worksWithoutFocus(key) {
    const { top = 0, bottom = 0 } = document.getElementById('stage')?.getBoundingClientRect() ?? {};
    return top + bottom > 0 && !html.matches('.embed') && slide.kind !== 'steps' && !['Home', 'End'].includes(key);
  }

  /** @param {{key: string, ctrlKey: boolean, metaKey: boolean}} key */
  function isSwitchedOff({ key, ctrlKey, metaKey }) {
    try {
      return /^\S$/.test(key) && !ctrlKey && !metaKey && localStorage.getItem('playground.shortcuts-off') !== null;
    } catch {
      return false;
    }
  }

  /**
   * Browsers send no click if the app has replaced a button while the mouse or the space bar held it down.
   * @param {'mousedown' | 'keydown'} down
   * @param {'mouseup' | 'keyup'} up
   */
  function finishHeldPress(down, up) {
    addEventListener(down, event => {
      const button = buttonOf(event);
      const isPress = event instanceof MouseEvent ? event.button === 0 : event.key === ' ' && !event.repeat;
      if (!button || !isPress || 'ready' in html.dataset) return;
      const { left, right, top, bottom } = button.getBoundingClientRect();
      addEventListener(up, end => {
        const hasLeft = end instanceof MouseEvent && (end.x < left || end.x > right || end.y < top || end.y > bottom);
        if (button.isConnected || hasLeft) return;
        end.preventDefault();
        document.getElementById(button.id)?.click();
      }, { once: true });
    }, true);
  }

  function answerQueue() {
    while (owner === 'script' && queue.length && film?.answer(queue[0])) queue.shift();
    html.toggleAttribute('data-waits', queue.length > 0);
  }

  function forgetQueue() {
    queue = [];
    answerQueue();
  }

  /**
   * Lets a film answer, unless the app was quicker. Returns whether it may.
   * @param {EarlyFilm} loaded
   */
  function offer(loaded) {
    if (owner !== 'script') return false;
    film = loaded;
    document.querySelector('main')?.append(announcer);
    return true;
  }

  /** @param {string} textContent */
  function announce(textContent) {
    if (textContent) announcer.replaceChildren(element('p', { textContent }));
  }

  /**
   * Stops the film, and returns its position and the queue. New input joins the queue until the app has emptied
   * it, so nothing is lost while the run opens, and nothing overtakes.
   */
  function takeOver() {
    if (owner === 'script') owner = 'handing-over';
    return { position: film?.stop() ?? {}, replayNext };
  }

  /** Sends the oldest input to the app's own listeners. Returns false if there is none. */
  function replayNext() {
    const input = queue.shift();
    html.toggleAttribute('data-waits', Boolean(input));
    if (!input) {
      owner = 'app';
      // A screen reader may not have fetched the last sentence yet.
      setTimeout(() => announcer.remove(), 1_000);
      return false;
    }
    isReplaying = true;
    if (input.key) {
      const event = new KeyboardEvent('keydown', { ...input.key, bubbles: true, cancelable: true });
      document.querySelector(input.isOnStage ? '#stage .stage' : 'body')?.dispatchEvent(event);
    } else {
      (input.element ?? document.getElementById(input.button ?? ''))?.click();
    }
    isReplaying = false;
    return true;
  }

  return {
    query, element, takesClicker, isSwitchedOff, listen, offer, answerQueue,
    announce, takeOver, forgetQueue, isWaiting: () => queue.length > 0,
  };
})();
