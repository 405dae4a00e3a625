import type { Edit, Solution, Stage } from './answers.ts';
import { TIMER_DESIGNS } from './timer-designs.ts';

export interface Mistake {
  readonly name: string;
  /** A warm-up or stage that it fails, and the property that it violates there. */
  readonly stage: Stage;
  readonly property: string;
  readonly solution: Solution;
  readonly edits: readonly Edit[];
}

const group = (stage: Stage, property: string, solution: Solution, all: Record<string, Edit[]>): Mistake[] =>
  Object.entries(all).map(([name, edits]) => ({ name, stage, property, solution, edits }));

const STABLE = 'stable: ({ promised, accepted, ballot }) => ({ promised, accepted, ballot })';
const forget = (fields: string): Edit => [STABLE, `${STABLE.slice(0, -2)}, ${fields} })`];
const numberBallotsFor = (nodes: number): Edit => ['/ self.nodes) * self.nodes', `/ ${nodes}) * ${nodes}`];
const TIMER = "setTimer('retry', uniform(timeout, 2 * timeout))";
const CALL = 'if (isApplied(me.machine, command)) return [me, reply(me.machine, command)];';
const readLocally = (condition: string): Edit => [
  CALL,
  `${CALL} if (${condition}) return [me, reply(execute(me.machine, command), command)];`,
];

