import { expect, onTestFinished } from 'vitest';

/**
 * Fails the current test unless each of these cases occurs. A random test needs this for every branch that it may skip,
 * and for both results of a comparison.
 *
 * @returns a function that records a case, if its condition is true
 */
export function requireCases<Name extends string>(
  ...names: Name[]
): (name: Name, condition?: boolean) => void {
  const missing = new Set(names);
  onTestFinished(() => expect([...missing], 'the cases that never occurred').toEqual([]));
  return (name, condition = true) => {
    if (condition) missing.delete(name);
  };
}
