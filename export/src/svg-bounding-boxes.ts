import { textBox } from './measure-svg-text.js';
import {
  apply,
  type Box,
  boundingBox,
  compose,
  identity,
  intersection,
  type Matrix,
  type Point,
  parseTransform,
  pathPoints,
  transformBox,
  union,
} from './svg-geometry.js';

/** The bounding box of an SVG element in its own coordinates, like `getBBox`. */
export function ownBox(element: Element): Box | undefined {
  return boxUnder(element, identity);
}

/** The bounding box of an SVG element in the root's coordinates, like `getBoundingClientRect`. */
export function pictureBox(element: Element): Box | undefined {
  return boxUnder(element, pictureMatrix(element));
}

/** The points of a path in the root's coordinates. */
export function picturePoints(path: Element): Point[] {
  const matrix = pictureMatrix(path);
  return pathPoints(path.getAttribute('d') ?? '').map((point) => apply(matrix, point));
}

/** The bounding box of an element after clipping. */
export function visibleBox(element: Element): Box | undefined {
  let box = pictureBox(element);
  for (let at: Element | null = element; at && box; at = at.parentElement) {
    const clip = findClipBox(at);
    if (clip) box = intersection(box, clip);
  }
  return box;
}

/** The box to which an element's own clip path limits it, in the root's coordinates. */
export function findClipBox(element: Element): Box | undefined {
  const shape = clipOf(element);
  return shape && transformBox(pictureMatrix(element), shape);
}

/** The shapes and texts that lie entirely outside `view`. */
export function listHiddenShapes(parent: Element, view: Box, outer = identity): Element[] {
  return [...parent.children].flatMap((element) => {
    if (!/^(g|path|rect|circle|line|image|text)$/.test(element.tagName)) return [];
    const matrix = compose(outer, transformOf(element));
    if (element.tagName === 'g') return listHiddenShapes(element, view, matrix);
    const box = shapeBox(element);
    if (!box) return [];
    // A mitred corner extends up to two stroke widths beyond the outline.
    const stroke = Number(/stroke-width:\s*([\d.]+)/.exec(element.getAttribute('style') ?? '')?.[1] ?? 1);
    const reach = 2 * Math.max(stroke, 1);
    const { left, top, right, bottom } = box;
    const painted = { left: left - reach, top: top - reach, right: right + reach, bottom: bottom + reach };
    return intersection(view, transformBox(matrix, painted)) ? [] : [element];
  });
}

/** The clip path of each clipped group. Searching the picture again for each of the group's texts would take quadratic time. */
const clipPaths = new WeakMap<Element, Element | undefined>();

/** An element's clip rectangle, in its own coordinates. */
function clipOf(element: Element): Box | undefined {
  const id = /url\(["']?#([^"')]+)/.exec(element.getAttribute('clip-path') ?? '')?.[1];
  if (id === undefined) return undefined;
  if (!clipPaths.has(element)) {
    const clips = [...(element.closest('svg')?.querySelectorAll('clipPath') ?? [])];
    clipPaths.set(
      element,
      clips.find((clip) => clip.id === id),
    );
  }
  const inside = clipPaths.get(element)?.firstElementChild;
  return inside ? shapeBox(inside) : undefined;
}

function pictureMatrix(element: Element): Matrix {
  let matrix = transformOf(element);
  for (let at = element.parentElement; at; at = at.parentElement) matrix = compose(transformOf(at), matrix);
  return matrix;
}

function transformOf(element: Element): Matrix {
  const text = element.getAttribute('transform');
  return text ? parseTransform(text) : identity;
}

const neverDrawn = new Set(['defs', 'clipPath', 'style', 'title', 'desc', 'metadata']);

function boxUnder(element: Element, matrix: Matrix): Box | undefined {
  if (neverDrawn.has(element.tagName) || /display:\s*none/.test(element.getAttribute('style') ?? ''))
    return undefined;
  if (element.tagName === 'g' || element.tagName === 'svg' || element.tagName === 'a') {
    const inside = [...element.children].map((child) => boxUnder(child, compose(matrix, transformOf(child))));
    return union(inside.filter((box) => box !== undefined));
  }
  const box = shapeBox(element);
  return box && transformBox(matrix, box);
}

function shapeBox(element: Element): Box | undefined {
  const number = (name: string): number => Number.parseFloat(element.getAttribute(name) ?? '') || 0;
  switch (element.tagName) {
    case 'text':
    case 'tspan':
      return textBox(element);
    case 'path':
      return boundingBox(pathPoints(element.getAttribute('d') ?? ''));
    case 'rect':
    case 'image':
      return rectangle(number('x'), number('y'), number('width'), number('height'));
    case 'circle':
      return rectangle(
        number('cx') - number('r'),
        number('cy') - number('r'),
        2 * number('r'),
        2 * number('r'),
      );
    case 'line':
      return boundingBox([
        { x: number('x1'), y: number('y1') },
        { x: number('x2'), y: number('y2') },
      ]);
    default:
      return undefined;
  }
}

function rectangle(left: number, top: number, width: number, height: number): Box {
  return { left, top, right: left + width, bottom: top + height };
}
