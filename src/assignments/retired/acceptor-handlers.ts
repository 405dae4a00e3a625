import { type Run, run } from '../../engines/simulate/run.js';
import { broadcast, send, toEveryone } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { uniform } from '../../model/network.js';
import { type AnyRole, role } from '../../model/role.js';
import { type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import { system } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import {
  Accept,
  type Acceptor,
  acceptor,
  Begin,
  Collect,
  Last,
  leader,
  type PaxosMessage,
  startOfRound,
} from '../../protocols/paxos/paxos.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { DROPPED_ACTION_HINT } from '../shared/dropped-action-hint.js';
import {
  catchFinding,
  type Finding,
  isNotStarted,
  passes,
  reportNotStarted,
  reportWrong,
  requireFunction,
} from '../shared/feedback.js';
import { getStudentRandom } from '../shared/per-student-questions.js';

interface Sent {
  readonly to: number;
  readonly message: Value;
}

/** Describes an acceptor's replies as the predicate of a sentence. */
function describeReplies(sent: readonly Sent[], answers = 'answers', silent = 'stays silent'): string {
  if (sent.length === 0) return silent;
  return `${answers} ${sent.map(({ to, message }) => `${formatMessage(message as unknown as PaxosMessage)} to node ${to}`).join(' and ')}`;
}

const FIELDS: { readonly [type: string]: string | undefined } = {
  Collect: 'round',
  Last: 'accepted,round',
  Begin: 'round,value',
  Accept: 'round,value',
};

const fieldsOf = (value: object) => Object.keys(value).sort().join();

/** Formats a Paxos message. A malformed one is shown as JSON. */
function formatMessage(message: PaxosMessage): string {
  const { type, ...fields } = message;
  const accepted = message.type === 'Last' ? message.accepted : null;
  const isWellFormed =
    accepted === null || (typeof accepted === 'object' && fieldsOf(accepted) === 'round,value');
  if (FIELDS[type] !== fieldsOf(fields) || !isWellFormed) return JSON.stringify(message);
  switch (message.type) {
    case 'Last':
      return `Last(${message.round}, ${accepted === null ? 'nothing accepted' : `${formatField(accepted.value)} accepted in round ${accepted.round}`})`;
    case 'Collect':
      return `Collect(${message.round})`;
    default:
      return `${type}(${message.round}, ${formatField(message.value)})`;
  }
}

const formatField = (value: Value): string => (typeof value === 'string' ? value : JSON.stringify(value));

type Handlers = NonNullable<(typeof acceptor)['on']>;

/** The handlers that differ from the correct acceptor. */
interface Mutant extends Partial<Handlers> {
  readonly message: string;
  /** False if the mistake lets two leaders decide different values. The feedback then shows such a run. */
  readonly agrees?: false;
}

/**
 * The acceptor of L. Lamport, "Paxos made simple" (2001), section 2.2. Only a Collect raises the promise, and the
 * accepted value of the newest round is kept. It is as safe as the slide's acceptor with the promise check.
 */
const LAMPORT_ACCEPTOR: Handlers = {
  ...acceptor.on,
  Begin: (me, { round, value }, from) => {
    if (round < me.promised) return me;
    const newest = me.accepted !== null && me.accepted.round > round ? me.accepted : { round, value };
    return [{ ...me, accepted: newest }, send(from, Accept(round, value))];
  },
};

/** Common wrong acceptors. */
const MUTANTS: readonly Mutant[] = [
  {
    message:
      'This follows the slide literally: its step 4 accepts every Begin. But a Begin of an older round must be ignored. Otherwise a majority could accept its value after a majority has accepted another value in a newer round.',
    agrees: false,
    Begin: (me, { round, value }, from) => [
      { promised: Math.max(me.promised, round), accepted: { round, value } },
      send(from, Accept(round, value)),
    ],
  },
  {
    message: 'Collect is answered, but the promise is not stored in the state.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [me, send(from, Last(round, me.accepted))],
  },
  {
    message: 'Every Collect is answered, even one of a round older than the promised round.',
    Collect: (me, { round }, from) => [
      { ...me, promised: Math.max(me.promised, round) },
      send(from, Last(round, me.accepted)),
    ],
  },
  {
    message:
      'Last never reports the accepted value: either Begin does not store it in the state, or Collect does not send it.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [{ ...me, promised: round }, send(from, Last(round, null))],
  },
  {
    message: 'A Begin of exactly the promised round is ignored. Compare with <, not with <=.',
    Begin: (me, { round, value }, from) =>
      round <= me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message:
      'A Begin of a round newer than the promised round is ignored. It must be accepted: its Collect may have been lost, and it breaks no promise.',
    Begin: (me, { round, value }, from) =>
      round !== me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message:
      'A repeated Collect of the promised round is answered again. Answer only newer rounds, or a leader that counts answers would count this acceptor twice.',
    Collect: (me, { round }, from) =>
      round < me.promised ? me : [{ ...me, promised: round }, send(from, Last(round, me.accepted))],
  },
  {
    message:
      'A repeated Begin is not answered again. It must be accepted unless a newer round has been promised.',
    Begin: (me, { round, value }, from) =>
      round < me.promised || me.accepted?.round === round
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message: 'Last reports the accepted value without its round, so the leader cannot tell which is newest.',
    Collect: (me, { round }, from) =>
      round <= me.promised
        ? me
        : [
            { ...me, promised: round },
            send(from, { type: 'Last', round, accepted: me.accepted?.value ?? null } as never),
          ],
  },
  {
    message: 'The answers always go to node 0. They must go to the leader that asked.',
    Collect: (me, { round }) =>
      round <= me.promised ? me : [{ ...me, promised: round }, send(0, Last(round, me.accepted))],
    Begin: (me, { round, value }) =>
      round < me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(0, Accept(round, value))],
  },
  {
    message: 'The answers go to all nodes. They must go only to the leader that asked.',
    Collect: (me, { round }) =>
      round <= me.promised ? me : [{ ...me, promised: round }, broadcast(Last(round, me.accepted))],
    Begin: (me, { round, value }) =>
      round < me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, broadcast(Accept(round, value))],
  },
  {
    message: 'A Collect of a newer round makes the acceptor forget what it had accepted.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [{ promised: round, accepted: null }, send(from, Last(round, me.accepted))],
  },
  {
    message:
      'A Begin of a newer round is accepted, but does not raise the promise. So a Begin of an older round may come later and replace the newer value. Raise the promise, or keep the value of the newest round.',
    Begin: (me, { round, value }, from) =>
      round < me.promised ? me : [{ ...me, accepted: { round, value } }, send(from, Accept(round, value))],
  },
];

