import { Console } from 'node:console';
import { resolve } from 'node:path';
import { stderr } from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Command, Option } from 'commander';
import { buildOnce } from '../engines/builders/random-builder.js';
import { experiments } from '../experiments/registry.js';
import { formatFileLocation, locateLine } from '../loader/format-file-location.node.js';
import {
  isFileSource,
  isPath,
  type LoadedProtocol,
  loadProtocol,
  resolveSource,
} from '../loader/load-protocol.node.js';
import { buildSampled, type Protocol } from '../loader/protocol-from-export.js';
import { resolveFile } from '../loader/resolve-file.node.js';
import { serializeDelay } from '../model/network.js';
import type { System } from '../model/system.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { toFlag } from './parameter-flags.js';

/** The experiment or protocol file named on the command line. */
export interface Target {
  /** The name of an experiment, or the URL of a file. */
  readonly source: string;
  readonly protocol: Protocol;
  /** The argument as the user typed it. */
  readonly argument: string;
  readonly isFile: boolean;
  /** Returns the most recently built system, in whose handlers an error can be located. */
  readonly latest: () => System | undefined;
}

/** Returns the index of the experiment or file, which may follow flags, or -1 if there is none. */
export function findTargetIndex(args: readonly string[], command: Command): number {
  const withoutValue = command.options.filter((option) => !option.required).map(({ long }) => long as string);
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (!arg.startsWith('-')) return i;
    if (!arg.includes('=') && !['--help', ...withoutValue].includes(arg)) i++;
  }
  // A boolean parameter, such as `--bug`, may have been mistaken for a flag whose value is the file.
  return args.findIndex((arg) => isPath(arg) || experiments.some((one) => one.experiment === arg));
}

/** Keeps a user's file from printing into the results, and from reading our arguments if it is also a script. */
export function isolateUserFile(url: string): void {
  globalThis.console = new Console(process.stderr);
  process.argv.splice(1, Infinity, fileURLToPath(url));
}

/** Loads an experiment or file. Throws an ArgumentError for an unknown name, a missing file or an invalid export. */
export async function loadTarget(argument: string): Promise<Target> {
  const source = resolveSource(argument);
  const isFile = isFileSource(source);
  if (isFile) isolateUserFile(source);
  const loaded = await loadOrExplainExit(source).catch((error: unknown) => {
    const similarFile = isFile ? undefined : resolveFile(pathToFileURL(resolve(argument)).href);
    if (similarFile === undefined || !(error instanceof ArgumentError)) throw error;
    throw new ArgumentError(
      `${error.message} To run the file ${formatFileLocation(similarFile)}, write ./${formatFileLocation(similarFile)}.`,
    );
  });
  const protocol = isFile ? loaded.protocol : offerDelay(loaded.protocol);
  let latest: System | undefined;
  const buildAndRemember = (given?: object): System => {
    latest = isFile ? buildOnce(() => protocol(given)) : protocol(given);
    return latest;
  };
  return {
    source,
    protocol: Object.assign(buildAndRemember, protocol),
    argument,
    isFile,
    latest: () => latest,
  };
}

/** Results and files name this parameter only if it is given. */
const OPTIONAL_DELAY = {
  kind: 'delay',
  default: 'constant:1',
  about: 'how long a message takes',
  optional: true,
} as const;

/** Makes `delay` a parameter of an experiment that takes it only as an option. */
function offerDelay(experiment: Protocol): Protocol {
  if ('delay' in experiment.parameters) return experiment;
  const build = (given: object = {}): System => {
    const system = experiment(given);
    if (!('delay' in given)) return system;
    return { ...system, parameters: { ...system.parameters, delay: serializeDelay(system.network.delay) } };
  };
  return Object.assign(build, experiment, {
    parameters: { ...experiment.parameters, delay: OPTIONAL_DELAY },
  });
}

const OPTIONAL_DOWN = {
  kind: 'whole',
  least: 0,
  most: 999,
  default: 0,
  about: 'nodes that are down from the start, those with the highest ids',
  optional: true,
} as const;

/** The option that `offerDown` reads. */
export const createDownOption = (): Option => new Option('--down <number>', OPTIONAL_DOWN.about);

/** Gives a protocol the parameter `down`, unless it has its own, and applies it as `sweep` does. */
export function offerDown(protocol: Protocol): Protocol {
  const parameters = { ...protocol.parameters, down: protocol.parameters.down ?? OPTIONAL_DOWN };
  const build = (given: object = {}): System => buildSampled(protocol, given);
  return Object.assign(build, protocol, { parameters });
}

/** Loads a protocol, and explains what happened if the process exits during the import. */
async function loadOrExplainExit(source: string): Promise<LoadedProtocol> {
  let why = 'calls process.exit while it is being imported. Remove the call';
  // The event loop is empty, but the import is still pending.
  const onDrained = () => {
    why = 'never finishes loading, because it awaits a promise that never settles. Remove the await';
  };
  const onExit = () => {
    stderr.write(
      `quorumlab: ${locateLine(source, /^(\w.*)?\b(await|process\.exit)\b/)}: This file ${why}.\n`,
    );
    process.exitCode = 1;
  };
  process.once('beforeExit', onDrained).once('exit', onExit);
  try {
    return await loadProtocol(source);
  } finally {
    process.off('beforeExit', onDrained).off('exit', onExit);
  }
}

/** Rewrites camel-case parameter flags to their declared form: `--maxTerm` becomes `--max-term`. */
export const normalizeFlags = (args: readonly string[], { protocol: { parameters } }: Target): string[] =>
  args.map((arg) => {
    const [, name = '', rest = ''] = /^--(\w+)(=.*)?$/s.exec(arg) ?? [];
    return Object.hasOwn(parameters, name) ? `${toFlag(name)}${rest}` : arg;
  });
