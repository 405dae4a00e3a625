/* What a call of `tolerance` may lack. A rate of `compare` may rest on a default or on a system's own faults, but a verdict would mislead. */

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
import { findOwnFaults } from '../state-space/search-budget.js';
import { explainObstacle } from '../trials/set-up.js';

/** The question at one size. */
export interface PosedSize {
  readonly question: Question;
  readonly faulty: number;
  /** Those with which the protocol was built. */
  readonly parameters: Parameters;
}

/**
 * @param asked its `faults` is the user's option, which replaces the system's faults
 * @param grid the sizes, as `compare` takes them
 */
export function listGaps(
  sizes: readonly PosedSize[],
  asked: Asked & { readonly faults?: object },
  grid: object,
): (Gap | null | false)[] {
  // An example should be one in which faulty nodes matter.
  const example = sizes.find(({ faulty }) => faulty > 0) ?? (sizes[0] as PosedSize);
  const { question } = example;
  const { system, criterion, isLossy } = question;
  const missing = question.values === null && findMissingInputs(system, criterion.properties);

  const why = explainMissingProperties(question);
  const stated =
    why === null
      ? listConditions(question).filter(({ outcome }) => !outcome)
      : listConsensus(question, asked);
  const subjects = sizes.map((one) => one.question);
  const undecided = isLossy ? null : findUndecidedNodes(subjects, stated);
  const properties = why !== null && !undecided ? suitBroadcast(stated, example) : stated;
  const values =
    asked.values ?? (question.values !== null && question.values.length > 1 ? question.values : undefined);

  const needsTiming = asked.timing === undefined && !declaresModel(system) && hasTimers(system);
  const [unsuitable] = sizes.flatMap((one) => listUnsuitableOutcomes(one.question, one.faulty));
  return [
    why !== null && {
      problem: `${why} The call below has those of ${properties === stated ? 'consensus' : 'a broadcast'}; for another problem, see the recipes in docs/properties.md.`,
      remedy: { options: { properties, values } },
      ...(!undecided && {
        flags: `--property ${properties.flatMap((one) => (one instanceof Code ? [] : one.name)).join()}`,
      }),
    },
    needsTiming && {
      problem:
        "The protocol has timers, so tolerance() needs `timing`: 'synchronous' if they end its rounds, or 'asynchronous' if it must be safe even when they fire early.",
      remedy: { options: { timing: question.timing } },
      flags: `--timing ${question.timing}`,
    },
    missing && askForValues(missing),
    undecided,
    unsuitable !== undefined && {
      problem: `The outcome \`${unsuitable.outcome}\` also counts faulty nodes, which never decide and have no state. First change it in the system. ${SKIP_FAULTY_NODES}`,
    },
    findOtherSearch(sizes, example, asked, grid, why === null && !undecided ? stated : undefined),
  ];
}

function explainMissingProperties(question: Question): string | null {
  const { system, criterion, conduct, isLossy } = question;
  // Against lies, even the two outcomes together tend to omit validity.
  const isAlone = criterion.source === 'outcome' && (conduct === 'lies' || !hasOwnOutcome(system, 'unsafe'));
  if (isAlone && !isLossy && isInRounds(system))
    return 'tolerance() needs `properties` beside the outcome `success`, which may leave out validity, so that even "always decide 0" would be proved.';
  if (flattenCriterion(question, listConditions(question)).properties.length > 0) return null;
  return criterion.source === 'properties'
    ? 'Under any loss, tolerance() judges only safety, but none of the `properties` is made by always().'
    : 'tolerance() needs `properties` for the traitors to violate.';
}

function listConsensus({ conduct, isLossy }: Question, { properties }: Asked): readonly Property[] {
  if (properties) return [consistency, ...properties.filter(({ name }) => name !== consistency.name)];
  return [consistency, conduct === 'crashes' ? validity : unanimity, ...(isLossy ? [] : [termination])];
}

/** Without timers, nobody can tell a faulty sender from a slow one, so `termination` asks too much. */
function suitBroadcast(
  properties: readonly Property[],
  { question }: PosedSize,
): readonly (Property | Code)[] {
  const sender = findSender(question.system);
  if (sender === undefined || hasTimers(question.system) || question.isLossy) return properties;
  const node = `nodes[${sender}]`;
  const delivery = `atEnd('delivery', ({ nodes }) => ${node}.crashed || ${node}.byzantine || ${node}.decided !== undefined)`;
  return [...properties.filter((one) => one !== termination), totality, new Code(delivery)];
}

/**
 * Names the function that applies the faults which `tolerance` cannot. That is `compare` wherever possible, because a budget for any
 * loss would judge less than the call has asked for.
 *
 * @param properties those to pass to `fuzz`, which has no defaults, unless another gap supplies them
 */
function findOtherSearch(
  sizes: readonly PosedSize[],
  example: PosedSize,
  asked: Asked & { readonly faults?: object },
  grid: object,
  properties: readonly Property[] | undefined,
): Gap | null {
  const withFaults =
    asked.faults === undefined
      ? [example, ...sizes].find((one) => findOwnFaults(one.question.system))
      : undefined;
  const { question, faulty, parameters } = withFaults ?? example;
  const { system, conduct, isLossy, timing, values } = question;
  const own = withFaults && findOwnFaults(system);
  const isSearchable = (conduct === 'lies' && !isLossy) || (isInRounds(system) && timing === 'synchronous');
  if (!own && isSearchable) return null;
  const problem = own
    ? `tolerance() cannot apply the ${formatList(own.names)} that the system declares. To leave them out, add \`faults: {}\`.`
    : `tolerance() takes ${isLossy ? "faults: { lose: 'any' }" : "`crashed` or strategy: 'crash'"} only for a protocol that inRounds() has made, with synchronous timing.`;

  const isComparable =
    conduct === 'crashes'
      ? system.faults.crash.every(isDownThroughout)
      : faulty === 0 || explainObstacle(system) === null;
  if (!isLossy && isComparable) {
    const options = { strategy: undefined, faults: undefined, bound: undefined, limits: undefined };
    return {
      problem: `${problem} To apply these faults, use compare().`,
      remedy: { name: 'compare', grid, options },
    };
  }
  const faults = {
    ...own?.budget,
    ...(isLossy && { lose: 'any' }),
    ...(faulty > 0 && {
      [conduct === 'crashes' ? 'crash' : 'byzantine']:
        faulty + (conduct === 'crashes' && own ? system.faults.crash.length : 0),
    }),
  };
  const judged = properties?.filter(
    (one) => (!isLossy || one.kind === 'always') && (asked.properties || BUILT_IN_PROPERTIES.includes(one)),
  );
  const outcomes = flattenCriterion(question, listConditions(question)).properties.flatMap(
    ({ name, outcome }) =>
      outcome
        ? new Code(
            `atEnd('${name}', (end, system) => ${outcome === 'unsafe' ? '!' : ''}system.outcomes.${outcome}(end, system))`,
          )
        : [],
  );
  return {
    problem: `${problem} To search one size with these faults, use fuzz(). For a proof without traitors, on the system's own inputs, use explore().`,
    remedy: {
      name: 'fuzz',
      subject: `protocol(${formatSource(parameters)})`,
      grid: undefined,
      options: {
        ...(judged && { properties: [...judged, ...outcomes] }),
        ...(values && { values }),
        timing,
        strategy: undefined,
        faults,
      },
    },
  };
}
