/*
 * Finds a source of random numbers or of the time that a handler can reach, and that the watch would miss. The *watch*
 * (`util/side-effects/nondeterminism.ts`) replaces `Math.random`, `Date.now` and the like by wrappers that notice a call. It misses an
 * *alias* that was taken before, as by `const { random } = Math`, and a generator of the user's own:
 *
 *     let seed = 1;
 *     const next = () => (seed = (seed * 16807) % 2147483647);
 *     const start = () => ({ isLeader: next() % 2 === 0 });
 *
 * The search reads the variables that `start` captures, and so finds the *helper* `next`. The source of `next` shows that `seed` is
 * *generated*: its new value is a scrambled form of its old one (`syntax/outer-writes.ts`). No function on the way *resets* it to an
 * unrelated value, so `start` is reported. `find-alias.node.ts` searches for aliases, and `purity/refuse-generators.ts` throws the error.
 */

import { removeScopePrefix } from '../../util/cells/cell-scope.js';
import { getSourceKind, runUnwatched, type SourceKind } from '../../util/side-effects/nondeterminism.js';
import {
  analyseSource,
  type CapturedFunctions,
  listCapturedFunctions,
  MAX_FUNCTIONS,
  readMember,
} from './captured-functions.node.js';
import { withScopes } from './captured-variables.node.js';
import { type Alias, AliasSearch } from './find-alias.node.js';
import { isLibraryFunction } from './library-names.node.js';

export { countAnalyses } from './captured-functions.node.js';

export interface FoundGenerator {
  /** The position of the handler that refers to it. */
  readonly index: number;
  readonly kind: SourceKind;
  /** Completes "uses …", as in "`random`, which is Math.random". It may go on for more sentences. */
  readonly description: string;
}

/** Helpers that lead to no assignment to an outer variable, and to no variable of a notebook's cell, which a later cell could redefine. */
const harmless = new WeakSet<object>();

let reads = 0;

/** Returns the number of times that a search has read a function's variables, which is most of its cost. */
export const countReads = (): number => reads;

/**
 * Searches the handlers, and the functions that they refer to, for an unwatched source of nondeterminism. The watch must be on,
 * so that only an alias is still the original function.
 *
 * @param start the role's own `start`, which leads to what its wrappers add, such as the lies of a traitor
 * @param captured what the searches of a system's other roles have read. Roles share most of their helpers, and asking V8 is the slowest step.
 */
export function findGenerator(
  handlers: readonly object[],
  start: object,
  captured: Map<object, CapturedFunctions>,
): FoundGenerator | undefined {
  return withScopes((getScopes, readHidden) => {
    const listCaptured = (owner: object): CapturedFunctions => {
      if (!captured.has(owner)) {
        reads++;
        const all = listCapturedFunctions(owner, getScopes);
        const exemption = [...all.functions].find(([helper]) => isExemption(helper))?.[1].name;
        captured.set(
          owner,
          exemption === undefined ? all : listCapturedFunctions(owner, getScopes, exemption),
        );
      }
      return captured.get(owner) as CapturedFunctions;
    };
    const aliases = new AliasSearch(listCaptured, readHidden);
    for (const [index, handler] of handlers.entries()) {
      const alias = aliases.find(handler);
      const found = alias === undefined ? searchHandler(handler, listCaptured) : describeAlias(alias);
      if (found !== undefined) return { index, ...found };
    }
    const alias = aliases.find(start);
    return alias && { index: 0, ...describeAlias(alias) };
  });
}

type Source = Omit<FoundGenerator, 'index'>;

function searchHandler(
  handler: object,
  listCaptured: (owner: object) => CapturedFunctions,
): Source | undefined {
  const helpers = new Set<object>();
  const generated = new Set<string>();
  const reset = new Set<string>();
  let readsCells = false;

  const waiting = [{ current: handler, isMethod: false }];
  for (const { current, isMethod } of waiting) {
    if (helpers.size > MAX_FUNCTIONS) return undefined;
    // Unless it is a method of a captured object, its `this` is an object that the handler has made.
    const isOuter = (path: string): boolean => isMethod || !path.startsWith('this.');
    const { writes } = analyseSource(current);
    for (const path of writes.generated.filter(isOuter)) generated.add(path);
    for (const path of writes.reset.filter(isOuter)) reset.add(path);

    const { functions, usesCellScope } = listCaptured(current);
    readsCells ||= usesCellScope;
    for (const [helper, { name, isMethod }] of functions) {
      // An export of the library names only the library's own functions, and none of those is a generator.
      if (helpers.has(helper) || harmless.has(helper) || isLibraryFunction(helper)) continue;
      const known = describeSeedrandom(helper, name);
      if (known !== undefined) return known;
      helpers.add(helper);
      waiting.push({ current: helper, isMethod });
    }
  }
  if (!readsCells && generated.size + reset.size === 0) for (const helper of helpers) harmless.add(helper);

  // A handler that seeds the generator first may be deterministic.
  const path = [...generated].find((one) => !reset.has(one));
  if (path === undefined) return undefined;
  const seed = removeScopePrefix(path).replace(/\.\d+$/, '');
  return { kind: 'random', description: `a random number generator whose state, \`${seed}\`, is outside it` };
}

/**
 * The library passes to `runUnwatched` what may use a clock, so the arguments of such a call are not searched. It is recognized by its
 * name, because it may belong to another copy of the library.
 */
const isExemption = (helper: object): boolean => readMember(helper, 'name')[0] === runUnwatched.name;

function describeAlias({ name, path, helper }: Alias): Source {
  const kind = getSourceKind(path);
  const source = path.replace('node:', '');
  const route = helper === undefined ? '' : ` through \`${helper}\``;
  const reach = `The handler can reach it${route}, and is refused even if the call never happens`;
  if (/^(Math|Date)\b/.test(path) && Object.isFrozen(Math))
    return { kind, description: `${source}, which cannot be watched under --frozen-intrinsics. ${reach}` };

  const alias = name === source ? `an alias of ${source}` : `\`${name}\`, which is ${source}`;
  const call = path === 'Date' ? 'new Date()' : `${kind === 'timer' ? 'globalThis.' : ''}${source}()`;
  const module = path.startsWith('node:') ? ", with import crypto from 'node:crypto'" : '';
  const remedy = `To have only a real call refused, write ${call} in full${module}`;
  return { kind, description: `${alias}. ${reach}, because an alias cannot be watched. ${remedy}` };
}

function describeSeedrandom(helper: object, name: string): Source | undefined {
  const isSeedrandom = ['int32', 'quick', 'double'].every((method) => Object.hasOwn(helper, method));
  if (!isSeedrandom) return undefined;
  return {
    kind: 'random',
    description: `\`${name}\`, a random number generator that was created outside it`,
  };
}
