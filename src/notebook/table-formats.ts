/** Tables as Markdown and LaTeX. Every cell is text: nothing in it is read as markup. */

export interface TableText {
  readonly columns: readonly string[];
  readonly cells: readonly (readonly string[])[];
  /** The indices of the columns that are aligned right. */
  readonly numeric: readonly number[];
}

/** A pipe table, as GitHub, Jupyter and Pandoc read it. */
export function formatMarkdown({ columns, cells, numeric }: TableText): string {
  const rule = columns.map((_, i) => (numeric.includes(i) ? '---:' : ':---'));
  const rows = [columns.map(escapeMarkdown), rule, ...cells.map((row) => row.map(escapeMarkdown))];
  return rows.map((row) => `| ${row.join(' | ')} |\n`).join('');
}

function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~^@$]/g, '\\$&').replace(/\r\n?|\n/g, '<br>');
}

/** A `tabular` that needs no package, for `\input` inside a `table` environment. */
export function formatLatex({ columns, cells, numeric }: TableText): string {
  const formatRow = (row: readonly string[]): string => `${row.map(escapeLatex).join(' & ')} \\\\`;
  const alignment = columns.map((_, i) => (numeric.includes(i) ? 'r' : 'l')).join('');
  const body = ['\\hline', formatRow(columns), '\\hline', ...cells.map(formatRow), '\\hline'];
  return `\\begin{tabular}{${alignment}}\n${body.join('\n')}\n\\end{tabular}\n`;
}

const LATEX: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '|': '\\textbar{}',
  '`': '\\textasciigrave{}',
  // The \\ that ends the previous row would take these as arguments.
  '[': '{[}',
  '*': '{*}',
  // Common in results, and unknown to pdfLaTeX.
  '−': '$-$',
  '≤': '$\\leq$',
  '≥': '$\\geq$',
  '≠': '$\\neq$',
  '≈': '$\\approx$',
  '∞': '$\\infty$',
};

function escapeLatex(text: string): string {
  return text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(/./gu, (character) => LATEX[character] ?? character.replace(/[&%$#_{}]/, '\\$&'))
    .replace(/-(?=-)/g, '-{}');
}
