import type { Action } from '../../model/actions.js';
import type { AnyRole, Role } from '../../model/role.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { initiatorTimerName } from '../initiators.js';
import {
  type MarkerMessage,
  type Recording,
  type SnapshotOptions,
  type Snapshotting,
  snapshotting,
} from './chandy-lamport.js';
import type { WrapperStep } from './wrap-computation.js';

/*
 * Snapshots with one rule broken: what the marker rule is for is seen where it is missing.
 */

/** The rule that is broken: see {@link snapshotMutants}. */
export type SnapshotMutant = 'none' | 'late-marker' | 'one-marker' | 'late-state' | 'literal';

/** A node that has markers to send yet, where they are sent late. */
interface Owing extends Snapshotting {
  readonly owed?: readonly Action[];
}

/** One handler call of the unbroken role: the node before (undefined at its start), and what it answered. */
interface Called {
  readonly me: Owing | undefined;
  readonly answer: WrapperStep<Owing>;
  /** The snapshot that it initiates with this call, or of which it gets a marker, and by which channel; or null. */
  readonly initiates: number | null;
  readonly marker: { readonly snapshot: number; readonly from: number } | null;
}

const isMarker = (action: Action): boolean =>
  action.action === 'send' && (action.message as { readonly type: string }).type === 'Marker';

const broken: { readonly [mutant in SnapshotMutant]: (called: Called) => WrapperStep<Owing> } = {
  none: ({ answer }) => answer,
  // The markers are sent with the next thing that the node does, after its messages.
  'late-marker': ({ me, answer: [next, ...actions] }) => [
    { ...next, owed: actions.filter(isMarker) },
    ...actions.filter((action) => !isMarker(action)),
    ...(me?.owed ?? []),
  ],
  // The initiator tells one neighbour, who will tell the others.
  'one-marker': ({ initiates, answer: [next, ...actions] }) =>
    initiates === null ? [next, ...actions] : [next, ...actions.slice(0, 1)],
  // The initiator sends its markers, and records its own state when the first marker reaches it.
  'late-state': ({ me, initiates, answer: [next, ...actions] }) =>
    initiates === null ? [next, ...actions] : [me as Owing, ...actions],
  // The slide to the letter: after the first marker all incoming channels are recorded, also the one that it came by.
  literal: ({ me, marker, answer: [next, ...actions] }) => {
    if (marker === null || (me !== undefined && marker.snapshot in me.snapshots)) return [next, ...actions];
    const mine = next.snapshots[marker.snapshot] as Recording;
    const recording = [...mine.recording, marker.from].sort((a, b) => a - b);
    const snapshots = { ...next.snapshots, [marker.snapshot]: { ...mine, recording, finished: false } };
    return [{ ...next, snapshots }, ...actions];
  },
};

/**
 * The names of the mutants of `snapshotting`. `none` is as it should be. `late-marker`: a node sends its markers with the
 * next thing it does, not with the recording. `one-marker`: the initiator sends one, into its first channel.
 * `late-state`: the initiator sends markers, and records its own state when one comes back. `literal`: the slide to the
 * letter, by which a node records all its channels after the first marker, also the one by which that came.
 *
 * @example
 * snapshotMutants.length   // 5
 */
export const snapshotMutants = Object.freeze(Object.keys(broken)) as readonly SnapshotMutant[];

/**
 * `snapshotting` with one of its rules broken; and on any network, also one that keeps no order.
 *
 * @param mutant which rule: one of `snapshotMutants`
 * @throws ArgumentError where there is no such mutant, and for what `snapshotting` refuses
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
  if (!snapshotMutants.includes(mutant)) {
    throw new ArgumentError(
      `There is no mutant ${formatValue(mutant)} of snapshotting; there are ${snapshotMutants.join(', ')}.`,
    );
  }
  // Without its needs: what goes wrong in channels that keep no order is to be seen as well.
  const { needs: _, ...right } = snapshotting(computation, options);
  if (mutant === 'none') return right;
  const change = broken[mutant];
  const initiations = new Map(
    options.initiators.map((_, i) => [initiatorTimerName('snapshot', i + 1), i + 1]),
  );

  type Handler = (...given: unknown[]) => WrapperStep<Owing> | Owing;
  const changed =
    (handler: Handler, about: (given: unknown[]) => Partial<Called>): Handler =>
    (...given) => {
      const answer = handler(...given);
      const called = { me: given[0] as Owing, initiates: null, marker: null, ...about(given) };
      return change({
        ...called,
        answer: Array.isArray(answer) ? (answer as unknown as WrapperStep<Owing>) : [answer as Owing],
      });
    };
  const each = (
    handlers: object | undefined,
    about: (name: string) => (given: unknown[]) => Partial<Called>,
  ) =>
    Object.fromEntries(
      Object.entries(handlers ?? {}).map(([name, handler]) => [name, changed(handler, about(name))]),
    );

  const { start, on, timer, toss, stable, recover } = right as AnyRole;
  const wrapped = {
    stable,
    recover: changed(recover as Handler, () => ({})),
    start: changed(start as Handler, () => ({ me: undefined })),
    on: each(
      on,
      (type) =>
        ([, message, from]) =>
          type === 'Marker'
            ? { marker: { snapshot: (message as MarkerMessage).snapshot, from: from as number } }
            : {},
    ),
    timer: each(timer, (name) => () => ({ initiates: initiations.get(name) ?? null })),
    toss: each(toss, () => () => ({})),
  };
  return wrapped as unknown as Role<Snapshotting<State>, Message | MarkerMessage, Input>;
}
