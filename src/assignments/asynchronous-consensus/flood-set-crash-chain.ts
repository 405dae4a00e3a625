import { type Run, run } from '../../engines/simulate/run.js';
import { type Stopping, stopping } from '../../model/stop-after-sends.js';
import { system } from '../../model/system.js';
import { floodSetNode } from '../../protocols/consensus/flood-set.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  callAnswer,
  describeResult,
  type Finding,
  requireFunction,
} from '../shared/feedback.js';
import { checkStudentCase } from '../shared/per-student-cases.js';

const ROUNDS = 2;

/** One case of the assignment. Nodes 0 and 1 (A and B) may crash. */
interface Flood {
  readonly nodes: number;
  /** The only node with a 0. */
  readonly zero: 0 | 1;
  /** The number of nodes, starting at C, that must decide 0. The rest must decide 1. */
  readonly deceived: number;
}

const DEFAULT_CASE: Flood = { nodes: 4, zero: 0, deceived: 1 };

/** Pairs of `nodes` and `deceived`. No two have the same answer. */
const SIZES = [
  [5, 1],
  [5, 2],
  [6, 2],
  [6, 3],
  [7, 3],
  [7, 4],
] as const;

/**
 * After how many messages A and B must crash so that two rounds of FloodSet decide two values.
 *
 * @param name the student's name, which selects the case
 */
export const chain = assignment({
  name: 'chain',
  points: 3,
  checks: (answer: () => readonly [number, number], name?: string) =>
    checkStudentCase<Flood>('8.2', name, {
      usual: DEFAULT_CASE,
      own: (draw) => {
        const [nodes, deceived] = SIZES[draw(SIZES.length)] as (typeof SIZES)[number];
        return { nodes, deceived, zero: draw(2) === 0 ? 0 : 1 };
      },
      task: ({ nodes, zero, deceived }) => {
        const first = lettersOf(2, 2 + deceived);
        const second = lettersOf(2 + deceived, nodes);
        return {
          text: `of ${nodes} nodes, ${LETTERS[zero]} has the value 0, and you must make ${formatList(first)} decide 0, but ${formatList(second)} decide 1.`,
        };
      },
      finding: (flood) => {
        requireFunction(answer, 'stops()');
        return checkCrashes(requireStops(callAnswer('stops', answer), flood), flood);
      },
    }),
});

const LETTERS = 'ABCDEFG';
const lettersOf = (from: number, to: number): string[] => [...LETTERS.slice(from, to)];

function requireStops(answer: unknown, { nodes }: Flood): readonly [number, number] {
  if (!Array.isArray(answer) || answer.length !== 2) {
    throw new AnswerError(
      `The check needs the numbers of messages after which A and B stop, such as [3, 3], but got ${describeResult(answer)}.`,
    );
  }
  const most = ROUNDS * (nodes - 1);
  const invalid = answer.find((count) => !Number.isInteger(count) || count < 0 || count > most);
  if (invalid === undefined) return answer as [number, number];
  throw new AnswerError(
    `A node sends ${most} messages in total, so it can stop after 0 to ${most} of them, but not after ${formatValue(invalid)}.`,
  );
}

function checkCrashes(stops: readonly [number, number], { nodes, zero, deceived }: Flood): Finding {
  const flooding = floodSetNode({ rounds: ROUNDS, step: 2 });
  const flood = {
    name: 'flood-set',
    nodes,
    role: (id: number) => (id < 2 ? stopping(flooding, { after: stops[id] as number }) : flooding),
    inputs: Array.from({ length: nodes }, (_, id) => (id === zero ? 0 : 1)),
  };
  const crash = [0, 1].map((node) => ({
    node,
    afterEvents: countEventsUntilSilent(run(system(flood)), node),
  }));
  const names = lettersOf(0, nodes).map((name, id) => (id === zero ? `${name}, value 0` : name));
  const evidence = { run: run(system({ ...flood, faults: { crash } })), names };
  const decided = evidence.run.end.nodes.slice(2).map((node) => node.decided);
  const zeros = lettersOf(2, nodes).filter((_, i) => decided[i] === 0);
  const ones = lettersOf(2, nodes).filter((_, i) => decided[i] === 1);
  const formatDecide = (who: readonly string[]) =>
    who.length === 1 ? `${who[0]} decides` : `${formatList(who)} decide`;
  if (zeros.length > 0 && ones.length > 0) {
    const both = `${formatDecide(zeros)} 0, and ${ones.length === 1 ? ones[0] : formatDecide(ones)} 1.`;
    if (zeros.length !== deceived) return { verdict: 'wrong', message: `Nearly: ${both}`, ...evidence };
    return {
      verdict: 'right',
      message: `${both} The 0 travelled along a chain of nodes, one of which stopped in each round. In a third round, no crash would be left to hide it.`,
      ...evidence,
    };
  }
  const all = nodes === 4 ? 'C and D both' : `${formatList(lettersOf(2, nodes))} all`;
  return {
    verdict: 'known mistake',
    message: `${explainAgreement(stops, zero, nodes)} ${all} decide ${decided[0]}.`,
    ...evidence,
  };
}

/** Finds the event after which a node sends no more. Declaring a crash there makes the diagram show it. */
function countEventsUntilSilent({ events }: Run, node: number): number {
  const own = events.filter((event) => event.node === node);
  return own.findIndex(({ after }) => (after as unknown as Stopping).left === 0) + 1;
}

/** Explains why the nodes agree. A node sends to the others in the order of their ids. */
function explainAgreement(stops: readonly [number, number], zero: 0 | 1, nodes: number): string {
  const [a, b] = zero === 0 ? ['A', 'B'] : ['B', 'A'];
  const [first, second] = zero === 0 ? stops : [stops[1], stops[0]];
  if (first === 0) return `${a} stops before it sends anything, so nobody learns of its 0.`;
  if (first > 1) return `${a} sends its 0 directly to C in round 1. So C has a whole round to pass it on.`;
  if (second < nodes) return `${a} sends its 0 only to ${b}, which stops within round 1, and tells nobody.`;
  if (second === nodes) return `In round 2, ${b} sends the 0 only to ${a}, which has crashed.`;
  return `${b} sends the 0 to ${nodes === 4 ? 'C and to D' : 'all others'}.`;
}
