import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createPlanner } from '../../src/prerequisites/planner.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import { chooseByTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { attempt, CHANGES, DECLARATIONS, FIRST_CELLS, generateCell } from './generate-cells.js';
import { compile, execute, runAll, type Scope, toPage } from './model-kernel.js';

const OTHER_CELLS = 6;

test.each([
  ['without', DECLARATIONS],
  ['with', [...DECLARATIONS, ...CHANGES]],
])(
  "in edited and shuffled notebooks %s changes in place, each run equals Run All, warns, stops, or follows the user's change",
  (_, statements) => {
    const met = requireCases('supplied', 'warned', 'ran without a planner too');
    const cell = generateCell(statements);
    const action = fc.record({
      edit: fc.oneof({ weight: 4, arbitrary: fc.constant(null) }, fc.tuple(fc.nat(OTHER_CELLS - 1), cell)),
      run: fc.nat(FIRST_CELLS.length + OTHER_CELLS - 1),
    });
    const property = fc.property(
      fc.array(cell, { minLength: OTHER_CELLS, maxLength: OTHER_CELLS }),
      fc.constantFrom(0, 0, 3, 9),
      fc.array(action, { maxLength: 14, size: 'max' }),
      (others, inOrder, actions) => {
        const cells = [...FIRST_CELLS, ...others];
        const planner = createPlanner();
        const [scope, unplanned]: [Scope, Scope] = [{}, {}];
        const own = new Set<string>();
        let runsUnplanned = true;
        let hasChanged = false;
        const start = Array.from({ length: inOrder }, (_, run) => ({ edit: null, run }));
        for (const [turn, { edit, run }] of [...start, ...actions].entries()) {
          if (edit) cells[FIRST_CELLS.length + edit[0]] = edit[1];
          const source = cells[run]!;
          const expected = attempt(() => runAll(cells.slice(0, run + 1)));
          if (expected === undefined) return;
          const { names } = compile(source);
          const isKnown = (name: string) => name === 'print' || name in unplanned || names.includes(name);
          runsUnplanned &&= splitStatements(source).every(({ uses }) => uses.every(isKnown));
          const plain = attempt(() => execute(unplanned, source));
          runsUnplanned &&= plain !== undefined;

          const plan = planner.plan(toPage(cells.slice(0, run + 1)))!;
          if (runsUnplanned) expect([plan.supplied, plan.refusal]).toEqual([[], undefined]);
          if (turn < inOrder) expect(plan.warning).toBeUndefined();
          if (plan.refusal) continue;
          const readOwn = () =>
            [...own].filter((name) => !names.includes(name)).map((name) => `${scope[name]}`);
          const before = readOwn();
          let after = before;
          const found = attempt(() => {
            for (const lines of plan.supplied) {
              execute(scope, lines.code);
              lines.record(true);
            }
            after = readOwn();
            plan.record();
            return execute(scope, source);
          });
          expect(after, "the user's values").toEqual(before);
          if (runsUnplanned) expect(found).toBe(plain);
          if (!plan.warning && (!hasChanged || found === undefined)) expect(found).toBe(expected);
          if (found === undefined) return;
          for (const name of names) own.add(name);
          hasChanged ||= /^(\w \+=|\w\.push|g\(|grow)/m.test(source);
          met('supplied', plan.supplied.length > 0 && !plan.warning);
          met('warned', plan.warning !== undefined && found !== expected);
          met('ran without a planner too', runsUnplanned && turn > inOrder);
        }
      },
    );
    fc.assert(property, { numRuns: chooseByTier({ ci: 200, release: 2000 }) });
  },
);
