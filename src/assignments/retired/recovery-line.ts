import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { type Finding, requireFunction, wrongResult } from '../shared/feedback.js';
import { callWithOpenParts, reportOpenParts, selectAnsweredItems } from '../shared/open-parts.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import {
  type Arrow,
  type CausalRun,
  createRun,
  type EventId,
  formatVector,
  generateRun,
  isVector,
  NODES,
  tabulateArrows,
  withDiagram,
} from './generate-run.js';

/** For each process, the number of its events that are in the cut. */
type Cut = readonly number[];

interface Case extends CausalRun {
  readonly cuts: readonly Cut[];
}

const contains = (cut: Cut, { node, position }: EventId): boolean => position <= (cut[node] as number);

const listOrphans = ({ arrows }: CausalRun, cut: Cut): Arrow[] =>
  arrows.filter(({ send, receive }) => contains(cut, receive) && !contains(cut, send));

const hasMessageInTransit = ({ arrows }: CausalRun, cut: Cut): boolean =>
  arrows.some(({ send, receive }) => contains(cut, send) && !contains(cut, receive));

/** Moves each process back to just before its first orphan. That can create new orphans. */
function undoOrphans(one: CausalRun, cut: Cut): Cut {
  const receives = listOrphans(one, cut).map(({ receive }) => receive);
  return cut.map((count, node) =>
    Math.min(count, ...receives.filter((event) => event.node === node).map(({ position }) => position - 1)),
  );
}

/** Returns the latest consistent cut within `cut`, and the number of rollbacks that lead to it. */
function rollBack(one: CausalRun, cut: Cut): { readonly line: Cut; readonly rollbacks: number } {
  if (listOrphans(one, cut).length === 0) return { line: cut, rollbacks: 0 };
  const { line, rollbacks } = rollBack(one, undoOrphans(one, cut));
  return { line, rollbacks: rollbacks + 1 };
}

const createDefaultCase = (): Case => ({
  ...createRun([
    [1, 0, 1],
    [2, 2, 0],
    [5, 1, 2],
    [7, 1, 0],
    [9, 2, 1],
    [11, 0, 2],
    [13, 1, 0],
  ]),
  cuts: [
    [3, 2, 3],
    [4, 3, 3],
    [5, 5, 2],
  ],
});

/** Draws three cuts, in random order, that need no rollback, one, and a cascade. All have a message in transit. */
function drawCase(draw: (below: number) => number): Case {
  for (;;) {
    const one = generateRun(7, draw);
    const lengths = NODES.map((node) => one.events.filter((event) => event.node === node).length);
    if (lengths.includes(0)) continue;
    const candidates = Array.from({ length: 40 }, () => lengths.map((length) => 1 + draw(length))).filter(
      (cut) => hasMessageInTransit(one, cut),
    );
    const cuts: Cut[] = [];
    for (const kind of [0, 1, 2]) {
      const cut = candidates.find((candidate) => Math.min(rollBack(one, candidate).rollbacks, 2) === kind);
      if (cut !== undefined) cuts.splice(draw(cuts.length + 1), 0, cut);
    }
    if (cuts.length === 3) return { ...one, cuts };
  }
}

/** Returns null if `given` is the latest consistent cut within `cut`. */
function findFault(one: CausalRun, cut: Cut, given: Cut): Finding | null {
  const { line, rollbacks } = rollBack(one, cut);
  if (given.join() === line.join()) return null;
  const subject = `For the cut ${formatVector(cut)}, your answer ${formatVector(given)}`;
  if (given.some((count, node) => count < 0 || count > (cut[node] as number))) {
    const message = `${subject} does not lie within it. A process can only move back, and no further than to 0.`;
    return { verdict: 'known mistake', message };
  }
  if (listOrphans(one, given).length > 0) {
    const message = `${subject} contains the receipt of a message, but not its sending.`;
    return given.join() === undoOrphans(one, cut).join()
      ? {
          verdict: 'known mistake',
          message: `Moving back can undo a send, and so create a new orphan. ${message}`,
        }
      : { verdict: 'wrong', message };
  }
  const message = `${subject} is consistent, but gives up more events than necessary.`;
  return rollbacks === 0
    ? {
        verdict: 'known mistake',
        message: `A message in transit does not make a cut inconsistent. ${message}`,
      }
    : { verdict: 'wrong', message };
}

function checkLines(answer: () => unknown, one: Case): Finding {
  requireFunction(answer, 'recoveryLines()');
  const result = callWithOpenParts(answer);
  const given = selectAnsweredItems<number[]>(result, one.cuts.length, isVector);
  if (given === null)
    throw wrongResult('recoveryLines()', 'three cuts, such as [[1, 0, 0], [1, 2, 0], [2, 2, 1]]', result);
  const open = one.cuts.flatMap((cut, i) => (given[i] ? [] : `the cut ${formatVector(cut)}`));
  const judged = one.cuts.flatMap((cut, i) => {
    const line = given[i];
    return line ? { isCopy: line.join() === cut.join(), fault: findFault(one, cut, line) } : [];
  });
  const right = judged.filter(({ fault }) => fault === null);
  if (right.length === one.cuts.length) {
    return {
      verdict: 'right',
      message:
        'One rollback can force another, which is called the domino effect. A snapshot avoids it, because its cut is consistent from the start.',
    };
  }
  // Repeating the given cuts is right for the consistent one, but earns nothing.
  const share = right.every(({ isCopy }) => isCopy) ? 0 : right.length / one.cuts.length;
  const [first] = judged.flatMap(({ fault }) => fault ?? []);
  return { ...reportOpenParts(open, first), share };
}

/**
 * The latest consistent cut within each of three cuts.
 *
 * @param name the student's name, which selects the case
 */
export const recoveryLines = assignment({
  name: 'recoveryLines',
  points: 3,
  checks: (answer: () => readonly (readonly number[])[], name?: string) =>
    checkStudentCase<Case>('1.6', name, {
      usual: createDefaultCase(),
      own: drawCase,
      task: (one) => ({
        text: `the cuts ${formatList(one.cuts.map(formatVector))} of the run with these messages.`,
        given: tabulateArrows(one),
      }),
      finding: (one) => withDiagram(one, () => checkLines(answer, one)),
    }),
  hints: [
    'Draw the cut into the diagram. Does an arrow start to its right and end to its left?',
    'The sender of an orphan cannot move forward, so its receiver must move back. Then look for orphans again.',
  ],
});
