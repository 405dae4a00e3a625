import { run } from '../../engines/simulate/run.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { majorityVoter } from '../../protocols/byzantine/majority-vote.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import type { Finding } from '../shared/feedback.js';
import { listSubsets } from './lab-model.js';

const DEADLINE_MS = 3;
const MAX_EVENTS = 1000;

/** Lists every position of the traitors, with every set of loyal votes for 1 that leaves the result in their hands. */
function* listCloseVotes(nodes: number, count: number) {
  for (const traitors of listSubsets(listNodes(nodes), count)) {
    const loyal = listNodes(nodes).filter((node) => !traitors.includes(node));
    for (let missing = 1; missing <= count; missing++) {
      for (const ones of listSubsets(loyal, Math.floor(nodes / 2) + 1 - missing))
        yield { traitors, loyal, ones };
    }
  }
}

function checkSplits(answer: AnyRole, sizes: readonly number[], count: number): Finding {
  checkRole('Your traitor', answer);
  let trial = 0;
  for (const nodes of sizes) {
    for (const { traitors, loyal, ones } of listCloseVotes(nodes, count)) {
      const vote = system({
        name: 'majority vote',
        nodes,
        role: majorityVoter(DEADLINE_MS),
        inputs: listNodes(nodes).map((id) => (loyal.includes(id) ? Number(ones.includes(id)) : traitors)),
        faults: { byzantine: Object.fromEntries(traitors.map((node) => [node, answer])) },
        until: DEADLINE_MS,
      });
      const one = run(vote, { trial: trial++, limits: { events: MAX_EVENTS } });
      if (!one.finished)
        return {
          verdict: 'not checked',
          message: `A vote had not ended after ${MAX_EVENTS} events. Use fewer messages and timers.`,
        };
      const [zero = 0, other = 0] = [0, 1].map(
        (bit) => loyal.filter((node) => one.end.nodes[node]?.decided === bit).length,
      );
      if (Math.abs(zero - other) <= 1) continue;
      const where = `${count === 1 ? 'the traitor at node' : 'traitors at nodes'} ${formatList(traitors.map(String))}`;
      return {
        verdict: 'wrong',
        property: 'even split',
        message: `The run below violates 'even split'. With ${where} of ${nodes}, the loyal nodes decide ${formatList(loyal.map((node) => String(one.end.nodes[node]?.decided)))}.`,
        run: one,
        diagram: { label: 'bit', highlight: ({ from }) => traitors.includes(from), timerNames: false },
      };
    }
  }
  return { verdict: 'right', message: `You split all ${trial} close votes, with one run of each.` };
}

/** A traitor that splits a majority vote evenly. Its input lists the traitors. */
export const splitVote = assignment<AnyRole>({
  name: 'splitVote',
  points: 3,
  checks: {
    'one traitor': { points: 2, run: (answer) => checkSplits(answer, [3, 4, 5, 6], 1) },
    'two traitors': (answer) => checkSplits(answer, [5, 6], 2),
  },
});
