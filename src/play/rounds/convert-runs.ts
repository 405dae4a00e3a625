/* Converts between the positions of a game in rounds and the runs of the simulator. */

import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import type { Move } from '../../engines/state-space/moves.js';
import {
  findCrashRound,
  formatLink,
  type NodeHistory,
  type RoundHistory,
} from '../../figures/diagrams/round-table/round-history.js';
import { ROUND_TIMER } from '../../model/in-rounds.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import type { Value } from '../../model/values/value.js';
import type { Crash, Position } from './position.js';

/** Returns the position in which each node hears what it has heard in a run. */
export function findPosition({ nodes }: RoundHistory): Position {
  const lies: Record<string, Value> = {};
  const losses: string[] = [];
  const crashes = nodes.flatMap((node, id) => findCrash(nodes, node, id));
  for (const [to, { heard }] of nodes.entries())
    for (const [index, values] of heard.entries())
      for (const [from, value] of values.entries()) {
        const round = index + 1;
        const { isTraitor, starts } = nodes[from] as NodeHistory;
        const isCutOff = crashes.some((one) => one.node === from && one.round === round);
        if (isTraitor && value !== null) lies[formatLink({ round, from, to })] = value;
        else if (value === null && (starts[index]?.said ?? null) !== null && !isCutOff)
          losses.push(formatLink({ round, from, to }));
      }
  const traitors = nodes.flatMap(({ isTraitor }, id) => (isTraitor ? id : []));
  return { inputs: nodes.map(({ input }) => input), traitors, lies, losses, crashes };
}

function findCrash(nodes: readonly NodeHistory[], node: NodeHistory, id: number): Crash[] {
  const round = findCrashRound(node);
  if (round === null) return [];
  const reached = nodes.flatMap(({ heard }, to) => ((heard[round - 1]?.[id] ?? null) === null ? [] : to));
  return [{ node: id, round, reached }];
}

export interface LockstepMoves {
  readonly moves: readonly Move[];
  /** The simulated time of each move, in ms. */
  readonly times: readonly number[];
  /** For `replay`. */
  readonly faults: ExploreFaults;
}

/** Lists the moves with which the simulator makes the same run. As in an attack, a message that a crash cuts off is lost. */
export function listMoves(
  { rounds, nodes }: RoundHistory,
  { roundLength, delay }: { readonly roundLength: number; readonly delay: number },
): LockstepMoves {
  const moves: Move[] = [];
  const times: number[] = [];
  const add = (time: number, move: Move): void => {
    moves.push(move);
    times.push(time);
  };
  for (let round = 1; round <= rounds + 1; round++) {
    const time = (round - 1) * roundLength;
    const arrivals: Move[] = [];
    for (const [from, sender] of nodes.entries()) {
      const start = sender.starts[round - 1];
      if (start)
        add(
          time,
          round === 1 ? { move: 'start', node: from } : { move: 'timer', node: from, name: ROUND_TIMER },
        );
      for (const [to, { heard }] of nodes.entries()) {
        // A traitor or a crashed node has no entry. Its messages arrive, and have no effect.
        const received = heard[round - 1]?.[from];
        const value = (sender.isTraitor ? received : start?.said) ?? null;
        if (value === null || to === from) continue;
        const link = { from, to, message: freezeCanonical({ type: 'Say', round, value }, 'a message') };
        if (sender.isTraitor) add(time, { move: 'lie', ...link });
        if (received === null) add(time, { move: 'lose', ...link });
        else arrivals.push({ move: 'deliver', ...link });
      }
      if (findCrashRound(sender) === round) add(time, { move: 'crash', node: from });
    }
    for (const move of arrivals) add(time + delay, move);
  }

  const listLies = (node: number): Value[] => [
    ...new Map(
      moves.flatMap((one) =>
        one.move === 'lie' && one.from === node ? [[JSON.stringify(one.message), one.message]] : [],
      ),
    ).values(),
  ];
  const crash = nodes.filter(({ isCrashed }) => isCrashed).length;
  const faults: ExploreFaults = {
    byzantine: Object.fromEntries(
      nodes.flatMap(({ isTraitor }, id) => (isTraitor ? [[id, listLies(id)]] : [])),
    ),
    ...(moves.some(({ move }) => move === 'lose') && { lose: 'any' }),
    ...(crash > 0 && { crash }),
    inputs: nodes.map(({ input }) => input),
  };
  return { moves, times, faults };
}
