import { COMMANDER_FIRST } from '../assignments/byzantine-failures/broadcast-designs.ts';
import { STORED_PROPOSAL } from '../assignments/paxos-algorithm/resuming-leaders.ts';
import { SPREAD_READY } from '../assignments/three-phase-commit/commit-designs.ts';

/** A right answer to each assignment with points and a check, as a student could write it in the cell. */
export const right: { readonly [check: string]: string } = {
  clusterPlan: 'check.clusterPlan(() => ({ forCrashes: 9, forTraitors: 13, percent: 24 }));',
  countMessages: "check.countMessages((count: number) => count + (count === 1 ? ' message' : ' messages'));",
  liveIds: 'check.liveIds((servers: any[]) => servers.filter((one) => !one.crashed).map((one) => one.id));',
  addVoter: `check.addVoter((poll: any, voter: number) =>
  poll.voters.includes(voter) ? poll : { ...poll, voters: [...poll.voters, voter] });`,
  readTimeout: 'check.readTimeout((settings: any) => settings.network?.timeout ?? 10);',
  rollCall: `const caller = role<any, any>({
  start: () => [{ present: [] }, broadcast({ type: 'Call' })],
  on: {
    Here: (me, _, from, { nodes }) => {
      const present = [...new Set([...me.present, from])];
      return present.length === nodes - 1 ? [{ present }, decide('complete')] : { present };
    },
  },
});
check.rollCall(caller);`,
  allRecorded: 'check.allRecorded((nodes: number, loss: number) => (1 - loss) ** (nodes * (nodes - 1)));',
  recordedSnapshot:
    'check.recordedSnapshot(() => ({ balances: [16, 21, 14], channels: { AB: [], BA: [1], BC: [], CB: [5, 3] } }));',
  afterAsking: `check.afterAsking((replies: string[]) =>
  replies.includes('commit') ? 'commit' : replies.includes('abort') || replies.includes('not voted') ? 'abort' : 'wait');`,
  arrivalOrder:
    "check.arrivalOrder(() => ['A reads', 'B reads', 'A writes', 'B writes', 'C reads', 'C writes']);",
  linearizations: "check.linearizations(() => ['none', 'dcbae', 'cbeda', 'none']);",
  candidate: `const told = (bit: Bit) => ({ type: 'Told', bit });
const mine = role<any, any, Bit>({
  start: ({ id, input }) =>
    id === 0
      ? [{ bit: input, silent: [1, 2] }, decide(input), broadcast(told(input)), setTimer('again', 3)]
      : { bit: 0, silent: [] },
  on: {
    Told: (me, { bit }, from) => [me, decide(bit), send(from, { type: 'Heard' })],
    Heard: (me, _, from) => {
      const silent = me.silent.filter((node: number) => node !== from);
      return silent.length > 0 ? { ...me, silent } : [{ ...me, silent }, cancelTimer('again')];
    },
  },
  timer: { again: (me) => [me, ...me.silent.map((node: number) => send(node, told(me.bit)))] },
});
check.candidate(mine, judged);`,
  breakRelayVote: "check.breakRelayVote(() => ['BC1', 'BC2', 'AC2']);",
  indistinguishableRuns:
    "check.indistinguishableRuns(() => ({ first: ['B3'], second: ['B3', 'A2', 'A3'] }));",
  plan: `const go = { type: 'Go' };
const myPlan = {
  A: role<any, any>({
    start: () => [{}, send(1, go), send(1, go), send(1, go), decide('attack'), setTimer('again', 3)],
    on: { Heard: (me) => [me, cancelTimer('again')] },
    timer: { again: (me) => [me, send(1, go), send(1, go)] },
  }),
  B: role<any, any>({
    start: () => ({ heard: false }),
    on: { Go: (me, _, from) => [{ heard: true }, ...(me.heard ? [] : [send(from, { type: 'Heard' })]), decide('attack')] },
  }),
};
check.plan(myPlan);`,
  mustPropose: "check.mustPropose(() => ['juice', 'water', 'wait', 'water', 'coffee']);",
  breakTwoReports: `const round = (leader: string, quorum: string) => [
  leader + ' -> ' + quorum + ': Collect',
  quorum + ' -> ' + leader + ': Last',
  leader + ' -> ' + quorum + ': Begin',
  quorum + ' -> ' + leader + ': Accept',
];
check.breakTwoReports(() => [...round('leader 1', 'A, C, D'), ...round('leader 2', 'B, C, E')]);`,
  oneValue: `import { always, check, todo } from 'quorumlab';
const oneValue = always('one value', ({ nodes }: End): boolean =>
  new Set(nodes.flatMap(({ decisions }) => decisions)).size <= 1);
check.oneValue(oneValue);`,
  decidedValue: `type Heard = { acceptor: string; round: number; value: string };
const decidedValue = (accepts: readonly Heard[], nodes: number): string | null => {
  const acceptorsIn = (round: number) =>
    new Set(accepts.filter((one) => one.round === round).map(({ acceptor }) => acceptor));
  return accepts.find(({ round }) => acceptorsIn(round).size > nodes / 2)?.value ?? null;
};
check.decidedValue(decidedValue);`,
  breakSingleCounter: `check.breakSingleCounter(() => [
  'leader 1 -> B, C: Collect', 'B, C -> leader 1: Last', 'leader 1 -> B: Begin',
  'leader 2 -> A, B, C: Collect', 'A, C -> leader 2: Last', 'leader 2 -> A, C: Begin', 'A, C -> leader 2: Accept',
  'leader 3 -> A, B: Collect', 'B, A -> leader 3: Last', 'leader 3 -> A, B: Begin', 'A, B -> leader 3: Accept',
]);`,
  safeQuorums:
    'check.safeQuorums((lasts: number, accepts: number, nodes: number) => lasts + accepts > nodes);',
  stillDuelling: 'check.stillDuelling((faces: number, rounds: number) => (1 / faces) ** (rounds - 1));',
  nextRound: `const nextRound = (node: number, nodes: number, newest: number): number => {
  let round = node + 1;
  while (round <= newest) round += nodes;
  return round;
};
check.nextRound(nextRound);`,
  steadyMessages:
    'check.steadyMessages((nodes: number, entries: number) => (nodes - 1) * (3 * entries + 2));',
  takeOver: "check.takeOver(() => ['f', 'd', 'c', 'no-op', 'b', 'z']);",
  valencesOf:
    "check.valencesOf(() => ['1-valent', '0-valent', 'bivalent', 'bivalent', '1-valent', 'bivalent']);",
  roundOutcomes: `check.roundOutcomes((nodes: number, f: number, proposers: number) => {
  const outcomes = [proposers > f ? 'decide' : 'toss'];
  if (proposers > 0 && proposers <= 2 * f) outcomes.push('adopt');
  return outcomes;
});`,
  chain: 'check.chain(() => [1, 5]);',
  oralTrace: 'check.oralTrace(() => ({ results: [0, 1, 0, 0, 0], decision: 0 }));',
  splitSix: `const paths = [[0, 2, 4], [0, 2, 5], [0, 3, 4], [0, 3, 5], [0, 4], [0, 4, 5]];
check.splitSix(() => ({ order: 1, lies: paths.map((path) => ({ path, to: 1 })) }));`,
  ringAttack: "check.ringAttack(() => ({ traitor: 'C', inputs: [1, 1], first: [0, 1], second: [0, 0] }));",
  breakEarlyStopping: 'check.breakEarlyStopping(() => [{ round: 2, to: 3, bit: 1, signers: [0, 4] }]);',
  quorumSize: `const quorumSize = (nodes: number, traitors: number, crashes: number) => {
  const size = Math.floor((nodes + traitors) / 2) + 1;
  return size <= nodes - traitors - crashes ? size : null;
};
check.quorumSize(quorumSize);`,
  historyWitnesses: "check.historyWitnesses(() => ['adcbe', 'ae', 'de', 'cbade']);",
  phaseSuccess: `check.phaseSuccess((nodes: number, copies: number, loss: number): number => {
  const missed = (loss + (1 - loss) * loss) ** copies;
  let chances = [0, 1];
  for (let other = 1; other < nodes; other++)
    chances = [...chances, 0].map((same, heard, all) => same * missed + (all[heard - 1] ?? 0) * (1 - missed));
  return chances.filter((_, heard) => 2 * heard > nodes).reduce((sum, one) => sum + one, 0);
});`,
  resumeRound: `${STORED_PROPOSAL.replace('machine(', 'machine<any, any>(')}\ncheck.resumeRound(() => leader);`,
  breakEagerKings:
    "check.breakEagerKings(() => ({ traitor: 'A', inputs: [1, 1, 0], says: [[1, 1, 0], [1, 0, 0], [0, 0, 0]] }));",
  broadcastInRounds: `import { inRounds } from 'quorumlab';\n${COMMANDER_FIRST}\ncheck.broadcastInRounds((size) => inRounds(define(size)));`,
  commitInRounds: `import { inRounds } from 'quorumlab';\n${SPREAD_READY}\ncheck.commitInRounds((nodes, crashes) => inRounds(define(nodes, crashes)));`,
  slowChains: `check.slowChains({
  rounds: (traitors: number, order: number, relay: number) => order + traitors * relay,
  signatures: (round: number, order: number, relay: number) => 1 + Math.max(0, Math.ceil((round - order) / relay)),
});`,
  oralVotes: 'check.oralVotes(() => ({ attackVotes: [3, 1, 0, 4, 1], decision: 0 }));',
  isJustified: `const isJustified = (proposal: any, traitors: number): boolean => {
  const current: any[] = proposal.reports.filter((report: any) => report.round === proposal.round);
  if (new Set(current.map((report) => report.from)).size <= 2 * traitors) return false;
  const locks = current.map((report) => report.lock).filter((lock) => lock !== null);
  locks.sort((a, b) => b.round - a.round);
  return locks.length === 0 || locks[0].bit === proposal.bit;
};
check.isJustified(isJustified);`,
};
