/** Finds and binds the compiler's files without a type checker, which takes long to make. */
import type * as Ts from '@tslab/typescript-for-tslab';

interface Binder {
  bindSourceFile(file: Ts.SourceFile, options: Ts.CompilerOptions): void;
}

/** Lets `file` know the names that it declares. The compiler's types leave this function out. */
export function bindFile(ts: typeof Ts, file: Ts.SourceFile, options: Ts.CompilerOptions): void {
  (ts as unknown as Binder).bindSourceFile(file, options);
}

/** One of the files that tslab gives to every program. */
export function rootFile(
  builder: Ts.BuilderProgram,
  is: (name: string) => boolean,
): Ts.SourceFile | undefined {
  return builder.getSourceFile(builder.getProgram().getRootFileNames().find(is) as string);
}
