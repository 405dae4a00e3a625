import type { TimedCall } from '../../engines/linearizability/history.js';
import { linearize } from '../../engines/linearizability/linearize.js';
import type { SequentialObject } from '../../model/sequential-object.js';
import { assignment } from '../authoring/assignment.js';
import {
  type Finding,
  ignoreRejection,
  requireFunction,
  type Task,
  wrongResult,
} from '../shared/feedback.js';
import {
  callWithOpenParts,
  describeOpenParts,
  reportOpenParts,
  selectAnsweredItems,
} from '../shared/open-parts.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { createRandom } from '../shared/per-student-questions.js';

/** An operation on a register, with the value that it writes or returns. Times are in ms. */
interface Operation {
  readonly letter: string;
  readonly kind: 'write' | 'read';
  readonly value: number;
  readonly called: number;
  readonly answered: number;
}

/** Operations in the order of their calls. */
type History = readonly Operation[];

type Entry = readonly [kind: Operation['kind'], value: number, called: number, answered: number];

const LETTERS = 'abcde';
const NONE = 'none';

const createHistory = (...entries: Entry[]): History =>
  entries
    .toSorted((first, second) => first[2] - second[2])
    .map(([kind, value, called, answered], i) => ({
      letter: LETTERS.charAt(i),
      kind,
      value,
      called,
      answered,
    }));

const DEFAULT_CASE: readonly History[] = [
  createHistory(
    ['write', 1, 0, 8],
    ['write', 2, 1, 4],
    ['read', 1, 2, 3],
    ['read', 2, 5, 6],
    ['read', 1, 7, 9],
  ),
  createHistory(
    ['write', 1, 0, 5],
    ['read', 2, 1, 7],
    ['write', 2, 2, 6],
    ['read', 0, 3, 4],
    ['read', 1, 8, 9],
  ),
  createHistory(
    ['read', 2, 0, 9],
    ['write', 1, 1, 3],
    ['read', 0, 2, 6],
    ['write', 2, 4, 7],
    ['read', 1, 5, 8],
  ),
  createHistory(
    ['write', 1, 0, 3],
    ['write', 2, 1, 4],
    ['read', 0, 2, 9],
    ['read', 1, 5, 6],
    ['read', 2, 7, 8],
  ),
];

const register: SequentialObject<number, number | 'read'> = {
  name: 'register',
  first: 0,
  apply: (value, operation) => (operation === 'read' ? [value, value] : [operation, 'ok']),
};

function isLinearizable(history: History): boolean {
  const calls = history.map(
    ({ kind, value, called, answered }, node): TimedCall => ({
      node,
      operation: kind === 'read' ? 'read' : value,
      answer: kind === 'read' ? value : 'ok',
      called,
      answered,
    }),
  );
  return linearize(calls, register) !== null;
}

/** Explains why an order is not a linearization, or returns null if it is one. */
function findViolation(order: readonly Operation[]): string | null {
  let stored = 0;
  for (const [i, { letter, kind, value, called }] of order.entries()) {
    const earlier = order.slice(i + 1).find(({ answered }) => answered < called);
    if (earlier !== undefined)
      return `${earlier.letter} responds before ${letter} is called, so it must come before ${letter}`;
    if (kind === 'write') stored = value;
    else if (value !== stored)
      return `${letter} would return ${stored} in your order, but it returned ${value}`;
  }
  return null;
}

/** Draws two writes and three reads, with distinct times. */
function drawHistory(draw: (below: number) => number): History {
  const times = Array.from({ length: 2 * LETTERS.length }, (_, time) => time);
  const takeTime = (): number => times.splice(draw(times.length), 1)[0] as number;
  const drawEntry = (kind: Operation['kind'], value: number): Entry => {
    const ends = [takeTime(), takeTime()];
    return [kind, value, Math.min(...ends), Math.max(...ends)];
  };
  const writes = [1, 2].map((value) => drawEntry('write', value));
  return createHistory(...writes, ...[0, 1, 2].map(() => drawEntry('read', draw(3))));
}

/** Whether it is linearizable, but neither in the order of the calls nor in that of the responses. */
const needsReordering = (history: History): boolean =>
  findViolation(history) !== null &&
  findViolation(history.toSorted((first, second) => first.answered - second.answered)) !== null &&
  isLinearizable(history);

/** Whether each read is possible alone, so that only the reads together refute the history. */
const hasConflictingReads = (history: History): boolean =>
  !isLinearizable(history) &&
  history.every((kept) => isLinearizable(history.filter((one) => one.kind === 'write' || one === kept)));

function drawCase(draw: (below: number) => number, linearizable = 2): History[] {
  const histories: History[] = [];
  for (const i of DEFAULT_CASE.keys()) {
    const isWanted = i < linearizable ? needsReordering : hasConflictingReads;
    let history = drawHistory(draw);
    while (!isWanted(history)) history = drawHistory(draw);
    histories.splice(draw(histories.length + 1), 0, history);
  }
  return histories;
}

const formatOperation = ({ kind, value, called, answered }: Operation): string =>
  `${kind === 'read' ? 'read →' : 'write'} ${value}, ${called} to ${answered}`;

const isOrder = (given: unknown): boolean =>
  given === NONE || (typeof given === 'string' && [...given].sort().join('') === LETTERS);

/** Returns null if `given` is a linearization of the history, or rightly says that there is none. */
function findFault(history: History, given: string, number: number): Finding | null {
  if (given === NONE) {
    if (!isLinearizable(history)) return null;
    return {
      verdict: 'known mistake',
      message: `A history for which you answer '${NONE}' has a valid order. Operations that overlap may take effect in either order, whichever is called first or responds first.`,
    };
  }
  const order = [...given].map((letter) => history[LETTERS.indexOf(letter)] as Operation);
  const violation = findViolation(order);
  return violation === null ? null : { verdict: 'wrong', message: `In history ${number}, ${violation}.` };
}

