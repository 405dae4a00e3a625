/* `explore` and `fuzz` inject the faults of their option `faults`, and not those of the system. This checks that the two fit. */

import type { System } from '../../model/system.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { checkDefaultSize } from '../built-ins/default-size.js';
import { listStoppingNodes } from '../faults/faulty-nodes.js';
import type { ExploreFaults } from './fault-rules.js';

/** The part of a budget that makes nodes faulty. It is not validated yet, so that the search reports an invalid one itself. */
interface FaultyNodes {
  readonly byzantine?: number | object;
  readonly crash?: number | { readonly nodes?: readonly number[]; readonly atMost: number };
}

/** The faults that a system declares. */
export interface OwnFaults {
  /** Such as 'losses'. */
  readonly names: readonly string[];
  /** The budget that allows them, and its flags on the command line. */
  readonly budget: ExploreFaults;
  readonly flags: string;
}

export function findOwnFaults({ network, faults }: System): OwnFaults | null {
  const crashes = faults.crash.filter(({ chance }) => chance !== 0);
  const recover = crashes.filter(({ recoverAfter }) => recoverAfter !== undefined).length;
  const losses = [
    [network.loss].flat(2).some((rate) => rate > 0) && 'losses',
    network.lifetime < Infinity && 'expired messages',
    network.partitions.length > 0 && 'partitions',
  ].filter((name) => name !== false);
  const counts = {
    ...(losses.length > 0 && { lose: 'any' as const }),
    ...(network.duplication > 0 && { duplicate: 1 }),
    ...(crashes.length > 0 && { crash: crashes.length }),
    ...(recover > 0 && { recover }),
  };
  const names = [
    ...losses,
    ...(counts.duplicate ? ['duplicates'] : []),
    ...(counts.crash ? ['crashes'] : []),
  ];
  if (names.length === 0) return null;
  const crash = { nodes: crashes.map(({ node }) => node), atMost: crashes.length };
  return {
    names,
    budget: { ...counts, ...(counts.crash && { crash }) },
    flags: Object.entries(counts)
      .map(([flag, count]) => `--${flag} ${count}`)
      .join(' '),
  };
}

/** @throws ArgumentError if the budget exceeds a default size */
export function checkBudget(system: System, budget: FaultyNodes | undefined): void {
  if (!isRecord(budget)) return;
  const { byzantine, crash = 0 } = budget as FaultyNodes;
  // The traitors that a search chooses replace those of the experiment.
  const listed = isRecord(byzantine) ? byzantine : {};
  const traitors =
    typeof byzantine === 'number' ? byzantine : Object.keys({ ...system.faults.byzantine, ...listed }).length;
  const crashes =
    typeof crash === 'number' ? crash : Math.min(crash?.atMost, crash?.nodes?.length ?? Infinity);
  checkDefaultSize(system, Math.min(traitors + crashes + listStoppingNodes(system).length, system.nodes));
}
