// Answers presses before the app has loaded, from what the build has played in the real simulation: the home page from
// its films (`crates/site-generator/src/home_film.rs`), and a prepared slide from a picture of each press. It leaves its
// position in attributes of <html>, and stops when the app takes them (`src/browser/page_config.rs`). The build puts
// this file between `film.js` and `launch.js`, which calls it.
(() => {
  'use strict';
  const html = document.documentElement;
  const query = new URLSearchParams(/** @type {any} */ (window).playground?.search);

  /**
   * @typedef {{button: string, take: object, clock: number[][], words: [number, string | null, string][]}} Film
   * @typedef {object} Tools
   * @property {Promise<void>} parsed
   * @property {(name: string) => Promise<any>} readJson
   * @property {() => Promise<Record<string, string>>} ownWords
   * @property {(poster: string, alt: string) => Promise<HTMLImageElement>} decodePoster
   * @typedef {(picture: Element, reel: object) => (take: object, time: number) => void} CreateProjector
   */
  const { createProjector } = /** @type {{createProjector: CreateProjector}} */ (/** @type {unknown} */ (window));

  /** Parameters that change neither a run nor its words. */
  const LOOKS = /^(lang|theme|motion|utm_\w+|\w+clid)$/;
  const SLIDE_LOOKS = /^(embed|present|view|host|deck|controls|links|faces|autoplay|autosize|id)$/;

  /** The query under which the home page has its large picture. `src/stage/mod.rs` uses the same. */
  const WIDE_HOME = '(min-width: 62.5em) and (min-height: 31.25em)';

  /** After a longer gap between two animation frames, a film goes on from where it was. */
  const GAP_MAX_MS = 100;

  /** Speaks for `src/stage/announcer.rs` until the app has loaded. */
  const announcer = element('div', { className: 'unseen', ariaLive: 'polite' });
  const announce = (/** @type {string} */ textContent) => announcer.replaceChildren(element('p', { textContent }));

  /** True until the app has taken over, or has failed to load. */
  const isEarly = () => 'plays' in html.dataset && !html.dataset.failed;

  /** @param {Tools} tools */
  async function answerHome({ parsed, readJson }) {
    const isWide = matchMedia(WIDE_HOME).matches;
    const loading = readJson(`early-home-${isWide ? 'wide' : 'narrow'}-${html.dataset.choose ?? html.lang}.json`);
    /** @type {[[object, Film[]], void]} */
    const [[reel, films]] = await Promise.all([loading, parsed]);
    const picture = document.querySelector(isWide ? '#stage .pictures svg' : '#stage .for-phones svg');
    if (!picture || !isEarly()) return;
    document.getElementById('stage')?.append(announcer);
    const project = createProjector(picture, reel);
    const { motion = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'reduce' : 'full' } = html.dataset;
    let [film, now, last, request, told] = [films[0], 0, 0, 0, ''];

    function tick() {
      if (!isEarly()) return;
      const [end] = film.clock[film.clock.length - 1];
      now = motion === 'reduce' ? end : Math.min(now + Math.min(performance.now() - last, GAP_MAX_MS), end);
      last = performance.now();
      project(film.take, now);
      html.dataset.playedUs = String(simulatedTime(film.clock, now));
      const [, question, episode] = film.words.filter(([from]) => from <= now).at(-1) ?? film.words[0];
      if (episode !== told) tell(question, episode);
      told = episode;
      if (now < end) request = requestAnimationFrame(tick);
    }

    /** @param {Film} next */
    function play(next) {
      cancelAnimationFrame(request);
      [film, now, last] = [next, 0, performance.now()];
      tick();
    }

    /** Takes the first press out of those that `start.js` keeps for the app. */
    function answer() {
      const [id, ...later] = (html.dataset.early ?? '').trim().split(' ');
      const next = films.find(({ button }) => id && button === id);
      if (!next || film.button || !isEarly()) return;
      Object.assign(html.dataset, { answered: id, early: later.join(' ') });
      delete document.getElementById(id)?.dataset.early;
      play(next);
    }

    play(film);
    answer();
    addEventListener('click', answer);
  }

  /**
   * @param {number[][]} clock pairs of a time of the film and a simulated time
   * @param {number} now
   */
  function simulatedTime(clock, now) {
    const nth = clock.findIndex(([ms]) => ms > now);
    if (nth < 1) return clock[clock.length - 1][1];
    const [[fromMs, fromUs], [toMs, toUs]] = [clock[nth - 1], clock[nth]];
    return Math.floor(fromUs + (toUs - fromUs) * (now - fromMs) / (toMs - fromMs));
  }

  /**
   * Shows the words of a film as `src/stage/episode.rs` does.
   * @param {string | null} question
   * @param {string} markup
   */
  function tell(question, markup) {
    const [heading, episode] = [document.getElementById('heading'), document.querySelector('#stage .episode')];
    const fresh = Object.assign(document.createElement('template'), { innerHTML: markup }).content.children[0];
    const sentences = (/** @type {Element | null} */ list) => [...list?.querySelectorAll('li, .takeaway') ?? []].map(it => it.textContent);
    const known = [heading?.textContent, ...sentences(episode)];
    announce([question, ...sentences(fresh)].filter(text => text && !known.includes(text)).join(' '));
    episode?.replaceChildren(...fresh.childNodes);
    episode?.setAttribute('data-suggests', fresh.getAttribute('data-suggests') ?? '');
    const list = episode?.querySelector('ol');
    list?.scrollTo(0, list.scrollHeight);
    if (!heading || !question || heading.textContent === question) return;
    heading.before(Object.assign(document.createElement('p'), { className: 'slogan', textContent: heading.textContent }));
    heading.textContent = question;
  }

  /**
   * A slide takes its presses from keys, a deck and two buttons. A prepared one shows each of them. Any other shows its
   * first picture or its title, and the number of the press.
   * @param {Tools} tools
   */
  async function answerSlide(tools) {
    const count = Number(query.get('presses') ?? query.get('steps'));
    /** @type {string[]} */
    let pictures = [];
    let press = query.has('step') ? NaN : 0;
    let show = () => {};
    const go = (/** @type {number} */ wanted) => {
      if (!isEarly() || !(wanted >= 0) || Math.min(wanted, count) === press) return false;
      press = Math.min(Math.floor(wanted), count);
      html.dataset.playedPress = String(press);
      show();
      return true;
    };
    const deckCounts = query.get('host') === 'deck';
    addEventListener('message', ({ source, data }) => {
      if (source === window.parent && data?.playground === 1 && data.cmd === 'press' && typeof data.press === 'number') go(data.press);
    });
    addEventListener('keydown', event => {
      const isOnButton = event.key === ' ' && event.target instanceof HTMLButtonElement;
      const by = { PageDown: 1, ArrowRight: 1, ' ': 1, PageUp: -1, ArrowLeft: -1 }[event.key];
      const isPlain = !(event.shiftKey || event.altKey || event.ctrlKey || event.metaKey);
      if (by && isPlain && !isOnButton && !deckCounts && go(press + by)) event.preventDefault();
    });
    // `slide-element.js` then repeats its press, which may have come before anybody listened.
    if (window.name === 'consensus-slide') window.parent.postMessage('consensus-slide:found', '*');

    const prepared = preparedPictures(tools).catch(() => []);
    const words = await tools.ownWords();
    const textContent = [query.get('title'), words['card.loading']].filter(Boolean).join('\n');
    const [first, counter] = [element('div', { className: 'first-picture', textContent }), element('output', {})];
    const button = (/** @type {string} */ sign, /** @type {string} */ name, /** @type {number} */ by) =>
      element('button', { type: 'button', textContent: sign, ariaLabel: words[name], onclick: () => go(press + by) });
    const bar = element('div', { className: 'early-presses' });
    bar.append(counter, ...deckCounts || query.get('controls') === 'none' ? [] : [button('‹', 'button.back', -1), button('›', 'button.step', 1)]);
    if (!isEarly()) return;
    document.getElementById('stage')?.append(first, announcer, ...query.has('step') ? [] : [bar]);
    show = () => {
      if (pictures[press]) first.innerHTML = pictures[press];
      if (press) announce(first.querySelector('[data-says]')?.getAttribute('data-says') ?? '');
      counter.textContent = pictures.length || !press ? '' : `${press} / ${count} …`;
    };
    show();
    // The limit on the length keeps a damaged link from filling the memory.
    const poster = /^#poster=([\w-]{1,20000})$/.exec(location.hash)?.[1];
    if (poster && !query.has('step')) return first.replaceChildren(await tools.decodePoster(poster, textContent));
    pictures = await prepared;
    if (isEarly()) show();
  }

  /**
   * The picture of each press, if the URL is that of a prepared slide and changes nothing but its look.
   * @param {Tools} tools
   * @returns {Promise<string[]>}
   */
  async function preparedPictures({ readJson }) {
    const topic = query.get('topic') ?? '';
    if (!topic || !html.dataset.topics?.split(' ').includes(topic) || location.hash.includes('=')) return [];
    /** @type {{parameters: Record<string, string>, pictures: string[]}} */
    const { parameters, pictures } = await readJson(`early-slide-${topic}-${html.lang}.json`);
    const names = [...query.keys(), ...Object.keys(parameters)].filter(name => !LOOKS.test(name) && !SLIDE_LOOKS.test(name));
    return names.every(name => query.getAll(name).join() === parameters[name]) ? pictures : [];
  }

  /**
   * @param {string} name
   * @param {object} properties
   */
  function element(name, properties) {
    return Object.assign(document.createElement(name), properties);
  }

  /**
   * A failure here is harmless: the page then waits for the app.
   * @param {Tools} tools
   */
  function answerEarly(tools) {
    html.dataset.plays = '';
    const isSlide = 'raft' in html.dataset && !html.matches('.ask') && (query.has('presses') || query.has('steps'));
    // The single file has its app at hand, and an embedded home page opens at its first picture.
    const isOwnHome = html.dataset.page === 'home' && !html.dataset.view && !('single' in html.dataset) && window.parent === window;
    if (isSlide && query.get('ctl') !== '1') answerSlide(tools).catch(() => {});
    else if (isOwnHome && [...query.keys()].every(name => LOOKS.test(name)) && !location.hash.includes('=')) answerHome(tools).catch(() => {});
  }

  Object.assign(window, { answerEarly });
})();
