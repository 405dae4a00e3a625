/**
 * Translates Temml's MathML into calls of Typst's math functions. Converters from LaTeX to Typst markup pass unknown
 * input through, where it would run as code; here the notebook's characters only ever appear in string literals.
 */
import type { Element } from 'hast';
import { findColor, getAttribute, getElements, getStyle, getText } from './html-tree.js';

export const quote = (text: string): string =>
  `"${text.replace(/["\\]/g, '\\$&').replace(/[\r\n]/g, '\\n')}"`;

/** A Typst expression for several pieces of content in a row. */
export const concatenate = (parts: readonly string[]): string =>
  parts.length === 1 ? `${parts[0]}` : `{[];${parts.join(';')}}`;

/** The combining character for each of Temml's accents. */
const ACCENTS = new Map(
  Object.entries({
    ˆ: '\u0302',
    '^': '\u0302',
    '~': '\u0303',
    '˜': '\u0303',
    '‾': '\u0304',
    '˘': '\u0306',
    '˙': '\u0307',
    '¨': '\u0308',
    '˚': '\u030a',
    ˇ: '\u030c',
    '´': '\u0301',
    ˊ: '\u0301',
    '`': '\u0300',
    '→': '\u20d7',
    '←': '\u20d6',
  }),
);
const BRACES = new Map(
  Object.entries({ '⏞': 'overbrace', '⏟': 'underbrace', '⎴': 'overbracket', '⎵': 'underbracket' }),
);
const ENCLOSURES = new Map(
  Object.entries({
    top: 'math.overline',
    bottom: 'math.underline',
    box: 'boxed',
    updiagonalstrike: 'math.cancel',
    downdiagonalstrike: 'math.cancel.with(inverted:true)',
  }),
);

/** @throws Error for a construct that has no translation */
export function translateMath(element: Element): string {
  let code = translateElement(element);
  if (getStyle(element, 'border')) code = `boxed(${code})`;
  if (getStyle(element, 'font-weight') === 'bold') code = `math.bold(${code})`;
  if (getAttribute(element, 'displaystyle') === 'true') code = `math.display(${code})`;
  const color = findColor(getStyle(element, 'color'));
  return color ? `text(fill:rgb("${color}"),${code})` : code;
}

function translateElement(element: Element): string {
  const { tagName } = element;
  const children = getElements(element);
  if (/^m(i|n|o|text)$/.test(tagName) && children.length === 0) return translateToken(element);
  if (tagName === 'mtable') return translateTable(element);
  const parts = children.map(translateMath);
  const [base, second, third] = parts;
  const all = concatenate(parts);
  switch (tagName) {
    case 'math':
    case 'mrow':
      return isFence(children[0]) && isFence(children.at(-1)) ? `math.lr(${all})` : all;
    case 'mi':
    case 'mtext':
    case 'mstyle':
    case 'mpadded':
    case 'mtd':
      return all;
    case 'mo':
      return `math.class("relation",${all})`;
    case 'mspace': {
      const width = getAttribute(element, 'width');
      return /^-?\d+(\.\d+)?(em|pt)$/.test(width) ? `h(${width})` : '[]';
    }
    case 'mfrac':
      return `${getAttribute(element, 'linethickness') === '0px' ? 'math.vec.with(delim:none)' : 'math.frac'}(${base},${second})`;
    case 'msqrt':
      return `math.sqrt(${all})`;
    case 'mroot':
      return `math.root(${second},${base})`;
    case 'msub':
      return `math.attach(${base},br:${second})`;
    case 'msup':
      return `math.attach(${base},tr:${second})`;
    case 'msubsup':
      return `math.attach(${base},br:${second},tr:${third})`;
    case 'munderover':
      return `math.attach(math.limits(${base}),b:${second},t:${third})`;
    case 'munder':
    case 'mover': {
      const mark = children[1]?.tagName === 'mo' ? getText(children[1]) : '';
      if (BRACES.has(mark)) return `math.${BRACES.get(mark)}(${base})`;
      if (tagName === 'mover' && ACCENTS.has(mark)) return `math.accent(${base},"${ACCENTS.get(mark)}")`;
      return `math.attach(math.limits(${base}),${tagName === 'mover' ? 't' : 'b'}:${second})`;
    }
    case 'mphantom':
      return `hide(${all})`;
    case 'menclose': {
      const enclosure = ENCLOSURES.get(getAttribute(element, 'notation'));
      if (enclosure) return `${enclosure}(${all})`;
    }
  }
  throw new Error(`MathML's <${tagName}> is not supported in PDF`);
}

const isFence = (element: Element | undefined): boolean =>
  element !== undefined &&
  getAttribute(element, 'fence') === 'true' &&
  getAttribute(element, 'stretchy') !== 'false';

function translateToken(token: Element): string {
  // Invisible operators and variation selectors have no glyph.
  const text = getText(token).replace(/[\u2061-\u2064]|\p{Variation_Selector}/gu, '');
  if (getAttribute(token, 'linebreak') === 'newline') return 'linebreak()';
  if (text === '') return '[]';
  if (token.tagName === 'mtext' || [...text].length > 1)
    return `math.class("normal",math.upright(${quote(text)}))`;
  const symbol = `[#symbol(${quote(text)})]`;
  // Temml writes \mid as an operator and |x| as identifiers.
  if (text === '|' && token.tagName === 'mo' && getAttribute(token, 'lspace'))
    return `math.class("relation",${symbol})`;
  const size = /^\d+(\.\d+)?em$/.exec(getAttribute(token, 'minsize'));
  if (size) return `math.stretch(${symbol},size:${size[0]})`;
  if (getAttribute(token, 'mathvariant') === 'normal') return `math.upright(${symbol})`;
  return token.tagName === 'mi' && !/\p{L}/u.test(text) ? `math.class("normal",${symbol})` : symbol;
}

/** Matrices, cases and aligned equations. */
function translateTable(table: Element): string {
  const rows = getElements(table).map(getElements);
  const isDisplay = getAttribute(table, 'displaystyle') === 'true';
  const translateCell = (cell: Element, column: number): string => {
    const body = `math.${isDisplay ? 'display' : 'inline'}(${translateMath(cell)})`;
    const classes = getAttribute(cell, 'className');
    // In `a &= b`, the empty operand gives the relation its usual space on the left.
    const gap = getStyle(cell, 'padding-left') === '0em' ? 'math.class("normal",box())' : 'h(1em)';
    const content = isDisplay && column > 0 ? `${gap};${body}` : body;
    if (classes.includes('tml-left')) return `{$&$.body;${content}}`;
    return classes.includes('tml-right') ? `{${content};$&$.body}` : `{${content}}`;
  };
  const findRules = (cells: readonly (Element | undefined)[], side: string): string =>
    cells
      .slice(0, -1)
      .map((cell, index) => (cell && getStyle(cell, `border-${side}`) ? `${index + 1},` : ''))
      .join('');
  const rules = `(vline:(${findRules(rows[0] ?? [], 'right')}),hline:(${findRules(
    rows.map((row) => row[0]),
    'bottom',
  )}))`;
  const cells = rows.map(
    (row) => `(${row.map((cell, column) => `${translateCell(cell, column)},`).join('')})`,
  );
  return `math.mat(delim:none,row-gap:.4em,column-gap:${isDisplay ? 0 : 1}em,augment:${rules},${cells.join(',')})`;
}
