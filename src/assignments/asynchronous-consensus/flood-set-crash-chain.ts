import { type Run, run } from '../../engines/simulate/run.js';
import { type Stopping, stopping } from '../../model/stop-after-sends.js';
import { system } from '../../model/system.js';
import { floodSetNode } from '../../protocols/consensus/flood-set.js';
import { formatValue } from '../../util/argument-checks.js';
import { answered, answerTo, type Feedback, type Finding, notAFunction } from '../shared/feedback.js';
import { inOwnCase } from '../shared/per-student-cases.js';

const ROUNDS = 2;

/** Who is to end how. Nodes 0 and 1, A and B, can be crashed. */
interface Flood {
  readonly nodes: number;
  /** The only node with a 0. */
  readonly zero: 0 | 1;
  /** So many of the others are to decide 0, from C on, and the rest 1. */
  readonly deceived: number;
}

const USUAL: Flood = { nodes: 4, zero: 0, deceived: 1 };

/** Nodes, and how many of them are to decide 0: no two have the same answer. */
const SIZES = [
  [5, 1],
  [5, 2],
  [6, 2],
  [6, 3],
  [7, 3],
  [7, 4],
] as const;

/**
 * 8.2: how to crash two nodes, so that FloodSet in two rounds decides two values. The answer says after how many messages A and B
 * stop. Right is [1, 5] in the usual case: the 0 goes to B alone, and from there to C alone.
 *
 * @param name of the student, for a case of their own
 */
export function chain(answer: () => readonly [number, number], name?: string): Feedback {
  return inOwnCase<Flood>('8.2', 3, name, {
    usual: USUAL,
    own: (draw) => {
      const [nodes, deceived] = SIZES[draw(SIZES.length)] as (typeof SIZES)[number];
      return { nodes, deceived, zero: draw(2) === 0 ? 0 : 1 };
    },
    task: ({ nodes, zero, deceived }) => {
      const [first, second] = [lettersOf(2, 2 + deceived), lettersOf(2 + deceived, nodes)];
      return {
        text: `of ${nodes} nodes, ${LETTERS[zero]} has the value 0, and you must make ${listed(first)} decide 0, but ${listed(second)} decide 1.`,
      };
    },
    finding: (flood) => {
      const shape = notAFunction(answer, 'stops()');
      if (shape !== null) return shape;
      const stops = answerTo('stops', answer);
      return shapeOf(stops, flood) ?? findingOn(stops as readonly [number, number], flood);
    },
  });
}

const LETTERS = 'ABCDEFG';
const lettersOf = (from: number, to: number): string[] => [...LETTERS.slice(from, to)];
const listed = (words: readonly string[]): string =>
  words.length < 2 ? words.join() : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;

function shapeOf(answer: unknown, { nodes }: Flood): Finding | null {
  if (!Array.isArray(answer) || answer.length !== 2) {
    return {
      verdict: 'wrong shape',
      message: `The check needs two numbers, such as [3, 3]: after how many messages A and B stop. It got ${answered(answer)}.`,
    };
  }
  const most = ROUNDS * (nodes - 1);
  const off = answer.find((count) => !Number.isInteger(count) || count < 0 || count > most);
  if (off === undefined) return null;
  return {
    verdict: 'wrong shape',
    message: `A node sends ${most} messages in all, so it stops after 0 to ${most} of them, but not after ${formatValue(off)}.`,
  };
}

function findingOn(stops: readonly [number, number], { nodes, zero, deceived }: Flood): Finding {
  const flooding = floodSetNode({ rounds: ROUNDS, step: 2 });
  const flood = {
    name: 'flood-set',
    nodes,
    role: (id: number) => (id < 2 ? stopping(flooding, { after: stops[id] as number }) : flooding),
    inputs: Array.from({ length: nodes }, (_, id) => (id === zero ? 0 : 1)),
  };
  const crash = [0, 1].map((node) => ({ node, afterEvents: eventsUntilSilent(run(system(flood)), node) }));
  const names = lettersOf(0, nodes).map((name, id) => (id === zero ? `${name}, value 0` : name));
  const shows = { run: run(system({ ...flood, faults: { crash } })), names };
  const decided = shows.run.end.nodes.slice(2).map((node) => node.decided);
  const zeros = lettersOf(2, nodes).filter((_, i) => decided[i] === 0);
  const ones = lettersOf(2, nodes).filter((_, i) => decided[i] === 1);
  const end = (who: readonly string[]) => (who.length === 1 ? `${who[0]} decides` : `${listed(who)} decide`);
  if (zeros.length > 0 && ones.length > 0) {
    const both = `${end(zeros)} 0, and ${ones.length === 1 ? ones[0] : end(ones)} 1.`;
    if (zeros.length !== deceived) return { verdict: 'wrong', message: `Nearly: ${both}`, ...shows };
    return {
      verdict: 'right',
      message: `${both} The 0 went along a chain of nodes that stopped, one a round. A third round would have had no node left to break it.`,
      ...shows,
    };
  }
  const all = nodes === 4 ? 'C and D both' : `${listed(lettersOf(2, nodes))} all`;
  return {
    verdict: 'known mistake',
    message: `${whyNot(stops, zero, nodes)} ${all} decide ${decided[0]}.`,
    ...shows,
  };
}

/** A node that has fallen silent is as good as crashed: said to the engine, too, it is drawn so. */
function eventsUntilSilent({ events }: Run, node: number): number {
  const own = events.filter((event) => event.node === node);
  return own.findIndex(({ after }) => (after as unknown as Stopping).left === 0) + 1;
}

/** What became of the 0. Messages go to the other nodes in their order. */
function whyNot(stops: readonly [number, number], zero: 0 | 1, nodes: number): string {
  const [a, b] = zero === 0 ? ['A', 'B'] : ['B', 'A'];
  const [first, second] = zero === 0 ? stops : [stops[1], stops[0]];
  if (first === 0) return `${a} stops before it has said a word, and nobody ever hears of its 0.`;
  if (first > 1) return `${a} gets its 0 out to C itself, in round 1. So C has a whole round to pass it on.`;
  if (second < nodes) return `${b} has heard of the 0, but stops before round 2, and tells nobody.`;
  if (second === nodes) return `The only one whom ${b} tells of the 0 in round 2 is ${a}, which is down.`;
  return `${b} gets the 0 out to ${nodes === 4 ? 'C and to D' : 'all others'}.`;
}
