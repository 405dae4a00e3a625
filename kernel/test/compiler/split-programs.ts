/** Programs in two parts, which must behave the same in one cell and in two, in the kernel and on the site. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are the source of cells

/** The first part of every program. */
export const DECLARATIONS = `
  let a: any = 1, b: any = 2;
  const o = { a: 3, inner: { b: 4 }, no: undefined as any }, none: any = {}, missing: any = undefined;
  class C { a = 5; self(..._: unknown[]) { return typeof this; } }
  const self = function <T>(this: any, _?: T, __?: T) { 'use strict'; return typeof this; };
  const tag: any = self, getClass = () => C, π = 3, $ = self, __proto__ = 6;
  function fail(): never { throw new Error('failed'); }
  function* count() { yield 1; yield 2; }
  enum Color { Red, Green }
  const enum Size { Small = 7 }
  type Vote = { from: number };
`;

/** One row for each place in which a name can stand: the second part, and the JSON of `a` after it. */
export const USES: readonly (readonly [use: string, a: string])[] = [
  // Patterns in declarations and parameters.
  ['const { a: x, inner: { b: y } } = o; a = [x, y];', '[3,4]'],
  ['const { no: x = b, [b]: y = a, ...rest } = o as any; a = [x, y, rest.a];', '[2,1,3]'],
  ['const [{ a: x }, y = b] = [o] as [typeof o, number?]; a = [x, y];', '[3,2]'],
  ['a = (({ a: x }: C, { from: y }: Vote, z = b) => [x, y, z])(new C(), { from: 0 });', '[5,0,2]'],
  ['for (const { inner: { b: x } } of [o]) a = x;', '4'],
  ['try { throw o; } catch ({ a: x, no: y = b }: any) { a = [x, y]; }', '[3,2]'],
  ['a = (() => { const { a, no = b } = o; return [a, no]; })();', '[3,2]'],
  // Patterns in assignments.
  ['({ a } = o);', '3'],
  ['({ a: b, ...a } = o); a = [a, b];', '[{"inner":{"b":4}},3]'],
  ['({ inner: { b: a } } = o);', '4'],
  ['({ a = 7 } = none);', '7'],
  ['({ a = b, b = self() } = none); a = [a, b];', '[2,"undefined"]'],
  ['let x; ({ x = b } = none); a = x;', '2'],
  ['({ [b]: a = b, x: [b = 8] = [] } = none); a = [a, b];', '[2,8]'],
  ['[a, b] = [b, a];', '2'],
  ['[b, ...a] = count();', '[2]'],
  ['for ({ a = b } of [none]);', '2'],
  ['for ([{ a }] of [[o]]);', '3'],
  ['for (a in o);', '"no"'],
  ['for await (a of count());', '2'],
  ['a++; ++a; a **= b; a &&= a + 1; (a as number) += 1; a! -= 2;', '9'],
  // Object literals.
  ['a = { a, b: a, [b]: b, o() {}, get none() { return b; }, ...none };', '{"2":2,"a":1,"b":1,"none":2}'],
  ['const x: C = { a: b, self }; a = x.a;', '2'],
  ['a = { π, __proto__ };', '{"π":3,"__proto__":6}'],
  // Calls have no receiver, unless they name one.
  [
    'a = [self(), self?.(), self<number>(), $(), tag`${b}`].join();',
    '"undefined,undefined,undefined,undefined,undefined"',
  ],
  [
    'a = [(self)(), ((self))?.(), self!(), (self!)(), (tag)``].join();',
    '"undefined,undefined,undefined,undefined,undefined"',
  ],
  [
    'a = [(self as any)(), (<any>self)(), (self satisfies object)(), (self<1>)()].join();',
    '"undefined,undefined,undefined,undefined"',
  ],
  [
    'a = [new C().self(), ({ self }).self(), self.call(o), (missing ?? self)()];',
    '["object","object","object","undefined"]',
  ],
  ['a = [missing?.(), missing?.a.b, missing?.[b]];', '[null,null,null]'],
  ['a = [new C, new (C)(), new (getClass())(), new (C as any)(b)].map((x) => x.a);', '[5,5,5,5]'],
  // Statements without semicolons.
  ['a = b\nself()\na = a + b\ntag``\nif (a) self()\nelse fail()\nwhile (a++ < 5) self()\nself()', '6'],
  ['switch (b) { case b: a = b\nself() }\n{ a += b\nself() }', '4'],
  ['a = (() => { return /* a comment */ self( // another\n b); })();', '"undefined"'],
  // Operators.
  [
    'a = [typeof b, typeof missing, void b, -b, `${b}`, new C() instanceof C, "a" in o];',
    '["number","undefined",null,-2,"2",true,true]',
  ],
  ['delete o.no; delete none[b]; a = Object.keys(o);', '["a","inner"]'],
  ['a = [await b, ...(function* () { yield b; yield* count(); })()];', '[2,2,1,2]'],
  ['const x: typeof b = b, y: Vote["from"] = 0; a = [x, y];', '[2,0]'],
  // Labels.
  ['a: for (const b of [8]) { a = b; continue a; }', '8'],
  ['b: { a = b; break b; }', '2'],
  // Classes.
  [
    'a = new (class extends C { b = b; constructor(public o = a) { super(); } })(); a = [a.a, a.b, a.o];',
    '[5,2,1]',
  ],
  ['class D { static b = b; static { a = [this.b, self()]; } }', '[2,"undefined"]'],
  [
    'class D { #b = b; [b]() { return this.#b; } get o() { return o.a; } } a = [(new D() as any)[2](), new D().o];',
    '[2,3]',
  ],
  [
    'class D extends getClass() { tag() { return super.self() + tag(); } } a = new D().tag();',
    '"objectundefined"',
  ],
  // Enums.
  ['enum E { a = 9, c = a + b } a = E.c;', '11'],
  ['enum E { x = Color.Green } a = [E.x, Color[0], Size.Small];', '[1,"Red",7]'],
  // Inner declarations.
  [
    'a = [((b) => b)(7), (function b() { return typeof b; })(), (class b { static x = typeof b; }).x];',
    '[7,"function","function"]',
  ],
  ['a = (() => { b = 7; if (b) { var b: any; } return b; })() + b;', '9'],
  ['a = (() => { return b(); function b() { return 7; } })();', '7'],
  ['{ const b = 7; a = b; } try { fail(); } catch (b) {} for (let b = 0; b < 1; b++); a += b;', '9'],
  ['a = ((x = b) => { var b = 7; return x + b; })();', '9'],
  ['a = ((exports: number, require: number) => exports + require + b)(3, 4);', '9'],
  // A type with the name of a value.
  ['type b = number; const x: b = b; a = x;', '2'],
  ['interface o { a: number } const x: o = o; a = x.a;', '3'],
];

/** Second parts that throw, with the same message at the same place. */
export const FAILURES: readonly (readonly [use: string, message: string])[] = [
  ['a = 1 + b();', 'b is not a function'],
  ['a = 1 + b!(a);', 'b is not a function'],
  ['a = 1 + (b as any)();', 'b is not a function'],
  ['a = 1 + (b)();', 'b is not a function'],
  ['a = 1 + b?.();', 'b is not a function'],
  ['a = 1 + b`text`;', 'b is not a function'],
  ['a = 1 + none.vote();', 'none.vote is not a function'],
  ['a = 1 + tag().vote();', 'tag(...).vote is not a function'],
  ['a = 1 + none[b]();', 'none[b] is not a function'],
  ['a = new b();', 'b is not a constructor'],
  ['for (a of b);', 'b is not iterable'],
  ['a = [...none];', 'none is not iterable'],
  ['const { x } = missing;', "Cannot destructure property 'x' of 'missing' as it is undefined."],
  ['a = missing.x;', "Cannot read properties of undefined (reading 'x')"],
  ['a = [b, fail()];', 'failed'],
  ['throw new Error("See exports.csv and (0, exports.f).");', 'See exports.csv and (0, exports.f).'],
];
