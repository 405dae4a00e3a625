/**
 * How strictly cells are checked. By default, missing type annotations are allowed and real type errors are not. The
 * nearest tsconfig.json can change this.
 */
import { dirname } from 'node:path';
import type * as Ts from '@tslab/typescript-for-tslab';

const DEFAULTS: Ts.CompilerOptions = { strict: true, useUnknownInCatchVariables: false };

/**
 * The only options read from a tsconfig.json. Its other options are meant for the project's programs, and would reject
 * ordinary cells.
 */
const STRICT_OPTIONS = [
  'strict',
  'noImplicitAny',
  'noImplicitThis',
  'strictNullChecks',
  'strictFunctionTypes',
  'strictBindCallApply',
  'strictPropertyInitialization',
  'useUnknownInCatchVariables',
] as const;

/** Returns the strictness options for notebooks in `folder`. */
export function readStrictness(ts: typeof Ts, folder: string): Ts.CompilerOptions {
  const file = ts.findConfigFile(folder, ts.sys.fileExists);
  if (file === undefined) return DEFAULTS;
  const { config } = ts.readConfigFile(file, ts.sys.readFile);
  // Ignore the other options, and do not search for the project's files.
  const relevant = {
    extends: config?.extends,
    compilerOptions: pickStrictOptions(config?.compilerOptions),
    files: [],
  };
  const { options } = ts.parseJsonConfigFileContent(relevant, ts.sys, dirname(file), undefined, file);
  return { ...DEFAULTS, ...pickStrictOptions(options) };
}

function pickStrictOptions(options: Ts.CompilerOptions = {}): Ts.CompilerOptions {
  return Object.fromEntries(
    STRICT_OPTIONS.filter((name) => name in options).map((name) => [name, options[name]]),
  );
}

/** The compiler's codes for an implicit `any`. */
const UNTYPED = new Set([
  7005, 7006, 7008, 7009, 7010, 7011, 7013, 7017, 7018, 7019, 7020, 7022, 7023, 7024, 7025, 7031, 7032, 7033,
  7034, 7055, 7057,
]);
const UNTYPED_THIS = 2683;

/**
 * Checks whether a diagnostic only reports a missing type that the user has not asked for. `strict` alone does not
 * count, because nearly every tsconfig.json has it. We filter these instead of turning `noImplicitAny` off, because
 * that option also improves inference.
 */
export function isImplicitAny({ code, messageText }: Ts.Diagnostic, options: Ts.CompilerOptions): boolean {
  if (code === UNTYPED_THIS) return options.noImplicitThis !== true;
  if (options.noImplicitAny === true) return false;
  const message = typeof messageText === 'string' ? messageText : messageText.messageText;
  return UNTYPED.has(code) || GROWING.test(message) || DYNAMIC_KEY.test(message);
}

/** An object that starts as `{}` and gets its properties later. */
const GROWING = /^Property '.*' does not exist on type '\{\}'|can't be used to index type '\{\}'/;
/** `object[key]` with an arbitrary key. A literal key is still checked, since it may be misspelt. */
const DYNAMIC_KEY =
  /^Element implicitly has an 'any' type because expression of type '(string|number|any)' can't/;
