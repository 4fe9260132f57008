// The clicker and the bar of those slides of a lecture that the app does not lead: the two buttons of the home page, and
// the opening and the summary, which `lecture-outline.js` draws.
/* global early, earlyDeck, lectureTurn, loader, playground */
/* exported lecturePages */
const lecturePages = (() => {
  const { element } = early;

  /** The buttons that the clicker has yet to press, by their shortcuts. */
  const unpressed = new Map([['c', 'button-crash-leader'], ['r', 'button-retry']]);

  /** @type {(direction: number) => boolean} Shows the slide's next or previous press. Returns false if there is none. */
  let press = () => false;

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
    if (!press(direction) && !lectureTurn.turn(direction)) earlyDeck.turn(direction);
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
  }

  /**
   * Gives the clicker to a page without the app.
   * @param {typeof press} own
   */
  function lead(own) {
    press = own;
    const answer = (/** @type {EarlyInput} */ { direction }) => {
      if (direction) go(direction);
      return true;
    };
    early.offer({ answer, stop: () => ({}) });
    early.answerQueue();
  }

  /** `early.js` keeps the clicker's keys until the app is there, and then sends them again. */
  function leadButtons() {
    press = direction => {
      const [id] = direction > 0 ? unpressed.values() : [];
      document.getElementById(id)?.click();
      forget(id);
      return Boolean(id);
    };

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
