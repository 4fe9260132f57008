// "Write it yourself": the right answers, in the order of the tasks.
import { readFileSync } from 'node:fs';

const file = readFileSync(new URL('../../crates/dsl/tests/right.txt', import.meta.url), 'utf8');
const functions = file.matchAll(/^fn (\w+).*\n([^]*?)\n}/gm);

/** By the names of their functions. */
export const ANSWERS = Object.fromEntries([...functions].map(([, name, body]) => [name, body.replaceAll(/^ {4}/gm, '')]));
