// A lecturer's own slide is not lost: neither its draft, nor by "Remove", nor in a storage that is full.
import { Playground } from '../support/page.mjs';
import { addToNewestLecture, download, pressInDialog, storedLectures } from '../support/slides.mjs';
import { test, expect } from '../support/test.mjs';

const RUN = 'v4EAAABwAAAAMABQDQDxB7AAAA0A8C_qPoA0kG';

async function add(page, presses) {
  await page.goto(`en/lecturers/?slide=${presses}.${RUN}.raft&title=Slide+${presses}`);
  await addToNewestLecture(page);
}

test('a draft outlasts its dialog and the other language', async ({ page }) => {
  const playground = await Playground.open(page, 'en/sandbox/');
  await playground.button('crashLeader').click();
  await page.getByRole('button', { name: 'Make a slide' }).click();
  await pressInDialog(page, 'Raft steps instead', 'Edit steps and title');
  await page.getByLabel('Title').fill('My title');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Make a slide' }).click();
  await expect(page.locator('dialog .preview')).toBeVisible();
  await pressInDialog(page, 'Raft steps instead', 'Edit steps and title');
  await expect(page.getByLabel('Title')).toHaveValue('My title');

  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: '한국어' }).click();
  await page.getByRole('button', { name: '슬라이드 만들기' }).click();
  await pressInDialog(page, 'Raft 단계로 만들기');
  await pressInDialog(page, '단계와 제목 편집');
  await expect(page.locator('dialog .labelled input')).toHaveValue('My title');
});

test('"Remove" can be undone, and only the first slide asks for a lasting storage', async ({ page }) => {
  await page.addInitScript(() => { navigator.storage.persist = async () => { sessionStorage.asked = `${sessionStorage.asked ?? ''}x`; }; });
  for (const presses of [1, 2, 3]) {
    await add(page, presses);
    await expect(page.locator('.own')).toHaveCount(presses);
  }
  expect(await page.evaluate(() => sessionStorage.asked)).toBe('x');
  const before = await storedLectures(page);

  for (const name of ['Slide 2', 'Slide 1']) {
    await page.getByRole('link', { name }).click();
    await pressInDialog(page, 'Remove');
  }
  await expect(page.locator('.own b')).toHaveText(['Slide 3']);
  for (const count of [2, 3]) {
    await page.getByRole('button', { name: 'Undo' }).click();
    await expect(page.locator('.own')).toHaveCount(count);
  }
  expect(await storedLectures(page)).toEqual(before);
});

test('a slide that the storage refuses is announced, offered as a file, and stored once there is room', async ({ page, browserName }) => {
  await add(page, 1);
  await expect(page.locator('.own')).toHaveCount(1);
  const before = await storedLectures(page);
  await page.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (!window.hasRoom) throw new DOMException('', 'QuotaExceededError');
      setItem.call(this, key, value);
    };
  });

  await add(page, 2);
  await expect(page.getByRole('alert')).toContainText('cannot store your lecture');
  await page.locator('#heartbeat').getByLabel('Add to my lecture').check();
  expect(await storedLectures(page)).toEqual(before);
  // Playwright does not see downloads in Firefox.
  if (browserName !== 'firefox') {
    await download(page, page.getByRole('button', { name: 'Save as a file' }), 'lecture.html');
    await pressInDialog(page, 'Close');
  }

  await page.evaluate(() => { window.hasRoom = true; });
  await page.locator('#boss').getByLabel('Add to my lecture').check();
  await expect(page.getByRole('alert')).toBeHidden();
  expect((await storedLectures(page)).map(({ own }) => own.length)).toEqual([2]);
});
