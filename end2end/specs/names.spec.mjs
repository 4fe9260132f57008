// Each control can be reached, and its exact name finds one element.
// An entry is a role and a name. It is pressed if it begins with "!", and otherwise could be.
import { Playground } from '../support/page.mjs';
import { test, expect } from '../support/test.mjs';

const ALWAYS = ['group Cluster', 'list Messages in flight', 'button Crash leader', 'button Retry request', 'button Buy another', 'button Play', 'slider Time', 'button Share'];
const MORE = ['!button More', 'button Step forward', 'button Step back', 'button Start over', 'button Full screen', 'combobox Item', 'combobox Speed', '!button More'];
const UNDO = ['!button Crash leader', '!button More', '!button Undo', '!button Redo', '!button Start over', '!button More'];
const MENU = [
  '!server B', 'menuitem Time out now', 'menuitem Read the account here', 'menuitem Buy here', 'list Messages in flight', '!menuitem Cut off',
  '!server B', '!menuitem Reconnect', '!server B', '!menuitem Crash', 'button Bring B back', '!server B', '!menuitem Restart',
];
const CLOSER_LOOK = [
  '!server B', '!menuitem A closer look', 'region A closer look', 'table Disk of server B', 'button Damage last record',
  '!button Crash while writing', 'region A closer look', 'button Buy another', '!button Bring B back', 'table Servers', 'table Logs', 'table Reply cache',
];
const MESSAGE = ['!button Buy another', '!button Step forward', '!message append', 'dialog AppendEntries', 'button Delay 1 s', 'button Duplicate', 'list Messages in flight', '!button Drop'];
const SANDBOX = ['button Split network', 'button Step forward', 'button Step back', 'button Story', 'button Raft', '!button More', 'button Make a slide', 'combobox Customer', '!button More'];

const PAGES = [
  ['en/sandbox/', {}, ['combobox Customer', ...SANDBOX, ...MENU, ...CLOSER_LOOK]],
  ['en/sandbox/', { view: 'raft' }, [...SANDBOX, ...MESSAGE, ...MENU, ...CLOSER_LOOK]],
  ['en/sandbox/', { view: 'timeline' }, ['combobox Customer', ...SANDBOX]],
  ['en/', {}, [...MENU, ...CLOSER_LOOK]],
  ['en/', { view: 'raft' }, [...MENU, ...CLOSER_LOOK]],
  ['en/', { embed: 1 }, MENU],
  ['en/', { embed: 1, view: 'raft' }, MENU],
];

async function follow(page, entry) {
  const [, presses, role, name] = entry.match(/^(!?)(\w+) (.+)$/);
  if (role === 'server') return page.getByRole('button', { name: `Server ${name}, ` }).click();
  if (role === 'message') return page.getByRole('list', { name: 'Messages in flight' }).getByRole('button', { name: ` ${name} ` }).first().press('Enter');
  const element = page.getByRole(role, { name, exact: true });
  await expect(element, entry).toHaveCount(1);
  if (presses) await element.click();
  else if (['button', 'menuitem', 'combobox', 'slider'].includes(role)) await element.hover();
}

for (const [path, query, own] of PAGES) {
  for (const [width, height] of [[1280, 680], query.embed ? [800, 580] : [390, 664]]) {
    test(`the names of ${path}?${new URLSearchParams(query)} at ${width} by ${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await Playground.open(page, path, { ...query, autoplay: 0 });
      const always = ALWAYS.slice(query.view === 'timeline' ? 1 : 0);
      const timeline = width > 1000 && !query.embed ? ['button Timeline'] : ['!button More', 'button Timeline', '!button More'];
      for (const entry of [...always, ...timeline, ...MORE, ...own, ...UNDO]) await follow(page, entry);
    });
  }
}
