/*
 * Finds what a call of `tolerance` lacks. `compare` may fall back on a default, because it only reports a rate. `tolerance` says "proved"
 * or "broken", which would mislead if it rested on properties, timing or inputs that the user never chose, or ignored the system's faults.
 *
 * For example, take a protocol that has timers and the inputs 0 and 1, and that `inRounds` has not made. The call
 *
 *   tolerance(protocol, { nodes: [4], traitors: [1] })
 *
 * says neither what the traitor should violate nor whether the timers can be trusted. Each of these two gaps has an explanation and a
 * remedy, from which `refuseGaps` writes one error that ends with the completed call:
 *
 *   tolerance(protocol, { nodes: [4], traitors: [1] },
 *     { properties: [consistency, unanimity, termination], values: [0, 1], timing: 'synchronous' })
 *
 * No option helps if `tolerance` cannot apply the faults at all. The remedy is then a call of `compare` or `fuzz`.
 */

import type { Parameters } from '../../model/system.js';
import { formatList } from '../../util/text/format-text.js';
import { isDownThroughout } from '../faults/faulty-nodes.js';
import {
  BUILT_IN_PROPERTIES,
  consistency,
  type Property,
  termination,
  totality,
  unanimity,
  validity,
} from '../properties/properties.js';
import { findSender, hasOwnOutcome, SKIP_FAULTY_NODES } from '../question/criterion.js';
import { askForValues, findMissingInputs } from '../question/missing-inputs.js';
import { hasTimers } from '../question/question.js';
import type { Asked, Question } from '../question/record.js';
import { Code, formatSource, type Gap } from '../question/refusal.js';
import { isInRounds } from '../question/round-model.js';
import {
  declaresModel,
  flattenCriterion,
  listConditions,
  listUnsuitableOutcomes,
} from '../question/tolerance-criterion.js';
import { findUndecidedNodes } from '../question/undecided-nodes.js';
import { findOwnFaults, type OwnFaults } from '../state-space/search-budget.js';
import { explainObstacle } from '../trials/set-up.js';

/** The question at one size. */
export interface PosedSize {
  readonly question: Question;
  /** The number of traitors, or of nodes that crash. */
  readonly faulty: number;
  /** Those with which the protocol was built. */
  readonly parameters: Parameters;
}

/** The options as the user has given them. `faults` replaces the system's own faults. */
type AskedOptions = Asked & { readonly faults?: object };

/**
 * Lists the gaps of a call in the order in which the error names them, with null for each that it does not have. Where two remedies
 * set the same option, the later one wins.
 *
 * @param grid the sizes, as `compare` takes them
 */
export function listGaps(sizes: readonly PosedSize[], asked: AskedOptions, grid: object): (Gap | null)[] {
  // One size stands for all in the remedies. It should be one in which faulty nodes matter.
  const example = sizes.find(({ faulty }) => faulty > 0) ?? (sizes[0] as PosedSize);
  const { question } = example;
  const missingInputs =
    question.values === null ? findMissingInputs(question.system, question.criterion.properties) : null;

  // The completed call must not be refused again. So undecided nodes are looked for under the properties that it will have: the
  // call's own, or else those of consensus.
  const whyProperties = explainMissingProperties(question);
  const properties =
    whyProperties === null
      ? listConditions(question).filter(({ outcome }) => !outcome)
      : listConsensusProperties(question, asked);
  const questions = sizes.map((size) => size.question);
  // Under any loss, only safety is judged, so no node has to decide.
  const undecided = question.isLossy ? null : findUndecidedNodes(questions, properties);
  const keepsProperties = whyProperties === null && undecided === null;

  return [
    whyProperties === null
      ? null
      : askForProperties(whyProperties, properties, question, asked, undecided !== null),
    findTimingGap(question, asked),
    missingInputs && askForValues(missingInputs),
    undecided,
    findOutcomeGap(sizes),
    findFaultGap(sizes, example, asked, grid, keepsProperties ? properties : undefined),
  ];
}

