/* Calls of `compare` that search for the worst case: built-in protocols and students' own, in rounds and as machines, right and faulty. */
import * as library from 'quorumlab';
import { buildKing } from '../own/attacks.ts';
import { defineKing } from '../own/king-in-rounds.ts';
import { buildThreeRoundKing } from '../own/three-round-king.ts';
import {
  buildHistoryKing,
  defineArrayKing,
  defineCountingKing,
  defineGradedKing,
} from './student-machines.ts';

const { bracha, inRounds, oralMessages, phaseKing, raft, signedMessages, system, uniform } = library;

export interface Call {
  readonly protocol: Parameters<typeof library.compare>[0];
  readonly grid: { readonly nodes: number; readonly traitors?: number; readonly crashed?: number[] };
  /** Default: `LOSSES`. */
  readonly loss?: number[];
  /** Whether it is a phase king, for which the benchmark has a plain loop. */
  readonly isKing?: boolean;
}

export const LOSSES = [0, 0.05, 0.1, 0.2, 0.3];

type Size = library.ProtocolSize;

const buildKingInRounds = ({ nodes, traitors }: Size): library.System =>
  system({ nodes, role: inRounds(defineKing(traitors)) });

/** Faulty: three votes, without a king. */
const buildVotes = ({ nodes }: Size): library.System =>
  system({
    nodes,
    role: inRounds({
      rounds: 3,
      values: [0, 1],
      state: ({ input }) => ({ bit: input }),
      send: (me) => me.bit,
      receive(me, heard, round, node) {
        const count = (bit: number): number => heard.filter((one) => one === bit).length;
        me.bit = Number(count(1) > count(0));
        if (round === 3) node.decide(me.bit);
      },
    }),
  });

/** Faulty: it has one phase too few. */
const buildShortKing = ({ nodes, traitors }: Size): library.System =>
  buildKing({ nodes, traitors: traitors - 1 });

function buildKingWithRandomDelays(size: Size): library.System {
  const { nodes, roles, inputs } = buildKing(size);
  return system({ nodes, role: (id) => roles[id]!, inputs, network: { delay: uniform(0.5, 1.5) } });
}

export const CALLS: { readonly [name: string]: Call } = {
  'phaseKing (8, 1)': { protocol: phaseKing, grid: { nodes: 8, traitors: 1 }, isKing: true },
  'phaseKing (13, 1)': { protocol: phaseKing, grid: { nodes: 13, traitors: 1 }, isKing: true },
  'oralMessages (7, 2)': { protocol: oralMessages, grid: { nodes: 7, traitors: 2 } },
  'oralMessages (10, 2)': { protocol: oralMessages, grid: { nodes: 10, traitors: 2 } },
  'signedMessages (6, 2)': { protocol: signedMessages, grid: { nodes: 6, traitors: 2 } },
  'bracha (7, 2)': { protocol: bracha, grid: { nodes: 7, traitors: 2 } },
  'votes in rounds (7, 1)': { protocol: buildVotes, grid: { nodes: 7, traitors: 1 } },
  'king in rounds (9, 2)': { protocol: buildKingInRounds, grid: { nodes: 9, traitors: 2 }, isKing: true },
  'king as a machine (7, 1)': { protocol: buildKing, grid: { nodes: 7, traitors: 1 }, isKing: true },
  'short king (9, 2)': { protocol: buildShortKing, grid: { nodes: 9, traitors: 2 } },
  'short king (7, 1)': { protocol: buildShortKing, grid: { nodes: 7, traitors: 1 } },
  'array king (8, 1)': { protocol: defineArrayKing(), grid: { nodes: 8, traitors: 1 } },
  'low threshold (7, 1)': { protocol: defineArrayKing('low threshold'), grid: { nodes: 7, traitors: 1 } },
  'any king (6, 1)': { protocol: defineArrayKing('any king'), grid: { nodes: 6, traitors: 1 } },
  'counting king (7, 1)': { protocol: defineCountingKing(), grid: { nodes: 7, traitors: 1 } },
  'repeated votes (8, 1)': {
    protocol: defineCountingKing('repeated votes'),
    grid: { nodes: 8, traitors: 1 },
  },
  'history king (8, 1)': { protocol: buildHistoryKing, grid: { nodes: 8, traitors: 1 } },
  'graded king (7, 2)': { protocol: defineGradedKing(), grid: { nodes: 7, traitors: 2 } },
  'faulty graded king (5, 1)': {
    protocol: defineGradedKing('low threshold'),
    grid: { nodes: 5, traitors: 1 },
  },
  'king with random delays (6, 1)': { protocol: buildKingWithRandomDelays, grid: { nodes: 6, traitors: 1 } },
  'three values (5, 1)': { protocol: buildThreeRoundKing, grid: { nodes: 5, traitors: 1 } },
  'raft, crashed': { protocol: raft, grid: { nodes: 5, crashed: [0, 1, 2] }, loss: [0, 0.1, 0.3] },
  'bracha, crashed': { protocol: bracha, grid: { nodes: 7, crashed: [0, 1, 2] }, loss: [0, 0.1, 0.3] },
};
