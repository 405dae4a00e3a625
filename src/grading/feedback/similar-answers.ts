import { type Token, tokenizer, tokTypes } from 'acorn';
import { transform } from 'sucrase';
import { groupBy } from '../../util/algorithms/collections.js';
import type { CourseGrade } from '../gradebook/gradebook.js';

/** Shorter answers match by coincidence, since there are few ways to write a formula. */
const MIN_TOKENS = 80;

/** Groups answers that differ only in identifiers, comments and whitespace, longest first. */
export function findSimilarAnswers(grades: readonly CourseGrade[]): CourseGrade[][] {
  const compared = grades.flatMap((grade) => {
    if (grade.answer === undefined || grade.verdict === 'not started') return [];
    const tokens = normalizeTokens(grade.answer);
    return tokens.length < MIN_TOKENS ? [] : [{ grade, tokens, key: `${grade.id} ${tokens.join(' ')}` }];
  });
  return [...groupBy(compared, ({ key }) => key).values()]
    .filter((group) => group.length > 1)
    .sort((a, b) => (b[0]?.tokens.length ?? 0) - (a[0]?.tokens.length ?? 0))
    .map((group) => group.map(({ grade }) => grade));
}

/** Tokenizes a cell, numbering identifiers by first appearance. Returns no tokens if it cannot be parsed. */
function normalizeTokens(cell: string): string[] {
  const names = new Map<string, number>();
  const normalize = (token: Token): string => {
    const { type, value } = token as Token & { readonly value: string | undefined };
    if (type !== tokTypes.name) return String(value ?? type.label);
    const name = String(value);
    if (!names.has(name)) names.set(name, names.size);
    return `#${names.get(name)}`;
  };
  try {
    const { code } = transform(cell, { transforms: ['typescript'], disableESTransforms: true });
    return [...tokenizer(code, { ecmaVersion: 'latest', sourceType: 'module' })].map(normalize);
  } catch {
    return [];
  }
}
