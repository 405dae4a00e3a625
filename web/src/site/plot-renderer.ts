/** Displays figures with plotly's basic bundle, since they need only scatter traces. */
import type Plotly from 'plotly.js-basic-dist-min';
import { base } from '../page/base-urls.js';
import { getSharedModule } from '../page/shared-modules.js';

const PLOT = 'application/vnd.plotly.v1+json';

export const loadPlotly = async (): Promise<typeof Plotly> =>
  ((await import(new URL('plotly.js', base).href)) as { default: typeof Plotly }).default;

/** Creates JupyterLab's MIME renderer for plots. */
export async function createPlotRenderer(): Promise<object> {
  const { Widget } = await getSharedModule<{ Widget: new () => { readonly node: HTMLElement } }>(
    '@lumino/widgets',
  );
  class Plot extends Widget {
    /** For scripts/figure-plugin.js, which finds it in the same place in plotly's own renderer. */
    static Plotly: typeof Plotly | null = null;

    async renderModel({ data }: { readonly data: Record<string, object> }): Promise<void> {
      Plot.Plotly = await loadPlotly();
      await Plot.Plotly.react(this.node, { ...data[PLOT] });
    }
  }
  return { safe: true, mimeTypes: [PLOT], createRenderer: () => new Plot() };
}
