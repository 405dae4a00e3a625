/** The engines treat the workbook's checks like a teacher's, and the workbook's checks state all that their searches need. */
import { expect, test } from 'vitest';
import { runChecks } from '../../../src/assignments/authoring/run-checks.js';
import { checkQuorum } from '../../../src/assignments/paxos-lab/safety-checks.js';
import { checkEmptyValues } from '../../../src/assignments/paxos-lab/store-checks.js';
import { checkRepair } from '../../../src/assignments/problems/check-answers.js';
import type { Problem } from '../../../src/assignments/problems/problem.js';
import { rollCall } from '../../../src/assignments/typescript-primer/roll-call.js';
import {
  type AnyRole,
  always,
  check,
  consistency,
  explore,
  fuzz,
  inRounds,
  machine,
  obedience,
  oralMessages,
  system,
  termination,
} from '../../../src/index.js';
import { QuestionError } from '../../../src/util/arguments/errors.js';

/** Returns the first verdict of a search, or 'refused', in a check with this id. */
function searchInCheck(id: string, search: () => { properties: readonly { verdict: string }[] }): string {
  try {
    return runChecks(
      { id, name: 'search', points: 1, checks: () => search().properties[0]?.verdict ?? '' },
      [],
    ).message;
  } catch (error) {
    if (error instanceof QuestionError) return 'refused';
    throw error;
  }
}

const decidesInput = machine<object, never, number | null>({
  state: () => ({}),
  start: (_me, node) => node.decide(node.input ?? 0),
});

const obeys = inRounds({
  rounds: 1,
  values: [0, 1],
  send: (_me, _round, node) => node.input,
  receive: (_me, heard, _round, node) => node.decide(heard[0] ?? 0),
});

const onlyFirstDecides = machine({
  state: () => ({}),
  start(_me, node) {
    if (node.id === 0) node.decide(0);
  },
});

const readsInputsLate = always(
  'reads the inputs late',
  ({ nodes }, given) => nodes.every(({ decided }) => decided !== 1) || given.inputs.length > 0,
);

test.each([
  [
    'lacks inputs',
    () => explore(system({ nodes: 2, role: decidesInput }), { properties: [consistency] }),
    'refused',
  ],
  [
    "lacks a budget for the system's loss",
    () =>
      explore(system({ nodes: 2, role: onlyFirstDecides, network: { loss: 0.5 } }), {
        properties: [consistency],
      }),
    'refused',
  ],
  [
    'reads inputs that the nodes toss',
    () => explore(oralMessages({ nodes: 3, traitors: 0 }), { properties: [readsInputsLate] }),
    'sees only placeholders',
  ],
  [
    'lets the commander crash, which excuses the others from obedience',
    () =>
      fuzz(system({ nodes: 3, role: obeys, inputs: [1, null, null] }), {
        properties: [obedience],
        timing: 'synchronous',
        faults: { crash: 1 },
        limits: { steps: 2000 },
      }),
    'open',
  ],
  [
    'asks for termination of a node that never decides',
    () => explore(system({ nodes: 2, role: onlyFirstDecides }), { properties: [termination] }),
    'violated',
  ],
])("a search that %s has the same result in the workbook's check and in a teacher's", (_, search, result) => {
  const inWorkbook = searchInCheck(rollCall.definition.id, search);
  expect(inWorkbook).toBe(searchInCheck('T.1', search));
  expect(inWorkbook).toContain(result);
});

test('an answer that reads an input, where the check gives none, gets a verdict and no refusal', () => {
  // It decides without a quorum, answers no call, and decides a value that is not allowed.
  expect(checkQuorum(decidesInput)).toMatchObject({ verdict: 'wrong', property: 'quorum' });
  expect(checkEmptyValues(decidesInput)).toMatchObject({
    verdict: 'wrong',
    property: 'every call is answered',
  });
  const problem = { nodes: [{ name: 'A', role: 'voter' }], values: ['yes'] } as unknown as Problem;
  expect(checkRepair(problem, { voter: decidesInput }, { showsRuns: true })).toMatchObject({
    verdict: 'wrong',
    property: 'validity',
  });
});

test('a candidate that tosses its input gets a verdict and no refusal', () => {
  // The commander of OM(m) ignores the bit that the check gives it.
  const [commander] = oralMessages({ nodes: 4, traitors: 0 }).roles;
  expect(check.candidate(commander as AnyRole).message).toContain('violates agreement');
});
