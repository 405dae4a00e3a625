import type { FigureParts, PlotlyPart, Relayout, Size } from './figure-types.js';

interface Original {
  readonly relayout: Relayout;
  /** JSON snapshots, which reveal changes made in place as well as in a copy. */
  readonly data: string;
  readonly layout: string;
}

/** Keyed by the traces, so that a figure stays plain data and `{ ...figure }` can still be laid out again. */
const originals = new WeakMap<readonly PlotlyPart[], Original>();

export function registerRelayout({ data, layout }: FigureParts, relayout: Relayout): void {
  originals.set(data, { relayout, data: JSON.stringify(data), layout: JSON.stringify(layout) });
}

/** The figure laid out for `size`, or undefined if its chart cannot do that without losing a user's changes. */
export function relayoutFigure(figure: FigureParts, size: Size): FigureParts | undefined {
  const original = originals.get(figure.data);
  if (original?.data !== JSON.stringify(figure.data)) return undefined;
  if (original.layout !== JSON.stringify(figure.layout)) return undefined;
  const { data, layout } = original.relayout(size);
  return { ...figure, data, layout };
}
