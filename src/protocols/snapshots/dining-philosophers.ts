import { type Action, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';

/*
 * The dining philosophers, by messages: node i has fork i, and eats with its own and that of the next node. Each takes its
 * own first, and holds it while it waits for the other: so all of them can wait for each other for ever. A computation to
 * take snapshots of: a deadlock, once there, stays.
 */

/** What a diner is doing: it rests, waits for its own fork or then for the next node's, or eats with both. */
export type Doing = 'rests' | 'waits for its own' | 'waits for the next' | 'eats';

/** A diner, who also minds its own fork. */
export interface Diner {
  readonly doing: Doing;
  /** Who has the fork of this node; null where it lies there. */
  readonly holder: number | null;
  /** Who waits for it, in the order in which they asked. */
  readonly queue: readonly number[];
  /** How often it will eat yet. */
  readonly left: number;
}

export type ForkMessage =
  | { readonly type: 'Request' }
  | { readonly type: 'Grant' }
  | { readonly type: 'Release' };

export interface DinersOptions {
  /** How often each eats. */
  readonly meals: number;
  /** How long it rests before it takes its own fork, in ms. */
  readonly rest: number;
  /** How long it eats, in ms. */
  readonly eat: number;
}

/**
 * Dining philosophers who wait with a fork in their hand: the role of each of two nodes or more. Messages go between
 * neighbours in a ring, both ways.
 *
 * Source: E. W. Dijkstra, "Hierarchical ordering of sequential processes", Acta Informatica 1 (1971).
 *
 * @param options `meals`: how often each eats; `rest` and `eat`: for how many ms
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
  checkOptionNames('diners', options, ['meals', 'rest', 'eat']);
  const meals = checkInteger('meals of diners', options.meals, 0);
  const rest = checkNumber('rest of diners', options.rest, 0);
  const eat = checkNumber('eat of diners', options.eat, 0);
  const next = ({ id, nodes }: Self) => (id + 1) % nodes;
  type Answer = readonly [Diner, ...Action<ForkMessage>[]];

  /** Gives the fork of this node to whoever asked first, where it lies there. */
  const give = (me: Diner, self: Self): Answer => {
    const [first, ...queue] = me.queue;
    if (me.holder !== null || first === undefined) return [me];
    const given = { ...me, holder: first, queue };
    return first === self.id
      ? [{ ...given, doing: 'waits for the next' }, send(next(self), { type: 'Request' })]
      : [given, send(first, { type: 'Grant' })];
  };
  const asks = (me: Diner, who: number, self: Self) => give({ ...me, queue: [...me.queue, who] }, self);
  const comesBack = (me: Diner, self: Self) => give({ ...me, holder: null }, self);
  const resting = (left: number) => (left > 0 ? [setTimer('take own', rest)] : []);

  return role<Diner, ForkMessage>({
    needs: { noDuplicates: 'a copy of a message that hands over a fork is a second fork' },
    start: () => [{ doing: 'rests', holder: null, queue: [], left: meals }, ...resting(meals)],
    timer: {
      'take own': (me, self) => asks({ ...me, doing: 'waits for its own' }, self.id, self),
      'put down': (me, self) => {
        const [after, ...given] = comesBack({ ...me, doing: 'rests', left: me.left - 1 }, self);
        return [after, send(next(self), { type: 'Release' }), ...given, ...resting(after.left)];
      },
    },
    on: {
      Request: (me, _, from, self) => asks(me, from, self),
      Grant: (me) => [{ ...me, doing: 'eats' }, setTimer('put down', eat)],
      Release: (me, _, __, self) => comesBack(me, self),
    },
  });
}
