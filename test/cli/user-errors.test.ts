// @module-tag long
import { describe, expect, it } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { called, quorumlab } from './run-cli.js';

/** The greeting takes lines 1 to 6, so the code after it starts on line 7. */
const greetingAnd = (text: string): string => GREETING + text;

/** The file's contents, the exit code, and the error after the file's name. */
const mistakes: readonly [what: string, text: string, code: number, message: string][] = [
  ['a syntax error', 'const a = {\n  b: 1\n  c: 2,\n};', 1, ':3: Unexpected token, expected ","'],
  ['a name declared twice', 'let a = 1;\nlet a = 2;', 1, ":2: Identifier 'a' has already been declared"],
  ['a top-level throw', greetingAnd("\nthrow new Error('not today');"), 1, ':8: not today'],
  [
    'an import of a missing file',
    "\nimport { a } from './no.js';\nexport default a;",
    1,
    ":2: cannot find the imported file 'no.js'. Check its path.",
  ],
  [
    'an import of a missing package',
    "import a from 'no-such';\nexport default a;",
    1,
    ":1: cannot find the package 'no-such': install it with `npm install no-such`.",
  ],
  [
    'an import of quorumlab-export when it is not installed',
    "import { svg } from 'quorumlab-export';\nexport default svg;",
    1,
    ":1: cannot find the package 'quorumlab-export': install 'quorumlab-export' from a clone that is set up, with `npm install /path/to/clone/export`.",
  ],
  [
    'an import of a missing export',
    "\nimport { zab } from 'quorumlab';\nexport default zab;",
    1,
    ":2: The requested module 'quorumlab' does not provide an export named 'zab'",
  ],
  [
    'a missing default export',
    greetingAnd('export const greet = greeting;'),
    2,
    ' has no default export, only greet. Write `export default system({ nodes: 3, role })`, or export a function from parameters to a system.',
  ],
  [
    'a role as its default export',
    greetingAnd('\nexport default greeting;'),
    2,
    ':8: The default export is a role instead of a system. Write `export default system({ nodes: 3, role })`.',
  ],
  [
    'a number as its default export',
    'export default 5;',
    2,
    ':1: The default export is 5, but must be a system, an experiment, or a function from parameters to a system. Write `export default system({ nodes: 3, role })`.',
  ],
  [
    'a function without a return',
    greetingAnd('export default () => {\n  system({ nodes: 2, role: greeting });\n};'),
    2,
    ':7: The default export is a function that returns nothing. It must return a system, such as system({ nodes: 3, role }).',
  ],
  [
    'an async function',
    greetingAnd('export default async () => system({ nodes: 2, role: greeting });'),
    2,
    ':7: The default export is a function that returns a promise. Use await at the top level of the file, and return the system itself.',
  ],
  [
    'positional parameters',
    greetingAnd('export default (nodes = 2, loss = 0) => system({ nodes, role: greeting });'),
    2,
    ':7: The default export takes several arguments, but parameters are passed as one object. Write ({ nodes = 3, loss = 0 } = {}) => system({ … }).',
  ],
  [
    'a function that throws',
    greetingAnd("export default () => {\n  throw new TypeError('not today');\n};"),
    1,
    ':8: TypeError: not today',
  ],
  [
    'an invalid option',
    greetingAnd('export default system({\n  nodes: 0,\n  role: greeting,\n});'),
    2,
    ':7: `nodes` must be a whole number from 1 to 10000, but is 0.',
  ],
  [
    'a handler that throws',
    greetingAnd(
      'export default system({\n  nodes: 2,\n  role: role({\n    start: ({ input }) => (input as any).value,\n  }),\n});',
    ),
    1,
    ":10: Node 0, start: threw TypeError: Cannot read properties of null (reading 'value')",
  ],
  [
    'a handler that changes its state',
    greetingAnd(
      'export default system({\n  nodes: 2,\n  role: role<any, any>({\n    ...greeting,\n    on: {\n      Hello: (me) => {\n        me.met = true;\n      },\n    },\n  }),\n});',
    ),
    1,
    ':12: Node 1, on Hello: changed state.met, which is read-only. Return a new state instead, such as { ...me, round: 2 }. To assign to the state, define the role with machine().\n' +
      'This happened in the last of these steps:\n  1. at 0 ms, node 0 starts\n  2. at 0 ms, node 1 starts\n  3. at 1 ms, node 1 receives Hello from node 0',
  ],
];

/** The same for files that end the process. */
const ends: typeof mistakes = [
  [
    'a call to process.exit',
    'process.exit(0);',
    1,
    ':1: This file calls process.exit while it is being imported. Remove the call.',
  ],
  [
    'an await that never settles',
    greetingAnd('\nawait new Promise(() => {});\nexport default 5;'),
    1,
    ':8: This file never finishes loading, because it awaits a promise that never settles. Remove the await.',
  ],
];

