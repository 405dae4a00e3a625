import type { MmlNode } from 'mathjax-full/js/core/MmlTree/MmlNode.js';
import { abbreviate, COLORS, createText, type Equation, type Text } from '../document-model.js';
import type { CellContext } from '../parse-notebook.js';
import { readAttribute, readText } from './convert-token.js';
import { convertFormula } from './from-mathjax.js';
import { createTexParser } from './tex-parser.js';

/**
 * Parses LaTeX, given with its delimiters. An invalid equation comes back as its source, and one that only defines
 * macros as nothing.
 */
export function parseEquation(source: string, context: CellContext): (Equation | Text)[] {
  const { cell, warn } = context;
  const warnOf = (problem: string): void => warn(`in the equation ${abbreviate(source)}, ${problem}.`);
  try {
    const { root, display } = parseTex(source, context);
    const math = convertFormula(root, display, (what) => warnOf(`${what} is left out`));
    // As in JupyterLab, an unknown command appears in red and an unknown label as question marks.
    for (const node of root.findNodes('mtext') as MmlNode[]) {
      const text = readText(node);
      if (text.startsWith('\\') && readAttribute(node, 'mathcolor') === 'red')
        warnOf(`${text} is not defined. Correct it, or define it with \\newcommand`);
      if (/^\(?\?{3}\)?$/.test(text))
        warnOf(
          'a reference has no number. Give its equation a \\tag and a \\label, in this or an earlier cell',
        );
    }
    // An inline formula of spaces stays, because it may indent a line of pseudocode.
    if (math.every(({ type }) => type === 'space') && (math.length === 0 || display)) return [];
    return [{ type: 'equation', source, math, text: readText(root), display, cell: cell.number }];
  } catch (error) {
    return [showAsSource(source, error, warn)];
  }
}

/** Reads the labels of a cell's equations, so that the cell can refer to one before it appears. */
export function declareLabels(equations: readonly string[], context: CellContext): void {
  if (!equations.some((source) => /\\(eq)?ref\b/.test(source))) return;
  // A definition must not take effect before its place.
  const defines = /\\(def|let|(re)?new(command|environment)|Declare[A-Z]\w+)\b/;
  for (const source of equations.filter((one) => one.includes('\\label') && !defines.test(one)))
    parseEquation(source, { ...context, warn: () => {} });
}

const findOpening = (source: string): string => /^(\$\$?|\\[([])?/.exec(source)?.[0] ?? '';

/** Returns an equation's LaTeX without the dollar signs or brackets around it. */
export function removeDelimiters(source: string): string {
  const { length } = findOpening(source);
  return source.slice(length, source.length - length);
}

function parseTex(source: string, { macros }: CellContext): { root: MmlNode; display: boolean } {
  const display = !['$', '\\('].includes(findOpening(source)) && !/^\\(eq)?ref\b/.test(source);
  macros.parse ??= createTexParser();
  return { root: macros.parse(removeDelimiters(source), display), display };
}

export function showAsSource(source: string, error: unknown, warn: (message: string) => void): Text {
  const reason = abbreviate(String((error as Error).message), 120);
  warn(`the equation ${abbreviate(source)} cannot be typeset (${reason}) and appears as source.`);
  return createText(source.replace(/\s+/g, ' '), { code: true, color: COLORS.error });
}
