/** Finds the statements of a notebook on which the result of another statement may depend. */
import type { Statement } from '../../syntax/statement-effects.js';

/** A statement, and the index of its cell. */
export interface Located extends Statement {
  readonly cell: number;
}

export class DependencyGraph {
  /** The statements of each cell. */
  readonly cells: readonly (readonly Located[])[];
  private readonly declarations = new Map<string, Located[]>();
  private readonly writers = new Map<string, Located[]>();
  /** Statements that change a global, such as a built-in prototype, on which anything may depend. */
  private readonly globalWriters: Located[] = [];
  private stepsLeft: number;

  /** @param maxSteps the number of statements that it may visit in all, after which the constructor or a method throws */
  constructor(cells: readonly (readonly Statement[])[], maxSteps = Infinity) {
    this.stepsLeft = maxSteps;
    this.cells = cells.map((statements, cell) => statements.map((one) => ({ ...one, cell })));
    const all = this.cells.flat();
    for (const statement of all)
      for (const name of statement.declares) append(this.declarations, name, statement);
    for (const statement of all.filter(({ kind }) => kind === 'code')) {
      for (const name of this.findChangedVariables(statement)) {
        if (this.declarations.has(name)) append(this.writers, name, statement);
        else this.globalWriters.push(statement);
      }
    }
  }

  /** Returns `roots` and every statement up to the cell `last` that declares or may change what they use, transitively. */
  findDependencies(roots: readonly Located[], last: number): Set<Located> {
    const found = new Set([...roots, ...this.globalWriters.filter(({ cell }) => cell <= last)]);
    this.countSteps(this.globalWriters.length);
    for (const statement of found) {
      for (const name of statement.uses) {
        for (const one of this.findDeclarations(name, statement, last)) found.add(one);
        for (const one of this.findWriters(name, statement, last)) found.add(one);
      }
    }
    return found;
  }

  /** Returns a variable that the statements use, and that only a cell after `last` declares. */
  findLateVariable(statements: Iterable<Located>, last: number): string | undefined {
    return [...statements]
      .flatMap(({ uses }) => [...uses])
      .find((name) =>
        this.declarations.get(name)?.every(({ cell, kind }) => cell > last && kind !== 'import'),
      );
  }

  /** Whether the notebook declares a variable itself, instead of importing it. */
  isDeclared(name: string): boolean {
    return this.declarations.get(name)?.some(({ kind }) => kind !== 'import') ?? false;
  }

  /** Whether running a cell may call a check. */
  mayCallCheck(cell: number): boolean {
    const running = (this.cells[cell] ?? []).filter(({ kind }) => kind === 'code');
    return running.some((one) => [...this.findReachable(one)].some(({ mentionsCheck }) => mentionsCheck));
  }

  private countSteps(count: number): void {
    this.stepsLeft -= count;
    if (this.stepsLeft < 0) throw new RangeError('The notebook has too many dependencies to follow.');
  }

  private findDeclaringCell(name: string, from: number): number {
    this.countSteps(1 + (this.declarations.get(name)?.length ?? 0) + (this.writers.get(name)?.length ?? 0));
    return this.declarations.get(name)?.findLast(({ cell }) => cell <= from)?.cell ?? 0;
  }

  /** A function sees its own cell's variables forever, and other cells' variables as they were last declared. */
  private findDeclarations(name: string, user: Located, last: number): Located[] {
    const first = this.findDeclaringCell(name, user.cell);
    const all = (this.declarations.get(name) ?? []).filter(({ cell }) => cell >= first && cell <= last);
    return all[0]?.cell === user.cell ? all.filter(({ cell }) => cell === user.cell) : all;
  }

  /** Returns a statement, and those whose functions or objects it can reach. A writer may have stored a function. */
  private findReachable(root: Located, uses: 'uses' | 'usesOutsideRoles' = 'uses'): Set<Located> {
    const found = new Set([root]);
    for (const statement of found) {
      for (const name of statement[uses]) {
        for (const one of this.findDeclarations(name, statement, root.cell)) found.add(one);
        for (const one of this.findWriters(name, statement, root.cell)) found.add(one);
      }
    }
    return found;
  }

  private findWriters(name: string, user: Located, last: number): Located[] {
    const first = this.findDeclaringCell(name, user.cell);
    return (this.writers.get(name) ?? []).filter(({ cell }) => cell >= first && cell <= last);
  }

  private findChangedVariables(root: Located): Set<string> {
    const listMutations = (statements: Iterable<Located>) =>
      [...statements].flatMap((one) => one.mutations.filter(({ isDeferred }) => isDeferred || one === root));
    const names = new Set(listMutations(this.findReachable(root)).flatMap(({ name }) => name ?? []));
    const isIndirect = listMutations(this.findReachable(root, 'usesOutsideRoles')).some(
      ({ name }) => name === null,
    );
    // An object may be changed under another name: a parameter, or a variable that was initialized from it.
    const aliases = [...names].flatMap((name) => [
      ...this.findDeclarations(name, root, root.cell),
      ...this.findWriters(name, root, root.cell),
    ]);
    for (const start of isIndirect ? [root, ...aliases] : aliases) {
      for (const { kind, declares } of this.findReachable(start, 'usesOutsideRoles'))
        if (kind === 'code') for (const name of declares) names.add(name);
    }
    return names;
  }
}

function append(lists: Map<string, Located[]>, name: string, statement: Located): void {
  const list = lists.get(name) ?? [];
  list.push(statement);
  lists.set(name, list);
}
