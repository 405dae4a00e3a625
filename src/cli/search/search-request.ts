import {
  consistency,
  obedience,
  type Property,
  sometimes,
  survivorAgreement,
  termination,
  totality,
  unanimity,
  validity,
} from '../../engines/properties/properties.js';
import { locateLine } from '../../loader/format-file-location.node.js';
import { loadProtocol } from '../../loader/load-protocol.node.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Flags } from '../parameter-flags.js';

/** A search as the command line describes it. It is plain data, so that it can be sent to a thread. */
export interface SearchRequest {
  readonly engine: 'explore' | 'fuzz' | 'tolerance';
  readonly source: string;
  readonly given: { readonly [name: string]: number | string };
  /** For `tolerance`, the parameters that have several values. `given` has the first of each. */
  readonly axes?: { readonly [name: string]: readonly (number | string)[] };
  readonly flags: Flags;
  /** Parameters that do not apply to the search. */
  readonly excluded: readonly string[];
}

/** The report, and the messages for an interrupted search and for an incomplete one (empty if they do not apply). */
export interface SearchOutput {
  readonly text: string;
  readonly stopped: string;
  readonly open: string;
}

export interface SearchProgress {
  readonly line: string;
  /** Whether the search will not ask again whether to stop. */
  readonly isLast: boolean;
}

/** Called periodically. Returns true to stop the search. */
export type ReportProgress = (progress: SearchProgress) => boolean | Promise<boolean>;

/** Builds the system of a request, with the parameters that apply and the properties to check. */
export async function loadSearch({ source, given, flags, excluded }: SearchRequest) {
  const { protocol, properties: exported, timing } = await loadProtocol(source);
  const system = protocol(given);
  const properties = resolveProperties(
    flags.property as string | undefined,
    system,
    checkFileProperties(exported, source),
  );
  return {
    protocol,
    timing,
    system,
    parameters: Object.fromEntries(
      Object.entries(system.parameters).filter(([name]) => !excluded.includes(name)),
    ),
    /** Those that the flag or the file names, or else `consistency`. */
    properties: properties ?? [consistency],
    namesProperties: properties !== undefined,
  };
}

export function parseBudget(flag: string, text: string): number | 'any' {
  if (text === 'any') return 'any';
  if (text === 'none') return 0;
  if (/^\d+$/.test(text)) return Number(text);
  throw new ArgumentError(`--${flag} must be none, any or a whole number, but is '${text}'.`);
}

/** Validates a file's `properties` export. */
function checkFileProperties(exported: unknown, source: string): readonly Property[] {
  if (exported === undefined) return [];
  if (Array.isArray(exported) && exported.every((one) => typeof one?.holds === 'function')) return exported;
  throw new ArgumentError(
    `${locateLine(source, /^\s*export\b.*\bproperties\b/)}: The export \`properties\` must be an array of properties, such as [always('one leader', ({ nodes }) => …)].`,
  );
}

/** Resolves `--property` against the built-in properties, those of the file, and the system's outcomes. Undefined if neither names any. */
function resolveProperties(
  given: string | undefined,
  { name, outcomes }: System,
  fileProperties: readonly Property[],
): Property[] | undefined {
  if (given === undefined) return fileProperties.length > 0 ? [...fileProperties] : undefined;
  const known = new Map<string, Property>(
    Object.entries(outcomes).map(([outcome, holds]) => [outcome, sometimes(outcome, holds)]),
  );
  // An outcome with one of these names keeps it.
  for (const property of [obedience, survivorAgreement, totality, unanimity])
    if (!known.has(property.name)) known.set(property.name, property);
  for (const property of [consistency, validity, termination, ...fileProperties])
    known.set(property.name, property);
  return given.split(',').map((word) => {
    const property = known.get(word.trim());
    if (property !== undefined) return property;
    throw new ArgumentError(
      `${name} has no property '${word.trim()}'. Choose from ${[...known.keys()].sort().join(', ')}.`,
    );
  });
}
