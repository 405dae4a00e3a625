/** Shows figures in JupyterLab with text of the size of the prose, and small enough for their cell and the window. */
import { TOOLBAR_HEIGHT } from '../export/src/live-figure.js';
import { FONT_FAMILY } from './figure-font.js';

/** The size of a figure's text, which src/figures/core/theme.ts chooses for print. */
const FIGURE_FONT_SIZE = 19;
/** The height of JupyterLab's bars above and below a notebook, in pixels. */
const BARS_HEIGHT = 130;
/** The heights of a caption of five lines and of a step slider, in multiples of the prose's font size. */
const CAPTION_HEIGHT = 9;
const SLIDER_HEIGHT = 5;
/** A figure that is too tall for the window shrinks at most to this share, so that it stays legible. */
const MIN_SHARE = 0.85;

/** The description of a `roundTable` begins so. It is read row by row, so it need not fit the window's height. */
const TABLE_OPENING = /^(\(a\) )?Table of rounds\./;

/**
 * Returns the width at which to show a figure. As a CSS length, it follows the window and the user's font size.
 * @param {number} width
 * @param {number} height
 * @param {{ fontSize?: number, hasSlider?: boolean, alt?: string }} [options]
 */
function formatWidth(width, height, { fontSize = FIGURE_FONT_SIZE, hasSlider = false, alt = '' } = {}) {
  const below = `${CAPTION_HEIGHT + (hasSlider ? SLIDER_HEIGHT : 0)} * var(--jp-content-font-size1)`;
  // Text that the user has enlarged stays larger than the prose.
  const atTextSize = `${width / Math.min(fontSize, FIGURE_FONT_SIZE)} * var(--jp-content-font-size1)`;
  if (TABLE_OPENING.test(alt)) return `min(100%, ${width}px, ${atTextSize})`;
  const atWindowHeight = `${width / height} * (100vh - ${BARS_HEIGHT}px - ${below})`;
  return `min(100%, ${width}px, ${atTextSize}, max(${atWindowHeight}, ${MIN_SHARE} * ${atTextSize}))`;
}

/**
 * Scales a plot as a whole. Plotly's `responsive` mode would squeeze it under labels that were placed for its full size.
 * @param {HTMLElement} frame takes the plot's place in the page, since a transform frees no space
 * @param {HTMLElement} plot its only child; plotly corrects mouse positions only for a transform of this element
 * @param {{ width?: number, height?: number, font?: { size?: number }, meta?: { alt?: string } }} layout the defaults are those of plotly's renderer
 * @param {boolean} [hasSlider]
 */
export function fitPlot(frame, plot, { width, height = 360, font, meta }, hasSlider = false) {
  // Without a width, plotly fills the cell.
  if (!width) return;
  frame.classList.add('toolbar-above');
  Object.assign(frame.style, {
    boxSizing: 'content-box',
    paddingTop: `${TOOLBAR_HEIGHT}px`,
    width: formatWidth(width, height, { fontSize: font?.size ?? 12, hasSlider, alt: meta?.alt ?? '' }),
    aspectRatio: `${width} / ${height}`,
    position: 'relative',
    overflow: 'clip',
  });
  Object.assign(plot.style, {
    position: 'absolute',
    width: `${width}px`,
    height: `${height}px`,
    minHeight: '0',
    overflow: 'visible',
    transformOrigin: '0 0',
  });
  new ResizeObserver(([entry]) => {
    if (entry?.contentRect.width) plot.style.transform = `scale(${entry.contentRect.width / width})`;
  }).observe(frame);
}

/** Gives static figures, such as the diagrams in feedback, the same size as plots, whenever they appear. */
export function fitImages() {
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
      if (!(node instanceof Element)) continue;
      const images = node instanceof HTMLImageElement ? [node] : node.querySelectorAll('img');
      // An image that cannot be decoded has no size to fit.
      for (const image of images) fitImage(image).catch(() => {});
    }
  }).observe(document.body, { childList: true, subtree: true });
}

/** @param {HTMLImageElement} image */
async function fitImage(image) {
  const [, isBase64, content = ''] = /^data:image\/svg\+xml(;base64)?,(.*)/s.exec(image.src) ?? [];
  const isFigure = (isBase64 ? atob(content) : decodeURIComponent(content)).includes(FONT_FAMILY);
  if (!isFigure || image.hasAttribute('width') || !image.closest('.jp-OutputArea-output')) return;
  await image.decode();
  image.style.width = formatWidth(image.naturalWidth, image.naturalHeight, { alt: image.alt });
}
