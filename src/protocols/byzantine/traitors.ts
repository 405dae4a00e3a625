import { type Action, listOtherNodes, toss } from '../../model/actions.js';
import {
  type AnyRole,
  checkRole,
  normalizeStep,
  role,
  type Self,
  type Step,
  wrapHandlers,
} from '../../model/role.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Bit } from '../consensus/naive-protocols.js';

/*
 * Byzantine strategies. A traitor is an ordinary role that replaces a node: `faults: { byzantine: { 2: traitor } }`.
 * Most strategies wrap a loyal role and only alter its outgoing messages.
 */

/**
 * A traitor that sends nothing, so that it looks crashed to the other nodes.
 *
 * @example
 * const faults = { byzantine: { 2: silent } };
 * run(system({ nodes: 3, role: majorityVoter(2), inputs: [1, 1, 1], faults })).messages.length   // 4
 */
export const silent: AnyRole = role<Record<string, never>, never>({ start: () => ({}) });

/**
 * Maps the bit that a loyal node would send, the receiver and the sender to the bit actually sent: 0, 1, or null for
 * silence.
 */
export type Tale = (bit: Bit, to: number, self: Self) => number | null;

/**
 * Creates a traitor that follows a loyal role but rewrites each bit of each outgoing message, separately for each
 * receiver. It sends a message without such bits unchanged, so a protocol that survives it may still be broken. For a stronger
 * traitor, or for any other protocol, use `fuzz` with `byzantine: 1`.
 *
 * @param role a loyal role whose messages have a `bit` or an `orders` string of bits, or one of `inRounds` that says 0 or 1
 * @param tale returns the bit to send instead, such as `(bit, to) => (to < 2 ? bit : 1 - bit)`
 * @throws ArgumentError if `role` is invalid or `tale` is not a function
 * @example
 * const twoFaced = lying(oralGeneral(1, 2), (_, to) => (to < 2 ? 0 : 1));
 * const three = system({
 *   nodes: 3,
 *   role: oralGeneral(1, 2),
 *   inputs: [1, null, null],
 *   faults: { byzantine: { 2: twoFaced } },
 * });
 * run(three).end.nodes[1].decided   // 0: the commander said 1, and node 2 says that it said 0
 */
export function lying(role: AnyRole, tale: Tale): AnyRole {
  checkRole('The role passed to lying()', role);
  checkFunction('tale of lying()', tale, '(bit, to, self) that returns a bit');
  return interceptSends(role, {
    first: {},
    say: (me, said, self) => {
      const told = said.flatMap(({ to, message }) => {
        const bits = bitsOf(message).map((bit) => checkBit(tale(bit, to, self)));
        return bits.includes(null) ? [] : [{ to, message: withBits(message, bits as Bit[]) }];
      });
      return [me, ...told.map(toSendAction)];
    },
  });
}

function checkBit(told: unknown): Bit | null {
  if (told === 0 || told === 1 || told === null) return told;
  throw new ArgumentError(
    `The function passed to lying() must return 0, 1, or null for silence, but returned ${formatValue(told)}.`,
  );
}

/**
 * Creates a traitor that tosses a coin for each outgoing bit to decide whether to invert it. Running it under
 * `everyRun` searches every way of changing the bits of the messages that the loyal role would send. It never repeats, omits,
 * delays or invents a message, so a protocol that survives it may still be broken. `fuzz` with `byzantine: 1` does all of these.
 *
 * @param role a loyal role whose messages have a `bit` or an `orders` string of bits, or one of `inRounds` that says 0 or 1
 * @param to the nodes it may lie to. Default: all. A nested array is a group, for which one coin decides whether all
 *   members get the truth or its opposite in a round.
 * @throws ArgumentError if `role` is invalid
 * @example
 * const three = system({
 *   nodes: 3,
 *   role: oralGeneral(1, 2),
 *   inputs: [1, null, null],
 *   faults: { byzantine: { 2: anything(oralGeneral(1, 2)) } },
 *   outcomes: { obeys: ({ nodes }) => nodes[1].decided === 1 },
 * });
 * const { runs, outcomes } = everyRun(three);
 * [runs, outcomes.obeys.count]   // [2, 1]
 */
export function anything(role: AnyRole, to: Listeners | null = null): AnyRole {
  checkRole('The role passed to anything()', role);
  if (to !== null) checkArray('to of anything()', to);
  const groups =
    to?.map((one) => [one].flat().map((id) => checkInteger('Each node in `to` of anything()', id, 0))) ??
    null;
  const next = (me: RandomTraitor): readonly [RandomTraitor, ...Action[]] => {
    const [first] = me.toSay;
    return first === undefined ? [me] : [me, toss(COINS, 2 ** Math.min(MAX_COINS, countCoinsLeft(first)))];
  };
  return interceptSends<RandomTraitor>(role, {
    first: { toSay: [] },
    say: (me, said) => {
      const lies = (groups ?? said.map((one) => [one.to])).flatMap((group): PendingLie[] => {
        const heard = said.filter((one) => group.includes(one.to));
        return heard.length === 0 ? [] : [{ said: heard, isGroup: group.length > 1, told: 0 }];
      });
      const truths = groups === null ? [] : said.filter((one) => !groups.flat().includes(one.to));
      const [after, ...tosses] = next({ ...me, toSay: [...me.toSay, ...lies] });
      return [after, ...truths.map(toSendAction), ...(me.toSay.length > 0 ? [] : tosses)];
    },
    toss: {
      [COINS]: (me, face) => {
        const [first, ...others] = me.toSay as [PendingLie, ...PendingLie[]];
        const { said, isGroup, told } = first;
        const until = told + Math.min(MAX_COINS, countCoinsLeft(first));
        const now = said.map(({ to, message }) => ({
          to,
          message: isGroup
            ? invertBits(message, face * (2 ** bitsOf(message).length - 1))
            : invertBits(message, face, told, until),
        }));
        const rest = { said: now, isGroup, told: until };
        if (countCoinsLeft(rest) > 0) return next({ ...me, toSay: [rest, ...others] });
        const [after, ...tosses] = next({ ...me, toSay: others });
        return [after, ...now.map(toSendAction), ...tosses];
      },
    },
  });
}

