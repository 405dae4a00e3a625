import type { Action } from '../../model/actions.js';
import { type AnyHandler, type AnyRole, mapHandlers, normalizeStep, type Role } from '../../model/role.js';
import { checkChoice } from '../../util/arguments/argument-checks.js';
import { initiatorTimerName } from '../initiator-timers.js';
import {
  type MarkerMessage,
  type Recording,
  type SnapshotOptions,
  type Snapshotting,
  snapshotting,
} from './chandy-lamport.js';
import type { WrapperStep } from './wrap-computation.js';

/*
 * Chandy–Lamport with one rule broken, to show why each rule is needed.
 */

/** The rule that is broken: see {@link snapshotMutants}. */
export type SnapshotMutant = 'none' | 'late-marker' | 'one-marker' | 'late-state' | 'literal';

/** A node with markers that the `late-marker` mutant has not sent yet. */
interface Owing extends Snapshotting {
  readonly owed?: readonly Action[];
}

/** One handler call of the correct role: the previous state (undefined at the start) and the result. */
interface HandlerCall {
  readonly me: Owing | undefined;
  readonly result: WrapperStep<Owing>;
  /** The snapshot that this call initiates, and the marker that it receives. Each is null if there is none. */
  readonly initiates: number | null;
  readonly marker: { readonly snapshot: number; readonly from: number } | null;
}

const isMarker = (action: Action): boolean =>
  action.action === 'send' && (action.message as { readonly type: string }).type === 'Marker';

const broken: { readonly [mutant in SnapshotMutant]: (call: HandlerCall) => WrapperStep<Owing> } = {
  none: ({ result }) => result,
  // Markers are delayed until the node's next step, after that step's messages.
  'late-marker': ({ me, result: [next, ...actions] }) => [
    { ...next, owed: actions.filter(isMarker) },
    ...actions.filter((action) => !isMarker(action)),
    ...(me?.owed ?? []),
  ],
  // The initiator sends a marker on its first channel only.
  'one-marker': ({ initiates, result: [next, ...actions] }) =>
    initiates === null ? [next, ...actions] : [next, ...actions.slice(0, 1)],
  // The initiator sends its markers, and records its own state when the first marker reaches it.
  'late-state': ({ me, initiates, result: [next, ...actions] }) =>
    initiates === null ? [next, ...actions] : [me as Owing, ...actions],
  // The slide taken literally: after the first marker, record every incoming channel, including the marker's own.
  literal: ({ me, marker, result: [next, ...actions] }) => {
    if (marker === null || (me !== undefined && marker.snapshot in me.snapshots)) return [next, ...actions];
    const mine = next.snapshots[marker.snapshot] as Recording;
    const recording = [...mine.recording, marker.from].sort((a, b) => a - b);
    const snapshots = { ...next.snapshots, [marker.snapshot]: { ...mine, recording, finished: false } };
    return [{ ...next, snapshots }, ...actions];
  },
};

/**
 * The mutants of `snapshotting`, each with a planted bug.
 *
 * - `none`: the correct algorithm.
 * - `late-marker`: a node sends its markers in its next step instead of when it records its state.
 * - `one-marker`: the initiator sends a marker on its first channel only.
 * - `late-state`: the initiator sends markers, but records its own state only when one comes back.
 * - `literal`: the slide taken literally. After the first marker, a node records all channels, including the marker's
 *   own.
 *
 * @example
 * snapshotMutants.length   // 5
 */
export const snapshotMutants = Object.freeze(Object.keys(broken)) as readonly SnapshotMutant[];

/**
 * Creates a `snapshotting` role with one rule broken. It accepts any network, including one that reorders messages.
 *
 * @param mutant one of `snapshotMutants`
 * @throws ArgumentError if the mutant is unknown, or `snapshotting` rejects the arguments
 * @example
 * const idle = role<{}, never>({ start: () => ({}) });
 * const watching = { topology: topology('complete', 3), initiators: [{ node: 0, at: 1 }] };
 * const markers = (mutant: SnapshotMutant) => {
 *   const watched = system({ nodes: 3, role: mutantSnapshotting(mutant, idle, watching) });
 *   return run(watched).messages.length;
 * };
 * markers('none')         // 6: one for each channel
 * markers('one-marker')   // 5
 */
export function mutantSnapshotting<State, Message extends { readonly type: string }, Input = unknown>(
  mutant: SnapshotMutant,
  computation: Role<State, Message, Input>,
  options: SnapshotOptions,
): Role<Snapshotting<State>, Message | MarkerMessage, Input> {
  checkChoice('mutant of mutantSnapshotting', mutant, snapshotMutants);
  // Drop the network requirements, so that failures on non-FIFO channels can be shown too.
  const { needs: _, ...correct } = snapshotting(computation, options);
  if (mutant === 'none') return correct;
  const initiations = new Map(
    options.initiators.map((_, i) => [initiatorTimerName('snapshot', i + 1), i + 1]),
  );

  /** Passes a handler's result through the broken rule. `describe` adds what is special about the call. */
  const mutate =
    (handler: unknown, describe = (_: unknown[]): Partial<HandlerCall> => ({})) =>
    (...args: unknown[]) => {
      const result = normalizeStep((handler as AnyHandler)(...args)) as WrapperStep<Owing>;
      return broken[mutant]({
        me: args[0] as Owing,
        initiates: null,
        marker: null,
        ...describe(args),
        result,
      });
    };
  const describeMarker = ([, message, from]: unknown[]) => ({
    marker: { snapshot: (message as MarkerMessage).snapshot, from: from as number },
  });

  const { start, on, timer, toss, stable, recover } = correct as AnyRole;
  const wrapped = {
    stable,
    recover: mutate(recover),
    start: mutate(start, () => ({ me: undefined })),
    on: mapHandlers(on, (handler, type) => mutate(handler, type === 'Marker' ? describeMarker : undefined)),
    timer: mapHandlers(timer, (handler, name) =>
      mutate(handler, () => ({ initiates: initiations.get(name) ?? null })),
    ),
    toss: mapHandlers(toss, (handler) => mutate(handler)),
  };
  return wrapped as unknown as Role<Snapshotting<State>, Message | MarkerMessage, Input>;
}
