/*
 * Warns if a default makes a built-in protocol answer another question than the call asks: a depth, a number of rounds or a size that
 * is too small, or loss on top of the user's crashes. A sweep is judged as a whole, because the advice must work at each of its points.
 * A loop cannot be, because a postponed warning is lost if a script throws or exits. So each warning names the sizes that it is about.
 */
import type { Parameters, System } from '../model/system.js';
import { isRecord } from '../util/argument-checks.js';
import { distinct, groupBy } from '../util/collections.js';
import { ArgumentError } from '../util/errors.js';
import { keepPerCell, printWarning } from '../util/warn-in-cell.js';
import { SCRIPTING_PARAMETERS } from './changed-copies.js';
import { areNoticesMuted } from './results/unproven-results.js';
import { type ExperimentCall, experimentCalls, type Specification, specifications } from './specification.js';
import type { Engine } from './supported-faults.js';

/** The specification of a protocol whose defaults can be too small for its other parameters. */
export interface SizedSpecification extends Specification {
  /**
   * Returns the least value of each parameter that the call's faults or mutant need, if some value is proven to be enough.
   * The parameters always have `traitors` and `crashed`, which include the faults of a search.
   */
  readonly findLeastValues?: (parameters: Parameters) => { readonly [name: string]: number };
}

type Call = Required<ExperimentCall>;

/** The options of a search that bear on the warning. They have not been validated yet. */
interface Search {
  readonly faults?: {
    readonly byzantine?: number | object;
    readonly crash?: number | { readonly nodes: readonly number[]; readonly atMost: number };
  };
  readonly timing?: string;
}

/** The value that a parameter should have in place of its default. */
interface Need {
  readonly call: Call;
  readonly name: string;
  readonly value: number;
  /** Those of the call, with the faults of the search. */
  readonly parameters: Parameters;
}

/** The other engines lose the messages that their options allow, whatever the rate. */
const ENGINES_WITH_LOSS: readonly Engine[] = ['sample', 'rare', 'solve'];

let usesFlags = false;

/** Chooses whether advice names the flags of the command line, or the parameters of a call. */
export function setAdviceSpelling(spelling: 'flags' | 'code'): void {
  usesFlags = spelling === 'flags';
}

/** Prints one warning for each default that does not suit some of the systems, which are all those of one call. */
export function warnOfDefaults(engine: Engine, systems: readonly System[], search: Search = {}): void {
  if (areNoticesMuted()) return;
  const needs = systems.flatMap((system) => [
    ...listSizeNeeds(system, search),
    ...(ENGINES_WITH_LOSS.includes(engine) ? listLossNeeds(system) : []),
  ]);
  for (const group of groupBy(needs, ({ call, name }) => `${call.system.name} ${name}`).values()) {
    const need = group.reduce((most, one) => (one.value > most.value ? one : most));
    const { call, name, value } = need;
    const affected = listCalls(systems).filter(
      ({ experiment, given }) => experiment === call.experiment && !(name in given),
    );
    const sequel = adviseOnEngine(engine, need, search);
    const advice =
      name === 'depth' ? adviseOnDepth(need, affected, sequel) : adviseValue(name, value, sequel);
    const usual = spell(name, call.system.parameters[name]);
    printWarning(
      `${call.system.name} has its default ${usual}, which ${describeProblem(need)}. ${advice} If you mean the default, give ${usual}.`,
    );
  }
}

/** Whether a system gets a warning that already says why it is outside its proven range. */
export const hasTooSmallDefault = (system: System): boolean => listSizeNeeds(system, {}).length > 0;

const listCalls = (systems: readonly System[]): Call[] =>
  systems.flatMap(({ roles }) => {
    const call = experimentCalls.get(roles);
    return call?.system && specifications.has(call.experiment) ? [call as Call] : [];
  });

const findLeastValues = ({ experiment }: Call, parameters: Parameters): { readonly [name: string]: number } =>
  (specifications.get(experiment) as SizedSpecification).findLeastValues?.(parameters) ?? {};

function listSizeNeeds(system: System, search: Search): Need[] {
  return listCalls([system]).flatMap((call) => {
    const parameters = { ...call.system.parameters, ...countFaults(call.system, search) };
    return Object.entries(findLeastValues(call, parameters))
      .filter(([name, value]) => !(name in call.given) && Number(call.system.parameters[name]) < value)
      .map(([name, value]) => ({ call, name, value, parameters }));
  });
}

/** An invalid number counts as none, because the search will refuse it. */
const readCount = (value: unknown): number => (Number.isInteger(value) ? Math.max(0, Number(value)) : 0);

/** Counts the faults of an experiment together with those of a search. */
function countFaults(system: System, { faults }: Search): { traitors: number; crashed: number } {
  const { byzantine, crash } = faults ?? {};
  const [traitors, crashed] = [readCount(system.parameters.traitors), readCount(system.parameters.crashed)];
  const listed = Object.keys(isRecord(byzantine) ? byzantine : {});
  const added = listed.filter((node) => !(node in system.faults.byzantine));
  const budget = isRecord(crash) ? Math.min(readCount(crash.atMost), readCount(crash.nodes?.length)) : crash;
  // A search need not use its whole budget, and it takes two survivors to disagree.
  const harmful = Math.min(readCount(budget), readCount(system.nodes - crashed - 2));
  return {
    // The traitors that a search chooses replace those of the experiment.
    traitors: typeof byzantine === 'number' ? readCount(byzantine) : traitors + added.length,
    crashed: crashed + harmful,
  };
}

