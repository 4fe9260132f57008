// Opens the share dialog of a page without a stage. The page's own script fills the left side at once. The app brings the
// destinations on the right (`src/share/static_page.rs`), and until then a stand-in has the main button.
/* global loader, site */
/* exported shareDialog */

/**
 * As in `crates/player/src/host/offer.rs`.
 * @typedef {{ kind: string, title: string, page?: string, query: string, presses?: number, story?: string, poster?: string, fragment?: string, elsewhere?: object, resumes?: boolean }} Offer
 */

/**
 * What the dialog hands out.
 * @typedef {object} Subject
 * @property {Offer} offer
 * @property {string} [about] A line beside the title.
 * @property {string} [destination] The one with which the dialog opens, such as `powerpoint`.
 * @property {'print' | 'html'} [starts] An export that begins as soon as the app has loaded.
 * @property {boolean} [focusesMain] Whether the main button gets the focus.
 * @property {[svg: string, size: number[]]} [picture] The picture of an exercise.
 * @property {(theme: string) => void} [onTheme] Called when the app has loaded, and for each new theme.
 * @property {() => object[]} [parts] The offers of a lecture's slides.
 * @property {(what: string, theme: string, onProgress: OnProgress) => Promise<void>} [save] Exports slides.
 */

var shareDialog = (() => {
  'use strict';

  /** @type {Subject} */
  let subject;

  /** Whether the stand-in's main button was pressed, for the real one to act on. */
  let isPressed = false;

  /** @type {((offer: Offer) => void) | undefined} Gives the app's destinations a new offer, once they are there. */
  let changeOffer;
  let theme = 'light';

  const dialog = () => /** @type {HTMLDialogElement} */ (document.querySelector('dialog.share'));

  /** @param {string} selector */
  const part = selector => /** @type {HTMLElement} */ (dialog().querySelector(selector));

  /**
   * Opens the dialog, or gives the open one a new subject.
   * @param {Subject} opened
   */
  function open(opened) {
    [subject, isPressed] = [opened, false];
    changeOffer = undefined;
    theme = new URLSearchParams(subject.offer.query).get('theme') ?? 'light';
    update(opened);
    for (const element of dialog().querySelectorAll('[data-for]')) {
      element.toggleAttribute('hidden', !element.matches(`[data-for~=${subject.offer.kind}]`));
    }
    dialog().onclick = onClick;
    if (!dialog().open) dialog().showModal();
    if (subject.focusesMain) part('.main:not([hidden])').focus({ preventScroll: true });
    showDestinations();
  }

  /**
   * Follows a change of the subject. An export that is under way goes on.
   * @param {Pick<Subject, 'offer' | 'about'>} changed
   */
  function update({ offer, about }) {
    Object.assign(subject, { offer, about });
    part('#dialog-title').textContent = offer.title;
    part('#dialog-about').textContent = about ?? '';
    setPresentLinks();
    changeOffer?.(offer);
  }

  /** @param {Event} event */
  function onClick(event) {
    const target = /** @type {Element} */ (event.target);
    if (target.closest('.close')) dialog().close();
    if (!target.closest('.stand-in button')) return;
    isPressed ||= target.closest('.main') !== null;
    if (part('.again').hidden) showState('loading');
    else showDestinations();
  }

  /**
   * @param {Offer} offer
   * @param {string} theme
   */
  function presentLink({ page, query, poster, fragment = poster && `poster=${poster}` }, theme) {
    const others = query.split('&').filter(pair => pair && !/^(embed|theme)=/.test(pair));
    const url = withQuery(site.ownUrl(page), ['embed=1', ...others, `theme=${theme}`].join('&'));
    return fragment ? `${url}#${fragment}` : url;
  }

  function setPresentLinks() {
    for (const link of dialog().querySelectorAll('[data-presents]')) link.setAttribute('href', presentLink(subject.offer, theme));
  }

  /**
   * @param {string} url
   * @param {string} query
   */
  const withQuery = (url, query) => `${url}${url.includes('?') ? '&' : '?'}${query}`;

  async function showDestinations() {
    const own = subject;
    const onTheme = (/** @type {string} */ chosen) => {
      theme = chosen;
      setPresentLinks();
      own.onTheme?.(theme);
    };
    const keepsFocus = own.focusesMain && !dialog().querySelector('.stand-in');
    showState('loading');
    try {
      const tools = await loader.slideTools();
      if (own !== subject) return;
      const change = await tools.showDestinations(part('.destinations'), { ...own, onTheme, starts: dialog().open ? own.starts : undefined });
      if (own !== subject) return;
      changeOffer = change;
      change(own.offer);
    } catch {
      isPressed = false;
      return showState('failed');
    }
    const hadFocus = dialog().querySelector('.stand-in :focus');
    dialog().querySelector('.stand-in')?.remove();
    if (hadFocus || keepsFocus) part('.main').focus({ preventScroll: true });
    if (isPressed && dialog().open) part('.main').click();
    isPressed = false;
  }

  /** @param {'loading' | 'failed'} state */
  function showState(state) {
    const says = dialog().querySelector('.stand-in [role=status]');
    if (!says) return;
    says.textContent = says.getAttribute(`data-${state}`);
    part('.again').hidden = state === 'loading';
    part('.stand-in .go').ariaBusy = String(isPressed);
  }

  /**
   * Shows an SVG document as the preview.
   * @param {string} svg
   * @param {string} alt
   */
  function showPicture(svg, alt) {
    part('.preview').replaceChildren(Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt }));
  }

  return Object.freeze({ open, update, presentLink, close: () => dialog().close(), isOpen: () => dialog().open, part, showPicture, withQuery });
})();
