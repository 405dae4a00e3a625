import { extractMoves } from '../../engines/explore/minimize.js';
import { fuzz } from '../../engines/fuzz/fuzz.js';
import { eventually, type Property, termination } from '../../engines/properties/properties.js';
import { run } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { uniform } from '../../model/network.js';
import type { AnyRole } from '../../model/role.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { buildSystem, listSafetyProperties, type Scenario } from './consensus-system.js';

export const PROGRESS_BOUND = { steps: 1000, rounds: 50 };

export interface ProgressSearch extends Scenario {
  readonly faults: ExploreFaults;
  readonly goal: Property;
  readonly steps: number;
  /** The range of message delays after the healing, in ms. Default: exactly 1. */
  readonly delays?: readonly [low: number, high: number];
}

/** Returns the property that one node decides. Unlike `termination`, it is not satisfied by a crash. */
export const requireDecision = (node: number): Property =>
  eventually('termination', ({ nodes }) => nodes[node]?.decided !== undefined);

/** Checks safety, and that the goal is reached once the network has healed. Stops at the first failure. */
export function checkProgress(answer: AnyRole, searches: readonly ProgressSearch[]): Finding {
  let steps = 0;
  for (const search of searches) {
    const network = search.delays ? { delay: uniform(...search.delays) } : {};
    const finding = verify(buildSystem(answer, { ...search, network }), {
      engine: fuzz,
      failFast: true,
      properties: [...listSafetyProperties(search), search.goal],
      faults: search.faults,
      bound: PROGRESS_BOUND,
      limits: { steps: search.steps },
    });
    if (finding.property === search.goal.name) return { ...finding, message: describeStall(finding, search) };
    if (finding.verdict !== 'right') return finding;
    steps += search.steps;
  }
  const message = `Checked agreement, validity and termination in random runs of ${steps.toLocaleString('en')} steps in all, which is not exhaustive.`;
  return { verdict: 'right', message };
}

/** The diagram shows neither times nor the rest of an endless run, so the message supplies both. */
function describeStall({ run }: Finding, { delays }: ProgressSearch): string {
  const violation = "The run below violates 'termination'";
  if (run?.finished) return `${violation}: no message or timer is left, but a node that must decide has not.`;
  return `${violation}. The nodes keep working, but when the check gives up, a node that must decide has not. By then no message is lost any more, and each arrives in ${delays?.join(' to ') ?? 1} ms; compare that with your timeouts. The diagram and the table show only the beginning of the run.`;
}

const OUTAGE_MS = 5;
const DEADLINE_MS = 500;
const TRIALS = 5;
const MAX_EVENTS = 3000;
const SHOWN_EVENTS = 40;

/** Checks that a brief outage delays the decision only briefly, which rules out one very long, fixed timeout. */
export function checkPromptRetry(answer: AnyRole, scenario: Scenario): Finding {
  const groups = Array.from({ length: scenario.nodes }, (_, node) => [node]);
  const system = buildSystem(answer, {
    ...scenario,
    network: { partitions: [{ from: 0, until: OUTAGE_MS, groups }] },
  });
  for (let trial = 0; trial < TRIALS; trial++) {
    const simulate = (events: number) => run(system, { trial, until: DEADLINE_MS, limits: { events } });
    const { end, events } = simulate(MAX_EVENTS);
    if (termination.holds(end, system)) continue;
    const limit =
      events.length < MAX_EVENTS ? `${DEADLINE_MS} ms` : `${MAX_EVENTS.toLocaleString('en')} events`;
    const property = { ...termination, name: 'prompt retry' };
    const shown = simulate(SHOWN_EVENTS);
    return {
      verdict: 'wrong',
      message: `The run that begins as below violates '${property.name}': messages are lost only in the first ${OUTAGE_MS} ms, but a node is still undecided after ${limit}.`,
      property: property.name,
      run: shown,
      witness: { system, faults: { lose: 'any' }, property, moves: extractMoves(shown) },
    };
  }
  return {
    verdict: 'right',
    message: `Every node decided within ${DEADLINE_MS} ms in ${TRIALS} timed runs.`,
  };
}
