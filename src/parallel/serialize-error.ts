import { ArgumentError, ProtocolError } from '../util/arguments/errors.js';
import { formatThrown } from '../util/arguments/user-values.js';

/** An error as plain data. Posting the error itself to another thread would lose its class and name. */
export interface SerializedError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  /** Set for a ProtocolError. */
  readonly node?: number;
  readonly handler?: string;
  /** The error that a handler threw, whose stack gives the line. */
  readonly cause?: SerializedError;
}

export function serializeError(error: unknown): SerializedError {
  if (!(error instanceof Error)) return { name: 'Error', message: formatThrown(error), stack: undefined };
  const { name, message, stack } = error;
  const cause = error.cause instanceof Error ? { cause: serializeError(error.cause) } : {};
  if (!(error instanceof ProtocolError)) return { name, message, stack, ...cause };
  return { name, message, stack, ...cause, node: error.node, handler: error.handler };
}

/** Rebuilds an error with its original class, message and stack. */
export function deserializeError({ name, message, stack, node, handler, cause }: SerializedError): Error {
  const error = construct();
  // The constructor of ProtocolError adds a prefix that the message already has.
  error.message = message;
  if (stack !== undefined) error.stack = stack;
  if (cause !== undefined) error.cause = deserializeError(cause);
  return error;

  function construct(): Error {
    if (name === 'ArgumentError') return new ArgumentError(message);
    if (node !== undefined && handler !== undefined) return new ProtocolError(node, handler, message);
    return Object.assign(new Error(message), { name });
  }
}
