// @module-tag long
import {
  always,
  type FuzzOptions,
  fuzz,
  machine,
  type Property,
  replay,
  type System,
  signingWith,
  system,
  verify,
} from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { chooseByTier, runsReleaseTier } from '../../../support/release-tier.js';
import { listMissingChecks } from '../../models/byzantine/missing-checks.mjs';

type Cases = Record<string, { flawed: System; correct: System; property: Property }>;

const attack = (attacked: System, property: Property, steps: number, options: FuzzOptions = {}) =>
  fuzz(attacked, {
    properties: [property],
    faults: { byzantine: 1 },
    timing: 'synchronous',
    malformed: true,
    limits: { steps },
    ...options,
  });

/** A search of a correct protocol uses up its whole budget. */
const CONTROL_STEPS = chooseByTier({ ci: 4_000, release: 10_000 });

describe('a protocol that lacks one check', () => {
  const cases = listMissingChecks() as Cases;

  // CI tries every second flaw.
  test.each(Object.entries(cases).filter((_, i) => runsReleaseTier || i % 2 === 0))(
    'is broken within the budget of tolerance if %s',
    (_, { flawed, property }) => {
      const found = attack(flawed, property, 250_000);
      const [verdict] = found.properties;
      expect(verdict?.verdict).toBe('violated');
      expect(found.warning ?? '').not.toMatch(/discarded|certainty/);
      const { end } = replay(flawed, verdict!.moves!, { faults: verdict!.faults! });
      expect(property.holds(end, { ...flawed, inputs: verdict!.inputs! })).toBe(false);
    },
  );

  /** These flaws let through only a wrong type, a null or a missing field. */
  const needsMalformed = /be null|string of digits|be a list|only if (present|not null|it is a list)/;

  test.each(
    Object.entries(cases).filter(
      ([flaw], i) => (runsReleaseTier || i % 8 === 0) && !needsMalformed.test(flaw),
    ),
  )('is broken by well-typed lies too if %s', (_, { flawed, property }) => {
    const [verdict] = attack(flawed, property, 250_000, { malformed: undefined }).properties;
    expect(verdict?.verdict).toBe('violated');
  });

  test('survives once it has the check', () => {
    const controls = new Map(Object.values(cases).map(({ correct, property }) => [correct, property]));
    for (const [correct, property] of controls) {
      const { properties, handlerFailure, warning = '' } = attack(correct, property, CONTROL_STEPS);
      expect([properties[0]?.verdict, handlerFailure]).toEqual(['open', undefined]);
      expect(warning).not.toMatch(/discarded/);
    }
  });

  test('is broken with Ed25519 too, where no signer shares the key of another', () => {
    const { flawed, correct, property } = (listMissingChecks('ed25519') as Cases)[
      'a signer may count three times'
    ]!;
    expect(attack(flawed, property, 250_000).properties[0]?.verdict).toBe('violated');
    const control = attack(correct, property, CONTROL_STEPS);
    expect([control.properties[0]?.verdict, control.handlerFailure]).toEqual(['open', undefined]);
    expect(control.warning ?? '').not.toMatch(/discarded/);
  });

  test('is not broken by a malformed message with `malformed: false`', () => {
    const { flawed, property } = cases['a certificate is checked only if present']!;
    expect(attack(flawed, property, 10_000, { malformed: false })).toMatchObject({
      properties: [{ verdict: 'open' }],
      malformed: false,
    });
  });

  test('passes `verify` unless the assignment asks for malformed messages', () => {
    const { flawed, property } = cases['a certificate is checked only if present']!;
    const options = {
      engine: fuzz,
      properties: [property],
      faults: { byzantine: 1 },
      timing: 'synchronous',
      limits: { steps: 50_000 },
    } as const;
    expect(verify(flawed, options).verdict).toBe('right');
    expect(verify(flawed, { ...options, malformed: true }).verdict).toBe('wrong');
  });
});

type Sync = { type: 'Sync'; height: number } | { type: 'Block' };
type Syncing = { target: number; log: number[] };
type Step = (me: Syncing, send: () => void) => void;

/** Each node announces its height, and keeps the highest that it hears of. */
const createSyncers = (onSync: Step, onTimer: Step = () => {}, own = 3) =>
  system({
    nodes: 3,
    role: machine<Syncing, Sync>({
      state: () => ({ target: 0, log: [] }),
      start(_, node) {
        node.broadcast({ type: 'Sync', height: own });
        node.setTimer('close', 2);
      },
      on: {
        Sync(me, { height }, from, node) {
          if (!Number.isInteger(height) || height <= me.target) return;
          me.target = height;
          onSync(me, () => node.send(from, { type: 'Block' }));
        },
        Block() {},
      },
      timer: {
        close(me, node) {
          onTimer(me, () => node.broadcast({ type: 'Block' }));
          node.decide(me.target);
        },
      },
    }),
  });

const decides = (isGood: (height: number) => boolean) =>
  always('the height is plausible', ({ nodes }) =>
    nodes.every(({ byzantine, decided }) => byzantine || decided === undefined || isGood(decided as number)),
  );

