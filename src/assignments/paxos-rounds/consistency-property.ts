import { ImpurePredicateError } from '../../engines/explore/diagnostics/purity-monitor.js';
import { explore } from '../../engines/explore/explore.js';
import { always, consistency, type Property } from '../../engines/properties/properties.js';
import type { Run } from '../../engines/simulate/run.js';
import { referencePaxos } from '../../experiments/paxos/reference-paxos.js';
import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import type { Acceptor } from '../../protocols/paxos/paxos.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  describeResult,
  type Finding,
  ignoreRejection,
  isNotStarted,
  type Mistake,
  reportWrong,
} from '../shared/feedback.js';

const leaders = ({ nodes }: End, { parameters }: System) => nodes.slice(0, parameters.leaders as number);
const acceptors = ({ nodes }: End, { parameters }: System) => nodes.slice(parameters.leaders as number);

const decided = ({ nodes }: End) => nodes.flatMap(({ decisions }) => decisions);
const oneAtMost = (values: readonly (Value | undefined)[]) => new Set(values).size < 2;

/** Common wrong formulations of consistency. */
const MISTAKES: readonly Mistake<Property['holds']>[] = [
  { message: 'Your property is true in every state, whatever is decided.', rule: () => true },
  { message: 'Your property is the opposite of consistency.', rule: (at) => !oneAtMost(decided(at)) },
  {
    message:
      'Your property counts undefined as a value. But decided is undefined at every node that has not decided, and acceptors never decide.',
    rule: ({ nodes }) => oneAtMost(nodes.map((node) => node.decided)),
  },
  {
    message:
      'Your property counts undefined as a value. But decided is undefined at a leader that has not decided.',
    rule: (at, system) => oneAtMost(leaders(at, system).map((leader) => leader.decided)),
  },
  {
    message:
      'Your property also requires all leaders to decide. But it is checked in every state, including the first, and a round may fail.',
    rule: (at, system) =>
      leaders(at, system).every((leader) => leader.decided !== undefined) && oneAtMost(decided(at)),
  },
  {
    message: 'Several leaders may decide, as long as they decide the same value.',
    rule: (at) => decided(at).length < 2,
  },
  {
    message: 'Your property looks at only two leaders. There may be more.',
    rule: ({ nodes }) => oneAtMost(decided({ nodes: nodes.slice(0, 2) })),
  },
  {
    message:
      'Your property looks at accepted values. Acceptors may accept different values, for example in a failed round and in a newer one. Only the decisions of the leaders count.',
    rule: (at, system) =>
      oneAtMost(
        acceptors(at, system).flatMap(({ state }) => {
          const accepted = (state as Acceptor | null)?.accepted ?? null;
          return accepted === null ? [] : [accepted.value];
        }),
      ),
  },
];

/**
 * Consistency as a property. Compares it with the correct one in every state of Paxos, with two and three leaders,
 * both with the promise check and without it (where two values can be decided). `explore` finds the shortest run to a
 * state in which they differ.
 */
export const oneValue = assignment({
  name: 'oneValue',
  points: 3,
  checks: (answer: Property) => {
    const { kind, holds } = (answer ?? {}) as Partial<Property>;
    const meaning = KIND_MEANINGS.get(kind);
    if (typeof holds !== 'function' || meaning === undefined) {
      throw new AnswerError(
        `The check needs a property, such as always('one value', …), but got ${formatValue(answer)}.`,
      );
    }
    if (kind !== 'always') {
      const message = `${kind} asks ${meaning}. To require something in every state, use always.`;
      return { verdict: 'known mistake', message };
    }
    try {
      for (const paxos of SYSTEMS) {
        const run = findDifference(answer.holds, paxos);
        if (run !== null) return explainMismatch(answer, paxos, run);
      }
    } catch (error) {
      if (error instanceof ImpurePredicateError) return KEEPS_STATE;
      throw error;
    }
    return {
      verdict: 'right',
      message:
        'Your property is true in every state of Paxos, with two leaders and with three. Without the promise it is false exactly where two ' +
        'values are decided. One way to write it: new Set(nodes.flatMap(({ decided }) => decided ?? [])).size < 2.',
    };
  },
});

const KEEPS_STATE: Finding = {
  verdict: 'known mistake',
  message:
    'Your property returns different results for the same state. It must not keep state in an outside variable.',
};