/** Says why the call needs `properties`, or more of them. Null if it has enough to judge. */
function explainMissingProperties(question: Question): string | null {
  const { system, criterion, conduct, isLossy } = question;
  // Against crashes, the outcomes `success` and `unsafe` together suffice. Against lies, even those tend to omit validity.
  const mayOmitValidity =
    criterion.source === 'outcome' && (conduct === 'lies' || !hasOwnOutcome(system, 'unsafe'));
  // Only a protocol in rounds can be proved, and so be proved wrongly.
  if (mayOmitValidity && !isLossy && isInRounds(system))
    return 'tolerance() needs `properties` beside the outcome `success`, which may leave out validity, so that even "always decide 0" would be proved.';
  if (flattenCriterion(question, listConditions(question)).properties.length > 0) return null;
  // The user's properties can all be left out only under loss.
  return criterion.source === 'properties'
    ? 'Under any loss, tolerance() judges only safety, but none of the `properties` is made by always().'
    : 'tolerance() needs `properties` for the traitors to violate.';
}

/** Lists the properties of consensus under the question's faults. If the user has given some, they only lack safety, and get that. */
function listConsensusProperties({ conduct, isLossy }: Question, { properties }: Asked): readonly Property[] {
  if (properties) return [consistency, ...properties.filter(({ name }) => name !== consistency.name)];
  return [consistency, conduct === 'crashes' ? validity : unanimity, ...(isLossy ? [] : [termination])];
}

/**
 * Suggests the properties of consensus, or of a broadcast if the system is one.
 *
 * @param hasUndecidedNodes whether the gap of such nodes follows. Its remedy rewrites those of consensus, in a way that no flag can.
 */
function askForProperties(
  why: string,
  consensus: readonly Property[],
  question: Question,
  asked: Asked,
  hasUndecidedNodes: boolean,
): Gap {
  const broadcast = hasUndecidedNodes ? null : adaptToBroadcast(consensus, question);
  const properties = broadcast ?? consensus;
  // The completed call shows which inputs the properties are judged on.
  const values =
    asked.values ?? (question.values !== null && question.values.length > 1 ? question.values : undefined);
  const names = properties.flatMap((one) => (one instanceof Code ? [] : one.name));
  return {
    problem: `${why} The call below has those of ${broadcast ? 'a broadcast' : 'consensus'}; for another problem, see the recipes in docs/properties.md.`,
    remedy: { options: { properties, values } },
    ...(!hasUndecidedNodes && { flags: `--property ${names.join()}` }),
  };
}

/**
 * Replaces `termination` in a broadcast without timers, where nobody can tell a faulty sender from a slow one. Instead, all loyal nodes
 * or none must deliver, and a loyal sender must. Returns null for any other system, and under loss, where only safety counts.
 */
function adaptToBroadcast(
  consensus: readonly Property[],
  { system, isLossy }: Question,
): readonly (Property | Code)[] | null {
  const sender = findSender(system);
  if (sender === undefined || hasTimers(system) || isLossy) return null;
  const node = `nodes[${sender}]`;
  const delivery = `atEnd('delivery', ({ nodes }) => ${node}.crashed || ${node}.byzantine || ${node}.decided !== undefined)`;
  return [...consensus.filter((one) => one !== termination), totality, new Code(delivery)];
}

/** A protocol in rounds, or a built-in one, declares its timing. For any other with timers, the verdict depends on a choice. */
function findTimingGap({ system, timing }: Question, asked: Asked): Gap | null {
  if (asked.timing !== undefined || declaresModel(system) || !hasTimers(system)) return null;
  return {
    problem:
      "The protocol has timers, so tolerance() needs `timing`: 'synchronous' if they end its rounds, or 'asynchronous' if it must be safe even when they fire early.",
    remedy: { options: { timing } },
    flags: `--timing ${timing}`,
  };
}

/** An outcome that asks something of a faulty node would call every size broken. It is part of the system, so no call is a remedy. */
function findOutcomeGap(sizes: readonly PosedSize[]): Gap | null {
  const [unsuitable] = sizes.flatMap(({ question, faulty }) => listUnsuitableOutcomes(question, faulty));
  if (unsuitable === undefined) return null;
  return {
    problem: `The outcome \`${unsuitable.outcome}\` also counts faulty nodes, which never decide and have no state. First change it in the system. ${SKIP_FAULTY_NODES}`,
  };
}

