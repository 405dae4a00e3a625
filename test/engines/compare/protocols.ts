/** Protocols as students write them, and a check of sampled rates. */
import { expect, onTestFinished, vi } from 'vitest';
import {
  type Context,
  type End,
  type Estimate,
  machine,
  type SystemOptions,
  system,
  uniform,
} from '../../../src/index.js';

/** Node 0 announces its input, and every node decides what it hears. */
export const listener = machine<object, { type: 'Announce'; bit: number }, number>({
  state: () => ({}),
  start(_, node) {
    if (node.id === 0) node.toEveryone({ type: 'Announce', bit: node.input });
  },
  on: {
    Announce(_, { bit }, from, node) {
      if (from === 0) node.decide(bit);
    },
  },
});

/** Like `listener`, but it repeats the announcement every 2 ms, for ever. */
export const beacon = machine<object, { type: 'Announce' }, number>({
  state: () => ({}),
  start(_, node) {
    if (node.id === 0) node.setTimer('repeat', 0);
  },
  on: { Announce: (_me, _message, _from, node) => node.decide(1) },
  timer: {
    repeat(_, node) {
      node.toEveryone({ type: 'Announce' });
      node.setTimer('repeat', 2);
    },
  },
});

export const announce =
  (options: Partial<SystemOptions<string, unknown>> = {}) =>
  ({ nodes }: { nodes: number }) =>
    system({ nodes, role: listener, inputs: Array(nodes).fill(1), ...options });

type Vote = { type: 'Report' | 'Propose'; round: number; bit: number };
type Voter = { round: number; phase: string; inbox: Vote[] };

function beginRound(me: Voter, node: Context<Vote, number>, bit: number) {
  me.round += 1;
  me.phase = 'Report';
  node.toEveryone({ type: 'Report', round: me.round, bit });
}

function hearVote(me: Voter, vote: Vote, _from: number, node: Context<Vote, number>) {
  me.inbox.push(vote);
  const tolerated = Math.floor((node.nodes - 1) / 2);
  const quorum = node.nodes - tolerated;
  const votes = me.inbox
    .filter(({ round, type }) => round === me.round && type === me.phase)
    .slice(0, quorum);
  if (votes.length < quorum) return;
  const count = (bit: number) => votes.filter((one) => one.bit === bit).length;
  if (me.phase === 'Report') {
    me.phase = 'Propose';
    const bit = [0, 1].find((one) => count(one) > node.nodes / 2) ?? -1;
    node.toEveryone({ type: 'Propose', round: me.round, bit });
    return;
  }
  const bit = [0, 1].find((one) => count(one) > 0);
  if (bit === undefined) {
    me.phase = 'coin';
    node.flip('coin', 0.5);
    return;
  }
  if (count(bit) > tolerated) node.decide(bit);
  beginRound(me, node, bit);
}

function hearVoteAndForget(me: Voter, vote: Vote, from: number, node: Context<Vote, number>) {
  hearVote(me, vote, from, node);
  me.inbox = me.inbox.filter(({ round }) => round >= me.round);
}

/** Ben-Or as in a textbook: a node goes on voting after it has decided, and keeps every vote unless it `forgets` past rounds. */
export const textbookBenOr = (
  options: Partial<SystemOptions<string, unknown>> = {},
  { forgets = false } = {},
) =>
  system({
    nodes: 3,
    role: machine<Voter, Vote, number>({
      state: () => ({ round: 0, phase: 'Report', inbox: [] }),
      start: (me, node) => beginRound(me, node, node.input),
      on: forgets
        ? { Report: hearVoteAndForget, Propose: hearVoteAndForget }
        : { Report: hearVote, Propose: hearVote },
      toss: { coin: (me, face, node) => beginRound(me, node, face) },
    }),
    inputs: [1, 0, 1],
    network: { delay: uniform(1, 2) },
    ...options,
  });

