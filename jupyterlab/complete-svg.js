/** Completes an SVG that plotly has drawn in a browser, for JupyterLab and the site. */
import { positionText, wrapInSpan } from '../export/src/position-text.js';
import { FACES, FONT_FAMILY } from './figure-font.js';

/**
 * Returns plotly's SVG with its text positioned for other programs, and with the faces that it uses embedded.
 * @param {string} plotted
 * @param {import('./figure-font.js').LocateFace} locateFace
 * @returns {Promise<string>}
 */
export async function completeSvg(plotted, locateFace) {
  const svg = new DOMParser().parseFromString(plotted, 'image/svg+xml').documentElement;
  // Only elements attached to the document can be measured.
  const container = document.createElement('div');
  container.style.cssText = 'position:fixed;visibility:hidden;text-rendering:geometricPrecision';
  container.append(svg);
  document.body.append(container);
  const texts = [...svg.querySelectorAll('text')].map((text) => ({
    text,
    fragments: measureFragments(text),
  }));
  const used = new Set(texts.flatMap(({ fragments }) => fragments.map(({ face }) => face)));
  container.remove();
  for (const { text, fragments } of texts) positionText(text, fragments);

  const style = document.createElementNS(svg.namespaceURI, 'style');
  for (const face of FACES.filter(({ weight, style }) => used.has(`${weight} ${style}`))) {
    const source = `url(${await fetchDataUrl(locateFace(face))})`;
    style.append(
      `@font-face{font-family:'${FONT_FAMILY}';font-weight:${face.weight};font-style:${face.style};src:${source}}`,
    );
  }
  svg.prepend(style);
  return new XMLSerializer().serializeToString(svg);
}

/** @param {SVGTextElement} text */
function measureFragments(text) {
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  /** @type {ChildNode[]} */
  const nodes = [];
  while (walker.nextNode()) nodes.push(/** @type {Text} */ (walker.currentNode));
  return nodes.flatMap((node) => {
    // A text node has no geometry of its own.
    const span = wrapInSpan(node);
    const start = span.getNumberOfChars() > 0 ? span.getStartPositionOfChar(0) : undefined;
    const { fontWeight, fontStyle } = getComputedStyle(span);
    span.replaceWith(node);
    return start ? [{ node, x: start.x, y: start.y, face: `${fontWeight} ${fontStyle}` }] : [];
  });
}

/** @param {URL} url */
async function fetchDataUrl(url) {
  const bytes = new Uint8Array(await (await fetch(url)).arrayBuffer());
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return `data:font/${url.pathname.split('.').at(-1)};base64,${btoa(binary)}`;
}
