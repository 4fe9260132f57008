// Lets a test reach the port between the page and its simulation.

/**
 * From the next navigation on, `window.port` is the port that the page has used last.
 * @param {import('@playwright/test').Page} page
 */
export function exposePort(page) {
  return page.addInitScript(() => {
    const { postMessage } = MessagePort.prototype;
    MessagePort.prototype.postMessage = function (...message) {
      window.port = this;
      return postMessage.apply(this, message);
    };
  });
}
