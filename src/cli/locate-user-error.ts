import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { formatFileLocation } from '../loader/format-file-location.node.js';
import type { AnyRole } from '../model/role.js';
import type { System } from '../model/system.js';
import { ProtocolError } from '../util/errors.js';
import { locateFunction } from './function-location.js';

/**
 * What to tell of an error that comes from a user's file, with the line that was typed: `lease.ts:12: …`.
 *
 * @param system whose handlers it may be about
 * @returns undefined where it does not come from there
 */
export function formatUserError(error: unknown, system?: System): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { message } = error;
  const ownPlace = /^(file:\S+?):(\d+): /.exec(message);
  if (ownPlace !== null) return at(ownPlace[1], ownPlace[2], message.slice(ownPlace[0].length));
  const missing = missingImport(message);
  if (missing !== undefined) return missing;
  const place =
    placeOf(error) ?? (error instanceof ProtocolError ? placeOfHandler(error, system) : undefined);
  if (place === undefined) return error instanceof ProtocolError ? message : undefined;
  if (/^Cannot find module 'quorumlab'\n/.test(message)) {
    return at(
      ...place,
      "require does not find 'quorumlab' here: write `import { … } from 'quorumlab'` in an .mjs file.",
    );
  }
  const kind = KNOWN.includes(error.name) ? '' : `${error.name}: `;
  return at(...place, `${kind}${message}`);
}

/** Errors whose message says all there is to say. */
const KNOWN = ['ArgumentError', 'ProtocolError', 'SyntaxError', 'Error'];

type Place = readonly [url: string, line: string];

const at = (url = '', line = '', text = ''): string => `${formatFileLocation(url, Number(line))}: ${text}`;

/** The library, as it was built. */
const OURS = new URL('../', import.meta.url).href;

/** The line of the user's that was running, or that could not be read, at the first beginning of it all. */
function placeOf(error: Error): Place | undefined {
  const cause = error.cause instanceof Error ? placeOf(error.cause) : undefined;
  if (cause !== undefined) return cause;
  for (const line of error.stack?.split('\n') ?? []) {
    // A syntax error has its place alone on the first line.
    const found =
      /^(file:\S+):(\d+)$/.exec(line) ??
      /(?:^\s+at |\()(?:async )?((?:file:|\/|[A-Z]:\\).+?):(\d+):\d+\)?$/.exec(line);
    if (found === null) continue;
    const [, where = '', number = ''] = found;
    const url = where.startsWith('file:') ? where : pathToFileURL(where).href;
    // What lies below the command line has called it.
    if (url.startsWith(`${OURS}cli/`)) return undefined;
    if (!url.startsWith(OURS) && !url.includes('/node_modules/')) return [url, number];
  }
  return undefined;
}

/** Where the handler stands that answered what it may not: by then it runs no more. */
function placeOfHandler({ node, handler }: ProtocolError, system: System | undefined): Place | undefined {
  const [part = '', ...name] = handler.split(' ');
  const role = system?.roles[node] as (AnyRole & { readonly [part: string]: unknown }) | undefined;
  const found = role?.[part] as { readonly [name: string]: unknown } | undefined;
  const handling = name.length === 0 ? found : found?.[name.join(' ')];
  const place = typeof handling === 'function' ? locateFunction(handling) : undefined;
  return place === undefined || place[0].startsWith(OURS) ? undefined : place;
}

/** Node says who imports what there is not, but not in which line. */
function missingImport(message: string): string | undefined {
  const found = /^Cannot find (?:module|package) '(.+?)' imported from (.+?)(?:\n|$)/.exec(message);
  if (found === null) return undefined;
  const [, what = '', from = ''] = found;
  const url = from.startsWith('file:') ? from : pathToFileURL(from).href;
  const name = what.split(/[\\/]/).at(-1) as string;
  const lines = readFileSync(fileURLToPath(url), 'utf8').split('\n');
  const line = lines.findIndex((text) =>
    new RegExp(`['"/]${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}['"]`).test(text),
  );
  const isPackage = message.startsWith('Cannot find package');
  const said = isPackage
    ? `there is no package '${what}' here: ${adviseInstall(what)}.`
    : `there is no file '${formatFileLocation(pathToFileURL(what).href)}' to import.`;
  return at(url, String(line + 1), said);
}

/** Our own packages are on no registry: installing one by name would fetch somebody else's code. */
function adviseInstall(name: string): string {
  const own = /^quorumlab(?:-(export|kernel))?$/.exec(name.toLowerCase());
  if (own === null) return `install it with \`npm install ${name}\``;
  const folder = own[1] === undefined ? '/path/to/clone' : `/path/to/clone/${own[1]}`;
  return `install '${own[0]}' from a clone that is set up, with \`npm install ${folder}\``;
}
