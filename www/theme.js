// Sets the theme before the first paint, and remembers the visitor's choice. The build puts this file before `start.js`.
//
// A frame follows only its URL and its host. Elsewhere, a theme in the URL wins until the visitor chooses another on
// that page. A reload and the other language repeat that parameter, so the tab remembers
// which value the visitor has overruled.
/* exported pageTheme */
var pageTheme = (() => {
  'use strict';
  const html = document.documentElement;
  const NAMES = ['auto', 'light', 'dark', 'contrast', 'projector'];
  const CHOSEN = 'playground.theme';
  const OVERRULED = 'playground.theme-overruled';
  const isFramed = window.parent !== window;

  /** @type {string | undefined} The theme that the URL or the page itself asks for. */
  let prescribed;

  /** @type {string | undefined} The remembered theme when this page last looked. */
  let known;

  /** @param {string} name */
  function show(name) {
    if (name === 'auto') delete html.dataset.theme;
    else html.dataset.theme = name;
  }

  /** The visitor's choice, if it applies to this page. */
  function remembered() {
    try {
      if (isFramed || (prescribed && sessionStorage.getItem(OVERRULED) !== prescribed)) return undefined;
      return NAMES.find(name => name === localStorage.getItem(CHOSEN));
    } catch {
      return undefined; // the browser forbids storage
    }
  }

  /**
   * @param {string | null} ofUrl The parameter `theme`.
   * @param {boolean} isEmbedded Such a page is a slide even in a tab of its own.
   */
  function start(ofUrl, isEmbedded) {
    prescribed = NAMES.find(name => name === ofUrl) ?? html.dataset.theme ?? (isEmbedded ? 'auto' : undefined);
    known = remembered();
    show(known ?? prescribed ?? 'auto');

    // Another tab may choose a theme, also while this page is in the back-forward cache.
    const follow = () => {
      const now = remembered();
      if (now !== known) show(now ?? prescribed ?? 'auto');
      known = now;
    };
    addEventListener('storage', follow);
    addEventListener('pageshow', follow);
  }

  /** @param {string} name */
  function choose(name) {
    show(name);
    if (isFramed) return;
    try {
      localStorage.setItem(CHOSEN, name);
      if (prescribed) sessionStorage.setItem(OVERRULED, prescribed);
    } catch {
      // Without storage, the choice lasts until the page is left.
    }
    known = remembered();
  }

  return Object.freeze({ start, choose });
})();
