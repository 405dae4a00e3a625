import { assignment } from '../authoring/assignment.js';
import { checkProbabilityFormula } from '../shared/check-formula.js';

/** The probability that a leader, which counts itself, hears from a majority if it hears each other node with `heard`. */
function hearMajority(nodes: number, heard: number, needed = Math.floor(nodes / 2)): number {
  let sum = 0;
  let ways = 1;
  for (let replies = 0; replies < nodes; replies++) {
    if (replies >= needed) sum += ways * heard ** replies * (1 - heard) ** (nodes - 1 - replies);
    ways = (ways * (nodes - 1 - replies)) / (replies + 1);
  }
  return sum;
}

const hearNode = (copies: number, loss: number): number => 1 - (1 - (1 - loss) ** 2) ** copies;

/** The probability that one phase of Paxos succeeds if the leader sends each request several times. */
export const phaseSuccess = assignment({
  name: 'phaseSuccess',
  points: 3,
  checks: (answer: (nodes: number, copies: number, loss: number) => number) =>
    checkProbabilityFormula(answer, {
      call: 'phaseSuccess(nodes, copies, loss)',
      points: [3, 2, 4, 5, 9].flatMap((nodes) =>
        [2, 1, 3].flatMap((copies) => [0.5, 0.2, 0.8].map((loss) => [nodes, copies, loss])),
      ),
      exact: (nodes, copies, loss) => hearMajority(nodes, hearNode(copies, loss)),
      mistakes: [
        {
          rule: (nodes, _, loss) => hearMajority(nodes, hearNode(1, loss)),
          message: 'Your formula is correct for one copy, but it ignores the others.',
        },
        {
          rule: (nodes, copies, loss) => hearMajority(nodes, (1 - loss ** copies) ** 2),
          message: 'Your formula assumes as many replies as copies. A copy that is lost gets no reply.',
        },
        {
          rule: (nodes, copies, loss) => 1 - (1 - hearMajority(nodes, hearNode(1, loss))) ** copies,
          message: 'Your formula repeats the whole phase. But replies to different copies count together.',
        },
        {
          rule: (nodes, copies, loss) =>
            hearMajority(nodes, hearNode(copies, loss), Math.floor(nodes / 2) + 1),
          message: 'Your formula does not count the leader towards the majority.',
        },
      ],
      right:
        'Replies to different copies count together, whereas a new round discards the replies to the old one.',
      hint: 'Check two steps. What is the probability that the leader hears from one given node? And does your sum cover every set of other nodes that forms a majority with the leader?',
    }),
});
