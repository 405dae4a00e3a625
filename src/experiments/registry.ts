import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { bracha } from './byzantine/bracha-broadcast.js';
import { majorityVote } from './byzantine/majority-vote.js';
import { oralMessages } from './byzantine/oral-messages.js';
import { phaseKing } from './byzantine/phase-king.js';
import { signedMessages } from './byzantine/signed-messages.js';
import { traitorProbability } from './byzantine/traitor-probability.js';
import { commit } from './commit/atomic-commit.js';
import { benOr } from './consensus/ben-or.js';
import { floodSet } from './consensus/flood-set.js';
import { candidates } from './consensus/naive-protocols.js';
import type { Experiment } from './define-experiment.js';
import { failureDetector } from './failure-detector.js';
import { gossip } from './gossip.js';
import { mutualExclusion } from './mutual-exclusion.js';
import { duel } from './paxos/leader-duel.js';
import { paxos, paxosCrash, paxosRound } from './paxos/paxos.js';
import { referencePaxos } from './paxos/reference-paxos.js';
import { raft } from './raft/raft.js';
import { replicas } from './replicated-service.js';
import { snapshot } from './snapshots/snapshot-experiment.js';
import { twoGenerals, twoGeneralsResend } from './two-generals.js';

/**
 * All experiments, in slide order, followed by those without a slide. The command line and the tests find experiments
 * here.
 *
 * @example
 * experiments.map((one) => one.experiment).slice(0, 1)   // ['snapshot']
 */
// The parameter types differ, so the list erases them. Each experiment validates its own arguments.
export const experiments = [
  snapshot,
  commit,
  replicas,
  candidates,
  twoGenerals,
  twoGeneralsResend,
  paxosRound,
  paxos,
  paxosCrash,
  duel,
  referencePaxos,
  failureDetector,
  floodSet,
  benOr,
  majorityVote,
  oralMessages,
  signedMessages,
  phaseKing,
  bracha,
  traitorProbability,
  mutualExclusion,
  gossip,
  raft,
] as unknown as readonly Experiment[];

/**
 * Looks up an experiment by name.
 *
 * @throws ArgumentError if there is none; the message lists the valid names
 * @example
 * experimentNamed('paxos-round').slide   // 'Paxos Algorithm'
 */
export function experimentNamed(name: string): Experiment {
  const found = experiments.find((one) => one.experiment === name);
  if (found !== undefined) return found;
  const names = experiments.map((one) => one.experiment).join(', ');
  throw new ArgumentError(`There is no experiment ${formatValue(name)}; there are ${names}.`);
}
