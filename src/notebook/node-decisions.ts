import type { Run } from '../engines/simulate/run.js';
import { checkRun, chooseNames, resolveNodeNames } from '../figures/core/check-arguments.js';
import { describeValue } from '../figures/narration/describe-value.js';

/**
 * Returns each node's decision in `run` as a table row. An undecided node has 'nothing'.
 *
 * @param names one name per node. Default: 'node 0', 'node 1', …
 * @throws ArgumentError if `run` is not a run, or `names` does not have one name per node
 * @example
 * const three = system({ nodes: 3, role: waitForAll, inputs: [1, 0, 1] });
 * decisions(run(three, { lose: [1] }), ['A', 'B', 'C'])   // { A: '1', B: 'nothing', C: '1' }
 */
export function decisions(run: Run, names?: readonly string[]): { readonly [node: string]: string } {
  checkRun('decisions()', run);
  const labels = resolveNodeNames(run.nodes, chooseNames(run, names));
  return Object.fromEntries(
    run.end.nodes.map(({ decided }, id) => [
      labels[id],
      decided === undefined ? 'nothing' : describeValue(decided),
    ]),
  );
}
