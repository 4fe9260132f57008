// Tests the scripts that read a slide before the app has loaded, with the table that `it/slides.rs` uses too.
//
//   node --test tests/slides.test.mjs
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import table from './slides.json' with { type: 'json' };

const source = (...names) => names.map(name => readFileSync(new URL(`../www/${name}`, import.meta.url), 'utf8')).join('\n');
const { slideUrl, deckItem, lectureLink } = runInNewContext(
  `${source('slide-url.js', 'deck-item.js', 'lecture-link.js')} ({ slideUrl, deckItem, lectureLink })`, { URLSearchParams });

/** The attributes that the build gives to these pages. Any other is a lesson with a question. */
const PAGES = {
  home: { page: 'home' },
  sandbox: { page: 'sandbox' },
  rulebook: { page: 'rulebook' },
  'one-of-five': { page: 'home', view: 'run' },
  'stale-reads': { page: 'lesson' },
};

function open(url, isFramed = false) {
  const [name, search] = url.split('?');
  const query = new URLSearchParams(search);
  const slide = slideUrl.read(query, PAGES[name] ?? { page: 'lesson', hasQuestion: '' }, isFramed);
  return { slide, shell: lectureLink.toShell(name === 'home' ? 'en/' : `en/${name}/`, slide, query) };
}

/** The URL that `<consensus-playground>` gives its frame. */
function sourceOfElement(attributes) {
  let Playground;
  runInNewContext(source('embed.js'), {
    URL,
    window: {},
    document: { currentScript: { src: 'https://example.org/embed.js' }, documentElement: { lang: '' } },
    HTMLElement: class { getAttribute = name => attributes[name] ?? null; },
    customElements: { get: () => undefined, define: (_, element) => { Playground = element; } },
  });
  return new URL(new Playground().src);
}

for (const { url, kind, isPresented = false, press = 0, presses, counter = 'own', isFramed, lecture } of table.urls) {
  test(`${url}${isFramed ? ' in a frame' : ''}`, () => {
    const { slide, shell } = open(url, isFramed);
    assert.deepEqual({ presses: undefined, ...slide }, { kind, isPresented, press, presses, counter });
    assert.equal(shell?.fragment.toString(), lecture);
  });
}

for (const { item, kind, page, query } of table.items) {
  test(`the item ${item}`, () => {
    const parsed = deckItem.parse(item);
    assert.deepEqual([parsed.kind, parsed.page, [...parsed.query]], [kind, page, [...new URLSearchParams(query)]]);
  });

  test(`the URL of ${item} opens its lecture there, and passes nothing on to the other slides`, () => {
    const deck = ['opening', item].join();
    const { slide, shell } = open(`${page.slice(0, -1) || 'home'}?${query}&${new URLSearchParams({ deck })}`);
    assert.equal(slide.kind, kind);
    assert.equal(shell.fragment.get('position'), '1');
    assert.deepEqual(Object.fromEntries(shell.query), { deck, embed: '1' });
  });

  test(`the custom element can show ${item}`, () => {
    const { s: share, title, ...others } = Object.fromEntries(new URLSearchParams(query));
    const { searchParams, hash } = sourceOfElement({ ...others, share, 'slide-title': title });
    const all = [...searchParams, ...new URLSearchParams(hash.slice(1))];
    assert.deepEqual(Object.fromEntries(all), Object.fromEntries(new URLSearchParams(`embed=1&${query}`)));
  });
}

test('only an own story without a title takes that of its card', () => {
  for (const { item } of table.items) {
    const before = deckItem.parse(item);
    const isUntitled = before.kind === 'story' && deckItem.isOwn(item) && !before.query.has('title');
    const titled = deckItem.withTitle(item, 'a.,~1');
    if (!isUntitled) assert.equal(titled, item);
    else assert.deepEqual(Object.fromEntries(deckItem.parse(titled).query), { ...Object.fromEntries(before.query), title: 'a.,~1' });
  }
});

test('a damaged item is no slide', () => {
  assert.deepEqual(table.damagedItems.filter(item => deckItem.parse(item)), []);
});

test('the custom element can show a page in every language', () => {
  for (const lang of readdirSync(new URL('../locales/', import.meta.url))) {
    assert.equal(sourceOfElement({ lang }).pathname, `/${lang}/`);
  }
});
