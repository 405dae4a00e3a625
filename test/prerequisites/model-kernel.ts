/** A fast stand-in for the kernel: one scope with its rules for variables, but no type checker. */
import { parse } from 'acorn';
import { transform } from 'sucrase';
import { createPlanner } from '../../src/prerequisites/planner.js';
import { findDeclaredVariables } from '../../src/syntax/free-variables.js';

export type Scope = Record<string, unknown>;

const compiled = new Map<string, { names: string[]; run: (...args: unknown[]) => void }>();

export function compile(code: string) {
  if (!compiled.has(code)) {
    const body = transform(code.replace(/import .*?;/g, ''), { transforms: ['typescript'] }).code;
    const names = parse(body, { ecmaVersion: 'latest' }).body.flatMap((node) =>
      findDeclaredVariables(node as never),
    );
    const accessors = names.map((name) => `get ${name}() { return ${name} }, set ${name}($) { ${name} = $ }`);
    const share = `Object.defineProperties(scope, Object.getOwnPropertyDescriptors({ ${accessors} }));`;
    const run = new Function(
      'scope',
      'library',
      `with (library) with (scope) (() => { ${share}\n${body}\n})()`,
    );
    compiled.set(code, { names, run: run as never });
  }
  return compiled.get(code)!;
}

/** Runs code, and returns what it passes to `print`. */
export function execute(scope: Scope, code: string): string {
  const printed: string[] = [];
  const keep = (value: unknown) => value;
  compile(code).run(scope, {
    print: (...values: unknown[]) => printed.push(...values.map((value) => JSON.stringify(value))),
    ...{ show: keep, machine: keep, inRounds: keep, system: keep },
    sample: (role: { start(): unknown }) => role.start(),
  });
  return printed.join(' ');
}

export const toPage = (sources: readonly string[]) =>
  sources.map((source, index) => ({ id: `${index}`, source }));

export function runAll(sources: readonly string[]): string | undefined {
  const scope = {};
  return sources.map((source) => execute(scope, source)).at(-1);
}

/** Opens a notebook in a new kernel. Assign to `cells` to edit it. */
export function openNotebook(...cells: string[]) {
  const planner = createPlanner();
  const scope: Scope = {};
  function runOne(index: number) {
    const plan = planner.plan(toPage(cells.slice(0, index + 1)))!;
    let unseen = '';
    for (const lines of plan.supplied) {
      unseen += execute(scope, lines.code);
      lines.record(true);
    }
    plan.record();
    const printed = plan.refusal ?? execute(scope, cells[index]!);
    return {
      printed,
      unseen,
      supplied: plan.supplied.flatMap(({ names }) => names),
      warning: plan.warning?.text,
      note: plan.note,
    };
  }
  return {
    cells,
    /** Runs cells in the given order, and describes the last run. */
    run: (...indexes: number[]) => indexes.map(runOne).at(-1)!,
    runInConsole(code: string) {
      execute(scope, code);
      planner.recordUnplanned(code);
    },
  };
}
