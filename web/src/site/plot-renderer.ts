/** Displays figures with plotly. */
import type Plotly from 'plotly.js-basic-dist-min';
import { getSharedModule } from '../page/shared-modules.js';
import { loadPlotly } from './load-plotly.js';

const PLOT = 'application/vnd.plotly.v1+json';

/** Creates JupyterLab's MIME renderer for plots. */
export async function createPlotRenderer(): Promise<object> {
  const { Widget } = await getSharedModule<{ Widget: new () => { readonly node: HTMLElement } }>(
    '@lumino/widgets',
  );
  // Each plot has a class of its own, because plots may need different bundles.
  const createRenderer = (): object => {
    class Plot extends Widget {
      /** For jupyterlab/figure-plugin.js, which finds it in the same place in plotly's own renderer. */
      static Plotly: typeof Plotly | null = null;

      async renderModel({ data }: { readonly data: Record<string, object> }): Promise<void> {
        Plot.Plotly = (await loadPlotly(data[PLOT])).default;
        await Plot.Plotly.react(this.node, { ...data[PLOT] });
      }
    }
    return new Plot();
  };
  return { safe: true, mimeTypes: [PLOT], createRenderer };
}
