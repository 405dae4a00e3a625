/*
 * What other threads bring: the same work with one thread and with one for each processor, in a process of its own and in turn; the
 * medians are compared. Twice in each process: the first time threads have to start and to learn the protocol.
 *
 * The yardstick is a process for each processor with an equal share of the trials. Their start is not counted, and they tell each other
 * nothing: so it shows what V8 and this machine allow.
 */
import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const ROUNDS = 5;

/** The numbers of trials that take one thread one to two seconds, and six to eight. */
const CASES = [
  { name: 'paxos-round', what: 'sample, paxos-round, 5 nodes', trials: [2_000_000, 10_000_000] },
  { name: 'raft', what: 'sample, raft, 5 nodes', trials: [15_000, 120_000] },
  { name: 'sweep', what: 'sweep, paxos-round, 44 points', trials: [50_000, 250_000] },
  { name: 'measure', what: 'measure, paxos-round, 5 nodes', trials: [200_000, 1_000_000] },
] as const;

export async function benchWorkers(): Promise<void> {
  const workers = availableParallelism();
  console.log(
    `workers: seconds with 1 thread and with ${workers}, medians of ${ROUNDS} runs in turn; Node ${process.version}\n`,
  );
  row('work', '1 thread', `${workers} threads`, 'times as fast', 'yardstick', 'again', 'yardstick');
  for (const { name, what, trials } of CASES) {
    for (const count of trials) {
      const [one, all, apart]: [Calls[], Calls[], Calls[]] = [[], [], []];
      for (let round = 0; round < ROUNDS; round++) {
        one.push(await seconds(name, count, 1));
        all.push(await seconds(name, count, workers));
        const share = () => seconds(name, Math.round(count / workers), 1);
        apart.push(...(await Promise.all(Array.from({ length: workers }, share))));
      }
      const of = (runs: readonly Calls[], call: 0 | 1): number => median(runs.map((calls) => calls[call]));
      const gains = ([0, 1] as const).flatMap((call) =>
        [all, apart].map((runs) => of(one, call) / of(runs, call)),
      );
      const numbers = [of(one, 0), of(all, 0), ...gains].map((number) => number.toFixed(2));
      row(`${what}, ${count.toLocaleString('en')} trials`, ...numbers);
    }
  }
}

function row(name: string, ...cells: string[]): void {
  console.log(name.padEnd(50) + cells.map((cell) => cell.padStart(15)).join(''));
}

/** The seconds of the first call, and of the second. */
type Calls = readonly [number, number];

async function seconds(name: string, trials: number, workers: number): Promise<Calls> {
  const work = fileURLToPath(new URL('./workers/measure-workload.ts', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [
    work,
    name,
    String(trials),
    String(workers),
  ]);
  return JSON.parse(stdout);
}

const median = (values: number[]): number => values.toSorted((x, y) => x - y)[values.length >> 1] as number;
