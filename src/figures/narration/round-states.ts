/* Reads the runs of a role that `inRounds` has made, so that they can be told in its rounds and values. */
import type { Run } from '../../engines/results/run-record.js';
import type { RoundMessage, RoundState } from '../../model/in-rounds.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { isRecord } from '../../util/arguments/argument-checks.js';

/** Separates the fields that `inRounds` keeps from the user's `own`. Null for the state of any other role. */
export function readRoundState(state: Value): (RoundState & { readonly own: Value }) | null {
  if (!isRecord(state)) return null;
  const { currentRound, heardSoFar, ...own } = state as { readonly [field: string]: Value };
  return typeof currentRound === 'number' && Array.isArray(heardSoFar)
    ? { currentRound, heardSoFar, own }
    : null;
}

/** Whether all loyal nodes work in rounds, and each message that reaches one counts. Its round and its value then say all. */
export function isInLockstep({ events, byzantine }: Run): boolean {
  const loyal = events.filter(({ node, kind }) => !byzantine.includes(node) && kind !== 'crash');
  return (
    loyal.length > 0 &&
    loyal.every(({ kind, message, from, after }) => {
      const state = readRoundState(after);
      if (state === null || kind !== 'message') return state !== null;
      const { round, value } = message as unknown as RoundMessage;
      return (
        round === state.currentRound && value !== null && deepEqual(value, state.heardSoFar[from as number])
      );
    })
  );
}

/** `round 4 (king B)`, or `round 4` if it has no name. */
export const formatRound = (round: number, names: readonly string[] = []): string =>
  names[round - 1] ? `round ${round} (${names[round - 1]})` : `round ${round}`;
