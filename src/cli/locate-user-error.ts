import { readFileSync } from 'node:fs';
import { type Debugger, type Runtime, Session } from 'node:inspector';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { formatFileLocation } from '../loader/format-file-location.node.js';
import type { AnyRole } from '../model/role.js';
import type { System } from '../model/system.js';
import { ProtocolError } from '../util/arguments/errors.js';

/**
 * Formats an error from a user's file with its location, as in `lease.ts:12: …`.
 *
 * @param system the system whose handlers the error may refer to
 * @returns undefined if the error did not come from user code
 */
export function formatUserError(error: unknown, system?: System): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { message } = error;
  const prefix = /^(file:\S+?):(\d+): /.exec(message);
  if (prefix !== null) return withLocation(prefix[1], prefix[2], message.slice(prefix[0].length));
  const missing = formatMissingImport(message);
  if (missing !== undefined) return missing;
  const location =
    locateInStack(error) ?? (error instanceof ProtocolError ? locateHandler(error, system) : undefined);
  if (location === undefined) return error instanceof ProtocolError ? message : undefined;
  if (/^Cannot find module 'quorumlab'\n/.test(message)) {
    return withLocation(
      ...location,
      "require() cannot find 'quorumlab' here. Write `import { … } from 'quorumlab'` in an .mjs file.",
    );
  }
  const kind = PLAIN_ERRORS.includes(error.name) ? '' : `${error.name}: `;
  return withLocation(...location, `${kind}${message}`);
}

/** Error names that add nothing to the message. */
const PLAIN_ERRORS = ['ArgumentError', 'ProtocolError', 'SyntaxError', 'Error'];

type Location = readonly [url: string, line: string];

const withLocation = (url = '', line = '', text = ''): string =>
  `${formatFileLocation(url, Number(line))}: ${text}`;

const LIBRARY_URL = new URL('../', import.meta.url).href;

/** Finds the innermost user frame in the stack of the error's root cause. */
function locateInStack(error: Error): Location | undefined {
  const cause = error.cause instanceof Error ? locateInStack(error.cause) : undefined;
  if (cause !== undefined) return cause;
  for (const line of error.stack?.split('\n') ?? []) {
    // A syntax error has its location alone on the first line.
    const found =
      /^(file:\S+):(\d+)$/.exec(line) ??
      /(?:^\s+at |\()(?:async )?((?:file:|\/|[A-Za-z]:\\|\\\\).+?):(\d+):\d+\)?$/.exec(line);
    if (found === null) continue;
    const [, where = '', number = ''] = found;
    const url = where.startsWith('file:') ? where : pathToFileURL(where).href;
    // Frames below the command line belong to its caller.
    if (url.startsWith(`${LIBRARY_URL}cli/`)) return undefined;
    if (!url.startsWith(LIBRARY_URL) && !url.includes('/node_modules/')) return [url, number];
  }
  return undefined;
}

/** Locates a handler that returned an invalid result, and so is no longer on the stack. */
function locateHandler({ node, handler }: ProtocolError, system: System | undefined): Location | undefined {
  const [part = '', ...name] = handler.split(' ');
  const role = system?.roles[node] as (AnyRole & { readonly [part: string]: unknown }) | undefined;
  const found = role?.[part] as { readonly [name: string]: unknown } | undefined;
  const handling = name.length === 0 ? found : found?.[name.join(' ')];
  const location = typeof handling === 'function' ? locateFunction(handling) : undefined;
  return location === undefined || location[0].startsWith(LIBRARY_URL) ? undefined : location;
}

/** Adds the line number that Node omits from a missing-import error. */
function formatMissingImport(message: string): string | undefined {
  const found = /^Cannot find (?:module|package) '(.+?)' imported from (.+?)(?:\n|$)/.exec(message);
  if (found === null) return undefined;
  const [, specifier = '', from = ''] = found;
  const url = from.startsWith('file:') ? from : pathToFileURL(from).href;
  const name = specifier.split(/[\\/]/).at(-1) as string;
  const lines = readFileSync(fileURLToPath(url), 'utf8').split('\n');
  const line = lines.findIndex((text) =>
    new RegExp(`['"/]${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}['"]`).test(text),
  );
  const isPackage = message.startsWith('Cannot find package');
  const problem = isPackage
    ? `cannot find the package '${specifier}': ${adviseInstall(specifier)}.`
    : `cannot find the imported file '${formatFileLocation(pathToFileURL(specifier).href)}'. Check its path.`;
  return withLocation(url, String(line + 1), problem);
}

/** Our own packages are on no registry: installing one by name would fetch somebody else's code. */
function adviseInstall(name: string): string {
  const own = /^quorumlab(?:-(export|kernel))?$/.exec(name.toLowerCase());
  if (own === null) return `install it with \`npm install ${name}\``;
  const folder = own[1] === undefined ? '/path/to/clone' : `/path/to/clone/${own[1]}`;
  return `install '${own[0]}' from a clone that is set up, with \`npm install ${folder}\``;
}

/** Finds the file and line where a function is defined. Only the inspector exposes this. */
function locateFunction(fn: unknown): readonly [url: string, line: string] | undefined {
  const session = new Session();
  session.connect();
  const urls = new Map<string, string>();
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  const globals = globalThis as { soughtFunction?: unknown };
  globals.soughtFunction = fn;
  let result: readonly [string, string] | undefined;
  // A session in the same thread answers synchronously.
  session.post('Debugger.enable');
  session.post('Runtime.evaluate', { expression: 'soughtFunction' }, (_, answer) => {
    const { objectId } = (answer as Runtime.EvaluateReturnType).result;
    session.post('Runtime.getProperties', { objectId: objectId as string }, (_, properties) => {
      const { internalProperties = [] } = properties as Runtime.GetPropertiesReturnType;
      const location = internalProperties.find(({ name }) => name === '[[FunctionLocation]]')?.value?.value as
        | Debugger.Location
        | undefined;
      const url = urls.get(location?.scriptId ?? '');
      if (location !== undefined && url) result = [url, String(location.lineNumber + 1)];
    });
  });
  delete globals.soughtFunction;
  session.disconnect();
  return result?.[0].startsWith('file:') ? result : undefined;
}
