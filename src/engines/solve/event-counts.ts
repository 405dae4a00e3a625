import { handlerName, type NodeEvent } from '../../model/event.js';
import { type HandlerCall, type Local, localStep } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import { checkFunction, checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { type Rational, rational, sum, toRational } from './algebra/rational-number.js';
import type { Transitions } from './transitions.js';

/** An event at one node, and what the node does then. */
export interface Happening<State = unknown> {
  readonly node: number;
  readonly event: NodeEvent;
  /** The node's state; null before its start. */
  readonly before: State;
  readonly after: State;
  /** The messages that it sends to other nodes: a broadcast sends one to each. */
  readonly sent: readonly { readonly to: number; readonly message: Value }[];
  /** What it decides. */
  readonly decided: readonly Value[];
}

/** Functions by name: each gives the number that an event at a node adds to the count. */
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

/** For the number of a step, the values of all counts, in the order of their names. */
export type StepCounter = (step: number) => readonly Rational[];

/** @throws ArgumentError for what is no function */
export function validateCounts(given: unknown): Counts {
  checkOptionNames('counts of solve', given, Object.keys(given ?? {}));
  for (const [name, count] of Object.entries(given as object)) {
    checkFunction(`The count '${name}'`, count, 'of what happens that gives a number');
  }
  return given as Counts;
}

/**
 * Asks the counts about a step, once for each step. A step includes the messages that the node sends itself.
 *
 * @throws ArgumentError where a count throws or gives no number
 */
export function createStepCounter(
  system: System,
  { tables, causes }: Transitions,
  counts: Counts,
): StepCounter {
  const known: (readonly Rational[] | undefined)[] = [];
  const named = Object.entries(counts);
  if (named.length === 0) return () => [];
  return (step) => {
    const before = known[step];
    if (before !== undefined) return before;
    const { local, event } = causes[step] as Transitions['causes'][number];
    const node = tables.to[event] as number;
    const state = tables.locals[local] as Local;
    const { calls } = localStep(system, node, state, tables.events[event] as NodeEvent);
    const happenings = calls.filter(isNoticed).map((call) => happeningOf(node, call));
    const asked = named.map(([name, count]) =>
      happenings.map((happening) => counted(name, count, happening)).reduce(sum, rational(0n)),
    );
    known[step] = asked;
    return asked;
  };
}

/** Whether the node saw the event: a node that is down sees none but its recovery. */
const isNoticed = ({ event, before }: HandlerCall): boolean => before.up !== (event.event === 'recover');

const happeningOf = (node: number, { event, before, after, effects }: HandlerCall): Happening => ({
  node,
  event,
  before: before.state,
  after: after.state,
  sent: effects.flatMap((effect) =>
    effect.action === 'send' && effect.to !== node ? { to: effect.to, message: effect.message } : [],
  ),
  decided: after.decisions.slice(before.decisions.length),
});

function counted(name: string, count: Counts[string], happening: Happening): Rational {
  let answer: unknown;
  try {
    answer = count(happening);
  } catch (error) {
    throw new ArgumentError(`The count '${name}' threw ${String(error)}.`, { cause: error });
  }
  if (typeof answer === 'number' && Number.isFinite(answer)) return toRational(answer);
  throw new ArgumentError(
    `The count '${name}' must give a number of each thing that happens, but gave ${formatValue(answer)} of ` +
      `${handlerName(happening.event)} at node ${happening.node}.`,
  );
}