export const MISTAKES: readonly Mistake[] = [
  ...group('warmUpBasic', 'termination', 'classic-paxos', {
    'waits for every acceptor': [['votes.length > self.nodes / 2', 'votes.length === self.nodes']],
    'does not announce the decision': [["cancelTimer('retry'), announce]", "cancelTimer('retry')]"]],
    'rejects the ballot that it promised': [['me.promised > ballot', 'me.promised >= ballot']],
    'relies on node 0': [
      ['votes.length > self.nodes / 2', 'votes.length > self.nodes / 2 && votes.includes(0)'],
    ],
  }),
  ...group('warmUpBasic', 'quorum', 'classic-paxos', {
    'takes three nodes for a majority of any cluster': [
      ['votes.length > self.nodes / 2', 'votes.length > Math.min(2, self.nodes / 2)'],
    ],
    'takes half for a majority': [['votes.length > self.nodes / 2', 'votes.length >= self.nodes / 2']],
  }),
  ...group('warmUpBasic', 'validity', 'classic-paxos', {
    'proposes a constant': [['prepare({ ...me, value }, self)', "prepare({ ...me, value: 'x' }, self)"]],
  }),
  ...group('warmUpSafety', 'agreement', 'classic-paxos', {
    'accepts without raising the promise': [['promised: ballot, accepted: { ballot', 'accepted: { ballot']],
    'counts a stale promise': [["me.phase !== 'prepare' || ballot !== me.ballot", "me.phase !== 'prepare'"]],
    'counts a stale acceptance': [["me.phase !== 'accept' || ballot !== me.ballot", "me.phase !== 'accept'"]],
    'counts a duplicate twice': [['[...new Set([...votes, from])]', '[...votes, from]']],
    'ignores accepted values': [['accepted && accepted.ballot > me.highest', 'false']],
    'adopts the last value reported': [['accepted && accepted.ballot > me.highest', 'accepted']],
    'adopts the first value reported': [['accepted.ballot > me.highest', 'me.highest === 0']],
    'accepts below its promise': [['if (me.promised > ballot) return me;', '']],
    'lowers its promise': [['if (ballot < me.promised) return me;', '']],
    'shares ballots between proposers': [['+ self.id + 1', '+ 1']],
    'numbers its ballots for three nodes': [numberBallotsFor(3)],
    'numbers its ballots for five nodes': [numberBallotsFor(5)],
    'takes an accepted empty string for no value': [
      ['accepted && accepted.ballot', 'accepted?.value && accepted.ballot'],
    ],
    'prefers its own value to the empty string': [
      ['[accepted.ballot, accepted.value]', '[accepted.ballot, accepted.value || me.value]'],
    ],
    'takes ballot 0 for no ballot': [
      [
        'Math.ceil(Math.max(me.ballot, me.promised) / self.nodes) * self.nodes + self.id + 1',
        'Math.ceil((Math.max(me.ballot, me.promised) + 1) / self.nodes) * self.nodes + self.id',
      ],
      ['promised: 0, accepted: null, ballot: 0', 'promised: -1, accepted: null, ballot: -1'],
    ],
    'counts promises as acceptances': [["phase: 'accept', votes: []", "phase: 'accept'"]],
    'keeps the votes of its last ballot': [
      ["phase: 'prepare', highest: 0, votes: []", "phase: 'prepare', highest: 0"],
    ],
  }),
  ...group('warmUpSafety', 'agreement', 'composed-paxos', {
    'accepts without raising the promise (composed)': [
      ['{ floor: n, vote: { n, v } }', '{ ...me, vote: { n, v } }'],
    ],
    'counts a stale promise (composed)': [['|| n[0] !== me.count', '']],
    'adds up acceptances of different ballots': [
      ['tally[n.join()] ??', 'tally[v] ??'],
      ['[n.join()]: voters', '[v]: voters'],
    ],
    'proposes twice in one ballot': [['{ ...me, replies: null }', '{ ...me, replies }']],
  }),
  ...group('warmUpBasic', 'termination', 'classic-paxos', {
    'ignores a request for the empty string': [
      ["(me.phase === 'done' ? me : prepare", "(me.phase === 'done' || !value ? me : prepare"],
    ],
  }),
  ...group('warmUpRecovery', 'agreement', 'classic-paxos', {
    'does not store an accepted empty string': [forget('accepted: accepted?.value ? accepted : null')],
    'stores nothing': [[STABLE, 'stable: () => blank']],
    'forgets its promise': [forget('promised: 0')],
    'forgets what it accepted': [forget('accepted: null')],
    'reuses a ballot after a restart': [
      forget('ballot: 0'),
      ['Math.max(me.ballot, me.promised)', 'me.ballot'],
      ['ballot < me.promised', 'ballot <= me.promised'],
    ],
  }),
  ...group('warmUpRecovery', 'agreement', 'composed-paxos', {
    'reuses a ballot after a restart (composed)': [['stable: (me) => me.count', 'stable: () => 0']],
    'forgets its promise (composed)': [
      ['stable: (me) => me,', 'stable: (me) => ({ ...me, floor: me.vote?.n ?? [0, 0] }),'],
    ],
  }),
  ...Object.entries(TIMER_DESIGNS).flatMap(([design, edits]) =>
    group('warmUpRecovery', 'agreement', 'timer-paxos', {
      [`${design}, and forgets its promise`]: [...edits, ["['promised', 'accepted']", "['accepted']"]],
      [`${design}, and forgets its attempts`]: [...edits, ["stable: ['attempts'],", '']],
    }),
  ),
  ...group('warmUpLiveness', 'termination', 'classic-paxos', {
    'never retries': [[`${TIMER},`, '']],
    'never lengthens its timeout': [['10 * 2 ** me.tries', '10']],
    'gives up after three ballots': [
      [
        'timer: { retry: prepare }',
        'timer: { retry: (me, self) => (me.tries < 3 ? prepare(me, self) : me) }',
      ],
    ],
    'falls silent after deciding': [
      ["return [me, send(from, { type: 'Decide', value: me.value })]", 'return me'],
    ],
  }),
  ...group('warmUpLiveness', 'prompt retry', 'classic-paxos', {
    'always waits ten seconds': [['10 * 2 ** me.tries', '10_000']],
  }),
  ...group('storePartitions', 'linearizable', 'multi-paxos-store', {
    'reads from a stale leader': [
      readLocally("command.op === 'get' && me.role === 'leader' && me.applied >= me.proposed.length"),
    ],
    'reads from any server': [readLocally("command.op === 'get'")],
    'applies a retried call twice': [['command === null || isApplied(machine, command)', 'command === null']],
    'replies before the command is chosen': [
      ['(acks[applied]?.length ?? 0) > self.nodes / 2', 'applied < me.proposed.length'],
    ],
    'overwrites the slots of earlier leaders': [['merged[slot]?.command ?? null', 'null']],
    'remembers only the latest client': [['last: { ...machine.last, [client]', 'last: { [client]']],
  }),
  ...group('storePartitions', 'linearizable', 'elected-leader-store', {
    'reads from a stale elected leader': [
      [
        'const at = me.log',
        "if (command.op === 'get' && Object.values(me.lengths).includes(me.log.length)) return [me, reply([...me.log, command].reduce(execute, emptyMachine), command)]; const at = me.log",
      ],
    ],
  }),
  ...group('storePartitions', 'linearizable', 'per-slot-store', {
    "accepts without raising the slot's promise": [
      ['promised: ballot, vote: {', 'promised: me.instances[slot]?.promised ?? 0, vote: {'],
    ],
    'counts a reply for an earlier slot': [['advance({ ...me, log }', 'advance({ ...me, log, ballot: 0 }']],
  }),
  ...group('storePartitions', 'every call is answered', 'multi-paxos-store', {
    'ignores a retry of an applied call': [
      [CALL, 'if (isApplied(me.machine, command)) return me;'],
      ['if (command !== null) replies', 'if (command !== null && machine !== before) replies'],
      [
        'machine = execute(machine, command);',
        'const before = machine; machine = execute(machine, command);',
      ],
    ],
    'takes an empty result for no result': [
      ['if (command !== null) replies', 'if (command !== null && machine.data[command.key]) replies'],
      [
        'if (isApplied(me.machine, command))',
        'if (isApplied(me.machine, command) && me.machine.last[command.client]?.result)',
      ],
    ],
    'serves only from server 0': [[CALL, `if (self.id !== 0) return me; ${CALL}`]],
  }),
  ...group('storeRecovery', 'linearizable', 'multi-paxos-store', {
    'forgets its log': [['=> ({ promised, slots })', '=> ({ promised, slots: {} })']],
  }),
  ...group('storeRecovery', 'linearizable', 'per-slot-store', {
    'forgets the promises of its slots': [
      [
        'stable: (me) => ({ ...me,',
        'stable: (me) => ({ ...me, instances: Object.fromEntries(Object.entries(me.instances).map(([slot, { vote }]) => [slot, { promised: vote?.ballot ?? 0, vote }])),',
      ],
    ],
  }),
];
