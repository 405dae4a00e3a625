import { type FontRequest, segmentByFace } from './font-fallback.js';
import { advance, type Face, fontFamily, lineHeights } from './fonts.js';
import { type Box, union } from './svg-geometry.js';

/**
 * Measures SVG text from font metrics. linkedom has no layout engine, and plotly needs the sizes of labels and
 * legends.
 */

/** The inherited style of a text. */
interface Style {
  readonly families: string;
  readonly size: number;
  readonly weight: string;
  readonly style: string;
  readonly anchor: string;
}

/** A stretch of text in one style. */
export interface Run {
  readonly node: ChildNode;
  readonly owner: Element;
  readonly request: FontRequest;
  readonly face: Face;
  readonly words: string;
  readonly chunk: Chunk;
  readonly left: number;
  readonly width: number;
  readonly baseline: number;
  readonly top: number;
  readonly bottom: number;
}

/** A stretch of text that is anchored as a whole: it begins where an absolute x is given. */
interface Chunk {
  readonly start: number;
  readonly anchor: string;
  end: number;
}

/** The box of a `<text>`, or of one `<tspan>` in it, before any transform; undefined where nothing is written. */
export function textBox(element: Element): Box | undefined {
  return union(
    runsOf(element)
      .filter((run) => run.width > 0)
      .map((run) => {
        const left = findStart(run);
        return { left, right: left + run.width, top: run.top, bottom: run.bottom };
      }),
  );
}

/** The advance width of a `<text>` or `<tspan>`. */
export function textLength(element: Element): number {
  return runsOf(element).reduce((sum, run) => sum + run.width, 0);
}

/** The runs of a `<text>` or `<tspan>`, in order. */
export function runsOf(element: Element): Run[] {
  const text = element.closest('text') ?? element;
  const runs: Run[] = [];
  const pen = { x: 0, y: 0 };
  let chunk: Chunk | undefined;
  const walk = (node: Element, style: Style): void => {
    const x = lengthOf(node, 'x', style.size);
    const y = lengthOf(node, 'y', style.size);
    if (x !== undefined) pen.x = x;
    if (y !== undefined) pen.y = y;
    if (x !== undefined || y !== undefined) chunk = undefined;
    pen.x += lengthOf(node, 'dx', style.size) ?? 0;
    pen.y += lengthOf(node, 'dy', style.size) ?? 0;
    for (const child of node.childNodes) {
      if (child.nodeType === 3) write(child, node, style);
      else if (child.nodeType === 1) walk(child as Element, styleOf(child as Element, style));
    }
  };
  const write = (node: ChildNode, owner: Element, style: Style): void => {
    const request = {
      families: style.families,
      weight: style.weight.startsWith('bold') ? 700 : Number(style.weight) || 400,
      italic: /^(italic|oblique)/.test(style.style),
    };
    for (const { face, text: words } of segmentByFace(node.nodeValue ?? '', request)) {
      const { ascent, descent } = lineHeights(face);
      const width = advance(face, words) * style.size;
      chunk ??= { start: pen.x, anchor: style.anchor, end: pen.x };
      const top = pen.y - ascent * style.size;
      const bottom = pen.y + descent * style.size;
      runs.push({
        node,
        owner,
        request,
        face,
        words,
        chunk,
        left: pen.x,
        width,
        baseline: pen.y,
        top,
        bottom,
      });
      pen.x += width;
      chunk.end = pen.x;
    }
  };
  walk(text, inherited(text));
  return text === element ? runs : runs.filter((run) => element.contains(run.owner));
}

/** The x at which a run begins, once its line is anchored. */
export const findStart = (run: Run): number => run.left + shift(run.chunk);

function shift(chunk: Chunk): number {
  if (chunk.anchor === 'middle') return (chunk.start - chunk.end) / 2;
  return chunk.anchor === 'end' ? chunk.start - chunk.end : 0;
}

function inherited(element: Element): Style {
  const chain: Element[] = [];
  for (let at: Element | null = element; at; at = at.parentElement) chain.unshift(at);
  const initial: Style = { families: fontFamily, size: 16, weight: '400', style: 'normal', anchor: 'start' };
  return chain.reduce((style, one) => styleOf(one, style), initial);
}

function styleOf(element: Element, parent: Style): Style {
  const own = declarations(element);
  const size = own('font-size');
  return {
    families: own('font-family') ?? parent.families,
    size: size === undefined ? parent.size : toPixels(size, parent.size),
    weight: own('font-weight') ?? parent.weight,
    style: own('font-style') ?? parent.style,
    anchor: own('text-anchor') ?? parent.anchor,
  };
}

/** An element's own value of a property: its style's, else its attribute's. */
function declarations(element: Element): (property: string) => string | undefined {
  const inline = element.getAttribute('style') ?? '';
  return (property) => {
    const found = new RegExp(`(?:^|[;\\s])${property}\\s*:\\s*([^;]+)`).exec(inline)?.[1]?.trim();
    return found ?? element.getAttribute(property) ?? undefined;
  };
}

function lengthOf(element: Element, attribute: string, size: number): number | undefined {
  const value = element.getAttribute(attribute);
  return value === null || value === '' ? undefined : toPixels(value, size);
}

function toPixels(value: string, size: number): number {
  const number = Number.parseFloat(value);
  if (!Number.isFinite(number)) return size;
  if (value.endsWith('%')) return (number / 100) * size;
  return value.endsWith('em') ? number * size : number;
}
