/** What the engines see of code in the sandbox. */
// @module-tag long
import { expect, test } from 'vitest';
import { type AnyRole, compare, majorityVoter, oralMessages, run, system } from '../../src/index.js';
import { CPU_LIMITS } from '../../src/sandbox/limits.js';
import { activity, Sandbox } from '../../src/sandbox/quickjs-sandbox.node.js';

// biome-ignore lint/suspicious/noExplicitAny: whatever the sandbox returns
async function evaluate(expression: string): Promise<{ readonly value: any; readonly sandbox: Sandbox }> {
  const values: unknown[] = [];
  const sandbox = await Sandbox.create({ onCheck: (_, given) => values.push(...given) });
  sandbox.runCell({ body: `check.take(${expression});`, imports: [] });
  return { value: values[0], sandbox };
}

test('data crosses the sandbox boundary unchanged in both directions', async () => {
  const { value: echo } = await evaluate('(value) => value');
  const data = [
    undefined,
    -0,
    Number.NaN,
    -Infinity,
    2n,
    '\0\ud800',
    { $: 'function', id: 0 },
    new Map([[1, new Set([2])]]),
  ];
  for (const one of [...data, data]) expect(echo(one)).toEqual(one);
  expect(Object.keys(echo(JSON.parse('{"b":1,"__proto__":{},"a":2}')))).toEqual(['b', '__proto__', 'a']);
});

test('a machine that shares 100 objects can be called again and again on a small budget', async () => {
  const { value: role, sandbox } = await evaluate(`machine({
    state: () => ({ log: Array.from({ length: 100 }, (_, n) => ({ n })), saved: [] }),
    timer: { save(me) { me.saved = [...me.log]; } },
  })`);
  const self = { id: 0, nodes: 1, input: null };
  let [state] = role.start(self);
  sandbox.refill(20);
  for (let i = 0; i < 30; i++) [state] = role.timer.save(state, self);
  expect(state.saved).toHaveLength(100);
});

test('a call that takes no steps does not excuse 20 ms in built-in functions to the watchdog', async () => {
  const { value: doNothing } = await evaluate('() => 0');
  const before = activity.steps;
  for (let i = 0; i < 100; i++) doNothing();
  expect(((activity.steps - before) / 100) * CPU_LIMITS.stepMs).toBeLessThan(20);
});

test('a role created in the sandbox keeps its stable storage, network requirements and handler names on the host', async () => {
  const { value: create } = await evaluate(`(first) => role({
    start: ({ id }) => [{ kept: first, lost: 1 }, send(1 - id, { type: 'then' }), setTimer('$', 2)],
    on: { then: (me) => ({ ...me, kept: me.kept + 1 }) },
    timer: { $: (me) => ({ ...me, kept: 2 * me.kept }) },
    stable: (me) => me.kept,
    recover: (kept) => ({ kept, lost: 0 }),
    needs: { inOrder: 'for the test' },
  })`);
  const role = create(3) as AnyRole;
  expect(role.needs).toEqual({ inOrder: 'for the test' });
  expect(role.recover?.(role.stable?.({ kept: 5 }) as never, { id: 0, nodes: 2, input: null })).toEqual({
    kept: 5,
    lost: 0,
  });
  expect(run(system({ nodes: 2, role, network: { fifo: true } })).end.nodes[0]?.state).toEqual({
    kept: 8,
    lost: 1,
  });
});

test('a Byzantine strategy defined in the sandbox can wrap a role defined on the host', async () => {
  const { value: corrupt } = await evaluate('(loyal) => lying(loyal, (_, to) => to)');
  const role = majorityVoter(2);
  const { end } = run(
    system({ nodes: 3, role, inputs: [0, 1, 0], faults: { byzantine: { 2: corrupt(role) } } }),
  );
  expect(end.nodes.slice(0, 2).map(({ decided }) => decided)).toEqual([0, 1]);
});

test("a sandboxed handler's mutation of its state is detected, even if a field is named like a serialization tag", async () => {
  const { value: role } = await evaluate(`role({
    start: () => [{ kept: 0, cached: 0 }, setTimer('t', 1)], timer: { t: (me) => { me.kept++; return me; } } })`);
  expect(() => run(system({ nodes: 1, role }))).toThrow('changed state.kept');
});

