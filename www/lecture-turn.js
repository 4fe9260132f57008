// Opens the slides of a lecture (`?deck=…`), each of which is a page. It is a script, so that a lecture turns before the
// app has loaded, and without it. `src/slides/deck.rs` uses it too.
/* global BUILD, early, playground, site */
/* exported lectureTurn */
const lectureTurn = (() => {
  const { query } = early;
  const isQuestion = (/** @type {string} */ item) => BUILD.lessons.includes(item);
  const items = (query.get('deck') ?? '').split(',').filter(item => isQuestion(item) || /^\d+\./.test(item));

  /** @param {string} item */
  function isShown(item) {
    if (isQuestion(item)) return early.isQuestion() && item === document.documentElement.dataset.lesson;
    return [...site.slideParameters(item)].every(([name, value]) => name === 'present' || query.get(name) === value);
  }

  /** From 0, or -1 outside a lecture. A slide can occur twice, so each turn leaves the position in the URL. */
  function position() {
    const given = Number(query.get('position'));
    return items[given] && isShown(items[given]) ? given : items.findIndex(isShown);
  }

  /**
   * Opens the next slide at its beginning, or the previous one at its end. Returns false if there is none.
   * @param {number} direction
   */
  function turn(direction) {
    const there = position() + direction;
    if (position() < 0 || !items[there]) return false;
    open(items[there], there, direction < 0);
    return true;
  }

  /**
   * Opens a slide with the settings that apply to the whole lecture.
   * @param {string} item
   * @param {number} position
   * @param {boolean} isAtEnd
   */
  function open(item, position, isAtEnd) {
    const parameters = new URLSearchParams(query);
    parameters.set('position', String(position));
    if (early.hasPresses()) {
      for (const name of [...BUILD.slideParameters, 'pictures']) parameters.delete(name);
      parameters.set('ask', '1');
    }
    if (isQuestion(item)) {
      // A page without a fix opens at its answer instead.
      parameters.set('step', isAtEnd ? 'fix' : 'question');
    } else {
      for (const name of ['ask', 'step']) parameters.delete(name);
      for (const [name, value] of site.slideParameters(item)) parameters.set(name, value);
      if (isAtEnd) parameters.set('step', 'last');
    }
    early.passOn();
    playground.openPage(isQuestion(item) ? item : 'sandbox', parameters);
  }

  return { position, turn, open, label: () => `${position() + 1} / ${items.length}` };
})();
