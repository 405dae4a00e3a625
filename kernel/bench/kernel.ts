/*
 * Compares our kernel with tslab, Deno and ipykernel. Each measurement uses a fresh kernel, and the kernels take
 * turns. A kernel that hangs or dies is recorded as such, and skips the remaining rounds of that measurement.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { signalCode } from '../../scripts/lib/subprocess.mjs';
import { Client, killAll } from './bench-client.ts';
import { type ComparedKernel, peers } from './compared-kernels.ts';
import { describeFailure, distinct, type Measure, measures, type Value } from './measurements.ts';

/** The kernels run in the notebooks' folder, as they do for users. */
const notebooks = fileURLToPath(new URL('../../notebooks', import.meta.url));

/** @param python the Python of an environment that has ipykernel and deno */
export async function benchKernel(python: string): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-bench-'));
  process.on('exit', () => {
    killAll();
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => process.exit(signalCode(signal)));
  }

  const compared = peers(python, scratch);
  console.log('kernel: times are medians of several rounds, each with a fresh kernel, the kernels in turn');
  console.log(`on ${availableParallelism()} cores, ${process.platform} ${process.arch}\n`);
  for (const { name, version } of compared) console.log(`- ${name}: ${version}`);

  // The first start of each kernel warms its caches, and is not counted.
  for (const peer of compared) await measure({ rows: [], rounds: 1, run: measures[0]!.run }, peer, scratch);
  const table: string[][] = [['', ...compared.map(({ name }) => name)]];
  for (const [at, one] of measures.entries()) {
    const found = compared.map((): Value[][] => []);
    for (let round = 0; round < one.rounds; round++) {
      for (let turn = 0; turn < compared.length; turn++) {
        // Rotate the order, in case it matters.
        const index = (round + turn) % compared.length;
        const values = found[index] as Value[][];
        if (values.some((before) => before.some(isFailure))) continue;
        const peer = compared[index] as ComparedKernel;
        progress(`${at + 1} of ${measures.length}, round ${round + 1} of ${one.rounds}: ${peer.name}`);
        values.push(await measure(one, peer, scratch));
      }
    }
    for (const [row, { title, show }] of one.rows.entries()) {
      table.push([
        title,
        ...found.map((rounds) =>
          cell(
            rounds.map((values) => values[row] as Value),
            show,
          ),
        ),
      ]);
    }
  }
  progress('');
  console.log(`\n${markdown(table)}`);
}

/** Runs one round of a measurement on a fresh kernel. */
async function measure({ rows, run }: Measure, peer: ComparedKernel, scratch: string): Promise<Value[]> {
  let client: Client | undefined;
  try {
    return await run(async () => {
      client = await Client.start(peer, notebooks, scratch);
      return client;
    }, peer);
  } catch (error) {
    const what = describeFailure(error);
    return rows.map((_, at) => (at === 0 ? what : '–'));
  } finally {
    await client?.close();
  }
}

const isFailure = (value: Value): boolean =>
  typeof value === 'string' && /kernel dies|hangs|not in/.test(value);

/** Formats a table cell: the summary of the numbers, followed by any texts. */
function cell(values: Value[], show: (numbers: number[]) => string): string {
  const numbers = values.filter((value) => typeof value === 'number');
  const texts = values.filter((value) => typeof value === 'string');
  return distinct([...(numbers.length > 0 ? [show(numbers)] : []), ...texts]);
}

function markdown([head, ...body]: string[][]): string {
  const all = [head ?? [], ...body];
  const widths = (head ?? []).map((_, column) => Math.max(3, ...all.map((row) => row[column]?.length ?? 0)));
  const line = (row: string[]): string =>
    `| ${row.map((text, column) => text.padEnd(widths[column] as number)).join(' | ')} |`;
  return [line(head ?? []), line(widths.map((width) => '-'.repeat(width))), ...body.map(line)].join('\n');
}

/** Overwrites the progress line, if stderr is a terminal. */
function progress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}
