import { randomUUID } from 'node:crypto';
import { splitHead, type TrialRange } from '../engines/batches/worker-audit.js';
import {
  countOutcomes,
  type SampleOptions,
  type SimulationCache,
} from '../engines/simulate/count-outcomes.js';
import type { Counts } from '../engines/simulate/counts.js';
import { loadProtocol, type Source } from '../loader/load-protocol.node.js';
import type { Delay } from '../model/network.js';
import type { System } from '../model/system.js';
import { type SerializedError, serializeError } from './serialize-error.js';

/** Values for the parameters of some experiment, and the delay of its messages; the experiment checks them. */
export type ParameterValues = { readonly [parameter: string]: number | string | boolean | Delay | undefined };

/** A part of a sample, for a worker to count. A system is made of functions, so it is sent by its name, or by its file. */
export interface Part {
  readonly source: Source;
  readonly given: ParameterValues;
  readonly options: SampleOptions & TrialRange;
}

/** What a worker found, or why it could not. */
export type Found =
  /** The counts of the batch's head, which the caller may audit, and of the rest. */
  | { readonly worker: string; readonly counts: readonly Counts[] }
  /** `isSandboxError` marks a failure in a sandbox. The caller reports it, and does not retry the batch without one. */
  | { readonly failure: SerializedError; readonly isSandboxError?: boolean };

const WORKER_ID = randomUUID();

export function simulateBatch(
  system: System,
  options: Part['options'],
  learned: SimulationCache = {},
): Found {
  const counts = splitHead(options).map((range) => countOutcomes(system, range, learned));
  return { worker: WORKER_ID, counts };
}

/** The system of the part before: the next one is mostly of the same, and need not learn it anew. */
interface Before {
  point?: string;
  system?: System;
  learned?: SimulationCache;
}

const last: Before = {};

export default async function countPart(part: Part): Promise<Found> {
  const { source, given, options } = part;
  try {
    const point = JSON.stringify([source, given, options.until, options.maxEvents, options.maxCells]);
    if (last.point !== point || last.system === undefined) {
      const { protocol } = await loadProtocol(source);
      Object.assign(last, { point, system: protocol(given), learned: {} });
    }
    return simulateBatch(last.system as System, options, last.learned);
  } catch (error) {
    // It may have stopped in the middle of a trial.
    last.point = '';
    return { failure: serializeError(error) };
  }
}
