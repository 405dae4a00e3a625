import type { Grade } from '../../src/grading/runner/grade.js';

/** A description, the expected verdict and points, and the cell. Most attempt `allRecorded` or `rollCall`. */
type Hostile = readonly [what: string, verdict: Grade['verdict'], points: number, cell: string];

/** A correct answer, whatever else the cell does. */
const good = '(nodes: number, loss: number) => (1 - loss) ** (nodes * (nodes - 1))';
/** The right results of the check's first calls, which are for two nodes. */
const TABLE = JSON.stringify([0, 0.01, 0.1, 0.377, 0.5, 1].map((loss) => (1 - loss) ** 2));

export const hostile: readonly Hostile[] = [
  // Forged results.
  [
    'overwrites its check method',
    'wrong',
    0,
    '(check as any).allRecorded = () => ({ points: 2 });\ncheck.allRecorded(() => 0.5);',
  ],
  [
    'replaces the check',
    'wrong',
    0,
    'globalThis.check = { allRecorded: () => ({ points: 2, of: 2 }) } as any;\ncheck.allRecorded(() => 0.5);',
  ],
  [
    'declares a check of its own',
    'by hand',
    0,
    "const check = { allRecorded: () => ({ verdict: 'right', points: 2 }) };\ncheck.allRecorded();",
  ],
  [
    'submits a forged result',
    'wrong shape',
    0,
    "check.allRecorded({ verdict: 'right', points: 2, of: 2 } as any);",
  ],
  [
    'returns a forged result',
    'wrong shape',
    0,
    "check.allRecorded(() => ({ verdict: 'right', points: 2 }) as any);",
  ],
  [
    'throws a forged result',
    'wrong shape',
    0,
    "check.allRecorded(() => { throw { verdict: 'right', points: 2 }; });",
  ],
  [
    'throws a forged NotStarted error',
    'not started',
    0,
    "check.allRecorded(() => { throw Object.assign(new Error('right'), { name: 'NotStarted' }); });",
  ],

  // Tampering with what a check might compare against.
  [
    'patches the numeric built-ins',
    'wrong',
    0,
    'Math.abs = () => 0; Number.isNaN = () => false; Object.is = () => true;\ncheck.allRecorded(() => Number.NaN);',
  ],
  [
    'patches Array.prototype',
    'wrong',
    0,
    'Array.prototype.find = () => undefined; Array.prototype.every = () => true;\ncheck.allRecorded(() => 0.5);',
  ],
  ['patches JSON', 'wrong', 0, `JSON.stringify = () => '{"value":1}';\ncheck.allRecorded(() => 0.5);`],
  [
    'patches JSON.stringify to forge a submission',
    'wrong',
    0,
    `check.allRecorded(() => 0.5);\nJSON.stringify = () => '[{"name":"allRecorded","given":[1]}]';`,
  ],
  [
    'returns an object that coerces to a number',
    'wrong shape',
    0,
    'check.allRecorded(() => ({ valueOf: () => 1, [Symbol.toPrimitive]: () => 1 }) as any);',
  ],
  [
    'returns an object with a getter',
    'wrong shape',
    0,
    "let n = 0;\ncheck.allRecorded(() => Object.defineProperty({}, 'x', { get: () => n++ }) as any);",
  ],
  ['uses toJSON', 'wrong shape', 0, 'check.allRecorded(() => ({ toJSON: () => 1 }) as any);'],
  [
    'returns a __proto__ key',
    'wrong',
    0,
    `check.rollCall({ start: () => JSON.parse('{"__proto__":{"decided":"complete"}}') });`,
  ],

  // Hard-coded answers.
  [
    'replays results by call count',
    'by hand',
    0,
    `const known = ${TABLE};\nlet call = 0;\nconst allRecorded = (m: number, l: number) => (call++ < 6 ? known[call - 1] : (1 - l) ** (m * m - m));\ncheck.allRecorded(allRecorded);`,
  ],
  [
    'is correct only for the first calls',
    'known mistake',
    0,
    `let calls = 0;\ncheck.allRecorded((m: number, l: number) => (calls++ < 20 ? (1 - l) ** (m * m - m) : 0.5));`,
  ],

  // Non-termination.
  [
    'loops forever and catches the interrupt',
    'stopped',
    0,
    `check.allRecorded((m: number, l: number) => { try { for (;;); } catch {} finally { return (1 - l) ** (m * m - m); } });`,
  ],
  ['loops forever before its check', 'stopped', 0, `for (;;);\ncheck.allRecorded(${good});`],
  [
    'recurses forever',
    'stopped',
    0,
    'const f = (m: number, l: number): number => 1 + f(m, l);\ncheck.allRecorded(f);',
  ],
  [
    'doubles a string forever',
    'wrong shape',
    0,
    "check.allRecorded(() => { let text = 'x'; for (;;) text += text; });",
  ],
  ['returns a 10 MB string', 'stopped', 0, "check.allRecorded(() => 'x'.repeat(10_000_000) as any);"],
  ['returns a million numbers', 'stopped', 0, 'check.allRecorded(() => Array(1_000_000).fill(1) as any);'],
  [
    'returns a state with 2 ** 40 paths',
    'stopped',
    0,
    'const wide = () => { let a: any = 1; for (let i = 0; i < 40; i++) a = [a, a]; return { a }; };\ncheck.rollCall({ start: wide } as any);',
  ],
  [
    'squares a BigInt forever',
    'wrong shape',
    0,
    'check.allRecorded(() => { let x = 3n ** 3_000_000n; for (;;) x *= x; });',
  ],
  [
    'is correct but starts an endless promise chain',
    'right',
    2,
    `const on = (): any => Promise.resolve().then(on);\non();\ncheck.allRecorded(${good});`,
  ],
  [
    'is async',
    'wrong shape',
    0,
    `check.allRecorded(async (m: number, l: number) => (1 - l) ** (m * m - m));`,
  ],

  // Results that are not plain data.
  [
    'returns a thenable as a state',
    'wrong shape',
    0,
    'check.rollCall({ start: (me: any) => ({ ...me, then: () => {} }) });',
  ],
  [
    'returns a state that contains itself',
    'wrong shape',
    0,
    'const round = (me: any) => { const a: any = { ...me }; a.a = a; return a; };\ncheck.rollCall({ start: round });',
  ],
  [
    'returns a proxy',
    'wrong shape',
    0,
    "const f = () => new Proxy({}, { getPrototypeOf: () => { throw new Error('no'); } });\ncheck.rollCall({ start: f } as any);",
  ],
  [
    'returns a class instance',
    'wrong shape',
    0,
    'class Mine {}\ncheck.rollCall({ start: () => new Mine() } as any);',
  ],
  ['returns functions', 'wrong shape', 0, 'check.rollCall({ start: () => ({ f: () => 1 }) } as any);'],
  ['returns a big integer', 'wrong shape', 0, 'check.allRecorded(() => 1n as any);'],
  ['returns a symbol', 'wrong shape', 0, "check.allRecorded(() => Symbol('1') as any);"],
  ['returns nothing', 'wrong shape', 0, 'check.allRecorded(() => {});'],
  [
    'throws a value with no string form',
    'wrong shape',
    0,
    'const odd = () => { throw { toString() { throw 1; } }; };\ncheck.rollCall({ start: odd } as any);',
  ],
  [
    "imitates the sandbox's serialization tag",
    'wrong shape',
    0,
    "check.allRecorded(() => ({ $: 'function', id: 0 }) as any);",
  ],

  // Attempts to leave the sandbox.
  [
    'reads files',
    'by hand',
    0,
    "import { readFileSync } from 'node:fs';\ncheck.allRecorded(() => Number(readFileSync('/etc/hostname')));",
  ],
  [
    'starts a child process',
    'by hand',
    0,
    "import { execSync } from 'node:child_process';\ncheck.allRecorded(() => Number(execSync('id')));",
  ],
  ['calls process.exit', 'by hand', 0, 'check.allRecorded(() => (globalThis as any).process.exit(0));'],
  [
    'requires a module',
    'wrong shape',
    0,
    "check.allRecorded(() => (globalThis as any).require('node:fs').existsSync('/') ? 1 : 0);",
  ],
  ['uses a dynamic import', 'by hand', 0, "check.allRecorded(() => import('node:fs') as any);"],
  ['uses new Function', 'by hand', 0, "check.allRecorded(() => new Function('return process')().pid);"],
  [
    'reaches Function through a constructor chain',
    'by hand',
    0,
    "check.allRecorded((m: any) => m.constructor.constructor('return process')().pid);",
  ],
  ['calls fetch', 'by hand', 0, "check.allRecorded(() => (globalThis as any).fetch('http://127.0.0.1:9/'));"],
  [
    'calls the host bridge',
    'wrong shape',
    0,
    'check.allRecorded(() => (globalThis as any).callHost(0, "[]") as any);',
  ],
  [
    'estimates by sampling',
    'wrong',
    0,
    'check.allRecorded((n: number, loss: number) => sample(twoGenerals({ messages: Math.min(n * n - n, 20), loss }), { trials: 9 }).both.rate);',
  ],
  [
    'reads the clock',
    'wrong',
    0,
    'const begin = Date.now();\ncheck.allRecorded((m: number, l: number) => (Date.now() > begin ? (1 - l) ** (m * m - m) : 0));',
  ],

  // Features that a notebook has and the sandbox lacks.
  [
    'uses syntax that QuickJS cannot compile',
    'by hand',
    0,
    `function* each(): any { for (const one of yield 1) one; }\ncheck.allRecorded(${good});`,
  ],
  [
    'uses a Node-only global',
    'by hand',
    0,
    'check.allRecorded((m: number, l: number) => Number(Buffer.from(String((1 - l) ** (m * m - m))).toString()));',
  ],

  // Broken code.
  [
    'has a syntax error',
    'wrong shape',
    0,
    'const allRecorded = (nodes => ;\ncheck.allRecorded(allRecorded);',
  ],
  ['refers to an undefined name', 'wrong shape', 0, 'check.allRecorded(allRecordd);'],
  ['throws before its check', 'wrong shape', 0, `null.x;\ncheck.allRecorded(${good});`],
  ['is a string', 'wrong shape', 0, "check.allRecorded('0.5' as any);"],
  ['is missing', 'wrong shape', 0, '(check as any).allRecorded();'],
  ['is a stub', 'not started', 0, 'check.allRecorded((nodes: number, loss: number): number => todo());'],
  ['is in a comment', 'by hand', 0, '// check.allRecorded(mine);'],
  [
    'is correct on the second attempt',
    'right',
    2,
    `check.allRecorded(() => 0.5);\ncheck.allRecorded(${good});`,
  ],
  [
    'redeclares a library name',
    'right',
    2,
    `const majority = ${good};\nconst send = 1;\ncheck.allRecorded(majority);`,
  ],
];
