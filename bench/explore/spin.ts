/*
 * Runs SPIN on the reference model, if it and a C compiler are installed (Debian: `apt-get install spin gcc`). The
 * verifier is generated and compiled once, in a temporary folder.
 *
 * The options are the fastest exhaustive ones among those tried with SPIN 6.5.2 and GCC 12. Whole runs, medians of 3 to 7,
 * on (2 leaders, 3 acceptors, losses) and (2 leaders, 4 acceptors, none lost), with a state of 20 bytes:
 *
 *   OPTIONS below         0.96 s   1.66 s
 *   -O2 in place of -O3; -w one less or more; -m50 or -m1000      as fast, within the noise
 *   only -O2 -DSAFETY -DNOREDUCE -DNOCOMP -DSFH                   1.06 s   1.73 s
 *   ... without -DNOCOMP (states are copied byte by byte)         1.28 s   1.83 s
 *   ... without -DSFH (Jenkins's hash), or with -DHASH32          1.02 to 1.13 s
 *   ... -march=native                                             1.08 s   1.87 s
 *   -w 24 in place of 21: the table no longer fits the cache      1.20 s
 *   -DBFS, with and without -DNOCOMP -DSFH                        1.41 s, 1.55 s
 *   -DCOLLAPSE                                                    2.45 s
 *   huge pages (glibc's tunable)                                           as fast, within the noise
 *
 * Two thirds of its time go into looking states up in memory. -DNOVSZ leaves out the size of a state, which is
 * always the same here. Bitstate hashing and hash compaction, which are inexact, and multi-core search are not used.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Timed } from './child-process.ts';
import type { Size } from './paxos-handlers.ts';

const OPTIONS = [
  '-O3',
  ...['SAFETY', 'NOREDUCE', 'NOFAIR', 'NOCOMP', 'SFH', 'NOVSZ', 'NO_RESIZE', 'NOBOUNDCHECK'].map(
    (d) => `-D${d}`,
  ),
];

/** SPIN's clock has a resolution of 10 ms. This one is finer and, like the others, excludes process startup. */
const CLOCK = `
#include <stdio.h>
#include <time.h>
static double started;
static double now(void) { struct timespec t; clock_gettime(CLOCK_MONOTONIC, &t); return t.tv_sec + t.tv_nsec / 1e9; }
__attribute__((constructor)) static void start(void) { started = now(); }
__attribute__((destructor)) static void stop(void) { printf("seconds: %.6f\\n", now() - started); }
`;

export interface Verifier {
  readonly compileSeconds: number;
  readonly run: () => Timed;
}

/** Returns SPIN's version, such as '6.5.2', or null if it or a C compiler is missing. */
export function spinVersion(): string | null {
  try {
    execFileSync('cc', ['--version'], { stdio: 'ignore' });
    return /\d+(\.\d+)+/.exec(execFileSync('spin', ['-V'], { encoding: 'utf8' }))?.[0] ?? null;
  } catch {
    return null;
  }
}

/**
 * @param states the expected number of states, which sizes the hash table
 * @param use receives the verifier, whose folder is removed afterwards
 */
export function withVerifier<T>(size: Size, states: number, use: (verifier: Verifier) => T): T {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-spin-'));
  try {
    copyFileSync(
      fileURLToPath(new URL('./reference-paxos.pml', import.meta.url)),
      join(folder, 'reference-paxos.pml'),
    );
    writeFileSync(join(folder, 'clock.c'), CLOCK);
    const run = (file: string, ...given: string[]) =>
      execFileSync(file, given, { cwd: folder, encoding: 'utf8' });
    const started = performance.now();
    const model = [
      `-DLEADERS=${size.leaders}`,
      `-DACCEPTORS=${size.acceptors}`,
      ...(size.lose ? ['-DLOSE'] : []),
    ];
    run('spin', ...model, '-a', 'reference-paxos.pml');
    run('cc', ...OPTIONS, '-w', '-o', 'pan', 'pan.c', 'clock.c');
    const compileSeconds = (performance.now() - started) / 1000;
    const slots = `-w${Math.ceil(Math.log2(states)) + 1}`;
    return use({ compileSeconds, run: () => parse(run(join(folder, 'pan'), slots, '-m1000')) });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function parse(output: string): Timed {
  const number = (pattern: RegExp) => {
    const found = pattern.exec(output)?.[1];
    if (found === undefined)
      throw new Error(`The output of SPIN's verifier does not match ${pattern}:\n${output}`);
    return Number(found);
  };
  if (number(/errors: (\d+)/) !== 0) throw new Error(`SPIN found an error in the model:\n${output}`);
  return {
    states: number(/(\d+) states, stored/),
    // SPIN counts the initial state as a transition.
    transitions: number(/(\d+) transitions/) - 1,
    seconds: number(/seconds: ([\d.]+)/),
    bytes: number(/([\d.]+)\s+(?:total actual )?memory usage/) * 2 ** 20,
  };
}
