/** The wording of a generated problem, which practice, homework and exams share. */
import { formatList } from '../../util/format-text.js';
import { listNames, type Problem, type SolvedProblem } from './problem.js';

export const GOAL = 'Violate agreement: have two different values decided, by two nodes or by the same one.';

export const EXPLANATION_TASK =
  'In two sentences, say which rule the protocol breaks, and how your run exploits that.';

export const REPAIR_TASK =
  'Change the protocol so that no run violates agreement. Keep the names of the roles, messages and timers, and add no messages or timers.';

export const describeProblem = (problem: Problem): string =>
  `This variant of ${problem.title} has one fault. Its other differences from the textbook are harmless.`;

export const describeModel = (problem: Problem): string =>
  `The nodes are ${formatList(listNames(problem))}, with ids from 0 in that order. Messages may be lost, delayed and reordered, but the network does not duplicate them.${problem.source.includes('setTimer') ? ' A running timer may fire at any moment.' : ''} ${problem.model}`;

/** Lists what a repair must keep. */
export function listRequirements({ features, progress }: Problem): string[] {
  if (progress === undefined) return [...features];
  const { deciders, silent = [] } = progress;
  const silence = silent.length === 0 ? '' : ` in which nothing is heard from ${formatList(silent)}`;
  return [
    ...features,
    `Progress: ${formatList(deciders)} must decide in every run without loss or crashes${silence}.`,
  ];
}

/** Splits two listings into the one block in which they differ, and the lines of `before` above and below it. */
export function findChangedBlock<Line>(
  before: readonly Line[],
  after: readonly Line[],
  isSame: (first: Line, second: Line) => boolean,
): { above: Line[]; removed: Line[]; added: Line[]; below: Line[] } {
  const isSameAt = (index: number): boolean => isSame(before.at(index) as Line, after.at(index) as Line);
  const shorter = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < shorter && isSameAt(prefix)) prefix++;
  let suffix = 0;
  while (prefix + suffix < shorter && isSameAt(-1 - suffix)) suffix++;
  return {
    above: before.slice(0, prefix),
    removed: before.slice(prefix, before.length - suffix),
    added: after.slice(prefix, after.length - suffix),
    below: before.slice(before.length - suffix),
  };
}

/** Shows the one block of lines in which two texts differ, with some context, in the notation of `diff`. */
export function formatDifference(before: string, after: string): string {
  const { above, removed, added, below } = findChangedBlock(before.split('\n'), after.split('\n'), Object.is);
  return [
    ...above.slice(-3).map((line) => `  ${line}`),
    ...removed.map((line) => `- ${line}`),
    ...added.map((line) => `+ ${line}`),
    ...below.slice(0, 2).map((line) => `  ${line}`),
  ].join('\n');
}

/** Lists the two halves of a right explanation. */
export const listCriteria = ({ key }: SolvedProblem): string[] => [
  `Half of the points for the fault, in any words: ${key.fault}`,
  `Half for its effect, tied to the student's own run, which may differ from this: ${key.effect}`,
];