describe('the command line, given a faulty protocol file,', () => {
  const args = ['sample', './mine.ts', '--trials', '9'];

  it.each(mistakes)('reports %s with its location', async (_, text, code, message) => {
    const folder = folderWith({ 'mine.ts': text });
    const stderr = `quorumlab: mine.ts${message}\n`;
    expect(await called(args, folder)).toEqual({ code, stdout: '', stderr });
  });

  it.each(ends)('reports %s with its location', async (_, text, code, message) => {
    const folder = folderWith({ 'mine.ts': text });
    const stderr = `quorumlab: mine.ts${message}\n`;
    expect(await quorumlab(args, { cwd: folder })).toEqual({ code, stdout: '', stderr });
  });

  it('reports a syntax error in an imported file with its location', async () => {
    const folder = folderWith({
      'mine.ts': "export { a as default } from './parts/a.js';",
      'parts/a.ts': '\nlet a = ;',
    });
    const { stderr } = await called(['explore', './mine.ts'], folder);
    expect(stderr).toMatch(/^quorumlab: parts\/a\.ts:2: Unexpected token\n$/);
  });

  it('reports a handler that throws in a worker thread with its location', async () => {
    const text = greetingAnd(
      'export default system({\n  nodes: 2,\n  role: role<any, any>({\n    ...greeting,\n    on: { Hello: (me) => me.no.where },\n  }),\n});',
    );
    const folder = folderWith({ 'mine.ts': text });
    const message =
      /^quorumlab: mine\.ts:11: Node 1, on Hello: threw TypeError: .*\nThis happened in the last of these steps:\n/;
    expect((await quorumlab(['sample', './mine.ts', '--workers', '2'], { cwd: folder })).stderr).toMatch(
      message,
    );
    expect((await called(['explore', './mine.ts'], folder)).stderr).toMatch(message);
  });
});

describe('the command line, given invalid arguments for a protocol file,', () => {
  const fixed = greetingAnd('export default system({ nodes: 3, role: greeting, outcomes });');
  const asFunction = greetingAnd(
    'export default ({ nodes = 3, seed = 1, loud = false } = {}) => system({ nodes, role: greeting, outcomes });',
  );

  it.each([
    ['sample ./nowhere.ts', "There is no file './nowhere.ts' ("],
    ['sample ./folder', "'./folder' is a folder. Give the path of the file"],
    [
      'sample C:\\work\\raft.ts',
      process.platform === 'win32' ? "There is no file 'C:\\work\\raft.ts'" : 'names a Windows drive',
    ],
    ['sample .\\raft', "There is no file '.\\raft'"],
    [
      'sample fixed',
      "There is no experiment 'fixed'; there are snapshot, .* To run the file fixed.ts, write ./fixed.ts.",
    ],
    [
      'sample ./greet.ts --nodse 4',
      "unknown option '--nodse' (Did you mean --nodes?); greet takes --nodes, --loud, --loss, --trials",
    ],
    ['sample ./greet.ts --loud perhaps', "--loud must be true or false, but is 'perhaps'."],
    ['sample ./greet.ts --nodes many', "--nodes must be a number, but is 'many'"],
    ['sample ./greet.ts --nodes 0', 'greet.ts:7: `nodes` must be a whole number from 1 to 10000, but is 0.'],
    ['sample ./greet.ts --loss 2', '`loss` must be a number from 0 to 1, but is 2. For 2%, write 0.02.'],
    [
      'sample ./fixed.ts --nodes 5',
      'To use --nodes, export a function with that parameter: export default ({ nodes = 3 } = {}) => system({ … }).',
    ],
    ['explore ./greet.ts --loss 0.2', "unknown option '--loss' (Did you mean --lose?)"],
    [
      'explore ./greet.ts --property agreement',
      "greet has no property 'agreement'. Choose from consistency, met, obedience, survivorAgreement, termination, totality, unanimity, validity.",
    ],
    ['sample paxos --watch', "--watch needs a file, but 'paxos' is a built-in experiment. Remove --watch."],
  ])('refuses "%s" with an explanation', async (line, message) => {
    const folder = folderWith({ 'fixed.ts': fixed, 'greet.ts': asFunction, 'folder/greet.ts': asFunction });
    const { code, stdout, stderr } = await called(line.split(' '), folder);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(/^quorumlab: [^\n]+\n$/);
    for (const part of message.split('.*')) expect(stderr).toContain(part);
  });

  it('explains in its help that a parameter named like a command flag cannot be set', async () => {
    const folder = folderWith({ 'greet.ts': asFunction });
    const { stdout } = await called(['sample', './greet.ts', '--help'], folder);
    expect(stdout).toContain('The parameter seed cannot be set here, because --seed is an option of sample.');
  });
});
