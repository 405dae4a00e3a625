/* The rule by which each built-in protocol decides. A diagram's caption gives it, so that its reader can see why a run ends as it does. */

import { experimentCalls, originalRoles } from '../engines/built-ins/specification.js';
import type { Run } from '../engines/simulate/run.js';
import type { System } from '../model/system.js';
import { snapshotRoles } from '../protocols/snapshots/chandy-lamport.js';
import { generalsRoles } from './byzantine/oral-messages.js';
import { lookUp } from './wording.js';

const PAXOS =
  'In Paxos, a leader proposes after Last from a majority, adopting the latest accepted value that it hears of, and decides after Accept from a majority. A node that has answered a Collect refuses all lower rounds.';

const SNAPSHOT =
  'In the Chandy–Lamport algorithm, a node records its state and sends markers when it starts the snapshot or gets its first marker. It then records what arrives on each channel before that channel’s marker.';

/** By experiment, or by the value of its parameter `protocol`. */
const RULES: { readonly [experiment: string]: string } = {
  'ben-or':
    'Ben-Or’s protocol is built for f crashes, fewer than half of the nodes. A node waits for all but f nodes. It proposes a bit that a majority has reported, decides one that more than f nodes have proposed, and tosses a coin if it hears none proposed.',
  bracha:
    'In Bracha’s broadcast, built for k traitors among n nodes, a node sends Ready after Echo from more than (n + k)/2 nodes or Ready from k + 1, and decides after Ready from 2k + 1.',
  duel: `${PAXOS} A leader that is overtaken starts a higher round. It gives up after one round more than is counted, which lets its rival finish.`,
  floodset: 'In FloodSet, a node decides the smallest value that it knows after the last round.',
  paxos: PAXOS,
  'paxos-crash': PAXOS,
  'paxos-round': PAXOS,
  'phase-king':
    'In the one-vote phase king, with n nodes and a depth of k, a node keeps a bit that has more than n/2 + k votes, and otherwise takes the king’s. A missing message counts as 0.',
  raft: 'In Raft, a node that hears from no leader until its random timeout starts a new term, and votes for itself. Each node has one vote per term, and a majority makes a leader.',
  'reference-paxos': PAXOS,
  'signed-messages':
    'In signed messages, 1 means attack and 0 retreat. A lieutenant obeys its only properly signed order, and retreats if it has none or two.',
  snapshot: SNAPSHOT,
  'two-phase':
    'A participant that has voted yes can neither commit nor abort alone, because the coordinator may have decided either.',
  'two-generals': 'A general attacks once every message that the plan addresses to him has arrived.',
};

/** By depth. The last also holds for greater ones. */
const ORAL_RULES = [
  'A lieutenant obeys the order that it gets, and retreats if it gets none.',
  'A lieutenant obeys the majority of its order and the relayed ones. It cannot tell who has lied, so it retreats in a tie; silence counts as 0.',
  'Each lieutenant relays its order by the same protocol at the next lower depth, and obeys the majority of the results. Silence and a tie count as 0.',
];

function describeOralMessages({ parameters, outcomes, finished, stoppedAt, seed }: Run): string[] {
  // A search names the property that its run violates.
  const isJudged = finished && stoppedAt === undefined && seed !== 'explore';
  return [
    ...(isJudged && outcomes.ic1 === false
      ? ['The run violates IC1: the loyal lieutenants must agree.']
      : []),
    ...(isJudged && outcomes.ic2 === false
      ? ['The run violates IC2: a loyal commander must be obeyed.']
      : []),
    'In oral messages, 1 means attack and 0 retreat.',
    ORAL_RULES[Math.min(Number(parameters.depth), ORAL_RULES.length - 1)] as string,
  ];
}

const findRoles = (system: System | undefined): System['roles'] =>
  system === undefined ? [] : (originalRoles.get(system.roles) ?? system.roles);

/** Whether a system is a built-in experiment with its own roles. */
export const isBuiltIn = (system: System | undefined): boolean => experimentCalls.has(findRoles(system));

/** Whether a run is one of `oralMessages` or of `generals`, with their own loyal roles. */
export const isOralMessages = ({ system }: Run, loyal: System | undefined): boolean =>
  generalsRoles.has(findRoles(loyal)) || (system === 'oral-messages' && isBuiltIn(loyal));

/** Returns sentences for the run of a built-in experiment. A mutant breaks its protocol's rule, and so may a role that the user has replaced. */
export function describeRule(run: Run, loyal: System | undefined, showsSnapshot: boolean): string[] {
  const { system, parameters } = run;
  if (isOralMessages(run, loyal)) return describeOralMessages(run);
  if (showsSnapshot && loyal?.roles.every((role) => snapshotRoles.has(role))) return [SNAPSHOT];
  if (!isBuiltIn(loyal) || (parameters.mutant ?? 'none') !== 'none') return [];
  const rule = lookUp(RULES, String(parameters.protocol ?? system));
  return rule === undefined ? [] : [rule];
}