const NODE_NAMES = ['Leader 1', 'Leader 2', 'Acceptor'];

const MAX_TRIALS = 2000;

/**
 * Samples runs of three acceptors, two of which also lead rounds 1 and 2, and returns one that decides two values, or
 * null. Delays of 1 to 20 ms make some messages of the older round arrive late.
 */
function findConflictingDecisions(acceptor: AnyRole): Run | null {
  const leading = (round: number): AnyRole => {
    const once: AnyRole = leader(1, 100);
    return together({
      leader: { ...once, start: (self) => [startOfRound(round), ...toEveryone(self, Collect(round))] },
      acceptor,
    });
  };
  const three = system({
    nodes: 3,
    role: (id) => (id < 2 ? leading(id + 1) : acceptor),
    inputs: ['tea', 'coffee', null],
    network: { delay: uniform(1, 20) },
    outcomes: {
      two: ({ nodes: [first, second] }) =>
        first?.decided !== undefined && second?.decided !== undefined && first.decided !== second.decided,
    },
  });
  for (let trial = 0; trial < MAX_TRIALS; trial++) {
    const one = run(three, { trial });
    if (one.outcomes.two) return one;
  }
  return null;
}

/** The two handlers of a Paxos acceptor, which the student writes for `check.acceptor`. */
export interface AcceptorHandlers {
  readonly Collect: (me: Acceptor, message: { readonly round: number }, from: number) => unknown;
  readonly Begin: (
    me: Acceptor,
    message: { readonly round: number; readonly value: Value },
    from: number,
  ) => unknown;
}

/**
 * The Paxos acceptor. Compares its replies with those of the library's acceptor and of the one in "Paxos made
 * simple". Tests every sequence of up to four messages of rounds 1 to 3 from two leaders, and of up to three messages
 * of widely spaced rounds. Only the initial state is prescribed.
 */
