// The presses on the lecturers' page, and the left side of its share dialog: the pictures of a card, or the order of the
// lecture.
/* global lecture, lectureCards, lectureExport, lectureOffer, lectureOutline, lectureTalk, shareDialog, site */
(() => {
  'use strict';
  const { part } = shareDialog;

  /** @type {HTMLElement} The card in the dialog, or the chosen one of the lecture. */
  let card;

  /** @type {SlidePicture[]} */
  let pictures = [];
  let press = 0;
  /** Whether the dialog was last opened for one card, and not for the lecture. */
  let isCardOpen = false;
  /** @type {object | undefined} Stands for the drawing that the preview waits for. Any earlier one ends. */
  let newestDrawing;

  /** @type {Record<string, (pressed: HTMLElement) => void>} By the selector of what is pressed. */
  const PRESSES = {
    'li > .edit-slide': button => editSlide(cardOf(button)),
    '.edit-slide': () => editSlide(card),
    '[data-offer] > :is(a, button)': pressed => openCard(cardOf(pressed)),
    '[data-offer] input': input => lecture.toggle(cardOf(input).id),
    '[data-lecture]': openReadyLecture,
    '#my-lecture': () => chooseLecture(false),
    '#draft': () => chooseLecture(true),
    '.keeping .of-draft button': keepDraft,
    '#open-lecture': () => byId('lecture-file').click(),
    '.ends input': () => changeLecture(lecture.toggleEnds),
    '.bridges input': () => changeLecture(() => lecture.change({ hasBridges: !lecture.whole().hasBridges })),
    '[data-turn]': button => showPress(press + Number(button.dataset.turn)),
    '.adds input': () => lecture.toggle(card.id),
    '.remove': removeCard,
    '.last-change button': undo,
    '#not-stored button': saveMyLecture,
    '.order button': button => choose(Number(button.dataset.nth)),
    '[data-move]': button => openLecture(lecture.move(card.id, Number(button.dataset.move))),
    '.take-out': takeOut,
  };

  addEventListener('click', async event => {
    const { target } = event;
    // The single file has this script on every page.
    if (!document.getElementById('lecturers') || !(target instanceof Element)) return;
    const selector = Object.keys(PRESSES).find(selector => target.closest(selector));
    const isForNewTab = target.closest('a') && (event.ctrlKey || event.metaKey || event.shiftKey);
    if (!selector || isForNewTab) return;
    if (target.closest('[data-offer] > :is(a, button)')) event.preventDefault();
    else await lecture.restored;
    PRESSES[selector](/** @type {HTMLElement} */ (target.closest(selector)));
  });

  lecture.restored.then(() => {
    if (!document.getElementById('lecturers')) return;
    if (lecture.isInDraft()) openLecture(0);
    if (!lecture.isInDraft()) lecture.whole().cards.forEach(lectureCards.reveal);
    followAnchor();
    addEventListener('hashchange', () => {
      followAnchor();
      if (lecture.followFragment()) openLecture(0);
    });
    // Without a lecture, the browser prints the questions.
    addEventListener('beforeprint', () => lectureCards.reveal(byId('questions')));
    part('.talk-fields').oninput = () => changeLecture(() => lecture.change(lectureTalk.readByline(name => field(name).value)));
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
  });

  // The browser's own command would print before the slides are drawn.
  addEventListener('keydown', event => {
    const isPrintKey = event.code === 'KeyP' && (event.ctrlKey || event.metaKey) && !event.shiftKey;
    if (!isPrintKey || !document.getElementById('lecturers')) return;
    const isInCard = isCardOpen && shareDialog.isOpen();
    if (isInCard ? lectureCards.offerOf(card).kind === 'page' : !lecture.whole().cards.length) return;
    event.preventDefault();
    if (isInCard) openCard(card, 'print');
    else openLecture(0, { destination: 'print', starts: 'print' });
  });

  /** @param {string} id */
  const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

  /** Not every browser opens a section for an anchor in it, and none for its own. */
  function followAnchor() {
    const target = document.getElementById(location.hash.slice(1));
    if (target?.closest('details:not([open])')) lectureCards.reveal(target)?.scrollIntoView();
  }

  /** @param {string} name */
  const field = name => /** @type {HTMLInputElement} */ (part(`.talk-fields [name=${name}]`));

  /** @param {HTMLElement} inner */
  const cardOf = inner => /** @type {HTMLElement} */ (inner.closest('li'));

  /** @param {HTMLElement} of */
  const copyOfThumb = of => /** @type {Element} */ (of.querySelector('.thumb')).cloneNode(true);

  /**
   * @param {HTMLElement} own
   * @param {Subject['starts']} [starts]
   */
  function openCard(own, starts) {
    card = own;
    const offer = lectureCards.offerOf(own);
    isCardOpen = true;
    [pictures, press] = [[], Number(own.dataset.keyPress)];
    part('.preview').replaceChildren(copyOfThumb(own));
    part('.pager').hidden = true;
    part('.remove').hidden = !own.matches('.own') || !lecture.isStored(own.id);
    part('.of-card .edit-slide').hidden = !own.matches('.own');
    lecture.restored.then(() => Object.assign(part('.adds input'), { checked: lecture.whole().cards.includes(own) }));
    const onTheme = async (/** @type {string} */ theme) => {
      part('.preview').style.colorScheme = theme === 'dark' && offer.kind !== 'question' ? 'dark' : 'light';
      if (offer.kind === 'page') return;
      const drawing = newestDrawing = {};
      const isWanted = () => drawing === newestDrawing && own === card && isCardOpen && shareDialog.isOpen();
      // Without the simulation, the card's picture stays, and an export says what is wrong.
      const drawn = await lectureExport.pictures(lectureOffer.partsOf(lecture.ofOneCard(own))[0], theme, isWanted).catch(() => []);
      if (!isWanted() || !drawn.length) return;
      pictures = drawn;
      showPress(press);
    };
    if (offer.kind === 'page' || offer.kind === 'question') onTheme('light');
    shareDialog.open({ offer, about: own.dataset.about, starts, onTheme, save: lectureExport.save.bind(null, lecture.ofOneCard(own)) });
  }

  /** @param {number} nth */
  function showPress(nth) {
    if (!pictures[nth]) return;
    press = nth;
    shareDialog.showPicture(pictures[press].svg, pictures[press].text);
    // A slide counts its steps, which follow its first picture.
    const first = lectureCards.offerOf(card).kind === 'question' ? 1 : 0;
    part('.pager').hidden = false;
    part('.pager span').textContent = `${press + first} / ${pictures.length - 1 + first}`;
    for (const turn of [-1, 1]) part(`[data-turn="${turn}"]`).ariaDisabled = String(!pictures[press + turn]);
  }

  function removeCard() {
    shareDialog.close();
    lecture.removeOwnSlide(card.id);
    /** @type {HTMLElement} */ (document.querySelector('.lecture .last-change button')).focus();
  }

  /**
   * Opens the slide with "Make a slide", which leads back here.
   * @param {HTMLElement} own
   */
  function editSlide(own) {
    const { page, query } = lectureCards.offerOf(own);
    location.assign(`${shareDialog.withQuery(site.ownUrl(page), `${query}&make-slide=1`)}#${lecture.editFragment(own)}`);
  }

  /** @param {HTMLElement} button */
  function undo(button) {
    const back = lecture.undo();
    if (button.closest('dialog')) {
      openLecture(0);
      part('.keeping .of-draft button').focus();
    } else {
      (lectureCards.reveal(back)?.querySelector('a') ?? byId('draft')).focus();
    }
  }

  /** @param {HTMLElement} button */
  function openReadyLecture(button) {
    lecture.openDraft(`draft=${button.dataset.lecture}`);
    openLecture(0, { destination: button.dataset.destination ?? 'present' });
  }

  /** @param {File | undefined} file */
  async function openFile(file) {
    if (!file) return;
    const draft = await lectureExport.draftOfFile(file);
    byId('not-opened').hidden = Boolean(draft);
    Object.assign(byId('not-opened').querySelector('q') ?? {}, { textContent: file.name });
    if (!draft) return shareDialog.close();
    lecture.openDraft(draft);
    openLecture(0);
  }

  /** @param {boolean} isDraft */
  function chooseLecture(isDraft) {
    lecture.choose(isDraft);
    openLecture(0);
  }

  function saveMyLecture() {
    lecture.choose(false);
    openLecture(0, { destination: 'file', starts: 'html' });
  }

  function keepDraft() {
    changeLecture(lecture.keepDraft);
    part('.last-change button').focus();
  }

  /**
   * @param {number} chosen The position of the card that the buttons below the list move.
   * @param {Pick<Subject, 'destination' | 'starts'>} [first] With a destination, its main button gets the focus.
   */
  function openLecture(chosen, { destination, starts } = {}) {
    const whole = lecture.whole();
    const { cards } = whole;
    if (!cards.length) return shareDialog.close();
    isCardOpen = false;
    part('.order').replaceChildren(...lectureOffer.partsOf(whole).filter(it => it.card).map(orderItem));
    showAdditions(whole);
    const offer = { ...lectureOffer.of(whole), title: document.querySelector('.lecture > .main b')?.textContent ?? '' };
    // The dialog covers the page's own notices.
    const warning = lecture.isInDraft() ? '#incomplete' : '#not-stored';
    const about = document.querySelector(`${warning}:not([hidden]) span`)?.textContent ?? lectureOffer.summary(whole);
    shareDialog.open({ offer, about, destination, starts, focusesMain: destination !== undefined, save: lectureExport.save.bind(null, whole) });
    choose(Math.min(chosen, cards.length - 1));
  }

  /**
   * Shows only the fields and the ticks that would change this lecture.
   * @param {Slides} whole
   */
  function showAdditions(whole) {
    const { cards, hasEnds, hasBridges } = whole;
    const has = (/** @type {string} */ id) => cards.includes(byId(id));
    Object.assign(part('.ends input'), { checked: hasEnds });
    Object.assign(part('.bridges input'), { checked: hasBridges });
    part('.tick.ends').hidden = has('problems') && !hasEnds;
    part('.bridges').hidden = cards.filter(it => lectureTalk.patternOf(it.id)).length < 2;
    part('#no-address small').hidden = !has('end') || lectureTalk.address() !== undefined;
    for (const name of /** @type {const} */ (['talk', 'speaker'])) {
      field(name).parentElement?.toggleAttribute('hidden', !hasEnds && !has('problems') && !has('end'));
      // A field that is being typed in may end with a space, or with half a syllable.
      if (document.activeElement !== field(name)) field(name).value = whole[name];
    }
  }

  /**
   * @param {Part} slide
   * @param {number} nth
   */
  function orderItem({ item: name, kind, card: own, place }, nth) {
    const of = /** @type {HTMLElement} */ (own);
    const thumb = /** @type {Element} */ (copyOfThumb(of));
    if (kind === 'images') thumb.replaceChildren(lectureTalk.screens(name, place)[0]);
    const [item, button, title, minutes] = ['li', 'button', 'b', 'small'].map(tag => document.createElement(tag));
    title.textContent = lectureOutline.numbered(of.id, lectureCards.offerOf(of).title);
    minutes.textContent = lectureOffer.duration(of);
    button.dataset.nth = String(nth);
    item.appendChild(button).append(thumb, title, ' ', minutes);
    return item;
  }

  /** @param {number} chosen */
  function choose(chosen) {
    const buttons = part('.order').querySelectorAll('button');
    card = lecture.whole().cards[chosen];
    buttons.forEach((button, nth) => { button.ariaPressed = String(nth === chosen); });
    part('.of-lecture .edit-slide').hidden = !card.matches('.own');
    buttons[chosen].scrollIntoView({ block: 'nearest' });
    for (const by of [-1, 1]) part(`[data-move="${by}"]`).ariaDisabled = String(!buttons[chosen + by]);
  }

  /** @param {() => void} change */
  function changeLecture(change) {
    const nth = lecture.whole().cards.indexOf(card);
    change();
    openLecture(nth);
  }

  function takeOut() {
    changeLecture(() => lecture.toggle(card.id));
    if (!lecture.whole().cards.length) /** @type {HTMLElement} */ (document.querySelector('[data-lecture]')).focus();
  }
})();
