/* Reads the plot behind a diagram, to show its rows separately and to step through it. */

/**
 * @typedef {import('../../../export/src/live-figure.js').Step} Step
 * @typedef {{ data: object[], layout: Layout, config?: object }} Plot
 * @typedef {{ name?: string, yshift: number }} Annotation
 * @typedef {{ height: number, margin: { t: number } }} Still
 * @typedef {{ font: object, annotations?: Annotation[], meta: { still: Still } }} Layout
 * @type {{ Plotly: { react(element: Element, plot: object): Promise<void> } }}
 */
const { Plotly } = /** @type {any} */ (globalThis);

/**
 * Lists where the rows of a diagram begin, in pixels from its top. A long space-time diagram has several rows, each
 * with a curtain that hides its later steps.
 * @param {HTMLElement} picture has the plot's JSON in `data-plot`, if it has a slider
 */
function listRowTops(picture) {
  /** @type {Plot | null} */
  const plot = JSON.parse(picture.dataset.plot ?? 'null');
  if (plot === null) return [0];
  const curtains = plot.layout.annotations?.filter(({ name }) => name === 'curtain') ?? [];
  return [0, ...curtains.slice(1).map(({ yshift }) => plot.layout.meta.still.margin.t - yshift)];
}

/** @param {Step} step opens the curtains of the rows before its own */
const findRow = ({ args = [] }) =>
  Object.entries(args[0] ?? {}).filter(([key, value]) => /^annotations.*visible$/.test(key) && !value).length;

/**
 * The first move of the slider draws the plot over its static picture.
 * @param {HTMLElement} picture
 * @param {number | null} row the row whose steps to offer, or null for all steps
 */
function createSlideSlider(picture, row) {
  /** @type {typeof import('../../../export/src/live-figure.js')} */
  const { createStepSlider, findSlider, showStep } = /** @type {any} */ (globalThis).liveFigure;
  /** @type {Plot} */
  const plot = JSON.parse(picture.dataset.plot ?? '');
  const all = findSlider(plot.layout)?.steps;
  if (all === undefined) return '';
  const steps = all.filter((step) => row === null || findRow(step) === row || step === all.at(-1));
  const name = picture.querySelector('img')?.alt ?? '';

  /** @type {Promise<Element> | undefined} */
  let drawing;
  const controls = createStepSlider({ steps, active: steps.length - 1 }, name, async (step) => {
    drawing ??= drawPlot(picture, plot);
    await showStep(Plotly, await drawing, step);
  });
  controls.toggleAttribute('data-prevent-swipe');
  // While the slider has the focus, it gets the arrow keys. Space and a presenter's remote still change the slide.
  controls.addEventListener('keydown', (event) => {
    if (![' ', 'PageDown', 'PageUp', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    controls.querySelector('input')?.blur();
  });
  return controls;
}

/**
 * @param {HTMLElement} picture
 * @param {Plot} plot
 */
async function drawPlot(picture, { data, layout, config }) {
  const font = { ...layout.font, family: await loadFont(picture) };
  const element = Object.assign(document.createElement('div'), {
    className: 'live-plot',
    ariaHidden: 'true',
  });
  picture.append(element);
  const still = { ...layout, ...layout.meta.still, font };
  await Plotly.react(element, { data, layout: still, config: { ...config, staticPlot: true } });
  return element;
}

/**
 * Loads the font that the picture embeds, for which its labels were placed. Each picture has only the letters that
 * it needs, and so gets its own family.
 * @param {HTMLElement} picture
 */
async function loadFont(picture) {
  const svg = atob(picture.querySelector('img')?.src.split(',')[1] ?? '');
  const source = /url\(['"]?data:[^)]*font[^)]*\)/.exec(svg)?.[0];
  if (source === undefined) return 'sans-serif';
  const face = new FontFace(`figure-${document.fonts.size}`, source);
  document.fonts.add(await face.load());
  return `${face.family}, sans-serif`;
}

Object.assign(globalThis, { createSlideSlider, listRowTops });
