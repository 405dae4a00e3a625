import type { Local } from '../../../../src/model/step/local-step.js';
import type { System } from '../../../../src/model/system.js';
import { canonicalJson, type Value } from '../../../../src/model/values/value.js';
import { type Faults, memoize, plainSearch, type State, stateNames } from './plain-search.js';

/*
 * Counts the orbits of states under permutations of interchangeable nodes by brute force: it finds all states and
 * applies every permutation to each.
 */

/** Maps a node's old id to its new one. */
export type Renaming = (node: number) => number;

/** Renames the node ids inside a protocol's states and messages. */
export interface Renamer {
  readonly state: (state: never, to: Renaming) => unknown;
  readonly message: (message: never, to: Renaming) => unknown;
}

/** For protocols whose states and messages contain no node ids. */
export const nameless: Renamer = { state: (state) => state, message: (message) => message };

/**
 * @param reduceState a reduction that is applied to each state, as in `plainSearch`
 * @returns the number of states, and the number of their orbits under the system's symmetry groups
 */
export function orbits(
  system: System,
  faults: Faults,
  renamer: Renamer = nameless,
  reduceState?: (state: State) => State,
): { readonly states: number; readonly orbits: number } {
  const nameOf = stateNames();
  const left = new Map<string, State>();
  plainSearch(system, faults, [], Infinity, reduceState, (state) => left.set(nameOf(state), state));
  const states = left.size;
  const renamings = renamingsOf(system).map((to) => renaming(to, renamer));
  let count = 0;
  for (const state of left.values()) {
    count += 1;
    for (const renamed of renamings) left.delete(nameOf(renamed(state)));
  }
  return { states, orbits: count };
}

/** All permutations of the nodes within each group. */
function renamingsOf({ nodes, symmetry }: System): Renaming[] {
  let all: number[][] = [Array.from({ length: nodes }, (_, node) => node)];
  for (const group of symmetry) {
    all = all.flatMap((one) =>
      permutations(group).map((order) => one.map((node) => order[group.indexOf(node)] ?? node)),
    );
  }
  return all.map((one) => (node) => one[node] as number);
}

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
  );
}

/** Returns a function that applies a renaming to a whole state. */
function renaming(to: Renaming, renamer: Renamer): (state: State) => State {
  const localOf = memoize((local: Local): Local => {
    const inner = local.state === null ? null : renamer.state(local.state as never, to);
    return { ...local, state: JSON.parse(canonicalJson(inner, 'a state')) };
  });
  const messageOf = memoize((text: string): string => {
    const one = JSON.parse(text) as { from: number; to: number; message: Value };
    const message = renamer.message(one.message as never, to);
    return canonicalJson({ from: to(one.from), to: to(one.to), message }, 'a message');
  });
  const timerOf = memoize((text: string): string => {
    const { node, name } = JSON.parse(text) as { node: number; name: string };
    return canonicalJson({ node: to(node), name }, 'a timer');
  });
  return (state) => {
    const locals: Local[] = [];
    for (const [node, local] of state.locals.entries()) locals[to(node)] = localOf(local);
    const messages = state.messages.map(messageOf).sort();
    return { ...state, locals, messages, timers: state.timers.map(timerOf).sort() };
  };
}