/** Whether a search has changed the faults, so that `sample` and `depth: 'traitors'` would not see them. */
const hasSearchFaults = ({ call, parameters }: Need): boolean =>
  ['traitors', 'crashed'].some((name) => parameters[name] !== (call.system.parameters[name] ?? 0));

function listLossNeeds(system: System): Need[] {
  const { network, faults } = system;
  return listCalls([system]).flatMap((call) => {
    const hasDefaultLoss =
      !('loss' in call.given) && network === call.system.network && Number(call.system.parameters.loss) > 0;
    const hasOwnCrashes =
      faults.crash.length > 0 && ('crashed' in call.given || faults.crash !== call.system.faults.crash);
    const { parameters } = call.system;
    return hasDefaultLoss && hasOwnCrashes ? [{ call, name: 'loss', value: 0, parameters }] : [];
  });
}

/** Returns `most` + 1 if no size up to `most` is enough. */
function findLeastNodes(most: number, isEnough: (nodes: number) => boolean): number {
  let nodes = 1;
  while (nodes <= most && !isEnough(nodes)) nodes++;
  return nodes;
}

/** Completes "… has its default …, which". It names a range of sizes, so that a loop over them prints one warning. */
function describeProblem({ call, name, value, parameters }: Need): string {
  if (name === 'loss') return 'is added to your crashes';
  if (name === 'rounds') return `is too small for ${parameters.crashed} crashes`;
  if (name !== 'depth') return 'is too small for its mutant to do harm';
  const least = findLeastNodes(
    call.system.nodes,
    (nodes) => name in findLeastValues(call, { ...parameters, nodes }),
  );
  return `is too small for ${value} ${parameters.crashed ? 'faulty nodes' : 'traitors'} among ${least} or more nodes`;
}

function spell(name: string, value: unknown): string {
  if (usesFlags) return `--${name} ${value}`;
  if (Array.isArray(value)) return `${name}: ${value.length > 1 ? `[${value.join(', ')}]` : value}`;
  return `${name}: ${typeof value === 'string' ? `'${value}'` : value}`;
}

const spellEngine = (engine: Engine): string => (usesFlags ? `quorumlab ${engine}` : `${engine}()`);

/** Completes the advice if the new value of a parameter does not give the textbook's result with this engine alone. */
function adviseOnEngine(engine: Engine, need: Need, { timing }: Search): string {
  const { name } = need;
  if (name === 'acceptors' || name === 'leaders') {
    // A mutant needs an unusual order of messages, and three leaders have more states than `explore` visits by default.
    const findsHarm = engine === 'fuzz' || (engine === 'explore' && name === 'acceptors');
    return findsHarm ? '' : `, and search with ${spellEngine('fuzz')}`;
  }
  if (name === 'loss' || engine === 'sample' || engine === 'rare') return '';
  const synchronous = spell('timing', 'synchronous');
  if (engine === 'fuzz') return timing === 'synchronous' ? '' : `, and search with ${synchronous}`;
  if (engine !== 'explore') return `; if ${engine} then exceeds its limits, use ${spellEngine('sample')}`;
  const timed = hasSearchFaults(need) ? `${spellEngine('fuzz')} with ${synchronous}` : spellEngine('sample');
  return `, and use ${timed}, because explore ignores time`;
}

const adviseValue = (name: string, value: number | string, sequel: string): string =>
  `For the textbook's case, give ${spell(name, value)}${sequel}.`;

/** @param sequel the result of {@link adviseOnEngine} */
function adviseOnDepth(need: Need, calls: readonly Call[], sequel: string): string {
  const depth = hasSearchFaults(need) ? need.value : 'traitors';
  const deepest = depth === 'traitors' ? Math.max(...listValues(calls, 'traitors')) : depth;
  const largest = Math.max(...listValues(calls, 'nodes'));
  const least = findLeastNodes(largest, (nodes) =>
    canBuild(need.call.experiment, { nodes, traitors: deepest, depth: deepest }),
  );
  const advice = `${adviseValue('depth', depth, sequel)} A depth of ${deepest} needs at least ${least} nodes to run`;
  const refused = calls.filter((call) => !acceptsEnoughDepth(call, depth));
  if (refused.length === 0) return `${advice}.`;
  const formatSearch = usesFlags ? formatToleranceCommand : formatComparison;
  const search = depth === 'traitors' ? formatSearch(calls) : null;
  if (search !== null) return `For the textbook's case, run ${search}, which chooses the depth itself.`;
  return least <= need.call.system.nodes && refused.every(({ system }) => system.nodes < least)
    ? `${advice}, so leave out the smaller sizes.`
    : 'It cannot be built with enough depth for all that you ask, so try fewer nodes and traitors.';
}

/** Whether a call could be made with this depth. */
export function acceptsEnoughDepth(
  { experiment, given }: ExperimentCall,
  depth: number | 'traitors' = 'traitors',
): boolean {
  const deep = { ...given, depth };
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
