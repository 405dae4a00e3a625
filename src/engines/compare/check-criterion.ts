/* Finds a criterion that does not suit a user's protocol, and would give plausible rates instead of an error. */

import type { End, System } from '../../model/system.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';
import { fillInputs } from '../fuzz/timed/inputs.js';
import { probe } from '../simulate/check-setup.js';
import { evaluatePredicate, type Property } from '../state-space/properties.js';
import type { Setup } from './set-up.js';
import { silenceNodes } from './trials.js';

/**
 * Tries a user's criterion on a run without faults. Returns a warning if even that fails.
 *
 * @param faults the kinds of faulty node that the grid adds
 * @throws ArgumentError if the criterion asks something of a faulty node, so that one would always make it fail
 */
export function checkCriterion(
  { system, criterion }: Setup,
  faults: readonly ('crashed' | 'byzantine')[],
): string | null {
  if (criterion.source === 'built-in') return null;
  const run = probe({ ...system, outcomes: {} }, 0, system.until, MAX_PROBE_EVENTS);
  if (run === null) return null;
  const { nodes } = run.end;
  const judged = criterion.properties.filter(
    (one) => one.kind === 'always' || !criterion.transient.includes(one),
  );
  const failed = judged.find(
    (property) =>
      (run.finished || property.kind === 'always') && !evaluatePredicate(property, run.end, system),
  );

  for (const fault of faults) {
    const faulty = {
      state: null,
      decided: undefined,
      decisions: [],
      crashed: false,
      byzantine: false,
      [fault]: true,
    };
    const isDemanding = (property: Property): boolean => {
      const needed = nodes.filter(
        (_, id) => !isTrueOf(property, { nodes: nodes.with(id, faulty) }, system),
      ).length;
      // Any node may be a traitor, whereas a leader never crashes.
      return isTrueOf(property, run.end, system) && needed > (fault === 'byzantine' ? 0 : 1);
    };
    const demanding = criterion.properties.find(isDemanding);
    const isLastNeeded = demanding && !isTrueOf(demanding, { nodes: nodes.with(-1, faulty) }, system);
    // With two nodes, even a majority needs both.
    if (demanding && nodes.length > 2 && (fault === 'byzantine' || isLastNeeded))
      throw new ArgumentError(
        `'${demanding.name}' also counts faulty nodes, which never decide and have no state, so a single one makes every run fail. ` +
          'Skip them, as in (node) => node.crashed || node.byzantine || …, or remove it to judge the protocol as consensus.',
      );
  }
  if (failed === undefined) return null;
  const decisions = nodes.map(({ decided }) => (decided === undefined ? 'nothing' : JSON.stringify(decided)));
  const advice =
    criterion.source === 'consensus'
      ? ' It is judged as consensus. If it solves another problem, give its system an outcome `success`.'
      : '';
  return `A run violates '${failed.name}' even without the grid's faults: the nodes decide ${formatList([...new Set(decisions)].slice(0, 4))}.${advice}`;
}

const MAX_PROBE_EVENTS = 5_000;

function isTrueOf(property: Property, end: End, system: System): boolean {
  try {
    return property.holds(end, system);
  } catch {
    return false;
  }
}

/** Warns of a broadcast whose receivers have inputs too. As consensus, it would have to decide these against a traitorous sender. */
export function findUnusedInputs({ system, criterion, values }: Setup): string | null {
  const [one, other] = values ?? [];
  if (criterion.source !== 'consensus' || one === undefined || other === undefined) return null;
  if (system.inputs.slice(1).every((input) => input === null)) return null;
  const [before, after] = [one, other].map((value) => {
    const changed = { ...system, inputs: fillInputs(system, value).with(0, one), outcomes: {} };
    // Without node 0, later leaders get their turn.
    const runs = [probe(changed, 0), probe(changed, 1), probe(silenceNodes(changed, [0]), 0)];
    return JSON.stringify(
      runs.map((run) => [run?.messages, run?.end.nodes.map(({ decisions }) => decisions)]),
    );
  });
  if (before !== after) return null;
  return "Only node 0 seems to use its input, but consensus must respect the other nodes' inputs too, so a traitor there breaks it. If this is a broadcast, give the others null: inputs: [1, null, null, …].";
}
