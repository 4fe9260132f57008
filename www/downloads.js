// Makes a stalled download fail, so that `launch.js` tries again or says so. A browser would wait for minutes.
//
// On a slow connection, one file may have to wait for the others. So downloads have stalled only when none of them
// gets a byte.
/* exported downloads */
const downloads = (() => {
  const STALL_MS = 15_000;

  /** About what a slow connection carries while the next request is on its way. */
  const LAST_BYTES = 40_000;

  /** @type {Set<(reason: Error) => void>} For each running download, the function that ends it. */
  const running = new Set();

  /** @type {Set<string>} The browser's cache may make a new request for these URLs wait for the failed one. */
  const failedUrls = new Set();

  let stalls = 0;

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** @type {(url: string) => void} */
  let onNearlyDone = () => {};

  function restartTimer() {
    clearTimeout(timer);
    if (running.size > 0) timer = setTimeout(giveUp, STALL_MS);
  }

  function giveUp() {
    stalls++;
    // A broken connection gives a TypeError too.
    for (const end of running) end(new TypeError('the download has stalled'));
  }

  /**
   * Fails if the downloads stall before this one is done. Its own progress need not be visible, as with `import()`.
   * @template T
   * @param {Promise<T>} download
   * @returns {Promise<T>}
   */
  function watch(download) {
    return new Promise((resolve, reject) => {
      const end = (/** @type {Error} */ reason) => {
        running.delete(end);
        reject(reason);
      };
      running.add(end);
      restartTimer();
      download.then(resolve, reject).finally(() => running.delete(end) && restartTimer());
    });
  }

  /**
   * Like `fetch`, but the request or its body fails in a stall.
   * @param {string} url
   * @param {boolean} skipsCache
   */
  function get(url, skipsCache) {
    const controller = new AbortController();
    const cache = skipsCache || failedUrls.has(url) ? 'reload' : 'default';
    const response = fetch(url, { cache, signal: controller.signal });
    // Only a copy is read here, because browsers cache compiled wasm only for the original response.
    watch(response.then(original => follow(url, original.clone()))).catch(reason => {
      failedUrls.add(url);
      controller.abort(reason);
    });
    return response;
  }

  /**
   * @param {string} url
   * @param {Response} response
   */
  function follow(url, response) {
    let bytesLeft = Number(response.headers.get('content-length') ?? Infinity);
    const write = (/** @type {Uint8Array} */ chunk) => {
      restartTimer();
      bytesLeft -= chunk.length;
      if (response.ok && bytesLeft < LAST_BYTES) onNearlyDone(url);
    };
    return response.body?.pipeTo(new WritableStream({ write }));
  }

  /**
   * A download that should follow this one is requested now, so that the connection is never idle. It never settles
   * if the server gives no length.
   * @param {string} name
   * @returns {Promise<void>}
   */
  function nearlyDone(name) {
    return new Promise(resolve => { onNearlyDone = url => { if (url.includes(name)) resolve(); }; });
  }

  return { get, watch, nearlyDone, stalls: () => stalls };
})();