function checkOrders(answer: () => unknown, histories: readonly History[]): Finding {
  requireFunction(answer, 'linearizations()');
  const result = callWithOpenParts(answer);
  const given = selectAnsweredItems<string>(result, histories.length, isOrder);
  if (given === null) {
    const expected = `four strings, each '${NONE}' or an order of all five letters, such as 'badce'`;
    throw wrongResult('linearizations()', expected, result);
  }
  const open = given.flatMap((one, i) => (one === undefined ? [`history ${i + 1}`] : []));
  const faults = given.map((one, i) =>
    one === undefined ? null : findFault(histories[i] as History, one, i + 1),
  );
  // Faults in orders come first, or their position would reveal which 'none' is wrong.
  const inOrder = faults.find((fault, i) => fault !== null && given[i] !== NONE);
  const first = inOrder ?? faults.find((fault) => fault !== null);
  if (!first && open.length === 0) {
    return {
      verdict: 'right',
      message:
        'In the histories without an order, each read is possible alone. It is the reads together that no single register could have answered.',
    };
  }
  // Answering 'none' throughout must earn nothing, so each such answer needs a valid order beside it.
  const correct = given.filter((one, i) => one !== undefined && faults[i] === null);
  const orders = correct.filter((one) => one !== NONE).length;
  const share = Math.min(correct.length, 2 * orders) / histories.length;
  // While a history is open, feedback on 'none' would let a student try it for one history at a time.
  if (!inOrder && open.length > 0)
    return { verdict: 'wrong', message: describeOpenParts(open), incomplete: true, share };
  return { ...reportOpenParts(open, first ?? undefined), share };
}

const describeHistories = (histories: readonly History[]): Task => ({
  text: 'each column is a history. The times of each call and its response are in ms.',
  given: [...LETTERS].map((letter, row) => ({
    operation: letter,
    ...Object.fromEntries(
      histories.map((history, i) => [`history ${i + 1}`, formatOperation(history[row] as Operation)]),
    ),
  })),
});

const HINTS = [
  'Draw each operation as a bar on a time axis. Only bars that do not overlap have a fixed order.',
  'The two writes can take effect in only two orders. Try each: every read must then fall into the period in which the register holds its value.',
];

/**
 * A linearization of each of four histories of a register, if it has one.
 *
 * @param name the student's name, which selects the case
 */
export const linearizations = assignment({
  name: 'linearizations',
  points: 4,
  checks: (answer: () => readonly string[], name?: string) =>
    checkStudentCase('2b.1', name, {
      usual: DEFAULT_CASE,
      own: drawCase,
      task: describeHistories,
      finding: (histories) => checkOrders(answer, histories),
    }),
  hints: HINTS,
});

/** Whether the letters are a linearization, or reads that conflict and of which none can be left out. */
function isWitness(history: History, letters: string): boolean {
  const named = [...letters].map((letter) => history[LETTERS.indexOf(letter)] as Operation);
  if (named.length === history.length) return findViolation(named) === null;
  const conflict = (reads: readonly Operation[]): boolean =>
    !isLinearizable(history.filter((one) => one.kind === 'write' || reads.includes(one)));
  return conflict(named) && named.every((_, i) => !conflict(named.toSpliced(i, 1)));
}

const hasDistinctLetters = (given: unknown): boolean =>
  typeof given === 'string' && /^[a-e]+$/.test(given) && new Set(given).size === given.length;

function checkWitnesses(answer: () => unknown, histories: readonly History[]): Finding {
  requireFunction(answer, 'witnesses()');
  const given = ignoreRejection(answer());
  if (!Array.isArray(given) || given.length !== histories.length) {
    const expected = "four strings, each an order such as 'badce' or conflicting reads such as 'ce'";
    throw wrongResult('witnesses()', expected, given);
  }
  const malformed = given.findIndex((entry) => !hasDistinctLetters(entry));
  if (malformed >= 0) {
    const expected =
      "an order such as 'badce' or conflicting reads such as 'ce', with each of the letters a to e at most once";
    throw wrongResult(`Your answer for history ${malformed + 1}`, expected, given[malformed]);
  }
  if (histories.every((history, i) => isWitness(history, given[i])))
    return { verdict: 'right', message: 'Each order is valid, and each set of reads rules out every order.' };
  // Partial credit, or the place of a fault, would let a student guess one history at a time.
  return {
    verdict: 'wrong',
    message:
      'At least one answer is wrong. In an order, each read must return the latest write, and no operation may come before one that responded before it was called. Conflicting reads must rule out both orders of the writes, and each of them must be needed for that.',
  };
}

const drawMixedCase = (draw: (below: number) => number): History[] => drawCase(draw, 1 + draw(3));

/**
 * A linearization of each of four histories, or the reads that rule one out.
 *
 * @param name the student's name, which selects the case
 */
export const historyWitnesses = assignment({
  name: 'historyWitnesses',
  points: 4,
  checks: (answer: () => readonly string[], name?: string) => {
    const random = createRandom('historyWitnesses');
    return checkStudentCase('historyWitnesses', name, {
      usual: drawMixedCase((below) => Math.floor(below * random())),
      own: drawMixedCase,
      task: describeHistories,
      finding: (histories) => checkWitnesses(answer, histories),
    });
  },
  hints: HINTS,
});
