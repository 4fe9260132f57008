// The bar of a lecture, for those who have no clicker: "Edit", back, forward, and the position, which opens the list of slides.
/* exported lectureBar */
const lectureBar = (() => {
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
  const list = () => find('.lecture-bar .popup');
  const toggle = () => find('#lecture-position');
  const rows = () => [...list().querySelectorAll('button')];

  /**
   * @param {string[]} titles
   * @param {(command: LectureCommand) => void} run
   * @param {(position: number) => void} open
   * @param {string} draft The URL at which the lecture can be edited.
   */
  function start(titles, run, open, draft) {
    // A saved lecture lacks the lecturers' page, and a frame belongs to its host.
    const isSaved = 'start' in document.documentElement.dataset;
    Object.assign(find('#edit-lecture'), { href: draft, hidden: isSaved || window.parent !== window });
    find('#how-to-edit').hidden = !isSaved;
    find('.lecture-bar ol').append(...titles.map((textContent, position) => {
      const row = document.createElement('li');
      const onclick = () => {
        closeList();
        open(position);
      };
      row.append(Object.assign(document.createElement('button'), { type: 'button', textContent, onclick }));
      return row;
    }));
    find('#step-back').onclick = () => run('back');
    find('#step-forward').onclick = () => run('next');
    toggle().onclick = () => list().hidden ? openList() : closeList();
    find('.lecture-bar').onkeydown = onKey;
    addEventListener('pointerdown', ({ target }) => target instanceof Element && !target.closest('.lecture-bar') && closeList());
    // A click in a frame reaches the shell only in this way.
    addEventListener('blur', closeList);
    // One slide in a deck's frame has nothing to choose from.
    find('.lecture-bar').hidden = titles.length === 1 && window.parent !== window;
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
   * @param {string} name The position's accessible name, with placeholders.
   */
  function showPosition(position, name) {
    const all = rows();
    toggle().textContent = `${position + 1} / ${all.length}`;
    toggle().setAttribute('aria-label', name.replace('{nth}', String(position + 1)).replace('{count}', String(all.length)));
    all.forEach(row => row.removeAttribute('aria-current'));
    all[position].setAttribute('aria-current', 'step');
  }

  /** @param {{ isAtStart: boolean, isAtEnd: boolean }} ends */
  function showEnds({ isAtStart, isAtEnd }) {
    find('#step-back').setAttribute('aria-disabled', String(isAtStart));
    find('#step-forward').setAttribute('aria-disabled', String(isAtEnd));
  }

  /** Whether somebody steps with the bar's buttons, or chooses from its list, and must keep the focus there. */
  const isInUse = () => document.activeElement?.closest('.lecture-bar :is(.press, .popup:not([hidden]))') instanceof Element;

  return { start, closeList, showPosition, showEnds, isInUse };
})();
