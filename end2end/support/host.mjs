// The playground in a frame of another site, driven by the messages of docs/reference/host-api.md.
import { HOSTS, SITE } from './addresses.mjs';

export class Host {
  constructor(page) {
    this.page = page;
  }

  /**
   * Opens `hosts/frame.html` with a frame of this address, such as `en/?seed=7`. `host` may have
   * the frame's `width`, `height` and `sandbox`, and a message that is sent `first`. `hosts` may be
   * the playground's own site: to frames of other sites the test browser gives no storage.
   */
  static async open(page, path = 'en/?seed=7', host = {}, hosts = HOSTS) {
    const src = new URL(path, SITE);
    src.searchParams.set('embed', '1');
    await page.goto(`${hosts}frame.html?${new URLSearchParams({ src, ...host })}`);
    return new Host(page);
  }

  /** Opens it and waits until the playground says that it is ready. */
  static async ready(page, path, host, hosts) {
    const self = await Host.open(page, path, host, hosts);
    await self.heard('ready');
    return self;
  }

  /** The frame's document. */
  get frame() {
    return this.page.frames().find(frame => frame.url().startsWith(SITE));
  }

  /** Sends a command and returns its answer. */
  ask(cmd, fields = {}) {
    return this.page.evaluate(command => ask(command), { cmd, ...fields });
  }

  act(action, fields = {}) {
    return this.ask('act', { action, ...fields });
  }

  /** The simulated time now. */
  async at() {
    return (await this.ask('state')).at;
  }

  /** Waits for the first message of that kind. */
  async heard(ev) {
    const find = ev => heard.find(message => message?.ev === ev);
    return (await this.page.waitForFunction(find, ev)).jsonValue();
  }
}
