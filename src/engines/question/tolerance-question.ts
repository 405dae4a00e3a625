/* The question of `tolerance`, which asks for a verdict on properties. It gives those, and its timing, to the rules that it shares with `compare`. */
import type { End, System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { markAsCache } from '../../util/memoize.js';
import { BITS } from '../attacks/restore-protocol.js';
import { isInRounds } from '../attacks/rounds/round-model.js';
import { listInputValues } from '../fuzz/timed/inputs.js';
import { probe } from '../simulate/check-setup.js';
import { specifications } from '../specification.js';
import {
  atEnd,
  consistency,
  type Property,
  termination,
  unanimity,
  validity,
} from '../state-space/properties.js';
import {
  countsFaultyNodes,
  hasOwnOutcome,
  SKIP_FAULTY_NODES,
  safeOutcome,
  successOutcome,
} from './criterion.js';
import { listPossibleInputs } from './inputs.js';
import { type Asked, type Question, resolveQuestion } from './question.js';

export interface ToleranceQuestion extends Question {
  /** Whether any message may be lost. Only safety is then judged. */
  readonly isLossy: boolean;
  /** The system's inputs, if some or all of the properties are judged on those alone. */
  readonly ownInputs: readonly Value[] | null;
  /** The names of the properties that stand for the system's outcomes. */
  readonly outcomes: readonly string[];
  /** Says why an outcome is not judged. */
  readonly warning: string | null;
}

/** Harm comes first, because an attack on it says more. */
const OUTCOMES = { unsafe: safeOutcome, success: successOutcome };

/** Returns the properties that a protocol has without the option, apart from its outcomes. */
function listUsualProperties(
  system: System,
  { hasLies = true, isConsensus = true } = {},
): readonly Property[] {
  if (isInRounds(system)) {
    if (!isConsensus) return hasOwnOutcome(system, 'unsafe') ? [] : [consistency];
    return [consistency, ...(hasLies ? [] : [validity]), unanimity, termination];
  }
  const specification = specifications.get(system.outcomes);
  return specification?.timing ? specification.properties : [];
}

/** Whether `tolerance` has something to judge without the option `properties`. */
export const hasDefaultProperties = (system: System): boolean =>
  listUsualProperties(system).length > 0 || Object.keys(OUTCOMES).some((name) => hasOwnOutcome(system, name));

export function resolveToleranceQuestion(
  system: System,
  asked: Asked & Pick<ToleranceQuestion, 'isLossy'>,
  traitors: number,
): ToleranceQuestion {
  const { conduct = 'lies', isLossy } = asked;
  // No protocol makes progress if every message is lost.
  const isJudged = (one: Property): boolean => !isLossy || one.kind === 'always' || one === safeOutcome;
  const own = asked.properties
    ? []
    : Object.entries(OUTCOMES).filter(([name, one]) => hasOwnOutcome(system, name) && isJudged(one));
  const { outcomes, warning } = chooseOutcomes(
    system,
    own,
    traitors === 0 ? null : conduct === 'crashes' ? 'crashed' : 'byzantine',
  );
  const hasLies = conduct === 'lies' && !(isLossy && traitors === 0);
  // Against crashes and loss, an outcome `success` replaces consensus, as in `compare`, unless it had to be left out.
  const isReplaced =
    (conduct === 'crashes' || isLossy) && hasOwnOutcome(system, 'success') && warning === null;
  const usual = (
    asked.properties ?? listUsualProperties(system, { hasLies, isConsensus: !isReplaced })
  ).filter(isJudged);
  // A built-in protocol's model comes with its properties.
  const specification = asked.properties ? undefined : specifications.get(system.outcomes);
  const hasInputs = listInputValues(system).length > 0;
  const hasOnlyOutcomes = usual.length === 0 && hasInputs;
  const question = resolveQuestion(
    { ...system, outcomes: {} },
    {
      properties: usual,
      conduct,
      values:
        asked.values ?? (specification?.needsWorstInputs ? BITS : hasOnlyOutcomes ? 'fixed' : undefined),
      timing: asked.timing ?? specification?.timing ?? (isInRounds(system) ? 'synchronous' : 'asynchronous'),
      malformed: asked.malformed ?? (specification === undefined || specification.maxTraitors !== undefined),
    },
    { hasTraitors: true, variesInputs: true },
  );
  // Consensus in rounds must respect its inputs, even if the nodes never read them.
  const isWithoutInputs = question.values === null && question.inputSource === 'system';
  const inputs = isWithoutInputs && isInRounds(system) ? listPossibleInputs(system) : question;

  const keepsInputs = inputs.values === null || (asked.values === undefined && outcomes.length > 0);
  const ownInputs = hasInputs && keepsInputs ? system.inputs : null;
  const judged = outcomes.map((one) => (ownInputs && inputs.values ? restrictToInputs(one, ownInputs) : one));
  return {
    ...question,
    system,
    values: inputs.values,
    inputSource: inputs.inputSource,
    criterion: { ...question.criterion, properties: [...usual, ...judged] },
    isLossy,
    ownInputs,
    outcomes: outcomes.map(({ name }) => name),
    warning,
  };
}

/**
 * An outcome that was written for runs without faulty nodes would call every size broken, so it is left out.
 *
 * @param fault the kind of faulty node, or null if there is none
 */
function chooseOutcomes(
  system: System,
  own: readonly [name: string, property: Property][],
  fault: 'crashed' | 'byzantine' | null,
): { outcomes: Property[]; warning: string | null } {
  const end = own.length > 0 && fault ? probe({ ...system, outcomes: {} }, 0, {})?.end : undefined;
  const unsuitable = own.filter(([, one]) => end && fault && countsFaultyNodes(one, system, end, fault));
  const nodes =
    fault === 'crashed'
      ? 'crashed nodes, which may never decide'
      : 'traitors, which never decide and have no state';
  const warnings = unsuitable.map(
    ([name]) =>
      `The outcome \`${name}\` also counts ${nodes}, so it is not judged with them. ${SKIP_FAULTY_NODES}`,
  );
  return {
    outcomes: own.filter((one) => !unsuitable.includes(one)).map(([, property]) => property),
    warning: warnings.join(' ') || null,
  };
}

/** The only inputs on which a property is judged, for those that `restrictToInputs` has made. */
export const restrictedInputs = markAsCache(new WeakMap<Property, readonly Value[]>());

/** An outcome does not see the inputs, so it may count on the system's own. On others, it holds. */
function restrictToInputs({ name, holds }: Property, own: readonly Value[]): Property {
  const restricted = atEnd(
    name,
    (end: End, system) =>
      end.nodes.some(({ byzantine }, id) => !byzantine && !deepEqual(system.inputs[id], own[id])) ||
      holds(end, system),
  );
  restrictedInputs.set(restricted, own);
  return restricted;
}
