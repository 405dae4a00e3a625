// @module-tag long
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { Call, SequentialObject, TimedCall } from '../../../src/index.js';
import {
  conflictIn,
  linearizable,
  linearize,
  observed,
  perKey,
  role,
  run,
  send,
  setTimer,
  system,
} from '../../../src/index.js';

type Use = { readonly key: string; readonly append?: string };

const text: SequentialObject<string, Use> = {
  name: 'text',
  first: '',
  apply: (value, { append }) => (append === undefined ? [value, value] : [value + append, 'ok']),
};
const store = perKey(text, ({ key }) => key);
const options = { limits: { steps: 3000 } };

const call = (node: number, operation: Use, answer: string, called: number, answered = called + 1) => ({
  node,
  operation,
  answer,
  called,
  answered,
});

/** Concurrent appends, and a read of the order that a search in call order tries last. */
const createHardKey = (key: string, letters = [...'abcdefghijklmn']): TimedCall<Use>[] => [
  ...letters.map((append, node) => call(node, { key, append }, 'ok', 0, 10)),
  call(0, { key }, letters.toReversed().join(''), 11),
];

const STALE_READ = [call(1, { key: 'z', append: 'x' }, 'ok', 13), call(2, { key: 'z' }, '', 15)];

test('keys that exceed the step limit do not prevent finding a violation and its conflicting operations on another key', () => {
  const hard = [...createHardKey('a'), ...createHardKey('b')];
  expect(() => linearize(hard, store, options)).toThrow(/gave up after 3000 steps.* on the key "a"/);
  expect(() => conflictIn(hard, store, options)).toThrow(/gave up after 3000 steps/);
  expect(linearize([...hard, ...STALE_READ], store, options)).toBeNull();
  expect(conflictIn([...hard, ...STALE_READ], store, options)).toEqual(STALE_READ);
});

test('finds a violation on one key before an expensive key exhausts a high step limit', () => {
  let applied = 0;
  const apply: typeof text.apply = (value, use) => {
    applied += 1;
    return text.apply(value, use);
  };
  const counting = perKey({ ...text, apply }, ({ key }) => key);
  const history = [...createHardKey('a'), ...STALE_READ];
  expect(linearize(history, counting, { limits: { steps: 1e9 } })).toBeNull();
  expect(applied).toBeLessThan(2000);
});

test('finds a linearization when each key needs several rounds of search', () => {
  const history = ['a', 'b'].flatMap((key) => createHardKey(key, [...'abcdef']));
  expect(linearize(history, store)).toHaveLength(history.length);
});

test('a key that is expensive to check does not hide a violation that spans two other keys', () => {
  const crossed = ['yz', 'zy'].flatMap(([written = '', read = ''], node) => [
    call(node, { key: written, append: 'x' }, 'ok', 20, 25),
    call(node, { key: read }, '', 25),
  ]);
  expect(linearize([...createHardKey('a'), ...crossed], store, options)).toBeNull();
});

test('the linearizable property detects a violation on one key even if another key is expensive to check', () => {
  type Message = { type: 'Use'; answer: string };
  type Client = { calls: readonly Call<Use>[] };
  const history = [...createHardKey('a'), ...STALE_READ];
  const echo = role<null, Message>({
    start: () => null,
    on: { Use: (me, message, from) => [me, send(from, message)] },
  });
  const createClient = ({ operation, answer, called }: TimedCall<Use>) =>
    role<Client, Message>({
      start: () => [{ calls: [] }, setTimer('call', 10 * called)],
      timer: {
        call: () => [
          { calls: [{ operation, answer: null }] },
          send(0, { type: 'Use', answer: answer as string }),
        ],
      },
      on: { Use: (_, { answer }) => ({ calls: [{ operation, answer }] }) },
    });
  const roles = [echo, ...history.map(createClient)];
  const watched = observed(system({ nodes: roles.length, role: (id) => roles[id] as typeof echo }), {
    clients: history.map((_, i) => i + 1),
    calls: ({ calls }: Client) => calls,
    object: store,
  });
  expect(linearizable.holds(run(watched).end, watched)).toBe(false);
});

test('with a huge step limit, the search ends with an error before the heap is full', () => {
  const library = new URL('../../../dist/index.js', import.meta.url).href;
  const program = `
    import { linearize, perKey } from ${JSON.stringify(library)};
    const text = { name: 'text', first: '', apply: ${text.apply} };
    const history = ${JSON.stringify([...createHardKey('a'), ...createHardKey('b')])};
    try {
      linearize(history, perKey(text, ({ key }) => key), { limits: { steps: 1e12 } });
    } catch (error) {
      console.log(String(error));
    }`;
  const flags = ['--max-old-space-size=64', '--input-type=module', '--eval', program];
  expect(execFileSync(process.execPath, flags, { encoding: 'utf8' })).toMatch(
    /^ArgumentError: linearize gave up at its memory limit of \d+ MB, .* on the key "a"/,
  );
});
