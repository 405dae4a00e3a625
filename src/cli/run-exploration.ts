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
import { type Flags, parseNumber } from './parameter-flags.js';

export interface ExploreRequest {
  readonly source: string;
  readonly given: { readonly [name: string]: number | string };
  readonly flags: Flags;
  /** Parameters that mean nothing here. */
  readonly leftOut: readonly string[];
}

/** What to print, and why it was stopped, or what is open. */
export interface ExploreOutput {
  readonly text: string;
  readonly stopped: string;
  readonly open: string;
}

/**
 * Searches as the flags say, and puts into words what it found.
 *
 * @param tell given now and then how far it is; answers whether it is to stop
 * @throws ArgumentError for a flag that cannot be, and ProtocolError for a handler that breaks a rule
 */
export async function runExploration(
  { source, given, flags, leftOut }: ExploreRequest,
  tell: (progress: ExploreProgress) => boolean | Promise<boolean>,
): Promise<ExploreOutput> {
  const { protocol, properties: own } = await loadProtocol(source);
  const system = protocol(given);
  const properties = propertiesOf(flags.property as string | undefined, system, ownProperties(own, source));
  const faults = faultsOf(flags, system);
  const reduce = reduceOf(flags, system, properties);
  const threads = parseNumber('threads', flags.threads as string);
  const began = performance.now();
  const exploration = await searched(
    exploreSteps(system, { properties, faults, reduce, threads, limits: limitsOf(flags) }),
    tell,
  );
  const seconds = (performance.now() - began) / 1000;
  const parameters = Object.fromEntries(
    Object.entries(system.parameters).filter(([name]) => !leftOut.includes(name)),
  );
  const shown = { ...exploration, parameters };
  const isOpen = exploration.properties.some(({ verdict }) => verdict === 'open');
  const cutOff =
    exploration.stopped === null
      ? 'The search for a run against it was cut off'
      : formatStopReason(exploration);
  const showsCoverage = flags.coverage === true || exploration.warning !== undefined;
  return {
    text: flags.json
      ? `${JSON.stringify(asJson(shown, seconds, showsCoverage))}\n`
      : formatExploration(shown, faults, seconds, reduce) + (showsCoverage ? formatCoverage(shown) : ''),
    stopped: exploration.stopped === 'interrupted' ? formatStopReason(exploration) : '',
    open: isOpen ? `${cutOff}; what lies beyond it is open.` : '',
  };
}

async function searched(
  steps: Generator<ExploreProgress, Exploration, 'stop' | undefined>,
  tell: (progress: ExploreProgress) => boolean | Promise<boolean>,
): Promise<Exploration> {
  for (let isToStop = false; ; ) {
    const { done, value } = steps.next(isToStop ? 'stop' : undefined);
    if (done) return value;
    isToStop = await tell(value);
  }
}

function asJson(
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

/** What a file exports as its properties. */
function ownProperties(exported: unknown, source: string): readonly Property[] {
  if (exported === undefined) return [];
  if (Array.isArray(exported) && exported.every((one) => typeof one?.holds === 'function')) return exported;
  throw new ArgumentError(
    `${locateLine(source, /^\s*export\b.*\bproperties\b/)}: The export properties must be an array of claims, such as [always('one leader', ({ nodes }) => …)].`,
  );
}

/** The properties of a list: ready-made ones, those of the file, or outcomes of the system. */
function propertiesOf(
  given: string | undefined,
  { name, outcomes }: System,
  own: readonly Property[],
): Property[] {
  if (given === undefined) return own.length > 0 ? [...own] : [consistency];
  const known = new Map<string, Property>(
    Object.entries(outcomes).map(([outcome, holds]) => [outcome, sometimes(outcome, holds)]),
  );
  for (const property of [consistency, validity, termination, ...own]) known.set(property.name, property);
  return given.split(',').map((word) => {
    const property = known.get(word.trim());
    if (property !== undefined) return property;
    throw new ArgumentError(
      `There is no property '${word.trim()}' of ${name}; there are ${[...known.keys()].sort().join(', ')}.`,
    );
  });
}

/** What may go wrong: what the flags say, and for a mutant that needs a fault to show, that fault. */
function faultsOf({ lose, duplicate, crash, recover }: Flags, system: System): ExploreFaults {
  const mutants = system.name === referencePaxos.experiment ? referencePaxosFaults(system) : {};
  return {
    lose: losesOf(lose as string),
    duplicate: parseNumber('duplicate', duplicate as string),
    ...mutants,
    ...(typeof crash === 'string' ? { crash: parseNumber('crash', crash) } : {}),
    ...(typeof recover === 'string' ? { recover: parseNumber('recover', recover) } : {}),
  };
}

function losesOf(text: string): number | 'any' {
  if (text === 'any') return 'any';
  if (text === 'none') return 0;
  if (/^\d+$/.test(text)) return Number(text);
  throw new ArgumentError(`--lose must be none, any or a whole number, but is '${text}'.`);
}

/** What may be left out. Where symmetry does not go, it is said here, in flags: `explore` would speak of its options. */
function reduceOf(flags: Flags, { name, symmetry: groups }: System, properties: Property[]): ReduceOptions {
  const symmetry = flags.symmetry === true;
  if (symmetry && groups.length === 0) {
    throw new ArgumentError(`${name} names no interchangeable nodes: leave out --symmetry.`);
  }
  const onRuns = properties.find(({ kind }) => kind === 'eventually');
  if (symmetry && onRuns) {
    throw new ArgumentError(
      `${onRuns.name} is about whole runs, in which each node matters by itself: leave out --symmetry.`,
    );
  }
  return { symmetry, partialOrder: flags.partialOrder === true, dropDead: flags.dropDead === true };
}

function limitsOf({ states, depth }: Flags): { readonly states?: number; readonly depth?: number } {
  return {
    ...(typeof states === 'string' ? { states: parseNumber('states', states) } : {}),
    ...(typeof depth === 'string' ? { depth: parseNumber('depth', depth) } : {}),
  };
}