/**
 * Finds faults that `tolerance` cannot apply, and names the function that can. They are of two kinds: those that the system declares,
 * such as a loss rate, and crashes or loss in the call, unless the protocol runs in synchronous rounds.
 *
 * @param properties those to pass to `fuzz`, which has no defaults. Undefined if another gap supplies them.
 */
function findFaultGap(
  sizes: readonly PosedSize[],
  example: PosedSize,
  asked: AskedOptions,
  grid: object,
  properties: readonly Property[] | undefined,
): Gap | null {
  // A system may declare faults at some sizes only. The remedy is then written for one of those.
  const sizeWithFaults =
    asked.faults === undefined
      ? [example, ...sizes].find(({ question }) => findOwnFaults(question.system))
      : undefined;
  const size = sizeWithFaults ?? example;
  const { system, conduct, isLossy, timing } = size.question;
  const own = sizeWithFaults ? findOwnFaults(system) : null;
  const isSearchable = (conduct === 'lies' && !isLossy) || (isInRounds(system) && timing === 'synchronous');
  if (own === null && isSearchable) return null;
  const problem = own
    ? `tolerance() cannot apply the ${formatList(own.names)} that the system declares. To leave them out, add \`faults: {}\`.`
    : `tolerance() takes ${isLossy ? "faults: { lose: 'any' }" : "`crashed` or strategy: 'crash'"} only for a protocol that inRounds() has made, with synchronous timing.`;

  // In a remedy, `undefined` removes a part of the call that the other function does not take.
  // `compare` comes first, because it keeps the system's rates. Under a budget for any loss, `fuzz` would judge only safety.
  if (canCompare(size)) {
    const options = { strategy: undefined, faults: undefined, bound: undefined, limits: undefined };
    return {
      problem: `${problem} To apply these faults, use compare().`,
      remedy: { name: 'compare', grid, options },
    };
  }
  const { question, parameters } = size;
  return {
    problem: `${problem} To search one size with these faults, use fuzz(). For a proof without traitors, on the system's own inputs, use explore().`,
    remedy: {
      name: 'fuzz',
      subject: `protocol(${formatSource(parameters)})`,
      grid: undefined,
      options: {
        ...(properties && { properties: listFuzzProperties(properties, question, asked) }),
        ...(question.values && { values: question.values }),
        timing,
        strategy: undefined,
        faults: buildFuzzBudget(size, own),
      },
    },
  };
}

/** Whether `compare` can add the faulty nodes of a size to the system's own faults. It has rates of loss, but no "any loss". */
function canCompare({ question: { system, conduct, isLossy }, faulty }: PosedSize): boolean {
  if (isLossy) return false;
  if (conduct === 'crashes') return system.faults.crash.every(isDownThroughout);
  return faulty === 0 || explainObstacle(system) === null;
}

/** Combines the system's own faults with those of the call. A system that crashes one node, with `crashed: 2`, gets `crash: 3`. */
function buildFuzzBudget({ question, faulty }: PosedSize, own: OwnFaults | null): object {
  const { system, conduct, isLossy } = question;
  const ownCrashes = own ? system.faults.crash.length : 0;
  const faultyNodes = conduct === 'crashes' ? { crash: faulty + ownCrashes } : { byzantine: faulty };
  return { ...own?.budget, ...(isLossy && { lose: 'any' }), ...(faulty > 0 && faultyNodes) };
}

/** Lists what `fuzz` must be given in order to judge the same as `tolerance`. It ignores outcomes, so they are written as properties. */
function listFuzzProperties(
  properties: readonly Property[],
  question: Question,
  asked: Asked,
): (Property | Code)[] {
  const isJudged = (one: Property): boolean => !question.isLossy || one.kind === 'always';
  // The completed call can refer only to a property that the library exports, or that the user has given.
  const canBeNamed = (one: Property): boolean =>
    Boolean(asked.properties) || BUILT_IN_PROPERTIES.includes(one);
  const outcomes = flattenCriterion(question, listConditions(question)).properties.flatMap(
    ({ name, outcome }) => {
      if (!outcome) return [];
      const negation = outcome === 'unsafe' ? '!' : '';
      return new Code(
        `atEnd('${name}', (end, system) => ${negation}system.outcomes.${outcome}(end, system))`,
      );
    },
  );
  return [...properties.filter((one) => isJudged(one) && canBeNamed(one)), ...outcomes];
}
