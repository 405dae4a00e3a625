/** Figures, drawn with the part of plotly that they need: scatter traces. */
import type Plotly from 'plotly.js-basic-dist-min';
import { base } from '../page/base-urls.js';
import { getSharedModule } from '../page/shared-modules.js';

const PLOT = 'application/vnd.plotly.v1+json';

/** Loaded when it is first needed. */
export const loadPlotly = async (): Promise<typeof Plotly> =>
  ((await import(new URL('plotly.js', base).href)) as { default: typeof Plotly }).default;

/** What JupyterLab draws figures with. */
export async function createPlotRenderer(): Promise<object> {
  // The bundler would drop a static import, since the package declares that it has no side effects.
  await import('../../../scripts/fit-figures.js');
  const { Widget } = await getSharedModule<{ Widget: new () => { readonly node: HTMLElement } }>(
    '@lumino/widgets',
  );
  class Plot extends Widget {
    async renderModel({ data }: { readonly data: Record<string, object> }): Promise<void> {
      await (await loadPlotly()).react(this.node, { ...data[PLOT] });
    }
  }
  return { safe: true, mimeTypes: [PLOT], createRenderer: () => new Plot() };
}
