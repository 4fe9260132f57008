// Opens the slides of a lecture (`?deck=…`), each of which is a page. It is a script, so that a lecture turns before the
// app has loaded, and without it. `src/slides/deck.rs` uses it too.
/* global BUILD, early, lectureRoom, playground, site */
/* exported lectureTurn */
const lectureTurn = (() => {
  const { query } = early;
  const isQuestion = (/** @type {string} */ item) => BUILD.lessons.includes(item);
  const isOwnPage = (/** @type {string} */ item) => BUILD.ownPages.includes(item);
  const items = (query.get('deck') ?? '').split(',').filter(item => isQuestion(item) || isOwnPage(item) || /^\d+\./.test(item));

  /** How long the server may take to answer. It is less than `early.js` waits for the turn. */
  const PATIENCE_MS = 4_500;

  /** @param {string} item */
  function isShown(item) {
    if (isOwnPage(item)) return item === early.ownPage();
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
   * Opens a slide, unless its page cannot load: the browser's error page would not listen to the clicker.
   * @param {string} item
   * @param {number} position
   * @param {boolean} isAtEnd
   */
  async function open(item, position, isAtEnd) {
    const [page, parameters] = [pageOf(item), parametersOf(item, isAtEnd)];
    parameters.set('position', String(position));
    const stay = early.passOn();
    if ('single' in document.documentElement.dataset || await canLoad(`${site.ownUrl(page)}?${parameters}`)) {
      return playground.openPage(page, parameters);
    }
    stay();
    lectureRoom.say('card.offline');
  }

  /** @param {string} url */
  function canLoad(url) {
    // Any answer will do, because a slow connection may need longer for the page itself. A sandboxed frame has no origin.
    return fetch(url, { method: 'HEAD', mode: 'no-cors', signal: AbortSignal.timeout(PATIENCE_MS) }).then(() => true, () => false);
  }

  /** @param {string} item */
  function pageOf(item) {
    if (isOwnPage(item)) return item === 'two-buttons' ? '' : 'lecturers/';
    return isQuestion(item) ? `${item}/` : 'sandbox/';
  }

  /**
   * The item's own parameters, and those that apply to the whole lecture.
   * @param {string} item
   * @param {boolean} isAtEnd
   */
  function parametersOf(item, isAtEnd) {
    const parameters = new URLSearchParams(query);
    const remove = (/** @type {string[]} */ ...names) => names.forEach(name => parameters.delete(name));
    if (early.hasPresses() || isOwnPage(item)) remove(...BUILD.slideParameters, 'pictures');
    if (early.ownPage()) remove('outline', 'autoplay');

    if (isQuestion(item)) {
      if (!early.isQuestion()) parameters.set('ask', '1');
      // A page without a fix opens at its answer instead.
      parameters.set('step', isAtEnd ? 'fix' : 'question');
      return parameters;
    }
    remove('ask', 'step');
    if (isOwnPage(item)) {
      remove('present');
      parameters.set('embed', '1');
      if (item === 'two-buttons') parameters.set('autoplay', '1');
      else parameters.set('outline', item);
    } else {
      for (const [name, value] of site.slideParameters(item)) parameters.set(name, value);
    }
    if (isAtEnd) parameters.set('step', 'last');
    return parameters;
  }

  /**
   * A remote's button "Start" sends F5, so a reload must keep the place.
   * @param {number} press
   */
  function keepPress(press) {
    if (items.length) history.replaceState({ press, search: playground.search }, '');
  }

  /**
   * A saved lecture turns by changing its fragment, so a late press of the previous slide can land in this one's state.
   * @returns {number | undefined}
   */
  const keptPress = () => history.state?.search === playground.search ? history.state.press : undefined;

  return { items, position, turn, open, keepPress, keptPress, label: () => `${position() + 1} / ${items.length}` };
})();
