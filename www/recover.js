// Recovers a cached page whose scripts and styles were removed by a newer deployment.
//
// Unlike those files, this one keeps its URL across deployments. A cached page of another build loads it too, so it
// must not depend on the other scripts of its own build.
(() => {
  'use strict';
  let isRecovering = false;

  addEventListener('error', ({ target }) => {
    const url = target instanceof HTMLScriptElement ? target.src
      : target instanceof HTMLLinkElement && target.rel === 'stylesheet' ? target.href : '';
    if (!/\/app-\w+\//.test(url) || isRecovering) return;
    isRecovering = true;
    recover(url);
  }, true);

  /** @param {string} url The file that failed to load. */
  async function recover(url) {
    // Without a connection, reloading would replace the readable page with the browser's error page.
    const isOnline = await fetch(url, { mode: 'no-cors', cache: 'no-store' }).then(() => true, () => false);
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    // Reload only once: the server itself may still be sending the old page.
    if (isOnline && navigation && navigation.type !== 'reload') return location.reload();
    const offer = () => offerReload(isOnline ? 'gone' : 'missing');
    if (document.readyState === 'loading') addEventListener('DOMContentLoaded', offer);
    else offer();
  }

  /** @param {'gone' | 'missing'} reason */
  function offerReload(reason) {
    const block = document.getElementById('words');
    // Pages of plain text have no `words` and need no scripts. If `start.js` runs, it shows its own card.
    if (!block?.textContent || 'playground' in window) return;
    /** @type {Record<string, string>} */
    const words = JSON.parse(block.textContent);
    const card = Object.assign(document.createElement('section'), { className: 'card', role: 'alert' });
    card.append(
      Object.assign(document.createElement('p'), { textContent: words[`card.${reason}`] }),
      Object.assign(document.createElement('button'),
        { type: 'button', textContent: words['card.reload'], onclick: () => location.reload() }));
    document.body.prepend(card);
  }
})();
