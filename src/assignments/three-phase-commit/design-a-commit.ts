import { always, consistency, decisionsIn, termination } from '../../engines/properties/properties.js';
import { run as simulate } from '../../engines/simulate/run.js';
import { poseRoundProblem, tolerance } from '../../engines/tolerance/tolerance.js';
import type { ToleranceRow } from '../../engines/tolerance/tolerance-rows.js';
import { findRoundProtocol, type RoundState } from '../../model/in-rounds.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { isSystem, type System, system } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, requireFunction } from '../shared/feedback.js';
import { attackFurtherSizes, type FurtherSize } from '../shared/further-sizes.js';

interface Size {
  readonly nodes: number;
  readonly crashes: number;
}

/** No constant number of rounds, and none that depends only on n, fits both five nodes with one crash and five with three. */
const ONE_CRASH = [
  { nodes: 3, crashes: 1 },
  { nodes: 5, crashes: 1 },
];
const MORE_CRASHES = [
  { nodes: 3, crashes: 2 },
  { nodes: 4, crashes: 2 },
  { nodes: 4, crashes: 3 },
  { nodes: 5, crashes: 3 },
];
/** These earn no points. A majority and two further nodes can crash among seven, and more than two thirds and two further among ten. */
const FURTHER_SIZES = [
  { nodes: 7, crashes: 6 },
  { nodes: 10, crashes: 9 },
  { nodes: 3, crashes: 0 },
];

const REQUIREMENTS = [
  always('commit or abort', (end) => decisionsIn(end).every((one) => one === 'commit' || one === 'abort')),
  consistency,
  always('veto', (end, { inputs }) => !(inputs.includes('no') && decisionsIn(end).includes('commit'))),
  always('no needless abort', (end, { inputs }) => {
    const mayAbort = inputs.includes('no') || end.nodes.some(({ crashed }) => crashed);
    return mayAbort || !decisionsIn(end).includes('abort');
  }),
  termination,
];

const QUESTION = { strategy: 'crash', properties: REQUIREMENTS, values: ['yes', 'no'] } as const;

const VIOLATIONS: { readonly [property: string]: string } = {
  'commit or abort': "a node decides something other than 'commit' or 'abort'",
  consistency: 'two nodes decide differently, or one changes its decision',
  veto: 'a node commits although one has voted no',
  'no needless abort': 'a node aborts although all have voted yes and none has crashed',
  termination: 'a node neither crashes nor decides',
};

const describeSize = ({ nodes, crashes }: Size): string => `n = ${nodes} and f = ${crashes}`;

/** Builds the system in which all vote yes. */
function createBanks(answer: unknown, { nodes, crashes }: Size): { banks: System; rounds: number } {
  requireFunction(answer, 'myBank(nodes, crashes)');
  const result = (answer as (nodes: number, crashes: number) => unknown)(nodes, crashes);
  if (isSystem(result))
    throw new AnswerError('myBank must return the role, not a system. The check builds the system.');
  const role = checkRole('The result of myBank', result);
  const protocol = findRoundProtocol(role);
  if (protocol === undefined)
    throw new AnswerError(
      'The check can prove only a role that inRounds() has made. Return inRounds({ … }).',
    );
  const banks = system({ name: 'your protocol', nodes, role, inputs: Array(nodes).fill('yes') });
  return { banks, rounds: protocol.options.rounds };
}

function searchCrashes(banks: System, { nodes, crashes }: Size): ToleranceRow {
  // A handler that fails without any crash is reported at once, with its own error.
  for (const vote of ['yes', 'no']) simulate(system({ ...banks, inputs: banks.inputs.with(0, vote) }));
  const [row] = tolerance(() => banks, { nodes: [nodes], traitors: [crashes] }, { ...QUESTION, workers: 1 });
  return row as ToleranceRow;
}

function proveSizes(answer: unknown, sizes: readonly Size[]): Finding {
  for (const size of sizes) {
    const { banks, rounds } = createBanks(answer, size);
    const { proved, property, run, whyNoProof, warning } = searchCrashes(banks, size);
    const opening = `With ${describeSize(size)}`;
    if (property !== null) {
      const message = `${opening}, ${VIOLATIONS[property] ?? `a run violates '${property}'`}.`;
      return { verdict: 'wrong', message, property, run };
    }
    const allowed = size.crashes + 2;
    if (rounds > allowed) {
      const message = `${opening}, your protocol takes ${rounds} rounds, but at most ${allowed} are allowed.`;
      return { verdict: 'wrong', message };
    }
    if (!proved) {
      const reason = whyNoProof ? `, because ${whyNoProof}.` : `. ${warning}`;
      const message = `${opening}, there is no proof${reason}`;
      return { verdict: 'not checked', message };
    }
  }
  const proofs = formatList(sizes.map((size) => `for ${describeSize(size)}`));
  return { verdict: 'right', message: `Proved ${proofs}, by trying all votes and every crash.` };
}

function checkQuickCommit(answer: unknown): Finding {
  for (const size of [...ONE_CRASH, ...MORE_CRASHES]) {
    const run = simulate(createBanks(answer, size).banks);
    const quick = run.events.filter(
      ({ before, decided }) =>
        decided === 'commit' && ((before as RoundState | null)?.currentRound ?? 0) <= 2,
    );
    if (new Set(quick.map(({ node }) => node)).size === size.nodes) continue;
    const message = `With ${describeSize(size)}, all vote yes and nobody crashes, but a node has not committed by the end of round 2. The last point needs that.`;
    return { verdict: 'wrong', message, run };
  }
  return {
    verdict: 'right',
    message: 'If all vote yes and nobody crashes, all commit within two rounds at these sizes.',
  };
}

/** The nodes crash from the first to the last, or the other way round, as leaders take turns in most designs. */
function planAttacks(answer: unknown, size: Size): FurtherSize {
  const ids = listNodes(size.nodes);
  const allYes = ids.map(() => 'yes');
  const plans = [
    { inputs: allYes, faulty: ids.slice(0, size.crashes) },
    { inputs: allYes.with(-1, 'no'), faulty: [] },
  ];
  // The largest size is slow, and is there for thresholds, to which the order does not matter.
  if (size.nodes < 10) plans.push({ inputs: allYes, faulty: ids.toReversed().slice(0, size.crashes) });
  const pose = () => poseRoundProblem('The check', createBanks(answer, size).banks, size.crashes, QUESTION);
  return { description: describeSize(size), pose, plans };
}

/** A protocol that solves non-blocking atomic commit in f + 2 rounds. */
export const commitInRounds = assignment<(nodes: number, crashes: number) => AnyRole>({
  name: 'commitInRounds',
  points: 4,
  checks: {
    'one crash': { points: 1, run: (answer) => proveSizes(answer, ONE_CRASH) },
    'more crashes': { points: 2, run: (answer) => proveSizes(answer, MORE_CRASHES) },
    'quick commit': (answer) => ({
      ...checkQuickCommit(answer),
      ...attackFurtherSizes(
        FURTHER_SIZES.map((size) => planAttacks(answer, size)),
        VIOLATIONS,
      ),
    }),
  },
});
