import { Console } from 'node:console';
import { statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { Writable } from 'node:stream';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { checkBuilder } from '../engines/builders/random-builder.js';
import { linkProgram } from '../engines/closures/library-modules.js';
import { experimentNamed, experiments } from '../experiments/registry.js';
import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { expandPath } from '../util/files/user-path.js';
import { formatFileLocation, locateLine } from './format-file-location.node.js';
import { importFile } from './import-file.node.js';
import { type Protocol, protocolFromExport } from './protocol-from-export.js';
import { resolveFile } from './resolve-file.node.js';

/**
 * A reference to a protocol that can be sent to a worker: an experiment's name, a file URL, or the source of an ES
 * module that exports the protocol as its default and imports only `quorumlab`.
 */
export type Source = string | { readonly program: string };

/** The exports of a protocol file. */
export interface LoadedProtocol {
  readonly protocol: Protocol;
  /** The properties for `explore` to check. */
  readonly properties?: unknown;
  /** The timing model for `fuzz` and `tolerance`. */
  readonly timing?: unknown;
}

/** Whether a string is a file path, such as `./raft.ts`, `C:\raft.ts` or `raft.mjs`, and not an experiment's name. */
export const isPath = (text: string): boolean =>
  /^((\.{0,2}|~)[\\/]|[a-z]:[\\/]|file:)|\.[cm]?[jt]s$/i.test(text);

/**
 * Resolves an experiment, its name, a path or a URL to a source.
 *
 * @throws ArgumentError if the file does not exist
 */
export function resolveSource(what: unknown): string {
  if (what instanceof URL || (typeof what === 'string' && isPath(what)))
    return resolveProtocolFile(String(what));
  if (typeof what === 'string') return what;
  const ours = experiments.find((one) => one === what);
  if (ours !== undefined) return ours.experiment;
  throw new ArgumentError(
    `The protocol must be an experiment or its name, a system, a function that returns a system, or a file such as new URL('./raft.js', import.meta.url), but is ${formatValue(what)}.`,
  );
}

function resolveProtocolFile(text: string): string {
  const url = text.startsWith('file:') ? text : pathToFileURL(resolve(expandPath(text))).href;
  const found = resolveFile(url);
  if (found !== undefined && found === PROGRAM) {
    throw new ArgumentError(
      `${formatFileLocation(found)} is the running program. Move the protocol to its own file, because every worker imports that file.`,
    );
  }
  if (found !== undefined) return found;
  const path = fileURLToPath(url);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    throw new ArgumentError(`'${text}' is a folder. Give the path of the file that exports the system.`);
  }
  throw new ArgumentError(`There is no file '${text}'${text === path ? '' : ` (${path})`}.`);
}

/** The file that Node was started with. */
const PROGRAM = process.argv[1] === undefined ? undefined : pathToFileURL(process.argv[1]).href;

export const isFileSource = (source: Source): source is string =>
  typeof source === 'string' && source.startsWith('file:');

/** How results and errors name a protocol that has no file. */
export const ANONYMOUS = { name: 'protocol', place: 'protocol.js' };

const imported = new Map<string, Promise<LoadedProtocol>>();

/**
 * Loads the protocol that a source refers to. Each thread imports a file once.
 *
 * @throws ArgumentError if the name is unknown or the file exports something else, and anything that the file throws
 */
export async function loadProtocol(source: Source): Promise<LoadedProtocol> {
  const isProgram = typeof source !== 'string';
  if (!isProgram && !isFileSource(source))
    return { protocol: experimentNamed(source) as unknown as Protocol };
  const text = isProgram ? source.program : source;
  const known = imported.get(text) ?? (isProgram ? loadProgram(text) : loadFile(text));
  imported.set(text, known);
  return known;
}

async function loadProgram(text: string): Promise<LoadedProtocol> {
  const module = await importQuietly(() =>
    importFile(`data:text/javascript,${encodeURIComponent(linkProgram(text))}`),
  );
  return { protocol: protocolFromExport(await module.default, ANONYMOUS, module.parameters) };
}

async function loadFile(url: string): Promise<LoadedProtocol> {
  const module = await importQuietly(() => importFile(url));
  if (!('default' in module)) {
    const named = Object.keys(module).filter((name) => name !== 'module.exports');
    const others = named.length > 0 ? `, only ${named.join(', ')}` : '';
    throw new ArgumentError(
      `${formatFileLocation(url)} has no default export${others}. Write \`export default system({ nodes: 3, role })\`, or export a function from parameters to a system.`,
    );
  }
  // The export may be a promise. A module compiled to CommonJS nests its default export one level deeper.
  const exported = (await module.default) as { __esModule?: unknown; default?: unknown } | null;
  const value = exported?.__esModule === true ? exported.default : exported;
  if (isMainThread) checkBuilder(value);
  const place = locateLine(url, /^\s*export\s+default\b|\bas\s+default\b|\bmodule\.exports\b/);
  const name = basename(fileURLToPath(url), extname(url));
  return {
    protocol: protocolFromExport(value, { name, place }, module.parameters),
    properties: module.properties,
    timing: module.timing,
  };
}

/**
 * In a worker, drops what a file prints on import, because the main thread has already printed it. Later output from
 * handlers goes to stderr, to keep it out of the result.
 */
async function importQuietly<Answer>(load: () => Promise<Answer>): Promise<Answer> {
  if (isMainThread) return load();
  globalThis.console = new Console(new Writable({ write: (_, __, done) => done() }));
  try {
    return await load();
  } finally {
    globalThis.console = new Console(process.stderr);
  }
}
