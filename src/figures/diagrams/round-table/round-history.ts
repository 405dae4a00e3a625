/* A run of a protocol in rounds, reduced to what each node said, heard and decided. The table of rounds shows nothing else. */
import { attackRecords } from '../../../engines/fuzz/timed/attack-record.js';
import type { Run } from '../../../engines/results/run-record.js';
import type { RoundMessage } from '../../../model/in-rounds.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { readRoundState } from '../../narration/round-states.js';

/** A node at the beginning of a round, or after the last. */
export interface RoundStart {
  /** The protocol's own fields. */
  readonly state: Value;
  /** What it tells everyone in this round. Null if it is silent. */
  readonly said: Value;
  /** All its decisions so far. */
  readonly decisions: readonly Value[];
}

export interface NodeHistory {
  readonly input: Value;
  /** A traitor has no `starts`, and hears nothing. What it says appears in what the others hear. */
  readonly isTraitor: boolean;
  /** Round 1 is at index 0. A node that ends the last round has one more entry than there are rounds. */
  readonly starts: readonly RoundStart[];
  /** For each round that it has ended, the value from each sender, or null. */
  readonly heard: readonly (readonly Value[])[];
  /** Whether it crashes in the last round that it has begun. */
  readonly isCrashed: boolean;
}

export interface RoundHistory {
  readonly rounds: number;
  readonly nodes: readonly NodeHistory[];
  /** Why a message was not heard, by `formatLink`. Without an entry, it was not sent if its sender crashes in that round, and is otherwise lost. */
  readonly fates?: ReadonlyMap<string, 'late' | 'lost'>;
}

/** Identifies a message. */
export interface Link {
  readonly round: number;
  readonly from: number;
  readonly to: number;
}

export const formatLink = ({ round, from, to }: Link): string => `${round} ${from} ${to}`;

/** Whether the run stops while a node is still in one of its rounds, as a shortened attack or one with `until` may. */
export const isUnfinished = ({ isTraitor, isCrashed, heard }: NodeHistory, rounds: number): boolean =>
  !isTraitor && !isCrashed && heard.length < rounds;

/** The round in which a node crashes, which may be one more than the last. Null if it does not crash. */
export const findCrashRound = ({ isCrashed, starts }: NodeHistory): number | null =>
  isCrashed ? Math.max(1, starts.length) : null;

/** Returns null unless all loyal nodes work in rounds, and none starts twice. */
export function readHistory(run: Run, inputs: readonly Value[]): RoundHistory | null {
  const eventsByNode = groupBy(run.events, ({ node }) => node);
  const nodes: NodeHistory[] = [];
  let rounds = 0;
  for (const [id, { crashed }] of run.end.nodes.entries()) {
    const isTraitor = run.byzantine.includes(id);
    const starts: RoundStart[] = [];
    const heard: Value[][] = [];
    for (const { kind, before, after, decided } of isTraitor ? [] : (eventsByNode.get(id) ?? [])) {
      if (kind === 'crash' || kind === 'message') continue;
      const now = readRoundState(after);
      if (now === null || now.currentRound !== starts.length + 1) return null;
      if (kind === 'timer') heard.push(readRoundState(before)?.heardSoFar ?? []);
      if (now.heardSoFar.length > 0) rounds = Math.max(rounds, now.currentRound);
      const earlier = starts.at(-1)?.decisions ?? [];
      const isNew = decided !== undefined && !earlier.some((one) => deepEqual(one, decided));
      const decisions = isNew ? [...earlier, decided] : earlier;
      starts.push({ state: now.own, said: now.heardSoFar[id] ?? null, decisions });
    }
    // An event records only one of a step's decisions.
    const last = starts.pop();
    if (last) starts.push({ ...last, decisions: run.end.nodes[id]?.decisions ?? [] });
    nodes.push({ input: inputs[id] ?? null, isTraitor, starts, heard, isCrashed: crashed && !isTraitor });
  }
  return rounds > 0 ? { rounds, nodes, fates: readFates(run) } : null;
}

function readFates({ events, messages }: Run): Map<string, 'late' | 'lost'> {
  const fates = new Map<string, 'late' | 'lost'>();
  // The moves of an attack also lose the messages that a crash cuts off.
  const isAttack = attackRecords.has(events);
  for (const { from, to, message, lost } of messages)
    if (!(lost && isAttack))
      fates.set(
        formatLink({ round: (message as unknown as RoundMessage).round, from, to }),
        lost ? 'lost' : 'late',
      );
  return fates;
}
