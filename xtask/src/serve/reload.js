// `cargo xtask serve` adds this script to each page. It reloads the page after a build, and says so while the page
// is out of date.
(() => {
  'use strict';
  const BUILD = '{build}';
  const POLL_MS = 100;

  const banner = document.createElement('div');
  banner.style.cssText = `position: fixed; inset: 0 0 auto; z-index: 1000; padding: 4px 12px; pointer-events: none;
    background: #12161d; color: #fff; font: 14px sans-serif; text-align: center`;

  async function poll() {
    const status = await fetch('/status.txt', { cache: 'no-store' }).then(
      response => response.ok ? response.text() : '',
      () => '\n`cargo xtask serve` has stopped, so this page no longer reloads.');
    const [build, notice] = status.split('\n');
    if (build && build !== BUILD) return location.reload();
    banner.textContent = notice;
    if (notice) document.documentElement.append(banner);
    else banner.remove();
    setTimeout(poll, POLL_MS);
  }

  // A sandboxed frame may not read the status.
  if (window.origin !== 'null') poll();
})();
