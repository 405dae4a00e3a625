/* Generates protocols in rounds whose handlers are a hash of all that they see, so that any difference in a hearing shows. */
import fc from 'fast-check';
import type * as Library from '../../../src/index.js';
import type { End, Value } from '../../../src/index.js';

const FLAWS = ['throws', 'undeclared value', 'key order', 'shared array', 'random'] as const;

export const roundTraits = fc.record({
  salt: fc.nat(1_000),
  nodes: fc.integer({ min: 3, max: 4 }),
  rounds: fc.integer({ min: 1, max: 3 }),
  hasObjects: fc.boolean(),
  readsInputLate: fc.boolean(),
  hasRoles: fc.boolean(),
  keepsHistory: fc.constantFrom(false, false, true),
  crashed: fc.constantFrom(0, 0, 1),
  delay: fc.constantFrom(1, 1, 0.1, 'random'),
  until: fc.constantFrom(undefined, undefined, undefined, undefined, 100, 3),
  judged: fc.constantFrom(
    'consensus',
    'outcome on decisions',
    'outcome on states',
    'unsafe states',
    'invariant',
    'hearing',
  ),
  flaw: fc.constantFrom(...FLAWS, ...FLAWS.flatMap(() => [null, null])),
});

export type RoundTraits = typeof roundTraits extends fc.Arbitrary<infer Traits> ? Traits : never;

interface State {
  level: number;
  log: Value[];
  copy?: Value[];
  heardSoFar?: Value[];
}

function hash(...parts: unknown[]): number {
  let sum = 17;
  for (const letter of JSON.stringify(parts)) sum = Math.imul(sum ^ letter.charCodeAt(0), 0x9e3779b1) >>> 3;
  return sum >>> 5;
}

/** Returns the function that builds a protocol's system, the values of its messages, and the options that judge it. */
export function defineProtocol(
  { always, inRounds, system, termination, uniform }: typeof Library,
  traits: RoundTraits,
) {
  const { nodes, rounds, hasObjects, readsInputLate, keepsHistory, delay, until, judged, flaw } = traits;
  const values: Value[] = hasObjects ? [0, 1].map((bit) => ({ bit, tag: 'vote' })) : [0, 1];
  const createRole = (salt: number) =>
    inRounds({
      rounds,
      values,
      state: ({ input }): State => ({ level: Number(input), log: [] }),
      send(me: State, round) {
        if (flaw === 'undeclared value' && me.level === 3 && round === rounds) return 7;
        return hash(salt, me.level, round) % 5 === 0 ? null : values[me.level % 2];
      },
      receive(me: State, heard, round, node) {
        const bits = heard.map((one) => (hasObjects ? ((one as { bit: number } | null)?.bit ?? null) : one));
        const mixed = hash(salt, me.level, bits, readsInputLate && round === rounds ? node.input : null);
        const majority = Number(bits.filter((bit) => bit === 1).length > nodes / 2);
        me.level = mixed % 3 === 0 ? (mixed >> 3) % 4 : majority;
        if (keepsHistory) me.log.push(bits);
        if (mixed % 7 === 0) {
          if (flaw === 'throws') throw new Error('a rare hearing');
          if (flaw === 'random') me.level = Math.floor(1_000 * Math.random());
        }
        if (flaw === 'key order') me.level = Object.keys(me)[0] === 'level' ? 1 - majority : majority;
        if (flaw === 'shared array' && round === 1) me.copy = me.log;
        if (flaw === 'shared array' && round === 2) me.log.push(0);
        if (mixed % 11 === 0 || (round === rounds && mixed % 11 !== 1)) node.decide(me.level % 2);
      },
    });

  const readLoyal = (end: End): State[] =>
    end.nodes.flatMap(({ state, byzantine }) => (byzantine || state === null ? [] : (state as State)));
  const sumLevels = (end: End): number => readLoyal(end).reduce((sum, { level }) => sum + level, 0);
  const outcomes: Record<string, (end: End) => boolean> = {
    high: (end: End) => sumLevels(end) > 2,
    ...(judged === 'outcome on decisions' && {
      success: (end: End) => end.nodes.some(({ decided }) => decided === 1),
    }),
    ...(judged === 'outcome on states' && { success: (end: End) => sumLevels(end) % 3 !== 0 }),
    ...(judged === 'unsafe states' && { unsafe: (end: End) => sumLevels(end) > 4 }),
  };
  const build = () => {
    const roles = [createRole(traits.salt), createRole(traits.salt + 1)];
    return system({
      nodes,
      role: (id) => roles[traits.hasRoles ? id % 2 : 0]!,
      inputs: Array.from({ length: nodes }, (_, id) => id % 2),
      network: { delay: typeof delay === 'number' ? delay : uniform(1, 3) },
      ...(until && { until }),
      outcomes,
      measures: { levels: sumLevels },
    });
  };
  const invariants = {
    invariant: always('low levels', (end) => sumLevels(end) !== 4),
    hearing: always('no full hearing', (end) =>
      readLoyal(end).every(({ heardSoFar = [] }) => heardSoFar.filter((one) => one !== null).length < nodes),
    ),
  };
  const hasInvariant = judged === 'invariant' || judged === 'hearing';
  return { build, values, options: hasInvariant ? { properties: [invariants[judged], termination] } : {} };
}
