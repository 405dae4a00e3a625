import { type Action, toss } from '../../model/actions.js';
import { type AnyRole, checkRole, normalizeStep, role, type Self, type Step } from '../../model/role.js';
import { checkArray, checkFunction, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import type { Bit } from '../consensus/candidates.js';

/*
 * What traitors do. A traitor is a role like any other, which stands in for a node: faults: { byzantine: { 2: traitor } }.
 * Most keep to the protocol but for what they say, and so are made from the role of a loyal node.
 */

/**
 * A traitor that says nothing at all: to all others it has crashed.
 *
 * @example
 * const faults = { byzantine: { 2: silent } };
 * run(system({ nodes: 3, role: majorityVoter(2), inputs: [1, 1, 1], faults })).messages.length   // 4
 */
export const silent: AnyRole = role<Record<string, never>, never>({ start: () => ({}) });

/** From the bit that a loyal node would say, who hears it, and who speaks, to what is said: 0, 1, or null for nothing. */
export type Tale = (bit: Bit, to: number, self: Self) => number | null;

/**
 * A traitor that does what a loyal node does, but for what it says: each bit of each message is told anew, to each listener by
 * itself.
 *
 * @param role a loyal node's, whose messages have a `bit`, or `orders` of several
 * @param tale what it says in place of a bit, such as `(bit, to) => (to < 2 ? bit : 1 - bit)`
 * @throws ArgumentError for what is no role, or no function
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
  checkRole('The role of lying', role);
  checkFunction('tale of lying', tale, 'from a bit, a listener and the speaker to a bit');
  return speaking(role, {
    first: {},
    say: (me, said, self) => {
      const told = said.flatMap(({ to, message }) => {
        const bits = bitsOf(message).map((bit) => toldBit(tale(bit, to, self)));
        return bits.includes(null) ? [] : [{ to, message: withBits(message, bits as Bit[]) }];
      });
      return [me, ...told.map(sending)];
    },
  });
}

function toldBit(told: unknown): Bit | null {
  if (told === 0 || told === 1 || told === null) return told;
  throw new ArgumentError(`a traitor's tale must be 0, 1, or null for silence, but is ${formatValue(told)}`);
}

/**
 * A traitor that tosses a coin for each bit it says: whether to turn it round. So it may say anything, and `everyRun` with
 * it is a search of everything that a traitor can say.
 *
 * @param role a loyal node's, whose messages have a `bit`, or `orders` of several
 * @param to those whom it may lie to; default: everyone. A list among them is a group: one coin decides whether all of them
 *   are told the truth in a round, or the opposite
 * @throws ArgumentError for what is no role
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
  checkRole('The role of anything', role);
  if (to !== null) checkArray('to of anything', to);
  const groups = to?.map((one) => [one].flat()) ?? null;
  const next = (me: Speaker & Deliberating): readonly [Speaker & Deliberating, ...Action[]] => {
    const [first] = me.toSay;
    return first === undefined ? [me] : [me, toss(COINS, 2 ** Math.min(MOST_COINS, coinsFor(first)))];
  };
  return speaking<Deliberating>(role, {
    first: { toSay: [] },
    say: (me, said) => {
      const lies = (groups ?? said.map((one) => [one.to])).flatMap((group): Undecided[] => {
        const heard = said.filter((one) => group.includes(one.to));
        return heard.length === 0 ? [] : [{ said: heard, isGroup: group.length > 1, told: 0 }];
      });
      const truths = groups === null ? [] : said.filter((one) => !groups.flat().includes(one.to));
      const [after, ...tosses] = next({ ...me, toSay: [...me.toSay, ...lies] });
      return [after, ...truths.map(sending), ...(me.toSay.length > 0 ? [] : tosses)];
    },
    toss: {
      [COINS]: (me, face) => {
        const [first, ...others] = me.toSay as [Undecided, ...Undecided[]];
        const { said, isGroup, told } = first;
        const until = told + Math.min(MOST_COINS, coinsFor(first));
        const now = said.map(({ to, message }) => ({
          to,
          message: isGroup
            ? turned(message, face * (2 ** bitsOf(message).length - 1))
            : turned(message, face, told, until),
        }));
        const rest = { said: now, isGroup, told: until };
        if (coinsFor(rest) > 0) return next({ ...me, toSay: [rest, ...others] });
        const [after, ...tosses] = next({ ...me, toSay: others });
        return [after, ...now.map(sending), ...tosses];
      },
    },
  });
}

/** Nodes, and groups of nodes. */
export type Listeners = readonly (number | readonly number[])[];

const COINS = 'coins';
/** So many coins are one toss. */
const MOST_COINS = 30;

/** How many coins are still to be tossed for what is to be said. */
const coinsFor = ({ said, isGroup, told }: Undecided): number =>
  (isGroup ? 1 : bitsOf((said[0] as Spoken).message).length) - told;

/**
 * What one run of {@link anything} was, as a strategy: the same traitor with a list of what its tosses show, one for each
 * message to somebody it may lie to. After the list's end it says the truth.
 */
export function scriptedTraitor(role: AnyRole, faces: readonly number[], to: readonly number[]): AnyRole {
  return speaking<{ readonly lies: number }>(role, {
    first: { lies: 0 },
    say: (me, said) => {
      let { lies } = me;
      const told = said.map((one) =>
        to.includes(one.to) ? { ...one, message: turned(one.message, faces[lies++] ?? 0) } : one,
      );
      return [{ ...me, lies }, ...told.map(sending)];
    },
  });
}

/** The message with those bits turned round for which `face`, a number of as many binary digits, has a 1. */
function turned(message: object, face: number, from = 0, until = bitsOf(message).length): object {
  const bits = bitsOf(message).map((bit, i) =>
    i >= from && i < until ? ((bit ^ ((face >> (until - 1 - i)) & 1)) as Bit) : bit,
  );
  return withBits(message, bits);
}

/** A message, and who is to hear it. */
interface Spoken {
  readonly to: number;
  readonly message: object;
}

/** What one node is to hear, or what a group is. */
interface Undecided {
  readonly said: readonly Spoken[];
  readonly isGroup: boolean;
  /** So many coins have been tossed for it. */
  readonly told: number;
}

interface Deliberating {
  readonly toSay: readonly Undecided[];
}

interface Speaker {
  /** The state of the role that it plays. */
  readonly plays: unknown;
}

const sending = ({ to, message }: Spoken): Action => ({ action: 'send', to, message });

/** The bits of a message of any of the Byzantine protocols. */
export function bitsOf(message: object): Bit[] {
  const { bit, orders } = message as { bit?: Bit; orders?: string };
  return bit === undefined ? [...(orders ?? '')].map((letter) => Number(letter) as Bit) : [bit];
}

/** The same message with other bits. */
const withBits = (message: object, bits: readonly Bit[]): object =>
  'bit' in message ? { ...message, bit: bits[0] } : { ...message, orders: bits.join('') };

/** A role that does what another one does, but that its messages are handed to `say`, which decides what becomes of them. */
function speaking<More extends object>(
  role: AnyRole,
  mouth: {
    readonly first: More;
    readonly say: (
      me: Speaker & More,
      said: readonly Spoken[],
      self: Self,
    ) => readonly [Speaker & More, ...Action[]];
    readonly toss?: {
      readonly [name: string]: (me: Speaker & More, face: number) => readonly [Speaker & More, ...Action[]];
    };
  },
): AnyRole {
  type Me = Speaker & More;
  const answered = (me: Omit<Me, 'plays'>, answer: Step<unknown, unknown>, self: Self) => {
    const [plays, ...actions] = normalizeStep(answer);
    // It does not lie to itself.
    const isToOthers = (one: Action) =>
      one.action === 'broadcast' || (one.action === 'send' && one.to !== self.id);
    const said = actions.flatMap((action): Spoken[] => {
      if (isToOthers(action) && action.action === 'send')
        return [{ to: action.to, message: action.message as object }];
      if (action.action !== 'broadcast') return [];
      const others = Array.from({ length: self.nodes }, (_, to) => to).filter((to) => to !== self.id);
      return others.map((to) => ({ to, message: action.message as object }));
    });
    const [after, ...speech] = mouth.say({ ...me, plays } as Me, said, self);
    return [after, ...actions.filter((action) => !isToOthers(action)), ...speech] as const;
  };
  type Handler = (me: unknown, ...given: unknown[]) => Step<unknown, unknown>;
  const each = (handlers: object | undefined) =>
    Object.fromEntries(
      Object.entries((handlers ?? {}) as { readonly [name: string]: Handler }).map(([name, handler]) => [
        name,
        (me: Me, ...given: unknown[]) => answered(me, handler(me.plays, ...given), given.at(-1) as Self),
      ]),
    );
  return {
    start: (self: Self) => answered(mouth.first as unknown as Omit<Me, 'plays'>, role.start(self), self),
    on: each(role.on),
    timer: each(role.timer),
    toss: { ...each(role.toss), ...mouth.toss },
  } as AnyRole;
}
