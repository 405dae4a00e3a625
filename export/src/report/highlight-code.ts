/** Source code and text output as lines of coloured text. */
import type { Nodes } from 'hast';
import bash from 'highlight.js/lib/languages/bash';
import javascript from 'highlight.js/lib/languages/javascript';
import json from 'highlight.js/lib/languages/json';
import python from 'highlight.js/lib/languages/python';
import typescript from 'highlight.js/lib/languages/typescript';
import { createLowlight } from 'lowlight';
import stripAnsi from 'strip-ansi';
import { type Block, createNote, createText, type Text, type TextStyle } from './document-model.js';
import { getAttribute } from './html-tree.js';
import type { CellContext } from './parse-notebook.js';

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
const MAX_OUTPUT_LINES = 200;
const MAX_OUTPUT_CHARACTERS = 20_000;

export function highlightCode(source: string, language: string): Block {
  const code = source.trimEnd().split('\n').map(expandTabs);
  const lines: Text[][] = [[]];
  const visit = (node: Nodes, style: TextStyle): void => {
    if (node.type === 'text') {
      for (const [index, part] of node.value.split('\n').entries()) {
        if (index > 0) lines.push([]);
        if (part) lines.at(-1)?.push(createText(part, style));
      }
    } else if ('children' in node) {
      const classes = node.type === 'element' ? getAttribute(node, 'className') : '';
      for (const child of node.children)
        visit(child, THEME.find(([scope]) => scope.test(classes))?.[1] ?? style);
    }
  };
  const value = code.join('\n');
  const canHighlight =
    lowlight.registered(language) && code.every((line) => line.length <= MAX_HIGHLIGHTED_LINE);
  visit(canHighlight ? lowlight.highlight(language, value) : { type: 'text', value }, {});
  return { type: 'code', lines };
}

/** Terminal output without escape sequences. Very long output keeps its beginning and its end. */
export function formatOutput(output: string, { warn }: CellContext, style: TextStyle = {}): Block[] {
  const lines = stripAnsi(output).trimEnd().split('\n').map(applyCarriageReturns);
  const text = lines.join('\n');
  if (text === '') return [];
  const toLines = (part: string): Text[][] =>
    part.split('\n').map((line) => (line ? [createText(expandTabs(line), style)] : []));
  if (lines.length <= MAX_OUTPUT_LINES && text.length <= MAX_OUTPUT_CHARACTERS)
    return [{ type: 'output', lines: toLines(text) }];

  const head = lines
    .slice(0, MAX_OUTPUT_LINES / 2)
    .join('\n')
    .slice(0, MAX_OUTPUT_CHARACTERS / 2);
  const tail = lines
    .slice(-MAX_OUTPUT_LINES / 2)
    .join('\n')
    .slice(-MAX_OUTPUT_CHARACTERS / 2);
  const gap = text.slice(head.length, -tail.length);
  const amount =
    gap.startsWith('\n') && gap.endsWith('\n')
      ? `${gap.split('\n').length - 2} lines`
      : `${gap.length} characters`;
  warn(`${amount} in the middle of a long output are left out. Print less to see all of it.`);
  return [
    { type: 'output', lines: [...toLines(head), [createNote(`${amount} left out`)], ...toLines(tail)] },
  ];
}

/** A progress line overwrites itself. */
const applyCarriageReturns = (line: string): string =>
  line.split('\r').reduce((screen, part) => part + screen.slice(part.length));

const expandTabs = (line: string): string =>
  line.split('\t').reduce((done, part) => done + ' '.repeat(4 - (done.length % 4)) + part);
