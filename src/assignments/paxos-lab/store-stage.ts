/*
 * The graded stages of lab 1. The notebook states every model and limit that these checks rely on.
 *
 * Stages 1 and 4 use timed runs, in which servers crash as the clients make progress (outages.ts). Many Paxos bugs do their
 * damage in one ballot and show it only in a later one, which random runs rarely reach. So stages 2 and 3 add scripted runs
 * (store-checks.ts) and changing majorities (nemesis.ts). Those check only linearizability, under the faults of the stage's
 * model, so no choice of timeouts makes a correct store fail them. The warm-ups find such bugs with late requests
 * (safety-checks.ts) and interrupted ballots (competing-ballots.ts).
 *
 * The schedules are tuned on six stores, so they are likelier to miss a mistake in another design. docs/grading-reference.md
 * lists the known misses.
 */
import type { AnyRole } from '../../model/role.js';
import { writtenAnswer } from '../authoring/assignment.js';
import { checkChangingMajorities } from './changing-majorities.js';
import { checkFailover, checkLoneServers, checkRollingOutages } from './outages.js';
import {
  COMPACTION_ABILITIES,
  defineStage,
  FAILOVER_ABILITIES,
  PARTITION_ABILITIES,
  RECOVERY_ABILITIES,
} from './partial-credit.js';
import {
  checkCompetingServers,
  checkEmptyValues,
  checkOneServerDown,
  checkOwnStore,
  checkRestarts,
} from './store-checks.js';

/** Every stage starts with these, so that a store that depends on one server earns nothing. */
const listBasicChecks = (rounds: number) => ({
  'own protocol': checkOwnStore,
  failover: (answer: AnyRole) => checkFailover(answer, rounds),
  'no majority up': checkLoneServers,
});

export const storeFailover = defineStage({
  name: 'storeFailover',
  points: 3,
  checks: listBasicChecks(8),
  abilities: FAILOVER_ABILITIES,
  hints: [
    'Follow one call through your design: who proposes it, in which slot, who executes it, and who replies? Then let each of those servers crash.',
    'A get can reach a server that has not yet heard of the latest write. What does that server know about its copy?',
    'Two servers may propose different commands for one slot. What happens to the command that loses?',
    'A retried command can be chosen in two slots. How can every server recognize the second one, and what is its client still waiting for?',
  ],
});

export const storePartitions = defineStage({
  name: 'storePartitions',
  points: 6,
  checks: {
    ...listBasicChecks(1),
    'competing servers': (answer) => checkCompetingServers(answer, false),
    'changing majorities': (answer) => checkChangingMajorities(answer, { restarts: false }),
    'one server down': checkOneServerDown,
    'empty values': checkEmptyValues,
  },
  abilities: PARTITION_ABILITIES,
  hints: [
    'If a call is never answered, find the server that could answer it. Which message is it waiting for, and who would send that again?',
    'If two results contradict each other, find the slot on which two servers disagree. Did every reply that was counted belong to that slot and round?',
    'A server may have been cut off without noticing, and may still believe that it leads. What must it do before it answers a call?',
  ],
});

export const storeRecovery = defineStage({
  name: 'storeRecovery',
  points: 4,
  checks: {
    ...listBasicChecks(1),
    'competing servers': (answer) => checkCompetingServers(answer, true),
    'changing majorities': (answer) => checkChangingMajorities(answer, { restarts: true }),
    restarts: checkRestarts,
  },
  abilities: RECOVERY_ABILITIES,
  hints: [
    'Compare the state of a server before its crash and after its restart. What had it told the others that it no longer knows?',
    'Some fields make sense only together. Do the data, the position in the log and the record of executed calls still agree after a restart?',
    'A crash cancels all timers. Does a stored field say that the server is waiting for one?',
  ],
});

export const storeCompaction = defineStage({
  name: 'storeCompaction',
  points: 6,
  checks: {
    ...listBasicChecks(1),
    'changing majorities': (answer) => checkChangingMajorities(answer, { isBrief: true }),
    'rolling outages': checkRollingOutages,
  },
  abilities: COMPACTION_ABILITIES,
  hints: [
    'List every field that grows with the number of calls. For each, ask who might still need its old entries, and what would serve them as well.',
    'An acceptor has discarded a slot, and a server that is behind asks about it. What would that server conclude from an empty report?',
    'A server that installs a snapshot must behave as if it had executed those slots. What if a retried call arrives next, or an older snapshot, or a crash?',
  ],
});

export const storeExperiment = writtenAnswer({
  id: 'store-experiment',
  points: 6,
  rubric:
    "States a hypothesis about a design choice in the student's own store, and the result that would refute it (1). The code compares that store with a control that differs only in this choice (1). A count or a drawn run shows that the situation in question occurred (1). Reports a plot with trials, seed and intervals, quotes values, and says whether both stores stayed linearizable (1). Explains the size of the effect, or its absence, from the protocol's messages or timeouts (1). Repeats the comparison with another workload, network or fault, and limits the conclusion accordingly (1). A refuted hypothesis earns the same points. The notebook's example, alone or beside the unchanged store, earns none.",
});
