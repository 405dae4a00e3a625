import { consistency, termination, unanimity } from '../../engines/properties/properties.js';
import { run as simulate } from '../../engines/simulate/run.js';
import { poseRoundProblem, tolerance } from '../../engines/tolerance/tolerance.js';
import type { ProtocolSize, ToleranceRow } from '../../engines/tolerance/tolerance-rows.js';
import { findRoundProtocol } from '../../model/in-rounds.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { isSystem, type System, system } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, requireFunction } from '../shared/feedback.js';
import { attackFurtherSizes, type FurtherSize } from '../shared/further-sizes.js';

/** With five nodes, a threshold that is right only for n = 3k + 1 fails. */
const ONE_TRAITOR = [
  { nodes: 4, traitors: 1 },
  { nodes: 5, traitors: 1 },
];
const TWO_TRAITORS = [{ nodes: 7, traitors: 2 }];
/** These earn no points. With eight nodes, 2k + 1 votes are too few in the first vote. With ten, only thresholds of exactly 7 work. */
const FURTHER_SIZES = [
  { nodes: 8, traitors: 2 },
  { nodes: 10, traitors: 3 },
];

const QUESTION = { properties: [consistency, unanimity, termination], values: [0, 1] };

/** What a violation of each property means in a broadcast, in which the commander decides too. */
const VIOLATIONS: { readonly [property: string]: string } = {
  consistency: 'loyal nodes decide differently, or one changes its decision',
  unanimity: "a loyal node does not decide the loyal commander's order",
  termination: 'a loyal node does not decide',
};

const describeSize = ({ nodes, traitors }: ProtocolSize): string => `n = ${nodes} and k = ${traitors}`;

function createGeneral(answer: unknown, size: ProtocolSize): { role: AnyRole; rounds: number } {
  requireFunction(answer, 'myGeneral({ nodes, traitors })');
  const result = (answer as (size: ProtocolSize) => unknown)({ ...size });
  if (isSystem(result))
    throw new AnswerError('myGeneral must return the role, not a system. The check builds the system.');
  const role = checkRole('The result of myGeneral', result);
  const protocol = findRoundProtocol(role);
  if (protocol !== undefined) return { role, rounds: protocol.options.rounds };
  throw new AnswerError('The check can prove only a role that inRounds() has made. Return inRounds({ … }).');
}

const listInputs = (nodes: number, order: number): (number | null)[] =>
  listNodes(nodes).map((id) => (id === 0 ? order : null));

const createGenerals = (role: AnyRole, nodes: number, order = 1): System =>
  system({ name: 'your broadcast', nodes, role, inputs: listInputs(nodes, order) });

function attackSize(role: AnyRole, { nodes, traitors }: ProtocolSize): ToleranceRow {
  // A handler that fails without any lie is reported at once, with its own error.
  for (const order of [0, 1]) simulate(createGenerals(role, nodes, order));
  const [row] = tolerance(
    () => createGenerals(role, nodes),
    { nodes: [nodes], traitors: [traitors] },
    { ...QUESTION, workers: 1 },
  );
  return row as ToleranceRow;
}

function proveSizes(answer: unknown, sizes: readonly ProtocolSize[]): Finding {
  for (const size of sizes) {
    const { proved, property, run, whyNoProof } = attackSize(createGeneral(answer, size).role, size);
    if (property !== null) {
      const message = `With ${describeSize(size)}, ${VIOLATIONS[property] ?? `a run violates '${property}'`}.`;
      return { verdict: 'wrong', message, property, run };
    }
    if (!proved) {
      const message = `With ${describeSize(size)}, no attack was found, but there is no proof, because ${whyNoProof}. A proof needs a protocol in rounds with few different messages and states.`;
      return { verdict: 'not checked', message };
    }
  }
  const proofs = formatList(sizes.map((size) => `for ${describeSize(size)}`));
  return {
    verdict: 'right',
    message: `Proved ${proofs}, by trying both orders, every choice of traitors and every lie.`,
  };
}

function checkRoundCount(answer: unknown): Finding {
  for (const size of [...ONE_TRAITOR, ...TWO_TRAITORS]) {
    const { rounds } = createGeneral(answer, size);
    const allowed = 3 * size.traitors + 1;
    if (rounds <= allowed) continue;
    const message = `Your protocol takes ${rounds} rounds with ${describeSize(size)}. The last point needs at most ${allowed}.`;
    return { verdict: 'wrong', message };
  }
  return { verdict: 'right', message: 'It takes at most 3k + 1 rounds at these sizes.' };
}

/** Traitors do most harm as kings, which most designs take from the first or the last lieutenants. */
function planAttacks(answer: unknown, size: ProtocolSize): FurtherSize {
  const { nodes, traitors } = size;
  const lieutenants = listNodes(nodes).slice(1);
  const plans = [lieutenants.slice(0, traitors), lieutenants.toReversed().slice(0, traitors)].flatMap(
    (kings) => [
      { inputs: listInputs(nodes, 1), faulty: kings },
      { inputs: listInputs(nodes, 0), faulty: kings },
      { inputs: listInputs(nodes, 1), faulty: [0, ...kings.slice(0, -1)] },
    ],
  );
  const pose = () =>
    poseRoundProblem(
      'The check',
      createGenerals(createGeneral(answer, size).role, nodes),
      traitors,
      QUESTION,
    );
  return { description: describeSize(size), pose, plans };
}

/** A protocol in rounds that solves Byzantine broadcast for n > 3k. */
export const broadcastInRounds = assignment<(size: ProtocolSize) => AnyRole>({
  name: 'broadcastInRounds',
  points: 4,
  checks: {
    'one traitor': { points: 1, run: (answer) => proveSizes(answer, ONE_TRAITOR) },
    'two traitors': { points: 2, run: (answer) => proveSizes(answer, TWO_TRAITORS) },
    'few rounds': (answer) => ({
      ...checkRoundCount(answer),
      ...attackFurtherSizes(
        FURTHER_SIZES.map((size) => planAttacks(answer, size)),
        VIOLATIONS,
      ),
    }),
  },
});
