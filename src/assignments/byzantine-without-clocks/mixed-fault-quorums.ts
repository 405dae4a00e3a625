import { listNodes } from '../../util/algorithms/collections.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, requireFunction } from '../shared/feedback.js';
import { addStudentQuestions } from '../shared/per-student-questions.js';

type QuorumSize = (nodes: number, traitors: number, crashes: number) => number | null;

const MAX_NODES = 16;

/** Explains what is wrong with the answer for one system, without naming the right size. */
function findFault(size: number | null, nodes: number, traitors: number, crashes: number): string | null {
  const responsive = nodes - traitors - crashes;
  const countShared = (quorum: number): number => Math.max(0, 2 * quorum - nodes);
  const isSafe = (quorum: number): boolean => countShared(quorum) > traitors;
  if (size === null) return isSafe(responsive) ? 'but there is a size that is both safe and available' : null;
  if (!isSafe(size))
    return `but two such quorums may share only ${countShared(size)} of the nodes, and so no loyal one`;
  if (size > responsive) return `but only ${responsive} of the nodes are sure to answer`;
  return isSafe(size - 1) ? 'but a smaller quorum is safe too' : null;
}

const SYSTEMS = [0, 1, 2, 3].flatMap((crashes) =>
  [1, 2, 3, 0].flatMap((traitors) =>
    listNodes(MAX_NODES + 1)
      .slice(traitors + crashes + 1)
      .map((nodes) => [nodes, traitors, crashes] as const),
  ),
);

function checkSizes(answer: QuorumSize): string | true {
  requireFunction(answer, 'quorumSize(nodes, traitors, crashes)');
  const systems = addStudentQuestions(
    SYSTEMS,
    (draw) => [MAX_NODES + 1 + draw(20), draw(7), draw(7)] as const,
  );
  for (const [nodes, traitors, crashes] of systems) {
    const size = answer(nodes, traitors, crashes);
    const call = `quorumSize(${nodes}, ${traitors}, ${crashes}) returns ${formatValue(size)}`;
    if (size !== null && !Number.isInteger(size))
      throw new AnswerError(`${call}. Return a whole number of nodes, or null.`);
    const fault = findFault(size, nodes, traitors, crashes);
    if (fault !== null) return `${call}, ${fault}.`;
  }
  return true;
}

/** The smallest quorum that is safe and available with both traitors and crashes. */
export const quorumSize = assignment<QuorumSize>({
  name: 'quorumSize',
  points: 2,
  checks: checkSizes,
  mistakes: [
    {
      // The last two sizes tell both from (n + k)/2, whether that is rounded up or down.
      when: (answer) => answer(5, 1, 0) === 3 && answer(12, 3, 0) === 7 && answer(12, 1, 0) !== 6,
      message: 'Neither a majority nor 2k + 1 is enough for every n: five nodes with one traitor need more.',
    },
    {
      when: (answer) => answer(5, 1, 0) === 3 && (answer(12, 3, 0) === 8 || answer(12, 1, 0) === 6),
      message:
        'Your quorum can be one node too small: two quorums must share more nodes than there are traitors, not just as many.',
    },
    {
      when: (answer) => answer(12, 1, 0) === 7 && (answer(12, 1, 2) ?? 0) > 7,
      message:
        'Your quorum grows with the number of crashes. A node that crashes never votes twice, so crashes limit only how large a quorum may be.',
    },
  ],
});
