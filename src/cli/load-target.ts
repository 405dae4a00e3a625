import { Console } from 'node:console';
import { resolve } from 'node:path';
import { stderr } from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Command } from 'commander';
import { experiments } from '../experiments/registry.js';
import { formatFileLocation, locateLine } from '../loader/format-file-location.node.js';
import {
  isFileSource,
  isPath,
  type LoadedProtocol,
  loadProtocol,
  resolveSource,
} from '../loader/load-protocol.node.js';
import type { Protocol } from '../loader/protocol-from-export.js';
import { resolveFile } from '../loader/resolve-file.node.js';
import type { System } from '../model/system.js';
import { ArgumentError } from '../util/errors.js';
import { toFlag } from './parameter-flags.js';

/** What a command line says is to be run. */
export interface Target {
  /** The name of an experiment, or the URL of a file. */
  readonly source: string;
  readonly protocol: Protocol;
  /** As it was typed. */
  readonly written: string;
  readonly isFile: boolean;
  /** The system that was built last: an error may be about its handlers. */
  readonly latest: () => System | undefined;
}

/**
 * Where in the arguments of a command the experiment or file stands: flags may come first.
 *
 * @returns -1 where there is none
 */
export function findTargetIndex(args: readonly string[], command: Command): number {
  const withoutValue = command.options.filter((option) => !option.required).map(({ long }) => long as string);
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (!arg.startsWith('-')) return i;
    if (!arg.includes('=') && !['--help', ...withoutValue].includes(arg)) i++;
  }
  // A flag without a value, such as `--bug`, was taken for one with the file as its value.
  return args.findIndex((arg) => isPath(arg) || experiments.some((one) => one.experiment === arg));
}

/** @throws ArgumentError for an unknown name, a missing file or a wrong export; and whatever the file throws */
export async function loadTarget(written: string): Promise<Target> {
  const source = resolveSource(written);
  const isFile = isFileSource(source);
  // What the file prints must not get into what is printed of the result.
  if (isFile) globalThis.console = new Console(process.stderr);
  // It may read arguments, where it is a program as well: those here are not for it.
  if (isFile) process.argv.splice(1, Infinity, fileURLToPath(source));
  const { protocol } = await loaded(source).catch((error: unknown) => {
    const beside = isFile ? undefined : resolveFile(pathToFileURL(resolve(written)).href);
    if (beside === undefined || !(error instanceof ArgumentError)) throw error;
    throw new ArgumentError(
      `${error.message} For the file ${formatFileLocation(beside)} write ./${formatFileLocation(beside)}.`,
    );
  });
  let latest: System | undefined;
  const remembering = (given?: object): System => {
    latest = protocol(given);
    return latest;
  };
  return {
    source,
    protocol: Object.assign(remembering, protocol),
    written,
    isFile,
    latest: () => latest,
  };
}

/** What a source names; where Node ends while a file is still being loaded, that is said. */
async function loaded(source: string): Promise<LoadedProtocol> {
  let why = 'ends the program while it is loaded, by process.exit';
  // Nothing is left to wait for, and the file still waits.
  const drained = () => {
    why = 'never finishes loading: what it awaits does not come';
  };
  const ending = () => {
    stderr.write(
      `quorumlab: ${locateLine(source, /^(\w.*)?\b(await|process\.exit)\b/)}: This file ${why}.\n`,
    );
    process.exitCode = 1;
  };
  process.once('beforeExit', drained).once('exit', ending);
  try {
    return await loadProtocol(source);
  } finally {
    process.off('beforeExit', drained).off('exit', ending);
  }
}

/** The arguments with each parameter's flag as it is declared: `--maxTerm 3` is `--max-term 3`. */
export const normalizeFlags = (args: readonly string[], { protocol: { parameters } }: Target): string[] =>
  args.map((arg) => {
    const [, name = '', rest = ''] = /^--(\w+)(=.*)?$/s.exec(arg) ?? [];
    return Object.hasOwn(parameters, name) ? `${toFlag(name)}${rest}` : arg;
  });
