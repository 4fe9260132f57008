// Tests the store of documents, the open lecture and its links, without a browser.
//
//   node --test tests/lectures.test.mjs
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { DECKS, Storage, Tab, load } from './lecture-tabs.mjs';

const released = name => JSON.parse(readFileSync(new URL(`released/storage/${name}.json`, import.meta.url), 'utf8'));

/** Objects of another context have other prototypes. */
const plain = value => JSON.parse(JSON.stringify(value));

const ownSlide = title => ({ item: `2.v4EAAABwAAAAMABQDQDxB7AAAA0A8C_qPoA0kG.raft..ring-logs..${title}`, title });

/** Park and Miller's generator. */
function seeded(seed) {
  let state = seed;
  const below = count => (state = state * 48_271 % 2_147_483_647) % count;
  return { below, pick: list => list[below(list.length)] };
}

const CARDS = ['heartbeat', 'election', 'boss', 'story.heartbeat', 'story.write-ahead-log'];

/** These may change the open lecture. */
const EDITS = {
  tick: ({ lecture, lectureEdits }, { pick }) => lecture.change(lectureEdits.add(lecture.present(), { item: pick(CARDS), title: '' })),
  add: ({ lecture, lectureEdits }, { below }) => lecture.change(lectureEdits.add(lecture.present(), ownSlide(`Mine ${below(99)}`))),
  takeOut: ({ lecture, lectureEdits }, { pick }) => lecture.change(lectureEdits.takeOut(lecture.present(), pick(lecture.present().deck))),
  type: ({ lecture }, { below }) => lecture.change({ ...lecture.present(), talk: `강의 ${below(99)}.` }, 'talk'),
  ends: ({ lecture, lectureEdits }) => lecture.change(lectureEdits.toggleEnds(lecture.present())),
  undo: ({ lecture }) => lecture.undo(),
  redo: ({ lecture }) => lecture.redo(),
};

/** These change no stored lecture. */
const OTHER_STEPS = {
  ready: ({ page: { lecture, lectureEdits } }, { pick }) => lecture.openUnsaved(lectureEdits.ofNames(pick(Object.values(DECKS)))),
  row: ({ page: { lecture } }, { pick }) => lecture.openStored(pick(lecture.rows())?.id),
  restore: ({ page: { lecture } }, { pick }) => lecture.restore(pick(lecture.rows())?.id),
  copy: tab => tab.page.lecture.copy(),
  file: ({ page }, { pick }) => page.lectureAddress.openDraft(new URLSearchParams({ draft: pick(CARDS), talk: 'From a file' })),
  link: (tab, { pick }) => tab.go(`#draft=${pick([...Object.keys(DECKS), ...CARDS])}`),
  slide: tab => tab.go(`?${new URLSearchParams({ slide: ownSlide('Brought').item })}`),
  reload: tab => tab.reload(),
  back: (tab, { below }) => tab.back({ isCached: below(2) === 0 }),
  hear: tab => tab.hear(),
};

/** What a new tab would list. */
const storedLectures = storage => new Map(Object.entries(storage).map(([key, text]) => [key.split('.').at(-1), JSON.stringify(JSON.parse(text).body)]));