const SYSTEMS: readonly System[] = [
  referencePaxos({ leaders: 2, acceptors: 3 }),
  referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' }),
  referencePaxos({ leaders: 3, acceptors: 1 }),
  referencePaxos({ leaders: 3, acceptors: 1, mutant: 'literal-accept' }),
];

const KIND_MEANINGS: ReadonlyMap<unknown, string> = new Map([
  ['always', 'whether it holds in every state'],
  ['sometimes', 'whether there is a state in which it holds'],
  ['eventually', 'whether every run reaches a state in which it holds'],
]);

/** Evaluates a property, capturing an exception. */
function evaluate(
  holds: Property['holds'],
  at: End,
  system: System,
): { result: unknown } | { threw: unknown } {
  try {
    // Pass a copy, since some answers remove nodes from the array.
    return { result: ignoreRejection(holds({ nodes: [...at.nodes] }, system)) };
  } catch (threw) {
    return { threw };
  }
}

/** Returns a shortest run to a state in which the property is wrong, or null. */
function findDifference(yours: Property['holds'], paxos: System): Run | null {
  const same = always('the same', (at) => {
    const actual = evaluate(yours, at, paxos);
    return 'result' in actual && actual.result === consistency.holds(at, paxos);
  });
  // Properties cannot see messages that will always be ignored, so dropping them is safe.
  const { properties } = explore(paxos, { properties: [same], reduce: { dropDead: true } });
  return properties[0]?.run ?? null;
}

/** Every state of the systems. They are explored lazily, for the first wrong answer. */
let cachedStates: readonly { readonly at: End; readonly paxos: System }[] | null = null;
function listAllStates(): NonNullable<typeof cachedStates> {
  cachedStates ??= SYSTEMS.flatMap((paxos) => {
    const found: { at: End; paxos: System }[] = [];
    const all = always('all', (at) => {
      found.push({ at, paxos });
      return true;
    });
    explore(paxos, { properties: [all], reduce: { dropDead: true } });
    return found;
  });
  return cachedStates;
}

function areEquivalent(yours: Property['holds'], model: Property['holds']): boolean {
  return listAllStates().every(({ at, paxos }) => {
    const actual = evaluate(yours, at, paxos);
    return 'result' in actual && actual.result === model(at, paxos);
  });
}

/** Explains a wrong answer, given a run that ends in a state where it is wrong. */
function explainMismatch(answer: Property, paxos: System, run: Run): Finding {
  const { end } = run;
  const found = evaluate(answer.holds, end, paxos);
  // An empty run has no diagram.
  const evidence = run.events.length > 0 ? { run, names: nameNodes(paxos) } : {};
  const state = `${run.events.length > 0 ? 'At the end of the run below' : 'At the beginning'}, ${describeDecisions(end, paxos)}`;
  if ('threw' in found) {
    if (isNotStarted(found.threw)) throw found.threw;
    return {
      verdict: 'wrong shape',
      message: `${state}: your property threw ${formatThrown(found.threw)}`,
      ...evidence,
    };
  }
  const { result } = found;
  if (typeof result !== 'boolean') {
    return {
      verdict: 'wrong shape',
      message: `${state}. Your property must be true or false there, but is ${describeResult(result)}.`,
      ...evidence,
    };
  }
  const expected = consistency.holds(end, paxos);
  if (result === expected) return KEEPS_STATE;
  const explanation = `${state}, so consistency ${expected ? 'holds' : 'is violated'}. Your property is ${result} there, and should be ${expected}.`;
  const mistake = MISTAKES.find(({ rule }) => areEquivalent(answer.holds, rule));
  return { ...reportWrong(mistake, explanation), ...evidence };
}

function nameNodes({ nodes, parameters }: System): string[] {
  const leaders = parameters.leaders as number;
  return Array.from({ length: nodes }, (_, id) =>
    id < leaders ? `leader ${id + 1}` : `acceptor ${'ABC'[id - leaders]}`,
  );
}

function describeDecisions({ nodes }: End, paxos: System): string {
  const names = nameNodes(paxos);
  const decisions = nodes.flatMap(({ decided }, id) =>
    decided === undefined ? [] : [`${names[id]} has decided ${formatValue(decided)}`],
  );
  return decisions.length === 0 ? 'nobody has decided' : decisions.join(' and ');
}
