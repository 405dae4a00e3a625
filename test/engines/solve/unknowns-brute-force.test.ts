// @module-tag long
import { expect, test } from 'vitest';
import { evaluate } from '../../../src/engines/solve/algebra/polynomial.js';
import { rational } from '../../../src/engines/solve/algebra/rational-number.js';
import { type Action, flip } from '../../../src/model/actions.js';
import type { Crash } from '../../../src/model/faults.js';
import type { AnyRole } from '../../../src/model/role.js';
import type { System } from '../../../src/model/system.js';
import { Draw } from '../draw.js';
import { randomSystem } from './random-systems.js';
import { type EnumeratedRun, enumerateRuns } from './unknowns-brute-force-oracle.js';
import { polynomialsOf } from './unknowns-path-sum-oracle.js';

/** The first seeds with a suitable number of runs. Most others have too many, which is slow to find out. */
const SEEDS = [
  2, 4, 7, 11, 12, 15, 16, 17, 20, 21, 27, 30, 34, 44, 48, 53, 58, 62, 65, 68, 70, 71, 73, 74, 76, 77, 78, 91,
  94, 96, 100, 102, 111, 123, 124, 133, 134, 135, 138, 140,
];
const MIN_RUNS = 6;
const MAX_RUNS = 600;
/** The maximum number of messages, tosses and crashes in a run. */
const SCALE = 20;
const SIDES = { coin: 2, die: 3 };
/** The parameters to solve for. Every probability in a system is a multiple of 1/20. */
const LOSS = 0.25;
const CRASH = 0.4;
const COIN = 0.35;

/** A random system with biased coins and random crashes. */
function buildRandomSystem(seed: number): System {
  const one = randomSystem(`chance ${seed}`);
  const draw = new Draw(`chance ${seed}`);
  const chance = () => draw.one([{}, { chance: CRASH }, { chance: CRASH }, { chance: 0.7 }]);
  const crash = one.roles.flatMap((_, node): Crash[] => {
    const own = one.faults.crash.find((other) => other.node === node);
    if (own !== undefined) return [{ ...own, ...chance() }];
    if (draw.chance(0.6)) return [];
    const when = draw.one([{ at: 0 }, { at: 1 }, { at: 1.5 }, { afterEvents: 1 }, { afterEvents: 2 }]);
    return [{ node, ...when, ...draw.one([{}, { recoverAfter: 1 }]), ...chance() }];
  });
  const biased = new Map(one.roles.map((role) => [role, biasedRole(role)]));
  return {
    ...one,
    roles: one.roles.map((role) => biased.get(role) as AnyRole),
    faults: { ...one.faults, crash },
  };
}

function biasedRole(one: AnyRole): AnyRole {
  const bias = (action: Action) =>
    action.action === 'toss' && action.name === 'coin' ? flip('coin', COIN) : action;
  const biased =
    (own: (...given: never[]) => unknown) =>
    (...given: never[]) => {
      const answer = own(...given);
      return Array.isArray(answer) ? answer.map((part, i) => (i === 0 ? part : bias(part))) : answer;
    };
  const each = (handlers: object | undefined) =>
    Object.fromEntries(Object.entries(handlers ?? {}).map(([name, own]) => [name, biased(own)]));
  const { start, recover, on, timer, toss } = one;
  const back = recover === undefined ? {} : { recover: biased(recover) };
  return {
    ...one,
    start: biased(start),
    on: each(on),
    timer: each(timer),
    toss: each(toss),
    ...back,
  } as AnyRole;
}

/** The unknowns that a system has. */
function unknownsIn(one: System, runs: readonly EnumeratedRun[]): string[] {
  const { loss } = one.network;
  const rates = typeof loss === 'number' ? [loss] : loss.flatMap((row, i) => row.filter((_, j) => i !== j));
  return [
    ...(rates.includes(LOSS) ? [`loss ${LOSS}`] : []),
    ...(one.faults.crash.some(({ chance }) => chance === CRASH) ? [`crash ${CRASH}`] : []),
    ...(runs.some(({ tosses }) => tosses.some(({ name }) => name === 'coin')) ? ['toss coin'] : []),
  ];
}

