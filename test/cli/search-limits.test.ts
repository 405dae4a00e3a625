// @module-tag long
import { expect, test } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { called } from './run-cli.js';

const run = (line: string, cwd?: string) => called(line.split(' '), cwd);

test.each([
  ['explore reference-paxos', '--max-states', 1000],
  ['explore reference-paxos', '--max-depth', 3],
  ['solve paxos-round --loss 0.2', '--max-states', 5],
])('%s stops at %s, and names that flag', async (command, flag, limit) => {
  const { code, stderr } = await run(`${command} ${flag} ${limit} --json`);
  expect(code).toBe(3);
  expect(stderr).toContain(flag);
});

test('explore passes --workers to the search', async () => {
  const { code, stderr } = await run('explore reference-paxos --leaders 1 --workers 65');
  expect(code).toBe(2);
  expect(stderr).toMatch(/from 1 to 64, but is 65/);
});

test("--depth sets a protocol's parameter, and does not limit the search", async () => {
  const { stdout } = await run('explore oral-messages --nodes 3 --traitors 0 --depth 0 --json');
  const { parameters, depth } = JSON.parse(stdout);
  expect(parameters).toMatchObject({ depth: 0 });
  expect(depth).toBeGreaterThan(0);
});

test("--workers sets a protocol file's own parameter of that name", async () => {
  const cwd = folderWith({
    'pool.ts': `${GREETING}export default ({ workers = 2 } = {}) => system({ nodes: workers, role: greeting, outcomes });`,
  });
  const explore = async (flags: string) => JSON.parse((await run(`explore ./pool.ts ${flags}`, cwd)).stdout);
  const three = await explore('--workers 3 --json');
  expect(three.parameters).toEqual({ workers: 3 });
  expect(three.states).toBeGreaterThan((await explore('--json')).states);
});
