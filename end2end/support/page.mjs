// The page as people use it: by roles and names, in either language.
import { expect } from '@playwright/test';
import { NAMES } from './names.mjs';

/** The moment at which the home page opens, in milliseconds. */
export const OPENING = 2020;

/** Seed 7 has a leader at this moment. Every test begins with the same run. */
export const ELECTED = { seed: 7, at: 6000, autoplay: 0 };

export class Playground {
  /** `page` may be a page or a frame. */
  constructor(page, lang = 'en') {
    this.page = page;
    this.names = NAMES[lang];
  }

  /** Opens a page, such as `en/sandbox/`, and waits for the first picture of the simulation. */
  static async open(page, path, params = ELECTED) {
    await page.goto(`${path}?${new URLSearchParams(params)}`);
    const playground = new Playground(page, path.slice(0, 2));
    await playground.ready();
    // A lesson is ready before its simulation has loaded, and until then a repeated press counts once.
    await expect(page.locator('html[data-loading]')).toHaveCount(0);
    return playground;
  }

  async ready() {
    await expect(this.page.locator('html[data-ready]')).toHaveCount(1);
  }

  button(key) {
    return this.page.getByRole('button', { name: this.names[key], exact: true });
  }

  /** The servers on the stage, all of them or those that are `leader` or `down`. */
  servers(which = 'server') {
    const stage = this.page.getByRole('group', { name: this.names.stage, exact: true }).first();
    return stage.getByRole('button', { name: this.names[which] });
  }

  get time() {
    return this.page.getByRole('slider', { name: this.names.time, exact: true });
  }

  get events() {
    return this.page.getByRole('log', { name: this.names.events, exact: true });
  }
}

/** How far the content of a page or frame is wider than its window. */
export function overflow(page) {
  return page.locator('html').evaluate(html => html.scrollWidth - html.clientWidth);
}
