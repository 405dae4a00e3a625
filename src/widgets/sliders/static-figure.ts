import { removeAdvice } from '../../engines/built-ins/unproven-results.js';
import { escapeMarkup } from '../../figures/core/format-text.js';
import { applyTheme, FAINT, HAIRLINE, LINE, MARKER, seriesStyle } from '../../figures/core/theme.js';
import { Figure } from '../../figures/figure/figure.js';
import { formatShortPercent } from '../../util/text/format-text.js';

/** The precomputed curves for all slider positions. */
export interface Curves {
  readonly outcomes: readonly string[];
  readonly parameters: readonly { readonly name: string; readonly values: readonly number[] }[];
  /** By comma-separated parameter values, such as `5,2`: a label, and one row of probabilities per outcome. */
  readonly curves: {
    readonly [values: string]: {
      readonly words: string;
      readonly rows: readonly (readonly number[])[];
      /** Present if no run fails although the values are outside the protocol's proven range. */
      readonly notice?: string;
    };
  };
}

/** The state that the page and the kernel share. */
export interface SlidersState {
  readonly data: Curves;
  readonly values: { readonly [parameter: string]: number };
}

/** The curves that the sliders select, with both axes in per cent. */
function selectCurves({ data, values }: SlidersState) {
  const key = data.parameters.map(({ name }) => values[name]).join();
  const { words, rows, notice } = data.curves[key] as Curves['curves'][string];
  const curves = rows.map((row, i) => ({ outcome: data.outcomes[i] as string, y: row.map((p) => 100 * p) }));
  return { words, curves, notice, loss: Math.round(100 * (values.loss as number)) };
}

/** The positions of the sliders and the probabilities there. */
export function describeSliders(state: SlidersState): string {
  const { words, curves, loss, notice } = selectCurves(state);
  const readings = curves.map(
    ({ outcome, y }) => `${outcome} ${formatShortPercent((y[loss] as number) / 100, 1)}`,
  );
  const text = `Sliders at ${loss}% message loss${words ? `, ${words}` : ''}: ${readings.join(', ')}.`;
  return notice === undefined ? text : `${text} ${removeAdvice(notice)}`;
}

/** The selected curves, with the selected loss rate marked. */
export function drawSliders(state: SlidersState): Figure {
  const { curves, loss } = selectCurves(state);
  const data = curves.flatMap(({ outcome, y }, i) => {
    const { colour: color, dash, symbol } = seriesStyle(i);
    const line = { color, dash, width: LINE };
    const marker = { color, symbol, size: MARKER };
    return [
      { type: 'scatter', mode: 'lines', name: escapeMarkup(outcome), x: [...y.keys()], y, line },
      {
        type: 'scatter',
        mode: 'markers',
        x: [loss],
        y: [y[loss]],
        marker,
        showlegend: false,
        cliponaxis: false,
      },
    ];
  });
  const line = { color: FAINT, width: HAIRLINE, dash: 'dot' };
  const layout = applyTheme({
    showlegend: true,
    legend: { orientation: 'h', x: 0, y: 1.02, yanchor: 'bottom' },
    xaxis: { range: [0, 100], title: { text: 'Message loss (%)' } },
    yaxis: { range: [-2, 102], title: { text: 'Probability (%)' } },
    shapes: [{ type: 'line', layer: 'below', x0: loss, x1: loss, y0: 0, y1: 100, line }],
  });
  const caption = describeSliders(state);
  return new Figure({ name: 'sliders', data, layout, alt: caption, caption, rows: [] });
}
