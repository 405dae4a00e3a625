import { Console } from 'node:console';
import { statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { Writable } from 'node:stream';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { experimentNamed, experiments } from '../experiments/registry.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { formatFileLocation, locateLine } from './format-file-location.node.js';
import { importFile } from './import-file.node.js';
import { type Protocol, protocolFromExport } from './protocol-from-export.js';
import { resolveFile } from './resolve-file.node.js';

/**
 * What to run, as one thread can tell it another: the name of an experiment, or the URL of a file; or, on another machine, the text of
 * an ES module whose default export is the protocol, and which imports `quorumlab` only.
 */
export type Source = string | { readonly program: string };

/** What a file brings along. */
export interface LoadedProtocol {
  readonly protocol: Protocol;
  /** Its export `properties`: what `explore` is to look at. */
  readonly properties: unknown;
}

/** Whether a text is meant as a file: `./raft.ts`, `C:\raft.ts`, `raft.mjs`. Any other is an experiment's name. */
export const isPath = (text: string): boolean =>
  /^(\.{0,2}[\\/]|[a-z]:[\\/]|file:)|\.[cm]?[jt]s$/i.test(text);

/**
 * The source that a program or a command line names.
 *
 * @throws ArgumentError where there is no such file
 */
export function resolveSource(what: unknown): string {
  if (what instanceof URL || (typeof what === 'string' && isPath(what))) return fileNamed(String(what));
  if (typeof what === 'string') return what;
  const ours = experiments.find((one) => one === what);
  if (ours !== undefined) return ours.experiment;
  throw new ArgumentError(
    `Threads are told what to run by the name of an experiment, or by the file whose default export it is, such as new URL('./raft.js', import.meta.url), not by ${formatValue(what)}.`,
  );
}

function fileNamed(text: string): string {
  const url = text.startsWith('file:') ? text : pathToFileURL(resolve(text)).href;
  const found = resolveFile(url);
  if (found !== undefined && found === PROGRAM) {
    throw new ArgumentError(
      `${formatFileLocation(found)} is the program that runs: put the protocol into a file of its own, as each thread imports that file.`,
    );
  }
  if (found !== undefined) return found;
  const path = fileURLToPath(url);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    throw new ArgumentError(`'${text}' is a folder: name the file in it whose default export is the system.`);
  }
  throw new ArgumentError(`There is no file '${text}'${text === path ? '' : ` (${path})`}.`);
}

/** The file that Node was started with. */
const PROGRAM = process.argv[1] === undefined ? undefined : pathToFileURL(process.argv[1]).href;

export const isFileSource = (source: Source): source is string =>
  typeof source === 'string' && source.startsWith('file:');

/** How results and errors name a protocol that has no file. */
export const ANONYMOUS = { name: 'protocol', place: 'protocol.js' };

/** What a thread has imported. */
const imported = new Map<string, Promise<LoadedProtocol>>();

/**
 * The protocol that a source names. A file is imported once in each thread.
 *
 * @throws ArgumentError for an unknown name, or a file that exports something else, with its line; and what the file throws
 */
export async function loadProtocol(source: Source): Promise<LoadedProtocol> {
  const isProgram = typeof source !== 'string';
  if (!isProgram && !isFileSource(source)) {
    return { protocol: experimentNamed(source) as unknown as Protocol, properties: undefined };
  }
  const text = isProgram ? source.program : source;
  const known = imported.get(text) ?? (isProgram ? fromProgram(text) : fromFile(text));
  imported.set(text, known);
  return known;
}

async function fromProgram(text: string): Promise<LoadedProtocol> {
  const module = await quietly(() => importFile(`data:text/javascript,${encodeURIComponent(text)}`));
  return {
    protocol: protocolFromExport(await module.default, ANONYMOUS, module.parameters),
    properties: undefined,
  };
}

async function fromFile(url: string): Promise<LoadedProtocol> {
  const module = await quietly(() => importFile(url));
  const named = Object.keys(module).filter((name) => !['default', 'module.exports'].includes(name));
  if (!('default' in module)) {
    const there = named.length > 0 ? `, only ${named.join(', ')}` : '';
    throw new ArgumentError(
      `${formatFileLocation(url)} has no default export${there}: write \`export default system({ nodes: 3, role })\`, or a function from parameters to a system.`,
    );
  }
  // A promise may be exported. And where CommonJS was made of a module, what it exports lies one deeper.
  const exported = (await module.default) as { __esModule?: unknown; default?: unknown } | null;
  const value = exported?.__esModule === true ? exported.default : exported;
  const place = locateLine(url, /^\s*export\s+default\b|\bas\s+default\b|\bmodule\.exports\b/);
  const name = basename(fileURLToPath(url), extname(url));
  return {
    protocol: protocolFromExport(value, { name, place }, module.parameters),
    properties: module.properties,
  };
}

/**
 * In a thread, what a file prints when it is imported is dropped: the first thread has printed it. What its handlers print
 * later goes to stderr, away from the result.
 */
async function quietly<Answer>(load: () => Promise<Answer>): Promise<Answer> {
  if (isMainThread) return load();
  globalThis.console = new Console(new Writable({ write: (_, __, done) => done() }));
  try {
    return await load();
  } finally {
    globalThis.console = new Console(process.stderr);
  }
}
