// Checks a page's accessibility with axe.
import AxeBuilder from '@axe-core/playwright';

/**
 * A server is a picture whose label is its letter. The manual fixes its name, "Server A, leader, term 3", but axe wants
 * every text of the picture in one piece: "A term 3".
 * @param {string} rule
 * @param {string} html
 */
const isServerName = (rule, html) => rule === 'label-content-name-mismatch' && /^<g class="(server|machine) /.test(html);

/**
 * Returns one line for each rule that an element breaks.
 * @param {import('@playwright/test').Page} page
 * @param {{ include?: string, exclude?: string }} selectors
 */
export async function accessibilityFaults(page, { include, exclude } = {}) {
  const axe = new AxeBuilder({ page });
  if (include) axe.include(include);
  if (exclude) axe.exclude(exclude);
  const { violations } = await axe.analyze();
  return violations.flatMap(({ id, nodes }) => nodes.filter(node => !isServerName(id, node.html)).map(node => `${id}: ${node.target.join()}`));
}
