/*
 * Exhaustive search for protocols whose rules see only how many nodes sent each value. Such nodes are interchangeable, and
 * the traitors can treat each one separately. So a round is described by the set of counts that a loyal node can receive.
 */
import { AnswerError, type Finding, requireFunction, wrongResult } from '../shared/feedback.js';
import { VALUES } from './lab-model.js';

/** The number of messages with each value. */
export type Counts = readonly number[];
export type Size = readonly [nodes: number, traitors: number];
export type Rule<Result> = (counts: number[], nodes: number, traitors: number) => Result;

/** The values, and null for sending nothing. */
export const VALUES_OR_SILENCE = [...VALUES, null];

/** Lists the counts that can result if each sender picks one of the choices. */
export function listCounts(senders: number, choices: readonly (number | null)[]): Counts[] {
  const [first, ...others] = choices;
  if (first === undefined) return senders === 0 ? [VALUES.map(() => 0)] : [];
  return Array.from({ length: senders + 1 }, (_, count) =>
    listCounts(senders - count, others).map((rest) =>
      rest.map((its, value) => (value === first ? count : its)),
    ),
  ).flat();
}

export const addCounts = (a: Counts, b: Counts): Counts => a.map((count, value) => count + (b[value] ?? 0));

export const formatCounts = (counts: Counts): string => `[${counts.join(', ')}]`;

export const isValue = (value: unknown): boolean => VALUES.includes(value as number);

/** Binds a student's rule to a size, validates its results and caches them. */
export function bindRule<Result>(
  name: string,
  rule: Rule<Result>,
  size: Size,
  expected: string,
  isValid: (result: Result) => boolean,
): (counts: Counts) => Result {
  requireFunction(rule, `${name}(counts, n, k)`);
  const results = new Map<string, Result>();
  return (counts) => {
    const key = formatCounts(counts);
    if (!results.has(key)) {
      const call = `${name}(${key}, ${size.join(', ')})`;
      const result = rule([...counts], ...size);
      if (!isValid(result)) throw wrongResult(call, expected, result);
      const text = JSON.stringify(result);
      if (JSON.stringify(rule([...counts], ...size)) !== text)
        throw new AnswerError(
          `${call} gave two different results. A rule must depend only on its arguments.`,
        );
      results.set(key, JSON.parse(text));
    }
    return results.get(key) as Result;
  };
}

export const reportViolation = (property: string, [nodes, traitors]: Size, story: string): Finding => ({
  verdict: 'wrong',
  property,
  message: `A run with n = ${nodes} and k = ${traitors} violates '${property}'. ${story}`,
});

/** Searches each size until one has a violation. */
export function searchSizes(sizes: readonly Size[], search: (size: Size) => Finding | undefined): Finding {
  for (const size of sizes) {
    const violation = search(size);
    if (violation) return violation;
  }
  const listed = sizes.map((size) => `(${size.join(', ')})`).join(', ');
  return {
    verdict: 'right',
    message: `An exhaustive search of all inputs and attacks found no violation for (n, k) = ${listed}.`,
  };
}
