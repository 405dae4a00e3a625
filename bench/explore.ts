/*
 * Benchmarks `explore` on the reference model against SPIN and a naive search. Process startup is excluded.
 * All must find the same numbers of states and transitions.
 */
import { fail } from 'node:assert';
import { execFileSync, spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { Timed } from './explore/child-process.ts';
import { type Measured, SEARCHES } from './explore/measure-unbounded.ts';
import { MODELS } from './explore/models.ts';
import type { Size } from './explore/paxos-handlers.ts';
import { spinVersion, withVerifier } from './explore/spin.ts';
import { median } from './median.ts';

const ROUNDS = 5;
/** The naive search is slow. */
const PLAIN_ROUNDS = 3;
const MODEL_ROUNDS = 9;
const WARM_UPS = 5;

interface Case extends Size {
  /** The counts that other model checkers found. */
  readonly states: number;
  readonly transitions: number;
  /** Whether the naive search finishes in a few seconds. */
  readonly plain: boolean;
}
const SMALL: Case = { leaders: 1, acceptors: 3, lose: true, states: 1117, transitions: 4243, plain: true };
const CASES: readonly Case[] = [
  { leaders: 2, acceptors: 3, lose: true, states: 895_971, transitions: 7_159_994, plain: false },
  { leaders: 2, acceptors: 4, lose: false, states: 1_945_556, transitions: 12_316_276, plain: false },
  { leaders: 2, acceptors: 3, lose: false, states: 101_408, transitions: 518_682, plain: true },
  SMALL,
];

/** Large enough to benefit from a second thread. */
const LARGE: Size = { leaders: 2, acceptors: 4, lose: true };

interface Contender {
  readonly name: string;
  readonly rounds: number;
  readonly run: () => Timed;
}

export function benchExplore(): void {
  const version = spinVersion();
  console.log(`explore: the reference model, one thread, medians of ${ROUNDS} interleaved runs`);
  console.log(
    `Node ${process.version}, ${version === null ? 'SPIN skipped (needs spin and a C compiler)' : `SPIN ${version}`}`,
  );
  for (const size of CASES) {
    if (version === null) report(size, contenders(size));
    else
      withVerifier(size, size.states, ({ compileSeconds, run }) => {
        const name = `SPIN (compiled in ${compileSeconds.toFixed(1)} s, not counted)`;
        report(size, [...contenders(size), { name, rounds: ROUNDS, run }]);
      });
  }
  reportThreads();
  reportMemory();
  reportWarm();
}

/** All contenders except SPIN, starting with `explore`. */
function contenders(size: Size & { readonly plain: boolean }): Contender[] {
  const all = [
    { name: 'explore', file: 'measure-explore.ts', rounds: ROUNDS },
    ...(size.plain
      ? [{ name: 'naive: objects, JSON strings', file: 'naive-search.ts', rounds: PLAIN_ROUNDS }]
      : []),
  ];
  return all.map(({ name, file, rounds }) => ({ name, rounds, run: () => inChild(file, size) }));
}

function inChild(file: string, { leaders, acceptors, lose }: Size, warmUps = 0, threads = 1): Timed {
  const path = fileURLToPath(new URL(`./explore/${file}`, import.meta.url));
  const given = [leaders, acceptors, lose ? 'any' : 'none', warmUps, threads].map(String);
  return JSON.parse(execFileSync(process.execPath, [path, ...given], { encoding: 'utf8' }));
}

function report(size: Case, all: readonly Contender[]): void {
  const found = all.map((): Timed[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (let turn = 0; turn < all.length; turn++) {
      // Rotate the order, to cancel any advantage of going first.
      const index = (round + turn) % all.length;
      const { name, rounds, run } = all[index]!;
      if (round >= rounds) continue;
      const one = run();
      if (one.states !== size.states || one.transitions !== size.transitions)
        throw new Error(
          `${name} found ${formatCount(one.states)} states and ${formatCount(one.transitions)} transitions, ` +
            `but the model has ${formatCount(size.states)} and ${formatCount(size.transitions)}.`,
        );
      found[index]!.push(one);
    }
  }
  console.log(
    `\n${titleOf(size)}: ${formatCount(size.states)} states, ${formatCount(size.transitions)} transitions\n`,
  );
  const first = all[0]!.name.split(':')[0];
  row('', 'seconds', 'states/s', 'bytes/state', `vs ${first}`);
  const base = median(found[0]!.map(({ seconds }) => seconds));
  for (const [at, { name }] of all.entries()) {
    const seconds = median(found[at]!.map((one) => one.seconds));
    const bytes = found[at]![0]!.bytes;
    row(
      name,
      seconds.toFixed(seconds < 0.1 ? 4 : 3),
      formatCount(Math.round(size.states / seconds)),
      bytes === undefined ? '' : (bytes / size.states).toFixed(1),
      (seconds / base).toFixed(2),
    );
  }
}

/** Benchmarks several kinds of model. If BESIDE names another built clone, compares with its library. */
export function benchModels(): void {
  const { BESIDE } = process.env;
  const clones = [fileURLToPath(new URL('..', import.meta.url)), ...(BESIDE ? [BESIDE] : [])];
  console.log(`explore: one thread, medians of ${MODEL_ROUNDS} interleaved runs; Node ${process.version}\n`);
  row('', 'states', 'bytes/state', 'seconds', ...(BESIDE ? ['other clone', 'speedup'] : []));
  for (const [number, { name }] of MODELS.entries()) {
    const rounds = Array.from({ length: MODEL_ROUNDS }, () => clones.map((clone) => modelIn(clone, number)));
    const { states, transitions, bytes = 0 } = rounds[0]?.[0] ?? fail(`${name}: the search failed`);
    if (rounds.flat().some((one) => one && (one.states !== states || one.transitions !== transitions)))
      fail(`${name}: the searches disagree on the number of states or transitions`);
    const [ours = 0, theirs] = clones.map((_, i) => median(rounds.map((all) => all[i]?.seconds ?? 0)));
    const beside = theirs ? [theirs.toFixed(3), (theirs / ours).toFixed(2)] : BESIDE ? ['fails'] : [];
    row(name, formatCount(states), (bytes / states).toFixed(1), ours.toFixed(3), ...beside);
  }
}

/** Returns undefined if the search fails, since an older library may lack a feature that the model uses. */
function modelIn(clone: string, number: number): Timed | undefined {
  const path = fileURLToPath(new URL('./explore/measure-model.ts', import.meta.url));
  const { status, stdout } = spawnSync(process.execPath, [path, clone, String(number)], { encoding: 'utf8' });
  return status === 0 ? JSON.parse(stdout) : undefined;
}

/** Benchmarks protocols whose terms, logs and ballots grow without bound, against a naive search. */
export function benchUnbounded(): void {
  console.log(
    `explore: unbounded state, CPU time, medians of ${PLAIN_ROUNDS} interleaved runs; Node ${process.version}\n`,
  );
  row('', 'states', 'seconds', 'states/s', 'bytes/state', 'vs naive');
  const path = fileURLToPath(new URL('./explore/measure-unbounded.ts', import.meta.url));
  const measure = (number: number): Measured =>
    JSON.parse(execFileSync(process.execPath, [path, String(number)], { encoding: 'utf8' }));
  const rounds = Array.from({ length: PLAIN_ROUNDS }, () => SEARCHES.map((_, number) => measure(number)));
  let baseline: number | undefined;
  for (const [number, [name]] of SEARCHES.entries()) {
    const { states, bytes } = rounds[0]![number]!;
    const seconds = median(rounds.map((all) => all[number]!.seconds));
    const rate = states / seconds;
    baseline ??= rate;
    const size = bytes === undefined ? '' : (bytes / states).toFixed(1);
    row(
      name,
      formatCount(states),
      seconds.toFixed(2),
      formatCount(Math.round(rate)),
      size,
      (rate / baseline).toFixed(1),
    );
  }
}

function reportThreads(): void {
  console.log(`\nThreads, on ${availableParallelism()} processors: seconds\n`);
  row('', '1 thread', '2 threads', 'speedup');
  for (const size of [...CASES.filter(({ states }) => states > 500_000), LARGE]) {
    // No other checker has counted the large one.
    let states = 'states' in size ? size.states : undefined;
    const seconds: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
      for (const threads of [1, 2]) {
        const one = inChild('measure-explore.ts', size, 0, threads);
        states ??= one.states;
        if (one.states !== states)
          throw new Error(`${threads} threads found ${one.states} states instead of ${states}.`);
        seconds[threads - 1]?.push(one.seconds);
      }
    }
    const [one, two] = seconds.map(median) as [number, number];
    row(titleOf(size), one.toFixed(3), two.toFixed(3), (one / two).toFixed(2));
  }
}

function reportMemory(): void {
  console.log('\nPeak memory during the search, in bytes per state (target: 32)\n');
  row('', 'search', 'whole process');
  for (const size of CASES.filter(({ states }) => states > 500_000)) reportMemoryOf(size, size.states + 1);
}

function reportMemoryOf(size: Size, maxStates: number): void {
  const path = fileURLToPath(new URL('./explore/measure-memory.ts', import.meta.url));
  const given = [size.leaders, size.acceptors, size.lose ? 'any' : 'none', maxStates].map(String);
  const { states, before, resident, seconds } = JSON.parse(
    execFileSync(process.execPath, [path, ...given], { encoding: 'utf8' }),
  );
  const title = `${titleOf(size)}: ${formatCount(states)} states in ${seconds.toFixed(0)} s`;
  row(title, ((resident - before) / states).toFixed(1), (resident / states).toFixed(1));
}

/** Searches more states than fit in one WebAssembly memory. */
export function benchLarge(): void {
  console.log('Peak memory during the search, in bytes per state (target: 28.6, 300 million in 8 GiB)\n');
  row('', 'search', 'whole process');
  reportMemoryOf({ leaders: 3, acceptors: 4, lose: false }, 300_000_000);
}

/** Measures the latency on a small model after JIT warm-up. */
function reportWarm(): void {
  console.log(`\n${titleOf(SMALL)}, after ${WARM_UPS} warm-up searches: milliseconds\n`);
  const runs = Array.from({ length: ROUNDS }, () => inChild('measure-explore.ts', SMALL, WARM_UPS));
  row('explore (target: 15)', (1000 * median(runs.map(({ seconds }) => seconds))).toFixed(1));
}

function titleOf({ leaders, acceptors, lose }: Size): string {
  return `${leaders} ${leaders === 1 ? 'leader' : 'leaders'}, ${acceptors} acceptors, ${lose ? 'any message may be lost' : 'none lost'}`;
}

function row(name: string, ...cells: string[]): void {
  console.log(`  ${name.padEnd(64)}${cells.map((text) => text.padStart(14)).join('')}`);
}

const formatCount = (value: number) => value.toLocaleString('en');
