// Decides where the site is, for every link and all code that a visitor copies. The build puts this file before
// `start.js`, and `src/browser/site.rs` has its bindings.
//
// The site's public address is the one at which it is open, or else the one that it was built for. A file and a
// loopback address are not public. Without a public address, links work only on this computer, and code names files
// beside the deck.
/* global loader */
/* exported site */
var site = (() => {
  'use strict';
  const html = document.documentElement;
  const isSingleFile = 'single' in html.dataset;
  const SINGLE_FILE = 'playground.html';
  const SCRIPT = 'embed.js';

  /** The frame of a lecture's slide has no URL, and stands for the same copy of the site as its shell. */
  const isInLecture = 'inLecture' in html.dataset;
  const here = isInLecture ? document.baseURI : location.href;

  // A page on the disk cannot fetch itself, so the single file remembers its parts before `start.js` changes them.
  const originalRoot = html.cloneNode();
  /** @type {Node[][]} */
  let originalParts = [];
  addEventListener('DOMContentLoaded', () => {
    // Firefox also sends this event when a script in the head has left the page.
    if (isSingleFile && document.body) originalParts = [document.head, document.body].map(part => [part.cloneNode(), ...part.childNodes]);
  });

  /** @param {string} url */
  function isPublic(url) {
    const { protocol, hostname } = new URL(url);
    const loopback = /^((.+\.)?localhost(\.localdomain)?\.?|127(\.\d+){3}|0\.0\.0\.0|\[::(1|ffff:7f\w\w:\w+)?\])$/;
    return protocol.startsWith('http') && !loopback.test(hostname);
  }

  const ownRoot = () => new URL(html.dataset.root ?? '', here).href;

  /** The public address of the folder version, if there is one. */
  function publicRoot() {
    return [isSingleFile ? '' : ownRoot(), html.dataset.site?.concat('/')].find(root => root && isPublic(root));
  }

  /**
   * The path from the site's root, such as `en/sandbox/`.
   * @param {string} [page] A page in the current language, such as `sandbox/`. The default is the current page.
   */
  function pathOf(page) {
    const opened = () => location.pathname.slice(new URL(ownRoot()).pathname.length).replace(/\/?(index\.html)?$/, '/');
    // A file viewer's `blob:` URL has no root, so the single file must not get as far as `opened`.
    const current = html.dataset.path ?? html.dataset.choose?.concat('/') ?? opened();
    return page === undefined ? current : `${current.split('/')[0]}/${page}`;
  }

  /** The page's language. A browser that translates the page changes its `lang`. */
  const language = () => pathOf().split('/')[0];

  /**
   * The URL of a page in the copy of the site that is open.
   * @param {string} [page]
   */
  function ownUrl(page) {
    return (isSingleFile ? `${here.split(/[?#]/)[0]}?page=` : ownRoot()) + pathOf(page);
  }

  /**
   * The URL of a page for other people. Without a public address, it works only on this computer.
   * @param {string} [page]
   */
  function link(page) {
    const root = publicRoot();
    return root && !isPublic(here) ? root + pathOf(page) : ownUrl(page);
  }

  const hasPublicAddress = () => isPublic(here) || Boolean(publicRoot());

  /** A local copy of a published site can make code for either of the two. */
  const isLocalCopy = () => hasPublicAddress() && !isPublic(here);

  function singleFileName() {
    const name = isSingleFile && /[^/]+\.html?$/i.exec(new URL(here).pathname)?.[0];
    // Browsers leave a `%` as it is if it begins no escape.
    return name ? decodeURIComponent(name.replace(/%(?![\da-f]{2})/gi, '%25')) : SINGLE_FILE;
  }

  /**
   * The URLs for code that embeds a page, and the files that must then be beside the deck.
   * @param {string | undefined} page
   * @param {boolean} hasScript Whether the code loads `embed.js`.
   * @param {boolean} isOffline Whether to ignore the public address.
   * @param {string} folder The URL under which the deck finds its files.
   */
  function embedding(page, hasScript, isOffline, folder) {
    const [root, scripts] = [publicRoot(), hasScript ? [SCRIPT] : []];
    if (isOffline || !hasPublicAddress()) {
      const name = singleFileName();
      return { page: `${folder}${encodeURIComponent(name)}?page=${pathOf(page)}`, script: folder + SCRIPT, files: [name, ...scripts] };
    }
    if (root) return { page: root + pathOf(page), script: root + SCRIPT, files: [] };
    // A single file on a web server may have no script beside it.
    return { page: link(page), script: folder + SCRIPT, files: scripts };
  }

  /** The contents of every download for a deck, so that one download serves all of its slides. */
  const deckFiles = () => [singleFileName(), SCRIPT];

  /**
   * The text of a file in the site's root. The default is the single file.
   * @param {string} [name]
   * @returns {Promise<string>}
   */
  async function readFile(name = singleFileName()) {
    if (isInLecture) return loader.askLecture('download', name);
    if (isSingleFile) return name === singleFileName() ? ownSource() : unpack(document.getElementById(name));
    const response = await fetch(ownRoot() + name);
    if (!response.ok) throw new Error(`${name}: ${response.status}`);
    return response.text();
  }

  /**
   * The text that the single file has packed into a template.
   * @param {Element | null} template
   */
  function unpack(template) {
    const packed = atob(/** @type {HTMLTemplateElement} */ (template).content.textContent);
    const bytes = Uint8Array.from(packed, letter => letter.charCodeAt(0));
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  }

  /**
   * The template in which the single file has a page of the current language.
   * @param {string} page
   */
  function packedPage(page) {
    return document.querySelector(`template[data-path="${CSS.escape(pathOf(page))}"]`);
  }

  function ownSource() {
    const root = /** @type {Element} */ (originalRoot.cloneNode());
    for (const [part, ...children] of originalParts) {
      /** @type {Element} */ (root.appendChild(part.cloneNode())).append(...children.map(child => child.cloneNode(true)));
    }
    return `<!DOCTYPE html>\n${root.outerHTML}\n`;
  }

  /**
   * A URL for a text file that the single file contains.
   * @param {string} name
   */
  async function embeddedUrl(name) {
    return URL.createObjectURL(new Blob([await readFile(name)], { type: 'text/plain; charset=utf-8' }));
  }

  return Object.freeze({ pathOf, language, ownUrl, link, hasPublicAddress, isLocalCopy, embedding, deckFiles, readFile, unpack, packedPage, embeddedUrl });
})();
