/** The contents of an exam's sheets and of its key, as plain data. `quorumlab-export` lays them out. */
import { describeDecisions, listDecisions } from '../../../assignments/problems/check-answers.js';
import {
  listNames,
  listRoleNames,
  loadRoles,
  type Problem,
  runScript,
  type SolvedProblem,
} from '../../../assignments/problems/problem.js';
import {
  describeModel,
  describeProblem,
  describeUnanimity,
  EXPLANATION_TASK,
  GOAL,
  listCriteria,
  listRequirements,
  REPAIR_TASK,
} from '../../../assignments/problems/problem-text.js';
import { spaceTime } from '../../../figures/diagrams/space-time/space-time.js';
import { isRecord } from '../../../util/arguments/argument-checks.js';
import { formatList } from '../../../util/text/format-text.js';
import { describeNotation, type PseudocodeLine, writePseudocode } from './pseudocode.js';

export interface NumberedLine extends PseudocodeLine {
  /** Its number on the sheet, or null for a line that a repair adds. */
  readonly number: number | null;
  readonly change: '' | '+' | '−';
}

interface Section {
  readonly heading: string;
  readonly text: string;
  readonly items: readonly string[];
}

interface Pages {
  /** The student or the variant. */
  readonly owner: string;
  readonly title: string;
  readonly listing: readonly NumberedLine[];
  readonly tasks: readonly [run: Section, repair: Section, explanation: Section];
}

export interface ExamSheet extends Pages {
  readonly introduction: string;
  readonly model: string;
  readonly notation: readonly string[];
  readonly lanes: readonly string[];
}

export interface ExamKey extends Pages {
  readonly svg: string;
  readonly alt: string;
  readonly script: readonly string[];
}

const BREAK = '(a) Break it (4 points)';
const REPAIR = '(b) Repair it (4 points)';
const EXPLAIN = '(c) Explain it (2 points)';

const RESTART_RULE =
  'A crash stops the timers, and resets all fields that are not listed as stable. A restart runs “on restart”, or “on start” if there is none.';

const UNUSED_STABLE =
  'Stable fields would survive a restart. They make no difference here, because nobody restarts.';

const numberLines = (source: string): NumberedLine[] =>
  writePseudocode(source).map((line, i) => ({ ...line, number: i + 1, change: '' }));

const KEEP_PURPOSE =
  "The protocol must still solve the same problem. Do not disable a handler or a timer, or wait for more nodes than the course's protocol does.";

/**
 * Takes the problem without its key, so that a sheet cannot reveal it.
 *
 * @param isLegacy whether version 1.0.0 issued the exam. Its sheets keep their wording, and list the features, although one can state the repair.
 */
export function createSheet(owner: string, problem: Problem, isLegacy = false): ExamSheet {
  const listing = numberLines(problem.source);
  const events = formatList([
    ...(isLegacy || problem.source.includes('setTimer') ? ['timeout'] : []),
    ...(problem.faults?.crash ? ['crash', 'restart'] : []),
    'decision',
  ]);
  const notation = describeNotation(listing);
  if (problem.faults?.recover) notation.push(RESTART_RULE);
  else if (!isLegacy && listing.some(({ text }) => text.startsWith('stable fields')))
    notation.push(UNUSED_STABLE);
  const introduction = isLegacy
    ? describeProblem(problem)
    : describeProblem(problem, "the course's protocol");
  return {
    owner,
    title: `Break and repair ${problem.title}`,
    introduction: `${introduction} Break it, repair it, and explain the fault. There are 10 points in all.`,
    model: `${describeModel(problem)} ${describeRoles(problem)}`,
    listing,
    notation,
    lanes: listNames(problem),
    tasks: [
      {
        heading: BREAK,
        text: `${GOAL} Draw the run on the last page, with an arrow for each message that arrives, labelled with its type and values. A message that you do not draw is lost. Mark each ${events} on the line of its node.`,
        items: [],
      },
      {
        heading: REPAIR,
        text: `${REPAIR_TASK} Give the numbers of the lines that you change, and write the new lines. ${isLegacy ? 'The repair must have these features:' : KEEP_PURPOSE}`,
        items: isLegacy ? listRequirements(problem) : [],
      },
      { heading: EXPLAIN, text: EXPLANATION_TASK, items: [] },
    ],
  };
}

function describeRoles(problem: Problem): string {
  const parts = listRoleNames(problem).map((role) => {
    const nodes = problem.nodes.filter((node) => node.role === role);
    return `The role “${role}” runs on ${formatList(listNames({ nodes }))}.`;
  });
  return parts.join(' ');
}

export async function createKey(
  owner: string,
  solved: SolvedProblem,
  listsFeatures = false,
): Promise<ExamKey> {
  const { problem, key } = solved;
  const run = runScript(problem, loadRoles(problem), key.script);
  const hasRounds = run.messages.some(
    ({ message }) => isRecord(message) && typeof message.round === 'number',
  );
  const figure = spaceTime(run, {
    names: listNames(problem),
    title: '',
    greyscale: true,
    undelivered: 'hide',
    // One round after another has fewer crossing arrows.
    ...(hasRounds && { orderBy: 'round' }),
  });
  return {
    owner,
    title: `Key for ${owner}`,
    svg: await figure.svg(),
    alt: figure.alt,
    script: key.script,
    listing: compareSources(problem.source, key.repair),
    tasks: [
      {
        heading: BREAK,
        text: `Accept any run that follows the sheet's protocol and model, and decides two different values; give half if it exploits the fault but misses a step. In this one, ${describeDecisions(problem, listDecisions(run))}.`,
        items: [],
      },
      {
        heading: REPAIR,
        text: `Accept any change that restores agreement and ${listsFeatures ? 'keeps the features' : 'meets the conditions'} on the sheet; give half for finding the faulty lines. This one is verified; it removes the lines marked − and adds those marked +.`,
        items: describeUnanimity(problem).map((rule) => `Reject a change that gives up this rule. ${rule}`),
      },
      { heading: EXPLAIN, text: '', items: listCriteria(solved) },
    ],
  };
}

const CONTEXT_LINES = 2;

/** Returns the block of pseudocode that a repair changes, with some context. */
export function compareSources(faulty: string, repaired: string): NumberedLine[] {
  const { above, removed, added, below } = findChangedBlock(
    numberLines(faulty),
    numberLines(repaired),
    (before, after) => before.text === after.text && before.depth === after.depth,
  );
  return [
    ...above.slice(-CONTEXT_LINES),
    ...removed.map((line): NumberedLine => ({ ...line, change: '−' })),
    ...added.map((line): NumberedLine => ({ ...line, number: null, change: '+' })),
    ...below.slice(0, CONTEXT_LINES),
  ];
}

/** Splits two listings into the one block in which they differ, and the lines of `before` above and below it. */
function findChangedBlock<Line>(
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
