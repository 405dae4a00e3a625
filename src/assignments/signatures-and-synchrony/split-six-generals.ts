import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, requireFields, requireFunction, wrongField } from '../shared/feedback.js';
import { formatItems } from '../shared/message-parts.js';
import { listVotes, type Path, relayOrders, takeMajority } from './oral-messages-model.js';

const NODES = 6;

/** A lieutenant needs three results of 0, and each of those needs two false votes. */
const FEWEST_LIES = 6;

/** The commander's order, and the messages whose bit the traitors invert. */
export interface OralAttack {
  readonly order: number;
  readonly lies: readonly { readonly path: Path; readonly to: number }[];
}

const isNode = (node: unknown): boolean => listNodes(NODES).includes(node as number);

function requireAttack(answer: unknown): OralAttack {
  const example = '[{ path: [0, 2], to: 3 }]';
  const { order, lies } = requireFields(
    answer,
    `an order and a list of lies, such as { order: 0, lies: ${example} }`,
  );
  if (order !== 0 && order !== 1) throw wrongField('order', '0 or 1', order);
  if (!Array.isArray(lies)) throw wrongField('lies', `a list such as ${example}`, lies);
  for (const lie of lies) {
    const route: unknown[] = Array.isArray(lie?.path) ? [...lie.path, lie.to] : [];
    const isSent = route[0] === 0 && route.length >= 2 && route.length <= 4 && route.every(isNode);
    if (isSent && new Set(route).size === route.length) continue;
    throw new AnswerError(
      `OM(2) has no message ${JSON.stringify(lie)}. A path has one to three different nodes from 0 to 5 and starts with 0, and \`to\` is a node that is not on it.`,
    );
  }
  return { order, lies };
}

function checkAttack({ order, lies }: OralAttack): Finding {
  const traitors = [...new Set(lies.map(({ path }) => path.at(-1) as number))];
  if (traitors.length > 2) {
    return {
      verdict: 'wrong',
      message: `Your lies need the traitors ${traitors.join(', ')}, but there are only two. The sender of a message is the last node of its path.`,
    };
  }
  const inverted = new Set(lies.map(({ path, to }) => `${path} to ${to}`));
  const receive = relayOrders(order, (path, to, bit) => (inverted.has(`${path} to ${to}`) ? 1 - bit : bit));
  const loyal = listNodes(NODES)
    .filter((node) => node !== 0 && !traitors.includes(node))
    .map((node) => ({ node, votes: listVotes(NODES, receive, node) }));
  const decisions = loyal.map(
    ({ node, votes }) =>
      `Lieutenant ${node} decides ${takeMajority(votes)} by the votes ${votes.join(', ')}.`,
  );
  if (new Set(loyal.map(({ votes }) => takeMajority(votes))).size > 1) {
    if (inverted.size <= FEWEST_LIES)
      return { verdict: 'right', message: formatItems('IC1 is violated.', decisions) };
    const message = `IC1 is violated, but with ${inverted.size} lies. The last point needs at most ${FEWEST_LIES}.`;
    return { verdict: 'wrong', share: 0.7, message };
  }
  return {
    verdict: 'wrong',
    message: formatItems(
      "The loyal lieutenants agree. The first vote is the commander's, and the others are the results for the other lieutenants.",
      decisions,
    ),
  };
}

/** Lies with which two traitors make OM(2) violate IC1 among six generals. */
export const splitSix = assignment<() => OralAttack>({
  name: 'splitSix',
  points: 3,
  checks: (answer) => {
    requireFunction(answer, 'myAttack()');
    return checkAttack(requireAttack(answer()));
  },
});
