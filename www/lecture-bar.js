// The bar of a lecture, with which it needs neither a keyboard nor a clicker.
/* global deckItem, lectureTalk */
/* exported lectureBar */
const lectureBar = (() => {
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
  const list = () => find('.lecture-bar .popup');
  const toggle = () => find('#lecture-slides');
  const rows = () => [...list().querySelectorAll('button')];

  /** @type {number[]} The position at which each row of the list begins. */
  let starts = [];

  /**
   * @param {{ item: string, title: string }[]} slides
   * @param {(command: LectureCommand) => void} run
   * @param {(position: number) => void} open
   * @param {string} draft The URL at which the lecture can be edited.
   */
  function start(slides, run, open, draft) {
    // A saved lecture lacks the lecturers' page, and a frame belongs to its host.
    const isSaved = 'start' in document.documentElement.dataset;
    const hidden = isSaved || window.parent !== window;
    Object.assign(find('#leave-lecture'), { href: `${draft}&dialog=0`, hidden });
    Object.assign(find('#edit-lecture'), { href: draft, hidden });
    find('#how-to-edit').hidden = !isSaved;

    // A pattern begins with its bridge.
    const hasBridge = (/** @type {number} */ position) => slides[position - 1]?.item === slides[position]?.item.replace('story.', 'bridge.') && deckItem.isBridge(slides[position - 1]?.item ?? '');
    starts = [...slides.keys()].filter(position => !hasBridge(position));
    find('.lecture-bar ol').append(...starts.map(position => row(slides[hasBridge(position + 1) ? position + 1 : position], () => open(position))));

    Object.assign(find('#full-screen'), { onclick: () => run('full-screen'), hidden: !document.fullscreenEnabled });
    find('#step-back').onclick = () => run('back');
    find('#step-forward').onclick = () => run('next');
    toggle().onclick = () => list().hidden ? openList() : closeList();
    find('.lecture-bar').onkeydown = onKey;
    addEventListener('pointerdown', ({ target }) => target instanceof Element && !target.closest('.lecture-bar') && closeList());
    // A click in a frame reaches the shell only in this way.
    addEventListener('blur', closeList);
    // One slide in a deck's frame has nothing to choose from.
    find('.lecture-bar').hidden = slides.length === 1 && window.parent !== window;
  }

  /**
   * @param {{ item: string, title: string }} slide
   * @param {() => void} open
   */
  function row({ item, title }, open) {
    const [listed, button, number] = ['li', 'button', 'b'].map(tag => document.createElement(tag));
    number.textContent = String(lectureTalk.patternOf(item) ?? '');
    button.onclick = () => {
      closeList();
      open();
    };
    listed.appendChild(button).append(number, ' ', title);
    return listed;
  }

  function openList() {
    list().hidden = false;
    toggle().setAttribute('aria-expanded', 'true');
    rows().find(row => row.hasAttribute('aria-current'))?.focus();
  }

  function closeList() {
    // The focus would vanish with the list.
    if (list().contains(document.activeElement) && document.hasFocus()) toggle().focus();
    list().hidden = true;
    toggle().setAttribute('aria-expanded', 'false');
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (list().hidden) return;
    const all = rows();
    const current = all.findIndex(row => row === event.target);
    /** @type {Record<string, number>} */
    const targets = { ArrowDown: current + 1, ArrowUp: current - 1, Home: 0, End: all.length - 1 };
    if (event.key === 'Escape') closeList();
    else if (event.key in targets) all.at(targets[event.key] % all.length)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /**
   * @param {number} position
   * @param {number[]} lengths The number of screens of each slide.
   * @param {number} press
   */
  function showPosition(position, lengths, press) {
    const sum = (/** @type {number[]} */ all) => all.reduce((total, length) => total + length, 0);
    const nth = starts.findLastIndex(start => start <= position);
    const value = sum(lengths.slice(0, position)) + press + 1;
    Object.assign(find('#lecture-position'), { max: sum(lengths), value, textContent: `${nth + 1} / ${starts.length}` });
    rows().forEach(row => row.removeAttribute('aria-current'));
    rows()[nth].setAttribute('aria-current', 'step');
  }

  /** @param {boolean} hasServers */
  function showHint(hasServers) {
    find('#lecture-hint span').hidden = !hasServers;
  }

  /** @param {{ isAtStart: boolean, isAtEnd: boolean }} ends */
  function showEnds({ isAtStart, isAtEnd }) {
    find('#step-back').setAttribute('aria-disabled', String(isAtStart));
    find('#step-forward').setAttribute('aria-disabled', String(isAtEnd));
  }

  /** Whether somebody steps with the bar's buttons, or chooses from its list, and must keep the focus there. */
  const isInUse = () => document.activeElement?.closest('.lecture-bar :is(.press, .popup:not([hidden]))') instanceof Element;

  return { start, closeList, showPosition, showHint, showEnds, isInUse };
})();
