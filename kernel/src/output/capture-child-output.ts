/**
 * Shows the output of child processes with `stdio: 'inherit'` in their cell. It would otherwise go to the Jupyter
 * server's log.
 */
import children from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { owningCell } from './capture-streams.js';

type Call = (...args: unknown[]) => unknown;
type Name = 'stdout' | 'stderr';
const NAMES: readonly Name[] = ['stdout', 'stderr'];

interface Output {
  readonly stdout?: unknown;
  readonly stderr?: unknown;
}

/** Redirects inherited child output, and writes to file descriptors 1 and 2, to the cell. */
export function captureChildOutput(): void {
  const functions = children as unknown as Record<string, Call>;
  for (const name of ['spawn', 'fork', 'spawnSync', 'execSync', 'execFileSync']) {
    const original = functions[name] as Call;
    functions[name] = (...args) => {
      const at = args.findIndex((arg) => isOptions(arg));
      const options = at < 0 ? undefined : (args[at] as { readonly stdio?: unknown });
      const inherited = NAMES.filter((_, i) => owningCell() && isInherited(options?.stdio, i + 1));
      if (inherited.length === 0) return original(...args);
      args[at] = { ...options, stdio: withPipes(options?.stdio, inherited) };
      return name.endsWith('Sync')
        ? runAndPrint(() => original(...args), inherited)
        : forwardOutput(original(...args), inherited);
    };
  }
  const { writeSync } = fs;
  fs.writeSync = ((descriptor: number, data: string | Uint8Array, ...rest: unknown[]): number => {
    if (!owningCell() || (descriptor !== 1 && descriptor !== 2) || rest.length > 0)
      return (writeSync as Call)(descriptor, data, ...rest) as number;
    process[descriptor === 1 ? 'stdout' : 'stderr'].write(data);
    return Buffer.byteLength(data);
  }) as typeof fs.writeSync;
  syncBuiltinESMExports();
}

function isOptions(arg: unknown): boolean {
  return typeof arg === 'object' && arg !== null && !Array.isArray(arg) && 'stdio' in arg;
}

function isInherited(stdio: unknown, at: number): boolean {
  const own = Array.isArray(stdio) ? (stdio[at] as unknown) : stdio;
  return own === 'inherit' || own === at || own === process[NAMES[at - 1] as Name];
}

function withPipes(stdio: unknown, inherited: readonly Name[]): unknown[] {
  const each = Array.isArray(stdio) ? [...(stdio as unknown[])] : [stdio, stdio, stdio];
  for (const name of inherited) each[NAMES.indexOf(name) + 1] = 'pipe';
  return each;
}

function forwardOutput(child: unknown, inherited: readonly Name[]): unknown {
  for (const name of inherited) {
    const stream = (child as Record<Name, NodeJS.ReadableStream | null>)[name];
    stream?.on('data', (text: Buffer) => process[name].write(text));
    // The caller asked for 'inherit', so it expects no stream.
    Object.defineProperty(child, name, { value: null });
  }
  return child;
}

/** Runs a synchronous child and prints the output found in its result or error. */
function runAndPrint(run: () => unknown, inherited: readonly Name[]): unknown {
  const print = (output: Output): void => {
    for (const name of inherited) {
      const text = output[name];
      if (typeof text === 'string' || text instanceof Uint8Array) process[name].write(text);
    }
  };
  try {
    const result = run();
    // `execSync` returns stdout, while `spawnSync` returns an object.
    const isText = typeof result === 'string' || result instanceof Uint8Array;
    const output = isText ? { stdout: result } : ((result ?? {}) as Output);
    print(output);
    if (isText) return inherited.includes('stdout') ? null : result;
    return { ...output, ...Object.fromEntries(inherited.map((name) => [name, null])) };
  } catch (error) {
    print((error ?? {}) as Output);
    throw error;
  }
}
