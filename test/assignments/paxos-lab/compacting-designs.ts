/* Stores with a bounded state, and their mistakes in compaction. */
import type { Edit } from './answers.ts';
import type { Design } from './leader-mistakes.ts';

/** A snapshot after every slot takes the place of the log. */
export const PER_SLOT: readonly Edit[] = [
  ["{ type: 'Chosen'; log: Command[] }", "{ type: 'Chosen'; next: number; store: Machine }"],
  ['log: Command[];', 'next: number; store: Machine;'],
  ['me.log.reduce(execute, emptyMachine)', 'me.store'],
  ['const slot = me.log.length', 'const slot = me.next'],
  ['log: [], instances', 'next: 0, store: emptyMachine, instances'],
  ['slot < me.log.length', 'slot < me.next'],
  ['log: me.log }', 'next: me.next, store: me.store }'],
  ['slot: me.log.length', 'slot: me.next'],
  ['if (ballot < (me', 'if (me.next > slot || ballot < (me'],
  [
    'log: [...me.log, me.attempt.best.command]',
    'next: me.next + 1, store: execute(me.store, me.attempt.best.command)',
  ],
  ['{ log }, _, self) => (log.length > me.log.length', '{ next, store }, _, self) => (next > me.next'],
  [
    '{ ...me, log }',
    '{ ...me, next, store, instances: Object.fromEntries(Object.entries(me.instances).filter(([slot]) => Number(slot) >= next)) }',
  ],
];

/** The leader executes a call at once, and ships its state machine and a version number instead of a log. */
const STATE_TRANSFER: readonly Edit[] = [
  ['log: [] }), watch]', 'log: { length: 0, store: emptyMachine } }), watch]'],
  ['const at = me.log.findIndex(({ client, seq }) => client === command.client && seq === command.seq);', ''],
  ['at < 0', '!isApplied(me.log.store, command)'],
  ['[...me.log, command]', '{ length: me.log.length + 1, store: execute(me.log.store, command) }'],
  ['length > at', 'length === me.log.length'],
  ['me.log.slice(0, at + 1).reduce(execute, emptyMachine)', 'me.log.store'],
  [
    'me.log .slice(known, length)',
    'Object.entries(me.log.store.last).map(([client, { seq }]) => ({ client: Number(client), seq }))',
  ],
];

export const COMPACTING_DESIGNS: readonly Design[] = [
  {
    name: 'Multi-Paxos with snapshots',
    solution: 'snapshot-store',
    edits: [],
    mistakes: {
      'never discards a slot': [['delete me.accepted[slot];', ';']],
      'does not store its snapshot': [["'accepted', 'snapshot']", "'accepted']"]],
      'ignores a reported snapshot': [['install(me, last.snapshot)', 'install(me, me.snapshot)']],
      'installs an older snapshot': [['if (snapshot.next > me.snapshot.next)', '']],
      'leaves the executed calls out of a snapshot': [
        ['snapshot: me.executed', 'snapshot: { ...me.executed, store: { ...me.executed.store, last: {} } }'],
      ],
      'discards one slot too many': [['slot < me.snapshot.next', 'slot > 0 && slot <= me.snapshot.next']],
    },
  },
  {
    name: 'Paxos per slot with snapshots',
    solution: 'per-slot-store',
    edits: PER_SLOT,
    mistakes: {
      'keeps the acceptors of old slots': [['Number(slot) >= next', 'true']],
      'promises in a discarded slot': [['slot < me.next', 'false']],
      'accepts in a discarded slot': [['me.next > slot ||', '']],
      'installs an older snapshot': [['next > me.next', 'next !== me.next']],
    },
  },
  {
    name: 'A leader that ships its state',
    solution: 'elected-leader-store',
    edits: STATE_TRANSFER,
    mistakes: {
      'remembers every result': [
        [
          '[client]: { seq, result }',
          '[client]: { seq, result, all: [...(machine.last[client]?.all ?? []), { seq, result }] }',
        ],
      ],
    },
  },
];