export const acceptorHandlers = assignment({
  name: 'acceptor',
  points: 5,
  checks: (answer: AcceptorHandlers) => {
    /** For partial credit, tests each handler together with the correct other one. */
    const scoreHalf = () => {
      const right = (['Collect', 'Begin'] as const).find((name) =>
        passes(() => {
          if (typeof answer[name] !== 'function') return false;
          const on = { ...acceptor.on, [name]: answer[name] } as never;
          return findDifference(role<Acceptor, PaxosMessage>({ ...acceptor, on }), acceptor) === null;
        }),
      );
      return right === undefined
        ? { credit: '', share: 0 }
        : { credit: ` Your ${right} is correct, which is half of the task.`, share: 1 / 2 };
    };
    for (const name of ['Collect', 'Begin'] as const) {
      const handler = (answer as AcceptorHandlers | null)?.[name];
      const missing = catchFinding(() => requireFunction(handler, `${name}(me, message, from)`, `${name}: `));
      if (!missing) continue;
      const { credit, share } = scoreHalf();
      return { ...missing, message: `${missing.message}${credit}`, share };
    }
    const yours = role<Acceptor, PaxosMessage>({ ...acceptor, on: answer as never });
    let difference: ReturnType<typeof findDifference>;
    try {
      difference = findDifference(yours, acceptor);
    } catch (error) {
      if (!isNotStarted(error)) throw error;
      const { credit, share } = scoreHalf();
      const started = findMissingHandler(yours);
      if (started === null) return { ...reportNotStarted(error), share };
      return { ...started, message: `${started.message}${credit}`, share };
    }
    if (difference === null) {
      return {
        verdict: 'right',
        message: `Your acceptor answers like the acceptor of section 1, with the promise rule, on all ${COUNT} sequences of up to ${LONGEST} messages.`,
      };
    }
    if (passes(() => findDifference(yours, { ...acceptor, on: LAMPORT_ACCEPTOR }) === null)) {
      return {
        verdict: 'right',
        message: `Your acceptor answers like the one in "Paxos made simple" on all ${COUNT} sequences of up to ${LONGEST} messages: only a Collect raises its promise, and it keeps the value of the newest round.`,
      };
    }
    if (difference.keepsState()) {
      return {
        verdict: 'known mistake',
        message:
          'Your acceptor gives different answers to the same message in the same state, so it uses a variable outside its handlers. Keep everything that it must remember in its state, me.',
      };
    }
    const { credit, share } = scoreHalf();
    const { got, expected, sequence } = difference;
    const last = sequence.at(-1) as PaxosMessage;
    if (got.decided !== undefined) {
      return {
        verdict: 'known mistake',
        message: `On ${formatMessage(last)}, your acceptor decides ${formatValue(got.decided)}. An acceptor accepts and does not decide: it cannot know whether a majority has accepted. The leader counts the Accepts and decides.${credit}`,
        share,
      };
    }
    const earlier = sequence.slice(0, -1).map(formatMessage).join(', then ');
    const explanation = `${earlier ? `After ${earlier}` : 'In its initial state'}, your acceptor gets ${formatMessage(last)} from node ${leaderOf(last)} and ${describeReplies(got.sent)}. It should have ${describeReplies(expected.sent, 'answered', 'stayed silent')}.`;
    const mistake = MUTANTS.find(({ message: _, agrees: __, ...on }) =>
      passes(() => findDifference(yours, { ...acceptor, on: { ...acceptor.on, ...on } }) === null),
    );
    const isMute = mistake === undefined && got.sent.length === 0 && earlier === '';
    const hint = isMute ? ` ${DROPPED_ACTION_HINT}` : '';
    const finding = { ...reportWrong(mistake, `${explanation}${hint}${credit}`), share };
    const run = mistake?.agrees === false ? findConflictingDecisions(yours) : null;
    if (run === null) return finding;
    const evidence = 'Below, two leaders decide different values with three acceptors like yours.';
    return { ...finding, message: `${finding.message} ${evidence}`, run, names: NODE_NAMES };
  },
});

/** Node 0 leads odd rounds and node 1 even rounds, which exposes replies to the wrong leader. */
const leaderOf = ({ round }: PaxosMessage): number => (round + 1) % 2;

const ACCEPTOR = 2;

/** Each round has one leader, and therefore one value. */
const messagesOf = (values: { readonly [round: number]: string }): PaxosMessage[] =>
  Object.entries(values).flatMap(([round, value]) => [Collect(Number(round)), Begin(Number(round), value)]);

