import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { type Finding, type Mistake, reportWrong, requireFunction, wrongResult } from '../shared/feedback.js';
import { callWithOpenParts, reportOpenParts, selectAnsweredItems } from '../shared/open-parts.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import {
  type CausalRun,
  createRun,
  type EventId,
  formatVector,
  generateRun,
  isVector,
  NODES,
  nameEvent,
  tabulateArrows,
  withDiagram,
} from './generate-run.js';

type Clock = readonly number[];

/** Computes the clock of a receive event of `node` from its previous clock and that of the message. */
type ReceiveRule = (own: Clock, attached: Clock, node: number, sender: number) => Clock;

const increment = (clock: Clock, node: number): Clock => clock.map((count, i) => count + Number(i === node));
const merge = (own: Clock, attached: Clock): Clock =>
  own.map((count, i) => Math.max(count, attached[i] ?? 0));
const correctRule: ReceiveRule = (own, attached, node) => increment(merge(own, attached), node);

const MISTAKES: readonly Mistake<ReceiveRule>[] = [
  { rule: merge, message: 'Receiving is an event too: after taking the maximum, increment the own entry.' },
  {
    rule: (own, attached, node, sender) =>
      correctRule(
        own,
        attached.map((count, i) => (i === sender ? count : 0)),
        node,
        sender,
      ),
    message: 'A message carries the whole vector, including what its sender knows about the third process.',
  },
  {
    rule: (own, attached, node) =>
      increment(
        attached.map((count, i) => (i === node ? (own[i] ?? 0) : count)),
        node,
      ),
    message: 'A receiver does not forget what it knew: take the maximum of the two vectors in every entry.',
  },
  {
    rule: (own, attached, node) =>
      increment(
        own.map((count, i) => count + (attached[i] ?? 0)),
        node,
      ),
    message: 'Take the maximum of the two vectors, not their sum, which counts some events twice.',
  },
];

/** Returns the clock of every event, by name. */
function stamp({ events, arrows }: CausalRun, rule: ReceiveRule): Record<string, Clock> {
  const latest: Clock[] = NODES.map(() => [0, 0, 0]);
  const clocks: Record<string, Clock> = {};
  for (const event of events) {
    const { node } = event;
    const own = latest[node] as Clock;
    const send = arrows.find(({ receive }) => nameEvent(receive) === nameEvent(event))?.send;
    const clock = send ? rule(own, clocks[nameEvent(send)] as Clock, node, send.node) : increment(own, node);
    latest[node] = clock;
    clocks[nameEvent(event)] = clock;
  }
  return clocks;
}

const listLastEvents = ({ events }: CausalRun): string[] =>
  NODES.map((node) => nameEvent(events.findLast((event) => event.node === node) as EventId));

function stampLastEvents(one: CausalRun, rule: ReceiveRule): Clock[] {
  const clocks = stamp(one, rule);
  return listLastEvents(one).map((name) => clocks[name] as Clock);
}

const createDefaultCase = (): CausalRun =>
  createRun([
    [1, 2, 0],
    [2, 1, 2],
    [5, 0, 1],
    [6, 2, 0],
    [9, 1, 2],
    [11, 1, 0],
  ]);

/** Redraws until every process takes part, and each known mistake changes the answer. */
function drawCase(draw: (below: number) => number): CausalRun {
  for (;;) {
    const one = generateRun(6, draw);
    if (NODES.some((node) => one.events.every((event) => event.node !== node))) continue;
    const expected = stampLastEvents(one, correctRule).join();
    if (MISTAKES.every(({ rule }) => stampLastEvents(one, rule).join() !== expected)) return one;
  }
}

function checkClocks(answer: () => unknown, one: CausalRun): Finding {
  requireFunction(answer, 'lastClocks()');
  const result = callWithOpenParts(answer);
  const given = selectAnsweredItems<Clock>(result, NODES.length, isVector);
  if (given === null)
    throw wrongResult('lastClocks()', 'three clocks, such as [[1, 0, 0], [1, 2, 0], [0, 0, 1]]', result);
  const expected = stampLastEvents(one, correctRule);
  const wrong = NODES.filter((node) => given[node]?.join() !== expected[node]?.join());
  if (wrong.length === 0) {
    return {
      verdict: 'right',
      message:
        'Each entry counts the events of one process that lie in the causal past of the stamped event.',
    };
  }
  const events = listLastEvents(one);
  const mistake = MISTAKES.find(({ rule }) => stampLastEvents(one, rule).join() === given.join());
  const [fault] = wrong.flatMap((node) => {
    const clock = given[node];
    return clock ? reportWrong(mistake, `The clock of ${events[node]} is not ${formatVector(clock)}.`) : [];
  });
  const open = wrong.flatMap((node) => (given[node] ? [] : `the clock of ${events[node]}`));
  return { ...reportOpenParts(open, fault), share: (NODES.length - wrong.length) / NODES.length };
}

/**
 * The vector clocks of the last events of a run, computed by hand.
 *
 * @param name the student's name, which selects the case
 */
export const lastClocks = assignment({
  name: 'lastClocks',
  points: 3,
  checks: (answer: () => readonly (readonly number[])[], name?: string) =>
    checkStudentCase('1.5', name, {
      usual: createDefaultCase(),
      own: drawCase,
      task: (one) => ({
        text: `give the vector clocks of ${formatList(listLastEvents(one))} in the run with these messages.`,
        given: tabulateArrows(one),
      }),
      finding: (one) => withDiagram(one, () => checkClocks(answer, one)),
    }),
  hints: [
    'Copy the diagram, and stamp every event from left to right. Write the clock of each send on its arrow.',
    'To check a clock, follow lines and arrows backwards from its event. Entry j is the position of the latest event of process j that you can reach.',
  ],
});
