/*
 * Refuses handlers that remember something in an outer variable. The engines cache steps and share the variable among all nodes and
 * trials, so `if (tries++ < 3)` would give a wrong rate. A cache or a constant that is filled once behaves the same when its steps
 * are repeated, and a log is never read, so those pass.
 */

import type { NodeEvent } from '../../model/event.js';
import { listUserHandlers, type NamedHandler } from '../../model/role.js';
import { localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { keepPerCell } from '../../util/cells/warn-in-cell.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { tryInNode } from '../closures/try-in-node.js';
import { isCheckRunning } from '../faults/check-scope.js';
import { MAX_INSPECTIONS, mapHandlersBySource } from './find-outer-write.js';

const MAX_STEPS = 200;

/** By the handlers' code. */
const getInspectionCounts = keepPerCell(() => new Map<string, number>());

/** @throws ProtocolError if the handlers read an outer variable that they change again whenever the same steps are repeated */
export function refuseOuterState(system: System): void {
  // The grader cannot see an answer's variables, and a check must give the same verdict in the notebook.
  if (isCheckRunning()) return;
  const handlers = mapHandlersBySource(system);
  const code = [...handlers.keys()].join();
  const counts = getInspectionCounts();
  const count = counts.get(code) ?? 0;
  if (handlers.size === 0 || count === MAX_INSPECTIONS) return;
  const variable = findChangingVariable(system, [...handlers.values()]);
  if (variable === undefined) {
    counts.set(code, count + 1);
    return;
  }
  const { node, name } = findWriter(system);
  throw new ProtocolError(
    node,
    name,
    `keeps state in the outer variable \`${variable}\`. All nodes and trials share it, and steps may be repeated or skipped, so the result would be wrong. ` +
      "Keep it in the node's state, as in state: () => ({ tries: 0 }) and me.tries += 1.",
  );
}

/** Finds the first handler that changes an outer variable. */
function findWriter({ roles }: System): { readonly node: number; readonly name: string } {
  const handlers = roles.flatMap((role, node) => listUserHandlers(role).map((one) => ({ ...one, node })));
  const writes = ({ handler }: NamedHandler): boolean =>
    tryInNode((load) => load('capturedValues').findWrittenVariable([handler])) !== undefined;
  return handlers.find(writes) ?? { node: 0, name: 'start' };
}

function findChangingVariable(system: System, handlers: readonly object[]): string | undefined {
  const readState = () =>
    tryInNode((load) => load('capturedValues').readOuterState(handlers)) ?? new Map<string, string>();
  const names = [...readState().keys()];
  if (names.length === 0) return undefined;
  const first = takeSteps(system);
  const before = readState();
  const second = takeSteps(system);
  // The engine will meet this error too, and can show the run that leads to it.
  if (second === null) return undefined;
  const after = readState();
  return (
    names.find((name) => before.get(name) !== after.get(name)) ?? (first === second ? undefined : names[0])
  );
}

/** Handles the first events in the order of their creation, and returns a transcript; null if a handler fails. */
function takeSteps(system: System): string | null {
  const locals = system.roles.map(() => UNSTARTED);
  let waiting = locals.map((_, node): [number, NodeEvent] => [node, { event: 'start' }]);
  let transcript = '';
  try {
    for (let steps = 0; steps < MAX_STEPS && waiting.length > 0; steps++) {
      const [node, event] = waiting.shift() as [number, NodeEvent];
      const { after, effects } = runMuted(() => localStep(system, node, locals[node] ?? UNSTARTED, event));
      locals[node] = after;
      transcript += JSON.stringify([after, effects]);
      for (const effect of effects) {
        if (effect.action === 'send')
          waiting.push([effect.to, { event: 'message', from: node, message: effect.message }]);
        else if (effect.action === 'toss')
          waiting.unshift([node, { event: 'toss', name: effect.name, face: Number(effect.chance === 1) }]);
        else {
          waiting = waiting.filter(
            ([id, one]) => id !== node || one.event !== 'timer' || one.name !== effect.name,
          );
          if (effect.action === 'setTimer') waiting.push([node, { event: 'timer', name: effect.name }]);
        }
      }
    }
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
  return transcript;
}
