/** Source code as lines of coloured text. */
import type { Element, Nodes } from 'hast';
import bash from 'highlight.js/lib/languages/bash';
import javascript from 'highlight.js/lib/languages/javascript';
import json from 'highlight.js/lib/languages/json';
import python from 'highlight.js/lib/languages/python';
import typescript from 'highlight.js/lib/languages/typescript';
import { createLowlight } from 'lowlight';
import { type Block, createText, type Text, type TextStyle, toPlainText } from './document-model.js';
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
  const value = source.trimEnd();
  const canHighlight =
    lowlight.registered(language) && value.split('\n').every((line) => line.length <= MAX_HIGHLIGHTED_LINE);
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
  const append = (text: string, style: TextStyle): void => {
    const line = lines.at(-1) as Text[];
    // A tab's width depends on the text before it, which may have another style.
    const before = text.includes('\t') ? toPlainText(line) : '';
    line.push(createText(expandTabs(before + text, TAB_SIZE).slice(before.length), style));
  };
  const visit = (node: Nodes, style: TextStyle): void => {
    if (node.type === 'text') {
      for (const [index, part] of readText(node.value).split('\n').entries()) {
        if (index > 0) lines.push([]);
        if (part) append(part, style);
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
