// The one rule for the pointer in a lecture. It runs in the shell and in each slide's frame. A swipe is one press, and
// `data-pointing` is set for a while after any movement.
/* exported lecturePointer */
const lecturePointer = (() => {
  const POINTING_MS = 3_000;
  const SWIPE_MIN = 60;

  /** A finger moves or scrolls these. */
  const USES_FINGER = 'input, [role=slider], .selection, .queue, .lecture-bar, dialog';

  /**
   * @param {(command: LectureCommand) => void} run
   * @param {() => void} [onPoint]
   * @returns {() => void} Counts as a movement.
   */
  function listen(run, onPoint) {
    const html = document.documentElement;
    let timer = 0;
    const point = () => {
      html.toggleAttribute('data-pointing', true);
      clearTimeout(timer);
      timer = window.setTimeout(() => html.removeAttribute('data-pointing'), POINTING_MS);
      onPoint?.();
    };
    // A browser also reports a resting mouse when the slide below it changes.
    addEventListener('pointermove', event => event.pointerType !== 'touch' && (event.movementX || event.movementY) && point(), true);
    addEventListener('click', event => event.detail > 0 && point(), true);

    /** @type {PointerEvent | undefined} The finger or the pen that may be swiping. */
    let start;
    addEventListener('pointerdown', event => {
      const isUsed = event.target instanceof Element && event.target.closest(USES_FINGER) !== null;
      start = event.pointerType !== 'mouse' && event.isPrimary && !isUsed ? event : undefined;
    }, true);
    addEventListener('pointerup', ({ pointerId, clientX, clientY }) => {
      if (pointerId !== start?.pointerId) return;
      const [across, down] = [clientX - start.clientX, clientY - start.clientY];
      if (Math.abs(across) >= Math.max(SWIPE_MIN, Math.abs(down))) run(across < 0 ? 'next' : 'back');
      start = undefined;
    }, true);
    return point;
  }

  return { listen };
})();
