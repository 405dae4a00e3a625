/*
 * The gate through which a user's system enters an engine, so that no engine overlooks a fault that it cannot apply.
 * `Engine` names an entry in `faults/supported-faults.ts`, and several functions may share one: `run` and `measure` are
 * admitted as 'sample'.
 */

import { checkSystem, type System } from '../../model/system.js';
import { QuestionError } from '../../util/arguments/errors.js';
import { findDoubts, findOriginal, raiseDoubts } from '../built-ins/changed-copies.js';
import { checkDefaultSize, countFaultyNodes } from '../built-ins/default-size.js';
import { experimentCalls, specifications } from '../built-ins/specification.js';
import { refuseOtherLoss, warnOfWorstTraitors } from '../built-ins/worst-traitors.js';
import { checkSupport, type Engine } from '../faults/supported-faults.js';
import { refuseGenerators } from '../purity/refuse-generators.js';
import { refuseOuterState } from '../purity/refuse-outer-state.js';

/** The callers whose result sums up many runs, besides those that are named like their engine. */
const EXPERIMENTS = ['compare()', 'fuzz()', 'measure()', 'rare()'];

/**
 * Makes the checks that every engine needs before it runs a system.
 *
 * @param caller names the public function in errors
 * @param inputs those that the call gives the nodes in place of the system's own
 * @throws ArgumentError if `system` is not a system, is a copy with a part that has no effect, or has a fault that the engine refuses
 * @throws ProtocolError if a handler refers to a random generator, or to an alias of a random or clock function, or if an
 *   experiment's handlers keep state in an outer variable
 */
export function admitSystem(
  engine: Engine,
  system: System,
  caller: string = engine,
  inputs?: readonly unknown[],
): void {
  checkSystem(caller, system);
  refuseGenerators(system);
  if (caller === engine || EXPERIMENTS.includes(caller)) refuseOuterState(system);
  checkSupport(engine, system);
  // The searches that may replace a doubtful part raise the doubts that remain.
  if (engine !== 'fuzz' && caller !== 'compare()')
    raiseDoubts(Object.values({ ...findDoubts(system), ...(inputs && { inputs: false as const }) }));
  if (!['sample', 'rare', 'solve'].includes(engine)) return;
  if (caller === 'run') warnOfWorstTraitors(system, system.network.loss);
  else {
    refuseOtherLoss(system);
    checkReordering(system, engine);
  }
  // A copy may have added faults to a built protocol. `compare` builds it again.
  if (caller !== 'compare()' && findOriginal(system)) checkDefaultSize(system, countFaultyNodes(system));
}

/** Refuses a built-in protocol's `channels: 'unordered'` where no message can overtake another. `fifo: false` is a default, and no fault. */
function checkReordering({ name, roles, network: { fifo, delay } }: System, engine: Engine): void {
  const call = experimentCalls.get(roles);
  const isConstant = delay.law === 'constant' || (delay.law === 'uniform' && delay.low === delay.high);
  if (fifo || !isConstant || call?.given.channels !== 'unordered' || !specifications.has(call.experiment))
    return;
  throw new QuestionError(
    `\`channels: 'unordered'\` of ${name} has no effect, because messages with a constant delay never overtake each other. ` +
      `Give it a random delay, such as \`delay: 'uniform:1:4'\` (on the command line, --delay uniform:1:4)${engine === 'solve' ? ', and use sample instead of solve' : ''}.`,
  );
}
