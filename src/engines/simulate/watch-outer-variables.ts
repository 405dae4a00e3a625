/*
 * Refuses a parameter that reaches the handlers through an outer variable. An engine that builds all its systems before it runs
 * any would run each with the last value.
 */
import { listUserHandlers } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { experimentCalls, originalRoles, specifications } from '../built-ins/specification.js';
import type { CapturedValues } from '../closures/captured-values.node.js';
import { tryInNode } from '../closures/try-in-node.js';
import type { Property } from '../properties/properties.js';
import { type ProbeLimits, probe } from './check-setup.js';

/**
 * Reading a function's variables takes longer than building a system. So after the first builds, each check is a tenth further
 * on than the last. That still meets the second value of every parameter of a grid.
 */
const FIRST_CHECKS = 32;
const CHECK_SPACING = 1.1;

export interface OuterVariableGuard {
  /**
   * Call it after each build. No handler should run between two calls.
   *
   * @throws ArgumentError if a variable that an earlier system reads has changed
   */
  check(system: System): void;
  /**
   * Call it after the last build.
   *
   * @throws ArgumentError if the variables cannot be read, and the first system no longer runs as it did when it was built
   */
  finish(): void;
}

/**
 * Returns a guard for the systems of one job. Where closures cannot be read, as in a web page, it can only run the first system twice.
 *
 * @param properties those that will judge the systems
 */
export function watchOuterVariables(
  properties: readonly Property[] = [],
  limits: ProbeLimits = {},
): OuterVariableGuard {
  /** The latest function with each source, and what it could read when its system was built. */
  const watched = new Map<string, { reader: Reader; values: CapturedValues }>();
  const judges = properties.flatMap((property) =>
    listReaders(property, () => `The property '${property.name}'`),
  );
  let builds = 0;
  let nextCheck = 0;
  let first: { readonly system: System; readonly behaviour: string } | undefined;
  return {
    check(system) {
      const readers = new Map(
        [...listSystemReaders(system), ...judges].map((one) => [String(one.code), one]),
      );
      const hasNewCode = [...readers.keys()].some((source) => !watched.has(source));
      if (++builds < nextCheck && !hasNewCode) return;
      if (builds >= Math.max(FIRST_CHECKS, nextCheck)) nextCheck = builds * CHECK_SPACING;
      const earlier = [...watched.values()];
      const functions = [...earlier.map(({ reader }) => reader), ...readers.values()].map(({ code }) => code);
      if (functions.length === 0) return;
      const isReadable = tryInNode((load) => {
        const { findChange, readCapturedValues } = load('capturedValues');
        const current = readCapturedValues(functions);
        for (const { reader, values } of earlier) {
          const variable = findChange(values, current.get(reader.code) as CapturedValues);
          if (variable !== undefined) throw new ArgumentError(describeChange(reader, variable));
        }
        for (const [source, reader] of readers)
          watched.set(source, { reader, values: current.get(reader.code) as CapturedValues });
        return true;
      });
      if (!isReadable) first ??= { system, behaviour: recordBehaviour(system, limits) };
    },
    finish() {
      if (first !== undefined && builds > 1 && recordBehaviour(first.system, limits) !== first.behaviour)
        throw new ArgumentError(
          `The protocol reads an outer variable, which changed when another system was built. ${ADVICE}`,
        );
    },
  };
}

const PROBED_LOSS = [0, 0.5];

function recordBehaviour(system: System, limits: ProbeLimits): string {
  const runs = PROBED_LOSS.map((loss) => probe(system, loss, limits));
  return JSON.stringify(runs.map((run) => run && [run.messages, run.end, run.outcomes]));
}

/** A function that is called when a system runs. */
interface Reader {
  /** Starts a sentence, as in "The handler 'timer send'". */
  readonly name: string;
  readonly code: object;
}

const listReaders = (table: object, formatName: (key: string) => string): Reader[] =>
  Object.entries(table).flatMap(([key, code]) =>
    typeof code === 'function' ? { name: formatName(key), code } : [],
  );

/** Leaves out what a built-in protocol has made from plain parameters, since that cannot read the user's variables. */
function listSystemReaders({ roles, outcomes, measures }: System): Reader[] {
  const call = experimentCalls.get(originalRoles.get(roles) ?? roles);
  const isBuiltIn =
    call !== undefined &&
    specifications.has(call.experiment) &&
    Object.values(call.given).every((value) => Object(value) !== value);
  const builtIn = isBuiltIn ? call.system : undefined;
  const handlers = isBuiltIn ? [] : [...new Set(roles)].flatMap(listUserHandlers);
  return [
    ...handlers.map(({ name, handler }) => ({ name: `The handler '${name}'`, code: handler })),
    ...(outcomes === builtIn?.outcomes ? [] : listReaders(outcomes, (name) => `The outcome '${name}'`)),
    ...(measures === builtIn?.measures ? [] : listReaders(measures, (name) => `The measure '${name}'`)),
  ];
}

const ADVICE =
  'All systems are built before any runs, so each would get the last value. Define the code that reads it inside the function that builds the system, ' +
  'and use the parameter directly: ({ nodes, rounds }) => system({ nodes, role: machine({ … }), outcomes: { … } }).';

const describeChange = ({ name }: Reader, variable: string): string =>
  `${name} reads the outer variable \`${variable}\`, which changed when another system was built. ${ADVICE}`;
