// @module-tag long
import { expect, test } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { called } from './run-cli.js';

async function runAsJson(line: string) {
  const { code, stdout, stderr } = await called([...line.split(' '), '--json']);
  const { seconds: _, ...result } = JSON.parse(stdout);
  return { code, result, stderr };
}

test.each([
  ['explore reference-paxos', '--max-states', '--states', 1000],
  ['explore reference-paxos', '--max-depth', '--depth', 3],
  ['solve paxos-round', '--max-states', '--states', 5],
])(
  '%s gives the same result with %s and its deprecated alias %s',
  async (command, current, deprecated, limit) => {
    const expected = await runAsJson(`${command} ${current} ${limit}`);
    expect(expected.code).toBe(3);
    expect(expected.stderr).toContain(current);
    expect(await runAsJson(`${command} ${deprecated} ${limit}`)).toEqual(expected);
  },
);

test.each(['--workers', '--threads'])('explore passes %s to the search', async (flag) => {
  const command = 'explore reference-paxos --leaders 1';
  expect(await runAsJson(`${command} ${flag} 2`)).toEqual(await runAsJson(command));
  const { code, stderr } = await called([...command.split(' '), flag, '65']);
  expect(code).toBe(2);
  expect(stderr).toMatch(/from 1 to 64, but is 65/);
});

test('the help text lists the current flag names, but not their deprecated aliases', async () => {
  const { stdout } = await called(['explore', '--help']);
  for (const flag of ['--workers', '--max-states', '--max-depth']) expect(stdout).toContain(`  ${flag} `);
  expect(stdout).not.toMatch(/--(threads|states|depth)\b/);
});

test("--workers sets a protocol file's own `workers` parameter, and --threads then sets the number of threads", async () => {
  const cwd = folderWith({
    'pool.ts': `${GREETING}export default ({ workers = 2 } = {}) => system({ nodes: workers, role: greeting, outcomes });`,
  });
  const { stdout } = await called('explore ./pool.ts --workers 3 --threads 1 --json'.split(' '), cwd);
  expect(JSON.parse(stdout).parameters).toEqual({ workers: 3 });
  const help = await called(['explore', './pool.ts', '--help'], cwd);
  expect(help.stdout).toMatch(/--threads <number> +number of search threads/);
});
