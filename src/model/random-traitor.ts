import { checkProbability } from '../util/argument-checks.js';
import { flip } from './actions.js';
import { mergeNeeds } from './network-requirements.js';
import {
  type AnyRole,
  checkRole,
  normalizeStep,
  type Role,
  type Self,
  type StateOf,
  type Step,
} from './role.js';

/** The state of a node that may be a traitor: whether it is, and the state of the role that it plays. */
export interface Perhaps<State = unknown> {
  readonly traitor: boolean;
  readonly state: State;
}

/**
 * A node that is a traitor with some probability. First it flips `traitor`; where that shows 1 it follows `strategy`, else
 * `role`. It keeps that choice even when it crashes and comes back.
 *
 * As a role of a system it is a node that may be bad. As a strategy, `byzantine: { 2: perhaps(0.2, liar, lieutenant) }`, it
 * counts as Byzantine in every run, and `state.traitor` says what it was.
 *
 * Its state is null until the flip has shown; no message can come before. All other events go to the role that it plays,
 * whatever the names of its timers and tosses.
 *
 * @param chance from 0 to 1
 * @param strategy what a traitor does: a role like any other
 * @param role what a loyal node does
 * @throws ArgumentError for a chance that is none, or something that is no role
 * @example
 * type Order = { type: 'Order'; order: string };
 * const order = (word: string): Order => ({ type: 'Order', order: word });
 * const commander = role<{}, Order>({ start: () => [{}, broadcast(order('attack'))] });
 * const liar = role<{}, Order>({ start: () => [{}, send(1, order('attack')), send(2, order('retreat'))] });
 * const lieutenant = role<{}, Order>({
 *   start: () => ({}),
 *   on: { Order: (me, { order }) => [me, decide(order)] },
 * });
 * const army = system({
 *   nodes: 3,
 *   role: (id) => (id === 0 ? perhaps(0.2, liar, commander) : lieutenant),
 *   outcomes: { agreed: ({ nodes: [_, a, b] }) => a.decided === b.decided },
 * });
 * sample(army, { trials: 100_000 }).agreed.rate                                  // about 0.8
 * solve(army, { unknowns: ['toss traitor'] }).outcomes.agreed.coefficients       // ['1', '-1']
 */
export function perhaps<Strategy extends AnyRole, Loyal extends AnyRole>(
  chance: number,
  strategy: Strategy,
  role: Loyal,
  // biome-ignore lint/suspicious/noExplicitAny: the messages of both are a union that only their handlers know
): Role<Perhaps<StateOf<Strategy> | StateOf<Loyal>>, any, any> {
  checkProbability('The chance of perhaps', chance);
  checkRole('The strategy of perhaps', strategy);
  checkRole('The role of perhaps', role);

  type State = Perhaps | null;
  type Handler = (...given: unknown[]) => Step<unknown, unknown>;
  const played = (traitor: boolean): AnyRole => (traitor ? strategy : role);
  const decideWho = () => [null, flip('traitor', chance)] as const;

  /** Turns an answer of the role that is played into an answer of the node. */
  const answered = (traitor: boolean, answer: unknown): Step<State, unknown> => {
    const [state, ...actions] = normalizeStep<unknown, never>(answer);
    // A missing state is passed on, so that the engine refuses it with its usual error.
    return state === undefined ? (state as never) : [{ traitor, state }, ...actions];
  };

  /** For each event that either has a handler for, one that asks the role that is played. */
  const handlers = (kind: 'on' | 'timer' | 'toss') => {
    const of = (part: AnyRole) => new Map(Object.entries(part[kind] ?? {}) as [string, Handler][]);
    const [traitors, loyal] = [of(strategy), of(role)];
    const passOn =
      (event: string) =>
      (me: State, ...rest: unknown[]) => {
        if (me === null) return me;
        const handler = (me.traitor ? traitors : loyal).get(event);
        return handler === undefined ? me : answered(me.traitor, handler(me.state, ...rest));
      };
    return Object.fromEntries([...traitors.keys(), ...loyal.keys()].map((event) => [event, passOn(event)]));
  };
  const tosses = handlers('toss');

  return {
    ...mergeNeeds(role),
    start: decideWho,
    on: handlers('on'),
    timer: handlers('timer'),
    toss: {
      ...tosses,
      // Any later toss of that name belongs to the role that is played.
      traitor: (me: State, face: number, self: Self) =>
        me === null
          ? answered(face === 1, played(face === 1).start(self))
          : (tosses.traitor?.(me, face, self) ?? me),
    },
    stable: (me: State) =>
      me === null ? null : { traitor: me.traitor, kept: played(me.traitor).stable?.(me.state) ?? null },
    recover: (kept: { readonly traitor: boolean; readonly kept: unknown } | null, self: Self) => {
      // It crashed before the flip had shown.
      if (kept === null) return decideWho();
      const { recover, start } = played(kept.traitor);
      return answered(kept.traitor, recover === undefined ? start(self) : recover(kept.kept as never, self));
    },
    // biome-ignore lint/suspicious/noExplicitAny: as above
  } as unknown as Role<Perhaps<StateOf<Strategy> | StateOf<Loyal>>, any, any>;
}
