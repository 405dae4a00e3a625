/* Finds the user's own handlers behind the adapters of `machine` and `together`, so that they can run in place. */
import { findCombinedParts } from '../compose-roles.js';
import type { FactTracker } from '../machine/fact-tracker.js';
import { type Definition, findMachineOrigin, type Handler, hasOpenLoop } from '../machine/machine.js';
import { type AnyRole, unwrapHandler } from '../role.js';
import type { System } from '../system.js';

/** The user's own handlers behind a role, or behind one part of a role that `together` has made. */
export interface PlainMachine {
  /** The names of the parts that lead to its state. */
  readonly path: readonly string[];
  readonly definition: Definition;
  readonly handlers: { readonly [kind in 'message' | 'timer' | 'toss']: ReadonlyMap<string, Handler> };
  /** Whether a handler has a loop that may never end. */
  readonly hasOpenLoop: boolean;
  /** The trackers of its handlers, which know the facts of hidden-facts.ts. */
  readonly trackers: readonly FactTracker[];
}

/** The machines of each node; null for a node that has other handlers. */
export type SystemMachines = readonly (readonly PlainMachine[] | null)[];

export function listSystemMachines({ roles }: System): SystemMachines {
  const byRole = new Map([...new Set(roles)].map((role) => [role, listMachines(role)]));
  return roles.map((role) => byRole.get(role) ?? null);
}

/** Lists the machines of a role, in the order in which they run. Returns null if it has any other handler, such as a wrapper. */
function listMachines(role: AnyRole, path: readonly string[] = []): PlainMachine[] | null {
  const parts = findCombinedParts(role);
  if (parts !== undefined) {
    const lists = Object.entries(parts).map(([name, part]) => listMachines(part, [...path, name]));
    return lists.length === 0 || lists.includes(null) ? null : (lists as PlainMachine[][]).flat();
  }
  const start = findMachineOrigin(role.start);
  if (start?.path[0] !== 'start') return null;
  const { definition } = start;
  const trackers = [start.tracker];
  const restarts = definition.stable !== undefined || definition.recover !== undefined;
  let isPlain = (['stable', 'recover'] as const).every((name) => {
    const origin = role[name] && findMachineOrigin(role[name]);
    return restarts ? origin?.definition === definition && origin.path[0] === name : role[name] === undefined;
  });
  // A role may borrow handlers from several machines.
  const [message, timer, toss] = (['on', 'timer', 'toss'] as const).map((kind) => {
    const entries = Object.entries(role[kind] ?? {}).map(([name, adapted]): [string, Handler] => {
      const origin = findMachineOrigin(adapted);
      isPlain &&= origin?.path[0] === kind;
      if (origin && !trackers.includes(origin.tracker)) trackers.push(origin.tracker);
      return [name, origin?.definition[kind][origin.path[1] as string] as Handler];
    });
    return new Map(entries);
  }) as [Map<string, Handler>, Map<string, Handler>, Map<string, Handler>];
  if (!isPlain) return null;
  const machine = { path, definition, handlers: { message, timer, toss }, trackers };
  return [{ ...machine, hasOpenLoop: listFunctions(machine).some(hasOpenLoop) }];
}

export const listFunctions = ({
  definition,
  handlers,
}: Pick<PlainMachine, 'definition' | 'handlers'>): object[] =>
  [
    ...[definition.state, definition.start, definition.recover].filter((one) => one !== undefined),
    ...Object.values(handlers).flatMap((table) => [...table.values()]),
  ].flatMap(unwrapHandler);
