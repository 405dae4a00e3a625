/** Chooses the number of worker threads or processes, from the cores and the memory. It never affects a result. */
import { formatMegabytes, MB, measureFreeAddressSpace, readSystemFile } from './address-space.js';

export const MAX_WORKERS = 256;

/** The limit for a call that the user did not ask to run in parallel. Each thread costs memory, also on a shared server. */
export const MAX_UNREQUESTED_THREADS = 4;

interface WorkerCost {
  /** Peak resident memory. */
  readonly memory: number;
  /** What it reserves in this process under `ulimit -v`. A child process has a limit of its own. */
  readonly addressSpace: number;
}

/** The measured cost of one more worker, rounded up. See "Memory per worker" in bench/README.md. */
const COSTS = {
  /** A thread that simulates or fuzzes. */
  simulation: { memory: 128 * MB, addressSpace: 256 * MB },
  /** A thread of `explore`, which shares its states with the others. */
  explore: { memory: 24 * MB, addressSpace: 128 * MB },
  /** A grading process. */
  grading: { memory: 320 * MB, addressSpace: 0 },
  /** A job of `quorumlab worker`, which keeps a thread for trusted code, a thread with a sandbox and a grading process. */
  queue: { memory: 576 * MB, addressSpace: 640 * MB },
} satisfies Record<string, WorkerCost>;

export type WorkerKind = keyof typeof COSTS;

/** Left for the calling thread, which goes on working. */
const CALLER_RESERVE = 128 * MB;

export interface WorkerCount {
  /** At least 1. */
  readonly count: number;
  /** Present if the requested number may not fit into memory. */
  readonly warning?: string;
}

/**
 * Returns one worker per core, or as many as fit into memory. A requested number is kept even if memory looks short,
 * because that is an estimate. It is lowered only under `ulimit -v`, where one thread too many aborts the process.
 *
 * @param running the workers that need no more room: the calling thread if it counts as one, and threads that are reused
 */
export function chooseWorkerCount(kind: WorkerKind, requested: number | undefined, running = 0): WorkerCount {
  const os = globalThis.process?.getBuiltinModule?.('node:os');
  if (os === undefined || (requested !== undefined && requested <= Math.max(1, running)))
    return { count: requested ?? 1 };
  const cost = COSTS[kind];
  const available = measureAvailableMemory(os.totalmem());
  // Threads that were started a moment ago have not taken their share yet, so all but the caller's are charged again.
  const addRunning = (more: number): number => Math.max(1, running, Math.min(1, running) + more);
  const inMemory = addRunning(countFitting(available, cost.memory));
  const inAddressSpace = addRunning(countStartableThreads(kind));
  if (requested === undefined)
    return { count: Math.min(countCores(os.availableParallelism()), inMemory, inAddressSpace, MAX_WORKERS) };
  const count = Math.min(requested, inAddressSpace);
  if (count <= inMemory) return { count };
  const warning = `${count} workers may need ${formatMegabytes(count * cost.memory)} of memory, but only ${formatMegabytes(available)} is available, so the system may kill this process. Set \`workers\` to ${inMemory}.`;
  return { count, warning };
}

/** JupyterHub states a user's share of the cores in `CPU_LIMIT`, but often does not enforce it. It may be a fraction. */
function countCores(available: number): number {
  const hub = Number(globalThis.process.env.CPU_LIMIT);
  return hub > 0 ? Math.min(available, Math.max(1, Math.floor(hub))) : available;
}

/** The number of threads that `ulimit -v` leaves room for. It may be 0, or Infinity. */
export const countStartableThreads = (kind: WorkerKind): number =>
  countFitting(measureFreeAddressSpace(), COSTS[kind].addressSpace);

const countFitting = (room: number, each: number): number =>
  each === 0 ? Infinity : Math.max(0, Math.floor((room - CALLER_RESERVE) / each));

/** The bytes that this process can still use, within the limit of the machine, of a container, and of JupyterHub. */
function measureAvailableMemory(total: number): number {
  const { process } = globalThis;
  // Node reports "no limit" as 0, undefined or 2^64.
  const container = process.constrainedMemory() || Infinity;
  const hub = Number(process.env.MEM_LIMIT) > 0 ? Number(process.env.MEM_LIMIT) : Infinity;
  const unused = Math.min(total, container, hub) - process.memoryUsage.rss();
  // Other processes count too. But macOS and containers report cached files as used, although they give way on demand.
  const cached = container < total ? measureContainerCache(container) : 0;
  const free = process.platform === 'darwin' ? Infinity : process.availableMemory() + cached;
  return Math.max(0, Math.min(unused, free));
}

/** The bytes of files that this process's control group has cached, in version 2 or 1 of cgroups. */
function measureContainerCache(limit: number): number {
  const groups = readSystemFile('/proc/self/cgroup');
  const version1 = /^\d+:memory:(.*)$/m.exec(groups)?.[1];
  // In version 1, only the totals include subgroups.
  const [root, group, pattern] =
    version1 === undefined
      ? ['/sys/fs/cgroup', /^0::(.*)$/m.exec(groups)?.[1] ?? '', /^(?:in)?active_file (\d+)$/gm]
      : ['/sys/fs/cgroup/memory', version1, /^total_(?:in)?active_file (\d+)$/gm];
  // A container may see its own group as the root.
  const statistics = readSystemFile(`${root}${group}/memory.stat`) || readSystemFile(`${root}/memory.stat`);
  const cached = [...statistics.matchAll(pattern)].reduce((sum, [, bytes]) => sum + Number(bytes), 0);
  // More than the limit must belong to another group.
  return cached <= limit ? cached : 0;
}
