/* Inspects what a user's code returns or throws, which may be any value from any realm. */
import { formatValue } from './argument-checks.js';

/** Tests for a promise, or any other object that `await` would wait for. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as { then?: unknown } | null | undefined)?.then === 'function';
}

/** Formats a thrown value, even one that cannot be converted to a string. */
export function formatThrown(error: unknown): string {
  try {
    return error instanceof Error && error.message !== '' ? `${error.name}: ${error.message}` : String(error);
  } catch {
    return formatValue(error);
  }
}
