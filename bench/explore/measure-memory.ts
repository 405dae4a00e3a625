/*
 * Prints the resident memory before `explore` and its peak during the search.
 *
 * usage: node measure-memory.ts LEADERS ACCEPTORS any|none MAX_STATES
 */
import { consistency, exploreSteps, referencePaxos } from '../../dist/index.js';

const [leaders, acceptors, lose, states] = process.argv.slice(2);
const steps = exploreSteps(referencePaxos({ leaders: Number(leaders), acceptors: Number(acceptors) }), {
  properties: [consistency],
  faults: { lose: lose === 'any' ? 'any' : 0 },
  limits: { states: Number(states) },
});
const resident = () => 1024 * process.resourceUsage().maxRSS;
const before = resident();
const began = performance.now();
for (;;) {
  const { done, value } = steps.next();
  if (!done) continue;
  const seconds = (performance.now() - began) / 1000;
  console.log(JSON.stringify({ states: value.states, before, resident: resident(), seconds }));
  break;
}
