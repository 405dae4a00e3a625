/*
 * Computes the `coverage` of a result of `explore` or `fuzz`, after the search, from the `Activity` that has recorded
 * its handler calls. `vacuity.ts` bases some of its warnings on it.
 */
import { handlerName } from '../../../model/event.js';
import type { AnyRole } from '../../../model/role.js';
import type { System } from '../../../model/system.js';
import { formatList } from '../../../util/text/format-text.js';
import { stripClient } from '../../linearizability/client-routing.js';
import type { Activity } from '../../state-space/handler-activity.js';
import type { BreadthFirstSearch } from '../breadth-first-search.js';

/**
 * Which handlers a search ran: `'start'`, `'on Vote'`, `'timer resend'`, `'toss coin'`, `'recover'`. If a handler ran in one
 * role and its namesake in another did not, each entry names its nodes: `'on Vote of nodes 1 and 2'`. Byzantine nodes are
 * left out.
 *
 * A handler that never ran causes no warning by itself: it may need a fault, or lie beyond where the search stopped. An
 * event that `dropDead` removes counts as handled, but the moves in `from` do not.
 *
 * Nodes that share a role object are counted together. The result of `together`, `stopping` or `perhaps` counts as one
 * role, which always has `recover`. Its handler counts as run even if the wrapper drops the event or has made the node
 * a traitor.
 */
export interface Coverage {
  readonly ran: readonly string[];
  readonly neverRan: readonly string[];
}

/** The names of a role's handlers. */
export function listHandlerNames(role: AnyRole): string[] {
  const named = (['on', 'timer', 'toss'] as const).flatMap((kind) =>
    Object.keys(role[kind] ?? {}).map((name) => stripClient(`${kind} ${name}`)),
  );
  return ['start', ...new Set(named), ...(role.recover ? ['recover'] : [])];
}

/** Counts the events that `dropDead` removed as handled: without it, their handlers would have run and ignored them. */
export function recordDeadEvents(search: BreadthFirstSearch): void {
  const { behaviour, reduction, lies } = search.problem;
  const isDead = reduction?.isDead;
  if (isDead === undefined) return;
  const sent = new Set([
    ...behaviour.scheduled,
    ...lies,
    ...search.visited.globalState(0).pending.map(({ event }) => event),
  ]);
  const { activity, pendingEvents, locals } = behaviour;
  for (const [pending, { node, event }] of pendingEvents.entries()) {
    const handler = handlerName(event);
    const ran = activity?.ran[node];
    if (!ran || ran.has(handler) || !sent.has(pending)) continue;
    if (locals[node]?.some(({ up }, local) => local > 0 && up && isDead(node, local, pending)))
      ran.add(handler);
  }
}

/** @param symmetry the groups of nodes that the search treated as interchangeable */
export function computeCoverage(system: System, activity: Activity, symmetry: System['symmetry']): Coverage {
  const honest = [...system.roles.entries()].filter(([node]) => !(node in system.faults.byzantine));
  const ranByRole = new Map(honest.map(([, role]) => [role, new Set<string>()]));
  for (const [node, role] of honest) {
    for (const peer of symmetry.find((group) => group.includes(node)) ?? [node]) {
      for (const handler of activity.ran[peer] ?? []) ranByRole.get(role)?.add(stripClient(handler));
    }
  }
  const ran = new Map<string, string[]>();
  const neverRan = new Map<string, string[]>();
  for (const [node, role] of honest) {
    for (const handler of listHandlerNames(role)) {
      const nodes = ranByRole.get(role)?.has(handler) ? ran : neverRan;
      nodes.set(handler, [...(nodes.get(handler) ?? []), String(node)]);
    }
  }
  const format = ([handler, nodes]: [string, string[]]): string =>
    ran.has(handler) && neverRan.has(handler)
      ? `${handler} of ${nodes.length === 1 ? 'node' : 'nodes'} ${formatList(nodes)}`
      : handler;
  return { ran: [...ran].map(format), neverRan: [...neverRan].map(format) };
}
