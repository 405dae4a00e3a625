/** Runs cells as the kernel does: each in a function of its own, publishing its variables to one shared scope. */
import type { CellImport } from '../cell-format.js';
import { fireTimer } from './globals.js';
import { callHost, defineUnavailable } from './host.js';
import { findModule, library, requireModule } from './modules.js';
import { parse, serializeError } from './serialize.js';

/** The library's names resolve without an import, in case a student has deleted or edited the cell that had it. */
const scope: object = Object.create(Object.assign(Object.create(null), library, { require: requireModule }));

const share = (variables: object): void =>
  void Object.defineProperties(scope, Object.getOwnPropertyDescriptors(variables));

const hooks = Object.freeze({
  share,
  enter: (statement: number): void => {
    if (callHost('statement', String(statement)) !== '') throw new Error('The host has stopped this cell.');
  },
  load: async (specifier: string) => requireModule(specifier),
});

/** Binds a cell's imports, for the cell itself and for later ones. */
export function bindImports(text: string): object {
  const imports = Object.create(null);
  for (const { specifier, imported, local } of parse(text) as CellImport[]) {
    const module = findModule(specifier);
    if (module === undefined) defineUnavailable(imports, local, specifier);
    else if (imported === '*') imports[local] = module;
    // The student's version of the library may have had this name.
    else if (module[imported] === undefined) defineUnavailable(imports, local, imported);
    else imports[local] = module[imported];
  }
  share(imports);
  return imports;
}

let outcome: string | null = null;

export function startCell(run: (...given: object[]) => Promise<unknown>, imports: string): void {
  outcome = null;
  run(scope, bindImports(imports), hooks).then(
    () => {
      outcome = 'done';
    },
    (error) => {
      outcome = serializeError(error);
    },
  );
}

/** Returns 'done' or a serialized error. If the cell is waiting, returns 'waiting' after firing a timer, or else 'stuck'. */
export function pollCell(): string {
  return outcome ?? (fireTimer() ? 'waiting' : 'stuck');
}
