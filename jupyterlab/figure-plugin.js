/**
 * A JupyterLab plugin that shows figures in their own font and at the size of the text, and gives them a name, a step
 * slider for the keyboard and an SVG download. It changes only what is displayed: the stored output keeps plotly's own
 * slider, for front ends without this extension.
 */
import {
  addSvgButton,
  createStepSlider,
  findSlider,
  letSwipesScroll,
  makePlotAccessible,
  removeSlider,
  STEP_SLIDER_CSS,
  showStep,
  TOOLBAR_CSS,
} from '../export/src/live-figure.js';
import { completeSvg } from './complete-svg.js';
import { addFont, loadFont } from './figure-font.js';
import { fitImages, fitPlot } from './fit-figures.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {import('./figure-font.js').LocateFace} LocateFace */

const PLOT = 'application/vnd.plotly.v1+json';

/**
 * The PNG that plotly's renderer has taken of each output without a stored picture. Exports need it, but storing it at
 * once would change a notebook that is only being read.
 * @type {WeakMap<object, string>}
 */
const unstoredPngs = new WeakMap();

const CSS = `${STEP_SLIDER_CSS}${TOOLBAR_CSS}
.ql-figure .ql-stand-in {
  position: absolute;
}
.ql-figure .plot-img:not([src]) {
  display: none;
}
.ql-figure .step-slider {
  min-width: min(100%, 30em);
  color: var(--jp-content-font-color1);
  font: var(--jp-content-font-size1)/1.35 var(--jp-content-font-family);
}`;

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 * @param {LocateFace} locateFace
 * @returns {Promise<object>}
 */
export async function createFigurePlugin(name, getSharedModule, locateFace) {
  const { RenderMimeRegistry } = await getSharedModule('@jupyterlab/rendermime');
  const FigureRenderer = defineFigureRenderer(await getSharedModule('@lumino/widgets'), locateFace);
  return {
    id: `${name}:figures`,
    description: 'Fits figures to the page, and makes them usable with a keyboard and a screen reader.',
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      document.head.append(Object.assign(document.createElement('style'), { textContent: CSS }));
      addFont(locateFace);
      fitImages();
      storePngsOnSave(app);
      // Each notebook has its own copy of the registry, and plotly's extension may be activated after this one.
      const { createRenderer } = RenderMimeRegistry.prototype;
      RenderMimeRegistry.prototype.createRenderer = function (/** @type {string} */ type) {
        const create = () => createRenderer.call(this, type);
        return type === PLOT ? new FigureRenderer(create) : create();
      };
    },
  };
}

/**
 * Adds the missing pictures to a notebook when it is saved or exported.
 * @param {Lab} app
 */
function storePngsOnSave({ docRegistry, serviceManager: { nbconvert } }) {
  /** The contexts of the open notebooks. @type {Set<Lab>} */
  const contexts = new Set();
  docRegistry.addWidgetExtension('Notebook', {
    createNew(/** @type {Lab} */ { context }) {
      contexts.add(context);
      context.disposed.connect(() => contexts.delete(context));
      context.saveState.connect((/** @type {Lab} */ _, /** @type {string} */ state) => {
        if (state === 'started') storePngs(context.model);
      });
    },
  });
  // The server exports the file, which JupyterLab saves first only if it has changes.
  nbconvert.exportAs = async (/** @type {{ path: string }} */ options) => {
    const context = [...contexts].find(({ path }) => path === options.path);
    if (context?.contentsModel?.writable && listUnstored(context.model).length > 0) await context.save();
    // The export plugin, which replaces this method, may be activated after this one.
    return Object.getPrototypeOf(nbconvert).exportAs.call(nbconvert, options);
  };
}

/**
 * Lists the outputs whose PNG has yet to be stored.
 * @param {Lab} notebook
 * @returns {Lab[]}
 */
function listUnstored(notebook) {
  return [...notebook.cells]
    .flatMap(({ outputs }) => Array.from({ length: outputs?.length ?? 0 }, (_, i) => outputs.get(i)))
    .filter((output) => unstoredPngs.has(output) && !hasPicture(output));
}

/** @param {Lab} notebook */
function storePngs(notebook) {
  for (const output of listUnstored(notebook))
    output.setData({ data: { ...output.data, 'image/png': unstoredPngs.get(output) } });
}

/** @param {Lab} output */
const hasPicture = ({ data }) => 'image/svg+xml' in data || 'image/png' in data;

/**
 * @param {Lab} widgets the module `@lumino/widgets`
 * @param {LocateFace} locateFace
 */
