/**
 * Each ordinary call must give its calculated result, and keep to the last digit a result that a release had right.
 *
 * `record/ordinary-calls.json` has what the releases gave, right or wrong, with null for a missing number. Never regenerate it.
 * Release 1.1.0 ran with `limits.events` at 1,000, because it follows every endless run up to that limit.
 */
// @module-tag long
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as library from '../../../dist/index.js';
import { listProtocolCalls, listRowCalls } from './ordinary-calls.js';

type Values = (number | null)[][] | 'refused';

const record: Record<string, Record<string, { values: Values }>> = JSON.parse(
  readFileSync(new URL('record/ordinary-calls.json', import.meta.url), 'utf8'),
);

for (const { name, call, expected, error = 1e-9, warning } of [
  ...listProtocolCalls(library),
  ...listRowCalls(library),
]) {
  const isRight = (values: Values): boolean =>
    values !== 'refused' &&
    values.flat().length === expected.flat().length &&
    expected.every((line, i) =>
      line.every((value, j) => Math.abs((values[i]?.[j] ?? Number.NaN) - value) <= error),
    );

  test(name, () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const values = call();
    expect(values, `${JSON.stringify(values)} against ${JSON.stringify(expected)}`).toSatisfy(isRight);
    expect(warn.mock.calls.flat()).toEqual(warning ? [expect.stringMatching(warning)] : []);
    for (const [version, released] of Object.entries(record[name]!))
      if (isRight(released.values)) expect(values, version).toEqual(released.values);
  });
}
