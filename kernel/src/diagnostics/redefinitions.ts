/**
 * Warns when code that an earlier cell built still uses a definition that has been replaced. That happens in two ways. A
 * function keeps the variables of its own cell, unlike in Python. And a value keeps the functions that it was built from.
 * Functions look up the variables of other cells at each call, so they need no warning.
 */
import type { CellOutline, Declaration, Uses } from '../compiler/cell-outline.js';

/** One run of a declaration. */
interface Binding {
  readonly name: string;
  readonly cell: string;
  /** Equal for two bindings that are interchangeable. */
  readonly definition: unknown;
  /** Whether the value is or contains a function. Other values are results, which are meant to stay as they are. */
  readonly holdsCode: boolean;
  /** The bindings that it keeps, whatever is declared later. */
  keeps: readonly Binding[];
  /** The variables of other cells that its functions look up. */
  readonly looksUp: readonly string[];
  readonly whenCalled: Uses;
}

/** Bindings that each keep the next. The last has been replaced. */
type Chain = readonly Binding[];

/** A warning that a variable holds outdated code. */
export interface OutdatedCode {
  readonly name: string;
  readonly text: string;
}

export class Redefinitions {
  readonly #variables: Readonly<Record<string, unknown>>;
  readonly #current = new Map<string, Binding>();

  constructor(variables: Readonly<Record<string, unknown>>) {
    this.#variables = variables;
  }

