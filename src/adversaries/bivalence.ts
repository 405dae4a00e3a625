import { system } from '../model/system.js';
import { checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { resolveAliases } from '../util/option-aliases.js';
import { findBivalentSchedule } from './bivalence/bivalent-schedule.js';
import { buildConfigurationGraph, type ConfigurationGraph } from './bivalence/configuration-graph.js';
import { CoinTossed, Configurations } from './bivalence/configurations.js';
import { DecisionSearch } from './bivalence/decision-search.js';
import { findNonTerminatingRun } from './bivalence/non-terminating-run.js';
import {
  type Bivalence,
  type FoundSchedule,
  nonTerminationResult,
  outsideResult,
  undecidedResult,
  violationResult,
} from './bivalence/results.js';
import { findSilentSchedule } from './bivalence/silent-node-schedule.js';
import { computeValences } from './bivalence/valence.js';
import type { Roles } from './refutation.js';

export interface BivalenceOptions {
  readonly nodes: number;
  /** Where there is no end of configurations: for how many steps to keep the protocol undecided. Default 1,000. */
  readonly steps?: number;
  /**
   * `states`: the state space counts as infinite if one assignment of inputs has more configurations than this. Default: 5,000.
   */
  readonly limits?: { readonly states?: number };
  /** @deprecated Use `limits.states`. */
  readonly maxConfigurations?: number;
}

/**
 * Defeats any deterministic protocol for consensus in an asynchronous system in which one node may crash (slide "Consensus in
 * Asynchronous Systems"). Inputs are 0 and 1.
 *
 * Where there are finitely many configurations, it looks at all of them. Then agreement or validity is broken; or there is a node
 * whose silence keeps the others waiting; or a schedule that goes round for ever, with nobody down and nothing put off for ever.
 *
 * Where there is no end of them, as with rounds or terms, it takes the proof's step again and again: from a configuration in which
 * both 0 and 1 can still be decided to another one, such that what was due the longest has happened. (Where the inputs settle what is
 * decided, one node is silent, and its input is what the others wait for.) The verdict `undecided` says for how many steps. It claims
 * nothing beyond them; the theorem does.
 *
 * Source: M. J. Fischer, N. A. Lynch and M. S. Paterson, "Impossibility of distributed consensus with one faulty process", Journal of
 * the ACM 32 (1985).
 *
 * @param protocol a role for all nodes, or a function from a node's number to its role
 * @throws ArgumentError for an option out of range
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const patient = bivalence(waitForAll, { nodes: 3 });
 * [patient.verdict, patient.condition, patient.crashed]   // ['defeated', 'termination', 0]
 * const careful = benOrNode({ tolerates: 1, otherwise: 'keep' });
 * bivalence(careful, { nodes: 3, steps: 50 }).verdict     // 'undecided'
 */
export function bivalence(protocol: Roles, options: BivalenceOptions): Bivalence {
  const given = resolveAliases('bivalence', options, { maxConfigurations: 'limits.states' });
  checkOptionNames('bivalence', given, ['nodes', 'steps', 'limits']);
  checkOptionNames('limits of bivalence', given.limits ?? {}, ['states']);
  const nodes = checkInteger('nodes of bivalence', options.nodes, 1, 12);
  const steps = checkInteger('steps of bivalence', options.steps ?? 1_000, 1);
  const most = checkInteger('limits.states', given.limits?.states ?? 5_000, 1);
  if (nodes === 1) return outsideResult('n ≥ 2', 'There is nobody to agree with.');
  const systems = inputsOf(nodes).map((inputs) =>
    system({ name: 'protocol', nodes, role: protocol, inputs }),
  );
  const ordered = systems[0]?.roles.find(({ needs }) => needs?.inOrder !== undefined)?.needs?.inOrder;
  if (ordered !== undefined) {
    return outsideResult('messages may overtake each other', `The protocol needs them in order: ${ordered}.`);
  }
  try {
    return decided(
      systems.map((one) => new Configurations(one)),
      most,
      steps,
    );
  } catch (error) {
    if (!(error instanceof CoinTossed)) throw error;
    return outsideResult(
      'deterministic',
      `Node ${error.node} tosses a coin, and nobody can choose how it falls.`,
    );
  }
}

/** All inputs there are: those that are all the same first, where what is wrong is the simplest. */
const inputsOf = (nodes: number): number[][] =>
  Array.from({ length: 2 ** nodes }, (_, bits) =>
    Array.from({ length: nodes }, (_, node) => (bits >> node) & 1),
  ).sort((a, b) => new Set(a).size - new Set(b).size);

function decided(all: readonly Configurations[], most: number, steps: number): Bivalence {
  const graphs: ConfigurationGraph[] = [];
  for (const one of all) {
    const graph = buildConfigurationGraph(one, most);
    if (graph.violation !== null) return violationResult(one, graph.violation.events, graph.violation);
    if (!graph.isComplete) return withoutEnd(all, most, steps);
    graphs.push(graph);
  }
  // Inputs first with which both decisions are possible.
  const isBivalent = (graph: ConfigurationGraph) => computeValences(graph)[0] === 'both';
  const ordered = graphs.toReversed().sort((a, b) => Number(isBivalent(b)) - Number(isBivalent(a)));
  // Nobody decides, or at least one node does not; with nobody down, or one node.
  const nodes = [...(all[0] as Configurations).system.inputs.keys()];
  for (const waiting of [null, ...nodes]) {
    for (const crashed of [null, ...nodes].filter((one) => one === null || one !== waiting)) {
      for (const graph of ordered) {
        const endless = findNonTerminatingRun(graph, crashed, waiting);
        if (endless !== null) return nonTerminationResult(graph, endless);
      }
    }
  }
  throw new Error('a mistake in bivalence: the theorem says that there is such a run');
}

/** There is no end of configurations. */
function withoutEnd(all: readonly Configurations[], most: number, steps: number): Bivalence {
  const mixedFirst = all.toReversed();
  // Where one node has crashed there may be few: the case of the proof's lemma 2.
  for (const one of mixedFirst) {
    for (const crashed of one.system.inputs.keys()) {
      const graph = buildConfigurationGraph(one, most / 20, crashed);
      if (graph.violation !== null) return violationResult(one, graph.violation.events, graph.violation);
      const endless = graph.isComplete ? findNonTerminatingRun(graph, crashed, null) : null;
      if (endless !== null) return { ...nonTerminationResult(graph, endless), valences: null };
    }
  }
  let longest: FoundSchedule | null = null;
  const finders: DecisionSearch[] = [];
  for (const one of mixedFirst) {
    const finder = new DecisionSearch(one);
    finders.push(finder);
    const { violation, events, stages } = findBivalentSchedule(finder, steps);
    if (violation !== null)
      return violationResult(one, [...events, ...violation.events], violation, violation.crashed);
    if (longest === null || events.length > longest.events.length) {
      longest = { pair: [one, one], silent: null, events, stages };
    }
    if (events.length >= steps) return undecidedResult(longest, steps);
  }
  const hanging = findSilentSchedule(finders, steps);
  const isLonger = hanging !== null && hanging.events.length > (longest?.events.length ?? 0);
  return undecidedResult(isLonger ? hanging : (longest as FoundSchedule), steps);
}
