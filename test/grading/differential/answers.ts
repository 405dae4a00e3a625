import { right } from '../correct-answers.js';

/** The first cell of every generated notebook. */
export const HEADER = `import { Accept, always, broadcast, cancelTimer, check, decide, Last, lying } from 'quorumlab';
import { inRounds, machine, role, send, setTimer, traitorProbability } from 'quorumlab';
import type { AnyRole, Bit, End, Self } from 'quorumlab';`;

/** The answers that the hints lead to, where those in `right` take another way. */
const hinted: { readonly [check: string]: string } = {
  allRecorded: `check.allRecorded((nodes: number, loss: number) =>
    Array.from({ length: nodes * (nodes - 1) }, () => 1 - loss).reduce((a, b) => a * b, 1));`,
  oneValue: `check.oneValue(always('one value', ({ nodes }: End) =>
    new Set(nodes.map(({ decided }) => decided).filter((one) => one !== undefined)).size <= 1));`,
  steadyMessages:
    'check.steadyMessages((nodes: number, entries: number) => (5 + 3 * (entries - 1)) * (nodes - 1));',
};

/** For each check, a replacement that makes its answer in `right` wrong. */
const mistakes: { readonly [check: string]: readonly [from: string, to: string] } = {
  clusterPlan: ['13', '12'],
  oralTrace: ['results: [', 'results: [0, '],
  resumeRound: ["stable: ['proposed'],", ''],
  breakEagerKings: ['[1, 0, 0]', '[0, 0, 0]'],
  broadcastInRounds: ['else if (!me.isSure)', 'else'],
  commitInRounds: ['round === 2 &&', 'round === 1 &&'],
  slowChains: ['Math.ceil', 'Math.floor'],
  oralVotes: ['[3, 1', '[2, 1'],
  historyWitnesses: ["'ae'", "'ce'"],
  phaseSuccess: ['heard > nodes', 'heard >= nodes'],
  splitSix: ['order: 1', 'order: 0'],
  ringAttack: ['second: [0, 0]', 'second: [1, 1]'],
  breakEarlyStopping: ['[0, 4]', '[4, 0]'],
  quorumSize: ['nodes + traitors', 'nodes'],
  isJustified: ['b.round - a.round', 'a.round - b.round'],
  countMessages: ['=== 1', '<= 1'],
  liveIds: ['!one.crashed', 'one.crashed'],
  addVoter: ['includes(voter)', 'includes(-1)'],
  readTimeout: ['??', '||'],
  rollCall: ['nodes - 1', 'nodes'],
  allRecorded: ['(nodes - 1)', 'nodes'],
  recordedSnapshot: ['[5, 3]', '[5]'],
  afterAsking: [": 'wait'", ": 'abort'"],
  arrivalOrder: ["'B reads', 'A writes'", "'A writes', 'B reads'"],
  linearizations: ["'dcbae'", "'none'"],
  candidate: [", setTimer('again', 3)", ''],
  plan: ['send(1, go), send(1, go), send(1, go),', ''],
  mustPropose: ["'wait'", "'cocoa'"],
  breakTwoReports: ['B, C, E', 'A, C, E'],
  breakSingleCounter: ['B, A -> leader 3', 'A, B -> leader 3'],
  oneValue: ['<= 1', '<= 2'],
  decidedValue: ['> nodes / 2', '>= nodes / 2'],
  safeQuorums: ['> nodes', '>= nodes'],
  stillDuelling: ['(rounds - 1)', 'rounds'],
  nextRound: ['<= newest', '< newest'],
  steadyMessages: ['+ 2', '+ 3'],
  takeOver: ["'f'", "'e'"],
  valencesOf: ["'0-valent'", "'bivalent'"],
  roundOutcomes: ['proposers > f', 'proposers >= f'],
  chain: ['[1, 5]', '[3, 3]'],
};

export interface Answer {
  readonly check: string;
  /** Expressions for a right answer and a wrong one. */
  readonly right: string;
  readonly wrong: string;
}

/** Turns a cell that ends in `check.NAME(answer);` into an expression for the answer. */
function toExpression(cell: string): string {
  const [, statements, answer] = /^([\s\S]*)\bcheck\.\w+\(([\s\S]*?)(?:, judged)?\);$/.exec(cell) as string[];
  return `((): any => { ${statements?.replace(/^import .*/gm, '')} return ${answer}; })()`;
}

export const ANSWERS: readonly Answer[] = [...Object.entries(hinted), ...Object.entries(right)].map(
  ([check, cell]) => {
    const [from, to] = mistakes[check] ?? [];
    const wrong = (right[check] as string).replace(from as string, to as string);
    return { check, right: toExpression(cell), wrong: toExpression(wrong) };
  },
);
