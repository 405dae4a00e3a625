/** Only the built library inspects closures, so this runs a program of its own. */
// @module-tag long
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

const PROGRAM = `
  import seedrandom from 'seedrandom';
  const early = { random: Math.random, now: Date.now };
  const { bivalence, covering, lastMessage, explore, fuzz, machine, role, run, sample, solve, sweep, system, together } = await import('quorumlab');

  const rng = seedrandom('1');
  let seed = 1;
  const next = () => (seed = (seed * 48271) % 2147483647);
  const below = (n) => { let x = seed; x ^= x << 13; x ^= x >>> 17; seed = x; return x % n; };
  class Generator { state = 1; next() { this.state = (this.state * 16807) % 2147483647; return this.state; } }
  const instance = new Generator();
  const perNode = [seedrandom('0'), seedrandom('1')];
  const guarded = () => { if (seed === 0) seed = 12345; seed *= 48271; seed %= 2147483647; return seed; };
  const words = [1, 2];
  const shift = () => { words[0] ^= words[0] << 13; return words[0]; };
  let sum = 0;
  const addToChecksum = (n) => { sum ^= n; };
  const policies = { fixed: () => 0.25, jitter: next };
  const classes = { Generator };
  let table;
  const getTable = () => { if (!table) table = [1, 2].map((c) => c ^ (c >>> 1)); return table; };
  let calls = 0;
  const hash = (n) => { calls += 1; return Math.imul(n, 31) >>> 3; };
  const uses = {
    'an early alias': () => early.random(),
    'an early clock': () => early.now(),
    'seedrandom': () => rng.int32(),
    'a generator of its own': () => next(),
    'a generator with a parameter': () => below(100),
    'a generator in an object': () => instance.next(),
    'a generator for each node': () => perNode[calls % 1](),
    'a generator with a guard': () => guarded(),
    'a generator in an array': () => shift(),
    'a checksum that it never reads': () => addToChecksum(3),
    'a table with an unused generator': () => policies[Object.keys(policies)[0]](),
    'a generator that it creates': () => new classes.Generator().next(),
    'a generator that it seeds first': () => { seed = 7; return next(); },
    'a table that is built on first use': () => getTable()[0],
    'a generator seeded from its arguments': () => seedrandom('1')(),
    'a hash that counts its calls': () => hash(7),
    'a variable that hides a generator': () => { const rng = () => 4; return rng(); },
  };
  const styles = [
    (use) => role({ start: () => ({ isRare: use() === 0.5 }) }),
    (use) => machine({ state: () => ({}), start(me) { me.isRare = use() === 0.5; } }),
    (use) => together({ part: machine({ state: () => ({ isRare: use() === 0.5 }) }) }),
  ];
  const engines = [run, sample, solve, explore, (one) => fuzz(one, { limits: { steps: 5 } }), (one) => sweep(() => one, { loss: [0] })];

  const findings = {};
  for (const [name, use] of Object.entries(uses)) {
    const found = new Set();
    for (const style of styles) {
      for (const engine of engines) {
        // Like a new cell.
        await null;
        try {
          engine(system({ nodes: 1, role: style(use), outcomes: { done: () => true } }));
          found.add('accepted');
        } catch (error) {
          found.add(error.message.split('. ')[0]);
        }
      }
    }
    findings[name] = [...found];
  }
  findings['the adversaries'] = [lastMessage, (one) => bivalence(one, { nodes: 2 }), (one) => covering(one, { nodes: 3, traitors: 1 })].map((adversary) => {
    try {
      return adversary(styles[0](uses.seedrandom)).verdict;
    } catch (error) {
      return error.name;
    }
  });
  console.log(JSON.stringify(findings));
`;

test('every engine rejects a handler that uses an external random generator or clock, and accepts pure handlers', () => {
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', PROGRAM], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(JSON.parse(output)).toEqual({
    'an early alias': ['Node 0, start: uses `random`, which is Math.random'],
    'an early clock': ['Node 0, start: uses `now`, which is Date.now'],
    seedrandom: ['Node 0, start: uses `rng`, a random number generator that was created outside it'],
    'a generator of its own': [
      'Node 0, start: uses a random number generator whose state, `seed`, is outside it',
    ],
    'a generator with a parameter': [
      'Node 0, start: uses a random number generator whose state, `seed`, is outside it',
    ],
    'a generator in an object': [
      'Node 0, start: uses a random number generator whose state, `this.state`, is outside it',
    ],
    'a generator for each node': [
      'Node 0, start: uses `perNode[…]`, a random number generator that was created outside it',
    ],
    'a generator with a guard': [
      'Node 0, start: uses a random number generator whose state, `seed`, is outside it',
    ],
    'a generator in an array': [
      'Node 0, start: uses a random number generator whose state, `words`, is outside it',
    ],
    'a checksum that it never reads': ['accepted'],
    'a table with an unused generator': ['accepted'],
    'a generator that it creates': ['accepted'],
    'a generator that it seeds first': ['accepted'],
    'a table that is built on first use': ['accepted'],
    'a generator seeded from its arguments': ['accepted'],
    'a hash that counts its calls': ['accepted'],
    'a variable that hides a generator': ['accepted'],
    'the adversaries': ['ProtocolError', 'ProtocolError', 'ProtocolError'],
  });
});