describe('a large number', () => {
  const fill: Step = (me) => {
    while (me.log.length < me.target) me.log.push(0);
  };
  const flood: Step = (me, send) => {
    for (let height = 0; height < me.target; height++) send();
  };
  const isModest = decides((height) => height < 10_000);

  test.each([
    ['stores an item for each number', createSyncers(fill)],
    ['does so later, in a timer', createSyncers(() => {}, fill)],
    ['sends a message for each number', createSyncers(flood)],
    ['sends them later, in a timer', createSyncers(() => {}, flood)],
  ])('stops growing, and is reported, if a handler %s', (_, syncers) => {
    const { properties, handlerFailure } = attack(syncers, isModest, 15_000);
    expect(properties[0]?.verdict).toBe('open');
    expect(handlerFailure).toMatch(/"height":2003.*[\d,]+ items in one step.*'on Sync'/);
  });

  test.each([
    ['a sequence number', 1e9, 1],
    ['a timestamp', 1.7e12, 1_000],
  ])('stays near %s that is already large, until a handler proves not to fill the gap', (_, own, stride) => {
    let widest = 0;
    const fillGap: Step = (me) => {
      const missing = Math.floor((me.target - own) / stride);
      widest = Math.max(widest, missing);
      while (me.log.length < Math.min(missing, 10_000)) me.log.push(0);
    };
    const { handlerFailure } = attack(
      createSyncers(fillGap, undefined, own),
      decides(() => true),
      10_000,
    );
    expect(handlerFailure).toMatch(/items in one step/);
    expect(widest).toBeLessThan(10_000);
  });

  test.each([
    [2, 5],
    [20, 100],
    [1_000, 10_000],
  ])('is found between %d and %d times a loyal value that is already large', (low, high) => {
    const isGood = (height: number) => height < low * 1e9 || height > high * 1e9;
    const syncers = createSyncers(() => {}, undefined, 1e9);
    expect(attack(syncers, decides(isGood), 50_000).properties[0]?.verdict).toBe('violated');
  });

  test('is reported as a failure if a handler leaves a gap in a list with it', () => {
    const sparse = createSyncers((me) => {
      me.log = [0, 0, 0, 0, 0, 0, 0, 0];
      me.log[me.target] = 1;
    });
    expect(attack(sparse, isModest, 10_000).handlerFailure).toMatch(/'on Sync' fails on a traitor's message/);
  });

  test('exceeds a million if a handler only counts up to it', () => {
    const counting = createSyncers((me) => {
      let sum = 0;
      for (let height = 0; height < me.target; height++) sum += height;
      me.log = [sum];
    });
    const found = attack(
      counting,
      decides((height) => height <= 1_000_000),
      50_000,
    );
    expect([found.properties[0]?.verdict, found.handlerFailure]).toEqual(['violated', undefined]);
  });
});

/** Each node decides the first amount that it hears of. */
const createCredulous = (read: (amount: { euros: number }) => number) =>
  system({
    nodes: 3,
    role: machine<{ isDone: boolean }, { type: 'Pay'; amount: { euros: number } }>({
      state: () => ({ isDone: false }),
      start: (_, node) => node.broadcast({ type: 'Pay', amount: { euros: 5 } }),
      on: {
        Pay(me, { amount }, _from, node) {
          if (!me.isDone) node.decide(read(amount));
          me.isDone = true;
        },
      },
    }),
  });

test('a handler that throws on some malformed messages is still broken by another', () => {
  const found = attack(
    createCredulous(({ euros }) => Number(euros.toFixed(2))),
    decides((euros) => euros >= 0),
    50_000,
  );
  expect(found.properties[0]?.verdict).toBe('violated');
  expect(found.handlerFailure).toMatch(/'on Pay' fails on a traitor's message/);
});

test('a property that throws on a malformed decision is reported, and the search goes on', () => {
  const found = attack(
    createCredulous((amount) => (amount?.euros === undefined ? 5 : amount.euros)),
    decides((euros) => euros.toFixed(2) !== ''),
    10_000,
  );
  expect([found.stopped, found.properties[0]?.verdict]).toEqual(['steps', 'open']);
  expect(found.handlerFailure).toMatch(
    /A property fails after a loyal node has accepted a malformed message/,
  );
});

test('a property that throws on a missing certificate does not end the search', () => {
  const { sign } = signingWith('symbolic');
  const role = machine<{ seals: string[] }, { type: 'Proof'; seals: string[] }>({
    state: () => ({ seals: [] }),
    start: (_, node) => node.broadcast({ type: 'Proof', seals: [sign(node.id, 'go')] }),
    on: {
      Proof(me, { seals }) {
        if (seals === null || Array.isArray(seals)) me.seals = seals;
      },
    },
  });
  const isShort = always('certificates are short', ({ nodes }) =>
    nodes.every(
      ({ byzantine, state }) => byzantine || !state || (state as { seals: string[] }).seals.length < 1_000,
    ),
  );
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const { handlerFailure } = attack(system({ nodes: 4, role }), isShort, 5_000, { seed });
    expect(handlerFailure).toMatch(/A property fails after a loyal node has accepted a malformed message/);
  }
});

test.each([1, 2, 3])(
  'a traitor sends its own message to a node that its role never addresses (seed %i)',
  (seed) => {
    const build = (checksReceiver: boolean) => {
      const role = machine<Record<string, never>, { type: 'Grant' }>({
        state: () => ({}),
        start(_, node) {
          if (node.id === 0) node.send(2, { type: 'Grant' });
        },
        on: {
          Grant(_, _grant, from, node) {
            if (from === 0 && (!checksReceiver || node.id === 2)) node.decide('granted');
          },
        },
      });
      return system({ nodes: 3, role });
    };
    const property = always('node 1 gets no grant', ({ nodes }) => nodes[1]?.decided === undefined);
    const verdicts = [false, true].map(
      (checks) => attack(build(checks), property, 5_000, { seed }).properties[0]?.verdict,
    );
    expect(verdicts).toEqual(['violated', 'open']);
  },
);
