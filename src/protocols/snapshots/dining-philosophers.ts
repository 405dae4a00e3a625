import { type Action, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/arguments/argument-checks.js';

/*
 * A sample computation for snapshots: the dining philosophers, by message passing. Node i owns fork i and also needs
 * the next node's fork. Each takes its own fork first and holds it while waiting for the other, so they can deadlock.
 * Deadlock is a stable property, which a snapshot can detect.
 */

/** A philosopher's activity: resting, waiting for its own fork, waiting for the next node's fork, or eating. */
export type Doing = 'rests' | 'waits for its own' | 'waits for the next' | 'eats';

/** The state of a philosopher, who also manages its own fork. */
export interface Diner {
  readonly doing: Doing;
  /** The holder of this node's fork, or null if it is free. */
  readonly holder: number | null;
  /** The nodes waiting for the fork, in request order. */
  readonly queue: readonly number[];
  /** The number of meals remaining. */
  readonly left: number;
}

export type ForkMessage =
  | { readonly type: 'Request' }
  | { readonly type: 'Grant' }
  | { readonly type: 'Release' };

export interface DinersOptions {
  /** The number of meals per philosopher. */
  readonly meals: number;
  /** How long it rests before it takes its own fork, in ms. */
  readonly rest: number;
  /** How long it eats, in ms. */
  readonly eat: number;
}

/**
 * Creates the role of a dining philosopher who holds one fork while waiting for the other. Needs at least two nodes.
 * Messages travel both ways between neighbours in a ring.
 *
 * Source: E. W. Dijkstra, "Hierarchical ordering of sequential processes", Acta Informatica 1 (1971).
 *
 * @param options `meals`: the number of meals per philosopher; `rest` and `eat`: durations in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const doing = (nodes: number) => {
 *   const table = system({ nodes, role: diners({ meals: 1, rest: 1, eat: 2 }) });
 *   return run(table).end.nodes.map(({ state }) => (state as Diner).doing);
 * };
 * // All take their own fork at the same time.
 * doing(3)   // ['waits for the next', 'waits for the next', 'waits for the next']
 */
export function diners(options: DinersOptions): Role<Diner, ForkMessage> {
  checkOptionNames('diners()', options, ['meals', 'rest', 'eat']);
  const meals = checkInteger('meals of diners()', options.meals, 0);
  const rest = checkNumber('rest of diners()', options.rest, 0);
  const eat = checkNumber('eat of diners()', options.eat, 0);
  const next = ({ id, nodes }: Self) => (id + 1) % nodes;
  type Result = readonly [Diner, ...Action<ForkMessage>[]];

  /** Grants this node's fork to the first waiter, if the fork is free. */
  const grant = (me: Diner, self: Self): Result => {
    const [first, ...queue] = me.queue;
    if (me.holder !== null || first === undefined) return [me];
    const given = { ...me, holder: first, queue };
    return first === self.id
      ? [{ ...given, doing: 'waits for the next' }, send(next(self), { type: 'Request' })]
      : [given, send(first, { type: 'Grant' })];
  };
  const enqueue = (me: Diner, who: number, self: Self) => grant({ ...me, queue: [...me.queue, who] }, self);
  const release = (me: Diner, self: Self) => grant({ ...me, holder: null }, self);
  const resting = (left: number) => (left > 0 ? [setTimer('take own', rest)] : []);

  return role<Diner, ForkMessage>({
    needs: { noDuplicates: 'a duplicated message would hand over the same fork twice' },
    start: () => [{ doing: 'rests', holder: null, queue: [], left: meals }, ...resting(meals)],
    timer: {
      'take own': (me, self) => enqueue({ ...me, doing: 'waits for its own' }, self.id, self),
      'put down': (me, self) => {
        const [after, ...given] = release({ ...me, doing: 'rests', left: me.left - 1 }, self);
        return [after, send(next(self), { type: 'Release' }), ...given, ...resting(after.left)];
      },
    },
    on: {
      Request: (me, _, from, self) => enqueue(me, from, self),
      Grant: (me) => [{ ...me, doing: 'eats' }, setTimer('put down', eat)],
      Release: (me, _, __, self) => release(me, self),
    },
  });
}
