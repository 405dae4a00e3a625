/*
 * Warns if a default makes a built-in protocol answer another question than the call asks: a depth, a number of rounds or a size that
 * is too small, or loss on top of the user's crashes. A sweep is judged as a whole, because the advice must work at each of its points.
 */
import type { Parameters, System } from '../model/system.js';
import { distinct, groupBy } from '../util/collections.js';
import { ArgumentError } from '../util/errors.js';
import { keepPerCell, printWarning } from '../util/warn-in-cell.js';
import { SCRIPTING_PARAMETERS } from './changed-copies.js';
import { areNoticesMuted } from './results/unproven-results.js';
import { type ExperimentCall, experimentCalls, type Specification, specifications } from './specification.js';
import type { Engine } from './supported-faults.js';

/** The specification of a protocol whose defaults can be too small for its other parameters. */
export interface SizedSpecification extends Specification {
  /** Returns the least value of each parameter that the call's faults or mutant need, if any value helps. */
  readonly findLeastValues?: (parameters: Parameters) => { readonly [name: string]: number };
}

type Call = Required<ExperimentCall>;

/** The value that a parameter should have in place of its default. */
interface Need {
  readonly call: Call;
  readonly name: string;
  readonly value: number;
}

const PROBLEMS: { readonly [parameter: string]: string } = {
  depth: 'is too small for its traitors',
  rounds: 'is too small for its crashes',
  acceptors: 'is too small for its mutant to do harm',
  leaders: 'is too small for its mutant to do harm',
  loss: 'is added to your crashes',
};

/** The other engines lose the messages that their options allow, whatever the rate. */
const ENGINES_WITH_LOSS: readonly Engine[] = ['sample', 'rare', 'solve'];

let usesFlags = false;

/** Chooses whether advice names the flags of the command line, or the parameters of a call. */
export function setAdviceSpelling(spelling: 'flags' | 'code'): void {
  usesFlags = spelling === 'flags';
}

/** Prints one warning for each default that does not suit some of the systems, which are all those of one call. */
export function warnOfDefaults(engine: Engine, systems: readonly System[]): void {
  if (areNoticesMuted()) return;
  const needs = systems.flatMap((system) => [
    ...listSizeNeeds(system),
    ...(ENGINES_WITH_LOSS.includes(engine) ? listLossNeeds(system) : []),
  ]);
  for (const group of groupBy(needs, ({ call, name }) => `${call.system.name} ${name}`).values()) {
    const { call, name, value } = group.reduce((most, need) => (need.value > most.value ? need : most));
    const affected = listCalls(systems).filter(
      ({ experiment, given }) => experiment === call.experiment && !(name in given),
    );
    const advice =
      name === 'depth'
        ? adviseOnDepth(engine, affected)
        : `For the textbook's case, give ${spell(name, value)}${adviseOnEngine(engine, name)}.`;
    const usual = spell(name, call.system.parameters[name]);
    printWarning(
      `${call.system.name} has its default ${usual}, which ${PROBLEMS[name]}. ${advice} If you mean the default, give ${usual}.`,
    );
  }
}

/** Whether a system gets a warning that already says why it is outside its proven range. */
export const hasTooSmallDefault = (system: System): boolean => listSizeNeeds(system).length > 0;

const listCalls = (systems: readonly System[]): Call[] =>
  systems.flatMap(({ roles }) => {
    const call = experimentCalls.get(roles);
    return call?.system && specifications.has(call.experiment) ? [call as Call] : [];
  });

function listSizeNeeds(system: System): Need[] {
  return listCalls([system]).flatMap((call) => {
    const { parameters } = call.system;
    const specification: SizedSpecification | undefined = specifications.get(call.experiment);
    const least = specification?.findLeastValues?.(parameters) ?? {};
    return Object.entries(least)
      .filter(([name, value]) => !(name in call.given) && Number(parameters[name]) < value)
      .map(([name, value]) => ({ call, name, value }));
  });
}

function listLossNeeds(system: System): Need[] {
  const { network, faults } = system;
  return listCalls([system]).flatMap((call) => {
    const hasDefaultLoss =
      !('loss' in call.given) && network === call.system.network && Number(call.system.parameters.loss) > 0;
    const hasOwnCrashes =
      faults.crash.length > 0 && ('crashed' in call.given || faults.crash !== call.system.faults.crash);
    return hasDefaultLoss && hasOwnCrashes ? [{ call, name: 'loss', value: 0 }] : [];
  });
}

