import { createRequire } from 'node:module';
import { isObject } from './builtins.node.js';
import { ENGINE, LIBRARY } from './library-modules.js';

/** Functions and objects by the name that a program finds them by; without a name, they cannot be in it. */
export type Names = ReadonlyMap<object, string | undefined>;

const require = createRequire(import.meta.url);

let inLibrary: Names | undefined;
let inEngine: Names | undefined;

/** For any program: what the library exports. */
export function knownByName(): Names {
  if (inLibrary !== undefined) return inLibrary;
  const names = new Map<object, string>();
  for (const [name, module] of Object.entries(LIBRARY)) note(names, require(module), `${name}$.`);
  inLibrary = names;
  return names;
}

/**
 * For a program that begins at once, as it loads the engine and no more. Protocols and experiments are copied into it; what
 * calls other parts of the library has to be in a program that loads all of it.
 */
export function knownToEngine(): Names {
  if (inEngine !== undefined) return inEngine;
  const names = new Map<object, string | undefined>();
  note(names, require(ENGINE), 'engine$.');
  note(names, require(LIBRARY.curves), 'curves$.');
  const { experimentNamed, experiments, recorded, ...others } = require(LIBRARY.quorumlab);
  const copied = new Set(
    ['quorumlab/protocols', 'quorumlab/experiments'].flatMap((room) => Object.values(require(room))),
  );
  for (const one of Object.values(others))
    if (isObject(one) && !names.has(one) && !copied.has(one)) names.set(one, undefined);
  // They know all experiments, or look for files beside their own.
  for (const one of [experimentNamed, experiments, recorded]) names.set(one, undefined);
  inEngine = names;
  return names;
}

/** Notes the parts of an object. */
function note(names: Map<object, string | undefined>, one: object, before: string): void {
  for (const [part, { value }] of Object.entries(Object.getOwnPropertyDescriptors(one))) {
    if (isObject(value) && !names.has(value)) names.set(value, before + part);
  }
}
