/**
 * Rewrites plotly's text so that it does not overprint in LibreOffice. JupyterLab and the site use this module too,
 * and JupyterLab loads it without a build, so it imports nothing.
 */

export const RIGHT_TO_LEFT = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;

/**
 * A text node, and the point on its baseline at which it begins.
 * @typedef {{ node: ChildNode, x: number, y: number }} Fragment
 */

/**
 * Gives the lines, subscripts and superscripts of a `<text>` absolute positions, without moving them.
 *
 * LibreOffice ignores `dy` beside a `y`. It also applies `text-anchor` to each fragment instead of the whole line, and
 * drops the spaces between fragments. Only the first fragment of a line gets an `x`, so that the others make room if a
 * viewer substitutes a wider font. Within a right-to-left line nothing changes, since the viewer must reorder it.
 *
 * @param {Element} text
 * @param {readonly Fragment[]} fragments all of its text, in order
 */
export function positionText(text, fragments) {
  /** @type {Map<Element, Fragment[]>} */
  const lines = new Map();
  for (const fragment of fragments) {
    const line = fragment.node.parentElement?.closest('tspan[x]') ?? text;
    lines.set(line, [...(lines.get(line) ?? []), fragment]);
  }
  const isRightToLeft = RIGHT_TO_LEFT.test(text.textContent ?? '');
  const isSplit = fragments.length > lines.size && !isRightToLeft;
  const shifted = isRightToLeft ? lines.keys() : text.querySelectorAll('[dy]');
  for (const element of [text, ...shifted]) element.removeAttribute('dy');
  for (const [line, parts] of lines) {
    const { x, y } = /** @type {Fragment} */ (parts[0]);
    setLength(line, 'y', y);
    if (!isSplit) continue;
    setLength(line, 'x', x);
    // Also on the same baseline: the PNG and PDF renderers choose one font for all text that shares a position.
    for (const part of parts.slice(1)) setLength(wrapInSpan(part.node), 'y', part.y);
  }
  if (!isSplit) return;
  text.removeAttribute('text-anchor');
  text.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
}

/**
 * @param {ChildNode} node
 * @returns {SVGTSpanElement}
 */
export function wrapInSpan(node) {
  const owner = /** @type {Document} */ (node.ownerDocument);
  const span = owner.createElementNS('http://www.w3.org/2000/svg', 'tspan');
  node.before(span);
  span.append(node);
  return span;
}

/**
 * @param {Element} element
 * @param {string} attribute
 * @param {number} pixels
 */
function setLength(element, attribute, pixels) {
  element.setAttribute(attribute, String(Math.round(pixels * 100) / 100));
}
