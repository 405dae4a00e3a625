import { type Run, run } from '../../engines/simulate/run.js';
import { snapshotOf } from '../../experiments/snapshots/assemble-snapshot.js';
import { constant } from '../../model/network.js';
import { system } from '../../model/system.js';
import { type Account, bank, type ScheduledTransfer, type Transfer } from '../../protocols/snapshots/bank.js';
import { snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { topology } from '../../protocols/topology.js';
import { formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  catchFinding,
  type Finding,
  ignoreRejection,
  requireFields,
  requireFunction,
  type Task,
  wrongField,
} from '../shared/feedback.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { shuffle } from '../shared/shuffle.js';

const NAMES = ['A', 'B', 'C'];
/** The accounts form a line, so that no arrow crosses a third account in the diagram. */
const CHANNELS = ['AB', 'BA', 'BC', 'CB'] as const;
type Channel = (typeof CHANNELS)[number];

const OPENING_BALANCE = 20;
const TOTAL = OPENING_BALANCE * NAMES.length;
/** In ms. The markers reach B at 8, A and C at 11, and B again at 14. */
const INITIATION = 5;
const DELAY = 3;

/** The recorded balances of A, B and C, and the amounts recorded on each channel. */
interface RecordedState {
  readonly balances: readonly number[];
  readonly channels: Readonly<Record<Channel, readonly number[]>>;
}

type Payment = readonly [channel: Channel, at: number, amount: number];

const nameChannel = ({ from, to }: { readonly from: number; readonly to: number }): string =>
  `${NAMES[from]}${NAMES[to]}`;

const getAmount = (message: unknown): number | undefined => (message as Partial<Transfer>).amount;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, next) => total + next, 0);

function createRun(payments: readonly Payment[]): Run {
  const line = topology('line', NAMES.length);
  const transfers = payments.map(
    ([channel, at, amount]): ScheduledTransfer => ({
      from: NAMES.indexOf(channel.charAt(0)),
      to: NAMES.indexOf(channel.charAt(1)),
      at,
      amount,
    }),
  );
  const accounts = bank({ topology: line, balances: NAMES.map(() => OPENING_BALANCE), transfers });
  const role = snapshotting(accounts, { topology: line, initiators: [{ node: 0, at: INITIATION }] });
  return run(
    system({ name: 'bank', nodes: NAMES.length, role, network: { fifo: true, delay: constant(DELAY) } }),
  );
}

const createDefaultCase = (): Run =>
  createRun([
    ['AB', 1, 4],
    ['BC', 2, 2],
    ['CB', 7, 5],
    ['BA', 6, 1],
    ['CB', 9, 3],
    ['AB', 13, 6],
  ]);

/**
 * The possible channels and sending times of each transfer in a case. Two arrive before their receiver records, two are
 * in transit, one may be, and one follows a marker.
 */
const SLOTS: readonly (readonly [channels: readonly Channel[], first: number, last: number])[] = [
  [['AB'], 1, 4],
  [['BC', 'CB'], 1, 4],
  [['BA'], 3, 7],
  [['CB'], 6, 10],
  [['BA', 'CB'], 6, 10],
  [['AB', 'BC'], 9, 13],
];

/** Redraws until no two events of an account are simultaneous, so that the diagram shows their order. */
function drawCase(draw: (below: number) => number): Run {
  for (;;) {
    const amounts = shuffle([1, 2, 3, 4, 5, 6], draw);
    const one = createRun(
      SLOTS.map(([channels, first, last], i) => [
        channels[draw(channels.length)] as Channel,
        first + draw(last - first + 1),
        amounts[i] as number,
      ]),
    );
    if (new Set(one.events.map(({ node, time }) => `${node} ${time}`)).size === one.events.length) return one;
  }
}

/** Lists the messages as text, for readers who cannot see the diagram. */
const describeTask = ({ messages }: Run): Task => ({
  text: 'give the snapshot that is recorded in the run with these messages.',
  given: messages.map((one) => ({
    channel: nameChannel(one),
    message: getAmount(one.message) === undefined ? 'Marker' : `Transfer ${getAmount(one.message)}`,
    'sent (ms)': one.sent,
    'received (ms)': one.arrived as number,
  })),
});

