/**
 * Scripted attacks on the thresholds of a reliable broadcast. A wrong threshold often shows only if exactly the right number
 * of nodes receives each message, which `fuzz` is slow to find. These attacks try every number.
 */

import { send } from '../../model/actions.js';
import type { AnyRole } from '../../model/role.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';

/** A message that every traitor sends at the start. Only the sender sends an Initial. */
export interface Lie {
  readonly type: string;
  readonly value: number;
  readonly to: readonly number[];
}

interface ThresholdAttack {
  readonly nodes: number;
  readonly traitors: readonly number[];
  /** The input of a loyal sender. */
  readonly value?: number;
  readonly lies: readonly Lie[];
}

export const createTraitor = (lies: readonly Lie[]): AnyRole => ({
  start: ({ id }) => [
    {},
    ...lies
      .filter(({ type }) => type !== 'Initial' || id === 0)
      .flatMap(({ type, value, to }) => to.map((node) => send(node, { type, value }))),
  ],
});

/** Yields attacks on a loyal sender. The loyal nodes alone must reach each threshold, and the traitors alone must not. */
function* listObstructions(nodes: number, count: number): Generator<ThresholdAttack> {
  const traitors = listNodes(nodes).slice(-count);
  const loyal = listNodes(nodes - count);
  for (const types of [[], ['Echo', 'Ready']])
    yield { nodes, traitors, value: 2, lies: types.map((type) => ({ type, value: 0, to: loyal })) };
}

/** Yields attacks that make just some nodes ready, and help one to deliver. The rest hear nothing, or another value. */
function* listLoneDeliveries(nodes: number, count: number): Generator<ThresholdAttack> {
  const loyal = listNodes(nodes - count + 1).slice(1);
  const traitors = listNodes(nodes).filter((node) => !loyal.includes(node));
  for (const equivocates of [false, true]) {
    const tell = (type: string, receivers: number): Lie[] => [
      { type, value: 1, to: loyal.slice(0, receivers) },
      ...(equivocates && receivers < loyal.length ? [{ type, value: 2, to: loyal.slice(receivers) }] : []),
    ];
    for (let initials = 1; initials <= loyal.length; initials++) {
      for (let echoes = 1; echoes <= loyal.length; echoes++)
        yield {
          nodes,
          traitors,
          lies: [...tell('Initial', initials), ...tell('Echo', echoes), ...tell('Ready', 1)],
        };
    }
  }
}

export const listThresholdAttacks = (nodes: number, traitors: number): ThresholdAttack[] => [
  ...listObstructions(nodes, traitors),
  ...listLoneDeliveries(nodes, traitors),
];

export function describeLies(lies: readonly Lie[]): string {
  const parts = lies.map(
    ({ type, value, to }) =>
      `${type} ${value} to node${to.length > 1 ? 's' : ''} ${formatList(to.map(String))}`,
  );
  return `Traitors send ${parts.join('; ') || 'nothing'}.`;
}
