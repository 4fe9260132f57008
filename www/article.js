// The controls of the figures in "How Raft works". `film.js` draws them. Without scripts, a figure is its captions and a
// picture of each run.
/* global createProjector, loader, playground */
addEventListener('DOMContentLoaded', async () => {
  'use strict';

  /**
   * @typedef {{stops: number[]}} Take
   * @typedef {(take: Take, time: number) => void} Projector
   * @typedef {[reel: object, takes: Record<string, Take[]>]} Films
   */
  if (!('loader' in window)) return;
  // The single file unpacks its page after this event.
  await playground.parsed;
  const main = document.querySelector('main');
  if (!main?.dataset.films) return;
  const words = main.dataset;

  /** After a longer gap between two animation frames, the film goes on from where it was. */
  const GAP_MAX_MS = 100;

  load(main);
  // A reader who uses a figure is likely to try a lesson or a live run next.
  for (const figure of main.querySelectorAll('figure')) {
    for (const name of ['click', 'input']) figure.addEventListener(name, loader.prefetch);
  }

  /**
   * Without their films, the figures are stills. A press on one, or a connection that returns, tries again.
   * @param {HTMLElement} article
   */
  async function load(article) {
    /** @type {Promise<Films | null>} */
    const films = loader.readJson(article.dataset.films ?? '').catch(() => null);
    const figures = [...article.querySelectorAll('figure')];
    window.ononline = null;
    await Promise.all(figures.map(figure => connect(figure, films)));
    const hasFailed = article.classList.toggle('without-films', !await films);
    if (!hasFailed) return;
    window.ononline = () => load(article);
    for (const figure of figures) figure.onclick = () => load(article);
  }

  /** @param {Element} caption @param {string} verdict */
  function setVerdict(caption, verdict) {
    caption.querySelector('i')?.remove();
    caption.prepend(Object.assign(document.createElement('i'), { textContent: `${verdict} ` }));
  }

  /**
   * @param {HTMLElement} figure
   * @param {Promise<Films | null>} films
   */
  async function connect(figure, films) {
    // A press that comes before the films is repeated once they are there.
    /** @type {HTMLElement | null} */
    let early = null;
    figure.onclick = ({ target }) => { early = target instanceof Element ? target.closest('button') : null; };
    const loaded = await films;
    figure.onclick = null;
    if (!loaded) return;
    const [picture] = figure.querySelectorAll('svg');
    control(figure, loaded[1][figure.dataset.film ?? ''], createProjector(picture, loaded[0]));
    /** @type {HTMLElement | null} */ (early)?.click();
  }

  /**
   * @param {HTMLElement} figure
   * @param {Take[]} takes one for each branch
   * @param {Projector} project
   */
  function control(figure, takes, project) {
    const all = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...figure.querySelectorAll(selector)]);
    const [[screen], [back], [forward], [status]] = ['.film-picture', '.back', '.forward', '[role=status]'].map(all);
    const [shared, branches, choices] = ['.captions > ol > li', '.branch', '.film-choices button'].map(all);
    const [slider] = figure.querySelectorAll('input');
    const captions = branches.map(branch => [...shared, ...branch.querySelectorAll('li')]);
    let [run, now, goal, request, shown] = [0, 0, 0, 0, ''];
    const stops = () => takes[run].stops;
    const fork = () => choices.length ? stops()[shared.length - 1] : -1;
    const following = () => stops().find(stop => stop > now);
    const choiceAt = (/** @type {Element | null} */ server) =>
      choices.find(choice => choice.textContent === server?.querySelector('.letter')?.textContent);

    function show() {
      project(takes[run], now);
      Object.assign(slider, { max: stops().at(-1), value: now });
      const step = stops().findIndex(stop => stop >= now);
      const [rests, asks] = [stops()[step] === now, now === fork() && goal <= now];
      const state = [run, step, rests, asks].join();
      if (state !== shown) showWords(step, rests, asks);
      shown = state;
    }

    /**
     * @param {number} step the stop at which the film rests, or to which it plays
     * @param {boolean} rests
     * @param {boolean} asks
     */
    function showWords(step, rests, asks) {
      const [caption, coming] = [captions[run][step], rests ? captions[run][step + 1] : undefined];
      for (const line of all('li')) line.classList.toggle('current', line === caption);
      branches.forEach((branch, nth) => branch.classList.toggle('current', nth === run));
      const movesFocus = asks !== figure.classList.contains('asks') && document.activeElement?.matches('button') && figure.contains(document.activeElement);
      figure.classList.toggle('between', !rests);
      figure.classList.toggle('asks', asks);
      if (movesFocus) (asks ? choices[0] : forward).focus({ preventScroll: true });
      for (const server of all('.film-picture .server')) server.classList.toggle('offered', asks && Boolean(choiceAt(server)));
      const atEnd = takes.length > 1 ? words.another : words.replay;
      forward.textContent = (!rests ? words.skip : coming ? coming.dataset.button ?? words.next : atEnd) ?? '';
      forward.classList.toggle('leads-on', Boolean(coming));
      forward.classList.toggle('harms', coming?.dataset.harms !== undefined);
      if (rests) screen.setAttribute('aria-label', caption.dataset.picture ?? '');
      back.setAttribute('aria-disabled', String(now === 0));
      slider.setAttribute('aria-valuetext', caption.querySelector('b')?.textContent ?? '');
    }

    /** @param {number} time */
    function jump(time) {
      cancelAnimationFrame(request);
      now = goal = time;
      show();
    }

    /** Jumps to a stop, and tells a screen reader what happened. @param {number} time */
    function arrive(time) {
      jump(time);
      status.textContent = all('li.current')[0].textContent;
    }

    function playOn() {
      goal = following() ?? now;
      if (playground.reducesMotion()) return arrive(goal);
      let last = performance.now();
      (function tick() {
        const clock = performance.now();
        // A film never stands on its stop once it has begun, not even for the first frame.
        now += Math.max(Math.min(clock - last, GAP_MAX_MS), 1);
        last = clock;
        if (now >= goal) return arrive(goal);
        show();
        request = requestAnimationFrame(tick);
      })();
    }

    /** @param {HTMLElement} choice @param {number} nth */
    function choose(choice, nth) {
      const { verdict } = choice.dataset;
      if (verdict) {
        setVerdict(captions[0][shared.length], verdict);
      } else {
        run = nth;
        choice.classList.add('tried');
      }
      now = fork();
      playOn();
    }

    // A verdict can add a row to its caption, so an invisible copy reserves the room.
    for (const choice of figure.querySelectorAll('[data-verdict]')) {
      const spacer = Object.assign(document.createElement('div'), { className: 'spacer', innerHTML: captions[0][shared.length].innerHTML });
      setVerdict(spacer, choice.getAttribute('data-verdict') ?? '');
      figure.querySelector('.captions')?.append(spacer);
    }

    forward.onclick = () => {
      if (now < goal) arrive(goal);
      else if (following()) playOn();
      else arrive(takes.length > 1 ? fork() : 0);
    };
    back.onclick = () => arrive(stops().filter(stop => stop < now).at(-1) ?? 0);
    slider.oninput = () => jump(slider.valueAsNumber);
    // One millisecond would be no step at all.
    slider.onkeydown = event => {
      const direction = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
      if (!direction) return;
      event.preventDefault();
      if (direction < 0) back.click();
      else arrive(following() ?? now);
    };
    choices.forEach((choice, nth) => { choice.onclick = () => choose(choice, nth); });
    screen.onclick = ({ target }) => {
      if (figure.classList.contains('asks') && target instanceof Element) choiceAt(target.closest('.server'))?.click();
    };
    let starts = 'starts' in figure.dataset;
    new IntersectionObserver(entries => {
      const seen = entries[entries.length - 1];
      if (!seen.isIntersecting && now < goal) jump(goal);
      if (seen.intersectionRatio < 0.8 || !starts) return;
      starts = false;
      if (goal === 0 && !playground.reducesMotion()) playOn();
    }, { threshold: [0, 0.85] }).observe(screen);
    show();
  }
});
