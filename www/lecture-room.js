// The room's screen during a lecture: blanking, full screen, the wake lock and notices.
/* exported lectureRoom */
const lectureRoom = (() => {
  const html = document.documentElement;
  const cover = () => /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog.blank'));
  const isBlank = () => cover()?.open ?? false;

  /** @type {Promise<WakeLockSentinel | void> | undefined} Absent while the display may go to sleep. */
  let wakeLock;

  let noticeTimer = 0;
  let notice = '';

  /**
   * Call this before `lectureKeys.listen`, so that the cover gets a key first.
   * @param {() => void} onUncover
   */
  function start(onUncover) {
    const uncover = (/** @type {Event} */ event) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event instanceof KeyboardEvent && event.repeat) return;
      toggleBlank();
      onUncover();
    };
    addEventListener('keydown', event => {
      const isBrowsers = event.ctrlKey || event.metaKey || event.altKey || /^(F\d+|Shift)$/.test(event.key);
      if (isBlank() && !isBrowsers) uncover(event);
    }, true);
    addEventListener('click', event => isBlank() && uncover(event), true);
    // Escape in full screen, or a phone's Back gesture, can close a dialog without a key.
    addEventListener('close', () => html.toggleAttribute('data-blank', isBlank()), true);
    // The browser releases the lock whenever the tab is hidden.
    document.addEventListener('visibilitychange', keepAwake);
    keepAwake();
  }

  /** `data-blank` moves the slide off the screen, where its time waits (`src/pages/visibility.rs`). */
  function toggleBlank() {
    if (isBlank()) cover()?.close();
    else cover()?.showModal();
    html.toggleAttribute('data-blank', isBlank());
  }

  function toggleFullScreen() {
    if (document.fullscreenElement) document.exitFullscreen();
    else if (document.fullscreenEnabled) html.requestFullscreen().catch(() => {});
  }

  /** Safari grants the lock only after a press, so each press asks again. */
  function keepAwake() {
    // In a frame that lacks the permission, Chromium would log an error at each press.
    const isForbidden = /** @type {any} */ (document).featurePolicy?.allowsFeature('screen-wake-lock') === false;
    if (document.hidden || isForbidden) return;
    const forget = () => { wakeLock = undefined; };
    wakeLock ??= navigator.wakeLock?.request('screen').then(lock => lock.addEventListener('release', forget), forget);
  }

  /**
   * @param {string} text Nothing removes the notice.
   * @param {number} delayMs
   */
  function say(text, delayMs = 0) {
    if (text === notice) return;
    notice = text;
    const element = /** @type {HTMLElement} */ (document.querySelector('.lecture-notice'));
    element.textContent = '';
    clearTimeout(noticeTimer);
    noticeTimer = window.setTimeout(() => { element.textContent = text; }, delayMs);
  }

  return { start, isBlank, toggleBlank, toggleFullScreen, keepAwake, say };
})();