test('a step changes only the lecture that the screen names, and an edit is stored or warned of', () => {
  const counts = { refused: 0, forked: 0, replaced: 0 };
  for (let seed = 1; seed <= 15; seed++) {
    const random = seeded(seed);
    const storage = new Storage();
    const tabs = [new Tab(storage), new Tab(storage)];
    const shownIn = new Map(tabs.map(tab => [tab, new Set()]));
    for (let nth = 0; nth < 150; nth++) {
      storage.refuse(nth % 50 > 35 && random.below(3) > 0);
      const tab = random.pick(tabs);
      const name = random.pick([...Object.keys(EDITS), ...Object.keys(EDITS), ...Object.keys(OTHER_STEPS), 'delete']);
      const where = `seed ${seed}, step ${nth}: ${name}`;
      const { lecture } = tab.page;
      const [before, open, present] = [storedLectures(storage), lecture.document(), lecture.present()];
      shownIn.get(tab).add(JSON.stringify(present));

      const deleted = name === 'delete' ? random.pick(lecture.rows()) : undefined;
      if (name === 'delete') lecture.remove(deleted?.id);
      else if (name in EDITS) EDITS[name](tab.page, random);
      else OTHER_STEPS[name](tab, random);

      const after = storedLectures(storage);
      for (const [id, body] of [...before].filter(([id, body]) => after.get(id) !== body && id !== deleted?.id)) {
        // A lecture that the storage has refused stands for the version that it could not replace.
        assert.ok(id === open?.id || open?.isStored === false || deleted?.isStored === false, `${where} changed another lecture`);
        assert.ok(name in EDITS || name === 'delete', `${where} is no edit`);
        assert.ok(shownIn.get(tab).has(body), `${where} replaced what this tab has never shown`);
        counts.replaced++;
      }
      if (!(name in EDITS) && !['copy', 'restore', 'delete'].includes(name)) assert.equal(after.size, before.size, `${where} has written`);

      if (name in EDITS && lecture.present() !== present) {
        const { id, isStored } = lecture.document();
        if (isStored) assert.equal(after.get(id), JSON.stringify(lecture.present()), where);
        else assert.ok(tab.page.listeners.beforeunload, `${where} does not warn`);
        counts.refused += Number(!isStored);
        counts.forked += Number(isStored && open?.isStored && id !== open.id || false);
      }
    }
  }
  for (const [name, count] of Object.entries(counts)) assert.ok(count > 10, `only ${count} were ${name}`);
});

test('a reload shows the same lecture, also one that the storage has refused', () => {
  for (const isRefusing of [false, true]) {
    const storage = new Storage();
    storage.refuse(isRefusing);
    const tab = new Tab(storage);
    tab.go('#draft=raft-45');
    const { lecture, lectureEdits } = tab.page;
    lecture.change({ ...lectureEdits.add(lecture.present(), ownSlide('Mine')), talk: '100% & #1.' });
    tab.reload();
    assert.ok(lectureEdits.isAlike(tab.page.lecture.present(), lecture.present()));
    assert.equal(Object.keys(storage).length, isRefusing ? 0 : 1);
  }
});

test('Undo keeps an own slide, and brings a deleted lecture back', () => {
  const storage = new Storage();
  const { lecture, lectureEdits } = new Tab(storage).page;
  lecture.change(lectureEdits.add(lecture.present(), ownSlide('Mine')));
  lecture.undo();
  assert.deepEqual(plain(lecture.present()), { deck: [], talk: '', speaker: '', own: [ownSlide('Mine')] });

  const [before, { id }] = [{ ...storage }, lecture.document()];
  lecture.remove(id);
  assert.deepEqual({ ...storage }, {});
  lecture.restore(id);
  assert.deepEqual({ ...storage }, before);
});

test('the oldest runs go beyond the cap, and the newest stays however large it is', () => {
  const { documents } = load(new Storage());
  let newest;
  for (let nth = 0; nth < 105; nth++) newest = documents.save('run', nth, newest && { id: 'gone', changed: newest.changed });
  assert.deepEqual(plain(documents.list('run').map(({ body }) => body)), Array.from({ length: 100 }, (_, nth) => 104 - nth));
  documents.save('run', 'x'.repeat(600_000));
  assert.deepEqual(plain(documents.list('run').map(({ body }) => body.length)), [600_000]);
});

test('a frame neither lists nor writes nor migrates', () => {
  const storage = new Storage(released('lecture-3.0.0').localStorage);
  const { id } = load(storage).documents.save('run', 'mine');
  const before = { ...storage };
  const { documents, lectureStorage } = load(storage, { isFramed: true });
  documents.save('run', 'of a slide');
  documents.remove('run', id);
  assert.deepEqual([documents.list('run').length, lectureStorage.list().length, { ...storage }], [0, 0, before]);
});

