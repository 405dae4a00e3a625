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
  readonly value: { readonly objectId: string };
}

/**
 * Reads captured variables through V8's inspector, which is the only way to reach them and has no side effects.
 *
 * @param use receives a function that returns the scopes of a function
 */
export function withScopes<Answer>(use: (scopesOf: (one: object) => Scopes) => Answer): Answer {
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
  const propertiesOf = (objectId: string) =>
    post('Runtime.getProperties', { objectId, ownProperties: true }) as {
      readonly internalProperties: readonly Remote[];
    };
  const held: { one?: object; scopes: ArrayLike<Scope> } = { scopes: [] };
  Object.defineProperty(globalThis, HELD, { value: held, configurable: true });
  try {
    return use((one) => {
      held.one = one;
      const { result } = post('Runtime.evaluate', { expression: `globalThis['${HELD}'].one` });
      const { objectId } = result as Remote['value'];
      const scopes = propertiesOf(objectId).internalProperties.find(({ name }) => name === '[[Scopes]]');
      if (scopes === undefined) return [];
      const functionDeclaration = `function () { globalThis['${HELD}'].scopes = this; }`;
      post('Runtime.callFunctionOn', { objectId: scopes.value.objectId, functionDeclaration });
      return Array.from(held.scopes).flatMap(({ description, object }) => {
        if (description.startsWith('With'))
          throw new SerializationError("a function is defined inside a 'with' statement");
        return description.startsWith('Global') ? [] : [{ description, object }];
      });
    });
  } finally {
    Reflect.deleteProperty(globalThis, HELD);
    session.disconnect();
  }
}
