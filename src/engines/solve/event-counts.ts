/*
 * The option `counts` of `solve`, which asks for expected totals such as the number of messages sent. A *step* is a
 * node's reaction to one event in one local state, by its number in the step cache. This file computes what each step
 * adds to each count, and `build-solutions.ts` multiplies that by how often the step is expected to happen. The checks
 * in `symmetry/` also compare these amounts.
 */
import { handlerName, type NodeEvent } from '../../model/event.js';
import { type HandlerCall, type Local, localStep } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { checkFunction, checkOptionNames, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import { type Rational, rational, sum, toRational } from './algebra/rational-number.js';
import type { Transitions } from './transitions.js';

/** An event at one node and the node's reaction, as passed to the `counts` of `solve`. */
export interface Happening<State = unknown> {
  readonly node: number;
  readonly event: NodeEvent;
  /** The node's state before the event, or null if it has not started. */
  readonly before: State;
  readonly after: State;
  /** The messages sent to other nodes. A broadcast has one entry for each recipient. */
  readonly sent: readonly { readonly to: number; readonly message: Value }[];
  /** The values that the node decides in this event. */
  readonly decided: readonly Value[];
}

/** Named counters. Each function returns the amount that one event adds to its count. */
export type Counts<Name extends string = string, State = unknown> = {
  readonly [name in Name]: (happening: Happening<State>) => number;
};

/**
 * Counts the messages sent, including lost ones, for `counts` of `solve`. A broadcast to four others counts as four. A
 * message that the network duplicates counts once.
 *
 * @example
 * const { expected } = solve(twoGenerals({ messages: 3 }), { counts: { messages: messagesSent } });
 * expected.messages.coefficients   // ['3', '-3', '1']
 */
export const messagesSent = ({ sent }: Happening): number => sent.length;

/** Returns the increment of every count for a step, in the order of the counts. */
export type StepCounter = (step: number) => readonly Rational[];

/** @throws ArgumentError if a count is not a function */
export function validateCounts(given: unknown): Counts {
  checkOptionNames('counts of solve', given, Object.keys(given ?? {}));
  for (const [name, count] of Object.entries(given as object)) {
    checkFunction(`The count '${name}'`, count, 'that returns a number for each event');
  }
  return given as Counts;
}

/**
 * Evaluates the counts once per distinct step. A step includes the messages that the node sends to itself.
 *
 * @throws ArgumentError if a count throws or does not return a finite number
 */
export function createStepCounter(
  system: System,
  { tables, causes }: Transitions,
  counts: Counts,
): StepCounter {
  const cache: (readonly Rational[] | undefined)[] = [];
  const named = Object.entries(counts);
  if (named.length === 0) return () => [];
  return (step) => {
    const before = cache[step];
    if (before !== undefined) return before;
    const { local, event } = causes[step] as Transitions['causes'][number];
    const node = tables.to[event] as number;
    const state = tables.locals[local] as Local;
    const { calls } = localStep(system, node, state, tables.events[event] as NodeEvent);
    const happenings = calls.filter(isHandled).map((call) => toHappening(node, call));
    const increments = named.map(([name, count]) =>
      happenings.map((happening) => evaluateCount(name, count, happening)).reduce(sum, rational(0n)),
    );
    cache[step] = increments;
    return increments;
  };
}

/** Whether the node handled the event. A crashed node handles only its recovery. */
const isHandled = ({ event, before }: HandlerCall): boolean => before.up !== (event.event === 'recover');

const toHappening = (node: number, { event, before, after, effects }: HandlerCall): Happening => ({
  node,
  event,
  before: before.state,
  after: after.state,
  sent: effects.flatMap((effect) =>
    effect.action === 'send' && effect.to !== node ? { to: effect.to, message: effect.message } : [],
  ),
  decided: after.decisions.slice(before.decisions.length),
});

function evaluateCount(name: string, count: Counts[string], happening: Happening): Rational {
  let answer: unknown;
  try {
    answer = count(happening);
  } catch (error) {
    throw new ArgumentError(`The count '${name}' threw ${formatThrown(error)}.`, { cause: error });
  }
  if (typeof answer === 'number' && Number.isFinite(answer)) return toRational(answer);
  throw new ArgumentError(
    `The count '${name}' must return a finite number for every event, but returned ${formatValue(answer)} for ` +
      `${handlerName(happening.event)} at node ${happening.node}.`,
  );
}
