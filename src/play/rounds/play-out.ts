/* Computes the whole run of a position. It needs only the steps of single nodes, so a page can do it from stored ones. */

import {
  BUILT_IN_PROPERTIES,
  evaluatePredicate,
  type Property,
} from '../../engines/properties/properties.js';
import { isExcused } from '../../engines/question/criterion.js';
import {
  buildGrid,
  listDistinctValues,
  type RoundGrid,
} from '../../figures/diagrams/round-table/round-grid.js';
import type { RoundHistory, RoundStart } from '../../figures/diagrams/round-table/round-history.js';
import { formatLink } from '../../figures/diagrams/round-table/round-history.js';
import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { type Crash, type LoyalMessages, type Position, type RoundRules, withoutFaults } from './position.js';

/** The behaviour of the loyal nodes. Their states have numbers. A step that is not known throws. */
export interface Steps {
  readonly states: readonly RoundStart[];
  start(node: number, input: Value): number;
  /** @param heard by sender */
  advance(state: number, heard: readonly Value[]): number;
}

export function playOut(steps: Steps, rules: RoundRules, position: Position): RoundHistory {
  const { inputs, traitors, lies, losses, crashes } = position;
  const nodes = inputs.map((input, id) => ({
    input,
    isTraitor: traitors.includes(id),
    starts: [] as RoundStart[],
    heard: [] as Value[][],
    isCrashed: false,
  }));
  const findCrash = (id: number, round: number): Crash | undefined =>
    crashes.find((crash) => crash.node === id && crash.round === round);
  const current: number[] = [];

  function begin(id: number, round: number, state: number): void {
    const node = nodes[id] as (typeof nodes)[number];
    node.starts.push(steps.states[state] as RoundStart);
    node.isCrashed = findCrash(id, round) !== undefined;
    current[id] = state;
  }

  function hear(round: number, from: number, to: number): Value {
    const link = formatLink({ round, from, to });
    if (traitors.includes(from)) return lies[link] ?? null;
    const reached = findCrash(from, round)?.reached ?? 'all';
    const arrives = from === to || (!losses.includes(link) && (reached === 'all' || reached.includes(to)));
    return arrives ? (nodes[from]?.starts[round - 1]?.said ?? null) : null;
  }

  for (const [id, { input, isTraitor }] of nodes.entries())
    if (!isTraitor) begin(id, 1, steps.start(id, input));
  for (let round = 1; round <= rules.values.length; round++)
    for (const [id, node] of nodes.entries()) {
      if (node.isTraitor || node.isCrashed) continue;
      const heard = nodes.map((_, from) => hear(round, from, id));
      node.heard.push(heard);
      begin(id, round + 1, steps.advance(current[id] as number, heard));
    }
  return { rounds: rules.values.length, nodes };
}

export const listLoyalMessages = (steps: Steps, rules: RoundRules, inputs: readonly Value[]): LoyalMessages =>
  playOut(steps, rules, withoutFaults(inputs)).nodes.map(({ starts }) =>
    starts.slice(0, -1).map(({ said }) => said),
  );

/** The end of a run as the built-in properties see it. They read no states. */
export const describeEnd = ({ nodes }: RoundHistory): End => ({
  nodes: nodes.map(({ starts, isTraitor, isCrashed }) => {
    const decisions = starts.at(-1)?.decisions ?? [];
    return { state: null, decided: decisions[0], decisions, crashed: isCrashed, byzantine: isTraitor };
  }),
});

/** As in the exact search, nobody need obey, or by default agree with, a sender that has crashed. */
export const holdsAt = (property: Property, end: End, system: System): boolean =>
  evaluatePredicate(property, end, system) ||
  (end.nodes.some(({ crashed }) => crashed) && isExcused(property, system, end));

function listOtherViolations({ alsoCheck = {} }: RoundRules, history: RoundHistory): string[] {
  // The built-in properties read nothing else of a system.
  const system = { inputs: history.nodes.map(({ input }) => input) } as unknown as System;
  return Object.keys(alsoCheck).filter((label) =>
    BUILT_IN_PROPERTIES.some(
      (one) => one.name === alsoCheck[label] && !holdsAt(one, describeEnd(history), system),
    ),
  );
}

/** What the player sees of a position. */
export interface RoundView {
  readonly position: Position;
  readonly grid: RoundGrid;
  /** False in a page that lacks the code of a property. The grid then shows no violation, whether or not there is one. */
  readonly isJudged: boolean;
  /** The keys of `alsoCheck` that the run violates. Absent if there are none. */
  readonly alsoViolated?: readonly string[];
  /** What a new traitor begins with. */
  readonly loyalMessages: LoyalMessages;
}

/** @param judge returns the name of a property that the run violates, or undefined if it cannot tell */
export function viewPosition(
  steps: Steps,
  { rules, names }: { readonly rules: RoundRules; readonly names: readonly string[] | null },
  position: Position,
  judge: (history: RoundHistory) => string | null | undefined,
): RoundView {
  const history = playOut(steps, rules, position);
  const violated = judge(history);
  const grid = buildGrid(history, {
    names,
    roundNames: rules.roundNames,
    values: listDistinctValues(rules.values),
    violated: violated ?? null,
  });
  const alsoViolated = listOtherViolations(rules, history);
  return {
    position,
    grid,
    isJudged: violated !== undefined,
    ...(alsoViolated.length > 0 && { alsoViolated }),
    loyalMessages: listLoyalMessages(steps, rules, position.inputs),
  };
}
