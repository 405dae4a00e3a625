/** Source code as lines of coloured text. */
import type { Element, Nodes } from 'hast';
import bash from 'highlight.js/lib/languages/bash';
import javascript from 'highlight.js/lib/languages/javascript';
import json from 'highlight.js/lib/languages/json';
import python from 'highlight.js/lib/languages/python';
import typescript from 'highlight.js/lib/languages/typescript';
import { createLowlight } from 'lowlight';
import { type Block, createText, type Text, type TextStyle } from './document-model.js';
import { expandTabs } from './format-output.js';
import { getAttribute } from './html-tree.js';

const lowlight = createLowlight({ bash, javascript, json, python, typescript });

const THEME: readonly [RegExp, TextStyle][] = [
  [/hljs-keyword/, { color: '#a0206e' }],
  [/hljs-(string|regexp)/, { color: '#00674d' }],
  [/hljs-(number|literal)/, { color: '#a33b00' }],
  [/hljs-(title|built_in|type)/, { color: '#005a9e' }],
  [/hljs-comment/, { color: '#666666', italic: true }],
];

/** Highlighting takes quadratic time on very long lines. */
const MAX_HIGHLIGHTED_LINE = 2000;
const TAB_SIZE = 4;

export function highlightCode(source: string, language: string): Block {
  const code = source
    .trimEnd()
    .split('\n')
    .map((line) => expandTabs(line, TAB_SIZE));
  const value = code.join('\n');
  const canHighlight =
    lowlight.registered(language) && code.every((line) => line.length <= MAX_HIGHLIGHTED_LINE);
  return convertCode(
    canHighlight ? lowlight.highlight(language, value) : { type: 'text', value },
    (element) => THEME.find(([scope]) => scope.test(getAttribute(element, 'className')))?.[1],
  );
}

/** @param findStyle returns the style of an element's text, or undefined for that of its parent */
export function convertCode(
  root: Nodes,
  findStyle: (element: Element, inherited: TextStyle) => TextStyle | undefined,
  readText = (text: string): string => text,
): Block {
  const lines: Text[][] = [[]];
  const visit = (node: Nodes, style: TextStyle): void => {
    if (node.type === 'text') {
      for (const [index, part] of readText(node.value).split('\n').entries()) {
        if (index > 0) lines.push([]);
        if (part) lines.at(-1)?.push(createText(expandTabs(part, TAB_SIZE), style));
      }
    } else if (node.type === 'element' && node.tagName === 'br') {
      lines.push([]);
    } else if ('children' in node) {
      const own = node.type === 'element' ? findStyle(node, style) : undefined;
      for (const child of node.children) visit(child, own ?? style);
    }
  };
  visit(root, {});
  if (lines.length > 1 && lines.at(-1)?.length === 0) lines.pop();
  return { type: 'code', lines };
}
