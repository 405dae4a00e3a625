import { run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import { system } from '../../model/system.js';
import type { Bit } from '../../protocols/consensus/naive-protocols.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { type Finding, requireFields, requireFunction, wrongField } from '../shared/feedback.js';

const NAMES = ['A', 'B', 'C'];
const ROUND_MS = 2;

/** The inputs of A0, B0, C0, A1, B1 and C1, in the order of the ring. */
const RING: readonly Bit[] = [0, 0, 0, 1, 1, 1];

/** A run with one traitor. Each list has a bit for each loyal node, in alphabetical order. */
export interface RingScenario {
  readonly traitor: string;
  readonly inputs: readonly Bit[];
  /** What the traitor sends in round 1. */
  readonly first: readonly Bit[];
  /** What it sends in round 2. */
  readonly second: readonly Bit[];
}

type Report = { type: 'Input'; bit: Bit } | { type: 'Relay'; bit: Bit };

const listOthers = (id: number): number[] => listNodes(3).filter((other) => other !== id);
const findThird = (one: number, other: number): number => 3 - one - other;

/** The protocol of the assignment. `direct` and `relayed` hold the two reports of each node's input. */
export const relayVoter = machine<{ direct: Bit[]; relayed: Bit[] }, Report, Bit>({
  state: () => ({ direct: [0, 0, 0], relayed: [0, 0, 0] }),
  start(_, node) {
    node.broadcast({ type: 'Input', bit: node.input });
    node.setTimer('relay', ROUND_MS);
  },
  on: {
    Input(me, { bit }, from) {
      me.direct[from] = bit;
    },
    Relay(me, { bit }, from, node) {
      me.relayed[findThird(node.id, from)] = bit;
    },
  },
  timer: {
    relay(me, node) {
      for (const to of listOthers(node.id))
        node.send(to, { type: 'Relay', bit: me.direct[findThird(node.id, to)] as Bit });
      node.setTimer('decide', ROUND_MS);
    },
    decide(me, node) {
      const ones = listOthers(node.id).filter((id) => me.direct[id] === 1 && me.relayed[id] === 1);
      node.decide(ones.length + node.input >= 2 ? 1 : 0);
    },
  },
});

const createTraitor = ({ first, second }: RingScenario) =>
  machine<Record<string, never>, Report>({
    state: () => ({}),
    start(_, node) {
      for (const [i, to] of listOthers(node.id).entries())
        node.send(to, { type: 'Input', bit: first[i] as Bit });
      node.setTimer('relay', ROUND_MS);
    },
    timer: {
      relay(_, node) {
        for (const [i, to] of listOthers(node.id).entries())
          node.send(to, { type: 'Relay', bit: second[i] as Bit });
      },
    },
  });

const isPair = (bits: unknown): boolean =>
  Array.isArray(bits) && bits.length === 2 && [...bits].every((bit) => bit === 0 || bit === 1);

function requireScenario(answer: unknown): RingScenario {
  const fields = requireFields(
    answer,
    "a traitor's name and three lists of two bits, such as { traitor: 'A', inputs: [0, 1], first: [1, 1], second: [1, 0] }",
  );
  if (!NAMES.includes(fields.traitor as string))
    throw wrongField('traitor', "'A', 'B' or 'C'", fields.traitor);
  for (const name of ['inputs', 'first', 'second']) {
    if (!isPair(fields[name]))
      throw wrongField(name, 'a list of two bits, one for each loyal node', fields[name]);
  }
  return answer as RingScenario;
}

/** Whether two neighbours in the ring have these inputs, and receive these bits from the rest of it. */
function isFromRing({ traitor, inputs, first, second }: RingScenario): boolean {
  const readInput = (place: number) => RING.at(place % RING.length);
  const id = NAMES.indexOf(traitor);
  // Each copy of the traitor is followed by a pair of the other two nodes.
  return [id, id + 3].some((copy) => {
    const pair = [
      { place: copy + 1, outwards: -1 },
      { place: copy + 2, outwards: 1 },
    ].sort((a, b) => (a.place % 3) - (b.place % 3));
    return pair.every(({ place, outwards }, i) =>
      [inputs, first, second].every((bits, distance) => bits[i] === readInput(place + distance * outwards)),
    );
  });
}

function checkScenario(scenario: RingScenario): Finding {
  const traitor = NAMES.indexOf(scenario.traitor);
  const loyal = listOthers(traitor);
  const attacked = run(
    system({
      name: 'relayed vote',
      nodes: 3,
      role: relayVoter,
      inputs: listNodes(3).map((id) => scenario.inputs[loyal.indexOf(id)] ?? 0),
      faults: { byzantine: { [traitor]: createTraitor(scenario) } },
    }),
  );
  const evidence = {
    run: attacked,
    names: NAMES,
    diagram: { label: 'bit', colourBy: 'bit', rounds: ROUND_MS },
  };
  const decisions = loyal.map((id) => attacked.end.nodes[id]?.decided as Bit);
  const outcome = loyal.map((id, i) => `${NAMES[id]} decides ${decisions[i]}`).join(' and ');
  const isAgreed = decisions[0] === decisions[1];
  if (isAgreed && scenario.inputs.includes(decisions[0] as Bit))
    return {
      verdict: 'wrong',
      message: `${outcome}, which violates neither agreement nor validity.`,
      ...evidence,
    };

  const violation = `${outcome}, which violates ${isAgreed ? 'validity' : 'agreement'}.`;
  if (isFromRing(scenario)) return { verdict: 'right', message: violation, ...evidence };
  const message = `${violation} But no two neighbours in the ring have these inputs and receive these bits.`;
  return { verdict: 'wrong', share: 0.4, message, ...evidence };
}

/** The attack that the ring construction yields against a vote among three nodes that relay each other's inputs. */
export const ringAttack = assignment<() => RingScenario>({
  name: 'ringAttack',
  points: 3,
  checks: (answer) => {
    requireFunction(answer, 'myScenario()');
    return checkScenario(requireScenario(answer()));
  },
});
