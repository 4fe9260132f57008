// For all JavaScript of the repository. From its root: npx eslint --config end2end/eslint.config.mjs
import js from '@eslint/js';
import globals from 'globals';

/** Globals that the pages in `hosts/` and the scripts define. */
const OURS = ['Reveal', 'RevealNotes', 'ConsensusPlayground', 'mermaid', 'wasm_bindgen',
  'ask', 'counts', 'done', 'heard', 'places', 'port', 'ready', 'sent', 'tell'];

export default [
  { ignores: ['dist/', 'target/', '**/node_modules/', '**/test-results/'] },
  js.configs.recommended,
  {
    languageOptions: {
      globals: { ...globals.browser, ...globals.node, ...Object.fromEntries(OURS.map(name => [name, 'readonly'])) },
    },
  },
  { files: ['**/*.js'], languageOptions: { sourceType: 'script' } },
  // The tests call what these define.
  { files: ['**/hosts/*.js'], rules: { 'no-unused-vars': ['error', { vars: 'local' }], 'no-redeclare': 'off' } },
];
