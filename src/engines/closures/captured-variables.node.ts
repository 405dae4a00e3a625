/*
 * Reads the variables that a function captures, which JavaScript itself cannot do. For `let rounds = 3; const f = () => rounds`, the
 * scopes of `f` include one that has `rounds: 3`. The purity checks and the serializer both start here.
 */

import { Session } from 'node:inspector';
import { SerializationError } from './serialization-error.js';

/**
 * The scopes that a function closes over, innermost first. They also hold variables that only sibling functions use.
 */
export type Scopes = readonly Scope[];

/** The name of the global that passes values to and from the inspector. */
const HELD = 'quorumlab: the function asked about';

/** An entry of V8's internal `[[Scopes]]` list. */
interface Scope {
  /** Starts with the kind of scope: `Closure`, `Block`, `Script`, `Module` and so on. */
  readonly description: string;
  readonly object: { readonly [name: string]: unknown };
}

interface Remote {
  readonly name: string;
  /** A primitive has no id, and an accessor no value. */
  readonly value?: { readonly objectId?: string };
}

/** Lists the objects in a value's private fields, such as `#next`, and in its internal slots, such as `[[TargetFunction]]`. */
export type ReadHidden = (
  one: object,
  isWanted: (name: string) => boolean,
) => [name: string, value: unknown][];

/**
 * Reads captured variables through V8's inspector, which is the only way to reach them and has no side effects.
 *
 * @param use receives a function that returns the scopes of a function
 */
export function withScopes<Answer>(
  use: (scopesOf: (one: object) => Scopes, readHidden: ReadHidden) => Answer,
): Answer {
  const session = new Session();
  session.connect();
  // A session in the same thread replies synchronously.
  const post = (method: string, params: object): { readonly [part: string]: unknown } => {
    let answer: object | undefined;
    session.post(method, params, (error, result) => {
      if (error) throw error;
      answer = result as object;
    });
    return answer as { readonly [part: string]: unknown };
  };
  const held: { one?: object; found?: unknown } = {};
  const readHidden: ReadHidden = (one, isWanted) => {
    held.one = one;
    const { result } = post('Runtime.evaluate', { expression: `globalThis['${HELD}'].one` });
    const { objectId } = result as { readonly objectId: string };
    const { internalProperties = [], privateProperties = [] } = post('Runtime.getProperties', {
      objectId,
      ownProperties: true,
      // V8 would otherwise describe each element of a typed array, and fail for a large one.
      nonIndexedPropertiesOnly: true,
    }) as { readonly [list: string]: readonly Remote[] };
    return [...internalProperties, ...privateProperties].flatMap(({ name, value }) => {
      if (value?.objectId === undefined || !isWanted(name)) return [];
      const functionDeclaration = `function () { globalThis['${HELD}'].found = this; }`;
      post('Runtime.callFunctionOn', { objectId: value.objectId, functionDeclaration });
      return [[name, held.found]];
    });
  };
  const scopesOf = (one: object): Scopes => {
    const scopes = readHidden(one, (name) => name === '[[Scopes]]')[0]?.[1] ?? [];
    return Array.from(scopes as ArrayLike<Scope>).flatMap(({ description, object }) => {
      if (description.startsWith('With'))
        throw new SerializationError("a function is defined inside a 'with' statement");
      return description.startsWith('Global') ? [] : [{ description, object }];
    });
  };
  Object.defineProperty(globalThis, HELD, { value: held, configurable: true });
  try {
    return use(scopesOf, readHidden);
  } finally {
    Reflect.deleteProperty(globalThis, HELD);
    session.disconnect();
  }
}
