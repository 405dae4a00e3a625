import type { MimeBundle } from './kernel-contract.js';

/** MathJax 2 and 3, the slides and reports typeset no mathematics within an element of these classes. */
export const NO_MATH_CLASSES = 'tex2jax_ignore mathjax_ignore';

/** Marks HTML as free of mathematics, so that a user's text such as "from $5 to $9" appears as it is. */
export const disableMath = (html: string): string => `<div class="${NO_MATH_CLASSES}">${html}</div>`;

const MATH_START = '<span class="tex2jax_process mathjax_process">';
const MATH_END = '</span>';

/** As in Markdown, code ends with as many backticks as it starts with. */
const CODE = /(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)/gs;

const FORMULA_START = String.raw`[\s(]\$[\w\\$(]`;

/**
 * A dollar sign before a digit or a brace starts a price or a template's placeholder if the next one is missing, or
 * starts another of these or a formula.
 */
const LITERAL_DOLLAR = String.raw`\$(?=[\d{][^$]*(?:$|\$[\d{]|${FORMULA_START}))`;
/**
 * A dollar sign between a number and a space or punctuation ends a price if the next one is missing, ends another price or
 * starts a formula.
 */
const TRAILING_DOLLAR = String.raw`(?<=\d[ \u00a0]?)\$(?![^\s.,;:!?)])(?=[^$]*(?:$|\d[ \u00a0]?\$|${FORMULA_START}))`;
const FORMULA = [
  String.raw`\$\$.*?\$\$`,
  String.raw`\$(?:\\.|[^$\\])*\$`,
  String.raw`\\\(.*?\\\)`,
  String.raw`\\\[.*?\\\]`,
  String.raw`\\begin\s*\{(?<environment>[a-zA-Z]+\*?)\}.*?\\end\{\k<environment>\}`,
].join('|');
const MATH_TOKEN = new RegExp(String.raw`(${LITERAL_DOLLAR}|${TRAILING_DOLLAR})|${FORMULA}|\\.`, 'gs');

/** LaTeX would take a bare `%` for the start of a comment. */
const escapePercent = (latex: string): string =>
  latex.replace(/\\.|%/g, (token) => (token === '%' ? '\\%' : token));

const markProse = (html: string): string =>
  MATH_START +
  html.replace(MATH_TOKEN, (token, dollar) =>
    dollar ? MATH_END + dollar + MATH_START : escapePercent(token),
  ) +
  MATH_END;

/**
 * Lets MathJax 2 and 3, reports and the grader's pages typeset a teacher's text, also within {@link disableMath}. Code in
 * backticks and the dollar sign of a price are left out of the marked parts, so that they start and end no formula.
 *
 * @param html escaped text, without elements
 */
export function enableMath(html: string): string {
  let marked = '';
  let done = 0;
  for (const { 0: code, index } of html.matchAll(CODE)) {
    marked += markProse(html.slice(done, index)) + code;
    done = index + code.length;
  }
  return marked + markProse(html.slice(done));
}

/** Replaces each part of a page that {@link enableMath} has marked. */
export const replaceMathText = (page: string, replace: (html: string) => string): string =>
  page.replace(new RegExp(`${MATH_START}([^<]*)${MATH_END}`, 'g'), (_, html) => replace(html));

/** Creates the bundle of one of the library's HTML outputs, any part of which may be a user's text. */
export const createHtmlBundle = (html: string, text: string): MimeBundle => ({
  'text/html': disableMath(html),
  'text/plain': text,
});
