// The page "Could these logs occur?". It keeps the input in the URL, sends it to the solver's worker
// (`crates/exercise-workers/src/solving.rs`), and shows the response.
/* global loader, ownLogs, shareDialog */
(() => {
  'use strict';

  /**
   * @typedef {{label: string, mark: string, is_mistake: boolean}} Choice
   * @typedef {object} Screen
   * @property {string} [mistake] The input is invalid, and no other field is present.
   * @property {string} heading The question.
   * @property {string} task How to answer an exercise.
   * @property {string} question The question's name in the URL.
   * @property {string} logs An exercise's logs, as one would type them.
   * @property {Choice[]} choices
   * @property {string} picture An SVG element.
   * @property {number} zoom Its pixels per unit.
   * @property {[left: number, step: number]} columns Where its first column begins, and the distance between two.
   * @property {Record<string, string>} short_answers By question.
   * @property {number} terms The length of the history.
   * @property {string[]} spoken What the picture shows, for screen readers.
   * @property {string} word The verdict.
   * @property {boolean} is_bad
   * @property {string} detail
   * @property {[term: string, text: string, colour: string][]} rounds The history.
   * @property {string[]} warnings Assumptions that can reverse an answer.
   * @property {string[]} notes The reasons for the answers.
   * @property {string[]} run_notes Where the run differs from the picture.
   * @property {string | null} run The logs for the sandbox, if they are possible.
   */

  const oneColumn = matchMedia('(width <= 43.75em), (orientation: portrait)');
  const query = new URLSearchParams(location.search);

  /** Safari refuses to change the URL more than ten times a second. */
  const URL_DELAY_MS = 150;

  /** Many servers refuse a URL of more than 8,190 characters. */
  const QUERY_MAX = 7_000;

  /** The room beside an exercise for its checkboxes, as in `exercises.css`. */
  const CHOICES_PX = 56;

  /** @type {number | undefined} The selected line of the history. */
  let round;

  /** @type {number[] | undefined} The answer that is being checked. */
  let given;

  /** @type {Screen | undefined} */
  let shown;
  let isSolving = false;
  let isStale = false;
  let urlTimer = 0;
  let hasChanged = false;

  addEventListener('DOMContentLoaded', async () => {
    // The single file unpacks its page after this event.
    await /** @type {any} */ (window).playground?.parsed;
    if (document.getElementById('exercises') && 'loader' in window) start();
  });

  function start() {
    if (!/^\d{1,9}$/.test(query.get('seed') ?? '')) query.delete('seed');
    for (const name of ['question', 'answer']) {
      if (!['winners', 'safe', 'occur'].includes(query.get(name) ?? '')) query.delete(name);
    }
    setLogs(query.get('logs') ?? field().value);
    // The URL lacks typed logs that are refused or long, and has the others only after a delay.
    const typed = ownLogs.start();
    if (typed !== undefined) {
      field().value = typed;
      query.set('logs', oneLine(typed, '/'));
    }
    field().addEventListener('beforeinput', breakIntoLines);
    field().addEventListener('input', () => {
      ownLogs.type(field().value);
      change({ logs: oneLine(field().value, '/'), question: null });
    });
    onChoice('examples', logs => {
      if (byId('own-logs').querySelector(':checked')) field().value = logs;
      else setLogs(logs);
      ownLogs.end();
      Reflect.set(byId('examples'), 'value', logs);
      change({ logs: oneLine(logs, '/'), question: null });
    });
    for (const button of topics()) button.addEventListener('click', () => chooseQuestion(button.value));
    onClick('hide-answer', hideAnswer);
    onClick('check-logs', checkLogs);
    onClick('practice', () => isAsking() || change({ seed: freshSeed() }));
    // A double click on "Check my answer" must not discard its result.
    onClick('new-logs', ({ detail }) => (given && detail === 2) || change({ seed: freshSeed() }));
    onClick('check-answer', checkAnswer);
    onClick('hand-out', share);
    addEventListener('online', update);
    let width = innerWidth;
    addEventListener('resize', () => {
      // A phone's keyboard changes only the height.
      if (innerWidth !== width || !oneColumn.matches) update();
      width = innerWidth;
    });
    update();
  }

  /** @param {string} id */
  function byId(id) {
    return /** @type {HTMLElement} */ (document.getElementById(id));
  }

  function field() {
    return /** @type {HTMLTextAreaElement} */ (byId('logs'));
  }

  /**
   * @param {string} id
   * @param {(event: MouseEvent) => unknown} action
   */
  function onClick(id, action) {
    byId(id).addEventListener('click', action);
  }

  /**
   * @param {string} id
   * @param {(value: string) => void} action
   */
  function onChoice(id, action) {
    const select = /** @type {HTMLSelectElement} */ (byId(id));
    select.addEventListener('change', () => action(select.value));
  }

  /** Whether the page asks a question, about generated logs or about those in the URL. */
  function isAsking() {
    return query.has('seed') || (query.has('logs') && query.has('question'));
  }

  function topics() {
    return [...byId('topics').querySelectorAll('button')];
  }

  /** @param {string} question */
  function chooseQuestion(question) {
    change(isAsking() ? { seed: query.has('seed') ? freshSeed() : null, question } : { answer: question });
  }

  /** Asks the question on the screen. Logs that have no answer to it can still be asked whether they occur. */
  function hideAnswer() {
    // The page names the mistake beside the field.
    if (field().ariaInvalid === 'true') return field().focus();
    change({ logs: oneLine(field().value, '/'), question: shown?.short_answers[shown.question] ? shown.question : 'occur' });
    byId('figure').focus({ preventScroll: true });
  }

  /** Shows the answers for the logs on the screen. Any that were typed before an exercise are under "Your logs". */
  function checkLogs() {
    if (query.has('seed') && shown?.logs) {
      setLogs(shown.logs);
      ownLogs.end();
    }
    Reflect.set(byId('examples'), 'value', '');
    change({ seed: null, question: null, answer: shown?.question ?? null, logs: oneLine(field().value, '/') });
  }

  function freshSeed() {
    return String(Math.floor(Math.random() * 100_000));
  }

  /**
   * Changes the separator between the logs. A text whose slashes may mean something else stays as it is.
   * @param {string} text
   * @param {string} separator
   */
  function oneLine(text, separator) {
    if ((text.includes('/') && text.includes('\n')) || /\/ +\//.test(text)) return text;
    return text.split(/ *[\n/] */).filter(line => line.trim()).join(separator);
  }

  /** @param {string} text */
  function setLogs(text) {
    field().value = oneLine(text, ' / ');
  }

  /**
   * In a text of several lines, a slash separates no logs. So the first line break gives each server its own line.
   * @param {InputEvent} event
   */
  function breakIntoLines({ inputType, data }) {
    const { value, selectionStart, selectionEnd } = field();
    const isBreak = inputType === 'insertLineBreak' || data?.includes('\n');
    if (!isBreak || value.includes('\n') || !value.includes('/') || selectionEnd - selectionStart === value.length) return;
    const lines = (/** @type {number} */ end) => value.slice(0, end).replace(/ *\/ */g, '\n');
    field().value = lines(value.length);
    field().setSelectionRange(lines(selectionStart).length, lines(selectionEnd).length);
  }

  /**
   * The URL of this screen, with some parameters added.
   * @param {Record<string, string>} added
   */
  function url(added) {
    const parameters = new URLSearchParams({ ...Object.fromEntries(query), ...added });
    if (query.has('seed')) parameters.delete('logs');
    if (isAsking() || query.get('answer') === 'occur') parameters.delete('answer');
    return new URL(`?${String(parameters).replaceAll('%2F', '/')}`, location.href);
  }

  /** @param {Record<string, string | null>} parameters `null` removes one. */
  function change(parameters) {
    for (const [name, value] of Object.entries(parameters)) {
      if (value === null) query.delete(name);
      else query.set(name, value);
    }
    round = given = undefined;
    byId('choices').replaceChildren();
    if (field() === document.activeElement) Reflect.set(byId('examples'), 'value', '');
    hasChanged = true;
    update();
  }

  /**
   * The URL that the browser shows. It leaves out logs that are refused or too long for a link.
   * @param {Screen} screen
   */
  function address(screen) {
    const whole = url({});
    const isRefused = Boolean(screen.mistake) && !('is_unreachable' in screen) && !isAsking();
    if (isRefused || whole.search.length > QUERY_MAX) whole.searchParams.delete('logs');
    return whole;
  }

  /** @param {URL} next */
  function writeUrl(next) {
    if (!hasChanged) return;
    clearTimeout(urlTimer);
    // A sandboxed frame may not change its URL.
    urlTimer = window.setTimeout(() => window.origin !== 'null' && history.replaceState(history.state, '', next), URL_DELAY_MS);
  }

  function checkAnswer() {
    const inputs = [...byId('choices').querySelectorAll('input')];
    // The browser asks for a choice if the question needs one.
    if (!inputs.length || !inputs[0].reportValidity()) return;
    given = inputs.flatMap((input, nth) => input.checked ? [nth] : []);
    update();
  }

  /** Only one request is under way at a time, so fast typing does not pile up work. */
  async function update() {
    isStale = isSolving;
    if (isSolving) return;
    isSolving = true;
    const isPractice = isAsking();
    byId('exercises').toggleAttribute('data-own', !query.has('seed'));
    byId('exercises').dataset.mode = isPractice ? 'practice' : 'check';
    byId('check-logs').ariaPressed = String(!isPractice);
    byId('practice').ariaPressed = String(isPractice);
    field().style.height = '';
    field().style.height = `${field().scrollHeight + 2}px`;
    const screen = await solve(room(isPractice));
    isSolving = false;
    if (isStale) update();
    else show(screen);
  }

  /**
   * @param {{width?: number, height?: number}} size
   * @returns {Promise<Screen>}
   */
  function solve(size) {
    const input = query.has('seed') ? { seed: Number(query.get('seed')) } : { logs: field().value };
    return loader.solve({ ...input, question: isAsking() ? query.get('question') : null, shown: query.get('answer') ?? 'occur', given, round, ...size });
  }

  async function share() {
    const { mistake, picture } = await solve({});
    const parameters = url({}).search.slice(1).split('&').filter(pair => pair && !pair.startsWith('page='));
    const offer = { kind: 'exercise', title: byId('heading').textContent, query: parameters.join('&') };
    // The page names the mistake beside the field.
    if (mistake) return field().focus();
    const size = /viewBox="0 0 (\S+) (\S+)"/.exec(picture)?.slice(1).map(Number) ?? [];
    shareDialog.showPicture(picture, shown?.spoken.join(' ') ?? '');
    shareDialog.open({ offer, picture: [picture, size] });
  }

  /** @param {boolean} isPractice */
  function room(isPractice) {
    const { clientWidth, clientHeight } = byId('figure');
    const choices = isPractice ? CHOICES_PX : 0;
    // In one column, the figure is as high as its picture.
    return { width: clientWidth - choices, height: oneColumn.matches ? 0.36 * innerHeight : clientHeight - choices / 2 };
  }

  /** @param {Screen} screen */
  function show(screen) {
    const main = byId('exercises');
    setText('mistake', screen.mistake ?? '');
    field().ariaInvalid = String(Boolean(screen.mistake) && !('is_unreachable' in screen));
    main.toggleAttribute('data-outdated', Boolean(screen.mistake));
    writeUrl(address(screen));
    showLinks(screen);
    if (!('is_unreachable' in screen)) document.documentElement.dataset.ready = '';
    if (screen.mistake) return;
    main.style.setProperty('--zoom', String(screen.zoom));
    main.style.setProperty('--left', `${screen.zoom * screen.columns[0]}px`);
    main.style.setProperty('--step', `${screen.zoom * screen.columns[1]}px`);
    main.dataset.question = screen.question;
    for (const button of topics()) {
      button.ariaPressed = String(button.value === screen.question);
      Object.assign(button.lastElementChild ?? {}, { textContent: isAsking() ? '' : screen.short_answers[button.value] ?? '–' });
    }
    setText('heading', screen.heading);
    setText('task', screen.task);
    byId('drawing').innerHTML = screen.picture;
    byId('spoken').replaceChildren(...screen.spoken.map(text => element('li', '', text)));
    // New logs come from a button, and nothing else would tell a screen reader of them.
    const isNew = query.has('seed') && shown && (screen.logs !== shown.logs || screen.task !== shown.task);
    if (isNew) {
      setText('announced', [screen.heading, screen.task, ...screen.spoken].join(' '));
      scrollTo(0, 0);
    }
    if (screen.word !== shown?.word || screen.detail !== shown.detail) {
      const parts = screen.word || screen.detail ? [element('b', screen.is_bad ? 'bad' : '', screen.word), ` ${screen.detail}`] : [];
      byId('verdict').replaceChildren(...parts);
    }
    if (String(screen.rounds) !== String(shown?.rounds)) byId('rounds').replaceChildren(...screen.rounds.map(historyLine));
    byId('rounds').querySelectorAll('button').forEach((button, nth) => { button.ariaPressed = String(nth === round); });
    setParagraphs('warnings', screen.warnings);
    setParagraphs('notes', screen.notes);
    setParagraphs('run-notes', screen.run_notes);
    showChoices(screen);
    if (given && !shown?.word) {
      byId('answer').scrollIntoView({ block: 'nearest' });
      // Where the reason is a history, that is not part of the status.
      setText('announced', screen.is_bad ? byId('rounds').innerText : '');
    }
    shown = screen;
  }

  /** @param {Screen} screen */
  function showLinks(screen) {
    const { run, terms: count } = screen;
    byId('slide').hidden = !run || !count;
    const terms = `&panels=ring-logs&stride=term&presses=${count}`;
    const title = new URLSearchParams({ title: byId('play').dataset.title ?? '' });
    const links = { continue: '', play: `${terms}&at=0&controls=steps&${title}`, slide: `${terms}&step=last&make-slide=1` };
    for (const [id, parameters] of Object.entries(links)) {
      const isOffered = run && (id === 'continue' || count > 0);
      Object.assign(byId(id), { role: 'link', ariaDisabled: String(!isOffered) });
      if (isOffered) byId(id).setAttribute('href', `../sandbox/?view=raft${parameters}&${new URLSearchParams({ logs: run })}`);
      else byId(id).removeAttribute('href');
    }
    const search = new URLSearchParams(address(screen).search);
    search.delete('page');
    for (const link of document.querySelectorAll('a.language')) {
      link.setAttribute('href', `${link.getAttribute('href')?.split('?')[0]}?${search}${ownLogs.fragment()}`);
    }
  }

  /**
   * @param {Screen['rounds'][0]} line
   * @param {number} nth
   */
  function historyLine([term, text, colour], nth) {
    const button = element('button', '', element('b', colour, term), ' ', element('span', '', text));
    button.addEventListener('click', () => {
      round = round === nth ? undefined : nth;
      update();
    });
    return element('li', '', button);
  }

  /** @param {Screen} screen */
  function showChoices({ choices, question }) {
    const list = byId('choices');
    if (list.children.length !== choices.length) {
      list.replaceChildren(...choices.map(({ label }) => {
        const type = question === 'winners' ? 'checkbox' : 'radio';
        const input = Object.assign(element('input', ''), { type, name: 'choice', required: type === 'radio' });
        return element('label', '', input, element('span', '', label), ' ', element('small', ''));
      }));
    }
    choices.forEach(({ mark, is_mistake: isMistake }, nth) => {
      const label = list.children[nth];
      label.className = isMistake ? 'bad' : '';
      Object.assign(label.firstElementChild ?? {}, { disabled: Boolean(given) });
      Object.assign(label.lastElementChild ?? {}, { textContent: mark });
    });
    showMainAction();
  }

  /** Once the answer is checked, "New logs" takes the place of "Check my answer", and its focus. The history can then be played. */
  function showMainAction() {
    const check = byId('check-answer');
    const next = byId('new-logs');
    const hadFocus = document.activeElement?.matches('#check-answer, #new-logs.main');
    check.hidden = Boolean(given);
    next.className = `btn practising ${given ? 'main large' : 'plain'}`;
    byId('play').className = given && byId('play').hasAttribute('href') ? 'btn plain' : 'btn main large checking';
    if (hadFocus) (given ? next : check).focus({ preventScroll: true });
  }

  /**
   * Leaves an unchanged text alone, so that a screen reader does not repeat it.
   * @param {string} id
   * @param {string} text
   */
  function setText(id, text) {
    if (byId(id).textContent !== text) byId(id).textContent = text;
  }

  /**
   * @param {string} id
   * @param {string[]} texts
   */
  function setParagraphs(id, texts) {
    if (byId(id).textContent !== texts.join('')) byId(id).replaceChildren(...texts.map(text => element('p', '', text)));
  }

  /**
   * @param {string} tag
   * @param {string} className
   * @param {(Node | string)[]} children
   */
  function element(tag, className, ...children) {
    const created = Object.assign(document.createElement(tag), { className });
    created.append(...children);
    return created;
  }
})();
