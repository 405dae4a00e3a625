/** Turns the left margin of an element into spaces, which every format can print. */
import type { Element } from 'hast';
import { isAnyCaption } from './caption-labels.js';
import { type Block, createText, type Inline } from './document-model.js';
import { getStyle } from './html-tree.js';

const PIXELS_PER_UNIT: { readonly [unit: string]: number } = {
  px: 1,
  pt: 4 / 3,
  em: 14,
  rem: 16,
  ch: 8,
  mm: 3.78,
  cm: 37.8,
  in: 96,
  '%': 8,
};
const PIXELS_PER_SPACE = 4;
/** A larger margin centres its text, and would leave no room on a page. */
const MAX_SPACES = 60;

function countSpaces(length: string): number {
  const [, number = '0', unit = ''] = /^([\d.]+)([a-z%]+)/i.exec(length) ?? [];
  const pixels = Number(number) * (PIXELS_PER_UNIT[unit.toLowerCase()] ?? 0);
  return Math.min(Math.round(pixels / PIXELS_PER_SPACE) || 0, MAX_SPACES);
}

function readLeft(element: Element, property: string): string {
  const [top = '', right = top, , left = right] = getStyle(element, property).split(/\s+/);
  return getStyle(element, `${property}-left`) || left;
}

const createSpaces = (count: number): Inline[] => (count > 0 ? [createText('\u00a0'.repeat(count))] : []);

/** @param nodes the converted content of `element` */
export function indent(nodes: (Block | Inline)[], element: Element): (Block | Inline)[] {
  const margin = countSpaces(readLeft(element, 'margin')) + countSpaces(readLeft(element, 'padding'));
  const first = margin + countSpaces(getStyle(element, 'text-indent'));
  if (first === 0) return nodes;
  if (element.tagName === 'span') return [...createSpaces(margin), ...nodes];
  return nodes.map((node) => {
    if (node.type !== 'paragraph' || isAnyCaption(node as Block)) return node;
    if (node.content.some((part) => part.type === 'equation' && part.display)) return node;
    const lines = node.content.flatMap((part) =>
      part.type === 'break' ? [part, ...createSpaces(margin)] : part,
    );
    return { ...node, content: [...createSpaces(first), ...lines] };
  });
}
