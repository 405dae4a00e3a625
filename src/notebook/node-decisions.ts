import type { Run } from '../engines/simulate/run.js';
import { checkRun } from '../figures/core/check-arguments.js';
import { describeValue } from '../figures/narration/describe-value.js';
import { resolveNodeNames } from '../figures/narration/node-names.js';

/**
 * What each node of a run has decided, as a row of a table; 'nothing' where it has not.
 *
 * @param names one for each node. Default: 'node 0', 'node 1', …
 * @throws ArgumentError for what is no run, or names that are not one a node
 * @example
 * const three = system({ nodes: 3, role: waitForAll, inputs: [1, 0, 1] });
 * decisions(run(three, { lose: [1] }), ['A', 'B', 'C'])   // { A: '1', B: 'nothing', C: '1' }
 */
export function decisions(run: Run, names?: readonly string[]): { readonly [node: string]: string } {
  checkRun('decisions', run);
  const called = resolveNodeNames(run.nodes, names);
  return Object.fromEntries(
    run.end.nodes.map(({ decided }, id) => [
      called[id],
      decided === undefined ? 'nothing' : describeValue(decided),
    ]),
  );
}