  /** Records a cell that has run. Returns warnings if it uses outdated code, or replaces a function that other code keeps. */
  record({ declarations, reads, assigns }: CellOutline, cell: string): OutdatedCode[] {
    for (const name of assigns) {
      const assigned = this.#current.get(name);
      if (assigned) assigned.keeps = [];
    }
    const replaced = declarations.flatMap(({ name }) => this.#current.get(name) ?? []);
    this.#declare(declarations, cell);
    // Other cells are usually run again next, so they are named only if their values are used before that.
    const neighbours = [...this.#current.values()].filter((one) =>
      one.keeps.some((kept) => kept.cell === one.cell && kept.holdsCode && replaced.includes(kept)),
    );
    const warnings = new Map<Binding, OutdatedCode>();
    for (const binding of [...this.#findReachable(reads), ...neighbours]) {
      // What this cell has just built is outdated only through an older value, which is among those that it reads.
      const chain = binding.cell === cell ? undefined : this.#findOutdated(binding, new Set());
      const old = chain?.at(-1);
      if (chain && old && !warnings.has(old))
        warnings.set(old, { name: binding.name, text: this.#explain(chain) });
    }
    return [...warnings.values()];
  }

  #declare(declarations: readonly Declaration[], cell: string): void {
    const own = new Set(declarations.map(({ name }) => name));
    for (const declaration of declarations) {
      const { name, later, whenCalled } = declaration;
      const value = this.#read(name);
      const holdsCode = containsFunction(value);
      const definition = this.#identify(declaration, value, holdsCode);
      const looksUp = later.filter((other) => !own.has(other));
      this.#current.set(name, { name, cell, definition, holdsCode, keeps: [], looksUp, whenCalled });
    }
    for (const { name, now, later } of declarations) {
      const binding = this.#current.get(name) as Binding;
      if (!binding.holdsCode) continue;
      const builtFrom = this.#findUsed(now).filter(({ holdsCode }) => holdsCode);
      binding.keeps = [...builtFrom, ...this.#lookUp(later.filter((other) => own.has(other)))];
    }
  }

  #identify({ tokens, isConstant, now }: Declaration, value: unknown, holdsCode: boolean): unknown {
    if (tokens === undefined) return value;
    if (holdsCode) {
      // The same text builds another protocol from other numbers.
      const settings = this.#lookUp(now.reads).map(({ name }) => this.#read(name));
      return [tokens, ...settings.filter((one) => Object(one) !== one).map(String)].join('\n');
    }
    // Declaring a counter or a list again makes a second one, even with the same text.
    return isConstant && Object(value) !== value ? value : Symbol();
  }

  #read(name: string): unknown {
    try {
      return this.#variables[name];
    } catch {
      // The cell stopped before this declaration.
      return undefined;
    }
  }

  #lookUp(names: readonly string[]): Binding[] {
    return names.flatMap((name) => this.#current.get(name) ?? []);
  }

  /** Returns the bindings that some code reads while it runs, also in the functions that it calls. */
  #findUsed({ reads, calls }: Uses): Binding[] {
    const used = this.#lookUp(reads);
    const called = new Set(this.#lookUp(calls));
    for (const { keeps, whenCalled } of called) {
      for (const name of whenCalled.reads) {
        const binding = keeps.find((kept) => kept.name === name) ?? this.#current.get(name);
        if (!binding) continue;
        used.push(binding);
        if (whenCalled.calls.includes(name)) called.add(binding);
      }
    }
    return used;
  }

  /** Returns the current bindings of `names`, and of the names that their code looks up in turn. */
  #findReachable(names: readonly string[]): Binding[] {
    const reached = new Set(this.#lookUp(names));
    for (const { keeps, looksUp } of reached)
      for (const next of [...keeps, ...this.#lookUp(looksUp)]) reached.add(next);
    return [...reached].filter((binding) => this.#current.get(binding.name) === binding);
  }

  #findOutdated(binding: Binding, visited: Set<Binding>): Chain | undefined {
    visited.add(binding);
    for (const kept of binding.keeps.filter((one) => !visited.has(one))) {
      if (!Object.is(this.#current.get(kept.name)?.definition, kept.definition)) return [binding, kept];
      const chain = this.#findOutdated(kept, visited);
      if (chain) return [binding, ...chain];
    }
    return undefined;
  }

  #explain(chain: Chain): string {
    const [user] = chain as [Binding];
    const [keeper, old] = chain.slice(-2) as [Binding, Binding];
    const fact = `\`${user.name}\` still uses the \`${old.name}\` of ${old.cell}, and not the one of ${this.#current.get(old.name)?.cell}.`;
    // Values that have been built again since then are up to date.
    const outdated = chain.filter((one) => this.#current.get(one.name) === one).reverse();
    const cells = [...new Set(outdated.map(({ cell }) => cell))].join(', then ');
    // Running that cell unchanged would bring the old definition back.
    const isInOwnCell = keeper.cell === old.cell && outdated.includes(keeper);
    const edit = isInOwnCell ? `change \`${old.name}\` in ${old.cell} or delete it there, and ` : '';
    return `${fact} To use the new one, ${edit}run ${cells} again. To keep both, give them different names.`;
  }
}

/** Limits the search of a large result. A protocol has its handlers near the top. */
const MAX_OBJECTS = 200;

/** Results have methods, but are often kept to compare them with later ones. These keys mark a table, sweep or solution. */
const RESULT_KEYS = [Symbol.for('Jupyter.display'), 'varied', 'toLatex'];

/** Searches breadth first, and calls no getter. */
function containsFunction(value: unknown): boolean {
  const queue = [value];
  try {
    for (const next of queue) {
      if (typeof next === 'function') return true;
      if (typeof next !== 'object' || next === null || ArrayBuffer.isView(next)) continue;
      if (RESULT_KEYS.some((key) => key in next)) continue;
      // The values of a collection are alike, so the first stands for all.
      if ((next instanceof Map || next instanceof Set) && queue.length < MAX_OBJECTS)
        queue.push(next.values().next().value);
      const keys = Array.isArray(next) ? Object.keys(next.slice(0, MAX_OBJECTS)) : Object.keys(next);
      for (const key of keys.slice(0, MAX_OBJECTS)) {
        const part: unknown = Object.getOwnPropertyDescriptor(next, key)?.value;
        if (typeof part === 'function') return true;
        if (Object(part) === part && queue.length < MAX_OBJECTS) queue.push(part);
      }
    }
  } catch {
    // A proxy can throw, and so can a module's export that is not initialized.
  }
  return false;
}
