/** Source text of closures, so that no compiler of the test runner rewrites them. */
import fc from 'fast-check';

/** Ways to hold the value of `VALUE` in a captured variable: the set-up, and the expression that reads it back. */
export const COPYABLE = {
  constant: ['const held = VALUE;', 'held'],
  'reassigned before the call': ['let held = 0; held = VALUE;', 'held'],
  'nested data': ['const held = { list: [{ q: VALUE }] };', 'held.list[0].q'],
  'null prototype': ['const held = { __proto__: null, q: VALUE };', "'toString' in held ? 0 : held.q"],
  frozen: ['const held = Object.freeze([VALUE]);', 'Object.isFrozen(held) ? held[0] : 0'],
  'key identity': ['const key = {}, held = new Map([[key, VALUE]]);', 'held.get(key)'],
  'set order': ['const held = new Set([VALUE, 0]);', '[...held][0]'],
  'typed array': ['const held = Float64Array.of(VALUE);', 'held[0]'],
  'method with this': ['const held = { q: VALUE, add(n) { return this.q + n; } };', 'held.add(0)'],
  'computed method': ["const key = 'get', held = { [key]() { return VALUE; } };", 'held.get()'],
  'function name': ['const held = () => VALUE;', "held.name === 'held' ? held() : 0"],
  'function property': ['function held() { return held.q; } held.q = VALUE;', 'held()'],
  generator: ['function* held() { yield VALUE; }', '[...held()][0]'],
  'cycle through a function': ['const held = { q: VALUE, f: () => b.a.q }, b = { a: held };', 'held.f()'],
  class: [
    'class A { #q = VALUE; get q() { return this.#q; } } class B extends A { static make() { return new B(); } }',
    'B.make().q',
  ],
  'shadowed global': ['const process = { argv: VALUE }, late = 0;', 'process.argv + late'],
  'built-in by reference': ['const { max } = Math;', 'max(0, VALUE)'],
  sealed: ['const held = Object.seal({ q: VALUE });', "Reflect.deleteProperty(held, 'q') ? 0 : held.q"],
  'local assignment': ['const held = () => { const o = {}; o.q = VALUE; return o.q; };', 'held()'],
  'local function': ['const held = () => { return f(); function f() { return VALUE; } };', 'held()'],
  'strict arguments': ["function held(n) { 'use strict'; n = 0; return arguments[0]; }", 'held(VALUE)'],
  'strict this': ["function held() { 'use strict'; return this ?? VALUE; }", 'held()'],
  'strict failed assignment': [
    "const held = (o) => { 'use strict'; try { o.q = 1; } catch { return VALUE; } };",
    'held(Object.freeze({}))',
  ],
  'harmless constructor': [
    'class Held { constructor() { this.q = VALUE; } }',
    "new Held().constructor.name === 'Held' && [].constructor === Array ? new Held().q : 0",
  ],
} satisfies Record<string, [string, string]>;

