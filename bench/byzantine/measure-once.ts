/** One measurement: `sample PARAMETERS TRIALS` prints trials per second, and `every` prints milliseconds. */
import { argv } from 'node:process';
import { anything, everyRun, generals, oralMessages, sample } from '../../dist/index.js';

const [what, parameters = '{}', trials = '1'] = argv.slice(2);
const began = performance.now();
if (what === 'sample') {
  sample(oralMessages(JSON.parse(parameters)), { trials: Number(trials) });
  console.log((1000 * Number(trials)) / (performance.now() - began));
} else {
  let behaviours = 0;
  for (const traitor of [0, 1, 2, 3]) {
    for (const order of traitor === 0 ? ([1] as const) : ([0, 1] as const)) {
      const traitors = { [traitor]: (general: Parameters<typeof anything>[0]) => anything(general) };
      behaviours += everyRun(generals({ nodes: 4, depth: 1, order, traitors })).runs;
    }
  }
  if (behaviours !== 32) throw new Error(`Expected 32 behaviours, but everyRun found ${behaviours}.`);
  console.log(performance.now() - began);
}
