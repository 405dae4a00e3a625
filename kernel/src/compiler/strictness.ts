/**
 * How strictly cells are checked: code without types, as in plain JavaScript, is none the worse, while what cannot be
 * right is refused. The nearest tsconfig.json, beside the notebook or above it, may ask for more or less.
 */
import { dirname } from 'node:path';
import type * as Ts from '@tslab/typescript-for-tslab';

const OURS: Ts.CompilerOptions = { strict: true, useUnknownInCatchVariables: false };

/**
 * What a tsconfig.json may say of it: `strict`, and what it stands for. Most such files are about a project's programs, and what
 * else they ask of these would refuse cells that people have.
 */
const NAMES = [
  'strict',
  'noImplicitAny',
  'noImplicitThis',
  'strictNullChecks',
  'strictFunctionTypes',
  'strictBindCallApply',
  'strictPropertyInitialization',
  'useUnknownInCatchVariables',
] as const;

/** The options for notebooks in `folder`. */
export function readStrictness(ts: typeof Ts, folder: string): Ts.CompilerOptions {
  const file = ts.findConfigFile(folder, ts.sys.fileExists);
  if (file === undefined) return OURS;
  const config = parsed(ts.sys.readFile(file)) ?? ts.readConfigFile(file, ts.sys.readFile).config;
  // The rest of the file need not be understood, nor its files looked for.
  const asked = { extends: config?.extends, compilerOptions: strict(config?.compilerOptions), files: [] };
  if (!asked.extends && Object.values(asked.compilerOptions).every((value) => typeof value === 'boolean')) {
    return { ...OURS, ...asked.compilerOptions };
  }
  const { options } = ts.parseJsonConfigFileContent(asked, ts.sys, dirname(file), undefined, file);
  return { ...OURS, ...strict(options) };
}

/** What is plain JSON need not wait for the compiler's way to read it. */
function parsed(
  text = '',
): { readonly extends?: unknown; readonly compilerOptions?: Ts.CompilerOptions } | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function strict(options: Ts.CompilerOptions = {}): Ts.CompilerOptions {
  return Object.fromEntries(NAMES.filter((name) => name in options).map((name) => [name, options[name]]));
}

/** Missing types, by the compiler's numbers. */
const UNTYPED = new Set([
  7005, 7006, 7008, 7009, 7010, 7011, 7013, 7017, 7018, 7019, 7020, 7022, 7023, 7024, 7025, 7031, 7032, 7033,
  7034, 7055, 7057,
]);
const UNTYPED_THIS = 2683;

/**
 * Whether nothing is wrong but that types are missing. `strict` alone does not ask for them: it stands in nearly every
 * tsconfig.json. (The compiler is not told so, for it knows the types of what is unwritten only where it asks for them.)
 */
export function isImplicitAny({ code, messageText }: Ts.Diagnostic, options: Ts.CompilerOptions): boolean {
  if (code === UNTYPED_THIS) return options.noImplicitThis !== true;
  if (options.noImplicitAny === true) return false;
  const message = typeof messageText === 'string' ? messageText : messageText.messageText;
  return UNTYPED.has(code) || GROWING.test(message) || BY_ANY_NAME.test(message);
}

/** An object that begins as `{}`, and gets its properties later. */
const GROWING = /^Property '.*' does not exist on type '\{\}'|can't be used to index type '\{\}'/;
/** `object[name]`, where `name` may be any text: one that is written there may be misspelt. */
const BY_ANY_NAME =
  /^Element implicitly has an 'any' type because expression of type '(string|number|any)' can't/;