const isAmounts = (list: unknown): list is number[] =>
  Array.isArray(list) && [...list].every(Number.isInteger);

function requireRecordedState(answer: unknown): RecordedState {
  const example = '{ AB: [], BA: [], BC: [3, 4], CB: [] }';
  const { balances, channels } = requireFields(
    answer,
    `a snapshot such as { balances: [20, 15, 18], channels: ${example} }`,
  );
  if (!isAmounts(balances) || balances.length !== NAMES.length)
    throw wrongField('balances', 'a list of three whole numbers, for A, B and C', balances);
  if (!isRecord(channels)) throw wrongField('channels', `an object such as ${example}`, channels);
  const unknown = Object.keys(channels).find((name) => !CHANNELS.includes(name as Channel));
  if (unknown !== undefined)
    throw new AnswerError(
      `There is no channel ${formatValue(unknown)}. The channels are ${formatList(CHANNELS)}.`,
    );
  for (const name of CHANNELS) {
    if (!isAmounts(channels[name]))
      throw wrongField(
        `channels.${name}`,
        'a list of whole amounts, or [] for an empty channel',
        channels[name],
      );
  }
  return answer as RecordedState;
}

function isRecorded({ balances, channels }: RecordedState, one: Run): boolean {
  const snapshot = snapshotOf<Account>(one, 1);
  return (
    snapshot.states.every((account, node) => account?.balance === balances[node]) &&
    snapshot.channels.every(
      (channel) =>
        channel.messages.map(getAmount).join() === channels[nameChannel(channel) as Channel].join(),
    )
  );
}

/** Uses only what the student can compute from the question, so that no feedback narrows down the answer. */
function explainFault({ balances, channels }: RecordedState, { messages }: Run): string {
  for (const channel of CHANNELS) {
    const sent = messages.filter((one) => nameChannel(one) === channel).map((one) => getAmount(one.message));
    const stranger = channels[channel].find((amount) => !sent.includes(amount));
    if (stranger !== undefined)
      return `You record ${stranger} on ${channel}, but no transfer of ${stranger} is sent on that channel. List each transfer separately.`;
    const order = channels[channel].map((amount) => sent.indexOf(amount));
    if (order.some((position, i) => position < (order[i - 1] ?? 0)))
      return `The transfers on ${channel} do not arrive in the order in which you list them.`;
  }
  const total = sum(balances) + sum(Object.values(channels).flat());
  return total === TOTAL
    ? `Your snapshot contains all ${TOTAL} units, but so do many other states. It is not the one that these markers record.`
    : `Your snapshot contains ${total} units, but the bank holds ${TOTAL}.`;
}

/** There is no partial credit, because the points would show which parts are right. */
function checkSnapshot(answer: () => unknown, one: Run): Finding {
  requireFunction(answer, 'recordedSnapshot()');
  const given = requireRecordedState(ignoreRejection(answer()));
  if (!isRecorded(given, one)) return { verdict: 'wrong', message: explainFault(given, one) };
  return {
    verdict: 'right',
    message: "A channel's state is what arrives after its receiver has recorded, and before its marker.",
  };
}

/**
 * The balances and channel states that the marker rule records in a given run.
 *
 * @param name the student's name, which selects the case
 */
export const recordedSnapshot = assignment({
  name: 'recordedSnapshot',
  points: 4,
  checks: (answer: () => unknown, name?: string) =>
    checkStudentCase('recordedSnapshot', name, {
      usual: createDefaultCase(),
      own: drawCase,
      task: describeTask,
      // A student needs the diagram before having started.
      finding: (one) => ({
        ...catchFinding(() => checkSnapshot(answer, one)),
        run: one,
        names: NAMES,
        diagram: {
          types: ['Transfer', 'Marker'],
          label: (message: unknown) => String(getAmount(message) ?? ''),
          timerNames: false,
          // The snapshot's cut would give the answer away.
          cuts: {},
        },
      }),
    }),
  hints: [
    'Copy the diagram, and mark the event at which each account records its balance. Only events before it count towards that balance.',
    'Take one channel at a time, and look at its receiver. When does it start recording that channel, and when does it stop?',
  ],
});
