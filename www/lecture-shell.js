// Presents a lecture as one page. The shell owns the position and the press, and drives its slides as a deck would.
//
// A press changes the position at once, so none is lost. The screen follows when that slide has its picture. Its two
// neighbors wait beside the screen, where their time stands still.
/* global DrawnView, FrameView, deckLink, lectureBar, lectureFiles, lectureHost, lectureItems, lectureRoom, lectureTalk, loader, pageTheme, playground, site */
(() => {
  const html = document.documentElement;
  // The single file has this script on every page.
  if (!('shell' in html.dataset)) return;

  /** The neighbors load after a turn has been painted. */
  const NEIGHBORS_DELAY_MS = 200;

  const RETRY_MS = 2_000;

  /** A shorter wait for a slide needs no notice. */
  const NOTICE_DELAY_MS = 1_000;

  /** The parameters of the shell's URL that do not apply to its slides. Only its item says which kind a slide is. */
  const OF_SHELL = /^(deck|check|talk|speaker|after|page|position|press|slide-\d+|host|id|ctl|autosize|autoplay|story|ask|presses|steps)$/;

  const readFragment = () => new URLSearchParams(location.hash.slice(1));
  const readParameters = () => new URLSearchParams([...readFragment(), ...new URLSearchParams(playground.search)]);
  const parameters = readParameters();

  /** @type {Record<string, string>} */
  let words = {};
  /** @type {ReturnType<typeof lectureItems.read>} */
  let slides = [];
  /** @type {Map<number, LectureView>} By position. */
  const views = new Map();

  let position = 0;
  /** @type {{ view: LectureView, position: number } | undefined} The slide on the screen. */
  let shown;

  /** @type {'no' | 'failed' | 'pressed'} Whether a file of the current slide has failed, and the user has pressed since. */
  let stuck = 'no';
  /** Whether the link has lost something, whether its `check` has shown that, and whether the notice says so now. */
  let isIncomplete = false;
  let isAltered = false;
  let saysIncomplete = false;
  let retryTimer = 0;
  let neighborsTimer = 0;

  /** @type {string[] | undefined} The commands that have come before the page was parsed. */
  let earlyCommands = [];
  /** @type {WeakSet<LectureView>} The slides whose failure has started the timer for the next attempt. */
  const missed = new WeakSet();

  const current = () => /** @type {LectureView} */ (views.get(position));

  lectureRoom.start(focusSlide);
  loader.listenToLectureKeys(run);
  const point = loader.listenToLecturePointer(run);
  addEventListener('message', onMessage);
  start();

  async function start() {
    words = await loader.ownWords();
    const link = deckLink.read(parameters, 'deck');
    slides = lectureItems.read(link.names, parameters);
    isAltered = link.isAltered;
    isIncomplete = isAltered || slides.length < link.names.length;
    saysIncomplete = isIncomplete;
    if (!slides.length) return document.getElementById('no-deck')?.removeAttribute('hidden');

    const deck = deckLink.encode((parameters.get('deck') ?? '').split(','));
    const check = isAltered ? `&check=${encodeURIComponent(parameters.get('check') ?? '')}` : '';
    const draft = `${site.ownUrl('lecturers/')}#draft=${deck}${lectureTalk.bylineQuery(link)}${check}`;
    lectureBar.start(slides, run, jump, draft);
    addEventListener('hashchange', () => readParameters().get('deck') === parameters.get('deck') ? followUrl() : location.reload());
    followUrl();
    lectureHost.listen(press => go(position, press));
    const commands = earlyCommands ?? [];
    earlyCommands = undefined;
    commands.forEach(run);
  }

  function followUrl() {
    const given = readParameters();
    const found = slides.findIndex(({ inDeck }) => inDeck >= (Number(given.get('position')) || 0));
    const there = found < 0 ? slides.length - 1 : found;
    const press = given.get('press') === 'last' ? slides[there].last : Math.trunc(Number(given.get('press'))) || 0;
    go(there, press);
  }

  /** A remote's button "Start" sends F5, so a reload must keep the place. */
  function writeUrl() {
    const fragment = readFragment();
    fragment.set('position', String(slides[position].inDeck));
    fragment.set('press', String(current().press));
    if (`#${fragment}` === location.hash) return;
    try {
      history.replaceState(null, '', `${location.href.split('#')[0]}#${fragment}`);
    } catch {
      // A file viewer has no URL to change, and Safari limits how often a page may do so.
    }
  }

  /** @param {string} command */
  function run(command) {
    if (earlyCommands) return void earlyCommands.push(command);
    lectureRoom.keepAwake();
    if (command === 'next' || command === 'back') saysIncomplete = false;
    if (command === 'blank' || lectureRoom.isBlank()) lectureRoom.toggleBlank();
    else if (command === 'full-screen') lectureRoom.toggleFullScreen();
    else if (command === 'next' && current().isPlaying && !current().failure && stuck === 'no') current().finish();
    else step(command === 'back' ? -1 : 1);
    update();
  }

  /** @param {number} direction 1 for forward and -1 for back */
  function step(direction) {
    lectureBar.closeList();
    if (stuck === 'failed' && direction > 0) {
      stuck = 'pressed';
      retry();
    } else if (hasPress(direction)) {
      go(position, current().press + direction);
    } else if (slides[position + direction]) {
      go(position + direction, direction > 0 ? 0 : slides[position - 1].last);
    } else {
      // The slides that a cut has taken would come now.
      saysIncomplete = isIncomplete && direction > 0;
      loader.turnDeck(direction);
    }
  }

  /**
   * Whether the current slide has another press in this direction.
   * @param {number} direction
   */
  function hasPress(direction) {
    const { press, failure, slide } = current();
    if (failure || stuck !== 'no') return false;
    return press + direction >= 0 && press + direction <= slide.last;
  }

  /** @param {number} there */
  function jump(there) {
    saysIncomplete = false;
    go(there, 0);
  }

  /**
   * @param {number} there
   * @param {number} press
   */
  function go(there, press) {
    const isTurn = there !== position;
    position = there;
    stuck = 'no';
    clearTimeout(retryTimer);
    clearTimeout(neighborsTimer);
    if (isTurn && views.get(there)?.failure) drop(there);
    load(there).show(Math.max(Math.min(press, slides[there].last), 0));
    for (const other of views.keys()) if (Math.abs(other - position) > 1) drop(other);
    update();
    if (shown?.view === current()) loadNeighborsSoon();
  }

  /** @param {number} there */
  function load(there) {
    const slide = slides[there];
    const view = views.get(there) ?? (slide.draw ? new DrawnView(slide, jump) : new FrameView(slide, queryOf(there), update));
    if (!views.has(there)) {
      place(view, 'aside');
      document.getElementById('slides')?.append(view.element);
      views.set(there, view);
    }
    return view;
  }

  /**
   * The slide's own parameters, and those that apply to the whole lecture.
   * @param {number} there
   */
  function queryOf(there) {
    const query = new URLSearchParams([...parameters].filter(([name]) => !OF_SHELL.test(name)));
    const flags = [slides.some(({ item }) => item === 'opening') && 'opening', there + 1 < slides.length && 'next'];
    const fixed = { host: 'page', theme: html.dataset.theme ?? 'auto', 'in-lecture': flags.filter(Boolean).join() };
    // `lecture-link.js` passes on a lecturer's own question as `slide-<position>`.
    for (const part of [slides[there].query, parameters.get(`slide-${slides[there].inDeck}`), fixed]) {
      for (const [name, value] of new URLSearchParams(part ?? '')) query.set(name, value);
    }
    return query;
  }

  /**
   * The slide on the screen stays there until another takes its place.
   * @param {number} there
   */
  function drop(there) {
    const view = views.get(there);
    views.delete(there);
    if (view !== shown?.view) view?.element.remove();
  }

  function retry() {
    const { press, failure } = current();
    if (failure !== 'missing') return;
    clearTimeout(retryTimer);
    drop(position);
    Object.assign(load(position), { isRetry: true }).show(press);
    update();
  }

  function loadNeighborsSoon() {
    clearTimeout(neighborsTimer);
    neighborsTimer = window.setTimeout(() => {
      for (const there of [position + 1, position - 1].filter(it => slides[it])) {
        load(there).show(there > position ? 0 : slides[there].last);
      }
    }, NEIGHBORS_DELAY_MS);
  }

  /** Brings the screen up to date, after any change of the position or of a slide's state. */
  function update() {
    const view = current();
    if (view.failure === 'missing' && !missed.has(view)) noteMissingFile(view);
    if (view.hasPicture()) stuck = 'no';
    if (view !== shown?.view && view.hasPicture()) present(view);
    if (shown) shown.view.isUsed = true;
    for (const other of views.values()) place(other, other === shown?.view ? 'shown' : other === view ? 'coming' : 'aside');

    lectureBar.showPosition(shown?.position ?? position, slides.map(({ last }) => last + 1), (shown?.view ?? view).press);
    lectureBar.showHint(shown?.view.hasServers ?? false);
    lectureBar.showEnds({
      isAtStart: position === 0 && !hasPress(-1),
      isAtEnd: position === slides.length - 1 && !hasPress(1) && !view.isPlaying,
    });
    if (view.slide.steps) html.dataset.step = view.slide.steps[view.press];
    else delete html.dataset.step;
    showNotice(view);
    writeUrl();
    lectureHost.connect(view);
  }

  /** @param {LectureView} view */
  function noteMissingFile(view) {
    missed.add(view);
    if (stuck === 'no') stuck = 'failed';
    retryTimer = window.setTimeout(retry, RETRY_MS);
  }

  /**
   * @param {LectureView} view
   * @param {'shown' | 'coming' | 'aside'} where A coming slide draws itself behind the shown one.
   */
  function place({ element }, where) {
    if (element.dataset.place === where) return;
    element.dataset.place = where;
    element.inert = where !== 'shown';
  }

  /** @param {LectureView} view */
  function present(view) {
    const before = shown;
    // A lecture in a frame must not take the keyboard from its host.
    const takesFocus = (window.parent === window || document.hasFocus()) && !lectureBar.isInUse();
    shown = { view, position };
    place(view, 'shown');
    if (takesFocus) focusSlide();
    if (before && views.get(before.position) !== before.view) before.view.element.remove();
    document.title = view.slide.title;
    loadNeighborsSoon();
    if (before) return;
    html.dataset.ready = '';
    lectureHost.tellDrawn();
    const code = slides.some(({ item }) => item === 'end') ? [lectureTalk.loadCode] : [];
    lectureFiles.downloadAll([...new Set(slides.flatMap(({ page }) => page ?? []))], code);
  }

  function focusSlide() {
    if (!lectureRoom.isBlank() && !lectureBar.isInUse()) shown?.view.focus();
  }

  /** @param {LectureView} view */
  function showNotice(view) {
    if (stuck !== 'no') lectureRoom.say(words['lecture.offline']);
    else if (view.failure) lectureRoom.say(slides[position + 1] ? words['lecture.stopped'] : '');
    else if (saysIncomplete) lectureRoom.say(words[isAltered ? 'lecture.altered' : 'lecture.incomplete']);
    else lectureRoom.say(shown && !view.isLoaded() ? words['card.loading'] : '', NOTICE_DELAY_MS);
  }

  /** @param {MessageEvent} message */
  function onMessage({ source, data, ports: [port] }) {
    const all = [...views.values(), shown?.view];
    const view = all.find(it => it instanceof FrameView && source && it.element.contentWindow === source);
    if (!(view instanceof FrameView)) return;
    if (port) {
      lectureFiles.serve(data.lecture, data.value, port);
    } else if (data?.playground === 1) {
      if (!view.hearEvent(data) && view === current()) lectureHost.tell(data);
    } else if (['next', 'back', 'blank', 'full-screen', 'skip'].includes(data?.lecture)) {
      run(data.lecture);
    } else if (data?.lecture === 'points') {
      point();
    } else if (data?.lecture === 'theme') {
      setTheme(data.value);
    } else if (data?.lecture) {
      view.hear(data.lecture, data.value);
    }
  }

  /** @param {string} value */
  function setTheme(value) {
    if (value === (html.dataset.theme ?? 'auto')) return;
    pageTheme.choose(value);
    for (const view of views.values()) view.send({ playground: 1, cmd: 'theme', value, ref: 'lecture-theme' });
  }
})();
