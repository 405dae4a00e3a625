/** Finds and binds the compiler's files without a type checker, which takes long to make. */
import type * as Ts from '@tslab/typescript-for-tslab';

interface Binder {
  bindSourceFile(file: Ts.SourceFile, options: Ts.CompilerOptions): void;
}

/** Lets `file` know the names that it declares. The compiler's types leave this function out. */
export function bindFile(ts: typeof Ts, file: Ts.SourceFile, options: Ts.CompilerOptions): void {
  (ts as unknown as Binder).bindSourceFile(file, options);
}
