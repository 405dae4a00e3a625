/* Says whether the exact search covers everything that a system can do. */

import { findRoundProtocol, type RoundProtocol } from '../../model/in-rounds.js';
import { createNetwork, fitRound, longestDelay } from '../../model/network.js';
import { holdsSignature } from '../../model/signature-formats.js';
import type { System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { formatList } from '../../util/text/format-text.js';
import type { FaultOption } from '../faults/supported-faults.js';
import { listSuspects } from '../faults/suspects.js';
import { findOuterWrite } from '../purity/find-outer-write.js';
import { findOwnFaults } from '../state-space/search-budget.js';
import { describeUnjudgedOutcomes } from './criterion-wording.js';
import type { Problem, TimedModel } from './problem.js';
import type { Question } from './record.js';

/** The simulator rounds its times, so ones that are closer than this may tie, as 0.3 and 3 * 0.1 do. */
const LEAST_MARGIN_MS = 1e-6;

/** Ends the exact search without a verdict. Its message completes "There is no proof, because …". */
export class NoProof extends Error {}

/** The kinds of fault of an exact search. The most faulty nodes, whether they lie or crash, are `timed.traitors` of its problem. */
export interface RoundFaults extends Pick<Question, 'conduct' | 'isLossy'> {
  /** Traitors to try before any others. */
  readonly firstTraitors?: readonly number[];
}

/** All that the exact search needs. */
export interface RoundProblem {
  readonly problem: Problem;
  readonly faults: RoundFaults;
  /** What it was made from, if that was a call of `tolerance` or `play`. */
  readonly question?: Question;
}

/** The faults of one pass of the search. */
export interface Adversary {
  readonly traitors: readonly number[];
  /** Whether the traitors may send any declared value. If false, they are silent. */
  readonly mayLie: boolean;
  /** The most nodes that may crash. If it is positive, `traitors` is empty. */
  readonly crashes: number;
  /** The `crashes` of the last pass, which decide what the system's `faulty` leaves to other nodes. Default: `crashes`. */
  readonly mostCrashes?: number;
  readonly isLossy: boolean;
}

export const TOO_MANY_STATES = 'there are too many states';

/** Even reading a longer list of values would take a while, and no search could try them all. */
const MAX_VALUES = 50_000;

/** Nodes that go through the same rounds in lockstep, on a network that delivers a message within its round or not at all. */
export interface RoundModel {
  readonly system: System;
  /** By node. */
  readonly protocols: readonly RoundProtocol[];
  /** What a node can hear from one sender in each round: null first, and then the declared values. Round 1 is at index 0. */
  readonly alphabets: readonly (readonly Value[])[];
  /** In ms. */
  readonly roundLength: number;
}

/** Whether `inRounds` has made the role of every node. */
export const isInRounds = ({ roles }: System): boolean => roles.every(findRoundProtocol);

/** A budget replaces these faults, in the exact search as in the random one. */
export function omitOwnFaults(system: System): System {
  const { delay, fifo } = system.network;
  return {
    ...system,
    network: createNetwork({ delay, fifo }, system.nodes),
    faults: { ...system.faults, crash: [] },
  };
}

/** Says what a proof does not cover, although its reader may expect it to. */
export function listProvisos({ system, criterion, isLossy }: Question): string[] {
  const omitted = (findOwnFaults(system)?.names ?? []).filter(
    (name) => !isLossy || name === 'duplicates' || name === 'crashes',
  );
  return [
    ...(omitted.length > 0 ? [`The ${formatList(omitted)} that the system declares are left out.`] : []),
    ...(criterion.properties.some(({ excusesSender }) => excusesSender) ? [SENDER_PROVISO] : []),
    ...describeUnjudgedOutcomes([[system, criterion.properties]]),
  ];
}

export const SENDER_PROVISO = 'A sender that crashes need not agree.';

/** Restates the problem of a random search for the exact one. Undefined if that has no such faults, or the roles are not in rounds. */
export function toRoundProblem(problem: Problem): RoundProblem | undefined {
  const { system, rules, timed } = problem;
  const { lose, duplicate, crash, crashing, recover } = rules;
  const traitors = timed?.traitors ?? 0;
  const { certain, possible } = listSuspects(omitOwnFaults(system), crash);
  const suspects = [...certain, ...possible].sort((a, b) => a - b);
  const hasOtherCrashes = crash > 0 && (traitors > 0 || recover > 0 || !deepEqual(crashing, suspects));
  if (
    timed === null ||
    !isInRounds(system) ||
    (lose > 0 && lose < Infinity) ||
    duplicate > 0 ||
    hasOtherCrashes
  )
    return undefined;
  return {
    problem: { ...problem, system: omitOwnFaults(system), timed: { ...timed, traitors: traitors + crash } },
    faults: { conduct: crash > 0 ? 'crashes' : 'lies', isLossy: lose > 0 },
  };
}

/** @throws NoProof if a run could differ from the model */
export function createRoundModel({ system, timed }: Problem): RoundModel {
  const protocols = system.roles.map((role) => findRoundProtocol(role) as RoundProtocol);
  const { network, faults } = system;
  const measureRound = ({ options }: RoundProtocol): number => options.roundLength ?? fitRound(network);
  const [first] = protocols as [RoundProtocol];
  const roundLength = measureRound(first);
  const { timing } = timed as TimedModel;

  const hasFault: Record<FaultOption, boolean> = {
    loss: [network.loss].flat(2).some((loss) => loss > 0),
    delay: longestDelay(network.delay) + LEAST_MARGIN_MS >= roundLength,
    lifetime: network.lifetime < Infinity,
    fifo: false,
    duplication: network.duplication > 0,
    partitions: network.partitions.length > 0,
    crash: faults.crash.length > 0,
    byzantine: Object.keys(faults.byzantine).length > 0,
  };
  if (first.values.some(({ length }) => length > MAX_VALUES)) throw new NoProof(TOO_MANY_STATES);
  if (timing !== 'synchronous') throw new NoProof('the timing is not synchronous');
  if (hasFault.delay) throw new NoProof('a message can take as long as a round');
  if (Object.values(hasFault).includes(true)) throw new NoProof('the system has faults of its own');
  if (protocols.some((one) => measureRound(one) !== roundLength || !deepEqual(one.values, first.values)))
    throw new NoProof('the nodes differ in their rounds or values');
  if ((system.until ?? Infinity) <= first.values.length * roundLength + LEAST_MARGIN_MS)
    throw new NoProof('`until` leaves no time for the last round');
  // A traitor could otherwise use a declared signature that it has never seen.
  if ([...new Set(first.values)].some((list) => holdsSignature(JSON.stringify(list))))
    throw new NoProof('the values hold signatures');
  if (findOuterWrite(system) !== null) throw new NoProof('a handler changes an outer variable');
  return { system, protocols, alphabets: first.values.map((list) => [null, ...list]), roundLength };
}
