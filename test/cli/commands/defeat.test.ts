// @module-tag long
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

const PLAN = `import { general } from 'quorumlab';
console.log('loaded');
export default general(3);
`;
const COUNCIL = `import { oralGeneral } from 'quorumlab';
export default (node: number) => oralGeneral(1, 2);
`;
const CAREFUL = `import { benOrNode } from 'quorumlab';
export default benOrNode({ tolerates: 1, otherwise: 'keep' });
`;

const files = {
  'plan.ts': PLAN,
  'council.ts': COUNCIL,
  'careful.ts': CAREFUL,
  'system.ts': `import { general, system } from 'quorumlab';\nexport default system({ nodes: 2, role: general(3) });\n`,
  'broken.ts': `import { role } from 'quorumlab';\nexport default role({\n  start: () => { throw new TypeError('oops'); },\n});\n`,
  'making.ts': `import { general, system } from 'quorumlab';\nexport default ({ nodes = 2 } = {}) => system({ nodes, role: general(3) });\n`,
  'three.ts': 'export default 3;\n',
  'none.ts': 'export const plan = 3;\n',
};

describe('quorumlab defeat --json', () => {
  const commander = ['--nodes', '3', '--traitors', '1', '--form', 'commander'];
  test.each([
    [['last-message', './plan.ts'], { verdict: 'defeated', condition: 'agreement', steps: 2 }],
    [['covering', './council.ts', ...commander], { verdict: 'defeated', condition: 'IC2', steps: 3 }],
    [['covering', './council.ts', '--nodes', '4'], { verdict: 'outside', assumption: 'n ≤ 3k', run: null }],
    [['bivalence', './careful.ts', '--steps', '20'], { verdict: 'undecided', condition: null, steps: 20 }],
  ])('prints the verdict as one JSON object for %j', async (args, expected) => {
    const { code, stdout } = await called(['defeat', ...args, '--json'], folderWith(files));
    expect(code).toBe(0);
    const printed = JSON.parse(stdout);
    expect(printed).toMatchObject(expected);
    expect(Object.keys(printed)).toEqual(['verdict', 'condition', 'assumption', 'steps', 'run', 'why']);
  });
});

test("defeat describes the counterexample in sentences, and keeps the protocol file's console output off stdout", async () => {
  const { code, stdout } = await called(['defeat', 'last-message', './plan.ts'], folderWith(files));
  expect(code).toBe(0);
  expect(stdout).toMatch(
    /^defeated: agreement is violated\nGeneral 0 attacks alone: general 1 does not attack\.\n\nInputs 1, 1:\n1\. Node 0 starts/,
  );
  expect(stdout).not.toContain('loaded');
});

test('defeat ignores a flag that does not apply to the theorem, with a warning', async () => {
  const args = ['defeat', 'last-message', './plan.ts', '--traitors', '1', '--json'];
  const { code, stderr } = await called(args, folderWith(files));
  expect(code).toBe(0);
  expect(stderr).toContain('--traitors does not apply to last-message and is ignored.');
});

describe('quorumlab defeat', () => {
  test.each([
    [[], 2, 'defeat needs a theorem (last-message, bivalence, covering) followed by a file'],
    [['byzantine', './plan.ts'], 2, "There is no theorem 'byzantine'. Choose one of last-message, bivalence"],
    [['covering', 'paxos'], 2, "defeat needs the path of a file, such as ./plan.ts, but was given 'paxos'."],
    [['covering', './gone.ts'], 2, "There is no file './gone.ts'"],
    [['covering', './system.ts'], 2, 'system.ts:2: The default export is a system, but defeat builds'],
    [['covering', './making.ts'], 2, 'making.ts:2: The default export is a function that returns a system'],
    [['covering', './three.ts'], 2, 'three.ts:1: The default export is 3, not a role: write `export default'],
    [['covering', './none.ts'], 2, 'none.ts has no default export: write `export default machine('],
    [['covering', './broken.ts'], 1, 'broken.ts:3: Node 0, start: threw TypeError: oops'],
    [['covering', './council.ts', '--nodes', 'x'], 2, "--nodes must be a number, but is 'x'."],
    [['covering', './council.ts', '--form', 'odd'], 2, "consensus, commander, weak, but is 'odd'."],
    [['covering', './council.ts', '--lies', '3'], 2, 'defeat takes --nodes, --traitors, --form, --steps'],
  ])('refuses %j with an explanation', async (args, code, message) => {
    const ended = await called(['defeat', ...args], folderWith(files));
    expect(ended).toMatchObject({ code, stdout: '' });
    expect(ended.stderr).toContain(message);
  });
});
