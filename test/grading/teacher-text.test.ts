/* Comments, rubrics, hints and the messages of mistakes are typeset without losing any text. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the teacher's texts quote template strings
import { parseHTML } from 'linkedom';
import { expect, test } from 'vitest';
import { typesetText } from '../../export/src/report/excerpt.js';
import { escapeMarkup, unescapeMarkup } from '../../src/figures/core/format-text.js';
import { enableMath, replaceMathText } from '../../src/jupyter/html-bundle.js';

/** Returns the text that the reader sees, with each formula between « and ». */
function readTypeset(typed: string): string {
  const html = replaceMathText(enableMath(escapeMarkup(typed)), (part) => typesetText(unescapeMarkup(part)));
  const { body } = parseHTML(`<html><body>${html}</body></html>`).document;
  for (const source of body.querySelectorAll('annotation')) source.remove();
  for (const formula of body.querySelectorAll('math'))
    formula.replaceWith(`«${formula.textContent.normalize('NFKC').replace(/\s/g, '')}»`);
  return body.textContent;
}

test.each([
  'Write `${count} of ${total}` here',
  'Write `` `$a% of $b` `` here',
  'Write ${count} of ${total} in backticks',
  'Try\n```ts\nconst $a = `${n % 2}` < $b;\n```',
  'Match `/\\(a\\)\\$/` or `<b>$x$</b>`',
  'It costs $5, or 10% of `$total`',
  'Put a $ before 50% of `{a}$`',
  'From 5% to 10%, or $5 to $9',
  'from $5 to $10',
  'from 5$ to 10$',
  'Between 5 $ and 10 $ a node',
])('%j stays as typed', (typed) => {
  expect(readTypeset(typed)).toBe(typed);
});

test.each([
  ['You need $p = 99% > 95%$ at least', 'You need «p=99%>95%» at least'],
  ['$99%$ or $9\\%$, not 5% of $n % 2$', '«99%» or «9%», not 5% of «n%2»'],
  ['$$1% < p$$ \\(2% < p\\) \\[3% < p\\]', '«1%<p» «2%<p» «3%<p»'],
  ['\\begin{align*}a\\\\% b\\end{align*}', '«a%b»'],
  ['$\\text{5% lost}$', '«5%lost»'],
  ['$a$ in `${a}` is $b$', '«a» in `${a}` is «b»'],
  ['It costs 5$, and $n > 3$ holds', 'It costs 5$, and «n>3» holds'],
  ['Send 3$f$ in round 2 $r$, or $ n + 1 $.', 'Send 3«f» in round 2 «r», or «n+1».'],
  ['By Lemma 2 $ n > 3f $ and $q$ hold', 'By Lemma 2 «n>3f» and «q» hold'],
  ['A lone ` leaves ${a}^2$ and $b$', 'A lone ` leaves «a2» and «b»'],
])('%j keeps its formulas whole', (typed, read) => {
  expect(readTypeset(typed)).toBe(read);
});
