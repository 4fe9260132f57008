// The clicker and the bar of those slides of a lecture that the app does not lead: the two buttons of the home page, and
// the opening and the summary, which `lecture-outline.js` draws.
/* global early, earlyDeck, lectureTurn, loader, playground */
/* exported lecturePages */

/**
 * The presses within a slide. The direction is 1 for forward and -1 for back.
 * @typedef {{ has: (direction: number) => boolean, show: (direction: number) => void }} OwnPresses
 */
const lecturePages = (() => {
  const { element } = early;

  /** The buttons that the clicker has yet to press, by their shortcuts. */
  const unpressed = new Map([['c', 'button-crash-leader'], ['r', 'button-retry']]);

  /** @type {OwnPresses} */
  let presses = { has: () => false, show: () => {} };

  /** @param {string} focus the id of the button that gets the focus */
  async function start(focus) {
    if (early.ownPage() === 'two-buttons') leadButtons();
    else document.documentElement.dataset.outline = '';
    await playground.parsed;
    addBar(await loader.ownWords());
    if (focus) document.getElementById(focus)?.focus();
  }

  /** @param {number} direction */
  function go(direction) {
    if (presses.has(direction)) presses.show(direction);
    else if (!lectureTurn.turn(direction)) earlyDeck.turn(direction);
    markEnds();
  }

  function markEnds() {
    for (const [id, direction] of Object.entries({ 'step-back': -1, 'step-forward': 1 })) {
      const isAtEnd = !presses.has(direction) && !lectureTurn.items[lectureTurn.position() + direction];
      document.querySelector(`.scripted-bar #${id}`)?.setAttribute('aria-disabled', String(isAtEnd));
    }
  }

  /** @param {Record<string, string>} words */
  function addBar(words) {
    const button = (/** @type {string} */ id, /** @type {string} */ textContent, /** @type {string} */ key, direction = 1) =>
      element('button', { type: 'button', className: 'press', id, textContent, ariaLabel: words[key], onclick: () => go(direction) });
    const bar = element('div', { className: 'lecture-bar scripted-bar' });
    bar.append(
      button('step-back', '‹', 'button.back', -1),
      element('span', { id: 'lecture-position', tabIndex: -1, textContent: lectureTurn.label() }),
      button('step-forward', '›', 'button.step'));
    document.body.append(bar);
    markEnds();
  }

  /**
   * Gives the clicker to a page without the app.
   * @param {OwnPresses} own
   */
  function lead(own) {
    presses = own;
    markEnds();
    const answer = (/** @type {EarlyInput} */ { direction }) => {
      if (direction) go(direction);
      return true;
    };
    early.offer({ answer, stop: () => ({}) });
    early.answerQueue();
  }

  /** `early.js` keeps the clicker's keys until the app is there, and then sends them again. */
  function leadButtons() {
    const pressNext = () => {
      const [id] = unpressed.values();
      document.getElementById(id)?.click();
      forget(id);
    };
    presses = { has: direction => direction > 0 && unpressed.size > 0, show: pressNext };

    let isByKeyboard = false;
    addEventListener('pointerdown', () => { isByKeyboard = false; }, true);
    addEventListener('click', ({ target }) => target instanceof Element && forget(target.closest('button')?.id), true);
    addEventListener('keydown', event => {
      const { key, target, shiftKey, ctrlKey, metaKey, altKey } = event;
      const isIn = (/** @type {string} */ selector) => target instanceof Element && target.closest(selector) !== null;
      isByKeyboard ||= key === 'Tab';
      const isElements = isIn('dialog, select, textarea')
        || (key === ' ' ? isIn('a, button, summary, [role=button]') : isByKeyboard && isIn('input, [role=button], [role=menu]'));
      const direction = early.CLICKER_KEYS[key];
      if (!direction || shiftKey || ctrlKey || metaKey || altKey || isElements && !key.startsWith('Page')) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      go(direction);
    }, true);
    // The app cancels the key of a shortcut that it has run.
    addEventListener('keydown', ({ key, defaultPrevented }) => defaultPrevented && unpressed.delete(key.toLowerCase()));
  }

  /** @param {string | undefined} id */
  function forget(id) {
    for (const [key, button] of unpressed) if (button === id) unpressed.delete(key);
  }

  return { start, lead };
})();
