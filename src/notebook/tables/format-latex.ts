/* Writes a table as LaTeX that fits the width of the text, and needs no package. */
import type { TableText } from './format-columns.js';

// Widths are in characters. LaTeX makes the last adjustment, because only it knows the font and the page.

/** One column of a two-column paper. */
const NARROW_LINE = 42;
/** The text of the class `article`, in a small font. */
const FULL_LINE = 80;
/** The same in the smallest font, which reads better than a table in parts. */
const DENSE_LINE = 96;
const COLUMN_GAP = 2;
const SHORTEST_HEADING_LINE = 9;
const LONGEST_CELL_LINE = 28;

/** Each step applies only if the table is still too wide. */
const SHRINK_TO_FIT = String.raw`% Use the largest font in which the table fits the line.
\sbox0{\tablebody}%
\ifdim\wd0>\linewidth \sbox0{\small\tabcolsep=4pt \tablebody}\fi
\ifdim\wd0>\linewidth \sbox0{\footnotesize\tabcolsep=3pt \tablebody}\fi
\ifdim\wd0>\linewidth \sbox0{\scriptsize\tabcolsep=2pt \tablebody}\fi
\ifdim\wd0>\linewidth \ifdefined\resizebox \sbox0{\resizebox{\linewidth}{!}{\tablebody}}\fi\fi
\noindent\usebox0`;

interface Column {
  readonly alignment: 'l' | 'r';
  /** The lines of the heading and of each cell. */
  readonly cells: readonly (readonly string[])[];
}

/** Formats a `tabular` for `\input`. A wide one has wrapped text, and continues below itself if that is not enough. */
export function formatLatex({ columns: headings, cells, numeric }: TableText): string {
  const columns = headings.map(
    (heading, i): Column => ({
      alignment: numeric.includes(i) ? 'r' : 'l',
      cells: [[heading], ...cells.map((row) => [row[i] as string])],
    }),
  );
  if (measure(columns) <= NARROW_LINE) return `${formatTabular(columns)}\n`;
  const parts = splitColumns(columns.map(wrapColumn)).map(formatTabular);
  // Parts of one box share their font.
  const body =
    parts.length === 1
      ? parts[0]
      : `\\begin{tabular}{@{}l@{}}\n${parts.join(' \\\\ \\noalign{\\bigskip}\n')}\n\\end{tabular}`;
  return `\\begingroup\n\\def\\tablebody{%\n${body}}%\n${SHRINK_TO_FIT}\n\\endgroup\n`;
}

const findLongest = (lines: readonly string[]): number =>
  lines.reduce((most, line) => Math.max(most, line.length), 0);

const measure = (columns: readonly Column[]): number =>
  columns.reduce((sum, { cells }) => sum + findLongest(cells.flat()) + COLUMN_GAP, 0);

function wrapColumn({ alignment, cells: [heading = [], ...cells] }: Column): Column {
  const body = cells.map((cell) => wrap(cell.join(' '), LONGEST_CELL_LINE));
  const width = Math.max(SHORTEST_HEADING_LINE, findLongest(body.flat()));
  return { alignment, cells: [wrap(heading.join(' '), width), ...body] };
}