/** A list of node ids and groups of node ids. */
export type Listeners = readonly (number | readonly number[])[];

const COINS = 'coins';
/** The maximum number of coins combined into one toss. */
const MAX_COINS = 30;

/** Returns the number of coins still to be tossed for a pending message. */
const countCoinsLeft = ({ said, isGroup, told }: PendingLie): number =>
  (isGroup ? 1 : bitsOf((said[0] as Outgoing).message).length) - told;

/**
 * Replays one run of {@link anything} as a deterministic strategy. `faces` has one toss result per message to a node in
 * `to`. After the list ends, the traitor tells the truth.
 */
export function scriptedTraitor(role: AnyRole, faces: readonly number[], to: readonly number[]): AnyRole {
  return interceptSends<TraitorState & { readonly lies: number }>(role, {
    first: { lies: 0 },
    say: (me, said) => {
      let { lies } = me;
      const told = said.map((one) =>
        to.includes(one.to) ? { ...one, message: invertBits(one.message, faces[lies++] ?? 0) } : one,
      );
      return [{ ...me, lies }, ...told.map(toSendAction)];
    },
  });
}

/** Inverts the message bits from `from` to `until` that are set in the bit mask `face`. */
function invertBits(message: object, face: number, from = 0, until = bitsOf(message).length): object {
  const bits = bitsOf(message).map((bit, i) =>
    i >= from && i < until ? ((bit ^ ((face >> (until - 1 - i)) & 1)) as Bit) : bit,
  );
  return withBits(message, bits);
}

interface Outgoing {
  readonly to: number;
  readonly message: object;
}

/** The messages to one node or group whose coins have not all been tossed. */
interface PendingLie {
  readonly said: readonly Outgoing[];
  readonly isGroup: boolean;
  /** The number of coins tossed so far. */
  readonly told: number;
}

interface RandomTraitor extends TraitorState {
  readonly toSay: readonly PendingLie[];
}

interface TraitorState {
  /** The state of the wrapped role. */
  readonly plays: unknown;
}

const toSendAction = ({ to, message }: Outgoing): Action => ({ action: 'send', to, message });

/** Whether a role of `inRounds` says 0 or 1 in a message. */
function saysBit(message: object): message is { readonly value: Bit } {
  const { type, value } = message as { type?: unknown; value?: unknown };
  return type === 'Say' && 'round' in message && (value === 0 || value === 1);
}

/** Extracts the bits from a message of any of the Byzantine protocols. */
export function bitsOf(message: object): Bit[] {
  const { bit, orders } = message as { bit?: Bit; orders?: string };
  if (bit === undefined && saysBit(message)) return [message.value];
  return bit === undefined ? [...(orders ?? '')].map((letter) => Number(letter) as Bit) : [bit];
}

function withBits(message: object, bits: readonly Bit[]): object {
  if ('bit' in message) return { ...message, bit: bits[0] };
  if (saysBit(message)) return { ...message, value: bits[0] };
  return 'orders' in message ? { ...message, orders: bits.join('') } : message;
}

/** Rewrites a role's messages to other nodes. `Me` is the traitor's state. */
interface Interceptor<Me> {
  /** The traitor's initial state, without that of the role. */
  readonly first: Omit<Me, 'plays'>;
  readonly say: (me: Me, said: readonly Outgoing[], self: Self) => readonly [Me, ...Action[]];
  readonly toss?: { readonly [name: string]: (me: Me, face: number) => readonly [Me, ...Action[]] };
}

/** Wraps a role so that `interceptor.say` replaces its messages to other nodes. */
function interceptSends<Me extends TraitorState>(role: AnyRole, interceptor: Interceptor<Me>): AnyRole {
  const wrapResult = (me: Omit<Me, 'plays'>, result: Step<unknown, unknown>, self: Self) => {
    const [plays, ...actions] = normalizeStep(result);
    const said: Outgoing[] = [];
    const untouched: Action[] = [];
    for (const action of actions as Action<object>[]) {
      if (action.action === 'broadcast') {
        said.push(...listOtherNodes(self).map((to) => ({ to, message: action.message })));
      } else if (action.action === 'send' && action.to !== self.id) {
        said.push({ to: action.to, message: action.message });
      } else {
        untouched.push(action);
      }
    }
    const [after, ...sends] = interceptor.say({ ...me, plays } as Me, said, self);
    return [after, ...untouched, ...sends] as const;
  };
  const handlers = wrapHandlers(
    role,
    (handler) =>
      (me: Me, ...args: unknown[]) =>
        wrapResult(me, handler(me.plays, ...args), args.at(-1) as Self),
  );
  return {
    start: (self: Self) => wrapResult(interceptor.first, role.start(self), self),
    ...handlers,
    toss: { ...handlers.toss, ...interceptor.toss },
  } as AnyRole;
}
