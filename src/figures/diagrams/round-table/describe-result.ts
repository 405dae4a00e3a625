/* Says in one sentence how a run in rounds ends, and which decisions show its violation. */
import { quoteProperty } from '../../../engines/question/criterion.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { describeNested } from '../../narration/describe-value.js';
import { isUnfinished, type NodeHistory, type RoundHistory } from './round-history.js';

export interface Result {
  readonly text: string;
  /** The nodes whose decisions, or lack of one, show the violation. Empty without a violation. */
  readonly violating: readonly number[];
}

interface LoyalNode extends NodeHistory {
  readonly id: number;
  readonly label: string;
  readonly decisions: readonly Value[];
}

/** @param violated the name of the property that the run violates */
export function describeResult(
  { rounds, nodes }: RoundHistory,
  labels: readonly string[],
  violated: string | null,
): Result {
  const loyal = nodes
    .map((node, id) => ({
      ...node,
      id,
      label: labels[id] as string,
      decisions: node.starts.at(-1)?.decisions ?? [],
    }))
    .filter(({ isTraitor }) => !isTraitor);
  const ended = loyal.filter(
    (node) => node.decisions.length > 0 || !(node.isCrashed || isUnfinished(node, rounds)),
  );
  if (violated === null)
    return { text: `${listDecisions(ended, ', and ') || 'No node decides'}.`, violating: [] };
  const [text, violating] = explainViolation(violated, loyal) ?? [listDecisions(ended, ', and '), loyal];
  return {
    text: `${text ? `${text}. ` : ''}This violates ${quoteProperty(violated)}.`,
    violating: violating.map(({ id }) => id),
  };
}

/** Picks the facts that matter to a standard property. Each is read from the run, so it is true whatever a name stands for. */
function explainViolation(violated: string, loyal: readonly LoyalNode[]): [string, LoyalNode[]] | null {
  const deciders = loyal.filter(({ decisions }) => decisions.length > 0);
  if (['agreement', 'consistency'].includes(violated) && deciders.length > 0)
    return [listDecisions(deciders, ', but '), deciders];
  const survivors = deciders.filter(({ isCrashed }) => !isCrashed);
  if (violated === 'survivorAgreement' && survivors.length > 0)
    return [listDecisions(survivors, ', but '), survivors];
  if (violated === 'termination') {
    const waiting = loyal.filter(({ isCrashed, decisions }) => !isCrashed && decisions.length === 0);
    return waiting.length > 0 ? [listDecisions(waiting, ''), waiting] : null;
  }
  if (!['unanimity', 'obedience', 'validity'].includes(violated)) return null;
  const holders = loyal.filter(({ input }) => input !== null);
  const isInput = (value: Value): boolean => holders.some(({ input }) => deepEqual(input, value));
  const strays = deciders.filter(({ decisions }) => !decisions.every(isInput));
  if (holders.length === 0 || strays.length === 0) return null;
  const inputs = listClauses(
    holders,
    ({ input }, isPlural) => `${isPlural ? 'start' : 'starts'} with ${describeNested(input)}`,
  );
  const decided = listDecisions(strays, ', and ');
  const subject = `${formatList(holders.map(({ label }) => label))} `;
  const hasSameSubject = inputs.length === 1 && decided.startsWith(`${subject}decide`);
  return [
    `${inputs.join(', and ')}, but ${hasSameSubject ? decided.slice(subject.length) : decided}`,
    strays,
  ];
}

const listDecisions = (nodes: readonly LoyalNode[], conjunction: string): string =>
  listClauses(nodes, ({ decisions }, isPlural) =>
    decisions.length === 0
      ? `${isPlural ? 'do' : 'does'} not decide`
      : `${isPlural ? 'decide' : 'decides'} ${decisions.map(describeNested).join(' and then ')}`,
  ).join(conjunction);

/** Names together the nodes of which the same is said. */
const listClauses = (
  nodes: readonly LoyalNode[],
  describe: (node: LoyalNode, isPlural: boolean) => string,
): string[] =>
  [...groupBy(nodes, (node) => describe(node, false)).values()].map(
    (group) =>
      `${formatList(group.map(({ label }) => label))} ${describe(group[0] as LoyalNode, group.length > 1)}`,
  );
