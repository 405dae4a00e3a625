import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { DOMWindow } from 'jsdom';
import type { Drawing, PlotlyPart, Size } from './figure-types.js';
import { textLength } from './measure-svg-text.js';
import { ownBox, pictureBox } from './svg-bounding-boxes.js';
import { type Box, lengthOf, pathPoints, pointAlong } from './svg-geometry.js';

let page: Promise<DOMWindow> | undefined;

/** The shared jsdom window in which plotly runs. It is created on first use, which takes most of a second. */
export function getWindow(): Promise<DOMWindow> {
  page ??= load().catch((error: unknown) => {
    page = undefined;
    throw error;
  });
  return page;
}

interface Plotly {
  PlotSchema: { get(): { layout: object } };
  toImage(spec: object, options: object): Promise<string>;
  validate(data: object, layout: object): { code: string; container: string; msg: string }[] | undefined;
}

const loaded = new Map<string, Plotly>();

let queue: Promise<unknown> = Promise.resolve();

/** Returns plotly's raw SVG for a plot. Calls run one at a time. */
export function drawWithPlotly(data: readonly PlotlyPart[], layout: PlotlyPart, size: Size): Promise<string> {
  const spec = JSON.stringify({
    data,
    layout: { ...layout, ...size, autosize: false, legend: unscrolled(layout.legend) },
  });
  const drawn = queue.then(async () => {
    const window = await getWindow();
    const plotly = await plotlyFor(data, window);
    return plotly.toImage(window.JSON.parse(spec) as object, { format: 'svg', imageDataOnly: true, ...size });
  });
  queue = drawn.catch(() => undefined);
  return drawn;
}

/** A warning for each attribute of a layout that plotly would silently ignore: unknown names and invalid values. */
export async function checkLayout({ data, layout }: Drawing): Promise<string[]> {
  const window = await getWindow();
  const plotly = await plotlyFor(data, window);
  const copy = (value: object): object => window.JSON.parse(JSON.stringify(value));
  return [...(plotly.validate(copy(data), copy(layout)) ?? [])]
    .filter(
      ({ code, container }) =>
        container === 'layout' && ['schema', 'value', 'object', 'array'].includes(code),
    )
    .map(({ msg }) => `${msg}, so plotly ignores it. See https://plotly.com/javascript/reference/layout/.`);
}

/** A browser scrolls a tall legend; a static picture must show all of it. */
function unscrolled(legend: unknown): object {
  const { maxheight = 100_000, ...others } = (legend ?? {}) as { maxheight?: number };
  return { maxheight, ...others };
}

/** The trace types in plotly's basic bundle, which loads in a quarter of the time and draws them identically. */
const BASIC: readonly unknown[] = [undefined, 'scatter', 'bar', 'pie'];

const fileFor = (data: readonly PlotlyPart[]): string =>
  data.every(({ type }) => BASIC.includes(type))
    ? 'plotly.js-basic-dist-min/plotly-basic.min.js'
    : 'plotly.js-dist-min/plotly.min.js';

/** The source of the smallest plotly bundle that supports these traces. */
export function plotlySource(data: readonly PlotlyPart[]): Promise<string> {
  return readFile(createRequire(import.meta.url).resolve(fileFor(data)), 'utf8');
}

async function plotlyFor(data: readonly PlotlyPart[], window: DOMWindow): Promise<Plotly> {
  const file = fileFor(data);
  const found = loaded.get(file);
  if (found !== undefined) return found;
  window.eval(await plotlySource(data));
  const { Plotly: plotly } = window as unknown as { Plotly: Plotly };
  cacheSchema(plotly);
  loaded.set(file, plotly);
  return plotly;
}

/** `validate` rebuilds plotly's whole schema on every call, which takes half as long as drawing a simple figure. */
function cacheSchema({ PlotSchema }: Plotly): void {
  const { get: buildSchema } = PlotSchema;
  let schema: ReturnType<typeof buildSchema> | undefined;
  PlotSchema.get = () => {
    schema ??= buildSchema();
    // `validate` adds the layout attributes of the figure's trace types, which must not reach the next figure.
    return { ...schema, layout: structuredClone(schema.layout) };
  };
}

async function load(): Promise<DOMWindow> {
  const { JSDOM, VirtualConsole } = await import('jsdom');
  const { window } = new JSDOM('<!DOCTYPE html><html><body></body></html>', {
    runScripts: 'outside-only',
    pretendToBeVisual: true,
    virtualConsole: new VirtualConsole(),
  });
  addGeometryApis(window);
  return window;
}

/** Adds the geometry APIs that plotly needs and jsdom lacks. */
function addGeometryApis(window: DOMWindow): void {
  const { SVGElement, Element, HTMLCanvasElement, URL } = window;
  URL.createObjectURL = () => 'blob:none';
  HTMLCanvasElement.prototype.getContext = () => null;
  Element.prototype.getBoundingClientRect = function (this: Element) {
    return rectangle(this instanceof SVGElement ? pictureBox(this) : undefined);
  };
  Object.assign(SVGElement.prototype, {
    getBBox(this: SVGElement) {
      return rectangle(ownBox(this));
    },
    getComputedTextLength(this: SVGElement) {
      return textLength(this);
    },
    getTotalLength(this: SVGElement) {
      return lengthOf(pathPoints(this.getAttribute('d') ?? ''));
    },
    getPointAtLength(this: SVGElement, along: number) {
      return pointAlong(pathPoints(this.getAttribute('d') ?? ''), along);
    },
  });
}

function rectangle({ left, top, right, bottom }: Box = { left: 0, top: 0, right: 0, bottom: 0 }): DOMRect {
  const sides = { left, top, right, bottom, x: left, y: top, width: right - left, height: bottom - top };
  return { ...sides, toJSON: () => sides };
}
