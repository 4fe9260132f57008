// The left side of the share dialog on the lecturers' page: the pictures of one card, or the order of the open lecture.
/* global lecture, lectureAddress, lectureCards, lectureEdits, lectureExport, lectureOffer, lectureOutline, lectureTalk, shareDialog */
/* exported lectureDialog */
const lectureDialog = (() => {
  'use strict';
  const { part } = shareDialog;
  const FIELDS = /** @type {const} */ (['talk', 'speaker']);

  /** The pictures with the title follow at a pause this long, because drawing them costs more than the rest of a key. */
  const TYPING_PAUSE_MS = 250;
  let bylineTimer = 0;

  /** @type {'card' | 'lecture'} What the dialog was last opened for. */
  let subject = 'card';

  /** @type {HTMLElement | undefined} The card in the dialog, or the chosen one of the lecture. */
  let card;
  /** The position of that one, which the next card takes if it goes. */
  let position = 0;

  /** @type {Lecture | undefined} The lecture that the dialog shows. */
  let shown;
  let summary = '';

  /** @type {SlidePicture[]} */
  let pictures = [];
  let press = 0;
  /** @type {object | undefined} Stands for the drawing that the preview waits for. Any earlier one ends. */
  let newestDrawing;

  /** @param {typeof subject} what */
  const shows = what => subject === what && shareDialog.isOpen();

  /** @param {string} name */
  const field = name => /** @type {HTMLInputElement} */ (part(`.talk-fields [name=${name}]`));

  const typed = () => lectureTalk.readByline(name => field(name).value);
  const slides = () => lectureCards.slidesOf(lecture.present());

  /**
   * @param {HTMLElement} own
   * @param {Subject['starts']} [starts]
   */
  function openCard(own, starts) {
    subject = 'card';
    card = own;
    pictures = [];
    press = Number(own.dataset.keyPress);
    const offer = lectureCards.offerOf(own);
    const alone = { ...lectureCards.slidesOf(lectureEdits.EMPTY), cards: [own] };
    part('.preview').replaceChildren(lectureCards.copyOfThumb(own));
    part('.pager').hidden = true;
    showPlaceOfCard(own);
    const onTheme = async (/** @type {string} */ theme) => {
      part('.preview').style.colorScheme = theme === 'dark' && offer.kind !== 'question' ? 'dark' : 'light';
      if (offer.kind === 'page') return;
      const drawing = newestDrawing = {};
      const isWanted = () => drawing === newestDrawing && own === card && shows('card');
      // Without the simulation, the card's picture stays, and an export says what is wrong.
      const drawn = await lectureExport.pictures(lectureOffer.partsOf(alone)[0], theme, isWanted).catch(() => []);
      if (!isWanted() || !drawn.length) return;
      pictures = drawn;
      turn(0);
    };
    if (offer.kind === 'page' || offer.kind === 'question') onTheme('light');
    part('#dialog-about').classList.remove('warning');
    part('.destinations').classList.remove('has-nothing');
    shareDialog.open({ offer, about: own.dataset.about, starts, onTheme, save: lectureExport.save.bind(null, alone) });
  }

  /** @param {HTMLElement} own */
  function showPlaceOfCard(own) {
    const isOwned = lectureEdits.owns(lecture.present(), own.id);
    part('.remove').hidden = !isOwned;
    part('.of-card .edit-slide').hidden = !isOwned;
    Object.assign(part('.adds input'), { checked: lecture.present().deck.includes(own.id) });
  }

  /** @param {number} presses */
  function turn(presses) {
    if (!card || !pictures[press + presses]) return;
    press += presses;
    shareDialog.showPicture(pictures[press].svg, pictures[press].text);
    // A slide counts its steps, which follow its first picture.
    const first = lectureCards.offerOf(card).kind === 'question' ? 1 : 0;
    part('.pager').hidden = false;
    part('.pager span').textContent = `${press + first} / ${pictures.length - 1 + first}`;
    for (const by of [-1, 1]) part(`[data-turn="${by}"]`).ariaDisabled = String(!pictures[press + by]);
  }

  /**
   * @param {Pick<Subject, 'destination' | 'starts'> & { chosen?: string }} [first] With a destination, its main button gets
   *   the focus. `chosen` is the id of the card that the buttons below the list move.
   */
  function openLecture({ destination, starts, chosen } = {}) {
    subject = 'lecture';
    card = document.getElementById(chosen ?? '') ?? undefined;
    position = 0;
    shown = undefined;
    shareDialog.open({
      offer: lectureOffer.of(slides()),
      destination,
      starts,
      focusesMain: destination !== undefined,
      parts: () => lectureOffer.offersOfParts(slides()),
      // An export works on the lecture as it is at the press.
      save: (what, theme, onProgress) => lectureExport.save(slides(), what, theme, onProgress),
    });
    showLecture();
  }

  function showLecture() {
    const present = lecture.present();
    const all = slides();
    if (present.deck !== shown?.deck || present.own !== shown.own) showOrder(all);
    else showBylineSoon();
    shown = present;

    // A field that is being typed in may end with a space.
    for (const name of FIELDS) if (typed()[name] !== present[name]) field(name).value = present[name];
    const damage = lectureAddress.damage();
    const about = damage ? document.querySelector(`#${damage} span`)?.textContent : summary;
    part('#dialog-about').classList.toggle('warning', damage !== undefined);
    shareDialog.update({ offer: { ...lectureOffer.of(all), title: lectureOffer.nameOf(present) }, about });

    const stored = lecture.document();
    const state = stored ? stored.isStored ? 'saved' : 'refused' : 'unsaved';
    const says = part('.saving [role=status]');
    if (says.dataset.state !== state) says.textContent = says.getAttribute(`data-${state}`);
    says.dataset.state = state;
  }

  /** @param {Slides} all */
  function showOrder(all) {
    const { cards, hasEnds, hasBridges } = all;
    summary = lectureOffer.summary(all);
    part('.order').replaceChildren(...cards.map(orderItem));
    showByline(all);
    choose(card && cards.includes(card) ? cards.indexOf(card) : Math.min(position, cards.length - 1));
    part('#no-slides').hidden = cards.length > 0;
    part('.destinations').classList.toggle('has-nothing', !cards.length);

    // Only the field and the ticks that would change this lecture show.
    const has = (/** @type {string} */ id) => cards.some(it => it.id === id);
    Object.assign(part('.ends input'), { checked: hasEnds });
    Object.assign(part('.bridges input'), { checked: hasBridges });
    part('.tick.ends').hidden = has('problems') && !hasEnds;
    part('.bridges').hidden = cards.filter(it => lectureTalk.patternOf(it.id)).length < 2;
    part('#no-address small').hidden = !has('end') || lectureTalk.address() !== undefined;
    field('speaker').parentElement?.toggleAttribute('hidden', !hasEnds && !has('problems') && !has('end') && !all.speaker);
    redraw(all, 'principles');
  }

  function showBylineSoon() {
    clearTimeout(bylineTimer);
    bylineTimer = window.setTimeout(() => shows('lecture') && showByline(slides()), TYPING_PAUSE_MS);
  }

  /** @param {Slides} all */
  function showByline(all) {
    for (const screen of ['problems', 'end']) redraw(all, screen);
  }

  /**
   * A screen of the talk depends on the title and on the other slides.
   * @param {Slides} all
   * @param {string} id
   */
  function redraw(all, id) {
    const nth = all.cards.findIndex(it => it.id === id);
    if (nth < 0) return;
    const items = lectureOffer.itemsOf(all);
    const [screen] = lectureTalk.screens(id, lectureTalk.placeOf(items, items.indexOf(id), all));
    part('.order').children[nth].querySelector('.thumb')?.replaceChildren(screen);
  }

  /**
   * @param {HTMLElement} of
   * @param {number} nth
   */
  function orderItem(of, nth) {
    const [item, button, title, minutes] = ['li', 'button', 'b', 'small'].map(tag => document.createElement(tag));
    title.textContent = lectureOutline.numbered(of.id, lectureCards.offerOf(of).title);
    minutes.textContent = lectureOffer.duration(of);
    button.dataset.nth = String(nth);
    item.appendChild(button).append(lectureCards.copyOfThumb(of), title, ' ', minutes);
    return item;
  }

  /** @param {number} chosen It is -1 in an empty lecture. */
  function choose(chosen) {
    const buttons = part('.order').querySelectorAll('button');
    position = Math.max(chosen, 0);
    card = slides().cards[chosen];
    buttons.forEach((button, nth) => { button.ariaPressed = String(nth === chosen); });
    buttons[chosen]?.scrollIntoView({ block: 'nearest' });
    part('.of-lecture .edit-slide').hidden = !card?.matches('.own');
    part('.take-out').ariaDisabled = String(!card);
    for (const by of [-1, 1]) part(`[data-move="${by}"]`).ariaDisabled = String(!card || !buttons[chosen + by]);
  }

  /** @param {number} by */
  function move(by) {
    const neighbor = slides().cards[position + by];
    if (card && neighbor) lecture.change(lectureEdits.swap(lecture.present(), card.id, neighbor.id));
  }

  function onInput() {
    const name = FIELDS.find(it => typed()[it] !== lecture.present()[it]);
    if (name) lecture.change({ ...lecture.present(), [name]: typed()[name] }, name);
  }

  /** Follows a change of the open lecture. */
  function update() {
    if (shows('lecture')) showLecture();
    else if (shows('card') && card) showPlaceOfCard(card);
  }

  return Object.freeze({ openCard, openLecture, shows, update, turn, choose, move, onInput, card: () => card });
})();