function defineFigureRenderer({ Panel, Widget }, locateFace) {
  /** Holds plotly's renderer and the slider, which is neither scaled nor inverted with the plot. */
  return class FigureRenderer extends Panel {
    /** The specification that is drawn. */
    json = '';

    /** @param {() => Lab} createPlotRenderer */
    constructor(createPlotRenderer) {
      super();
      this.addClass('ql-figure');
      letSwipesScroll(this.node);
      this.createPlotRenderer = createPlotRenderer;
    }

    /** @param {Lab} output */
    renderModel(output) {
      this.output = output;
      // An output is rendered again when its static picture arrives. The plot then keeps its zoom and its step.
      const json = JSON.stringify(output.data[PLOT]);
      if (json !== this.json) {
        this.json = json;
        this.drawing = this.draw(JSON.parse(json));
      }
      return this.drawing;
    }

    /** @param {{ layout?: Record<string, any>, config?: object }} specification */
    async draw(specification) {
      for (const widget of [...this.widgets]) widget.dispose();
      const plot = this.createPlotRenderer();
      unstoredPngs.delete(this.output);
      const frame = new Panel();
      frame.addWidget(plot);
      this.addWidget(frame);
      const { layout = {}, config = {} } = specification;
      const name = findName(layout.meta, this.output.data['text/plain']);
      if (name === undefined) {
        fitPlot(frame.node, plot.node, layout);
        // Plotly writes what it computes into the specification, so it gets the copy.
        return this.renderPlot(plot, { ...this.output.data, [PLOT]: specification });
      }

      // Without access to plotly, only its own slider can move the plot.
      const slider = 'Plotly' in plot.constructor ? findSlider(layout) : undefined;
      const shown = {
        ...specification,
        layout: slider ? removeSlider(layout) : layout,
        config: addSvgButton(config, () => this.getSvg(plot.constructor.Plotly)),
      };
      fitPlot(frame.node, plot.node, shown.layout, slider !== undefined);
      const svg = this.findStoredSvg();
      // Drawing all stored plots at once would delay the opening of a notebook by seconds.
      const picture = svg === undefined ? undefined : frame.node.appendChild(createPicture(svg, name));
      if (picture) await waitUntilVisible(picture);
      await loadFont();
      if (plot.isDisposed) return;
      // Given a stored PNG, plotly's renderer would show that until a mouse enters it.
      await this.renderPlot(plot, { [PLOT]: shown });
      if (plot.isDisposed) return;
      makePlotAccessible(plot.node, name);
      if (picture === document.activeElement) plot.node.querySelector('.modebar-btn')?.focus();
      picture?.remove();
      if (slider === undefined) return;
      const node = createStepSlider(slider, name, (step) =>
        showStep(plot.constructor.Plotly, plot.node, step),
      );
      node.style.width = frame.node.style.width;
      this.addWidget(new Widget({ node }));
    }

    /**
     * Draws a plot, and keeps its PNG out of the output.
     * @param {Lab} plot
     * @param {Lab} data
     */
    async renderPlot(plot, data) {
      const keepPng = (/** @type {string} */ png) => {
        if (!plot.isDisposed) unstoredPngs.set(this.output, png);
      };
      await plot.renderModel({ data, setData: (/** @type {Lab} */ { data }) => keepPng(data['image/png']) });
      // Plotly's renderer, which unlike the site's has this element, takes no PNG of a cell that is not yet laid out.
      if (hasPicture(this.output) || plot.node.offsetWidth > 0 || !plot.node.querySelector('.plot-img'))
        return;
      const { width, height } = data[PLOT].layout ?? {};
      const options = { width: width || 700, height: height || 360, imageDataOnly: true };
      plot.constructor.Plotly?.toImage(plot.node, options).then(keepPng, console.warn);
    }

    /**
     * The kernel stores a plot's picture in its output, except on the site.
     * @returns {string | undefined}
     */
    findStoredSvg() {
      const stored = this.output.data['image/svg+xml'];
      return stored === undefined ? undefined : [stored].flat().join('');
    }

    /**
     * Returns the picture that `save` would write.
     * @param {Lab} Plotly
     * @returns {Promise<string>}
     */
    async getSvg(Plotly) {
      const stored = this.findStoredSvg();
      if (stored !== undefined) return stored;
      const { data, layout = {}, config } = JSON.parse(this.json);
      const still = { ...layout, ...layout.meta?.still };
      const options = { format: 'svg', imageDataOnly: true, width: still.width, height: still.height };
      return completeSvg(await Plotly.toImage({ data, layout: still, config }, options), locateFace);
    }
  };
}

/**
 * Creates the image that stands in for a plot until it is drawn.
 * @param {string} svg
 * @param {string} alt
 */
function createPicture(svg, alt) {
  const src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  const picture = Object.assign(document.createElement('img'), { src, alt, className: 'ql-stand-in' });
  // With this attribute, `fitImages` leaves it at the size of its frame.
  picture.setAttribute('width', '100%');
  // Tab would otherwise skip the plot, which has no toolbar yet.
  picture.tabIndex = 0;
  return picture;
}

/**
 * @param {Element} element
 * @returns {Promise<void>}
 */
function waitUntilVisible(element) {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(element);
  });
}

/**
 * Returns a figure's alternative text or the best substitute, or undefined for another library's plot without a text.
 * @param {{ alt?: unknown, caption?: unknown, name?: unknown } | undefined} meta
 * @param {unknown} plainText
 * @returns {string | undefined}
 */
function findName(meta, plainText) {
  const texts = [meta?.alt, plainText, meta?.caption, meta?.name];
  return texts.filter((text) => typeof text === 'string').find((text) => text.trim() !== '');
}
