/*
 * Finds the random sources that cannot be watched while a handler runs: a generator written in JavaScript, and an alias of a
 * built-in. It follows the variables that the handlers refer to, which only Node allows.
 */
import { describeNondeterminism } from '../model/handler-mistakes.js';
import { type AnyRole, unwrapHandler } from '../model/role.js';
import type { System } from '../model/system.js';
import { ProtocolError } from '../util/errors.js';
import { runMuted } from '../util/mute-console.js';
import type * as FindGenerator from './find-generator.node.js';
import { tryInNode } from './try-in-node.js';

/**
 * A sweep or a check builds many systems from the same code, and inspecting each would take longer than running it. So the
 * inspections end after this many in a row that found no new code.
 */
const MAX_INSPECTIONS = 20;

/** The roles inspected since the program last waited, and how many had each source. A later cell may redefine a helper. */
let inspected = new WeakSet<AnyRole>();
const inspections = new Map<string, number>();

let finder: typeof FindGenerator | null | undefined;

/** @throws ProtocolError if a handler refers to a source of random numbers or of the time that cannot be watched */
export function refuseGenerators({ roles }: System): void {
  if (finder === undefined)
    finder = tryInNode((load) => load('./find-generator.node.js') as typeof FindGenerator) ?? null;
  if (finder === null) return;
  const { countAnalyses, findGenerator } = finder;

  for (const [node, role] of roles.entries()) {
    if (inspected.has(role)) continue;
    const handlers = listUserHandlers(role);
    const functions = handlers.map(({ handler }) => handler);
    const source = functions.map(String).join();
    const count = inspections.get(source) ?? 0;
    const analyses = countAnalyses();
    // Inside a scope the sources are wrapped, so only true aliases are still the originals.
    const inspect = () => runMuted(() => findGenerator(functions, role.start));
    const found = count < MAX_INSPECTIONS && tryInNode(inspect);
    if (found) {
      const { name } = handlers[found.index] as NamedHandler;
      throw new ProtocolError(node, name, describeNondeterminism(`uses ${found.description}`, found.kind));
    }
    if (inspections.size === 0) queueMicrotask(forgetInspections);
    inspections.set(source, countAnalyses() === analyses ? count + 1 : 1);
    inspected.add(role);
  }
}

function forgetInspections(): void {
  inspected = new WeakSet();
  inspections.clear();
}

interface NamedHandler {
  readonly name: string;
  readonly handler: object;
}

/** Lists a role's handlers, with the library's adapters and wrappers replaced by the functions that they call. */
function listUserHandlers(role: AnyRole): NamedHandler[] {
  const tables = (['on', 'timer', 'toss'] as const).flatMap((kind) =>
    Object.entries(role[kind] ?? {}).map(([name, handler]) => [`${kind} ${name}`, handler] as const),
  );
  const named = [
    ['start', role.start] as const,
    ['recover', role.recover] as const,
    ['recover', role.stable] as const,
    ...tables,
  ];
  return named.flatMap(([name, handler]) =>
    handler ? unwrapHandler(handler).map((inner) => ({ name, handler: inner })) : [],
  );
}
