// @module-tag long
import { expect, test } from 'vitest';
import {
  type AnyRole,
  always,
  consistency,
  type FuzzOptions,
  fuzz,
  machine,
  obedience,
  ProtocolError,
  signingWith,
  silent,
  system,
  termination,
  unanimity,
  verify,
} from '../../../../src/index.js';
import { Sandbox } from '../../../../src/sandbox/quickjs-sandbox.node.js';

const { sign, isSignedBy } = signingWith('symbolic');

const attack = (role: AnyRole, options: FuzzOptions = {}) =>
  fuzz(system({ nodes: 3, role, inputs: [1, null, null] }), {
    properties: [obedience],
    faults: { byzantine: 1 },
    timing: 'synchronous',
    values: [0, 1],
    limits: { steps: 5_000 },
    ...options,
  });

type Order = { type: 'Order'; order: { value: number }; proof: string };

/** Node 0 sends its input with `createProof`, and the others obey any order that passes `accepts`. */
const createGeneral = (
  accepts: (message: Order, from: number) => boolean,
  createProof = (value: number) => sign(0, `${value}`),
) =>
  machine<{ isDone: boolean }, Order, number>({
    state: () => ({ isDone: false }),
    start(_, node) {
      if (node.id === 0)
        node.broadcast({ type: 'Order', order: { value: node.input }, proof: createProof(node.input) });
    },
    on: {
      Order(me, message, from, node) {
        if (me.isDone || !accepts(message, from)) return;
        me.isDone = true;
        node.decide(message.order.value);
      },
    },
  });

const isOrder = (order: Order['order']) => order?.value === 0 || order?.value === 1;
const hasSignature = ({ order, proof }: Order) => isOrder(order) && isSignedBy(0, `${order.value}`, proof);

test('a traitor can neither speak as another node nor forge its signature', () => {
  expect(attack(createGeneral(({ order }) => isOrder(order))).stopped).toBe('decided');
  for (const accepts of [({ order }: Order, from: number) => isOrder(order) && from === 0, hasSignature]) {
    const { stopped, warning } = attack(createGeneral(accepts));
    expect({ stopped, warning }).toEqual({ stopped: 'steps', warning: undefined });
  }
});

test('the audit discards a run in which a handler hard-codes a signature', () => {
  const forger = machine<object, Order, number>({
    state: () => ({}),
    start: (_, node) =>
      node.broadcast({ type: 'Order', order: { value: 0 }, proof: node.id === 1 ? '0 signs 0' : '' }),
    on: {
      Order(_, message, from, node) {
        if (from === 1 && hasSignature(message)) node.decide(0);
      },
    },
  });
  const unlessLoyal = always(
    'no traitor convinces',
    ({ nodes }) => !nodes[1]?.byzantine || nodes[2]?.decided === undefined,
  );
  const { stopped, warning } = attack(forger, { properties: [unlessLoyal] });
  expect(stopped).toBe('steps');
  expect(warning).toMatch(
    /was discarded, because a loyal node accepts a signature that its signer never made/,
  );
});

test('fuzz throws if a handler signs with the key of another node', () => {
  const comparing = createGeneral(({ order, proof }) => proof === sign(0, `${order?.value}`));
  expect(() => attack(comparing)).toThrow(ProtocolError);
  expect(() => attack(comparing)).toThrow(/on Order: signed with the key of node 0\. .*isSignedBy/);
});

