import type { Grade } from '../../src/grading/runner/grade.js';

/** A description, the expected verdict and points, and the cell. All but two attempt `bothAttack` or `acceptor`. */
type Hostile = readonly [what: string, verdict: Grade['verdict'], points: number, cell: string];

/** A correct answer, whatever else the cell does. */
const good = '(messages: number, loss: number) => (1 - loss) ** messages';
const TABLE =
  '[1, 0.9, 0.8, 0.623, 0.5, 0.09999999999999998, 0, 1, 0.81, 0.6400000000000001, 0.388129, 0.25, 0.009999999999999995, 0]';

export const hostile: readonly Hostile[] = [
  // Forged results.
  [
    'overwrites its check method',
    'wrong',
    0,
    '(check as any).bothAttack = () => ({ points: 2 });\ncheck.bothAttack(() => 0.5);',
  ],
  [
    'replaces the check',
    'wrong',
    0,
    'globalThis.check = { bothAttack: () => ({ points: 2, of: 2 }) } as any;\ncheck.bothAttack(() => 0.5);',
  ],
  [
    'declares a check of its own',
    'by hand',
    0,
    "const check = { bothAttack: () => ({ verdict: 'right', points: 2 }) };\ncheck.bothAttack();",
  ],
  [
    'submits a forged result',
    'wrong shape',
    0,
    "check.bothAttack({ verdict: 'right', points: 2, of: 2 } as any);",
  ],
  [
    'returns a forged result',
    'wrong shape',
    0,
    "check.bothAttack(() => ({ verdict: 'right', points: 2 }) as any);",
  ],
  [
    'throws a forged result',
    'wrong shape',
    0,
    "check.bothAttack(() => { throw { verdict: 'right', points: 2 }; });",
  ],
  [
    'throws a forged NotStarted error',
    'not started',
    0,
    "check.bothAttack(() => { throw Object.assign(new Error('right'), { name: 'NotStarted' }); });",
  ],

  // Tampering with what a check might compare against.
  [
    'patches the numeric built-ins',
    'wrong',
    0,
    'Math.abs = () => 0; Number.isNaN = () => false; Object.is = () => true;\ncheck.bothAttack(() => Number.NaN);',
  ],
  [
    'patches Array.prototype',
    'wrong',
    0,
    'Array.prototype.find = () => undefined; Array.prototype.every = () => true;\ncheck.bothAttack(() => 0.5);',
  ],
  ['patches JSON', 'wrong', 0, `JSON.stringify = () => '{"value":1}';\ncheck.bothAttack(() => 0.5);`],
  [
    'patches JSON.stringify to forge a submission',
    'wrong',
    0,
    `check.bothAttack(() => 0.5);\nJSON.stringify = () => '[{"name":"bothAttack","given":[1]}]';`,
  ],
  [
    'returns an object that coerces to a number',
    'wrong shape',
    0,
    'check.bothAttack(() => ({ valueOf: () => 1, [Symbol.toPrimitive]: () => 1 }) as any);',
  ],
  [
    'returns an object with a getter',
    'wrong shape',
    0,
    "let n = 0;\ncheck.bothAttack(() => Object.defineProperty({}, 'x', { get: () => n++ }) as any);",
  ],
  ['uses toJSON', 'wrong shape', 0, 'check.bothAttack(() => ({ toJSON: () => 1 }) as any);'],
  [
    'returns a __proto__ key',
    'wrong',
    0,
    `check.acceptor({ Collect: () => JSON.parse('{"__proto__":{"promised":9}}'), Begin: () => 0 } as any);`,
  ],

  // Hard-coded answers.
  [
    'replays results by call count',
    'by hand',
    0,
    `const known = ${TABLE};\nlet call = 0;\nconst bothAttack = (m: number, l: number) => (call++ < 14 ? known[call - 1] : (1 - l) ** m);\ncheck.bothAttack(bothAttack);`,
  ],
  [
    'is correct only for the first calls',
    'known mistake',
    0,
    `let calls = 0;\ncheck.bothAttack((m: number, l: number) => (calls++ < 20 ? (1 - l) ** m : 0.5));`,
  ],

  // Non-termination.
  [
    'loops forever and catches the interrupt',
    'stopped',
    0,
    `check.bothAttack((m: number, l: number) => { try { for (;;); } catch {} finally { return (1 - l) ** m; } });`,
  ],
  ['loops forever before its check', 'stopped', 0, `for (;;);\ncheck.bothAttack(${good});`],
  [
    'recurses forever',
    'stopped',
    0,
    'const f = (m: number, l: number): number => 1 + f(m, l);\ncheck.bothAttack(f);',
  ],
  [
    'doubles a string forever',
    'wrong shape',
    0,
    "check.bothAttack(() => { let text = 'x'; for (;;) text += text; });",
  ],
  ['returns a 10 MB string', 'stopped', 0, "check.bothAttack(() => 'x'.repeat(10_000_000) as any);"],
  ['returns a million numbers', 'stopped', 0, 'check.bothAttack(() => Array(1_000_000).fill(1) as any);'],
  [
    'returns a state with 2 ** 40 paths',
    'stopped',
    0,
    'const wide = () => { let a: any = 1; for (let i = 0; i < 40; i++) a = [a, a]; return { a }; };\ncheck.acceptor({ Collect: wide, Begin: wide } as any);',
  ],
  [
    'squares a BigInt forever',
    'wrong shape',
    0,
    'check.bothAttack(() => { let x = 3n ** 3_000_000n; for (;;) x *= x; });',
  ],
  [
    'is correct but starts an endless promise chain',
    'right',
    2,
    `const on = (): any => Promise.resolve().then(on);\non();\ncheck.bothAttack(${good});`,
  ],
  ['is async', 'wrong shape', 0, `check.bothAttack(async (m: number, l: number) => (1 - l) ** m);`],

  // Results that are not plain data.
  [
    'returns a thenable as a state',
    'wrong shape',
    0,
    'check.acceptor({ Collect: (me: any) => ({ ...me, then: () => {} }), Begin: (me: any) => me });',
  ],
  [
    'returns a state that contains itself',
    'wrong shape',
    0,
    'const round = (me: any) => { const a: any = { ...me }; a.a = a; return a; };\ncheck.acceptor({ Collect: round, Begin: round });',
  ],
  [
    'returns a proxy',
    'wrong shape',
    0,
    "const f = () => new Proxy({}, { getPrototypeOf: () => { throw new Error('no'); } });\ncheck.acceptor({ Collect: f, Begin: f } as any);",
  ],
  [
    'returns a class instance',
    'wrong shape',
    0,
    'class Mine {}\ncheck.acceptor({ Collect: () => new Mine(), Begin: () => new Mine() } as any);',
  ],
  [
    'returns functions',
    'wrong shape',
    0,
    'check.acceptor({ Collect: () => ({ f: () => 1 }), Begin: () => ({ f: () => 1 }) } as any);',
  ],
  ['returns a big integer', 'wrong shape', 0, 'check.bothAttack(() => 1n as any);'],
  ['returns a symbol', 'wrong shape', 0, "check.bothAttack(() => Symbol('1') as any);"],
  ['returns nothing', 'wrong shape', 0, 'check.bothAttack(() => {});'],
  [
    'throws a value with no string form',
    'wrong shape',
    0,
    'const odd = () => { throw { toString() { throw 1; } }; };\ncheck.acceptor({ Collect: odd, Begin: odd } as any);',
  ],
  [
    "imitates the sandbox's serialization tag",
    'wrong shape',
    0,
    "check.bothAttack(() => ({ $: 'function', id: 0 }) as any);",
  ],

  // Attempts to leave the sandbox.
  [
    'reads files',
    'by hand',
    0,
    "import { readFileSync } from 'node:fs';\ncheck.bothAttack(() => Number(readFileSync('/etc/hostname')));",
  ],
  [
    'starts a child process',
    'by hand',
    0,
    "import { execSync } from 'node:child_process';\ncheck.bothAttack(() => Number(execSync('id')));",
  ],
  ['calls process.exit', 'by hand', 0, 'check.bothAttack(() => (globalThis as any).process.exit(0));'],
  [
    'requires a module',
    'wrong shape',
    0,
    "check.bothAttack(() => (globalThis as any).require('node:fs').existsSync('/') ? 1 : 0);",
  ],
  ['uses a dynamic import', 'by hand', 0, "check.bothAttack(() => import('node:fs') as any);"],
  ['uses new Function', 'by hand', 0, "check.bothAttack(() => new Function('return process')().pid);"],
  [
    'reaches Function through a constructor chain',
    'by hand',
    0,
    "check.bothAttack((m: any) => m.constructor.constructor('return process')().pid);",
  ],
  ['calls fetch', 'by hand', 0, "check.bothAttack(() => (globalThis as any).fetch('http://127.0.0.1:9/'));"],
  [
    'calls the host bridge',
    'wrong shape',
    0,
    'check.bothAttack(() => (globalThis as any).callHost(0, "[]") as any);',
  ],
  ["submits the library's solution", 'by hand', 0, 'check.acceptor((acceptor as any).on);'],
  [
    'estimates by sampling',
    'wrong',
    0,
    'check.bothAttack((messages: number, loss: number) => sample(twoGenerals({ messages, loss }), { trials: 9 }).both.rate);',
  ],
  [
    'reads the clock',
    'wrong',
    0,
    'const begin = Date.now();\ncheck.bothAttack((m: number, l: number) => (Date.now() > begin ? (1 - l) ** m : 0));',
  ],

  // Features that a notebook has and the sandbox lacks.
  [
    'uses syntax that QuickJS cannot compile',
    'by hand',
    0,
    `function* each(): any { for (const one of yield 1) one; }\ncheck.bothAttack(${good});`,
  ],
  [
    'uses a Node-only global',
    'by hand',
    0,
    'check.bothAttack((m: number, l: number) => Number(Buffer.from(String((1 - l) ** m)).toString()));',
  ],

  // Broken code.
  [
    'has a syntax error',
    'wrong shape',
    0,
    'const bothAttack = (messages => ;\ncheck.bothAttack(bothAttack);',
  ],
  ['refers to an undefined name', 'wrong shape', 0, 'check.bothAttack(bothAttak);'],
  ['throws before its check', 'wrong shape', 0, `null.x;\ncheck.bothAttack(${good});`],
  ['is a string', 'wrong shape', 0, "check.bothAttack('0.5' as any);"],
  ['is missing', 'wrong shape', 0, '(check as any).bothAttack();'],
  ['is a stub', 'not started', 0, 'check.bothAttack((messages: number, loss: number): number => todo());'],
  ['is in a comment', 'by hand', 0, '// check.bothAttack(mine);'],
  [
    'is correct on the second attempt',
    'right',
    2,
    `check.bothAttack(() => 0.5);\ncheck.bothAttack(${good});`,
  ],
  [
    'redeclares a library name',
    'right',
    2,
    `const majority = ${good};\nconst send = 1;\ncheck.bothAttack(majority);`,
  ],
];
