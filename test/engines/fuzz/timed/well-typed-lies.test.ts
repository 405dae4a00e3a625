// @module-tag long
import {
  always,
  attackIn,
  compare,
  consistency,
  curve,
  explain,
  type FuzzOptions,
  fuzz,
  machine,
  oralMessages,
  type Property,
  type System,
  system,
  tolerance,
  toleranceMap,
  unanimity,
  verify,
} from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { runAsCheck } from '../../../../src/engines/faults/check-scope.js';
import { chooseByTier, runsReleaseTier } from '../../../support/release-tier.js';
import { listMissingChecks } from '../../models/byzantine/missing-checks.mjs';
import {
  createEcho,
  createKing,
  ENCODINGS,
  TRUSTING_PROTOCOLS,
} from '../../models/byzantine/trusting-protocols.mjs';

type Fields = Record<string, unknown>;

const ONE_TRAITOR = { faults: { byzantine: 1 }, failFast: true };
const CONSENSUS = { properties: [consistency, unanimity], timing: 'synchronous', values: [0, 1] } as const;
const SIZE = { nodes: [5], traitors: [1] };

/** It adds up the bits that it hears, so a vote of 2 counts twice. */
const rightKing: System = createKing({ nodes: 5, phases: 2 });
const faultyKing: System = createKing({ nodes: 5, phases: 1 });

const IN_CI = [
  "Bracha's broadcast of a word",
  'echo broadcast',
  'a phase king that sends a sign',
  'a relay of lists',
];

describe.each(Object.entries(TRUSTING_PROTOCOLS).filter(([name]) => runsReleaseTier || IN_CI.includes(name)))(
  '%s, written without any check of its messages',
  (_, { right, faulty, problem }) => {
    const search = (attacked: System, steps: number) =>
      fuzz(attacked, { ...(problem as FuzzOptions), ...ONE_TRAITOR, limits: { steps } });

    test('withstands the default lies, and no handler fails', () => {
      const { stopped, handlerFailure } = search(right, chooseByTier({ ci: 8_000, release: 20_000 }));
      expect({ stopped, handlerFailure }).toEqual({ stopped: 'steps', handlerFailure: undefined });
    });

    test('is broken by them if its threshold or size is too small', () => {
      expect(search(faulty, 250_000).stopped).toBe('violated');
    });
  },
);

/** Returns the distinct messages that reach the loyal nodes, each of which broadcasts `write(input)`. */
function listHeard<Heard extends object>(write: (input: number) => Heard, options: FuzzOptions): Heard[] {
  const heard = new Map<string, Heard>();
  const role = machine<{ last: object | null }, { type: 'Tell' }, number>({
    state: () => ({ last: null }),
    start: (_, node) => node.broadcast({ type: 'Tell', ...write(node.input) }),
    on: {
      Tell(me, message) {
        me.last = message;
      },
    },
  });
  const watch = always('anything goes', ({ nodes }) => {
    for (const { state, byzantine } of nodes) {
      const last = (state as { last: Heard } | null)?.last;
      if (last && !byzantine) heard.set(JSON.stringify(last), last);
    }
    return true;
  });
  fuzz(system({ nodes: 3, role, ...(options.values === undefined && { inputs: [0, 1, 1] }) }), {
    properties: [watch],
    ...ONE_TRAITOR,
    limits: { steps: 4_000 },
    ...options,
  });
  return [...heard.values()];
}

describe('a lie', () => {
  test.each(Object.entries(ENCODINGS))('holds a possible input if that is sent as %s', (_, encoding) => {
    const { values, write, read } = encoding as unknown as {
      values: unknown[];
      write: (input: unknown) => Fields;
      read: (message: Fields) => unknown;
    };
    const isPossible = (message: Fields) => {
      try {
        return values.some((value: unknown) => JSON.stringify(value) === JSON.stringify(read(message)));
      } catch {
        return false;
      }
    };
    const heard = listHeard(write, { values });
    expect(heard.length).toBeGreaterThanOrEqual(values.length);
    expect(heard.filter((message) => !isPossible(message))).toEqual([]);
    expect(listHeard(write, { values, malformed: true }).every(isPossible)).toBe(false);
  });

  test('may have any number in another field, and a list of any length', () => {
    const heard = listHeard((bit) => ({ bit, amount: 5, voters: [0, 1] }), {
      values: [0, 1],
      limits: { steps: 20_000 },
    });
    expect(heard.every(({ amount, voters }) => typeof amount === 'number' && Array.isArray(voters))).toBe(
      true,
    );
    expect(heard.some(({ amount }) => amount < 0)).toBe(true);
    expect(heard.some(({ voters }) => voters.length === 0)).toBe(true);
    expect(heard.some(({ voters }) => new Set(voters).size < voters.length)).toBe(true);
  });

  test('has null only where some loyal message does', () => {
    const heard = listHeard((bit) => ({ vote: { bit }, lock: bit ? { view: 3 } : null }), { values: [0, 1] });
    expect(heard.every(({ vote }) => vote !== null)).toBe(true);
    expect(heard.some(({ vote, lock }) => vote.bit === 1 && lock === null)).toBe(true);
  });

  test('is sent as written if the user lists it', () => {
    const faults = { byzantine: { 1: [{ type: 'Tell', bit: '1' }] } };
    for (const timing of ['asynchronous', 'synchronous'] as const)
      expect(listHeard((bit) => ({ bit }), { faults, timing })).toContainEqual({ type: 'Tell', bit: '1' });
  });
});

