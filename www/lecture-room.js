// Blanks the screen during a lecture, shows its notices, and lets the clicker turn the slide after the app has failed.
/* global early, lectureTurn, loader, playground */
/* exported lectureRoom */
const lectureRoom = (() => {
  const NOTICE_MS = 6_000;

  const cover = /** @type {HTMLDialogElement} */ (early.element('dialog', { className: 'blank' }));
  const notice = early.element('p', { className: 'lecture-notice', role: 'alert' });
  let noticeTimer = 0;

  /** Whether the cover has paused the run. */
  let hasPaused = false;

  /** Call this before `early.listen`, so that the cover gets a key first. */
  function listen() {
    if (!lectureTurn.items.length || !early.takesClicker()) return;
    addEventListener('keydown', onKey, true);
    cover.addEventListener('click', uncover);
    playground.atEnd(() => {
      early.reclaim(({ direction }) => {
        if (direction) lectureTurn.turn(direction);
        return true;
      });
      if (lectureTurn.position() + 1 < lectureTurn.items.length) say('card.slide-stopped', false);
    });
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const isBrowsers = event.ctrlKey || event.metaKey || event.altKey || /^(F\d+|Shift)$/.test(event.key);
    if (isBrowsers || !cover.open && !blanks(event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.repeat) return;
    if (cover.open) uncover();
    else blank();
  }

  /** @param {KeyboardEvent} event */
  function blanks(event) {
    // With a Korean input method, only the code names the key.
    const key = /^[ -~]$/.test(event.key) ? event.key.toLowerCase() : { KeyB: 'b', Period: '.' }[event.code];
    const isTyped = event.target instanceof Element && event.target.closest('input:not([type=range]), select, textarea, dialog, [role=menu]');
    const isBlankKey = key === '.' || key === 'b';
    return isBlankKey && !isTyped && !early.isSwitchedOff({ key, ctrlKey: false, metaKey: false });
  }

  function blank() {
    hasPaused = document.querySelector('.stage.plays') !== null;
    if (hasPaused) document.getElementById('button-play')?.click();
    document.body.append(cover);
    cover.showModal();
    loader.ownWords().then(words => { cover.ariaLabel = words['card.blank']; });
  }

  function uncover() {
    cover.close();
    cover.remove();
    if (hasPaused && !document.querySelector('.stage.plays')) document.getElementById('button-play')?.click();
  }

  /** @param {string} key */
  async function say(key, disappears = true) {
    notice.textContent = (await loader.ownWords())[key];
    document.body.append(notice);
    clearTimeout(noticeTimer);
    if (disappears) noticeTimer = window.setTimeout(() => notice.remove(), NOTICE_MS);
  }

  return { listen, say };
})();