/** The same for shapes that must be refused, with the variable that the message names. */
export const REFUSED = {
  getter: ['const held = { get q() { return VALUE; } };', '(({ q }) => q)(held)', 'held.q'],
  inherited: ['const held = Object.create({ __proto__: null, q: VALUE });', 'held.q', 'held'],
  hidden: ["const held = Object.defineProperty({}, 'q', { value: VALUE });", 'held.q', 'held.q'],
  'symbol key': ["const held = { [Symbol.for('q')]: VALUE };", "held[Symbol.for('q')]", 'held'],
  proxy: ['const held = new Proxy({}, { get: () => VALUE });', 'held.q', 'held'],
  WeakMap: ['const key = {}, held = new WeakMap([[key, VALUE]]);', 'held.get(key)', 'held'],
  WeakSet: ['const key = {}, held = new WeakSet([key]);', 'held.has(key) ? VALUE : 0', 'held'],
  'Map subclass': [
    'const held = new (class extends Map { get() { return VALUE; } })();',
    'held.get()',
    'held',
  ],
  'Array subclass': [
    'const held = new (class extends Array { at() { return VALUE; } })();',
    'held.at()',
    'held',
  ],
  'array property': ['const held = Object.assign([1], { q: VALUE });', 'held.q', 'held.q'],
  'Map property': ['const held = Object.assign(new Map(), { q: VALUE });', 'held.q', 'held.q'],
  'sparse array': ['const held = [, VALUE];', 'Object.values(held)[0]', 'held'],
  'buffer view': [
    'const held = Uint8Array.of(VALUE, 0).subarray(1);',
    'new Uint8Array(held.buffer)[0]',
    'held',
  ],
  Date: ['const held = new Date(VALUE);', '+held', 'held'],
  circular: ['const held = { q: VALUE }; held.self = held;', 'held.self.q', 'held.self'],
  bound: ['const held = ((q) => q).bind(null, VALUE);', 'held()', 'held'],
  'lexical this': [
    'const held = (function () { return () => this?.q; }).call({ q: VALUE });',
    'held()',
    'this',
  ],
  'lexical arguments': [
    'const held = (function () { return () => arguments[0]; })(VALUE);',
    'held()',
    'arguments',
  ],
  super: ['const { held } = { __proto__: { q: VALUE }, held() { return super.q; } };', 'held()', 'held'],
  'prototype property': ['function Held() {} Held.prototype.q = VALUE;', 'new Held().q', 'Held.prototype.q'],
  'replaced method': [
    'class Held { q() {} } Held.prototype.q = () => VALUE;',
    'new Held().q()',
    'Held.prototype.q',
  ],
  'static state': [
    'class Held { static #q; static q(q) { return Held.#q ??= q; } } Held.q(VALUE);',
    'Held.q(0)',
    'Held',
  ],
  'reassigned function': [
    'function held(n) { return n && held(0); } const first = held; held = () => VALUE;',
    'first(1)',
    'held',
  ],
  eval: ['const held = VALUE;', "eval('held')", 'eval'],
  global: ['globalThis.heldByTest = 1;', 'globalThis.heldByTest * VALUE', 'globalThis.heldByTest'],
  'bare global': ['globalThis.heldByTest = 1;', "typeof heldByTest === 'number' ? VALUE : 0", 'heldByTest'],
  'process.argv': [
    'const { length } = process.argv;',
    'process.argv.length - length + VALUE',
    'process.argv',
  ],
  'patched built-in': ['Math.heldByPatch = 1;', 'Math.heldByPatch * VALUE', 'Math.heldByPatch'],
  counter: ['let held = 0;', '(held++, VALUE)', 'held'],
  'counter in an object': ['const held = { n: 0 };', '(held.n++, VALUE)', 'held'],
  log: ['const held = { seen: [] };', '(held.seen.push(1), VALUE)', 'held'],
  // `new Function` makes non-strict code.
  'aliased arguments': ['function held(n) { n = VALUE; return arguments[0]; }', 'held(0)', 'held'],
  'aliased arguments in a method': [
    'const held = { f(n) { n = VALUE; return arguments[0]; } };',
    'held.f(0)',
    'held.f',
  ],
  'arguments of a function': ['function held(n) { return held.arguments[0]; }', 'held(VALUE)', 'held'],
  'default this': ['function held() { return this ? VALUE : 0; }', 'held()', 'held'],
  'optional this': ['function held() { return this?.Math ? VALUE : 0; }', 'held()', 'held'],
  'boxed this': [
    "const held = { f() { return typeof this === 'object' ? VALUE : 0; } };",
    'held.f.call(1)',
    'held.f',
  ],
  'function in a block': [
    'const f = () => 0, other = () => f, held = () => { { function f() { return VALUE; } } return f(); };',
    'held()',
    'held',
  ],
  'restored parameter': [
    'const held = (o) => { o.q++; const { q } = o; o.q--; return q; };',
    'held(Object.freeze({ q: VALUE }))',
    'o',
  ],
  'caught assignment': [
    'const held = (o) => { const alias = o; try { alias.q = 1; return VALUE; } catch { return 0; } };',
    'held(Object.freeze({}))',
    'held',
  ],
  'deletion caught elsewhere': [
    "const held = (o) => delete [o][0]?.q; function guard(f) { 'use strict'; try { return f(); } catch { return 0; } }",
    'guard(() => (held(Object.freeze({ q: 1 })), VALUE))',
    'held',
  ],
  'Function constructor': [
    "globalThis.heldByTest = 1; const held = () => (() => {}).constructor('return globalThis.heldByTest')();",
    'held() * VALUE',
    'held',
  ],
  'destructured constructor': [
    "globalThis.heldByTest = 1; const held = ({ constructor: F }) => F('return globalThis.heldByTest')();",
    'held(held) * VALUE',
    'held',
  ],
  'read-only': [
    "const held = Object.defineProperty({ q: 0 }, 'q', { writable: false });",
    "Reflect.set(held, 'q', 0) ? 0 : VALUE",
    'held.q',
  ],
  'read-only length': [
    "const held = Object.defineProperty([], 'length', { writable: false });",
    "Reflect.set(held, 'length', 0) ? 0 : VALUE",
    'held.length',
  ],
  'non-configurable': [
    "const held = Object.defineProperty({ q: 0 }, 'q', { configurable: false });",
    "Reflect.defineProperty(held, 'q', { configurable: true }) ? 0 : VALUE",
    'held.q',
  ],
  'frozen prototype': [
    'class Held {} Object.freeze(Held.prototype);',
    'Object.isFrozen(Held.prototype) ? VALUE : 0',
    'Held.prototype',
  ],
  'built-in setting': [
    'Error.stackTraceLimit = 7;',
    'Error.stackTraceLimit - 7 + VALUE',
    'Error.stackTraceLimit',
  ],
  'property of a built-in method': [
    'Math.max.heldOnMax = 1;',
    'Math.max.heldOnMax * VALUE',
    'Math.max.heldOnMax',
  ],
  'computed built-in': ['Math.heldByPatch = 1;', "Math['heldBy' + 'Patch'] * VALUE", 'Math'],
  'latest match': ['', '(RegExp.$1, VALUE)', 'RegExp.$1'],
} satisfies Record<string, [string, string, string]>;

/** Builds a function that returns `value` by passing it through each shape in turn. */
export const buildClosure = (shapes: readonly (readonly string[])[], value: number): (() => number) =>
  shapes.reduce(
    (inner, [setUp, read]) =>
      new Function('inner', `${setUp} return () => ${read};`.replaceAll('VALUE', 'inner()'))(inner),
    () => value,
  );

const { stackTraceLimit } = Error;

export function removeGlobals(): void {
  Error.stackTraceLimit = stackTraceLimit;
  Reflect.deleteProperty(Math.max, 'heldOnMax');
  Reflect.deleteProperty(globalThis, 'heldByTest');
  Reflect.deleteProperty(Math, 'heldByPatch');
}

export const shapeChains = fc.array(
  fc.oneof(
    { arbitrary: fc.constantFrom<string[]>(...Object.values(COPYABLE)), weight: 3 },
    { arbitrary: fc.constantFrom<string[]>(...Object.values(REFUSED)), weight: 1 },
  ),
  { minLength: 1, maxLength: 4 },
);
