/**
 * Native Word equations, in forms that LibreOffice can read too. It misreads alignment points, so aligned equations
 * become matrices. `markLiterals` protects the symbols that it would reject.
 */
import { type IContext, type IXmlableObject, type ParagraphChild, Math as WordMath } from 'docx';
import { htmlToRuns } from 'docx/html';
import { latexToMath } from 'docx/math';
import { toHtml } from 'hast-util-to-html';
import type { Equation } from './document-model.js';
import { getText } from './html-tree.js';
import { markLiterals } from './omml-literals.js';

class PortableMath extends WordMath {
  private readonly original: WordMath;

  constructor(original: WordMath) {
    super({ children: [] });
    this.original = original;
  }

  override prepForXml(context: IContext): IXmlableObject | undefined {
    const xml = this.original.prepForXml(context);
    return xml && markLiterals(xml);
  }
}

/** @throws Error for a construct that Word cannot show */
export const writeEquation = (equation: Equation): readonly ParagraphChild[] =>
  convertEquation(equation).map((child) => (child instanceof WordMath ? new PortableMath(child) : child));

function convertEquation({ source, mathml, usesMacros }: Equation): readonly ParagraphChild[] {
  // Word would show an input box for an equation that only defines macros.
  if (getText(mathml) === '') return [];
  if (!usesMacros && !/\\begin\{(align|split)/.test(source)) {
    try {
      return [new WordMath({ children: latexToMath(source) })];
    } catch {
      // Temml knows more commands, and has expanded them in the MathML.
    }
  }
  const markup = toHtml(mathml).replace(
    /(<mtd[^>]*>(?:<mrow>)?)<mo>([^<]+)<\/mo>/g,
    '$1<mtext>$2\u00a0</mtext>',
  );
  return htmlToRuns(markup, {
    onWarning({ message }) {
      throw new Error(message);
    },
  });
}
