/** Answers to today's assignments as a student writes them: into the stub, which keeps its shape and its types. */
import { findCheckCalls } from '../../src/assignments/authoring/notebook-text.js';
import { type Cell, getSource } from '../../src/jupyter/notebook.js';
import { buildCell as buildPaxosCell } from '../assignments/paxos-lab/answers.js';
import { PER_SLOT } from '../assignments/paxos-lab/compacting-designs.js';

/** The text that replaces each `todo()` in turn, or a function that rewrites a stub whose types the student must extend. */
type Filling = string | readonly string[] | ((stub: string) => string);

export const STUDENTS = ['untouched', 'wrong', 'right'] as const;
export type Student = (typeof STUDENTS)[number];

const LARGE_QUORUM = 'Math.max(...echoes) >= n - k ? echoes.indexOf(Math.max(...echoes)) : null';
const TOP_SUPPORT = 'supports.indexOf(Math.max(...supports))';

const writeLies = (bit: number, ...receivers: number[][]): object[] =>
  receivers.map((to, i) => ({ type: ['Initial', 'Echo', 'Ready'][i], bit, to }));

/** Floods the votes, and commits early on hearing a yes from everybody, but not before the given round. */
const writeCommit = (earliest: number): string => `inRounds({
    rounds: crashes + 1,
    values: ['yes', 'no'],
    state: ({ input }) => ({ vote: input }),
    send: (me) => me.vote,
    receive(me, heard, round, node) {
      if (heard.includes('no') || (round === 1 && heard.includes(null))) me.vote = 'no';
      if (round >= ${earliest} && heard.every((vote) => vote === 'yes')) node.decide('commit');
      if (round > crashes) node.decide(me.vote === 'yes' ? 'commit' : 'abort');
    },
  })`;

