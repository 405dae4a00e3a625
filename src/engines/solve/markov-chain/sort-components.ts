import { stronglyConnectedComponents } from '../../../util/strongly-connected-components.js';
import type { Chain } from './build-chain.js';

/** A strongly connected component of a chain. */
export interface Component {
  readonly states: readonly number[];
  /** Whether it contains a cycle: it has several states or a self-loop. */
  readonly isCycle: boolean;
  /** Whether no edge leaves it, so that a run that enters it never terminates. */
  readonly isClosed: boolean;
}

/** Returns the strongly connected components of a chain in topological order. */
export function sortComponents({ edges }: Chain): Component[] {
  const successors = edges.map((those) => those.flatMap(({ to }) => (to >= 0 ? to : [])));
  const found = stronglyConnectedComponents(successors);
  const partOf: number[] = [];
  for (const [part, states] of found.entries()) for (const one of states) partOf[one] = part;
  const partsAfter = found.map((states) =>
    states.flatMap((one) => (successors[one] as number[]).map((to) => partOf[to] as number)),
  );
  /** How many edges lead to each part from others that are not in the order yet. */
  const leading = found.map(() => 0);
  const others = partsAfter.map((parts, part) => parts.filter((other) => other !== part));
  for (const other of others.flat()) leading[other] = (leading[other] as number) + 1;
  // The initial state is in the first part, from which all others are reached.
  const order = [0];
  for (const part of order) {
    for (const other of others[part] as number[]) {
      leading[other] = (leading[other] as number) - 1;
      if (leading[other] === 0) order.push(other);
    }
  }
  return order.map((part) => {
    const states = found[part] as number[];
    const ends = states.some((one) => edges[one]?.some(({ to }) => to < 0));
    return {
      states,
      isCycle: partsAfter[part]?.includes(part) === true,
      isClosed: !ends && others[part]?.length === 0,
    };
  });
}
