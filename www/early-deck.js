// Shares the keyboard with a deck until the app does (`src/host/focus.rs`). Otherwise the clicker would skip a plain
// iframe that is still loading, and a click on a button would take the keys away from the deck.
/* global early */
/* exported earlyDeck */
const earlyDeck = (() => {
  const html = document.documentElement;
  const host = early.query.get('host');
  let isInDeck = html.matches('.framed') && (host === 'slides' || host === 'deck');
  // On a page without a stage, such as an exercise, no app takes over.
  const isActive = () => isInDeck && !(html.dataset.page && 'ready' in html.dataset);

  /** Firefox gives no focus to an iframe that is still fading in, so this tries for several animation frames. */
  function takeClicker(frames = 10) {
    if (!isActive() || !early.takesClicker() || window.parent !== window.top) return;
    window.focus();
    if (frames > 0 && !document.hasFocus()) requestAnimationFrame(() => takeClicker(frames - 1));
  }

  function releaseFocus() {
    if (isActive() && document.hasFocus()) window.parent.focus();
  }

  /** @param {number} direction */
  function turn(direction) {
    if (!isActive()) return;
    releaseFocus();
    window.parent.postMessage(JSON.stringify({ method: direction > 0 ? 'next' : 'prev' }), '*');
  }

  function listen() {
    addEventListener('message', ({ source, data }) => {
      if (source !== window.parent || !['slide:start', 'slide:stop'].includes(data)) return;
      isInDeck = host !== 'page';
      if (data === 'slide:start') return takeClicker();
      releaseFocus();
      // Otherwise the presses beyond this slide's end would turn the deck long after it has moved on.
      if (isActive() && early.takesClicker()) early.forgetQueue();
    });
    addEventListener('mouseup', () => early.takesClicker() || setTimeout(releaseFocus));
    // Only the keys that `early.js` has no use for get here.
    addEventListener('keydown', ({ key, keyCode, ctrlKey, metaKey }) => {
      if (!isActive() || ctrlKey || metaKey) return;
      if (key.startsWith('Page')) turn(key === 'PageDown' ? 1 : -1);
      else if (key === 'Escape') releaseFocus();
      else if (early.takesClicker() && /^\S$/.test(key)) {
        window.parent.postMessage(JSON.stringify({ method: 'triggerKey', args: [keyCode] }), '*');
      }
    });
    // A deck may have sent its signal before this page listened, or sends none. It does not paint a preloaded slide.
    let isOnScreen = false;
    const takeIfShown = () => isOnScreen && performance.getEntriesByType('paint').length > 0 && takeClicker();
    new PerformanceObserver(takeIfShown).observe({ type: 'paint' });
    new IntersectionObserver(entries => {
      isOnScreen = entries[entries.length - 1].intersectionRatio >= 0.1;
      takeIfShown();
    }, { threshold: 0.1 }).observe(html);
  }

  return { listen, turn, lacksClicker: () => isActive() && early.takesClicker() && !document.hasFocus() };
})();
