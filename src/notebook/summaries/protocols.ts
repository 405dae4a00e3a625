/* The summaries of an experiment, a system and a role. */
import {
  findChangedProtocol,
  hasTossingRoles,
  tossesInputs,
} from '../../engines/built-ins/changed-copies.js';
import { getUnprovenPoint } from '../../engines/built-ins/unproven-results.js';
import { listHandlerNames } from '../../engines/explore/diagnostics/coverage.js';
import { listSettings } from '../../engines/results/result-provenance.js';
import type { Experiment } from '../../experiments/define-experiment.js';
import { experiments } from '../../experiments/registry.js';
import { formatQuantity } from '../../figures/core/format-text.js';
import { describeNested } from '../../figures/narration/describe-value.js';
import { findRoundProtocol } from '../../model/in-rounds.js';
import type { AnyRole } from '../../model/role.js';
import type { Parameters, System } from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatChange, formatSetting, nameSystem, type Summary } from './summary.js';

export function summarizeExperiment(protocol: Experiment): Summary {
  const { experiment, about, parameters } = protocol;
  const specs = Object.entries(parameters).map(([name, spec]) => {
    const choices =
      spec.kind === 'word' ? ` (${spec.choices.map((one) => formatValue(one)).join(', ')})` : '';
    return `  ${name} = ${formatValue(spec.default)}: ${spec.about}${choices}`;
  });
  // The variable that holds a user's experiment is not known.
  const name = experiments.includes(protocol)
    ? experiment
        .replace('floodset', 'flood-set')
        .replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
    : 'x';
  return {
    lines: [
      `The protocol ${experiment}: ${about}`,
      specs.length > 0 && 'Its parameters, with their defaults:',
      ...specs,
    ],
    next: `call it to get a system, as in \`run(${name}())\`. \`compare(${name}, { loss: [0, 0.1, 0.2] })\` plots its success against loss.`,
  };
}

/** The inputs of a larger system would fill the screen. */
const MAX_LISTED_INPUTS = 20;

export function summarizeSystem(system: System): Summary {
  const { name, nodes, inputs, until } = system;
  const [outcomes, measures] = [Object.keys(system.outcomes), Object.keys(system.measures)];
  const unproven = getUnprovenPoint(system);
  // The `inputs` of such a system are only placeholders.
  const isTossed = tossesInputs(system) || hasTossingRoles(system);
  const listsInputs = nodes <= MAX_LISTED_INPUTS && inputs.some((input) => input !== null);
  const settings: Parameters = { nodes, ...listSettings(system) };
  // The parameters do not tell everything about a changed copy of a system.
  const conditions = Object.entries(listSettings({ ...system, parameters: {} })).filter(
    ([key, value]) => value !== (settings[key] ?? 0),
  );
  const run = '`run(x)` runs it once, and';
  return {
    lines: [
      `A system that is ready to run. ${nameSystem(name, settings)}`,
      conditions.length > 0 && `Network and faults: ${conditions.map(formatSetting).join(', ')}`,
      isTossed ? 'Inputs: random bits' : listsInputs && `Inputs: ${inputs.map(describeNested).join(', ')}`,
      outcomes.length > 0 && `Outcomes: ${outcomes.join(', ')}`,
      measures.length > 0 && `Measures: ${measures.join(', ')}`,
    ],
    caveats: [
      formatChange(findChangedProtocol(system)),
      until !== undefined && `Its runs are stopped at ${until} ms.`,
      unproven !== undefined && `It is outside the protocol's proven range (${unproven.range}).`,
    ],
    next:
      outcomes.length > 0
        ? `${run} \`sample(x, { trials: 1000 })\` estimates the rate of each outcome.`
        : `${run} \`play(x)\` lets you deliver its messages by hand.`,
  };
}

export function summarizeRole(role: AnyRole): Summary {
  const rounds = findRoundProtocol(role)?.options.rounds;
  const handlers = [...listHandlerNames(role), ...(role.stable ? ['stable'] : [])];
  const listEntries = (field: 'needs' | 'bundles'): string[] =>
    Object.entries(role[field] ?? {}).map(([key, value]) => `${field}.${key}: ${value}`);
  return {
    lines: [
      rounds === undefined
        ? `A role, with the handlers: ${handlers.join('; ')}`
        : `A role that works in ${formatQuantity(rounds, 'round')}.`,
      ...listEntries('needs'),
      ...listEntries('bundles'),
    ],
    next: 'give it to some nodes, as in `run(system({ nodes: 3, role: x }))`. Add `inputs: [0, 1, 1]` if it reads its input.',
  };
}