/** Breaks text at spaces, and within a word only if it is longer than any line. */
function wrap(text: string, width: number): string[] {
  const lines = new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S{1,${LONGEST_CELL_LINE}}`, 'gu');
  return text.replace(/\s+/g, ' ').trim().match(lines) ?? [''];
}

/** Splits the columns into parts that fit the line. Each part repeats the first columns, which tell the rows apart. */
function splitColumns(columns: readonly Column[]): Column[][] {
  if (measure(columns) <= DENSE_LINE) return [[...columns]];
  const keys = findKeyColumns(columns);
  let part = [...keys];
  const parts = [part];
  for (const column of columns.slice(keys.length)) {
    if (part.length > keys.length && measure([...part, column]) > FULL_LINE) {
      part = [...keys];
      parts.push(part);
    }
    part.push(column);
  }
  return parts;
}

/** If they need most of the line, only the first column counts. */
function findKeyColumns(columns: readonly Column[]): Column[] {
  const rows = columns[0]?.cells ?? [];
  for (let count = 1; count < columns.length; count++) {
    const keys = columns.slice(0, count);
    if (measure(keys) > 0.6 * FULL_LINE) break;
    const labels = rows.map((_, row) => JSON.stringify(keys.map(({ cells }) => cells[row])));
    if (new Set(labels).size === rows.length) return keys;
  }
  return columns.slice(0, 1);
}

function formatTabular(columns: readonly Column[]): string {
  const [header, ...rows] = (columns[0]?.cells ?? []).map((_, row) => {
    const cells = columns.map(({ alignment, cells }) => {
      const lines = (cells[row] ?? []).map(escapeLatex);
      if (lines.length === 1) return lines[0];
      return `\\begin{tabular}[${row === 0 ? 'b' : 't'}]{@{}${alignment}@{}}${lines.join('\\\\')}\\end{tabular}`;
    });
    return `${cells.join(' & ')} \\\\`;
  });
  const alignments = columns.map(({ alignment }) => alignment).join('');
  return [
    `\\begin{tabular}{${alignments}}`,
    '\\hline',
    header,
    '\\hline',
    ...rows,
    '\\hline',
    '\\end{tabular}',
  ].join('\n');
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
};

/** Reads pairs of a sign and its formula, which are separated by spaces. */
const parseSigns = (pairs: string): Map<string, string> =>
  new Map(
    pairs
      .trim()
      .split(/\s+/)
      .map((pair) => [pair.charAt(0), pair.slice(1)]),
  );

/** Signs that pdfLaTeX knows only in a formula. */
const MATH = parseSigns(String.raw`
  α\alpha β\beta γ\gamma δ\delta ε\varepsilon ϵ\epsilon ζ\zeta η\eta θ\theta ϑ\vartheta ι\iota κ\kappa λ\lambda μ\mu
  ν\nu ξ\xi οo π\pi ρ\rho σ\sigma ς\varsigma τ\tau υ\upsilon φ\varphi ϕ\phi χ\chi ψ\psi ω\omega
  Α\mathrm{A} Β\mathrm{B} Γ\Gamma Δ\Delta Ε\mathrm{E} Ζ\mathrm{Z} Η\mathrm{H} Θ\Theta Ι\mathrm{I} Κ\mathrm{K} Λ\Lambda
  Μ\mathrm{M} Ν\mathrm{N} Ξ\Xi Ο\mathrm{O} Π\Pi Ρ\mathrm{P} Σ\Sigma Τ\mathrm{T} Υ\Upsilon Φ\Phi Χ\mathrm{X} Ψ\Psi Ω\Omega
  −- ≤\leq ≥\geq ≠\neq ≈\approx ≡\equiv ∼\sim ≪\ll ≫\gg ∞\infty √\surd ∑\sum ∆\Delta ⋅\cdot ′' ℓ\ell
  ⌊\lfloor ⌋\rfloor ⌈\lceil ⌉\rceil ∈\in ∅\emptyset ∩\cap ∪\cup ∧\wedge ∨\vee ⊥\bot ⊤\top ⇒\Rightarrow ↔\leftrightarrow
  ✓\surd ✔\surd ✅\surd ☑\surd ✗\times ✘\times ✕\times ✖\times ❌\times
`);

const SUPERSCRIPTS = /[⁰¹²³⁴-⁾ⁱⁿᵃᵇᶜᵈᵉᶠᵍʰʲᵏˡᵐᵒᵖʳˢᵗᵘᵛʷˣʸᶻᴺ]+/gu;
const SUBSCRIPTS = /[₀-₎ₐ-ₓₕ-ₜᵢ-ᵥⱼ]+/gu;

const formatScript = (text: string): string => text.normalize('NFKC').replaceAll('−', '-');

export function escapeLatex(text: string): string {
  return text
    .normalize()
    .replace(/\p{Variation_Selector}/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(/./gu, (sign) =>
      MATH.has(sign) ? `$${MATH.get(sign)}$` : (LATEX[sign] ?? sign.replace(/[&%$#_{}]/, '\\$&')),
    )
    .replace(/-(?=-)/g, '-{}')
    .replace(SUPERSCRIPTS, (script) => `$^{${formatScript(script)}}$`)
    .replace(SUBSCRIPTS, (script) => `$_{${formatScript(script)}}$`);
}

/** Without a package, pdfLaTeX has the Latin letters up to U+017E, with these exceptions, and some punctuation. */
const UNSUPPORTED = /[«»ÐÞðþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲų]|[^\n -žȘ-ț‐-‖‘’“”†‡•…‰€™←-↓]/gu;

/** Returns a warning if pdfLaTeX would stop at a sign of this source. */
export function checkLatex(source: string): string[] {
  const signs = [...new Set(source.match(UNSUPPORTED))].map((sign) => `'${sign}'`);
  if (signs.length === 0) return [];
  const named = signs.slice(0, 10).join(', ') + (signs.length > 10 ? ' and others' : '');
  return [
    `pdfLaTeX cannot typeset ${named} without a package. Change the text, or use XeLaTeX or LuaLaTeX with a suitable font.`,
  ];
}
