import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { compileWithCache } from '../src/code-cache.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-code-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function evaluate(source: string): { value: unknown; usedCache: boolean } {
  const { script, saveCode } = compileWithCache(source, 'package/sum.js', folder);
  const value: unknown = script.runInNewContext();
  saveCode();
  return { value, usedCache: script.cachedDataRejected === false };
}

test('stored code is reused for the same source, but not for another of the same length', () => {
  expect(evaluate('1 + 2')).toEqual({ value: 3, usedCache: false });
  expect(evaluate('1 + 2')).toEqual({ value: 3, usedCache: true });
  expect(evaluate('1 + 3')).toEqual({ value: 4, usedCache: false });
});

test('a damaged entry is ignored and replaced', () => {
  evaluate('2 + 3');
  const path = join(folder, readdirSync(folder)[0] as string);
  writeFileSync(path, readFileSync(path).fill(255, 80));
  expect(evaluate('2 + 3')).toEqual({ value: 5, usedCache: false });
  expect(evaluate('2 + 3').usedCache).toBe(true);
});

test('a folder that cannot be written does not stop the script', () => {
  const { script, saveCode } = compileWithCache('3 + 4', 'sum.js', join(folder, 'missing'));
  saveCode();
  expect(script.runInNewContext()).toBe(7);
});
