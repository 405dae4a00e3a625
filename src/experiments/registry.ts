import { formatValue } from '../model/check.js';
import { ArgumentError } from '../model/errors.js';
import { benOr } from './ben-or.js';
import { bracha } from './bracha.js';
import { candidates } from './candidates.js';
import { commit } from './commit.js';
import { duel } from './duel.js';
import type { Experiment } from './experiment.js';
import { failureDetector } from './failure-detector.js';
import { floodSet } from './floodset.js';
import { gossip } from './gossip.js';
import { majorityVote } from './majority-vote.js';
import { mutualExclusion } from './mutual-exclusion.js';
import { oralMessages } from './oral-messages.js';
import { paxos, paxosCrash, paxosRound } from './paxos.js';
import { phaseKing } from './phase-king.js';
import { raft } from './raft.js';
import { referencePaxos } from './reference-paxos.js';
import { replicas } from './replicas.js';
import { signedMessages } from './signed-messages.js';
import { snapshot } from './snapshot.js';
import { traitorProbability } from './traitor-probability.js';
import { twoGenerals, twoGeneralsResend } from './two-generals.js';

/**
 * All experiments, in the order of their slides, and then those that are on none. A new one is added here, and everything else finds it.
 *
 * @example
 * experiments.map((one) => one.experiment).slice(0, 1)   // ['snapshot']
 */
// Each takes parameters of its own; as one of many it takes any, and checks them when it is called.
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
 * The experiment of that name.
 *
 * @throws ArgumentError listing the names there are
 * @example
 * experimentNamed('paxos-round').slide   // 'Paxos Algorithm'
 */
export function experimentNamed(name: string): Experiment {
  const found = experiments.find((one) => one.experiment === name);
  if (found !== undefined) return found;
  const names = experiments.map((one) => one.experiment).join(', ');
  throw new ArgumentError(`There is no experiment ${formatValue(name)}; there are ${names}.`);
}
