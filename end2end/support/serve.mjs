// Serves the repository for the programs that are not tests.
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { PORT, SITE } from './addresses.mjs';

/** Starts the server, and returns a function that stops it. */
export async function serve() {
  const here = fileURLToPath(new URL('..', import.meta.url));
  const server = spawn(process.execPath,
    ['node_modules/sirv-cli/bin.js', '..', '--dev', '--cors', '--quiet', '--host', '127.0.0.1', '--port', String(PORT)],
    { cwd: here, stdio: 'ignore' });
  while (!await fetch(SITE).catch(() => null)) await new Promise(done => setTimeout(done, 100));
  return () => server.kill();
}
