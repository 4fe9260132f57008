// Draws the lectures on the lecturers' page: "My lectures", the question to which of them a slide goes, the bar of the open
// one, and its ticks on the cards.
/* global documents, lecture, lectureCards, lectureEdits, lectureOffer, shareDialog */
/* exported lectureList */
const lectureList = (() => {
  'use strict';

  /** Further rows are folded. */
  const ROWS_MAX = 3;

  /**
   * @param {string} selector
   * @param {ParentNode} below
   */
  const find = (selector, below = document) => /** @type {HTMLElement} */ (below.querySelector(selector));

  /** @param {string} id */
  function fromTemplate(id) {
    const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById(id));
    return /** @type {HTMLElement} */ (content.children[0].cloneNode(true));
  }

  /**
   * A row with a lecture's name, its length and its time.
   * @param {string} template
   * @param {StoredDocument<Lecture>} stored
   */
  function row(template, { id, changed, body, isStored }) {
    const item = fromTemplate(template);
    const name = lectureOffer.nameOf(body);
    const time = isStored ? documents.describeTime(changed) : item.dataset.notSaved;
    item.dataset.id = id;
    find('b', item).textContent = name;
    Object.assign(item.querySelector('small') ?? {}, {
      textContent: `${lectureOffer.summary(lectureCards.slidesOf(body))} · ${time}`,
      className: isStored ? '' : 'warning',
    });
    for (const control of item.querySelectorAll('.btn')) control.ariaDescription = name;
    item.querySelector('.btn')?.classList.toggle('main', id === lecture.document()?.id);
    return item;
  }

  /** @param {StoredDocument<Lecture>} stored */
  function rowOfLecture(stored) {
    const item = row('lecture-row', stored);
    const slides = lectureCards.slidesOf(stored.body);
    Object.assign(find('a', item), { href: shareDialog.presentLink(lectureOffer.of(slides), 'light'), hidden: !slides.cards.length });
    return item;
  }

  function showRows() {
    const rows = lecture.rows();
    const items = rows.map(it => it.isDeleted ? row('deleted-row', it) : rowOfLecture(it));
    const [focused, list, older] = [document.activeElement, find('#my-lectures'), /** @type {HTMLDetailsElement} */ (find('#older-lectures'))];
    find(':scope > ul', list).replaceChildren(...items.slice(0, ROWS_MAX));
    find('ul', older).replaceChildren(...items.slice(ROWS_MAX));
    find('summary', older).textContent = lectureCards.fill(older.dataset.count, rows.length - ROWS_MAX);
    older.hidden = rows.length <= ROWS_MAX;
    older.open ||= rows.slice(ROWS_MAX).some(({ id }) => id === lecture.document()?.id);
    list.hidden = !rows.length || !find('#which-lecture').hidden;
    if (focused instanceof HTMLElement && !focused.isConnected) restoreFocus(focused);

    const hasLectures = rows.some(({ isDeleted }) => !isDeleted);
    const original = find('#ten-patterns a');
    original.classList.toggle('main', !hasLectures);
    find('span', original).textContent = (hasLectures ? original.dataset.original : original.dataset.present) ?? '';
    find('#ten-patterns').classList.toggle('comes-first', !hasLectures);

    const choices = rows.filter(({ isDeleted }) => !isDeleted).map(it => row('choice-row', it));
    if (!find('#which-lecture').hidden) find('#which-lecture ul').replaceChildren(...choices);
  }

  /** @param {HTMLElement} old A control of a row that has been drawn again. "Delete" and Undo take each other's place. */
  function restoreFocus(old) {
    const item = document.querySelector(`#my-lectures [data-id="${CSS.escape(old.closest('li')?.dataset.id ?? '')}"]`);
    if (item) (item.querySelector(`[data-does="${old.dataset.does}"]`) ? find(`[data-does="${old.dataset.does}"]`, item) : find('.btn:last-child', item)).focus();
  }

  /** The own slides of all lectures have cards. */
  function showCards() {
    const present = lecture.present();
    const others = lecture.rows().filter(({ id, isDeleted }) => !isDeleted && id !== lecture.document()?.id);
    lectureCards.showOwn([present, ...others.map(({ body }) => body)].flatMap(lectureEdits.ownSlides));
    const [chosen, owned] = [new Set(present.deck), new Set(present.own.map(slide => slide?.item))];
    for (const card of lectureCards.all()) {
      Object.assign(find('input', card), { checked: chosen.has(card.id) });
      find('.add span', card).textContent = chosen.has(card.id) ? '✓' : '+';
      card.querySelector('.edit-slide')?.toggleAttribute('hidden', !owned.has(card.id));
    }
  }

  function showBar() {
    const present = lecture.present();
    const button = find('#my-lecture');
    button.hidden = !present.deck.length && !lecture.rows().length;
    find('b', button).textContent = lectureOffer.nameOf(present);
    find('span', button).textContent = lectureOffer.summary(lectureCards.slidesOf(present));
    find('.lecture .history').hidden = !lecture.canUndo() && !lecture.canRedo();
    find('#not-stored').hidden = lecture.document()?.isStored !== false;
  }

  /** The dialog has these buttons too. */
  function showHistory() {
    for (const buttons of document.getElementsByClassName('history')) {
      find('[data-does=undo]', buttons).ariaDisabled = String(!lecture.canUndo());
      find('[data-does=redo]', buttons).ariaDisabled = String(!lecture.canRedo());
    }
  }

  /** @param {OwnSlide | undefined} slide Without one, the question goes away. */
  function ask(slide) {
    const question = find('#which-lecture');
    question.hidden = !slide;
    showRows();
    if (!slide) return;
    const card = lectureCards.cardOf(slide);
    find('h2', question).textContent = lectureCards.fill(question.dataset.asks, lectureCards.offerOf(card).title);
    find('.thumb', question).replaceWith(lectureCards.copyOfThumb(card));
    const first = question.querySelector('li .main') ?? find('.btn', question);
    first.classList.add('main');
    /** @type {HTMLElement} */ (first).focus({ preventScroll: true });
  }

  return Object.freeze({ showCards, showRows, showBar, showHistory, ask });
})();
