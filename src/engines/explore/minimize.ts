import { checkSystem, type End, type System } from '../../model/system.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import type { Run, RunMessage } from '../run-record.js';
import { silenceByzantineNodes } from '../state-space/fault-rules.js';
import { initialLocals } from '../state-space/initial-local-states.js';
import type { Move } from '../state-space/moves.js';
import { checkProperties, evaluatePredicate, type Property } from '../state-space/properties.js';
import { Replay, replay } from '../state-space/replay.js';

/** A minimized run. */
export interface Minimized<Outcome extends string = string> {
  readonly moves: readonly Move[];
  readonly run: Run<Outcome>;
  /** The number of moves in the original run, up to the violation. */
  readonly before: number;
}

/**
 * Shortens a run that violates a property, such as one found by `sample`, by removing moves until every remaining one
 * is needed. Moves that depend on a removed move are removed with it. In the new run, times count moves.
 *
 * Nodes that are Byzantine in the run but not in the system, as with `faults.byzantine` of `explore`, send what they
 * sent in the run and do nothing else.
 *
 * Source: delta debugging (ddmin), A. Zeller and R. Hildebrandt, "Simplifying and isolating failure-inducing input",
 * IEEE Transactions on Software Engineering 28 (2002).
 *
 * @param run a run of `system`, from `run`, `explore` or `replay`
 * @param property a property created by `always`
 * @throws ArgumentError if the property is of another kind, the run does not violate it, or the network duplicates
 *   messages
 * @example
 * const generals = twoGenerals({ messages: 5 });
 * const agree = always('both or none', ({ nodes: [a, b] }) => a?.decided === b?.decided);
 * // The last of five messages is lost.
 * minimize(generals, run(generals, { lose: [5] }), agree).moves.length < 10   // true
 */
export function minimize<Outcome extends string>(
  system: System<Outcome>,
  run: Run,
  property: Property,
): Minimized<Outcome> {
  checkSystem('minimize()', system);
  checkRun(run, property);
  if (property.kind !== 'always') {
    throw new ArgumentError(
      `minimize() needs a property created by always(), but '${property.name}' was created by ${property.kind}().`,
    );
  }
  if (system.network.duplication > 0) {
    throw new ArgumentError(
      'minimize() does not support a network that duplicates messages. Set `network.duplication` to 0.',
    );
  }
  // Nodes that are Byzantine only in the run need no list of messages, since the run says what they send.
  const liars = run.byzantine.filter((node) => !(node in system.faults.byzantine));
  const byzantine = new Map(liars.map((node) => [node, []]));
  const silenced = silenceByzantineNodes(system, { byzantine }) as System<Outcome>;
  const beginning = initialLocals(silenced);
  const fails = (moves: readonly Move[]): Move[] | null =>
    replayUntilFailure(new Replay(silenced, beginning, 'lenient'), moves, (end) =>
      evaluatePredicate(property, end, silenced),
    );
  const first = fails(extractMoves(run));
  if (first === null) {
    throw new ArgumentError(
      `The property '${property.name}' does not fail in this run, so there is nothing to minimize. Pass a run that violates it.`,
    );
  }
  const moves = shrink(first, fails);
  return { moves, run: replay(silenced, moves), before: first.length };
}

function checkRun(run: unknown, property: unknown): void {
  checkProperties([property]);
  const { events, messages, byzantine } = (run ?? {}) as Partial<Run>;
  if ([events, messages, byzantine].every(Array.isArray)) return;
  throw new ArgumentError(
    `minimize() needs a run as its second argument, such as the result of run(system), but was given ${formatValue(run)}.`,
  );
}

/**
 * Tries to remove ever smaller chunks of moves, and keeps each shorter list that still fails.
 *
 * @param fails returns the moves up to the violation, or null if there is none
 */
function shrink(moves: readonly Move[], fails: (moves: readonly Move[]) => Move[] | null): readonly Move[] {
  let best = moves;
  for (let size = Math.ceil(best.length / 2); size >= 1; ) {
    const shorter = removeChunk(best, size, fails);
    if (shorter !== null) {
      best = shorter;
      // A chunk that was needed before may be removable now.
      size = Math.min(size, Math.ceil(best.length / 2));
    } else size = size === 1 ? 0 : Math.ceil(size / 2);
  }
  return best;
}

function removeChunk(
  moves: readonly Move[],
  size: number,
  fails: (moves: readonly Move[]) => Move[] | null,
): readonly Move[] | null {
  // Start at the end, since later moves depend on earlier ones.
  for (let to = moves.length; to > 0; to -= size) {
    const rest = [...moves.slice(0, Math.max(0, to - size)), ...moves.slice(to)];
    const failed = fails(rest);
    if (failed !== null && failed.length < moves.length) return failed;
  }
  return null;
}

/** Replays the moves, skipping impossible ones. Returns those made up to the violation, or null if there is none. */
function replayUntilFailure(
  replayer: Replay,
  moves: readonly Move[],
  holds: (end: End) => boolean,
): Move[] | null {
  const done: Move[] = [];
  if (!holds(replayer.end())) return done;
  for (const move of moves) {
    const actual = replayer.attempt(move, done.length);
    if (actual === null) continue;
    done.push(actual);
    if (!holds(replayer.end())) return done;
  }
  return null;
}

/** Converts a run to moves. */
export function extractMoves({ events, messages }: Pick<Run, 'events' | 'messages'>): Move[] {
  const networkFaults = groupNetworkFaults(messages);
  const moves: Move[] = [];
  for (const { index, node, kind, from, message, number, name, face } of events) {
    const last = moves.findLast((move) => 'node' in move || move.move === 'deliver') as
      | Extract<Move, { faces?: readonly number[] }>
      | undefined;
    if (kind === 'toss') {
      // The face belongs to the move that tossed.
      if (last) moves[moves.lastIndexOf(last)] = { ...last, faces: [...(last.faces ?? []), face as number] };
    } else if (kind === 'timer') moves.push({ move: 'timer', node, name: name as string });
    else if (kind !== 'message') moves.push({ move: kind, node });
    // A message to oneself is part of the previous move.
    else if (number !== undefined) {
      const what = { from: from as number, to: node, message: message ?? null };
      // A Byzantine node may send at any time, so send just before the delivery. Undelivered lies are omitted.
      if (messages[number - 1]?.sentBy === null) moves.push({ move: 'lie', ...what });
      moves.push({ move: 'deliver', ...what });
    }
    moves.push(...(networkFaults.get(index) ?? []));
  }
  return moves;
}

/** Groups losses and duplications by the event that sent the message. */
function groupNetworkFaults(messages: Run['messages']): ReadonlyMap<number | null, readonly Move[]> {
  const networkFaults = new Map<number | null, Move[]>();
  const add = (move: 'duplicate' | 'lose', { from, to, message, sentBy }: RunMessage) =>
    networkFaults.set(sentBy, [...(networkFaults.get(sentBy) ?? []), { move, from, to, message }]);
  // Duplications come first, since a lost message cannot be duplicated.
  for (const one of messages) if (one.duplicatedAt !== undefined) add('duplicate', one);
  for (const one of messages) if (one.lost) add('lose', one);
  return networkFaults;
}
