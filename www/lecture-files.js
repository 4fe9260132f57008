// The files of a lecture. The shell reads each one once and keeps it, so that its frames need no network.
/* global loader, playground, site */
/* exported lectureFiles */
const lectureFiles = (() => {
  const html = document.documentElement;
  const isSingleFile = 'single' in html.dataset;

  /** @typedef {{ attributes: string[][], body: string }} PageSource */

  let isComplete = false;

  /**
   * @param {string} name
   * @returns {Promise<ArrayBuffer>}
   */
  const bytes = name => loader.readBytes(name);

  const text = async (/** @type {string} */ name) => new TextDecoder().decode(await bytes(name));
  const module = (/** @type {string} */ name) => loader.compilePart(name.replace(/\.wasm$/, ''));

  /**
   * Answers a frame's request (`lecture-frame.js`).
   * @param {string} form
   * @param {string} name
   * @param {MessagePort} port
   */
  async function serve(form, name, port) {
    try {
      // A film only bridges the wait for the app.
      if (isComplete && name.startsWith('early-')) throw new Error(`${name} is not needed`);
      const read = form === 'download' ? site.readFile : form === 'module' ? module : bytes;
      port.postMessage({ file: await read(name) });
    } catch (/** @type {any} */ error) {
      // A frame would reload itself for a file that is gone, and fail in the same way.
      const kind = !error.kind || error.kind === 'gone' ? 'missing' : error.kind;
      port.postMessage({ error: { kind, message: String(error.message) } });
    }
  }

  /**
   * @param {string} page such as `sandbox/`
   * @returns {Promise<PageSource>}
   */
  function readPage(page) {
    return loader.once(`page ${page}`, () => isSingleFile ? unpackPage(page) : downloadPage(page));
  }

  /** @param {Element} element */
  const attributesOf = element => [...element.attributes].map(({ name, value }) => [name, value]);

  /** @param {string} page */
  async function unpackPage(page) {
    const template = site.packedPage(page);
    if (!template) throw new Error(`the file lacks the page ${page}`);
    const attributes = [...attributesOf(template), ['data-single', ''], ['data-build', html.dataset.build ?? '']];
    return { attributes, body: await site.unpack(template) };
  }

  /** @param {string} page */
  async function downloadPage(page) {
    const parse = async (/** @type {string} */ url) => new DOMParser().parseFromString(await loader.readText(url), 'text/html');
    const buildOf = (/** @type {Document} */ parsed) => parsed.documentElement.dataset.build;
    let parsed = await parse(site.ownUrl(page));
    // A cache may have the page of an earlier build. Otherwise the site has been published again, and the shell is too old.
    if (buildOf(parsed) !== html.dataset.build) parsed = await parse(`${site.ownUrl(page)}?${html.dataset.build}`);
    if (buildOf(parsed) && buildOf(parsed) !== html.dataset.build) playground.fail('gone', page);
    if (buildOf(parsed) !== html.dataset.build || !parsed.getElementById('end-of-page')) throw new Error(`${page} is not this site's page`);

    parsed.body.querySelectorAll('script[src], #end-of-page').forEach(element => element.remove());
    const attributes = attributesOf(parsed.documentElement).filter(([name]) => name !== 'data-packed');
    return { attributes, body: parsed.body.innerHTML };
  }

  /** A server's own content security policy may allow only the site's URLs. The frames then need the network. */
  function allowsBlobs() {
    const url = URL.createObjectURL(new Blob([], { type: 'text/javascript' }));
    return import(url).then(() => true, () => false);
  }

  /** @returns {Promise<string>} The styles and scripts of a frame, as markup. */
  function head() {
    return loader.once('head of frames', async () => {
      if (!isSingleFile && !await allowsBlobs()) {
        const url = (/** @type {string} */ name) => `${html.dataset.root}app-${html.dataset.build}/${name}`;
        return `<link rel="stylesheet" href="${url('style.css')}"><script src="${url('start.js')}"><\x2fscript><script src="${url('launch.js')}"><\x2fscript>`;
      }
      const source = (/** @type {string} */ name) => document.querySelector(`[data-source="${name}"]`)?.textContent ?? text(name);
      const [styles, ...scripts] = await Promise.all(['style.css', 'start.js', 'launch.js'].map(source));
      const inline = (/** @type {string} */ tag, /** @type {string} */ code) => `<${tag}>${code}</${tag}>`;
      return inline('style', styles) + scripts.map(code => inline('script', code)).join('');
    });
  }

  /**
   * The `srcdoc` of a slide's frame.
   * @param {string} page
   * @param {Record<string, string | undefined>} data For the `dataset` of its `<html>`.
   */
  async function frameSource(page, data) {
    const [{ attributes, body }, ownHead] = await Promise.all([readPage(page), head()]);
    const root = document.createElement('html');
    for (const [name, value] of attributes) root.setAttribute(name, value);
    // Relative URLs in the frame start from the shell's.
    const all = { ...data, root: html.dataset.root, path: `${site.language()}/${page}` };
    for (const [name, value] of Object.entries(all)) if (value !== undefined) root.dataset[name] = value;
    const startTag = root.outerHTML.slice(0, -'</html>'.length);
    return `<!DOCTYPE html>${startTag}<head>${ownHead}</head><body>${body}<template id="end-of-page"></template></body></html>`;
  }

  /**
   * Downloads all that the lecture can need, and repeats what fails.
   * @param {string[]} pages
   * @param {(() => Promise<unknown>)[]} others
   */
  async function downloadAll(pages, others) {
    if (!isSingleFile && pages.length) {
      const names = document.getElementById('slides')?.dataset.files?.split(' ') ?? [];
      const read = (/** @type {string} */ name) => name.endsWith('.wasm') && window.origin !== 'null' ? module(name) : bytes(name);
      const loads = [head, ...pages.map(page => () => readPage(page)), ...names.map(name => () => read(name))];
      await Promise.all(loads.map(load => loader.insist(load)));
    }
    await Promise.all(others.map(load => loader.insist(load)));
    isComplete = true;
    html.dataset.downloaded = '';
  }

  return { serve, frameSource, downloadAll, isComplete: () => isComplete || isSingleFile };
})();
