import type { AnyRole } from 'quorumlab';
import { buildCell, PAXOS_SOLUTIONS, STORE_SOLUTIONS } from '../../paxos-lab/answers.ts';
import { COMPACTING_DESIGNS } from '../../paxos-lab/compacting-designs.ts';
import { DESIGNS, type Design } from '../../paxos-lab/leader-mistakes.ts';
import {
  requireCompetingLeaders,
  requireOneLeader,
  requireTermination,
} from '../../paxos-lab/oracle/consensus.ts';
import { requireCompaction, requireFailover, requireStore } from '../../paxos-lab/oracle/store.ts';
import { TIMER_DESIGNS } from '../../paxos-lab/timer-designs.ts';
import type { Subject } from '../subject.ts';

const judgeBy =
  (...requirements: ((role: AnyRole) => void)[]) =>
  (role: AnyRole): true => {
    for (const requirement of requirements) requirement(role);
    return true;
  };

const consensus = {
  argument: 'myPaxos',
  designs: Object.fromEntries([
    ...PAXOS_SOLUTIONS.map((name) => [name, buildCell(name)]),
    ...Object.entries(TIMER_DESIGNS)
      .filter(([, edits]) => edits.length > 0)
      .map(([name, edits]) => [name, buildCell('timer-paxos', edits)]),
  ]),
  sampledDesigns: ['timer-paxos'],
};

const buildCells = (designs: readonly Design[]): Record<string, string> =>
  Object.fromEntries(designs.map(({ name, solution, edits }) => [name, buildCell(solution, edits)]));

const store = {
  argument: 'myStore',
  designs: {
    ...Object.fromEntries(STORE_SOLUTIONS.map((name) => [name, buildCell(name)])),
    ...buildCells([...DESIGNS, ...COMPACTING_DESIGNS]),
  },
  sampledDesigns: ['Paxos per slot with snapshots'],
};

/** Where a right answer takes too long for the tests, only the benchmark audits the check. */
export const subjects: Subject[] = [
  { ...consensus, id: 'warmUpBasic', oracle: judgeBy(requireOneLeader), sample: 6 },
  {
    ...consensus,
    id: 'warmUpSafety',
    oracle: judgeBy(requireOneLeader, (role) => requireCompetingLeaders(role, false)),
    sample: 0,
  },
  {
    ...consensus,
    id: 'warmUpRecovery',
    oracle: judgeBy(requireOneLeader, (role) => requireCompetingLeaders(role, true)),
    sample: 1,
  },
  { ...consensus, id: 'warmUpLiveness', oracle: judgeBy(requireOneLeader, requireTermination), sample: 2 },
  { ...store, id: 'storeFailover', oracle: judgeBy(requireFailover), sample: 4 },
  {
    ...store,
    id: 'storePartitions',
    oracle: judgeBy(requireFailover, (role) => requireStore(role, false)),
    sample: 0,
    known: {
      'elected-leader-store 77:10 term < me.term || me.votedFor !== null → ((term < me.term) && (me.votedFor !== null))':
        "A server votes twice in a term. The check has a counterexample, which the oracle's random runs miss.",
    },
  },
  {
    ...store,
    id: 'storeRecovery',
    oracle: judgeBy(requireFailover, (role) => requireStore(role, true)),
    sample: 0,
  },
  {
    ...store,
    id: 'storeCompaction',
    designs: buildCells(COMPACTING_DESIGNS),
    oracle: judgeBy(requireFailover, requireCompaction, (role) => requireStore(role, true)),
    sample: 0,
    known: {
      'A leader that ships its state 77:10 term < me.term || me.votedFor !== null → (term < me.term)':
        "A server votes twice in a term. The check has a counterexample, which the oracle's random runs miss.",
    },
  },
];