/** Two-phase commit. With `timeout`, a participant that has heard no result by then aborts, which is unsafe. */
export const twoPhaseCommit = (outcomes: SystemOptions<string, unknown>['outcomes'] = {}, timeout?: number) =>
  system({
    nodes: 4,
    role: machine<{ votes: number; done: boolean }, { type: 'Yes' } | { type: 'Result'; value: string }>({
      state: () => ({ votes: 0, done: false }),
      start(_, node) {
        if (node.id === 0) node.setTimer('count', 2);
        else node.send(0, { type: 'Yes' });
        if (timeout !== undefined && node.id > 0) node.setTimer('giveUp', timeout);
      },
      on: {
        Yes(me) {
          me.votes++;
        },
        Result(me, { value }, _, node) {
          if (!me.done) node.decide(value);
          me.done = true;
        },
      },
      timer: {
        count: (me, node) => node.toEveryone({ type: 'Result', value: me.votes === 3 ? 'commit' : 'abort' }),
        giveUp(me, node) {
          if (!me.done) node.decide('abort');
          me.done = true;
        },
      },
    }),
    outcomes,
  });

export const someCommit = ({ nodes }: End) => nodes.some(({ decided }) => decided === 'commit');
export const allCommit = ({ nodes }: End) =>
  nodes.every(({ crashed, decided }) => crashed || decided === 'commit');

/** Every node votes once, and decides the majority of all nodes. */
export const voter = machine<{ ones: number[] }, { type: 'Vote'; bit: number }, number>({
  state: () => ({ ones: [] }),
  start(_, node) {
    node.toEveryone({ type: 'Vote', bit: node.input });
    node.setTimer('count', 2);
  },
  on: {
    Vote(me, { bit }, from) {
      if (bit === 1 && !me.ones.includes(from)) me.ones.push(from);
    },
  },
  timer: { count: (me, node) => node.decide(me.ones.length > node.nodes / 2 ? 1 : 0) },
});

type Subject = { value: string; phase: number; log: Entry[]; order: string | null; isSure: boolean };
type Entry = { phase: number; from: number; value: string };
type Note = { type: 'Note'; author: number; body: { kind: 'vote' | 'order'; phase: number; value: string } };

/**
 * A phase king with two phases, unlike the built-in one in all but its rule: the last nodes are the kings, the values are 'stay' and 'go',
 * the messages are nested and name their author, and a node keeps all votes. A missing vote does not count.
 */
export function wordyKing({ nodes }: { nodes: number }) {
  const tell = (me: Subject, kind: 'vote' | 'order', node: Context<Note, string>) =>
    node.toEveryone({ type: 'Note', author: node.id, body: { kind, phase: me.phase, value: me.value } });
  function beginPhase(me: Subject, node: Context<Note, string>) {
    me.order = null;
    tell(me, 'vote', node);
    node.setTimer('count', 3);
  }
  const role = machine<Subject, Note, string>({
    state: ({ input }) => ({ value: input, phase: 0, log: [], order: null, isSure: false }),
    start: beginPhase,
    on: {
      Note(me, { author, body }, from) {
        if (author !== from || body?.phase !== me.phase || !['stay', 'go'].includes(body.value)) return;
        const { kind, phase, value } = body;
        if (kind === 'order' && from === nodes - 1 - phase) me.order = value;
        if (kind === 'vote' && !me.log.some((one) => one.phase === phase && one.from === from))
          me.log.push({ phase, from, value });
      },
    },
    timer: {
      count(me, node) {
        const count = (value: string) =>
          me.log.filter((one) => one.phase === me.phase && one.value === value).length;
        me.value = count('go') > count('stay') ? 'go' : 'stay';
        me.isSure = count(me.value) > nodes / 2 + 1;
        if (node.id === nodes - 1 - me.phase) tell(me, 'order', node);
        node.setTimer('adopt', 3);
      },
      adopt(me, node) {
        if (!me.isSure) me.value = me.order ?? 'stay';
        if (++me.phase === 2) node.decide(me.value);
        else beginPhase(me, node);
      },
    },
  });
  return system({ nodes, role, inputs: Array.from({ length: nodes }, (_, id) => (id % 2 ? 'go' : 'stay')) });
}

/** Allows four standard errors, and none for a certain result. */
export function expectRate({ rate, trials }: Estimate, probability: number) {
  const allowed = 4 * Math.sqrt((probability * (1 - probability)) / trials) + 1e-12;
  expect(Math.abs(rate - probability), `${rate} against ${probability}`).toBeLessThanOrEqual(allowed);
}

/** Leaves out a forecast of some minutes, which any job may get on a busy machine. */
export function captureWarnings() {
  const spy = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
  return () =>
    spy.mock.calls
      .filter(([text]) => !/^Warning: This comparison will take about \d+ minutes/.test(text))
      .join('\n');
}
