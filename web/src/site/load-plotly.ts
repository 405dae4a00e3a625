import { base } from '../page/base-urls.js';

type Bundle = typeof import('./plotly-bundle.js');

/** The trace types of the basic bundle, which would draw any other as a scatter plot. */
const BASIC: readonly unknown[] = [undefined, 'scatter', 'bar', 'pie'];

/** Loads the smallest bundle that can draw `plot`. The library's own figures need only the basic one. */
export async function loadPlotly(
  plot: { readonly data?: readonly { readonly type?: unknown }[] } = {},
): Promise<Bundle> {
  const isBasic = (plot.data ?? []).every(({ type }) => BASIC.includes(type));
  return (await import(new URL(isBasic ? 'plotly.js' : 'plotly-full.js', base).href)) as Bundle;
}
