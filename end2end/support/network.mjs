// Networks and servers that are worse than the test server.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** @type {Record<string, string>} */
const TYPES = {
  '.html': 'text/html', '.js': 'text/javascript', '.json': 'application/json', '.css': 'text/css',
  '.wasm': 'application/wasm', '.svg': 'image/svg+xml',
};

/**
 * Holds back every wasm file, or only these. Returns the function that lets them through.
 * @param {import('@playwright/test').Page} page
 */
export async function holdWasm(page, files = /\.wasm/) {
  let release = () => {};
  const released = new Promise(resolve => { release = () => resolve(null); });
  await page.route(files, async route => {
    await released;
    await route.continue();
  });
  return release;
}

/**
 * Serves a folder. Like GitHub Pages, it compresses only the types that it knows, and lets files be cached for ten
 * minutes.
 * @param {string} folder
 * @param {boolean} compresses
 * @param {(path: string) => boolean} stalls Whether to send only half of this response, and then nothing.
 */
export async function serveFolder(folder, compresses, stalls = () => false) {
  /** @type {Map<string, Buffer>} */
  const bodies = new Map();
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '', 'http://site').pathname.replace(/\/$/, '/index.html');
    const type = TYPES[extname(path)];
    const isCompressed = compresses && type;
    try {
      const content = readFileSync(join(folder, path));
      if (!bodies.has(path)) bodies.set(path, isCompressed ? gzipSync(content) : content);
      if (isCompressed) response.setHeader('content-encoding', 'gzip');
      response.setHeader('content-length', bodies.get(path)?.length ?? 0);
      response.writeHead(200, { 'content-type': type ?? 'application/octet-stream', 'cache-control': 'max-age=600' });
      if (stalls(path)) response.write(content.subarray(0, content.length / 2));
      else response.end(bodies.get(path));
    } catch {
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close().closeAllConnections() };
}
