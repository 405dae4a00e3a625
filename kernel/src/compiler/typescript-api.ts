/** The compiler's types for the rest of the kernel, and typed access to functions that its declarations omit. */
import type * as Ts from '@tslab/typescript-for-tslab';

export type { Ts };

interface Internals {
  bindSourceFile(file: Ts.SourceFile, options: Ts.CompilerOptions): void;
  getTokenAtPosition(file: Ts.SourceFile, position: number): Ts.Node;
  getSpellingSuggestion(
    name: string,
    names: readonly string[],
    getName: (name: string) => string,
  ): string | undefined;
}

const internals = (ts: typeof Ts): Internals => ts as unknown as Internals;

/** Creates the symbols of `file` without the cost of a type checker. */
export function bindFile(ts: typeof Ts, file: Ts.SourceFile, options: Ts.CompilerOptions): void {
  internals(ts).bindSourceFile(file, options);
}

export function findTokenAt(ts: typeof Ts, file: Ts.SourceFile, position: number): Ts.Node {
  return internals(ts).getTokenAtPosition(file, position);
}

/** Returns the entry of `names` that the compiler would suggest for a misspelt `name`. */
export function suggestSpelling(ts: typeof Ts, name: string, names: readonly string[]): string | undefined {
  return internals(ts).getSpellingSuggestion(name, names, (other) => other);
}
