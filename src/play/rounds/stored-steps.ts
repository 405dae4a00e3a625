/* What a page without a kernel knows of a game in rounds. Notebooks store this format, so it must stay readable. */

import { BUILT_IN_PROPERTIES, type Property } from '../../engines/properties/properties.js';
import { broadcastAgreement } from '../../engines/question/criterion.js';
import type { RoundHistory, RoundStart } from '../../figures/diagrams/round-table/round-history.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { describeEnd, holdsAt, type Steps } from './play-out.js';
import type { RoundRules } from './position.js';

export interface StoredSteps {
  readonly states: readonly RoundStart[];
  /** The number of a node's first state, by `formatStart`. */
  readonly starts: Readonly<Record<string, number>>;
  /** For each state, the number of the next by `formatHeard`. */
  readonly next: readonly Readonly<Record<string, number>>[];
  /** The names of the properties, in the order in which they are judged. Null if one of them is not built in, and so needs the kernel. */
  readonly properties: readonly string[] | null;
  /** Present if `consistency` does not count the sender of a broadcast once that has crashed. */
  readonly excusesSender?: true;
}

export const formatStart = (node: number, input: Value): string => `${node} ${JSON.stringify(input)}`;

/** Returns a function that abbreviates what a node hears, with a number for each distinct value. */
export function createHeardFormatter({ values }: RoundRules): (heard: readonly Value[]) => string {
  const numbers = new Map([null, ...values.flat()].map((value) => [JSON.stringify(value), 0]));
  for (const [i, key] of [...numbers.keys()].entries()) numbers.set(key, i);
  return (heard) =>
    heard.map((value) => numbers.get(JSON.stringify(value))).join(numbers.size > 10 ? ' ' : '');
}

/** The position needs a step that only the kernel has. */
export class NotStored extends Error {}

export function restoreSteps({ states, starts, next }: StoredSteps, rules: RoundRules): Steps {
  const formatHeard = createHeardFormatter(rules);
  const require = (state: number | undefined): number => {
    if (state === undefined) throw new NotStored();
    return state;
  };
  return {
    states,
    start: (node, input) => require(starts[formatStart(node, input)]),
    advance: (state, heard) => require(next[state]?.[formatHeard(heard)]),
  };
}

/** Returns the name of the first property that a run violates, or undefined if only the kernel can tell. */
export function judgeStored(
  { properties, excusesSender }: StoredSteps,
  history: RoundHistory,
): string | null | undefined {
  if (properties === null) return undefined;
  // The built-in properties read nothing else of a system.
  const system = { inputs: history.nodes.map(({ input }) => input) } as unknown as System;
  const known = excusesSender ? [broadcastAgreement, ...BUILT_IN_PROPERTIES] : BUILT_IN_PROPERTIES;
  const isViolated = (name: string): boolean =>
    !holdsAt(known.find((one) => one.name === name) as Property, describeEnd(history), system);
  return properties.find(isViolated) ?? null;
}
