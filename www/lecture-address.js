// The URL of the lecturers' page. It may bring a lecture, and a slide from "Add to my lecture" or from "Edit". While the page
// is open, it holds whatever the storage does not: an unsaved lecture, and a slide that has no lecture yet. The id of a
// stored lecture is in `history.state`.
/* global deckLink, lecture, lectureCards, lectureEdits, lectureOffer, lectureOutline, lectureStorage, lectureTalk */
/* exported lectureAddress */

/**
 * What a URL asks of the page, once its lecture is open.
 * @typedef {object} Arrival
 * @property {boolean} opensDialog
 * @property {string} [chosen] The id of the card that the dialog begins with.
 * @property {OwnSlide} [slide] The page must ask for its lecture.
 * @property {boolean} [isSlideCut]
 */

const lectureAddress = (() => {
  'use strict';

  /** @type {{ fragment: string, isAdded: boolean } | undefined} Present while the URL has a slide. */
  let incoming;

  /** @type {{ lecture: Lecture, kind: 'altered' | 'incomplete' } | undefined} The last link that has lost something. */
  let damaged;

  const readFragment = () => new URLSearchParams(location.hash.slice(1));

  /** @param {Lecture} unsaved */
  function fragmentOf(unsaved) {
    return `draft=${deckLink.encode(lectureOffer.shortDeckOf(lectureCards.slidesOf(unsaved)))}${lectureTalk.bylineQuery(unsaved)}`;
  }

  /** The parameters by which another page opens the lecture of this one. */
  function reference() {
    const document = lecture.document();
    if (document?.isStored) return `lecture=${document.id}`;
    return lecture.present().deck.length ? fragmentOf(lecture.present()) : '';
  }

  /**
   * Opens a link or a file.
   * @param {URLSearchParams} parameters
   * @param {(linked: Lecture) => void} open
   */
  function openDraft(parameters, open = lecture.openLink) {
    const { names, isAltered, ...byline } = deckLink.read(parameters, 'draft');
    const ids = names.flatMap(name => lectureCards.idOfSiteCard(name) ?? (lectureOutline.canShow(name) ? name : []));
    const linked = lectureEdits.ofNames(ids, byline, lectureStorage.ownSlides());
    const count = (/** @type {string[]} */ deck) => lectureEdits.orderOf(deck).ids.length;
    const isIncomplete = count(linked.deck) < count(names);
    damaged = isAltered || isIncomplete ? { lecture: linked, kind: isAltered ? 'altered' : 'incomplete' } : undefined;
    open(linked);
  }

  /** The fault of the link that the open lecture has come from, until the first change. */
  const damage = () => damaged?.lecture === lecture.present() ? damaged.kind : undefined;

  /**
   * Opens the lecture that the URL names, or else the newest.
   * @returns {Arrival}
   */
  function arrive() {
    const query = new URLSearchParams(location.search);
    const fragment = readFragment();
    const item = query.get('slide');
    const poster = /^[\w-]+$/.exec(fragment.get('poster') ?? '')?.[0];
    const id = item && (lectureCards.idOfSiteCard(item) ?? (lectureOutline.canShowOwn(item) ? item : undefined));
    const slide = id ? { item: id, title: query.get('title') ?? '', poster } : undefined;
    if (slide) incoming = { fragment: poster ? `poster=${poster}` : '', isAdded: false };

    // After a reload, a ready deck stays unsaved, even if a stored lecture is just like it.
    if (fragment.has('draft')) openDraft(fragment, history.state?.isUnsaved ? lecture.openUnsaved : lecture.openLink);
    const isNamed = fragment.has('draft') || lecture.openStored(fragment.get('lecture') ?? history.state?.lecture);
    if (!isNamed) lecture.openNewest();

    const edited = fragment.get('edit');
    if (edited && isNamed && lectureEdits.owns(lecture.present(), edited)) {
      if (slide) addSlide(lectureEdits.replaceOwn(lecture.present(), edited, slide));
      return { opensDialog: true, chosen: slide?.item ?? edited, isSlideCut: Boolean(item && !slide) };
    }
    const opensDialog = fragment.has('draft') && fragment.get('dialog') !== '0' && !item;
    return { opensDialog, slide, isSlideCut: Boolean(item && !slide) };
  }

  /** @param {Lecture} withSlide The open lecture with the URL's slide. */
  function addSlide(withSlide) {
    if (incoming) incoming.isAdded = true;
    lecture.change(withSlide);
  }

  function dropSlide() {
    incoming = undefined;
    write();
  }

  /**
   * Follows a new fragment. An anchor has taken the lecture's place in the URL, and gives it back.
   * @returns {boolean} Whether it has opened another lecture.
   */
  function followFragment() {
    const fragment = readFragment();
    const isNew = fragment.has('draft') && String(fragment) !== String(new URLSearchParams(ownFragment()));
    if (isNew) openDraft(fragment);
    else write();
    return isNew;
  }

  const ownFragment = () => [!lecture.document()?.isStored && reference(), incoming?.fragment].filter(Boolean).join('&');

  function write() {
    const document = lecture.document();
    if (incoming?.isAdded && document?.isStored) incoming = undefined;

    const url = new URL(location.href);
    if (!incoming && url.searchParams.has('slide')) ['slide', 'title'].forEach(name => url.searchParams.delete(name));
    // An anchor has no `=`.
    if (ownFragment() || url.hash.includes('=')) url.hash = ownFragment();
    for (const link of window.document.querySelectorAll('a.language')) {
      const page = link.getAttribute('href')?.split(/[?#]/)[0];
      const slide = incoming ? `?${new URLSearchParams([...url.searchParams].filter(([name]) => name === 'slide' || name === 'title'))}` : '';
      const fragment = [reference(), incoming?.fragment].filter(Boolean).join('&');
      link.setAttribute('href', `${page}${slide}${fragment && `#${fragment}`}`);
    }

    const state = { lecture: document?.id, isUnsaved: !document?.isStored };
    const isCurrent = url.href === location.href && history.state?.lecture === state.lecture && history.state?.isUnsaved === state.isUnsaved;
    try {
      if (!isCurrent) history.replaceState({ ...history.state, ...state }, '', url);
    } catch {
      // A file viewer has no URL to change, and Safari limits how often a page may do so.
    }
  }

  /**
   * The fragment for the page on which an own slide is edited. That page brings it back.
   * @param {string} id
   */
  const editFragment = id => `edit=${encodeURIComponent(id)}&${reference()}`;

  return Object.freeze({ arrive, openDraft, damage, addSlide, dropSlide, followFragment, write, editFragment });
})();
