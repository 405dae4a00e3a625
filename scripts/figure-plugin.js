/**
 * A JupyterLab plugin that gives figures a name and a step slider for the keyboard. It changes only what is displayed:
 * the stored output keeps plotly's own slider, for front ends without this extension.
 */
import {
  createStepSlider,
  findSlider,
  makePlotAccessible,
  removeSlider,
  STEP_SLIDER_CSS,
  showStep,
} from '../export/src/live-figure.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

const PLOT = 'application/vnd.plotly.v1+json';

// A plot that is scaled down to its cell must not leave scroll bars for its full size.
const CSS = `${STEP_SLIDER_CSS}
.jp-OutputArea .ql-figure.jp-OutputArea-output { overflow: hidden; }
.ql-figure .step-slider { color: var(--jp-content-font-color1); font: 15px/1.35 var(--jp-content-font-family); }`;

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 * @returns {Promise<object>}
 */
export async function createFigurePlugin(name, getSharedModule) {
  const { RenderMimeRegistry } = await getSharedModule('@jupyterlab/rendermime');
  const FigureRenderer = defineFigureRenderer(await getSharedModule('@lumino/widgets'));
  return {
    id: `${name}:figures`,
    description: 'Makes figures usable with a keyboard and a screen reader.',
    autoStart: true,
    activate() {
      document.head.append(Object.assign(document.createElement('style'), { textContent: CSS }));
      // Each notebook has its own copy of the registry, and plotly's extension may be activated after this one.
      const { createRenderer } = RenderMimeRegistry.prototype;
      RenderMimeRegistry.prototype.createRenderer = function (/** @type {string} */ type) {
        const create = () => createRenderer.call(this, type);
        return type === PLOT ? new FigureRenderer(create) : create();
      };
    },
  };
}

/** @param {Lab} widgets the module `@lumino/widgets` */
function defineFigureRenderer({ Panel, Widget }) {
  /** Holds plotly's renderer and the slider, which is neither scaled nor inverted with the plot. */
  return class FigureRenderer extends Panel {
    /** The specification that is drawn. */
    json = '';

    /** @param {() => Lab} createPlotRenderer */
    constructor(createPlotRenderer) {
      super();
      this.addClass('ql-figure');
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

    /** @param {{ layout?: Record<string, any> }} specification */
    async draw(specification) {
      for (const widget of [...this.widgets]) widget.dispose();
      const plot = this.createPlotRenderer();
      this.addWidget(plot);
      const { layout = {} } = specification;
      const name = findName(layout.meta, this.output.data['text/plain']);
      if (name === undefined) return plot.renderModel(this.output);

      // Without access to plotly, only its own slider can move the plot.
      const slider = 'Plotly' in plot.constructor ? findSlider(layout) : undefined;
      await plot.renderModel({
        // Given a stored PNG, plotly's renderer would show that until a mouse enters it.
        data: { [PLOT]: { ...specification, layout: slider ? removeSlider(layout) : layout } },
        setData: (/** @type {Lab} */ { data }) => {
          if (!plot.isDisposed) this.storePng(data['image/png']);
        },
      });
      if (plot.isDisposed) return;
      makePlotAccessible(plot.node, name);
      if (slider === undefined) return;
      const node = createStepSlider(slider, name, (step) =>
        showStep(plot.constructor.Plotly, plot.node, step),
      );
      if (layout.width) node.style.maxWidth = `${layout.width}px`;
      this.addWidget(new Widget({ node }));
    }

    /**
     * Adds the picture that plotly's renderer takes of a plot to the output, unless it has one.
     * @param {string} png
     */
    storePng(png) {
      const { data } = this.output;
      if (data['image/png'] === undefined) this.output.setData({ data: { ...data, 'image/png': png } });
    }
  };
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