const LONGEST = 4;

/** Every sequence of `messages` up to the length `longest` is tested. */
const CONSECUTIVE = { messages: messagesOf({ 1: 'tea', 2: 'coffee', 3: 'milk' }), longest: LONGEST };
const SPACED = { messages: messagesOf({ 1: 'coffee', 7: 'tea', 40: 'coffee', 1000: 'water' }), longest: 3 };

/** During grading, the widely spaced rounds and their values are drawn for the student. */
function drawSpacedGroup(): typeof SPACED {
  const draw = getStudentRandom();
  if (draw === null) return SPACED;
  const values: { [round: number]: string } = {};
  for (let round = 1; Object.keys(values).length < 4; round += 1 + Math.floor(30 * draw())) {
    values[round] = `drink ${Math.floor(100 * draw())}`;
  }
  return { ...SPACED, messages: messagesOf(values) };
}

const COUNT = [CONSECUTIVE, SPACED]
  .flatMap(({ messages, longest }) => Array.from({ length: longest }, (_, i) => messages.length ** (i + 1)))
  .reduce((sum, count) => sum + count);

interface Reply {
  readonly local: Local;
  readonly sent: readonly Sent[];
  readonly decided: Value | undefined;
}

/** Wraps an acceptor role as an initial state and a step function. */
function createStepper(one: AnyRole): { start: Local; on: (local: Local, message: PaxosMessage) => Reply } {
  const three = system({ nodes: 3, role: one });
  return {
    start: localStep(three, ACCEPTOR, UNSTARTED, { event: 'start' }).after,
    on: (local, message) => {
      const event = {
        event: 'message',
        from: leaderOf(message),
        message: message as unknown as Value,
      } as const;
      const { after, effects } = localStep(three, ACCEPTOR, local, event);
      const sent = effects.flatMap((effect) =>
        effect.action === 'send' ? [{ to: effect.to, message: effect.message }] : [],
      );
      return { local: after, sent, decided: after.decisions[local.decisions.length] };
    },
  };
}

/** Names the missing handler if exactly one of the two is still `todo()`. */
function findMissingHandler(yours: AnyRole): Finding | null {
  const { start, on } = createStepper(yours);
  const open = [Collect(1), Begin(1, 'tea')].filter((message) => {
    try {
      on(start, message);
      return false;
    } catch (error) {
      return isNotStarted(error);
    }
  });
  const [only] = open;
  if (only === undefined || open.length === 2) return null;
  return {
    verdict: 'not started',
    message: `The ${only.type} handler is still missing. Replace its todo() with your answer.`,
  };
}

/**
 * Finds the shortest sequence on which two acceptors reply differently, by breadth-first search, or returns null.
 * `keepsState` repeats the calls to detect hidden state in `yours`.
 */
function findDifference(yours: AnyRole, model: AnyRole) {
  const one = createStepper(yours);
  const other = createStepper(model);
  const asked: { readonly mine: Local; readonly message: PaxosMessage; readonly reply: string }[] = [];
  const keepsState = () =>
    asked.some((earlier) => JSON.stringify(one.on(earlier.mine, earlier.message)) !== earlier.reply);
  for (const { messages, longest } of [CONSECUTIVE, drawSpacedGroup()]) {
    // A pair of states that was already reached by a shorter sequence needs no second visit.
    const seen = new Set<string>();
    let level = [{ sequence: [] as readonly PaxosMessage[], mine: one.start, reference: other.start }];
    for (let length = 1; length <= longest; length++) {
      const next: typeof level = [];
      for (const { sequence, mine, reference } of level) {
        for (const message of messages) {
          const got = one.on(mine, message);
          const expected = other.on(reference, message);
          asked.push({ mine, message, reply: JSON.stringify(got) });
          const longer = [...sequence, message];
          if (JSON.stringify(got.sent) !== JSON.stringify(expected.sent) || got.decided !== undefined) {
            return { sequence: longer, got, expected, keepsState };
          }
          const both = JSON.stringify([got.local, expected.local]);
          if (!seen.has(both)) next.push({ sequence: longer, mine: got.local, reference: expected.local });
          seen.add(both);
        }
      }
      level = next;
    }
  }
  return null;
}