/** By the name of the check, or the id of a cell that calls none. */
const ANSWERS: Record<string, { readonly right?: Filling; readonly wrong: Filling }> = {
  clusterPlan: { right: ['9', '13', '24'], wrong: ['9', '9', '50'] },
  countMessages: { right: "count + (count === 1 ? ' message' : ' messages')", wrong: "count + ' messages'" },
  liveIds: {
    right: 'cluster.filter((one) => !one.crashed).map((one) => one.id)',
    wrong: 'cluster.map((one) => one.id)',
  },
  addVoter: {
    right: 'poll.voters.includes(voter) ? poll : { ...poll, voters: [...poll.voters, voter] }',
    wrong: 'poll',
  },
  readTimeout: { right: 'settings.network?.timeout ?? 10', wrong: 'settings.network?.timeout || 10' },
  rollCall: {
    right: `if (!me.present.includes(from)) me.present.push(from);
      if (me.present.length === node.nodes - 1) node.decide('complete')`,
    wrong: "node.decide('complete')",
  },
  recordedSnapshot: {
    right: '{ balances: [16, 21, 14], channels: { AB: [], BA: [1], BC: [], CB: [5, 3] } }',
    wrong: '{ balances: [20, 20, 20], channels: { AB: [], BA: [], BC: [], CB: [] } }',
  },
  allRecorded: { right: '(1 - loss) ** (nodes * (nodes - 1))', wrong: '(1 - loss) ** nodes' },
  practiceAsking: {
    right:
      "replies.includes('commit') ? 'commit' : replies.includes('abort') || replies.includes('not voted') ? 'abort' : 'wait'",
    wrong: "'abort'",
  },
  practiceArrivals: {
    right: "['A reads', 'B reads', 'A writes', 'B writes', 'C reads', 'C writes']",
    wrong: "['A reads', 'A writes', 'B reads', 'B writes', 'C reads', 'C writes']",
  },
  historyWitnesses: {
    right: "['adcbe', 'ae', 'de', 'cbade']",
    wrong: "['abcde', 'abcde', 'abcde', 'abcde']",
  },
  practiceHistories: {
    right: "['none', 'dcbae', 'cbeda', 'none']",
    wrong: "['none', 'none', 'none', 'none']",
  },
  breakRelayVote: { right: "['BC1', 'BC2', 'AC2']", wrong: "['BC1']" },
  sparseRelay: {
    right: 'Array.from({ length: losses }, (_, step) => 1 + ((id + step) % (nodes - 1)))',
    wrong: '[(id + 1) % nodes]',
  },
  brokenLink: {
    right: [
      "if (node.id === 0) node.toEveryone({ type: 'Vote', bit: node.input })",
      'node.decide(vote.bit); if (from === 0 && node.id > 0) node.send(3 - node.id, vote)',
    ],
    wrong: ["node.broadcast({ type: 'Vote', bit: node.input })", 'node.decide(node.input)'],
  },
  commitInRounds: { right: writeCommit(2), wrong: writeCommit(1) },
  plan: {
    right: [
      "for (let copy = 0; copy < 6; copy++) node.send(1, { type: 'Note' }); node.decide('attack')",
      "node.decide('attack')",
    ],
    wrong: ["node.send(1, { type: 'Note' }); node.decide('attack')", "node.decide('attack')"],
  },
  indistinguishableRuns: {
    right: "{ first: ['B3'], second: ['B3', 'A2', 'A3'] }",
    wrong: '{ first: [], second: [] }',
  },
  // The theorems leave no right answer that has only the stub's handler.
  survives: { wrong: 'node.decide(node.input ?? 0)' },
  breakTwoReports: {
    right: `[['leader 1', 'A, C, D'], ['leader 2', 'B, C, E']].flatMap(([leader, quorum]) => [
    leader + ' -> ' + quorum + ': Collect', quorum + ' -> ' + leader + ': Last',
    leader + ' -> ' + quorum + ': Begin', quorum + ' -> ' + leader + ': Accept',
  ])`,
    wrong: "['leader 1 -> A, C, E: Collect']",
  },
  practiceProposals: {
    right: "['juice', 'water', 'wait', 'water', 'coffee']",
    wrong: "['tea', 'tea', 'tea', 'tea', 'tea']",
  },
  phaseSuccess: {
    right: `(function collect(others: number, heard: number): number {
    if (2 * heard > nodes) return 1;
    const missed = (loss + (1 - loss) * loss) ** copies;
    return others === 0 ? 0 : missed * collect(others - 1, heard) + (1 - missed) * collect(others - 1, heard + 1);
  })(nodes - 1, 1)`,
    wrong: '1 - loss ** copies',
  },
  resumeRound: {
    right: `machine<{ lasts: number[]; highest: Proposal | null; proposed: string | null }, Message, string>({
  state: () => ({ lasts: [], highest: null, proposed: null }),
  stable: ['proposed'],
  start(me, node) {
    if (me.proposed === null) node.broadcast({ type: 'Collect', round: 3 });
    else node.broadcast({ type: 'Begin', round: 3, value: me.proposed });
  },
  on: {
    Last(me, { accepted }, from, node) {
      if (me.proposed !== null || me.lasts.includes(from)) return;
      me.lasts.push(from);
      if (accepted !== null && accepted.round > (me.highest?.round ?? 0)) me.highest = accepted;
      if (me.lasts.length < 2) return;
      me.proposed = me.highest?.value ?? node.input;
      node.broadcast({ type: 'Begin', round: 3, value: me.proposed });
    },
  },
})`,
    wrong: 'draftLeader',
  },
  decidedValue: {
    right: `accepts.find(({ round }) =>
  new Set(accepts.filter((one) => one.round === round).map((one) => one.acceptor)).size > nodes / 2)?.value ?? null`,
    wrong: 'accepts[0]?.value ?? null',
  },
  breakSingleCounter: {
    right: `[
    'leader 1 -> B, C: Collect', 'B, C -> leader 1: Last', 'leader 1 -> B: Begin',
    'leader 2 -> A, B, C: Collect', 'A, C -> leader 2: Last', 'leader 2 -> A, C: Begin', 'A, C -> leader 2: Accept',
    'leader 3 -> A, B: Collect', 'B, A -> leader 3: Last', 'leader 3 -> A, B: Begin', 'A, B -> leader 3: Accept',
  ]`,
    wrong: "['leader 1 -> B, C: Collect']",
  },
  practiceInvariant: {
    right: 'new Set(nodes.flatMap(({ decisions }) => decisions)).size <= 1',
    wrong: 'true',
  },
  practiceQuorums: { right: 'lasts + accepts > nodes', wrong: 'lasts + accepts >= nodes' },
  practiceNextRound: {
    right: 'node + 1 + nodes * Math.max(0, Math.ceil((newest - node) / nodes))',
    wrong: 'newest + 1',
  },
  practiceDuel: { right: '(1 / faces) ** (rounds - 1)', wrong: '1 / faces' },
  practiceTakeover: { right: "['f', 'd', 'c', 'no-op', 'b', 'z']", wrong: "['z', 'z', 'z', 'z', 'z', 'z']" },
  practiceMessages: { right: '(nodes - 1) * (3 * entries + 2)', wrong: 'nodes * entries' },
  chain: { right: '[1, 5]', wrong: '[3, 3]' },
  practiceValences: {
    right: "['1-valent', '0-valent', 'bivalent', 'bivalent', '1-valent', 'bivalent']",
    wrong: "Array(6).fill('bivalent')",
  },
  roundOutcomes: {
    right: "[proposers > f ? 'decide' : 'toss', ...(proposers > 0 && proposers <= 2 * f ? ['adopt'] : [])]",
    wrong: "['decide']",
  },
  breakEagerKings: {
    right: "{ traitor: 'A', inputs: [1, 1, 0], says: [[1, 1, 0], [1, 0, 0], [0, 0, 0]] }",
    wrong: "{ traitor: 'B', inputs: [0, 0, 1], says: [[1, 1, 0], [0, null, 1]] }",
  },
  broadcastInRounds: {
    right: `inRounds({
    rounds: 3 * traitors + 1,
    values: [0, 1],
    state: ({ input }) => ({ bit: input ?? 0, isSure: false }),
    send: (me, round, node) => (round % 3 !== 1 || node.id === (round - 1) / 3 ? me.bit : null),
    receive(me, heard, round, node) {
      const count = (bit: number) => heard.filter((one) => one === bit).length;
      const winner = count(1) > count(0) ? 1 : 0;
      const hasQuorum = count(winner) >= nodes - traitors;
      if (round % 3 === 2) me.bit = hasQuorum ? winner : null;
      else if (round % 3 === 0) [me.bit, me.isSure] = [winner, hasQuorum];
      else if (!me.isSure) me.bit = heard[(round - 1) / 3] ?? me.bit;
      if (round === 3 * traitors + 1) node.decide(me.bit);
    },
  })`,
    wrong: `inRounds({
    rounds: 1,
    values: [0, 1],
    send: (me, round, node) => (node.id === 0 ? node.input : null),
    receive: (me, heard, round, node) => node.decide(heard[0] ?? 0),
  })`,
  },
  ringAttack: {
    right: "{ traitor: 'C', inputs: [1, 1], first: [0, 1], second: [0, 0] }",
    wrong: "{ traitor: 'A', inputs: [0, 1], first: [1, 1], second: [1, 0] }",
  },
  oralVotes: {
    right: '{ attackVotes: [3, 1, 0, 4, 1], decision: 0 }',
    wrong: '{ attackVotes: [2, 2, 2, 2, 2], decision: 0 }',
  },
  splitSix: {
    right:
      '{ order: 1, lies: [[0, 2, 4], [0, 2, 5], [0, 3, 4], [0, 3, 5], [0, 4], [0, 4, 5]].map((path) => ({ path, to: 1 })) }',
    wrong: '{ order: 0, lies: [{ path: [0], to: 3 }] }',
  },
  slowChains: {
    right: [
      'orderDelay + traitors * relayDelay',
      '1 + Math.max(0, Math.ceil((round - orderDelay) / relayDelay))',
    ],
    wrong: ['traitors + 1', 'round'],
  },
  splitEarlyStopping: {
    right: JSON.stringify([
      ...[1, 2, 3].map((to) => ({ round: 1, to, bit: 1, signers: [0] })),
      { round: 2, to: 1, bit: 0, signers: [0, 4] },
    ]),
    wrong: '[{ round: 2, to: 3, bit: 1, signers: [0, 4] }]',
  },
  quorumSize: {
    right: 'nodes > 3 * traitors + 2 * crashes ? Math.floor((nodes + traitors) / 2) + 1 : null',
    wrong: 'Math.floor(nodes / 2) + 1',
  },
  breakThresholds: {
    right: JSON.stringify({
      five: [...writeLies(0, [1, 2], [1, 2], [1, 2]), ...writeLies(1, [3, 4], [3, 4], [3, 4])],
      six: writeLies(1, [1, 2, 3, 4], [1, 2], [1]),
    }),
    wrong: '{ five: [], six: [] }',
  },
  isJustified: {
    right: `[proposal.reports.filter(({ round }) => round === proposal.round)].every((current) => {
    const [newest] = current.flatMap(({ lock }) => lock ?? []).sort((a, b) => b.round - a.round);
    return new Set(current.map(({ from }) => from)).size > 2 * traitors && (newest ?? proposal).bit === proposal.bit;
  })`,
    wrong: 'proposal.reports.length > 2 * traitors',
  },
  'my-store': {
    right: () => buildPaxosCell('per-slot-store', PER_SLOT),
    wrong: ['({})', "node.send(from, { type: 'Reply', seq: command.seq, result: '' })"],
  },
  splitVote: {
    right: `const loyal = [...Array(node.nodes).keys()].filter((id) => !node.input.includes(id));
    for (const to of loyal.slice(loyal.length / 2)) node.send(to, { type: 'Vote', bit: 1 })`,
    wrong: "node.broadcast({ type: 'Vote', bit: 1 })",
  },
  gradecast: {
    right: [
      LARGE_QUORUM,
      `{ value: ${TOP_SUPPORT}, grade: Math.max(...supports) >= n - k ? 2 : Math.max(...supports) > k ? 1 : 0 }`,
    ],
    wrong: [LARGE_QUORUM, `{ value: ${TOP_SUPPORT}, grade: 2 }`],
  },
  multivaluedAgreement: {
    right: [LARGE_QUORUM, 'Math.max(...supports) >= n - k ? 1 : 0', TOP_SUPPORT],
    wrong: [LARGE_QUORUM, '1', TOP_SUPPORT],
  },
  fastPath: {
    right:
      '{ value: votes.indexOf(Math.max(...votes)), isDecided: votes.filter((one) => Math.max(...votes) - one <= 4 * k).length === 1 }',
    wrong: '{ value: votes.indexOf(Math.max(...votes)), isDecided: true }',
  },
};

export const WRITTEN_ANSWER = 'Any two of my quorums intersect.';

/** Returns a cell as the student hands it in. The labs' warm-ups, which the grader skips, stay unanswered. */
export function answerCell(cell: Cell, student: Student): Cell {
  const stub = getSource(cell);
  if (student === 'untouched') return cell;
  if (cell.cell_type !== 'code')
    return { ...cell, source: stub.replace('*Write your answer here.*', WRITTEN_ANSWER) };
  const filling = ANSWERS[findCheckCalls(stub)[0]?.name ?? cell.id ?? '']?.[student];
  if (filling === undefined) return cell;
  if (typeof filling === 'function') return { ...cell, source: filling(stub) };
  const texts = [filling].flat();
  return { ...cell, source: stub.replace(/(?<!\/\/.*)\btodo\(\)/g, () => texts.shift()!) };
}
