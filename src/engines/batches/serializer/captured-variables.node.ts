import { Session } from 'node:inspector';
import { SerializationError } from './serialization-error.js';

/** The variables around a function that it, or another one beside it, uses: of the innermost scope first. */
export type Scopes = readonly { readonly [name: string]: unknown }[];

/** Where a value is held while V8 is asked about it, by the name of a global variable. */
const HELD = 'quorumlab: the function asked about';

/** As V8 keeps it. */
interface Scope {
  readonly description: string;
  readonly object: Scopes[number];
}

interface Remote {
  readonly name: string;
  readonly value: { readonly objectId: string };
}

/**
 * Asks V8 for the variables that functions have captured. There is no other way to them, and to read them changes nothing.
 *
 * @param ask gets a function that tells the scopes of another one
 */
export function withScopes<Answer>(ask: (scopesOf: (one: object) => Scopes) => Answer): Answer {
  const session = new Session();
  session.connect();
  // In its own thread a session answers at once.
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
    return ask((one) => {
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
        return description.startsWith('Global') ? [] : [object];
      });
    });
  } finally {
    Reflect.deleteProperty(globalThis, HELD);
    session.disconnect();
  }
}
