/* The fixed set of diagrams by which a layout rule is judged. Changing it makes earlier scores incomparable. */
import {
  commit,
  consistency,
  counterexample,
  floodSet,
  majorityVote,
  mutualExclusion,
  oralMessages,
  paxos,
  paxosRound,
  type Run,
  type RunEvent,
  referencePaxos,
  run,
  type SpaceTimeOptions,
  type System,
  signedMessages,
  snapshot,
  twoGenerals,
  twoGeneralsResend,
} from 'quorumlab';
import {
  type Candidate,
  type Client,
  type Clock,
  createClocks,
  createElection,
  lease,
  retry,
} from './own-protocols.ts';

export interface Diagram {
  readonly name: string;
  readonly run: Run;
  readonly options: SpaceTimeOptions;
}

const values = { 0: 'retreat', 1: 'attack' };
const leaseBars = { 'holds the lease': (me: Client) => me.holds, paused: (me: Client) => me.paused };
const readClock = ({ after }: RunEvent): string => `clock ${(after as Clock).clock}`;
const markLateWrite = ({ node, name }: RunEvent): string | false =>
  node === 0 && name === 'write' && 'writes after its lease has ended';
const markDecision = (id: number, text: string): SpaceTimeOptions => ({
  marks: ({ node, decided }) => node === id && decided !== undefined && text,
});
const LONG_MARK =
  'here the general commits to the attack although he cannot know whether his own message will ever arrive';

/** Each is drawn with the seeds from 1 to its count. */
const SIMULATED: Record<string, [System, SpaceTimeOptions, count: number]> = {
  'two generals': [twoGenerals({ messages: 4, loss: 0.3 }), {}, 1],
  'two generals, long mark': [twoGenerals({ messages: 3, loss: 0 }), markDecision(0, LONG_MARK), 1],
  'resending, narrow': [twoGeneralsResend({ loss: 0.5 }), { width: 420 }, 2],
  'Paxos round': [paxosRound({ nodes: 5, loss: 0.2 }), {}, 2],
  'Paxos, state': [paxos({ nodes: 3, rounds: 2, loss: 0.2 }), { state: true, chosen: 2 }, 3],
  commit: [commit({ participants: 2, crash: 0.5, loss: 0.1 }), {}, 3],
  FloodSet: [floodSet({ nodes: 3, crashed: 1 }), {}, 2],
  'majority vote': [majorityVote({ nodes: 4, traitors: 1 }), {}, 1],
  'oral messages': [oralMessages({ nodes: 4, commander: 'traitor', loss: 0.1 }), { values }, 2],
  'signed messages': [signedMessages({ nodes: 4, strategy: 'liar' }), { values }, 1],
  snapshot: [snapshot({ nodes: 3, loss: 0 }), {}, 2],
  'snapshot of a ring': [snapshot({ nodes: 3, topology: 'ring', loss: 0 }), {}, 2],
  'mutual exclusion': [mutualExclusion({ nodes: 2, loss: 0 }), {}, 2],
  'election, state': [
    createElection(5),
    { state: ['highest'], bars: { leader: (me: Candidate) => me.isLeader } },
    2,
  ],
  'election, mark': [createElection(3), markDecision(2, 'knows that all agree'), 2],
  'election, long mark': [createElection(4), markDecision(1, LONG_MARK), 1],
  'lease, mark': [lease, { bars: leaseBars, marks: markLateWrite }, 3],
  'lease, mark and state': [lease, { bars: leaseBars, marks: markLateWrite, state: ['paused'] }, 3],
  'lease, narrow': [lease, { bars: leaseBars, marks: markLateWrite, width: 460 }, 1],
  'clocks, notes': [createClocks(3), { notes: readClock, names: ['A', 'B', 'C'] }, 3],
  'clocks, state': [createClocks(4), { state: ['clock'], names: ['A', 'B', 'C', 'D'] }, 3],
  'clocks, a part': [createClocks(3), { notes: readClock, from: 1, to: 4 }, 1],
  retry: [retry, { selfMessages: true }, 1],
  'retry, state': [retry, { state: ['tries'] }, 1],
};

export function listDiagrams(): Diagram[] {
  const simulated = Object.entries(SIMULATED).flatMap(([name, [system, options, length]]) =>
    Array.from({ length }, (_, i) => ({
      name: `${name} ${i + 1}`,
      run: run(system, { seed: i + 1 }),
      options,
    })),
  );
  const found = (['half-quorum', 'literal-accept'] as const).flatMap((mutant) => {
    const unsafe = counterexample(
      referencePaxos({ acceptors: mutant === 'half-quorum' ? 4 : 3, mutant }),
      consistency,
    );
    return [
      { name: mutant, run: unsafe, options: { chosen: 2 } },
      { name: `${mutant}, no state`, run: unsafe, options: { state: false } },
    ];
  });
  return [...simulated, ...found];
}
