import { type Action, broadcast, decide, send, setTimer, toss } from '../../../src/model/actions.js';
import type { AnyRole, Self } from '../../../src/model/role.js';
import { type System, system } from '../../../src/model/system.js';
import { Draw } from '../draw.js';

type State = { readonly s: number };
type Entry = { readonly next: number; readonly asks: readonly ((self: Self) => Action)[] };

/**
 * A random table-driven protocol with runs of unbounded length. A node usually resets its timer, and stops in its last
 * state. The loss rate is 0.25.
 */
export function randomEndless(seed: number | string): System {
  const draw = new Draw(`endless ${seed}`);
  const last = 2;
  const roleOf = (): AnyRole => {
    const again = () => setTimer('tick', draw.one([2, 2, 3.1]));
    const ask = () =>
      draw.one<Entry['asks'][number]>([
        ({ id, nodes }) => send((id + 1) % nodes, { type: 'X' }),
        ({ id, nodes }) => send((id + 1) % nodes, { type: 'X' }),
        () => broadcast({ type: 'X' }),
        () => toss('coin', 2),
      ]);
    const tableOf = (event: string): Entry[] =>
      draw.times(2 * (last + 1), (at) => {
        const timer = again();
        const asks = event === 'X' ? [] : draw.times(draw.one([0, 1, 1, 2]), ask);
        const mayRest = event === 'X' || (event === 'coin' && at % 2 === 1);
        const next = event === 'start' ? 0 : draw.one(mayRest ? [0, 1, last, last] : [0, 1]);
        return { next, asks: [...asks, ...(draw.chance(0.85) ? [() => timer] : [])] };
      });
    const table = { start: tableOf('start'), X: tableOf('X'), tick: tableOf('tick'), coin: tableOf('coin') };
    const perform = (event: keyof typeof table, { s }: State, self: Self, face = 0) => {
      if (s === last) return [{ s }] as const;
      const { next, asks } = table[event][2 * s + face] as Entry;
      return [{ s: next }, ...(next === last ? [decide('rest')] : asks.map((one) => one(self)))] as const;
    };
    return {
      start: (self) => perform('start', { s: 0 }, self),
      on: { X: (me: State, _: unknown, __: number, self: Self) => perform('X', me, self) },
      timer: { tick: (me: State, self: Self) => perform('tick', me, self) },
      toss: { coin: (me: State, face: number, self: Self) => perform('coin', me, self, face) },
    };
  };
  const roles = draw.times(2, roleOf);
  const isState = (state: unknown) => state as State;
  return system({
    name: `random endless ${seed}`,
    nodes: draw.one([2, 2, 3]),
    role: (id) => roles[id % 2] as AnyRole,
    network: { loss: 0.25 },
    outcomes: {
      all: () => true,
      zeroRests: ({ nodes }) => nodes[0]?.decided !== undefined,
      alike: ({ nodes: [a, b] }) => isState(a?.state).s === isState(b?.state).s,
      nobody: ({ nodes }) => nodes.every(({ decided }) => decided === undefined),
    },
  });
}
