import type { Element } from 'hast';
import temml from 'temml';
import { abbreviate, COLORS, createText, type Equation, type Text } from './document-model.js';
import { findElements, getElements, parseHtml } from './html-tree.js';
import type { CellContext } from './parse-notebook.js';

/** Parses LaTeX, given with its delimiters, into MathML. An invalid equation comes back as its source. */
export function parseEquation(source: string, { cell, macros, warn }: CellContext): Equation | Text {
  const opening = /^(\$\$?|\\[([])?/.exec(source)?.[0] ?? '';
  const latex = source.slice(opening.length, source.length - opening.length);
  const display = !['$', '\\('].includes(opening) || /\\begin\{(align|equation|gather)\*?\}/.test(latex);
  try {
    if (/\\(eq)?ref\b/.test(latex)) throw new Error('references to labels are not supported');
    // MathJax accepts a repeated \newcommand, which Temml refuses.
    for (const [, name = ''] of latex.matchAll(/\\newcommand\s*\{?(\\[a-zA-Z]+)/g)) delete macros[name];
    // Outside an environment, Temml would run the lines together.
    const hasLines = display && latex.includes('\\\\') && !/\\(begin|substack)\b/.test(latex);
    const markup = temml.renderToString(hasLines ? `\\begin{gather*}${latex}\\end{gather*}` : latex, {
      displayMode: display,
      throwOnError: true,
      macros: { ...macros },
      maxSize: [30, 300],
      wrap: 'none',
    });
    if (/\\(def|let|(re)?newcommand)\b/.test(latex))
      Object.assign(macros, temml.definePreamble(latex, { displayMode: display, macros: { ...macros } }));
    const [mathml] = findElements(parseHtml(markup), 'math');
    if (!mathml) throw new Error('it produced no MathML');
    keepMathElements(mathml);
    const usesMacros = (latex.match(/\\[a-zA-Z]+/g) ?? []).some((name) => name in macros);
    return { type: 'equation', source, mathml, display, usesMacros, cell: cell.number };
  } catch (error) {
    return showAsSource(source, error, warn);
  }
}

/** Temml adds empty HTML elements as hooks for its own style sheet and script. */
function keepMathElements(element: Element): void {
  element.children = element.children.filter(
    (child) => child.type !== 'element' || /^(m[a-z]+|none)$/.test(child.tagName),
  );
  getElements(element).forEach(keepMathElements);
}

export function showAsSource(source: string, error: unknown, warn: (message: string) => void): Text {
  const reason = (error as Error).message.replace(/ at (position|end of input).*/s, '').trim();
  warn(
    `the equation ${abbreviate(source)} cannot be typeset (${abbreviate(reason, 120)}) and appears as source.`,
  );
  return createText(source.replace(/\s+/g, ' '), { code: true, color: COLORS.error });
}