test("a sandboxed handler's result keeps the object identity of unchanged state fields", async () => {
  const { value: step } = await evaluate('(me) => [{ ...me, votes: [...me.votes, 2] }, decide(me.log)]');
  const me = { log: [{ slot: 1 }], votes: [1], none: null };
  const [next, action] = step(me);
  expect([next, action]).toEqual([
    { ...me, votes: [1, 2] },
    { action: 'decide', value: me.log },
  ]);
  expect(next.log).toBe(me.log);
});

test('an argument that is frozen on the host is also frozen in the sandbox', async () => {
  const { value: write } = await evaluate('(outer) => { outer.inner.n = 2; return outer.inner.n; }');
  expect(write({ inner: Object.freeze({ n: 1 }) })).toBe(1);
});

test('a sandboxed method that the host calls receives its own object as `this`', async () => {
  const { value } = await evaluate(
    '[{ n: 1, get() { return this.n; } }, new (class { #n = 2; get() { return this.#n; } })()]',
  );
  expect([value[0].get(), value[1].get()]).toEqual([1, 2]);
});

test('2,000 calls into the sandbox with large arguments exceed neither the step limit nor the memory limit', async () => {
  const { value: step, sandbox } = await evaluate(
    '(me) => { for (let i = 0; i < 100; i++); return { n: me.text.length }; }',
  );
  sandbox.refill(10);
  // 80 MB in all, in frozen arguments that the sandbox caches.
  const text = 'x'.repeat(40_000);
  for (let i = 0; i < 2_000; i++) step(Object.freeze({ text, missing: undefined }));
  expect(sandbox.limit).toBeNull();
});

test('a handler in the sandbox may use an alias of Math.random only inside runUnwatched', async () => {
  const { value: create } = await evaluate(`((random) => (isExempt) =>
    role({ start: () => (isExempt ? runUnwatched(random) : random(), {}) }))(Math.random)`);
  expect(() => run(system({ nodes: 1, role: create(false) }))).toThrow('called Math.random().');
  expect(run(system({ nodes: 1, role: create(true) })).finished).toBe(true);
});

test('a comparison gives the same rows in the sandbox', async () => {
  const [grid, options] = [
    { nodes: 3, traitors: 1, strategy: 'random', loss: 0.2 },
    { trials: 10, values: [1] },
  ];
  const { value } = await evaluate(`compare(oralMessages, ...${JSON.stringify([grid, options])}).slice()`);
  expect(value).toEqual(compare(oralMessages, grid, options));
});

test('a role in rounds runs from the sandbox, and its rounds fit the delay', async () => {
  const values: unknown[] = [];
  const sandbox = await Sandbox.create({ onCheck: (_, given) => values.push(...given) });
  sandbox.runCell({
    body: `check.take(inRounds({
      rounds: 1,
      values: [0, 1],
      send: (me, round, node) => node.input,
      receive: (me, heard, round, node) => node.decide(heard),
    }));`,
    imports: [{ specifier: 'quorumlab', imported: 'inRounds', local: 'inRounds' }],
  });
  const { end } = run(
    system({ nodes: 2, role: values[0] as AnyRole, inputs: [0, 1], network: { delay: 5 } }),
  );
  expect(end.nodes[0]?.decided).toEqual([0, 1]);
});

test('a role from the sandbox is not refused for what the grader itself can reach', async () => {
  const { random } = Math;
  const values: unknown[] = [];
  const sandbox = await Sandbox.create({ onCheck: (_, given) => values.push(...given, random) });
  sandbox.runCell({ body: 'check.take({ start: () => [{}] });', imports: [] });
  // Loads Node's HTTP client, which holds an alias of a random source.
  await new Response('').text();
  expect(run(system({ nodes: 1, role: values[0] as AnyRole })).finished).toBe(true);
});

test('runAndUndo restores the state after repeated and nested calls', async () => {
  const { value: count, sandbox } = await evaluate('((calls) => () => ++calls)(0)');
  const undo = <Result>(work: () => Result) => sandbox.runAndUndo(1_000, work);
  for (const before of [0, 1]) {
    expect(undo(() => [count(), undo(count), count()])).toEqual([before + 1, before + 2, before + 2]);
    expect(count()).toBe(before + 1);
  }
});