for (const name of ['own-slides-1.1.0', 'lecture-1.2.0', 'lecture-1.5.0', 'lecture-2.0.0', 'talk-3.0.0', 'lecture-3.0.0']) {
  test(`${name} becomes one lecture, and its keys stay until that is stored`, () => {
    const old = released(name).localStorage ?? released(name);
    const [deck, own, byline] = ['lecture', 'own-slides', 'talk'].map(key => JSON.parse(old[`playground.${key}`] ?? 'null'));
    const storage = new Storage(old);
    for (const isRefusing of [true, false, false]) {
      storage.refuse(isRefusing);
      const lectures = plain(load(storage).lectureStorage.list().map(({ body }) => body));
      assert.deepEqual(lectures, [{ deck: deck ?? own.map(({ item }) => item), talk: '', speaker: '', ...byline, own }]);
      assert.equal('playground.own-slides' in storage, isRefusing);
    }
  });
}

test('a draft of 3.0.0 becomes a lecture, unless it is a ready deck or the stored lecture', () => {
  const { localStorage, sessionStorage } = released('lecture-3.0.0');
  const count = (stored, draft) => {
    const session = new Storage({ 'playground.lecture-draft': draft });
    const { length } = load(new Storage(stored), { sessionStorage: session }).lectureStorage.list();
    assert.deepEqual({ ...session }, {});
    return length;
  };
  const draft = sessionStorage['playground.lecture-draft'];
  assert.deepEqual([count({}, draft), count(localStorage, draft), count(localStorage, '#draft=boss')], [1, 1, 2]);
  assert.equal(count({}, `#draft=${DECKS['raft-45']}`), 0);
});

test('a link has the names of ready decks, and reads back as it was', () => {
  const { deckLink } = load(new Storage());
  assert.deepEqual(plain(deckLink.shorten(DECKS['raft-90'])), ['raft-90']);
  assert.deepEqual(plain(deckLink.shorten(DECKS['ten-patterns'].toSpliced(8, 2))), ['ten-patterns.1-8', 'ten-patterns.11-23']);
  const random = seeded(1);
  for (let round = 0; round < 200; round++) {
    const names = random.pick(Object.values(DECKS)).flatMap(name => [[name], [name], [name], [], [name, random.pick(CARDS)]][random.below(5)]);
    const read = deckLink.read(new URLSearchParams({ deck: deckLink.shorten(names).join() }), 'deck');
    assert.deepEqual(plain(read.names), names);
  }
});

test('every cut of a link is noticed', () => {
  const { deckLink } = load(new Storage());
  const byline = { talk: '결제는 왜 한 번만?', speaker: 'Team & co.' };
  for (const names of [['raft-90'], ['ten-patterns.1-8', 'ten-patterns.11-23'], ['boss', ownSlide('Mine~1 v1.').item]]) {
    const query = `${deckLink.head(names, byline)}&deck=${deckLink.encode(names)}`;
    const isAltered = length => deckLink.read(new URLSearchParams(query.slice(0, length)), 'deck').isAltered;
    assert.equal(isAltered(query.length), false);
    for (let length = 'check'.length; length < query.length; length++) assert.ok(isAltered(length), query.slice(0, length));
  }
});

test('without a check, a run that is cut is noticed', () => {
  const { deckItem } = load(new Storage());
  const shares = readFileSync(new URL('released/shares.txt', import.meta.url), 'utf8').match(/\bv4[\w-]{20,}/g);
  assert.ok(shares.length > 5);
  for (const share of shares) {
    assert.ok(deckItem.hasWholeRun(`2.${share}`), share);
    for (const length of [3, 20, share.length - 2]) assert.ok(!deckItem.hasWholeRun(`2.${share.slice(0, length)}`), share.slice(0, length));
  }
});
