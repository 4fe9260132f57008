// Minifies the script or the style sheet on standard input, for `crates/site-generator/src/minify.rs`. The argument is `js` or `css`.
import { text } from 'node:stream/consumers';
import { transform } from 'esbuild';

/** The oldest browsers that the README names. esbuild uses no syntax that they lack. */
const target = ['chrome117', 'firefox121', 'safari16.5'];

const loader = /** @type {'js' | 'css'} */ (process.argv[2]);
const { code } = await transform(await text(process.stdin), { loader, target, minify: true, charset: 'utf8' });
process.stdout.write(code);
