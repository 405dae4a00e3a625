/**
 * Native Word equations, in forms that LibreOffice can read too. It misreads alignment points, so aligned equations
 * become matrices. It also rejects unpaired brackets and operators without operands, so those become text.
 */
import { type ParagraphChild, Math as WordMath } from 'docx';
import { htmlToRuns } from 'docx/html';
import { latexToMath } from 'docx/math';
import { toHtml } from 'hast-util-to-html';
import type { Equation } from './document-model.js';
import { getText } from './html-tree.js';

/** @throws Error for a construct that Word cannot show */
export function writeEquation({ source, mathml, usesMacros }: Equation): readonly ParagraphChild[] {
  // Word would show an input box for an equation that only defines macros.
  if (getText(mathml) === '') return [];
  if (!usesMacros && !/\\begin\{(align|split)/.test(source)) {
    try {
      return [new WordMath({ children: latexToMath(adaptLatex(source)) })];
    } catch {
      // Temml knows more commands, and has expanded them in the MathML.
    }
  }
  const markup = toHtml(mathml)
    .replace(/<m[io](?![^>]*stretchy="true")[^>]*>\|<\/m[io]>/g, '<mtext>|</mtext>')
    .replace(/(<mtd[^>]*>(?:<mrow>)?)<mo>([^<]+)<\/mo>/g, '$1<mtext>$2\u00a0</mtext>');
  return htmlToRuns(markup, {
    onWarning({ message }) {
      throw new Error(message);
    },
  });
}

/** Places where a bar or bracket is part of LaTeX's syntax. */
const SYNTAX = [
  /\\(?:left|right|middle)\s*\\?[^a-z]/,
  /\\(?:text\w*|tag\*?|mbox|operatorname\*?|begin|end)\s*\{[^}]*\}(?:\{[lcr| ]+\})?/,
  /\\(?:sqrt|x\w+|\\)\s*\[[^\]]*\]/,
  /\\[^a-zA-Z]/,
].map(({ source }) => source);
const SYMBOL = new RegExp(String.raw`${SYNTAX.join('|')}|(?:\\[bB]igg?[lmr]?\s*)?([|*()[\]])`, 'g');

/** As in "$q = 1 -$ loss" and "$= 3$". */
const MISSING_OPERAND = /(?<=(?<![\\^_])[-+=<>/])(?=\s*\$+$)|(?<=^\$+)(?=\s*[=<>])/g;

function adaptLatex(source: string): string {
  // In (1-p)^n the exponent takes only the closing bracket as its base, which separates the pair.
  const hasUnpaired = /[)\]]\s*[_^']/.test(source) || source.split('(').length !== source.split(')').length;
  return source
    .replace(SYMBOL, (match, symbol?: string) =>
      symbol && (hasUnpaired || '|*'.includes(symbol)) ? `{\\text{${symbol.replace('*', '∗')}}}` : match,
    )
    .replace(MISSING_OPERAND, '\\text{\u200b}');
}
