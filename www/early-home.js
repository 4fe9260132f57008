// Plays the home page from its films (`crates/site-generator/src/home_film.rs`) until the app has loaded.
/* global BUILD, createProjector, early, loader, playground, site */
/* exported earlyHome */
const earlyHome = (() => {
  const html = document.documentElement;
  const { query } = early;

  /**
   * @typedef {{from: number, heading: [recall: string, question: string] | null, episode: string}} Words
   * @typedef {{button: string, take: object, clock: number[][], words: Words[]}} Film
   */

  /** The query under which the home page has its large picture. `src/stage/mod.rs` uses the same. */
  const WIDE_HOME = '(width >= 62.5em) and (height >= 31.25em)';

  /** After a longer gap between two animation frames, a film goes on from where it was. */
  const GAP_MAX_MS = 100;

  /** @type {Record<string, string>} */
  const BUTTON_OF_KEY = { c: 'button-crash-leader', r: 'button-retry', ' ': 'button-play' };

  const isEmbedded = html.matches('.embed');

  /** @type {Film[]} The first is the arrival. */
  let films = [];
  /** @type {Film | undefined} Absent before the films have loaded, and after the app has taken over. */
  let film;
  /** @type {(take: object, time: number) => void} */
  let project;
  /** @type {Record<string, string>} */
  let texts = {};
  /** @type {Words | undefined} */
  let told;
  let now = 0;
  let lastTick = 0;
  let request = 0;
  let isPlaying = false;
  let isOnScreen = !html.matches('.framed');
  /** False once the user or a deck has decided whether it plays. */
  let followsUrl = true;
  let isStartedByDeck = false;

  function fitsUrl() {
    const changesFilm = ([name = '', value = '']) => BUILD.homeParameters.some(it => it === name || it === `${name}=${value}`);
    // A frame with an `id` may restore another run.
    return ![...query].some(changesFilm) && !playground.hasSharedRun(location.href) && !(isEmbedded && query.has('id'));
  }

  /** @param {Promise<void>} mayDownload */
  async function start(mayDownload) {
    const autoplays = query.get('autoplay') === '1' || query.get('autoplay') !== '0' && !html.matches('.embed, .framed');
    isPlaying = autoplays && !playground.reducesMotion();
    addEventListener('message', followHost);
    playground.parsed.then(() => isEmbedded && enableBuy());
    // The single file has its app at hand.
    if (html.dataset.view || 'single' in html.dataset || !fitsUrl()) return;
    await mayDownload;
    // Without the films, the presses wait for the app.
    const tryLoading = () => load().catch(() => addEventListener('pointerdown', tryLoading, { once: true }));
    tryLoading();
  }

  async function load() {
    const isWide = matchMedia(WIDE_HOME).matches;
    const [reel, loaded] = await loader.readJson(`early-home-${isWide ? 'wide' : 'narrow'}-${site.language()}.json`);
    texts = await loader.ownWords();
    if (html.dataset.failed || !early.offer({ answer, stop })) return;
    // Only one of the two stills plays, so it must stay in sight when the device is turned.
    const [wide, narrow] = document.querySelectorAll('#stage .pictures');
    (isWide ? narrow : wide).remove();
    narrow.classList.remove('for-phones');
    const [picture] = document.querySelectorAll('#stage .pictures svg');
    project = createProjector(picture, reel);
    films = loaded;
    film = films[0];
    if (playground.reducesMotion() && !isEmbedded) now = endOf(film);
    const observer = new IntersectionObserver(entries => {
      isOnScreen = entries[entries.length - 1].isIntersecting;
      show();
    });
    playground.whenShown().then(() => observer.observe(html));
    early.answerQueue();
    show();
  }

  const endOf = (/** @type {Film} */ { clock }) => clock[clock.length - 1][0];
  const isUntouched = () => isEmbedded && !film?.button && now === 0;
  const enableBuy = () => document.getElementById('button-buy')?.removeAttribute('aria-disabled');

  /** @param {MessageEvent} message */
  function followHost({ source, data }) {
    const isSignal = ['slide:start', 'slide:stop'].includes(data);
    const isCommand = data?.playground === 1 && !['state', 'theme', 'play'].includes(data.cmd);
    if (source !== window.parent || !isSignal && !isCommand || playground.reducesMotion()) return;
    // The audience must not miss the beginning, and a command applies to the first picture.
    if (followsUrl) now = 0;
    if (isSignal || followsUrl) isPlaying = data === 'slide:start';
    if (isSignal) {
      followsUrl = false;
      isStartedByDeck = isPlaying;
    }
    show();
  }

  /**
   * Does what `press_button` in `crates/player/src/action.rs` does.
   * @param {EarlyInput} input
   */
  function answer({ button, key }) {
    const id = button ?? BUTTON_OF_KEY[key?.key?.toLowerCase() ?? ''];
    const next = films.find(it => it.button === id);
    if (id === 'button-play' && !playground.reducesMotion()) {
      isPlaying = !isPlaying;
    } else if (next && !film?.button) {
      isPlaying ||= isUntouched() && !playground.reducesMotion();
      film = next;
      now = playground.reducesMotion() ? endOf(film) : 0;
    } else {
      return false;
    }
    followsUrl = false;
    show();
    return true;
  }

  function tick() {
    // An input that waits for the app applies to the picture in which it was made.
    if (!film || early.isWaiting()) return;
    now = Math.min(now + Math.min(performance.now() - lastTick, GAP_MAX_MS), endOf(film));
    show();
  }

  function show() {
    cancelAnimationFrame(request);
    if (!film || html.dataset.failed) return;
    lastTick = performance.now();
    project(film.take, now);
    const words = film.words.filter(({ from }) => from <= now).at(-1) ?? film.words[0];
    if (words !== told) tell(words);
    told = words;
    const play = /** @type {HTMLElement} */ (document.getElementById('button-play'));
    const name = texts[isPlaying ? 'button.pause' : 'button.play'];
    if (play.ariaLabel !== name) play.ariaLabel = name;
    play.classList.toggle('invites', isUntouched() && !isPlaying);
    play.closest('.stage')?.classList.toggle('plays', isPlaying);
    if (film.button === 'button-retry' && now === endOf(film)) enableBuy();
    if (isPlaying && isOnScreen && now < endOf(film)) request = requestAnimationFrame(tick);
  }

  function sentences() {
    return [...document.querySelectorAll('.slogan, #heading, .episode :is(li, .takeaway)')].map(it => it.textContent);
  }

  /**
   * Shows the words of a film as `src/stage/episode.rs` does.
   * @param {Words} words
   */
  function tell({ heading, episode }) {
    const known = sentences();
    const [title, shown] = document.querySelectorAll('#heading, #stage .episode');
    const [fresh] = Object.assign(document.createElement('template'), { innerHTML: episode }).content.children;
    shown.replaceChildren(...fresh.childNodes);
    for (const { name, value } of fresh.attributes) shown.setAttribute(name, value);
    const [list] = shown.querySelectorAll('ol');
    list.scrollTo(0, list.scrollHeight);
    if (heading && !told?.heading) {
      title.before(early.element('p', { className: 'slogan', textContent: heading[0] }));
      title.textContent = heading[1];
    }
    early.announce(sentences().filter(text => text && !known.includes(text)).join(' '));
  }

  function stop() {
    const { button, clock } = /** @type {Film} */ (film);
    const said = told === films[0].words[0] ? '' : sentences().join(' ');
    // A film that has not moved leaves `autoplay` to the app.
    const plays = followsUrl && !(isPlaying && now > 0) ? undefined : isPlaying;
    const at_us = now > 0 ? simulatedTime(clock) : undefined;
    film = undefined;
    return { answered: button || undefined, at_us, plays, is_started_by_deck: isStartedByDeck, said };
  }

  /** @param {number[][]} clock pairs of a time of the film and a simulated time */
  function simulatedTime(clock) {
    const nth = clock.findIndex(([ms]) => ms > now);
    if (nth < 1) return clock[clock.length - 1][1];
    const [[fromMs, fromUs], [toMs, toUs]] = [clock[nth - 1], clock[nth]];
    return Math.floor(fromUs + (toUs - fromUs) * (now - fromMs) / (toMs - fromMs));
  }

  return { start };
})();
