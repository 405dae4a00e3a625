/** The wording of a generated problem, which practice, homework and exams share. */
import { diffArrays } from 'diff';
import { describeValue } from '../../figures/narration/describe-value.js';
import { formatList } from '../../util/text/format-text.js';
import { listNames, type Problem, type SolvedProblem } from './problem.js';

export const GOAL = 'Violate agreement: have two different values decided, by two nodes or by the same one.';

export const EXPLANATION_TASK =
  'In two sentences, say which rule the protocol breaks, and how your run exploits that.';

export const REPAIR_TASK =
  'Change the protocol so that no run violates agreement. Keep the names of the roles, messages and timers, and add no messages or timers.';

export const describeProblem = (problem: Problem, original = 'the textbook'): string =>
  `This variant of ${problem.title} has one fault. Its other differences from ${original} are harmless.`;

export const describeModel = (problem: Problem): string =>
  `The nodes are ${formatList(listNames(problem))}, with ids from 0 in that order. Messages may be lost, delayed and reordered, but the network does not duplicate them.${problem.source.includes('setTimer') ? ' A running timer may fire at any moment.' : ''} ${problem.model}`;

/** Lists what a repair must keep. */
export function listRequirements(problem: Problem): string[] {
  const { features, progress } = problem;
  const kept = [...features, ...describeUnanimity(problem)];
  if (progress === undefined) return kept;
  const { deciders, silent = [] } = progress;
  const silence = silent.length === 0 ? '' : ` in which nothing is heard from ${formatList(silent)}`;
  return [
    ...kept,
    `Progress: ${formatList(deciders)} must decide in every run without loss or crashes${silence}.`,
  ];
}

export const describeUnanimity = ({ unanimity }: Problem): string[] =>
  unanimity === undefined
    ? []
    : [`Validity: ${describeValue(unanimity.value)} is never decided while a vote is missing.`];

const CONTEXT_LINES = 3;

/** Shows the lines in which two texts differ, with some context, in the notation of `diff`. Indentation is ignored. */
export function formatDifference(before: string, after: string): string {
  const lines = compareLines(before.split(/\r?\n/), after.split(/\r?\n/));
  const isShown = (at: number): boolean =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some((line) => line[0] !== ' ');
  const shown = lines.flatMap((line, at) => (isShown(at) ? line : at > 0 && isShown(at - 1) ? '  …' : []));
  return shown.join('\n').replace(/\n {2}…$/, '');
}

/** Marks the removed lines with `-` and the added ones with `+`. The others have the indentation of `after`. */
function compareLines(before: string[], after: string[]): string[] {
  const parts = diffArrays(before, after, { comparator: (old, line) => old.trim() === line.trim() });
  return parts.flatMap(({ added, removed, value }) =>
    value.map((line) => `${added ? '+' : removed ? '-' : ' '} ${line}`),
  );
}

/** Lists the two halves of a right explanation. */
export const listCriteria = ({ key }: SolvedProblem): string[] => [
  `Half of the points for the fault, in any words: ${key.fault}`,
  `Half for its effect, tied to the student's own run, which may differ from this: ${key.effect}`,
];
