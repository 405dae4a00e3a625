import { type Exploration, type ExploreProgress, exploreSteps } from '../engines/explore/explore.js';
import type { ReduceOptions } from '../engines/explore/reduction/plan-reductions.js';
import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import {
  consistency,
  type Property,
  sometimes,
  termination,
  validity,
} from '../engines/state-space/properties.js';
import { referencePaxos, referencePaxosFaults } from '../experiments/paxos/reference-paxos.js';
import { locateLine } from '../loader/format-file-location.node.js';
import { loadProtocol } from '../loader/load-protocol.node.js';
import type { System } from '../model/system.js';
import { ArgumentError } from '../util/errors.js';
import { formatCoverage, formatExploration, formatStopReason } from './format-exploration.js';
import { type Flags, parseNumberFlags } from './parameter-flags.js';

export interface ExploreRequest {
  readonly source: string;
  readonly given: { readonly [name: string]: number | string };
  readonly flags: Flags;
  /** Parameters that do not apply to exploration. */
  readonly excluded: readonly string[];
}

/** The report, and the messages for an interrupted search and for open verdicts (empty if they do not apply). */
export interface ExploreOutput {
  readonly text: string;
  readonly stopped: string;
  readonly open: string;
}

/**
 * Runs the search that the flags describe, and formats its result.
 *
 * @param onProgress called periodically; returns true to stop the search
 * @throws ArgumentError for an invalid flag, and ProtocolError for a handler that breaks a rule of the model
 */
export async function runExploration(
  { source, given, flags, excluded }: ExploreRequest,
  onProgress: (progress: ExploreProgress) => boolean | Promise<boolean>,
): Promise<ExploreOutput> {
  const { protocol, properties: fileProperties } = await loadProtocol(source);
  const system = protocol(given);
  const properties = resolveProperties(
    flags.property as string | undefined,
    system,
    checkFileProperties(fileProperties, source),
  );
  const faults = parseFaults(flags, system);
  const reduce = parseReductions(flags, system, properties);
  const { threads: workers = 1, ...limits } = parseNumberFlags(flags, 'threads', 'states', 'depth');
  const startTime = performance.now();
  const steps = exploreSteps(system, { properties, faults, reduce, workers, limits });
  let step = steps.next();
  while (!step.done) step = steps.next((await onProgress(step.value)) ? 'stop' : undefined);
  const exploration = step.value;
  const seconds = (performance.now() - startTime) / 1000;
  const parameters = Object.fromEntries(
    Object.entries(system.parameters).filter(([name]) => !excluded.includes(name)),
  );
  const result = { ...exploration, parameters };
  const isOpen = exploration.properties.some(({ verdict }) => verdict === 'open');
  const cutOff =
    exploration.stopped === null
      ? 'The search for a counterexample reached its limit'
      : formatStopReason(exploration);
  const limitFlag = exploration.stopped === 'depth' ? '--max-depth' : '--max-states';
  const advice = exploration.stopped === 'outside' ? '' : `: raise ${limitFlag}, or explore a smaller system`;
  const showsCoverage = flags.coverage === true || exploration.warning !== undefined;
  return {
    text: flags.json
      ? `${JSON.stringify(toJson(result, seconds, showsCoverage))}\n`
      : formatExploration(result, faults, seconds, reduce) + (showsCoverage ? formatCoverage(result) : ''),
    stopped: exploration.stopped === 'interrupted' ? formatStopReason(exploration) : '',
    open: isOpen ? `${cutOff}. Some verdicts are open${advice}.` : '',
  };
}

function toJson(
  { system, parameters, states, transitions, depth, complete, properties, warning, coverage }: Exploration,
  seconds: number,
  showsCoverage: boolean,
) {
  return {
    model: system,
    parameters,
    states,
    transitions,
    depth,
    complete,
    properties: properties.map(({ name, kind, verdict, steps, cycle }) =>
      kind === 'eventually' ? { name, verdict, steps, cycle } : { name, verdict, steps },
    ),
    ...(warning !== undefined && { warning }),
    ...(showsCoverage && { coverage }),
    seconds: Number(seconds.toFixed(3)),
  };
}

/** Validates a file's `properties` export. */
function checkFileProperties(exported: unknown, source: string): readonly Property[] {
  if (exported === undefined) return [];
  if (Array.isArray(exported) && exported.every((one) => typeof one?.holds === 'function')) return exported;
  throw new ArgumentError(
    `${locateLine(source, /^\s*export\b.*\bproperties\b/)}: The export \`properties\` must be an array of properties, such as [always('one leader', ({ nodes }) => …)].`,
  );
}

/** Resolves `--property` against the built-in properties, those of the file, and the system's outcomes. */
function resolveProperties(
  given: string | undefined,
  { name, outcomes }: System,
  fileProperties: readonly Property[],
): Property[] {
  if (given === undefined) return fileProperties.length > 0 ? [...fileProperties] : [consistency];
  const known = new Map<string, Property>(
    Object.entries(outcomes).map(([outcome, holds]) => [outcome, sometimes(outcome, holds)]),
  );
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

/** Parses the fault flags. A mutant that needs a particular fault gets it by default. */
function parseFaults(flags: Flags, system: System): ExploreFaults {
  const mutants = system.name === referencePaxos.experiment ? referencePaxosFaults(system) : {};
  return {
    lose: parseLose(flags.lose as string),
    ...parseNumberFlags(flags, 'duplicate'),
    ...mutants,
    ...parseNumberFlags(flags, 'crash', 'recover'),
  };
}

function parseLose(text: string): number | 'any' {
  if (text === 'any') return 'any';
  if (text === 'none') return 0;
  if (/^\d+$/.test(text)) return Number(text);
  throw new ArgumentError(`--lose must be none, any or a whole number, but is '${text}'.`);
}

/** Parses the reduction flags. `explore` makes the same checks, but its errors name options instead of flags. */
function parseReductions(
  flags: Flags,
  { name, symmetry: groups }: System,
  properties: Property[],
): ReduceOptions {
  const symmetry = flags.symmetry === true;
  if (symmetry && groups.length === 0) {
    throw new ArgumentError(`${name} declares no interchangeable nodes. Remove --symmetry.`);
  }
  const liveness = properties.find(({ kind }) => kind === 'eventually');
  if (symmetry && liveness) {
    throw new ArgumentError(
      `${liveness.name} is a liveness property, which cannot be checked with symmetry reduction. Remove --symmetry.`,
    );
  }
  return { symmetry, partialOrder: flags.partialOrder === true, dropDead: flags.dropDead === true };
}
