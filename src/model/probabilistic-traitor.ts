import { checkProbability } from '../util/arguments/argument-checks.js';
import { flip } from './actions.js';
import { mergeBundles } from './message-count.js';
import { mergeNeeds } from './network-requirements.js';
import {
  type AnyHandler,
  type AnyRole,
  checkRole,
  normalizeStep,
  type Role,
  restartRole,
  type Self,
  type StateOf,
  type Step,
  wrapRecover,
} from './role.js';

/** The state of a `perhaps` node: whether it is a traitor, and the state of the role it runs. */
export interface Perhaps<State = unknown> {
  readonly traitor: boolean;
  readonly state: State;
}

/**
 * Creates a role that is a traitor with probability `chance`. At its start the node flips a coin named `traitor`, then
 * runs `strategy` if the coin shows 1 and `role` otherwise. The choice survives crashes.
 *
 * If you use it as a Byzantine strategy, as in `byzantine: { 2: perhaps(0.2, liar, lieutenant) }`, the node counts as
 * Byzantine in every run, and `state.traitor` records how it behaved.
 *
 * The state is null until the flip resolves, which happens before any message arrives. All other events are forwarded
 * to the chosen role, whatever its timers and tosses are called.
 *
 * @param chance from 0 to 1
 * @param strategy the role of a traitor
 * @param role the role of a loyal node
 * @throws ArgumentError if `chance` is not a probability or a role is invalid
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
  checkProbability('chance of perhaps()', chance);
  checkRole('The strategy passed to perhaps()', strategy);
  checkRole('The role passed to perhaps()', role);

  type State = Perhaps | null;
  const innerRole = (traitor: boolean): AnyRole => (traitor ? strategy : role);
  const flipLoyalty = () => [null, flip('traitor', chance)] as const;

  /** Wraps the inner role's result in this node's state. */
  const wrapResult = (traitor: boolean, result: unknown): Step<State, unknown> => {
    const [state, ...actions] = normalizeStep<unknown, never>(result);
    // Pass a missing state through, so that the engine rejects it with its usual error.
    return state === undefined ? (state as never) : [{ traitor, state }, ...actions];
  };

  /** Creates a forwarding handler for each event that either role handles. */
  const handlers = (kind: 'on' | 'timer' | 'toss') => {
    const indexHandlers = (part: AnyRole) =>
      new Map(Object.entries(part[kind] ?? {}) as [string, AnyHandler][]);
    const traitors = indexHandlers(strategy);
    const loyal = indexHandlers(role);
    const forward =
      (event: string) =>
      (me: State, ...rest: unknown[]) => {
        if (me === null) return me;
        const handler = (me.traitor ? traitors : loyal).get(event);
        return handler === undefined ? me : wrapResult(me.traitor, handler(me.state, ...rest));
      };
    return Object.fromEntries([...traitors.keys(), ...loyal.keys()].map((event) => [event, forward(event)]));
  };
  const tosses = handlers('toss');

  return {
    ...mergeNeeds(role),
    ...mergeBundles(strategy, role),
    start: flipLoyalty,
    on: handlers('on'),
    timer: handlers('timer'),
    toss: {
      ...tosses,
      // Later tosses with this name belong to the inner role.
      traitor: (me: State, face: number, self: Self) =>
        me === null
          ? wrapResult(face === 1, innerRole(face === 1).start(self))
          : (tosses.traitor?.(me, face, self) ?? me),
    },
    stable: (me: State) =>
      me === null ? null : { traitor: me.traitor, kept: innerRole(me.traitor).stable?.(me.state) ?? null },
    recover: wrapRecover(
      [innerRole(false)],
      (kept: { readonly traitor: boolean; readonly kept: unknown } | null, self: Self) => {
        // The node crashed before the flip resolved.
        if (kept === null) return flipLoyalty();
        return wrapResult(kept.traitor, restartRole(innerRole(kept.traitor), kept.kept, self));
      },
    ),
    // biome-ignore lint/suspicious/noExplicitAny: as above
  } as unknown as Role<Perhaps<StateOf<Strategy> | StateOf<Loyal>>, any, any>;
}
