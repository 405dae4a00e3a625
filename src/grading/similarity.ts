import { type Token, tokenizer, tokTypes } from 'acorn';
import { transform } from 'sucrase';
import { groupBy } from '../util/group-by.js';
import type { CourseGrade } from './grade-course.node.js';

/** Shorter answers are alike by themselves: there are not many ways to write a formula. Counted in words and signs. */
const SHORTEST = 80;

/** Groups of students whose answers to an assignment are the same but for names, comments and spaces; the longest answers first. */
export function findSimilarAnswers(grades: readonly CourseGrade[]): CourseGrade[][] {
  const compared = grades.flatMap((grade) => {
    if (grade.answer === undefined || grade.verdict === 'not started') return [];
    const words = withoutNames(grade.answer);
    return words.length < SHORTEST ? [] : [{ grade, words, same: `${grade.assignment} ${words.join(' ')}` }];
  });
  return [...groupBy(compared, ({ same }) => same).values()]
    .filter((group) => group.length > 1)
    .sort((a, b) => (b[0]?.words.length ?? 0) - (a[0]?.words.length ?? 0))
    .map((group) => group.map(({ grade }) => grade));
}

/** The words of a cell, in which each name is a number: that of its first place. What cannot be read has none. */
function withoutNames(cell: string): string[] {
  const names = new Map<string, number>();
  const wordOf = (token: Token): string => {
    const { type, value } = token as Token & { readonly value: string | undefined };
    if (type !== tokTypes.name) return String(value ?? type.label);
    const name = String(value);
    if (!names.has(name)) names.set(name, names.size);
    return `#${names.get(name)}`;
  };
  try {
    const { code } = transform(cell, { transforms: ['typescript'], disableESTransforms: true });
    return [...tokenizer(code, { ecmaVersion: 'latest', sourceType: 'module' })].map(wordOf);
  } catch {
    return [];
  }
}
