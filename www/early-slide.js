// Steps through a slide until the app has loaded, and for good if it cannot load. A prepared slide shows the recorded
// picture of each press. Any other shows its poster or its title, and the number of the press.
/* global BUILD, early, earlyDeck, lectureFrame, loader, playground, site */
/* exported earlySlide */
const earlySlide = (() => {
  const html = document.documentElement;
  const { query, element } = early;
  const { slide } = playground;
  const hasSteps = slide.kind === 'steps';
  const count = slide.presses ?? 0;
  const opening = storedPress() ?? (slide.press === 'last' ? count : 0);

  const picture = element('div', { className: 'first-picture', tabIndex: -1 });
  const counter = element('output', {});
  const bar = element('div', { className: 'early-presses', id: 'early-presses' });

  /** @type {{svg: string, lines: string[], said: string}[]} */
  let recorded = [];
  /** @type {Promise<void> | undefined} Absent again after a failure. */
  let loading;
  /** @type {number | undefined} Absent until it has changed. */
  let press;
  let said = '';
  let isStopped = false;
  /** @type {(() => void) | undefined} Present once the app has failed to load. */
  let retryApp;

  /** The key under which the app has stored the session that it will resume (`src/browser/session_state.rs`). */
  function sessionKey() {
    if (query.has('id')) return `playground ${query.get('id')} ${location.href}`;
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    const isReturn = ['reload', 'back_forward'].includes(navigation?.type);
    if (!isReturn || !hasSteps || slide.counter !== 'own' || playground.hasSharedRun(location.hash)) return undefined;
    return Object.keys(sessionStorage).find(key => key.startsWith(`playground.place ${location.pathname}${location.search} `));
  }

  function storedPress() {
    try {
      const session = JSON.parse(sessionStorage.getItem(sessionKey() ?? '') ?? '');
      return Number.isInteger(session.press) && session.press >= 0 ? Math.min(session.press, count) : undefined;
    } catch {
      return undefined;
    }
  }

  /** @param {Promise<void>} mayDownload */
  async function start(mayDownload) {
    if (hasSteps) {
      addEventListener('message', ({ source, data }) => {
        const isPress = data?.playground === 1 && data.cmd === 'press' && typeof data.press === 'number';
        if (source === window.parent && isPress && data.press >= 0) go(Math.min(Math.floor(data.press), count));
      });
      // `slide-element.js` then repeats its press, which may have come before anybody listened.
      if (window.name === 'consensus-slide') window.parent.postMessage('consensus-slide:found', '*');
      loading = mayDownload.then(loadFilm);
    }
    const words = await loader.ownWords();
    if (!early.offer({ answer, stop })) return;
    addBar(words);
    if (hasSteps) addPicture(words);
    playground.atEnd(() => setTimeout(early.answerQueue));
    early.answerQueue();
  }

  /** @param {Record<string, string>} words */
  function addBar(words) {
    const hint = element('p', { className: 'focus-hint', textContent: words['slide.click'], hidden: true });
    const updateHint = () => setTimeout(() => { hint.hidden = !earlyDeck.lacksClicker(); }, 200);
    for (const name of ['focus', 'blur', 'message']) addEventListener(name, updateHint);
    updateHint();
    bar.append(hint, counter);
    if (hasSteps && early.takesClicker() && query.get('controls') !== 'none') {
      bar.append(
        element('button', { type: 'button', id: 'step-back', textContent: '‹', ariaLabel: words['button.back'] }),
        element('button', { type: 'button', id: 'step-forward', textContent: '›', ariaLabel: words['button.step'] }));
    }
    document.querySelector(slide.kind === 'question' ? 'body' : '#stage')?.append(bar);
  }

  /** @param {Record<string, string>} words */
  function addPicture(words) {
    const title = query.get('title') ?? '';
    if (title) document.title = title;
    picture.append(title, element('p', { className: 'live', textContent: words['card.loading'] }));
    document.getElementById('stage')?.append(picture);
    show();
    // The limit on the length keeps a damaged link from filling the memory.
    const poster = /^#poster=([\w-]{1,20000})$/.exec(location.hash)?.[1] ?? html.dataset.poster;
    if (!poster || (press ?? opening) > 0) return;
    const alt = `${title}\n${words['card.loading']}`;
    loader.decodePoster(poster, alt).then(image => recorded.length || picture.replaceChildren(image), () => {});
  }

  /** Loads the picture of each press, if the URL is that of a prepared slide. */
  async function loadFilm() {
    const topic = query.get('topic') ?? '';
    if (!BUILD.topics.includes(topic) || 'single' in html.dataset || playground.hasSharedRun(location.hash)) return;
    try {
      const { parameters, presses } = await loader.readJson(`early-slide-${topic}-${site.language()}.json`);
      await playground.parsed;
      if (isStopped || !Object.entries(parameters).every(([name, value]) => hasValue(name, value))) return;
      recorded = presses;
      document.title = recorded[0].lines[0];
      show();
      lectureFrame.tell('film');
    } catch {
      loading = undefined;
    }
  }

  /**
   * Whether the URL has this value of a prepared slide.
   * @param {string} name
   * @param {string | null} value
   */
  function hasValue(name, value) {
    return name === 's' ? runOf(query.get(name) ?? '') === runOf(value ?? '') : query.get(name) === value;
  }

  /**
   * The bytes of a share string without the engine at their beginning and the checksum at their end.
   * @param {string} share
   */
  function runOf(share) {
    return atob(share.slice('v4'.length).replaceAll('-', '+').replaceAll('_', '/')).slice(1, -2);
  }

  /** @param {EarlyInput} input */
  function answer({ direction, key }) {
    const hasFailed = Boolean(retryApp || html.dataset.failed);
    // Without the app, such an input would hold up the clicker for good.
    if (!direction) return hasFailed;
    const leavesQuestion = direction < 0 && html.dataset.step === 'question';
    if (slide.kind === 'question' && !hasFailed && !leavesQuestion) return false;
    const wanted = (press ?? opening) + direction;
    if (hasSteps && !html.dataset.failed && wanted >= 0 && wanted <= count) go(wanted);
    else if (key) earlyDeck.turn(direction);
    return true;
  }

  /** @param {number} wanted */
  function go(wanted) {
    if (isStopped || wanted === (press ?? opening)) return;
    press = wanted;
    loading ??= loadFilm();
    retryApp?.();
    show();
  }

  function show() {
    const shown = recorded[press ?? opening];
    if (!retryApp) counter.textContent = shown || !press ? '' : `${press} / ${count} …`;
    if (!shown) return;
    picture.innerHTML = shown.svg;
    // On an upright phone, these replace the tiny words of the picture, whose name has them too.
    const words = element('div', { className: 'words', ariaHidden: 'true' });
    words.append(...shown.lines.map(textContent => element('p', { textContent })));
    picture.prepend(words);
    if (press === undefined || said === shown.said) return;
    said = shown.said;
    early.announce(said);
  }

  function stop() {
    isStopped = true;
    return { press, said };
  }

  /**
   * Call this when the app has failed to load. Returns whether the slide goes on without it.
   * @param {() => void} retry is called at each further press
   */
  async function carryOn(retry) {
    if (!hasSteps) return false;
    await (loading ??= loadFilm());
    if (!recorded.length) return false;
    if (!retryApp) counter.textContent = (await loader.ownWords())['card.recorded'];
    bar.classList.add('without-app');
    retryApp = retry;
    early.answerQueue();
    return true;
  }

  return { start, carryOn };
})();
