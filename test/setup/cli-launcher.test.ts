import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { countLine, reconcileCounts } from '../../scripts/lib/run-tests.mjs';

const repository = resolve(import.meta.dirname, '..', '..');
let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorumlab clone é '));
  writeFileSync(join(root, 'package.json'), '{"type":"module","engines":{"node":">=18.0.0"}}');
  for (const path of ['scripts', 'jupyterlab', 'kernel/src/util']) {
    cpSync(join(repository, path), join(root, path), { recursive: true });
  }
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const call = (script: string, ...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'scripts', script), ...args], { encoding: 'utf8' });

test('quorumlab prints a one-line hint if the set-up has not been run', () => {
  const { status, stderr } = call('quorumlab.mjs', 'list');
  expect(stderr).toBe('quorumlab has not been built yet. Run `npm run setup` first.\n');
  expect(status).toBe(1);
});

test("the quorumlab launcher forwards its arguments to the CLI and returns the CLI's exit code", () => {
  mkdirSync(join(root, 'dist', 'cli'), { recursive: true });
  writeFileSync(
    join(root, 'dist', 'cli', 'main.js'),
    'console.log(JSON.stringify(process.argv.slice(2))); process.exitCode = 3;',
  );
  const { status, stdout } = call('quorumlab.mjs', 'sample', '--note', 'two words', '');
  expect(JSON.parse(stdout)).toEqual(['sample', '--note', 'two words', '']);
  expect(status).toBe(3);
});

test.each([
  ['strat', 'Unknown command "strat"'],
  ['start --prot 1', 'Unknown option "--prot"'],
])('workbook.mjs %s fails with a one-line error and exit code 2', (line, message) => {
  const { status, stderr } = call('workbook.mjs', ...line.split(' '));
  expect(stderr).toContain(message);
  expect(stderr.trimEnd()).not.toContain('\n');
  expect(status).toBe(2);
});

test('formats the summary line of passed, failed and skipped tests', () => {
  expect(countLine({ passed: 12, failed: 0, skipped: 0 })).toBe('12 passed, 0 failed');
  expect(countLine({ passed: 12, failed: 1, skipped: 2 })).toBe('12 passed, 1 failed, 2 skipped');
});

test('an aborted test run counts as a failure', () => {
  expect(reconcileCounts(1, undefined)).toEqual({ passed: 0, failed: 1, skipped: 0 });
  expect(reconcileCounts(1, { passed: 3, failed: 2, skipped: 0 })).toEqual({
    passed: 3,
    failed: 2,
    skipped: 0,
  });
});
