export { format, inspect } from 'node-inspect-extracted';

export const types = {
  isNativeError: (value: unknown): boolean => value instanceof Error,
  isPromise: (value: unknown): boolean => value instanceof Promise,
};
