/* Finds a handler that changes an outer variable. That is harmless for a cache or a log, so it only earns a warning; see refuse-outer-state.ts for the rest. */

import { listUserHandlers } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { keepPerCell, printWarning } from '../../util/cells/warn-in-cell.js';
import { getEngineCall } from '../../util/side-effects/mute-console.js';
import { experimentCalls, specifications } from '../built-ins/specification.js';
import { tryInNode } from '../closures/try-in-node.js';

/** Returns the warning about a handler that changes an outer variable, if there is one. */
export const findOuterWrite = (system: System): string | null =>
  describeWrite([...mapHandlersBySource(system).values()]);

/** An inspection takes longer than most runs. Equal code may call other helpers, so a cell inspects it this many times. */
export const MAX_INSPECTIONS = 10;

/** By the handlers' code. */
const getInspectionCounts = keepPerCell(() => new Map<string, number>());

/** Prints that warning for a user's single run, once in a cell. */
export function warnOfOuterWrite(system: System): void {
  if (getEngineCall() !== undefined) return;
  const handlers = mapHandlersBySource(system);
  const code = [...handlers.keys()].join();
  const counts = getInspectionCounts();
  const count = counts.get(code) ?? 0;
  if (count === MAX_INSPECTIONS) return;
  const warning = describeWrite([...handlers.values()]);
  counts.set(code, warning === null ? count + 1 : MAX_INSPECTIONS);
  if (warning !== null) printWarning(warning);
}

/** A built-in protocol has no handlers that need inspecting. */
export function mapHandlersBySource({ roles }: System): Map<string, object> {
  const experiment = experimentCalls.get(roles)?.experiment;
  if (experiment !== undefined && specifications.has(experiment)) return new Map();
  const handlers = [...new Set(roles)].flatMap(listUserHandlers).map(({ handler }) => handler);
  return new Map(handlers.map((handler) => [String(handler), handler]));
}

function describeWrite(handlers: readonly object[]): string | null {
  if (handlers.length === 0) return null;
  const variable = tryInNode((load) => load('capturedValues').findWrittenVariable(handlers));
  if (variable === undefined) return null;
  return `A handler changes the outer variable \`${variable}\`. All nodes and trials share it, and steps may be repeated or skipped, so whatever depends on it is wrong. Keep it in the node's state.`;
}