describe('tolerance', () => {
  const limits = { steps: 15_000 };

  test('does not break an echo broadcast that indexes its lists by the bit', () => {
    const problem = { properties: [consistency], timing: 'asynchronous', values: [0, 1], limits } as const;
    const rows = tolerance(() => createEcho({ nodes: 4, quorum: 3 }), { nodes: [4], traitors: [1] }, problem);
    expect(rows[0]).toMatchObject({ verdict: 'open', malformed: false });
    expect(rows[0]?.caveats ?? []).not.toContain('handler failed');
  });

  test('names the malformed message of an attack in the row, the map and the story', () => {
    const rows = tolerance(() => rightKing, SIZE, { ...CONSENSUS, malformed: true, limits });
    const named = /rests on a malformed message: a traitor's (Vote|Order) in which `bit` is /;
    expect(rows[0]?.attack?.cause).toMatch(named);
    expect(attackIn(rows).story).toMatch(named);
    expect(toleranceMap(rows).rows[0]?.note).toMatch(named);
    expect(toleranceMap(rows).caption).toMatch(/rests on a malformed message: a traitor's (Vote|Order)/);
  });

  test('prefers a well-typed attack to a malformed one', () => {
    for (const seed of [1, 2, 3]) {
      const [row] = tolerance(() => faultyKing, SIZE, { ...CONSENSUS, malformed: true, limits, seed });
      expect(row?.verdict).toBe('violated');
      expect(row?.attack?.malformedLie).toBeUndefined();
    }
  });
});

describe('compare', () => {
  const options = { ...CONSENSUS, trials: 20, plans: 24, limits: { steps: 15_000 } };

  test('tells a right protocol from a faulty one, although neither checks its messages', () => {
    const rows = compare({ right: rightKing, faulty: faultyKing }, { traitors: 1 }, options);
    expect(rows.map(({ success }) => success.rate)).toEqual([1, 0]);
  });

  test('names the malformed message of an attack in the caption and the explanation', () => {
    const rows = compare(rightKing, { traitors: 1 }, { ...options, malformed: true });
    const named = /rests on a malformed message: a traitor's (Vote|Order) in which/;
    expect(rows[0]?.success.rate).toBe(0);
    expect(curve(rows, { x: 'traitors', y: 'success' }).caption).toMatch(named);
    expect(String(explain(rows[0]!))).toMatch(named);
  });

  test('does not blame a malformed message for a flaw of the algorithm', () => {
    const rows = compare(faultyKing, { traitors: 1 }, { ...options, malformed: true });
    expect(rows[0]?.success.rate).toBe(0);
    expect(curve(rows, { x: 'traitors', y: 'success' }).caption).not.toContain('rests on');
  });

  test('says in its caption what a random traitor does', () => {
    const rows = compare(oralMessages, { nodes: 3, traitors: 1, strategy: 'random' }, { trials: 20 });
    expect(curve(rows, { x: 'traitors', y: 'success' }).caption).toMatch(
      /not a fair coin.*lies and silences/,
    );
  });
});

describe("an assignment's check keeps the lies of earlier releases", () => {
  const limits = { steps: 15_000 };

  test('so its searches send malformed messages', () => {
    const search = () => [
      fuzz(rightKing, { ...CONSENSUS, ...ONE_TRAITOR, limits }).stopped === 'violated',
      tolerance(() => rightKing, SIZE, { ...CONSENSUS, limits })[0]?.verdict === 'violated',
      compare(rightKing, { traitors: 1 }, { ...CONSENSUS, limits, trials: 5, plans: 8 })[0]?.success.rate ===
        0,
    ];
    expect(runAsCheck(search)).toEqual([true, true, true]);
    expect(search()).toEqual([false, false, false]);
  });

  test('so `verify` sends no empty certificate, although that is well-typed', () => {
    const { flawed, property } = (
      listMissingChecks() as Record<string, { flawed: System; property: Property }>
    )['a certificate may be empty']!;
    const options = { properties: [property], ...ONE_TRAITOR, timing: 'synchronous', limits } as const;
    expect(fuzz(flawed, options).properties[0]?.verdict).toBe('violated');
    expect(verify(flawed, { ...options, engine: fuzz }).verdict).toBe('right');
  });
});
