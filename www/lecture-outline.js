// A lecture's opening and summary, which list its other slides. They are drawn from the cards of the lecturers' page, and
// take its place under `?outline=`.
/* global loader, playground, site */
/* exported lectureOutline */

/**
 * One screen of an opening or a summary. `position` is that of the row's slide in the lecture.
 * @typedef {{ text: string, position: number, card?: HTMLElement }} OutlineRow
 * @typedef {{ title: string, lead: string[], footer: string, rows: OutlineRow[] }} OutlineScreen
 */

var lectureOutline = (() => {
  'use strict';
  const ROWS_MAX = 10;

  const template = () => /** @type {HTMLTemplateElement} */ (document.getElementById('outline-words'));
  const words = () => JSON.parse(template().dataset.words ?? '');
  const isOutline = (/** @type {string} */ item) => item === 'opening' || item === 'summary';

  addEventListener('DOMContentLoaded', async () => {
    await /** @type {any} */ (window).playground?.parsed;
    if ('outline' in document.documentElement.dataset && template()) present();
  });

  /**
   * @param {string} kind `opening` or `summary`
   * @param {string[]} items The lecture, as in the parameter `deck`.
   * @returns {OutlineScreen[]}
   */
  function screens(kind, items) {
    const rows = items.flatMap((item, position) => isOutline(item) ? [] : { ...rowOf(kind, item), position });
    const count = Math.max(Math.ceil(rows.length / ROWS_MAX), 1);
    const { title, lead, footer } = words()[kind];
    return Array.from({ length: count }, (_, nth) => ({
      title,
      lead,
      // Only the summary's last screen is the end.
      footer: [count > 1 && `${nth + 1}/${count}`, (kind === 'opening' || nth === count - 1) && footer].filter(Boolean).join(' · '),
      // They are spread evenly.
      rows: rows.splice(0, Math.ceil(rows.length / (count - nth))),
    }));
  }

  /**
   * The opening has a slide's title, and the summary its closing sentence.
   * @param {string} kind
   * @param {string} item
   */
  function rowOf(kind, item) {
    const own = /^\d+\./.test(item) ? site.slideParameters(item) : new URLSearchParams();
    const card = /** @type {HTMLElement | undefined} */ (document.getElementById(own.get('topic') ?? item)?.closest('li[data-point]') ?? undefined);
    const title = own.get('title') ?? (card ? JSON.parse(card.dataset.offer ?? '').title : words().untitled);
    return { card, text: kind === 'summary' ? own.get('point') ?? card?.dataset.point ?? title : title };
  }

  /**
   * @param {string} name
   * @param {(Node | string)[]} children
   */
  function element(name, ...children) {
    const created = document.createElement(name);
    created.append(...children);
    return created;
  }

  /**
   * @param {OutlineScreen} screen
   * @param {(position: number) => void} [open] Makes the rows buttons.
   */
  function draw({ title, lead, footer, rows }, open) {
    const row = (/** @type {OutlineRow} */ { text, position, card }) => {
      const thumb = card?.querySelector('.thumb') ?? template().content.children[0];
      const shown = element(open ? 'button' : 'div', thumb.cloneNode(true), element('b', text));
      shown.onclick = () => open?.(position);
      return element('li', shown);
    };
    const header = element('header', element('h1', title));
    if (lead.length) header.append(element('p', ...lead.map(sentence => element('span', sentence, ' '))));
    const outline = element('section', header, element('ol', ...rows.map(row)), element('footer', open ? footer : ''));
    outline.className = 'lecture-outline';
    outline.dataset.rows = String(rows.length > ROWS_MAX / 2 ? Math.ceil(rows.length / 2) : rows.length);
    return outline;
  }

  function present() {
    const { items, position, open, lead, keepPress, keptPress } = loader.lecture;
    const all = screens(items[position()], items);
    const place = document.body.appendChild(Object.assign(element('div'), { id: 'outline', role: 'main', ariaLive: 'polite' }));
    document.title = all[0].title;

    const opensAtEnd = new URLSearchParams(playground.search).get('step') === 'last';
    let shown = Math.min(keptPress() ?? (opensAtEnd ? Infinity : 0), all.length - 1);
    const show = () => place.replaceChildren(draw(all[shown], there => open(items[there], there, false)));
    show();
    const turn = (/** @type {number} */ direction) => {
      shown += direction;
      keepPress(shown);
      show();
    };
    lead({ has: direction => Boolean(all[shown + direction]), show: turn });
  }

  /**
   * The screen as a slide for PowerPoint, which has text and no picture.
   * @param {OutlineScreen} screen
   * @param {string} theme
   * @returns {SlidePicture}
   */
  function forPowerPoint({ title, lead, rows }, theme) {
    const line = (/** @type {string} */ text, isBold = false) => ({ parts: [[text, isBold]], is_skipped: false });
    const caption = [...lead.map(text => line(text, true)), line(''), ...rows.map(({ position, text }) => line(`${position}. ${text}`))];
    return { svg: '', text: title, heading: { ...words().heading, title, caption, is_dark: theme === 'dark' } };
  }

  return Object.freeze({ screens, draw, forPowerPoint });
})();
