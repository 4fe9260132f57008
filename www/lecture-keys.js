// The one rule for a lecture's keys. It runs in the shell and in each slide's frame, before any other listener, so the
// clicker works wherever the focus is. `docs/reference/keys.md` describes the result.
/* global early */
/* exported lectureKeys */

/** @typedef {'next' | 'back' | 'blank' | 'full-screen'} LectureCommand */

const lectureKeys = (() => {
  /** @type {Record<string, LectureCommand>} */
  const COMMANDS = {
    PageDown: 'next', ArrowRight: 'next', ArrowDown: 'next', ' ': 'next', Enter: 'next',
    PageUp: 'back', ArrowLeft: 'back', ArrowUp: 'back',
    b: 'blank', '.': 'blank', f: 'full-screen',
  };

  /** @type {Record<string, string>} With a Korean input method, only the code names the key. */
  const CHARACTER_OF_CODE = { KeyB: 'b', Period: '.', KeyF: 'f' };

  const FIELD = 'select, textarea, input:not([type=range], [type=checkbox], [type=radio])';
  const MENU = '[role=menu], .lecture-bar ol';
  const PRESSABLE = 'a, button, summary, input:not([type=range]), [role=button]';
  const USES_ARROWS = '.servers, .selection, .queue, .timeline, input, [role=slider]';

  /** Whether the user has moved the focus by keyboard. After a click or a press of the clicker, it is merely left somewhere. */
  let isByKeyboard = false;

  /**
   * @param {string} key
   * @param {EventTarget | null} target
   */
  function belongsToElement(key, target) {
    const isIn = (/** @type {string} */ selector) => target instanceof Element && target.closest(selector) !== null;
    if (key.startsWith('Page')) return false;
    if (isIn(FIELD)) return true;
    if (key in COMMANDS && COMMANDS[key] !== 'next' && COMMANDS[key] !== 'back') {
      return early.isSwitchedOff({ key, ctrlKey: false, metaKey: false });
    }
    if (isIn('dialog')) return true;
    if (key === 'Enter') return isIn(PRESSABLE) || document.documentElement.dataset.step !== 'question';
    if (key === ' ') return isIn(MENU) || (isByKeyboard && isIn(PRESSABLE));
    if (isIn(MENU)) return isByKeyboard || key === 'ArrowUp' || key === 'ArrowDown';
    return isByKeyboard && isIn(USES_ARROWS);
  }

  /** @param {KeyboardEvent} event */
  function nameOf({ key = '', code }) {
    return /^[ -~]$/.test(key) ? key.toLowerCase() : CHARACTER_OF_CODE[code] ?? key;
  }

  /** @param {(command: LectureCommand) => void} run */
  function listen(run) {
    addEventListener('pointerdown', () => { isByKeyboard = false; }, true);
    // A Tab that enters a frame goes down outside it, and comes up inside.
    addEventListener('keyup', ({ key }) => { isByKeyboard ||= key === 'Tab'; }, true);
    addEventListener('keydown', event => {
      const key = nameOf(event);
      const command = COMMANDS[key];
      const isMove = command === 'next' || command === 'back';
      if (event.ctrlKey || event.metaKey || event.altKey || (event.shiftKey && isMove)) return;
      if (!command || belongsToElement(key, event.target)) {
        // A digit goes to a server.
        isByKeyboard ||= /^(Tab|Arrow\w+|\d)$/.test(key);
        return;
      }
      event.preventDefault();
      event.stopImmediatePropagation();
      if (isMove) leaveServer();
      if (isMove || !event.repeat) run(command);
    }, true);
  }

  /** After any key, a browser would outline the server of a "what if". */
  function leaveServer() {
    isByKeyboard = false;
    /** @type {HTMLElement | null} */ (document.querySelector('.stage:has(.server:focus)'))?.focus({ preventScroll: true });
  }

  return { listen };
})();