function spell(name: string, value: unknown): string {
  if (usesFlags) return `--${name} ${value}`;
  if (Array.isArray(value)) return `${name}: ${value.length > 1 ? `[${value.join(', ')}]` : value}`;
  return `${name}: ${typeof value === 'string' ? `'${value}'` : value}`;
}

const spellEngine = (engine: Engine): string => (usesFlags ? `quorumlab ${engine}` : `${engine}()`);

/** Completes the advice if the new value of a parameter does not give the textbook's result with this engine alone. */
function adviseOnEngine(engine: Engine, name: string): string {
  if (name === 'acceptors' || name === 'leaders') {
    // A mutant needs an unusual order of messages, and three leaders have more states than `explore` visits by default.
    const findsHarm = engine === 'fuzz' || (engine === 'explore' && name === 'acceptors');
    return findsHarm ? '' : `, and search with ${spellEngine('fuzz')}`;
  }
  if (name === 'loss' || engine === 'sample' || engine === 'rare') return '';
  if (engine === 'fuzz') return `, and search with ${spell('timing', 'synchronous')}`;
  const reason = engine === 'explore' ? 'ignores time' : 'may then exceed its limits';
  return `, and use ${spellEngine('sample')}, because ${engine} ${reason}`;
}

function adviseOnDepth(engine: Engine, calls: readonly Call[]): string {
  if (calls.every(acceptsEnoughDepth))
    return `For the textbook's case, give ${spell('depth', 'traitors')}${adviseOnEngine(engine, 'depth')}.`;
  const search = usesFlags ? formatToleranceCommand(calls) : formatComparison(calls);
  return search === null
    ? 'It cannot be built with enough depth for all that you ask, so try fewer nodes and traitors.'
    : `For the textbook's case, run ${search}, which chooses the depth itself.`;
}

/** Whether a call could be made with `depth: 'traitors'`. */
export function acceptsEnoughDepth({ experiment, given }: ExperimentCall): boolean {
  const deep = { ...given, depth: 'traitors' };
  if (given.strategy === 'worst') return canBuild(experiment, deep);
  // A search for the worst positions takes too long to try here. Only under loss can it have too many of them.
  const searched = SCRIPTING_PARAMETERS.find((name) => given[name] === 'worst');
  return searched === undefined
    ? canBuild(experiment, deep)
    : !given.loss && canBuild(experiment, { ...deep, [searched]: undefined });
}

const listValues = (calls: readonly Call[], name: string): number[] =>
  distinct(calls.map(({ system }) => Number(system.parameters[name] ?? 0)));

/** Returns null if `compare`, which builds each size for the most traitors that it tolerates, would refuse one. */
function formatComparison(calls: readonly Call[]): string | null {
  const [{ experiment }] = calls as [Call];
  const nodes = listValues(calls, 'nodes');
  const findDepth = specifications.get(experiment)?.maxTraitors;
  if (!nodes.every((size) => canBuild(experiment, { nodes: size, traitors: 0, depth: findDepth?.(size) })))
    return null;
  // `compare` needs a loyal node to judge.
  const traitors = listValues(calls, 'traitors').filter((count) => count < Math.max(...nodes));
  const loss = listValues(calls, 'loss');
  const grid = Object.entries({ nodes, traitors, ...(loss.some(Boolean) && { loss }) });
  const variable = experiment.experiment.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return `compare(${variable}, { ${grid.map(([name, values]) => spell(name, values)).join(', ')} })`;
}

/** The command line has no `compare`. Returns null if `tolerance`, which builds each size for its own traitors, would refuse one. */
function formatToleranceCommand(calls: readonly Call[]): string | null {
  const [{ experiment }] = calls as [Call];
  const [nodes, traitors] = [listValues(calls, 'nodes'), listValues(calls, 'traitors')];
  const isAccepted = (size: number, count: number): boolean =>
    size - count < 2 || canBuild(experiment, { nodes: size, traitors: 0, depth: count });
  if (!nodes.every((size) => traitors.every((count) => isAccepted(size, count)))) return null;
  return `quorumlab tolerance ${experiment.experiment} ${spell('nodes', nodes)} ${spell('traitors', traitors)}`;
}

/** Building may take a second, which a loop over trials must not repeat. */
const getKnownCalls = keepPerCell(() => new Map<string, boolean>());

function canBuild(experiment: Call['experiment'], given: object): boolean {
  const known = getKnownCalls();
  const key = JSON.stringify([experiment.experiment, given]);
  if (!known.has(key)) {
    try {
      experiment(given);
      known.set(key, true);
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      known.set(key, false);
    }
  }
  return known.get(key) === true;
}