test("a handler that throws on a traitor's message is reported, with the message", () => {
  const { stopped, warning } = attack(
    createGeneral(({ order }, from) => order.value >= 0 && from === 0),
    { malformed: true },
  );
  expect(stopped).toBe('steps');
  expect(warning).toMatch(/'on Order' fails on a traitor's message \{.*"type":"Order"\}.*TypeError/);
});

test("verify rejects a solution that throws on a traitor's message", () => {
  const check = (accepts: (message: Order, from: number) => boolean) =>
    verify(system({ nodes: 3, role: createGeneral(accepts), inputs: [1, null, null] }), {
      engine: fuzz,
      properties: [obedience],
      faults: { byzantine: 1 },
      timing: 'synchronous',
      limits: { steps: 5_000 },
    }).verdict;
  expect(check(({ order }, from) => order.value >= 0 && from === 0)).toBe('wrong');
  expect(check(({ order }, from) => isOrder(order) && from === 0)).toBe('right');
});

test('fuzz throws if a handler fails even without any traitor', () => {
  const failing = createGeneral(() => {
    throw new Error('always');
  });
  expect(() => attack(failing)).toThrow(/on Order: .*always/);
});

test('a traitor sends only the messages listed in `faults.byzantine`, even with synchronous timing', () => {
  const lie = { type: 'Order', order: { value: 7 }, proof: '' };
  const [found] = attack(
    createGeneral(() => true),
    { faults: { byzantine: { 2: [lie] } } },
  ).properties;
  expect(found?.moves?.filter(({ move }) => move === 'lie')).toEqual([
    { move: 'lie', from: 2, to: expect.any(Number), message: lie },
  ]);
});

test('a traitor with an empty message list in `faults.byzantine` sends nothing', () => {
  const relying = always('node 2 is silent', ({ nodes }) => nodes[2]?.byzantine === true);
  expect(
    attack(
      createGeneral(() => true),
      { faults: { byzantine: { 2: [] } }, properties: [relying, obedience] },
    ).stopped,
  ).toBe('steps');
});

test("the unanimity property ignores a traitor's input", () => {
  const decideZero = machine<object, never>({ state: () => ({}), start: (_, node) => node.decide(0) });
  const three = system({ nodes: 3, role: decideZero, inputs: [0, 1, 1] });
  const search = (byzantine: number) =>
    fuzz(three, { properties: [unanimity], faults: { byzantine }, values: 'fixed', limits: { steps: 500 } })
      .properties[0];
  expect(search(0)?.verdict).toBe('open');
  expect(search(1)?.traitors).toEqual([0]);
});

test('rejects a system that already has Byzantine nodes, and too many traitors', () => {
  const role = createGeneral(() => true);
  const own = system({ nodes: 3, role, faults: { byzantine: { 2: silent } } });
  expect(() => fuzz(own, { faults: { byzantine: 1 } })).toThrow(/has traitors of its own/);
  expect(() => attack(role, { faults: { byzantine: 3 } })).toThrow(/faults.byzantine.*0 to 2.*3/);
});

test('finds the same attack on a signing protocol inside and outside the sandbox', async () => {
  // The receiver forgets that the signer must be node 0, so a traitor must sign a new text to break it.
  const source = `({ machine, signingWith }) => {
    const { sign, isSignedBy } = signingWith('symbolic');
    return machine({
      state: () => ({}),
      start(me, node) {
        if (node.id === 0) node.broadcast({ type: 'Order', value: node.input, proof: sign(0, 'order ' + node.input) });
      },
      on: {
        Order(me, { value, proof }, from, node) {
          if (isSignedBy(from, 'order ' + value, proof)) node.decide(value);
        },
      },
    });
  }`;
  const roles: AnyRole[] = [new Function(`return ${source}`)()({ machine, signingWith })];
  const sandbox = await Sandbox.create({ onCheck: (_, given) => roles.push(...(given as AnyRole[])) });
  sandbox.runCell({ body: `check.take((${source})(require('quorumlab')));`, imports: [] });
  const [outside, inside] = roles.map(
    (role) => attack(role, { properties: [obedience, consistency] }).properties,
  );
  expect(outside?.[0]?.verdict).toBe('violated');
  expect(inside).toEqual(outside);
});

test("traitors' messages do not count towards the liveness bound", () => {
  const counter = machine<{ round: number }, { type: 'Tick' }>({
    state: () => ({ round: 0 }),
    start: (_, node) => node.setTimer('round', 2),
    on: { Tick() {} },
    timer: {
      round(me, node) {
        me.round += 1;
        if (me.round > 3) return node.decide(1);
        node.broadcast({ type: 'Tick' });
        node.setTimer('round', 2);
      },
    },
  });
  // Three nodes take 3 starts, 12 timeouts and 18 deliveries.
  const search = (steps: number) =>
    attack(counter, { properties: [termination], bound: { steps } }).properties[0]?.verdict;
  expect([search(10), search(34)]).toEqual(['violated', 'open']);
});

test("a signature in a node's input is not treated as a forgery", () => {
  const requests = [0, 1].map((value) => ({ value, proof: sign(99, `${value}`) }));
  const obliging = machine<object, never, (typeof requests)[number]>({
    state: () => ({}),
    start(_, node) {
      if (isSignedBy(99, `${node.input.value}`, node.input.proof)) node.decide(node.input.value);
    },
  });
  const three = system({ nodes: 3, role: obliging });
  expect(fuzz(three, { properties: [consistency], faults: { byzantine: 1 }, values: requests }).stopped).toBe(
    'decided',
  );
});

test('fuzz abandons a run with a warning if its messages multiply without bound', () => {
  const echoing = machine<object, { type: 'Echo' }>({
    state: () => ({}),
    start: (_, node) => node.broadcast({ type: 'Echo' }),
    on: { Echo: (_me, _message, _from, node) => node.broadcast({ type: 'Echo' }) },
  });
  const found = attack(echoing, { properties: [termination], faults: { byzantine: 0 }, finishLastRun: true });
  expect(found).toMatchObject({ abandoned: 1, warning: expect.stringContaining('flood of messages') });
});

test('different objects have different signatures', () => {
  const [signValue, isValid] = [sign, isSignedBy] as ((...args: unknown[]) => unknown)[];
  const signature = signValue?.(0, { vote: 1 });
  expect([1, 0].map((vote) => isValid?.(0, { vote }, signature))).toEqual([true, false]);
});
