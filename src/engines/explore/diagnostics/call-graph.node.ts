import { findFreeVariables, type SyntaxNode } from '../../../syntax/free-variables.js';
import { isNamespace } from '../../batches/serializer/allowlist.node.js';
import { withScopes } from '../../batches/serializer/captured-variables.node.js';
import { parseFunction } from './mutated-variables.node.js';

/** Bounds the search through large captured tables. */
const MAX_FUNCTIONS = 500;

/** Reads a variable of a module or an earlier cell, or else a data property, so that no getter of the user's runs. */
const readMember = (value: unknown, name: string): unknown =>
  isNamespace(value) ? Reflect.get(value, name) : Object.getOwnPropertyDescriptor(Object(value), name)?.value;

/** Whether a function, or a captured function that it refers to directly or indirectly, uses the identifier `name`. */
export function mayCall(start: object, name: string): boolean {
  return withScopes((getScopes) => {
    const functions = new Set([start]);
    for (const current of functions) {
      if (functions.size > MAX_FUNCTIONS) return false;
      const tree = parseFunction(String(current));
      if (tree === undefined) continue;
      const scopes = getScopes(current);
      for (const [variable, references] of findFreeVariables(tree as unknown as SyntaxNode)) {
        const captured = scopes.find(({ object }) => Object.hasOwn(object, variable))?.object[variable];
        for (const { members } of references) {
          if ((members.at(-1) ?? variable) === name) return true;
          const value = members.reduce((owner, member) => member && readMember(owner, member), captured);
          if (typeof value === 'function') functions.add(value);
        }
      }
    }
    return false;
  });
}
