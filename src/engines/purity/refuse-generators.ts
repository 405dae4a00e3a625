/*
 * Finds the random sources that cannot be watched while a handler runs: a generator written in JavaScript, and an alias of a
 * built-in. It follows the variables that the handlers refer to, which only Node allows.
 */

import { type AnyRole, listUserHandlers, type NamedHandler } from '../../model/role.js';
import { describeNondeterminism } from '../../model/step/handler-mistakes.js';
import type { System } from '../../model/system.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import type { CapturedFunctions } from '../closures/captured-functions.node.js';
import { type NodeModules, tryInNode } from '../closures/try-in-node.js';

/**
 * A sweep or a check builds many systems from the same code, and inspecting each would take longer than running it. So the
 * inspections for one call site end once they have covered this many roles and this many functions without finding new code.
 * Each system with a new role still costs one stack trace, which identifies the call site.
 */
const BUDGET = { roles: 20, reads: 300 };

/** The roles inspected since the program last waited, and the budget spent on each call site and source. A later cell may redefine a helper. */
let inspected = new WeakSet<AnyRole>();
const inspections = new Map<string, typeof BUDGET>();

let finder: NodeModules['findGenerator'] | null | undefined;

/** @throws ProtocolError if a handler refers to a source of random numbers or of the time that cannot be watched */
export function refuseGenerators({ roles }: System): void {
  if (finder === undefined) finder = tryInNode((load) => load('findGenerator')) ?? null;
  if (finder === null) return;
  const { countAnalyses, countReads, findGenerator } = finder;

  let callSite: string | undefined;
  const captured = new Map<object, CapturedFunctions>();
  for (const [node, role] of roles.entries()) {
    if (inspected.has(role)) continue;
    const handlers = listUserHandlers(role);
    const functions = handlers.map(({ handler }) => handler);
    // Handlers with the same text may capture other helpers, above all when another line of the program passes them.
    callSite ??= captureCallSite();
    const key = callSite + functions.map(String).join();
    const spent = inspections.get(key) ?? { roles: 0, reads: 0 };
    if (spent.roles >= BUDGET.roles && spent.reads >= BUDGET.reads) {
      inspected.add(role);
      continue;
    }
    const [analyses, reads] = [countAnalyses(), countReads()];
    // `runMuted` wraps the built-in sources, so only true aliases are still the originals.
    const found = tryInNode(() => runMuted(() => findGenerator(functions, role.start, captured)));
    if (found) {
      const { name } = handlers[found.index] as NamedHandler;
      throw new ProtocolError(node, name, describeNondeterminism(`uses ${found.description}`, found.kind));
    }
    if (inspections.size === 0) queueMicrotask(forgetInspections);
    // The search has had to parse a function, so this call site has new code, and gets a new budget.
    if (countAnalyses() !== analyses) spent.roles = spent.reads = 0;
    // Functions that an earlier role shares cost no reads. Charge at least the handlers, or the budget might never run out.
    const cost = Math.max(countReads() - reads, functions.length);
    inspections.set(key, { roles: spent.roles + 1, reads: spent.reads + cost });
    inspected.add(role);
  }
}

/** Omits this module's frames, because a stack trace has room for only ten. */
function captureCallSite(): string {
  const site: { stack?: unknown } = {};
  Error.captureStackTrace(site, refuseGenerators);
  return String(site.stack);
}

/** Returns a function that restores the spent budgets. A job that yields between its systems would otherwise spend them again. */
export function saveInspections(): () => void {
  const saved = [...inspections];
  return () => {
    if (inspections.size === 0) queueMicrotask(forgetInspections);
    for (const [key, spent] of saved) inspections.set(key, spent);
  };
}

function forgetInspections(): void {
  inspected = new WeakSet();
  inspections.clear();
}