const ALIASES = `
  import assert from 'node:assert';
  import crypto, { createHash, randomInt } from 'node:crypto';
  import { EventEmitter } from 'node:events';
  import { stderr } from 'node:process';
  import { setImmediate as soon } from 'node:timers';
  import { inspect } from 'node:util';
  import { ed25519 } from '@noble/curves/ed25519.js';
  import { DateTime } from 'luxon';
  import * as library from 'quorumlab';
  import { generals, lying, machine, run, runUnwatched, runUnwatched as exempt, system } from 'quorumlab';

  const { random } = Math;
  const { now } = Date;
  const Day = Date;
  const math = Math;
  const bound = performance.now.bind(performance);
  const jitter = (scale) => scale * random();
  const boundHelper = jitter.bind(null, 2);
  const config = { quorum: 2, chance: Math.random };
  const policies = { fixed: () => 0, drawn: Math.random };
  const table = new Map([['a', () => random()]]);
  class Backoff { constructor(source) { this.source = source; } next() { return this.source(); } }
  class Sealed { #source = Math.random; next() { return this.#source(); } }
  class Stamp extends Date {}
  const [backoff, sealed, lazy] = [new Backoff(Math.random), new Sealed(), { get next() { return random(); } }];
  class Link { drop() { return randomInt(6); } get delay() { return random(); } }
  class Wan extends Link { drop() { return super.drop(); } get delay() { return super.delay; } }
  class Satellite extends Wan { drop() { return 0; } lose() { return super.drop(); } }
  class Cable extends Link { drop() { return 0; } }
  class Fibre extends Cable { drop() { return super.drop(); } }
  const [wan, satellite, fibre] = [new Wan(), new Satellite(), new Fibre()];
  const bus = new EventEmitter().on('draw', () => random()).on('greet', () => {});
  const draws = (function* () { for (;;) yield random(); })();
  const log = console.error.bind(console);
  const pad = (text) => text + ''.repeat(randomInt(1, 2));
  const uses = {
    'a variable': () => random(),
    'a clock': () => now(),
    'a named import': () => randomInt(6),
    'a timer': () => soon(() => {}),
    'a constructor': () => new Day(),
    'a subclass': () => new Stamp(),
    'a bound function': () => bound(),
    'a bound helper': () => boundHelper(),
    'an argument': () => (({ chance }) => chance())(config),
    'a computed member': () => policies[Object.keys(policies)[1]](),
    'a map': () => table.get('a')(),
    'a field': () => backoff.next(),
    'a private field': () => sealed.next(),
    'a getter': () => lazy.next,
    'a method of super': () => wan.drop(),
    'a getter of super': () => wan.delay,
    'super twice': () => satellite.lose(),
    'a listener': () => bus.emit('draw'),
    'a generator object': () => draws.next().value,
    'beside an exemption': () => runUnwatched(() => pad('a')) + jitter(1),
    'an alias of the owner': () => math.random(),

    'an overridden method': () => fibre.drop(),
    'a listener of another event': () => bus.emit('greet'),
    'a fixed date': () => new Day(0).getTime(),
    'another member': () => (({ quorum }) => quorum)(config),
    'a branch that is not taken': () => config.quorum > 2 && crypto.randomInt(6) + math.random(),
    'functions of Node': () => { assert.ok(inspect({})); log(); stderr.write(''); return createHash('sha1').update('a').digest('hex'); },
    'an exempt alias': () => runUnwatched(() => pad('a')),
    'a renamed exemption': () => exempt(() => pad('a')),
    'a nested engine': () => run(system({ nodes: 1, role: { start: () => ({}) } })).finished,
    'an exempt date': () => library.runUnwatched(() => DateTime.fromISO('2024-03-01').weekday),
    'an exempt signature': () => runUnwatched(() => ed25519.sign(new Uint8Array(1), new Uint8Array(32))[0]),
  };
  // The result is almost always the same, so calling the handler twice would not help.
  const createSystem = (use) => system({
    nodes: 1,
    role: machine({ state: () => ({}), start(me) { me.isRare = use() === 0.5; } }),
    outcomes: { done: () => true },
  });
  const attempt = (work) => {
    try {
      work();
      return 'accepted';
    } catch (error) {
      return error.message.split('. ')[0].replace(/^Node .*?: /, '');
    }
  };
  const findings = {};
  // Without a pause, so that all these roles count as one source.
  for (const [name, use] of Object.entries(uses).reverse()) findings[name] = attempt(() => run(createSystem(use)));
  findings['the lies of a traitor'] = attempt(() =>
    run(generals({ nodes: 3, depth: 1, traitors: { 2: (general) => lying(general, () => (random() === 0.5 ? 1 : 0)) } })));

  const { defeat, everyRun, explore, fuzz, measure, possibleMoves, rare, replay, sample, solve, sweep } = library;
  const engines = [
    everyRun, explore, fuzz, possibleMoves, rare, sample, solve,
    (one) => defeat(one, 'done'), (one) => replay(one, []), (one) => sweep(() => one, { loss: [0] }),
    (one) => measure(one, () => 1), (one) => sample(one, { workers: 2 }),
  ];
  findings['every engine'] = [...new Set(engines.map((engine) => attempt(() => engine(createSystem(uses['a field'])))))];
  console.log(JSON.stringify(findings));
`;

