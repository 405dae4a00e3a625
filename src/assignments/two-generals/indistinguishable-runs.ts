import type { Run } from '../../engines/simulate/run.js';
import { type Context, machine } from '../../model/machine/machine.js';
import { system } from '../../model/system.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  callAnswer,
  describeResult,
  type Finding,
  requireFunction,
} from '../shared/feedback.js';
import { runWithout } from '../shared/lost-messages.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { NAMES } from './decision-checks.js';

type Level = { type: 'Level'; round: number; level: number };
type General = { round: number; level: number };

interface LevelCase {
  readonly rounds: number;
  /** The level that a general needs to attack. It is less than `rounds`, so later messages could reveal a loss. */
  readonly threshold: number;
  /** The general that must not be able to distinguish the runs. */
  readonly viewer: number;
}

/** Pairs of `rounds` and `threshold`. */
const SIZES = [
  [4, 2],
  [4, 3],
  [5, 2],
  [5, 3],
  [5, 4],
] as const;

const LETTERS = ['A', 'B'];
/** In ms. A message takes 1 ms. */
const ROUND = 2;

function createGeneral({ rounds, threshold }: LevelCase) {
  function advance(me: General, node: Context<Level>): void {
    if (me.round === rounds) {
      if (me.level >= threshold) node.decide('attack');
      return;
    }
    me.round += 1;
    node.broadcast({ type: 'Level', round: me.round, level: me.level });
    node.setTimer('round', ROUND);
  }
  return machine<General, Level>({
    state: () => ({ round: 0, level: 0 }),
    start: advance,
    timer: { round: advance },
    on: {
      Level(me, { level }) {
        me.level = Math.max(me.level, level + 1);
      },
    },
  });
}

/**
 * Two runs of a protocol with levels that one general cannot distinguish. Both generals attack in the first, and
 * only that one in the second.
 *
 * @param name the student's name, which selects the case
 */
export const indistinguishableRuns = assignment({
  name: 'indistinguishableRuns',
  points: 3,
  hints: [
    'Write down both levels after each round of the run without loss. When does each general reach the threshold?',
    'Start with the second run. Which messages must be lost to keep the other general just below the threshold?',
    "The other general's later messages carry its level. Would they give the difference away? The first run may lose messages too.",
  ],
  checks: (
    answer: () => { readonly first: readonly string[]; readonly second: readonly string[] },
    name?: string,
  ) =>
    checkStudentCase<LevelCase>('4.5', name, {
      usual: { rounds: 3, threshold: 2, viewer: 0 },
      own: (draw) => {
        const [rounds, threshold] = SIZES[draw(SIZES.length)] as (typeof SIZES)[number];
        return { rounds, threshold, viewer: draw(2) };
      },
      task: ({ rounds, threshold, viewer }) => ({
        text: `there are ${rounds} rounds, the threshold is ${threshold}, and ${LETTERS[viewer]} must attack alone in the second run.`,
      }),
      finding: (levelCase) => {
        requireFunction(answer, 'twoRuns()');
        return checkRuns(callAnswer('twoRuns', answer), levelCase);
      },
    }),
});

function checkRuns(answer: unknown, levelCase: LevelCase): Finding {
  if (!isRecord(answer))
    throw new AnswerError(
      `twoRuns() must return { first: […], second: […] }, but returns ${describeResult(answer)}.`,
    );
  const generals = system({ name: 'levels', nodes: 2, role: createGeneral(levelCase) });
  const runAnswer = (key: string): Run =>
    runWithout(generals, answer[key], `\`${key}\``, (from, _, round) => `${LETTERS[from]}${round}`);
  const first = runAnswer('first');
  const second = runAnswer('second');
  const { viewer, rounds } = levelCase;
  const who = LETTERS[viewer];
  const other = LETTERS[1 - viewer];
  const report = (verdict: Finding['verdict'], message: string, run: Run): Finding => ({
    verdict,
    message,
    run,
    names: NAMES,
    diagram: { label: 'level', colour: 'type', timerNames: false },
  });

  if (!attacks(first, 0) || !attacks(first, 1))
    return report(
      'wrong',
      `Both generals must attack in the first run, but ${describeLevels(first)}.`,
      first,
    );
  if (!attacks(second, viewer) || attacks(second, 1 - viewer))
    return report(
      'wrong',
      `Only ${who} may attack in the second run, and it must, but ${describeLevels(second)}.`,
      second,
    );
  for (let round = 1; round <= rounds; round += 1) {
    const before = describeReceipt(first, viewer, round);
    const after = describeReceipt(second, viewer, round);
    if (before === after) continue;
    const message = `The outcomes are right, but ${who} can distinguish the runs: in round ${round} it receives ${before} in the first, and ${after} in the second, shown here.`;
    return { ...report('known mistake', message, second), share: 1 / 3 };
  }
  const message = `${who} receives the same messages in both runs, so it cannot know whether ${other} attacks.`;
  const passed = report('right', message, second);
  // A pass folds its diagram away, so the message cannot introduce it.
  return { ...passed, diagram: { ...passed.diagram, title: 'The second run' } };
}

const attacks = ({ end }: Run, node: number): boolean => end.nodes[node]?.decided === 'attack';

function describeLevels({ end }: Run): string {
  const [a, b] = end.nodes.map(({ state }) => (state as General).level);
  return `A ends at level ${a} and B at level ${b}`;
}

function describeReceipt({ messages }: Run, node: number, round: number): string {
  const received = messages.find(
    ({ to, lost, message }) => to === node && !lost && (message as Level).round === round,
  );
  return received === undefined ? 'nothing' : `level ${(received.message as Level).level}`;
}
