import { ArgumentError, ProtocolError } from '../util/errors.js';

/** An error as plain data. Sent from thread to thread as itself it would lose its class and its name. */
export interface SerializedError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  /** A ProtocolError's. */
  readonly node?: number;
  readonly handler?: string;
  /** What a handler threw, so that its line is known. */
  readonly cause?: SerializedError;
}

export function serializeError(error: unknown): SerializedError {
  if (!(error instanceof Error)) return { name: 'Error', message: String(error), stack: undefined };
  const { name, message, stack } = error;
  const cause = error.cause instanceof Error ? { cause: serializeError(error.cause) } : {};
  if (!(error instanceof ProtocolError)) return { name, message, stack, ...cause };
  return { name, message, stack, ...cause, node: error.node, handler: error.handler };
}

/** The error that a failure was made from, as it would have been thrown here. */
export function deserializeError({ name, message, stack, node, handler, cause }: SerializedError): Error {
  const error = made();
  // Its constructor puts node and handler before the message, which has them already.
  error.message = message;
  if (stack !== undefined) error.stack = stack;
  if (cause !== undefined) error.cause = deserializeError(cause);
  return error;

  function made(): Error {
    if (name === 'ArgumentError') return new ArgumentError(message);
    if (node !== undefined && handler !== undefined) return new ProtocolError(node, handler, message);
    return Object.assign(new Error(message), { name });
  }
}