test('in a plain script, engines reject an alias of a built-in source wherever it is kept, unless it is exempt or unused', () => {
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', ALIASES], {
    cwd: root,
    encoding: 'utf8',
    stdio: 'pipe',
  });
  expect(JSON.parse(output)).toEqual({
    'a variable': 'uses `random`, which is Math.random',
    'a clock': 'uses `now`, which is Date.now',
    'a named import': 'uses `randomInt`, which is crypto.randomInt',
    'a timer': 'uses `soon`, which is setImmediate',
    'a constructor': 'uses `Day`, which is Date',
    'a subclass': 'uses `Stamp`, which is Date',
    'a bound function': 'uses `bound`, which is performance.now',
    'a bound helper': 'uses `random`, which is Math.random',
    'an argument': 'uses `chance`, which is Math.random',
    'a computed member': 'uses `policies[…]`, which is Math.random',
    'a map': 'uses `random`, which is Math.random',
    'a field': 'uses `source`, which is Math.random',
    'a private field': 'uses `#source`, which is Math.random',
    'a getter': 'uses `random`, which is Math.random',
    'a method of super': 'uses `randomInt`, which is crypto.randomInt',
    'a getter of super': 'uses `random`, which is Math.random',
    'super twice': 'uses `randomInt`, which is crypto.randomInt',
    'a listener': 'uses `random`, which is Math.random',
    'a generator object': 'uses `random`, which is Math.random',
    'beside an exemption': 'uses `random`, which is Math.random',
    'an alias of the owner': 'called Math.random()',
    'the lies of a traitor': 'uses `random`, which is Math.random',
    'every engine': ['uses `source`, which is Math.random'],
    'an overridden method': 'accepted',
    'a listener of another event': 'accepted',
    'a fixed date': 'accepted',
    'another member': 'accepted',
    'a branch that is not taken': 'accepted',
    'functions of Node': 'accepted',
    'an exempt alias': 'accepted',
    'a renamed exemption': 'accepted',
    'a nested engine': 'accepted',
    'an exempt date': 'accepted',
    'an exempt signature': 'accepted',
  });
});

/** Runs a script in which `attempt(drop)` solves a system whose handler calls `drop`, and returns the refusals. */
function listRefusals(script: string, ...flags: string[]): string {
  const program = `
    import { randomInt } from 'node:crypto';
    import { machine, solve, system } from 'quorumlab';
    function attempt(drop) {
      const role = machine({ state: () => ({}), start(me, node) { node.decide(drop()); } });
      try {
        solve(system({ nodes: 1, role, outcomes: { done: () => true } }));
      } catch (error) {
        console.log(error.message);
      }
    }
    ${script}`;
  const args = [...flags, '--input-type=module', '--eval', program];
  return execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
}

test('a new helper is searched after a loop over many roles with the same handlers', () => {
  const refusals = listRefusals(`
    for (let i = 0; i < 300; i++) attempt(() => false);
    attempt(() => randomInt(1e9) === 0);`);
  expect(refusals).toContain('uses `randomInt`');
});

test('a new helper is searched in a loop over a few dozen small roles', () => {
  const refusals = listRefusals(`
    for (let i = 0; i <= 50; i++) attempt(i < 50 ? () => false : () => randomInt(1e9) === 0);`);
  expect(refusals).toContain('uses `randomInt`');
});

test('a handler that indexes the global object is accepted after the program has used fetch', () => {
  const refusals = listRefusals(`
    await fetch('data:,');
    const [globals, name] = [globalThis, 'fetch'];
    attempt(() => typeof globals[name]);`);
  expect(refusals).toBe('');
});

test('the refusal of an alias names the helper, and says what to write instead', () => {
  const refusal = listRefusals('attempt(() => false && randomInt(6));');
  expect(refusal).toContain('can reach it through `drop`, and is refused even if the call never happens');
  expect(refusal).toContain("write crypto.randomInt() in full, with import crypto from 'node:crypto'.");
});

test('with frozen intrinsics, the refusal names the flag and does not blame an alias', () => {
  const refusal = listRefusals('attempt(() => new Date() < 0);', '--frozen-intrinsics');
  expect(refusal).toContain('uses Date, which cannot be watched under --frozen-intrinsics.');
  expect(refusal).not.toContain('alias');
});
