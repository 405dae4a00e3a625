/** Tracks the statements that did not run as they do in the kernel, and finds the answers that this may affect. */
import * as adversaries from '../../adversaries/index.js';
import * as engines from '../../engines/index.js';
import * as experiments from '../../experiments/index.js';
import * as figures from '../../figures/index.js';
import type { DependencyGraph, Located } from './dependency-graph.js';

export interface Doubt {
  readonly cell: number;
  /** What is the matter with the cell, such as 'needs node:fs, which the grader does not have'. */
  readonly problem: string;
  /** 'cut short' is a cell that exceeded a reduced budget, and 'refused' is one with a type error. */
  readonly cause?: 'cut short' | 'refused' | 'crashed';
}

const SIMULATING = new Set(['compare', ...[adversaries, engines, experiments].flatMap(Object.keys)]);
for (const name of ['always', 'eventually', 'sometimes']) SIMULATING.delete(name);

/** The library's functions that build a role from a student's own parameters. */
const ROLE_BUILDERS = new Set(['machine', 'lying', 'anything', 'stopping', 'together']);

const simulatesOrDraws = (name: string): boolean =>
  (SIMULATING.has(name) && !ROLE_BUILDERS.has(name)) || name in figures;

export class Doubts {
  private readonly doubts = new Map<Located, Doubt>();
  private readonly graph: DependencyGraph;

  constructor(graph: DependencyGraph) {
    this.graph = graph;
  }

  /** Marks the statements of the doubt's cell from the index `from` to `to`. */
  add(doubt: Doubt, from = -1, to = Infinity): void {
    for (const one of this.graph.cells[doubt.cell] ?? []) {
      // Functions are hoisted, so they exist once the cell has started.
      const isUnaffected = one.kind === 'import' || (one.kind === 'function' && from >= 0);
      if (!isUnaffected && one.index >= from && one.index <= to) this.doubts.set(one, doubt);
    }
  }

  /** Describes what the statement at `index` of `cell` depends on. */
  examine(cell: number, index: number) {
    const roots = (this.graph.cells[cell] ?? []).filter((one) => one.index === index);
    const dependencies = [...this.graph.findDependencies(roots, cell)];
    const doubts = dependencies.flatMap((one) => this.doubts.get(one) ?? []);
    const names = dependencies.flatMap(({ uses }) => [...uses]);
    return {
      doubt:
        doubts.find(({ cause }) => cause === 'cut short') ??
        doubts.find((one) => one.cell < cell) ??
        doubts[0],
      /** Whether it uses a variable whose declaration did not run exactly. */
      lacksVariable: dependencies.some((one) => one.declares.length > 0 && this.doubts.has(one)),
      lateVariable: this.graph.findLateVariable(dependencies, cell),
      /** An engine is far slower in the sandbox, so a limit says nothing about the student's code. */
      engine: names.find((name) => SIMULATING.has(name) && !this.graph.isDeclared(name)),
      simulatesOrDraws: names.some((name) => simulatesOrDraws(name) && !this.graph.isDeclared(name)),
      buildsRole: names.some((name) => ROLE_BUILDERS.has(name)),
    };
  }
}

export type Examination = ReturnType<Doubts['examine']>;

export const describeDoubt = ({ cell, problem }: Doubt, answerCell: number): string =>
  cell === answerCell
    ? `This cell ${problem}.`
    : `Your answer may depend on cell ${cell + 1}, which ${problem}.`;
