// Lets a finger scroll the page from a slider. Chromium moves the thumb as soon as a finger lands, so that first move
// counts only once the finger has lifted.
(() => {
  /** @type {{ slider: HTMLInputElement, before: string, landed?: string } | undefined} Until the finger drags the thumb. */
  let touch;

  addEventListener('pointerdown', ({ target, pointerType }) => {
    const isOnSlider = pointerType === 'touch' && target instanceof HTMLInputElement && target.type === 'range';
    touch = isOnSlider ? { slider: target, before: target.value } : undefined;
  }, true);

  addEventListener('input', event => {
    if (event.target !== touch?.slider) return;
    if (touch.landed === undefined) {
      touch.landed = touch.slider.value;
      event.stopImmediatePropagation();
    } else {
      touch = undefined;
    }
  }, true);

  addEventListener('pointerup', () => {
    const tap = touch;
    touch = undefined;
    if (tap?.landed === undefined) return;
    tap.slider.value = tap.landed;
    tap.slider.dispatchEvent(new Event('input', { bubbles: true }));
  }, true);

  // The browser has begun to scroll.
  addEventListener('pointercancel', () => {
    if (touch?.landed !== undefined) touch.slider.value = touch.before;
    touch = undefined;
  }, true);
})();
