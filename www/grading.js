// Grades homework on the homework page. It passes the chosen files to web workers that run
// `crates/exercise-workers/src/grader.rs`, and shows their results. The wasm module loads when files are chosen.
/* global loader */
(() => {
  'use strict';

  /**
   * @typedef {[path: string, file?: File]} Entry A file, or a folder.
   * @typedef {(name: string, value: unknown) => Promise<any>} Grader Sends a request to one worker.
   * @typedef {{result: 'passes' | 'missing'}} Mark
   * @typedef {{result: 'fails', reason: string, run: string, fits_link: boolean}} Failure
   * @typedef {{name: string, passed: number, cells: (Mark | Failure)[], reason: string}} Row
   * @typedef {{functions: string[], rows: Row[]}} Table
   */

  const WORKERS_MAX = 8;
  const folder = /** @type {HTMLScriptElement} */ (document.currentScript).src;

  /** Ends the workers of the latest class, when it is finished or replaced by another. */
  let latest = new AbortController();

  /** @type {Record<string, string>} */
  let words = {};

  /**
   * The latest class, which is graded again when the lecturer ticks other tasks.
   * @type {Entry[] | Promise<Entry[]> | undefined}
   */
  let chosen;

  /** The verdict on each source that has been tested. */
  const verdictOf = new Map();

  addEventListener('change', ({ target }) => {
    if (target instanceof Element && target.closest('.functions') && chosen) grade(chosen);
    if (!(target instanceof HTMLInputElement) || !target.closest('#class-drop') || !target.files?.length) return;
    grade([...target.files].map(file => [file.webkitRelativePath || file.name, file]));
    target.value = ''; // so that the same file can be chosen again
  });
  addEventListener('dragover', event => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
  });
  addEventListener('drop', event => {
    const items = [...event.dataTransfer?.items ?? []].filter(item => item.kind === 'file');
    if (!items.length) return;
    event.preventDefault();
    byId('class-drop').scrollIntoView({ block: 'nearest' });
    grade(Promise.all(items.map(listDropped)).then(lists => lists.flat()));
  });

  /**
   * @param {DataTransferItem} item
   * @returns {Promise<Entry[]>}
   */
  async function listDropped(item) {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory) return list(entry);
    return file ? [[file.name, file]] : [];
  }

  /**
   * @param {FileSystemEntry} entry
   * @returns {Promise<Entry[]>}
   */
  async function list(entry) {
    if (entry.isFile) {
      const file = /** @type {FileSystemFileEntry} */ (entry);
      return [[entry.fullPath, await new Promise((resolve, reject) => file.file(resolve, reject))]];
    }
    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    /** @type {Entry[][]} */
    const lists = [[[entry.fullPath]]];
    // Browsers return the contents of a folder in batches.
    for (;;) {
      /** @type {FileSystemEntry[]} */
      const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
      if (!batch.length) return lists.flat();
      lists.push((await Promise.all(batch.map(list))).flat());
    }
  }

  /** @param {Entry[] | Promise<Entry[]>} entries */
  async function grade(entries) {
    const isNewClass = entries !== chosen;
    chosen = entries;
    latest.abort();
    const current = latest = new AbortController();
    const { signal } = current;
    words = JSON.parse(byId('grading-words').textContent ?? '');
    byId('grades').hidden = true;
    const tasks = [...document.querySelectorAll('.functions :checked')].map(box => box.getAttribute('value'));
    if (!tasks.length) return showStatus(text('no-tasks'), 'failed');
    showStatus(text('reading'), 'busy');
    try {
      const [program, files] = await Promise.all([load(), entries]);
      signal.throwIfAborted();
      const grader = startGrader(program, signal);
      const { sources, refusal } = await grader('read', [tasks, files]);
      if (refusal) return showStatus(refusal, 'failed');
      const count = Math.min(sources.length, navigator.hardwareConcurrency || 2, WORKERS_MAX);
      const graders = Array.from({ length: count }, (_, nth) => nth ? startGrader(program, signal) : grader);
      const verdicts = await judgeAll(sources, graders);
      const { table, csv, summary } = await grader('table', JSON.stringify(verdicts));
      showTable(table, csv);
      if (isNewClass) byId('grades').scrollIntoView({ block: 'nearest' });
      showStatus(summary, 'done');
    } catch (error) {
      if (!signal.aborted) showStatus(text('failed', { error: String(error) }), 'failed');
    } finally {
      current.abort();
    }
  }

  /**
   * @param {string[]} sources
   * @param {Grader[]} graders
   */
  async function judgeAll(sources, graders) {
    const verdicts = new Array(sources.length);
    const queue = sources.entries();
    let done = 0;
    showStatus(text('testing'), 'busy', done, sources.length);
    await Promise.all(graders.map(async grader => {
      for (const [nth, source] of queue) {
        verdicts[nth] = verdictOf.get(source) ?? await grader('judge', source);
        verdictOf.set(source, verdicts[nth]);
        showStatus(text('testing'), 'busy', ++done, sources.length);
      }
    }));
    return verdicts;
  }

  /** Downloads the wasm module and the script of a worker. */
  async function load() {
    const downloads = ['grader.js', 'boot.js'].map(async name => {
      const response = await fetch(new URL(name, folder));
      if (!response.ok) throw new Error(`${name}: ${response.status}`);
      return response.arrayBuffer();
    });
    const [module, ...scripts] = await Promise.all([loader.compilePart('grader_bg'), ...downloads]);
    return { module, script: new Blob(scripts, { type: 'text/javascript' }) };
  }

  /**
   * Starts a worker as `boot.js` expects. It accepts one request at a time.
   * @param {{module: WebAssembly.Module, script: Blob}} program
   * @param {AbortSignal} signal
   * @returns {Grader}
   */
  function startGrader({ module, script }, signal) {
    const url = URL.createObjectURL(script);
    const worker = new Worker(url);
    const { port1, port2 } = new MessageChannel();
    const failure = new Promise((_, reject) => {
      worker.onerror = event => reject(new Error(event.message));
      worker.onmessage = ({ data }) => {
        if (data.failed) reject(new Error(data.failed));
        if (data.runs) worker.postMessage({ port: port2, inputs: [JSON.stringify(words)] }, [port2]);
      };
    });
    signal.addEventListener('abort', () => {
      port1.close();
      port1.onmessage = null;
      worker.terminate();
      URL.revokeObjectURL(url);
    });
    worker.postMessage({ module });
    return (name, value) => Promise.race([failure, new Promise(resolve => {
      port1.onmessage = ({ data }) => resolve(JSON.parse(data));
      port1.postMessage([name, value]);
    })]);
  }

  /**
   * @param {string} message
   * @param {'busy' | 'done' | 'failed'} state
   * @param {number} [done] The progress, if it is known.
   * @param {number} [total]
   */
  function showStatus(message, state, done = 0, total = 0) {
    byId('class-drop').dataset.state = state;
    // Screen readers announce every change, so the counter is outside this element.
    const status = byId('grading-status');
    if (status.textContent !== message) status.textContent = message;
    const bar = element('progress', { ariaLabel: message, ...total && { max: total, value: done } });
    byId('grading-progress').replaceChildren(...state === 'busy' ? [bar, total ? `${done} / ${total}` : ''] : []);
  }

  /**
   * @param {Table} table
   * @param {string} csv
   */
  function showTable({ functions, rows }, csv) {
    const head = element('tr', {},
      element('th', { scope: 'col', className: 'name' }, text('student')),
      element('th', { scope: 'col', className: 'score' }, text('passed')),
      ...functions.map(name =>
        element('th', { scope: 'col', className: 'mark', translate: false }, element('span', {}, name))),
      element('th', { scope: 'col', className: 'reason' }, text('reason')));
    const body = rows.map(({ name, passed, cells, reason }) => element('tr', {},
      element('th', { scope: 'row', className: 'name', translate: false }, name),
      element('td', { className: 'score' }, element('b', {}, text('score', { passed: `${passed}`, of: `${cells.length}` }))),
      ...cells.map(cell => element('td', { className: 'mark' }, mark(cell))),
      element('td', { className: 'reason' }, ...withCode(reason))));
    byId('grades-table').replaceChildren(element('thead', {}, head), element('tbody', {}, ...body));
    const download = /** @type {HTMLAnchorElement} */ (byId('grades-csv'));
    URL.revokeObjectURL(download.href);
    download.href = URL.createObjectURL(new Blob([csv], { type: 'text/csv' }));
    byId('grades').hidden = false;
  }

  /**
   * Error messages mark code with backticks.
   * @param {string} message
   */
  function withCode(message) {
    return message.split(/`([^`]+)`/).map((part, nth) => nth % 2 ? element('code', {}, part) : part);
  }

  /** @param {Mark | Failure} cell */
  function mark(cell) {
    if (cell.result !== 'fails') {
      const label = text(cell.result);
      return element('span', { role: 'img', ariaLabel: label, title: label }, cell.result === 'passes' ? '✓' : '–');
    }
    const label = text(cell.fits_link ? 'open-run' : 'save-run', { reason: cell.reason });
    const link = cell.fits_link
      ? { href: `../sandbox/?cause=1&s=${cell.run}`, target: '_blank' }
      : { href: `data:text/plain,${cell.run}`, download: 'run.txt' };
    return element('a', { ...link, ariaLabel: label, title: label }, '✕');
  }

  /**
   * @param {string} name
   * @param {object} properties
   * @param {(Node | string)[]} children
   */
  function element(name, properties, ...children) {
    const result = Object.assign(document.createElement(name), properties);
    result.append(...children);
    return result;
  }

  /**
   * @param {string} key
   * @param {Record<string, string>} values
   */
  function text(key, values = {}) {
    return words[`grading.${key}`].replace(/\{(\w+)\}/g, (_, name) => values[name]);
  }

  /** @param {string} id */
  function byId(id) {
    return /** @type {HTMLElement} */ (document.getElementById(id));
  }
})();