/** The value of each unknown, in twentieths. */
type Twentieths = { readonly [name: string]: number };

/** The probability of each run, as a numerator over 20^SCALE 3^SCALE. */
function chancesOf(runs: readonly EnumeratedRun[], { network: { loss } }: System, at: Twentieths): bigint[] {
  const twentieths = (kind: string, number: number) => at[`${kind} ${number}`] ?? Math.round(20 * number);
  return runs.map(({ messages, tosses, crashes }) => {
    const shares = [
      ...messages.map(({ from, to, lost }) => {
        const rate = twentieths('loss', typeof loss === 'number' ? loss : (loss[from]?.[to] as number));
        return lost ? rate : 20 - rate;
      }),
      ...crashes.map(({ chance, happens }) => {
        const rate = twentieths('crash', chance);
        return happens ? rate : 20 - rate;
      }),
      ...tosses.flatMap(({ name, face }) => {
        const rate = at['toss coin'] ?? 20 * COIN;
        return name === 'coin' ? [face === 1 ? rate : 20 - rate] : [];
      }),
    ];
    const dice = tosses.filter(({ name }) => name === 'die').length;
    const padding = 20n ** BigInt(SCALE - shares.length) * 3n ** BigInt(SCALE - dice);
    return shares.reduce((product, share) => product * BigInt(share), padding);
  });
}
const sum = (chances: readonly bigint[]): bigint => chances.reduce((all, one) => all + one, 0n);
const WHOLE = 60n ** BigInt(SCALE);

test('solve with several unknowns matches a brute-force sum over all runs on random protocols', () => {
  const seen = { systems: 0, ways: 0, three: 0, two: 0, counted: 0, back: 0, dice: 0 };
  for (const seed of SEEDS) {
    const one = buildRandomSystem(seed);
    const runs = enumerateRuns(one, SIDES, MAX_RUNS);
    if (runs === null || runs.length < MIN_RUNS) continue;
    const longest = Math.max(
      ...runs.map((run) => run.messages.length + run.tosses.length + run.crashes.length),
    );
    if (longest > SCALE) continue;
    const names = unknownsIn(one, runs);
    if (names.length < 2) continue;
    const polynomials = polynomialsOf(one, names);
    const draw = new Draw(`points ${seed}`);
    for (let point = 0; point < 12; point++) {
      const at = Object.fromEntries(names.map((name) => [name, draw.below(21)]));
      const chances = chancesOf(runs, one, at);
      expect(sum(chances), `seed ${seed}: there are no other ways`).toBe(WHOLE);
      for (const [name, polynomial] of polynomials) {
        const expected = sum(chances.filter((_, run) => runs[run]?.outcomes.includes(name)));
        const values = names.map((unknown) => rational(BigInt(at[unknown] as number), 20n));
        expect(evaluate(polynomial, values), `seed ${seed}: ${name} at ${JSON.stringify(at)}`).toEqual(
          rational(expected, WHOLE),
        );
      }
    }
    const random = one.faults.crash.filter(({ chance }) => chance !== undefined);
    seen.systems++;
    seen.ways += runs.length;
    seen.three += names.length === 3 ? 1 : 0;
    seen.two += names.length === 2 ? 1 : 0;
    seen.counted += random.some((crash) => 'afterEvents' in crash) ? 1 : 0;
    seen.back += random.some(({ recoverAfter }) => recoverAfter !== undefined) ? 1 : 0;
    seen.dice += runs.some(({ tosses }) => tosses.some(({ name }) => name === 'die')) ? 1 : 0;
  }
  expect(seen.systems).toBe(SEEDS.length);
  // Guard against trivial cases.
  expect(seen.ways).toBeGreaterThan(2500);
  for (const many of [seen.three, seen.two, seen.counted, seen.back, seen.dice]) {
    expect(many).toBeGreaterThan(8);
  }
});
