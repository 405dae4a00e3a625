/** One measure: `sample PARAMETERS TRIALS`, in trials a second, or `every`, in ms. */
import { argv } from 'node:process';
import { anything, everyRun, generals, oralMessages, sample } from '../../dist/index.js';

const [what, parameters = '{}', trials = '1'] = argv.slice(2);
const began = performance.now();
if (what === 'sample') {
  sample(oralMessages(JSON.parse(parameters)), { trials: Number(trials) });
  console.log((1000 * Number(trials)) / (performance.now() - began));
} else {
  let ways = 0;
  for (const who of [0, 1, 2, 3]) {
    for (const order of who === 0 ? ([1] as const) : ([0, 1] as const)) {
      const traitors = { [who]: (general: Parameters<typeof anything>[0]) => anything(general) };
      ways += everyRun(generals({ nodes: 4, depth: 1, order, traitors })).runs;
    }
  }
  if (ways !== 32) throw new Error(`there are ${ways} behaviours, and not 32`);
  console.log(performance.now() - began);
}
