import { ArgumentError } from '../../util/arguments/errors.js';
import type { PlotlyPart, Size } from './figure-types.js';
import { readPart } from './layout-overrides.js';
import type { Style } from './options.js';
import { type TextBlock, wrapText } from './text-layout.js';
import { FONT_SIZE, INK } from './theme.js';

export type Margin = Readonly<Record<'l' | 'r' | 't' | 'b', number>>;

/** The geometry of a chart, in pixels. */
export interface Frame extends Size {
  readonly margin: Margin;
  readonly fontSize: number;
  /** Whether some text that cannot be wrapped is too large for its place. */
  readonly overflows?: boolean;
}

const MIN_FONT_SIZE = 4;
/** The share of the width and height below which the default font shrinks. */
const MIN_PLOT_SHARE = 0.4;
const MIN_PLOT_PIXELS = 30;

export function measurePlotArea({ width, height, margin }: Omit<Frame, 'fontSize'>): Size {
  return { width: width - margin.l - margin.r, height: height - margin.t - margin.b };
}

/** The margins that a chart needs, aligned with neighbouring panels and overridden by the user's layout. */
export function adjustMargin({ minMargin, layout }: Style, { l, r, t, b }: Margin): Margin {
  return {
    l,
    r,
    t: Math.max(t, minMargin?.t ?? 0),
    b: Math.max(b, minMargin?.b ?? 0),
    ...readPart(layout, 'margin'),
  };
}

/** Plans a frame at the user's font size, or else at the largest one up to the default that leaves room for the plot. */
export function fitFrame<Planned extends Frame>(style: Style, plan: (fontSize: number) => Planned): Planned {
  for (let size = style.fontSize ?? Math.min(FONT_SIZE, style.maxFontSize ?? FONT_SIZE); ; size--) {
    const frame = plan(size);
    const { width, height } = measurePlotArea(frame);
    if (style.fontSize === undefined && style.layout.margin === undefined) {
      const isHighEnough =
        style.height === undefined ||
        style.minMargin !== undefined ||
        height >= MIN_PLOT_SHARE * frame.height;
      if (
        size <= MIN_FONT_SIZE ||
        (isHighEnough && !frame.overflows && width >= MIN_PLOT_SHARE * frame.width)
      )
        return frame;
    } else if (Math.min(width, height) >= MIN_PLOT_PIXELS && !frame.overflows) return frame;
    else {
      throw new ArgumentError(
        `A chart or panel of ${Math.round(frame.width)} × ${Math.round(frame.height)} pixels has no room for its plot and labels at font size ${size}. ` +
          'Increase width and height, or reduce fontSize.',
      );
    }
  }
}

/** The size that a user's layout gives the font at `path`, such as 'xaxis.tickfont'. */
export function readFontSize({ layout }: Style, path: string, fallback: number): number {
  return (path.split('.').reduce(readPart, layout).size as number | undefined) ?? fallback;
}

/** The title, with the space around it and for a subtitle included in its height. */
export function wrapTitle(style: Style, fontSize: number, width: number): TextBlock {
  const size = readFontSize(style, 'title.font', Math.round(1.15 * fontSize));
  const block = wrapText(style.title ?? '', size, width - fontSize);
  const padding = 'subtitle' in readPart(style.layout, 'title') ? 1.6 : 0.3;
  return block.height === 0 ? block : { ...block, height: Math.ceil(block.height + padding * size) };
}

export function drawTitle({ text, size }: TextBlock): PlotlyPart {
  if (text === '') return {};
  // Plotly anchors a single line by its top, and several by their first baseline.
  const pad = { t: Math.round((text.includes('<br>') ? 1.2 : 0.5) * size) };
  return { title: { text, x: 0.5, y: 1, yanchor: 'top', pad, font: { size, color: INK } } };
}

/** The title and fonts of an axis. */
export function drawAxisText({ text, size }: TextBlock, fontSize: number): PlotlyPart {
  return {
    title: { text, font: { size }, standoff: Math.round(fontSize / 2) },
    tickfont: { size: fontSize },
  };
}
