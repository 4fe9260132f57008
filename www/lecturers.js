// Starts the lecturers' page, and connects its presses and keys to the open lecture and to the dialog.
/* global LECTURES, documents, lecture, lectureAddress, lectureCards, lectureDialog, lectureEdits, lectureExport, lectureList, shareDialog, site */
(() => {
  'use strict';

  /** @type {OwnSlide | undefined} The slide for whose lecture the page asks. */
  let asked;

  /** @type {Record<string, (pressed: HTMLElement) => void>} By the selector of what is pressed. */
  const PRESSES = {
    // The cards.
    'li > .edit-slide': button => editSlide(itemOf(button)),
    '[data-offer] > :is(a, button)': pressed => lectureDialog.openCard(itemOf(pressed)),
    '[data-offer] input': input => toggle(itemOf(input)),

    // The question for a slide's lecture.
    '#which-lecture li button': button => lecture.openStored(itemOf(button).dataset.id) && answer(),
    '#which-lecture [data-lecture]': button => {
      openReadyDeck(button);
      answer();
    },
    '#which-lecture .cancel': cancelQuestion,

    // The lectures.
    '[data-lecture]': button => {
      openReadyDeck(button);
      lectureDialog.openLecture({ destination: button.dataset.destination ?? 'present' });
    },
    '#new-lecture': startEmptyLecture,
    '#open-lecture': () => byId('lecture-file').click(),
    '[data-does=edit]': button => lecture.openStored(itemOf(button).dataset.id) && lectureDialog.openLecture({ destination: 'powerpoint' }),
    '[data-does=delete]': button => lecture.remove(itemOf(button).dataset.id ?? ''),
    '[data-does=restore]': button => lecture.restore(itemOf(button).dataset.id ?? ''),
    '#my-lecture': () => lectureDialog.openLecture(),
    '#not-stored button': () => lectureDialog.openLecture({ destination: 'file', starts: 'html' }),
    '[data-does=undo]': lecture.undo,
    '[data-does=redo]': lecture.redo,

    // The dialog.
    '[data-does=copy]': lecture.copy,
    '.edit-slide': () => withChosenCard(editSlide),
    '.adds input': () => withChosenCard(toggle),
    '.take-out': () => withChosenCard(toggle),
    '.remove': () => withChosenCard(removeSlide),
    '.ends input': () => lecture.change(lectureEdits.toggleEnds(lecture.present())),
    '.bridges input': () => lecture.change(lectureEdits.toggleBridges(lecture.present())),
    '[data-turn]': button => lectureDialog.turn(Number(button.dataset.turn)),
    '[data-move]': button => lectureDialog.move(Number(button.dataset.move)),
    '.order button': button => lectureDialog.choose(Number(button.dataset.nth)),
  };

  /** Settles when the whole page is there, with what the browser remembers and what the URL brings. */
  const started = new Promise(resolve => addEventListener('DOMContentLoaded', resolve)).then(async () => {
    // The single file unpacks its page after that event, and has this script on every page.
    await /** @type {any} */ (window).playground?.parsed;
    if (document.getElementById('lecturers')) start();
  });

  addEventListener('click', async event => {
    const { target } = event;
    if (!document.getElementById('lecturers') || !(target instanceof Element)) return;
    const selector = Object.keys(PRESSES).find(selector => target.closest(selector));
    const isForNewTab = target.closest('a') && (event.ctrlKey || event.metaKey || event.shiftKey);
    if (!selector || isForNewTab) return;
    if (target.closest('[data-offer] > :is(a, button)')) event.preventDefault();
    else await started;
    PRESSES[selector](/** @type {HTMLElement} */ (target.closest(selector)));
  });

  addEventListener('keydown', event => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || !document.getElementById('lecturers')) return;
    // With a Korean keyboard, `key` is another letter.
    const letter = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() : event.code.replace('Key', '').toLowerCase();
    if (letter === 'p' && !event.shiftKey) print(event);
    if (event.isComposing || (letter !== 'z' && letter !== 'y')) return;
    // A field's own Undo would count as typing.
    event.preventDefault();
    if (letter === 'y' || event.shiftKey) lecture.redo();
    else lecture.undo();
  });

  /** @param {string} id */
  const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

  /** @param {HTMLElement} inner */
  const itemOf = inner => /** @type {HTMLElement} */ (inner.closest('li'));

  function start() {
    documents.allowInFrame();
    const { opensDialog, chosen, slide, isSlideCut } = lectureAddress.arrive();
    lecture.watch(show);
    show();
    byId('not-added').hidden = !isSlideCut;
    asked = slide;
    lectureList.ask(asked);
    if (opensDialog) lectureDialog.openLecture({ chosen });
    else if (!asked && lecture.document()) lectureCards.slidesOf(lecture.present()).cards.forEach(lectureCards.reveal);
    followAnchor();

    addEventListener('hashchange', () => {
      followAnchor();
      if (lectureAddress.followFragment()) lectureDialog.openLecture();
    });
    // Without a lecture, the browser prints the questions.
    addEventListener('beforeprint', () => lectureCards.reveal(byId('questions')));
    shareDialog.part('.talk-fields').oninput = lectureDialog.onInput;
    document.querySelector('dialog.share')?.addEventListener('close', show);
    listenForFiles();
  }

  /** @type {Lecture | undefined} */
  let shown;

  /** The page behind the dialog waits for a typed text until the dialog closes. */
  function show() {
    const present = lecture.present();
    const isTyped = lectureDialog.shows('lecture') && present !== shown && present.deck === shown?.deck && present.own === shown.own;
    shown = present;
    if (!isTyped) {
      lectureList.showCards();
      lectureList.showRows();
      lectureList.showBar();
      for (const kind of ['altered', 'incomplete']) byId(kind).hidden = lectureAddress.damage() !== kind;
    }
    lectureList.showHistory();
    lectureDialog.update();
    lectureAddress.write();
  }

  /** Not every browser opens a section for an anchor in it, and none for its own. */
  function followAnchor() {
    const target = document.getElementById(location.hash.slice(1));
    if (target?.closest('details:not([open])')) lectureCards.reveal(target)?.scrollIntoView();
  }

  function listenForFiles() {
    const chooser = /** @type {HTMLInputElement} */ (byId('lecture-file'));
    chooser.onchange = () => {
      openFile(chooser.files?.[0]);
      chooser.value = '';
    };
    addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
    addEventListener('drop', event => {
      if (event.dataTransfer?.files.length) event.preventDefault();
      openFile(event.dataTransfer?.files[0]);
    });
  }

  /** @param {File | undefined} file */
  async function openFile(file) {
    if (!file) return;
    const draft = await lectureExport.draftOfFile(file);
    byId('not-opened').hidden = Boolean(draft);
    Object.assign(byId('not-opened').querySelector('q') ?? {}, { textContent: file.name });
    if (!draft) return shareDialog.close();
    lectureAddress.openDraft(new URLSearchParams(draft));
    lectureDialog.openLecture();
  }

  /** @param {HTMLElement} button Without the name of a deck, it stands for an empty lecture. */
  function openReadyDeck(button) {
    lecture.openUnsaved(lectureEdits.ofNames(LECTURES.decks[button.dataset.lecture ?? ''] ?? []));
  }

  function startEmptyLecture() {
    lecture.openUnsaved(lectureEdits.EMPTY);
    lectureCards.reveal(byId('stories'))?.querySelector('summary')?.focus();
    document.querySelector('.build')?.scrollIntoView();
  }

  /** Adds the slide that the page has asked about to the open lecture. */
  function answer() {
    if (!asked) return;
    const slide = asked;
    asked = undefined;
    lectureList.ask(asked);
    lectureAddress.addSlide(lectureEdits.add(lecture.present(), slide));
    lectureCards.reveal(document.getElementById(slide.item));
    lectureDialog.openLecture({ chosen: slide.item, destination: 'present' });
  }

  function cancelQuestion() {
    asked = undefined;
    lectureList.ask(asked);
    lectureAddress.dropSlide();
    /** @type {HTMLElement} */ (document.querySelector('#lecturers a.btn.main') ?? document.querySelector('#ten-patterns a')).focus();
  }

  /** @param {(card: HTMLElement) => void} act */
  function withChosenCard(act) {
    const card = lectureDialog.card();
    if (card) act(card);
  }

  /** @param {HTMLElement} card An own slide of another lecture is copied. */
  function toggle(card) {
    const present = lecture.present();
    const isChosen = present.deck.includes(card.id);
    lecture.change(isChosen ? lectureEdits.takeOut(present, card.id) : lectureEdits.add(present, lectureCards.slideOf(card)));
  }

  /** @param {HTMLElement} card */
  function removeSlide(card) {
    shareDialog.close();
    lecture.change(lectureEdits.removeOwn(lecture.present(), card.id));
    /** @type {HTMLElement} */ (document.querySelector('.lecture [data-does=undo]')).focus();
  }

  /**
   * Opens the slide with "Make a slide", which leads back here.
   * @param {HTMLElement} card
   */
  function editSlide(card) {
    const { page, query } = lectureCards.offerOf(card);
    location.assign(`${shareDialog.withQuery(site.ownUrl(page), `${query}&make-slide=1`)}#${lectureAddress.editFragment(card.id)}`);
  }

  /** @param {KeyboardEvent} event The browser's own command would print before the slides are drawn. */
  function print(event) {
    const card = lectureDialog.shows('card') ? lectureDialog.card() : undefined;
    if (card ? lectureCards.offerOf(card).kind === 'page' : !lectureCards.slidesOf(lecture.present()).cards.length) return;
    event.preventDefault();
    if (card) lectureDialog.openCard(card, 'print');
    else lectureDialog.openLecture({ destination: 'print', starts: 'print' });
  }
})();
