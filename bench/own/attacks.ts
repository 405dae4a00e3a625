/* Byzantine experiments as a student runs them. */
// A named import of `compare` would fail in a release that lacks it.
import * as library from 'quorumlab';
import { buildThreeRoundKing } from './three-round-king.ts';

const {
  compare,
  consistency,
  fuzz,
  machine,
  oralMessages,
  phaseKing,
  range,
  system,
  termination,
  tolerance,
  unanimity,
} = library;

type Subject = { value: number; phase: number; votes: { [sender: string]: number }; proposal: number | null };
type Round = { type: 'Vote'; phase: number; value: number } | { type: 'King'; phase: number; value: number };

const isBit = (value: unknown): boolean => value === 0 || value === 1;

function beginPhase(me: Subject, node: library.Context<Round, number>): void {
  me.votes = {};
  me.proposal = null;
  node.toEveryone({ type: 'Vote', phase: me.phase, value: me.value });
  node.setTimer('count', 2);
}

const countVotes = (me: Subject, value: number): number =>
  Object.values(me.votes).filter((vote) => vote === value).length;

/** The phase king, which needs more than four times as many nodes as traitors. */
export function buildKing({
  nodes,
  traitors,
}: {
  readonly nodes: number;
  readonly traitors: number;
}): library.System {
  const role = machine<Subject, Round, number>({
    state: ({ input }) => ({ value: input, phase: 0, votes: {}, proposal: null }),
    start: beginPhase,
    on: {
      Vote(me, { phase, value }, from) {
        if (phase === me.phase && isBit(value)) me.votes[from] = value;
      },
      King(me, { phase, value }, from) {
        if (phase === me.phase && from === phase && isBit(value)) me.proposal = value;
      },
    },
    timer: {
      count(me, node) {
        me.value = countVotes(me, 1) > countVotes(me, 0) ? 1 : 0;
        if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, value: me.value });
        node.setTimer('adopt', 2);
      },
      adopt(me, node) {
        if (countVotes(me, me.value) <= nodes / 2 + traitors) me.value = me.proposal ?? 0;
        if (++me.phase > traitors) node.decide(me.value);
        else beginPhase(me, node);
      },
    },
  });
  return system({ nodes, role, inputs: Array.from({ length: nodes }, (_, id) => id % 2) });
}

/** The same king, for the exact search. */
const buildKingInRounds = ({ nodes, traitors }: library.ProtocolSize): library.System =>
  system({
    nodes,
    role: library.inRounds({
      rounds: 2 * (traitors + 1),
      values: [0, 1],
      state: ({ input }) => ({ bit: input, isSure: false }),
      send: (me, round, node) => (round % 2 === 1 || node.id === round / 2 - 1 ? me.bit : null),
      receive(me, heard, round, node) {
        const count = (bit: number): number => heard.filter((one) => one === bit).length;
        if (round % 2 === 1) {
          me.bit = count(1) > count(0) ? 1 : 0;
          me.isSure = count(me.bit) > nodes / 2 + traitors;
        } else if (!me.isSure) me.bit = heard[round / 2 - 1] ?? 0;
        if (round === 2 * (traitors + 1)) node.decide(me.bit);
      },
    }),
  });

type Relay = {
  sent: string[];
  echoes: { from: number; value: number }[];
  readies: { from: number; value: number }[];
};
type Step = { type: 'Echo' | 'Ready'; value: number };

/** Agrees as Bracha's broadcast does, on a value that enough nodes echo. Its lists record the order of arrival, so states seldom repeat. */
function buildEchoes({
  nodes,
  traitors,
}: {
  readonly nodes: number;
  readonly traitors: number;
}): library.System {
  function count(list: Relay['echoes'], from: number, value: number): number {
    if (isBit(value) && !list.some((one) => one.from === from)) list.push({ from, value });
    return list.filter((one) => one.value === value).length;
  }
  function sendOnce(me: Relay, message: Step, node: library.Context<Step, number>): void {
    if (me.sent.includes(message.type)) return;
    me.sent.push(message.type);
    node.toEveryone(message);
  }
  const role = machine<Relay, Step, number>({
    state: () => ({ sent: [], echoes: [], readies: [] }),
    start: (me, node) => sendOnce(me, { type: 'Echo', value: node.input }, node),
    on: {
      Echo(me, { value }, from, node) {
        if (2 * count(me.echoes, from, value) > nodes + traitors)
          sendOnce(me, { type: 'Ready', value }, node);
      },
      Ready(me, { value }, from, node) {
        const ready = count(me.readies, from, value);
        if (ready > traitors) sendOnce(me, { type: 'Ready', value }, node);
        if (ready > 2 * traitors) node.decide(value);
      },
    },
  });
  return system({ nodes, role, inputs: Array(nodes).fill(1) });
}

const loss = range(0, 0.3, 0.05);
const king = {
  properties: [consistency, unanimity, termination],
  timing: 'synchronous',
  values: [0, 1],
} as const;
const readRates = (rows: readonly { readonly success: library.Estimate }[]) =>
  rows.map(({ success }) => success.rate);

const mapKing = (build: typeof buildKing, nodes: number[], traitors: number[]): string[] =>
  tolerance(build, { nodes, traitors }, { ...king, workers: 1 }).map(({ verdict }) => verdict);

/** Each returns what it has found. */
export const ATTACKS: { readonly [name: string]: () => unknown } = {
  'compare: own king, one traitor': () => readRates(compare(buildKing, { nodes: 5, traitors: 1, loss })),
  'compare: own larger king, one thread': () =>
    readRates(compare(buildThreeRoundKing, { nodes: 7, traitors: 2, loss }, { workers: 1 })),
  'compare: oral messages, one traitor': () =>
    readRates(compare(oralMessages, { nodes: 4, traitors: 1, loss })),
  'compare: two built-in protocols': () =>
    readRates(compare({ oralMessages, phaseKing }, { nodes: 7, traitors: [0, 1, 2], loss })),
  'compare: the same, one thread': () =>
    readRates(compare({ oralMessages, phaseKing }, { nodes: 7, traitors: [0, 1, 2], loss }, { workers: 1 })),
  'tolerance: own king': () =>
    tolerance(buildKing, { nodes: [4, 5, 8, 9], traitors: [1, 2] }, king).map(
      ({ verdict, steps }) => `${verdict} ${steps}`,
    ),
  'tolerance: one verdict, machine': () => mapKing(buildKing, [5], [1]),
  'tolerance: one verdict, inRounds': () => mapKing(buildKingInRounds, [5], [1]),
  'tolerance: whole map, machine': () => mapKing(buildKing, range(3, 9, 1), [0, 1, 2]),
  'tolerance: whole map, inRounds': () => mapKing(buildKingInRounds, range(3, 9, 1), [0, 1, 2]),
  'fuzz: own echoes': () =>
    fuzz(buildEchoes({ nodes: 7, traitors: 2 }), {
      properties: [consistency],
      faults: { byzantine: 2 },
      values: [0, 1],
      limits: { steps: 500_000 },
    }).runs,
};
