/* `explore` and `fuzz` inject the faults of their option `faults`, and not those of the system. This checks that the two fit. */
import type { Crash } from '../model/faults.js';
import { checkSystem, type System } from '../model/system.js';
import { isRecord } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { checkDefaultSize } from './default-size.js';
import { listStoppingNodes } from './question/faulty-nodes.js';

/** The part of a budget that makes nodes faulty. It is not validated yet, so that the search reports an invalid one itself. */
interface FaultyNodes {
  readonly byzantine?: number | object;
  readonly crash?: number | { readonly nodes?: readonly number[]; readonly atMost: number };
}

/** @throws ArgumentError if the system has faults but the search no budget, or if the budget exceeds a default size */
export function checkBudget(
  engine: 'explore' | 'fuzz',
  system: System,
  budget: FaultyNodes | undefined,
): void {
  checkSystem(engine, system);
  if (budget === undefined) refuseOwnFaults(engine, system);
  else if (isRecord(budget)) checkDefaultSize(system, countFaulty(system, budget));
}

const isPossible = ({ chance }: Crash): boolean => chance !== 0;

function refuseOwnFaults(engine: string, { network, faults }: System): void {
  const crashes = faults.crash.filter(isPossible);
  const restarts = crashes.filter(({ recoverAfter }) => recoverAfter !== undefined).length;
  const loses = [network.loss].flat(2).some((rate) => rate > 0) || network.partitions.length > 0;
  const nodes = crashes.map(({ node }) => node).join(', ');
  const parts = [
    loses && ["lose: 'any'", '--lose any'],
    network.duplication > 0 && ['duplicate: 1', '--duplicate 1'],
    crashes.length > 0 && [
      `crash: { nodes: [${nodes}], atMost: ${crashes.length} }`,
      `--crash ${crashes.length}`,
    ],
    restarts > 0 && [`recover: ${restarts}`, `--recover ${restarts}`],
  ].filter((part) => part !== false);
  if (parts.length === 0) return;
  throw new ArgumentError(
    `${engine}() does not apply the faults of a system, but tries those that its option \`faults\` allows. ` +
      `For this system's, add the option \`faults: { ${parts.map(([option]) => option).join(', ')} }\` ` +
      `(on the command line, ${parts.map(([, flag]) => flag).join(' ')}). For none, add \`faults: {}\` (--lose none).`,
  );
}

function countFaulty(system: System, { byzantine, crash = 0 }: FaultyNodes): number {
  // The traitors that a search chooses replace those of the experiment.
  const listed = isRecord(byzantine) ? byzantine : {};
  const traitors =
    typeof byzantine === 'number' ? byzantine : Object.keys({ ...system.faults.byzantine, ...listed }).length;
  const crashes =
    typeof crash === 'number' ? crash : Math.min(crash?.atMost, crash?.nodes?.length ?? Infinity);
  return Math.min(traitors + crashes + listStoppingNodes(system).length, system.nodes);
}
