/** The benchmark tries every bug with several seeds. The release tier tries those that take a few seconds at most, and CI one in each of four models. */
// @module-tag long
import { type FuzzVerdict, fuzz, replay, tolerance } from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { chooseByTier } from '../../../support/release-tier.js';
import { waitForWorkers } from '../../batches/wait-for-workers.js';
import { MODELS, type ModelName, prepare } from '../../models/byzantine/index.js';

const DEEP: { [name in ModelName]?: string[] } = {
  Tendermint: ['other-view-votes', 'never-unlock', 'leader-unchecked'],
  'synchronous Synod': ['repeated-signers'],
};
const NAMES = chooseByTier<ModelName[]>({
  ci: ['phase king', 'Dolev-Strong', 'Bracha', 'PBFT'],
  release: Object.keys(MODELS) as ModelName[],
});

/** A search of a correct protocol uses up its whole budget. */
const STEPS = chooseByTier({ ci: 8_000, release: 20_000 });

/** Checks a synchronous or unhealed run with a delay bound of 1 ms, using none of the library's own audit. */
function findCheating({ run, times = [], gst = null }: FuzzVerdict): string[] {
  const { messages, byzantine } = run!;
  const isLoyal = (node: number) => !byzantine.includes(node);
  const listSignatures = (message: unknown) =>
    JSON.stringify(message).match(/"\d+ signs (?:[^"\\]|\\.)*"/g) ?? [];
  return messages.flatMap(({ from, message, sent, arrived }) => {
    if (isLoyal(from)) {
      const deadline = Math.max(times[sent]!, gst ?? Infinity) + 1;
      return (arrived === null ? times.at(-1)! : times[arrived]!) > deadline ? ['late message'] : [];
    }
    const heard = messages.filter(
      (one) => !isLoyal(one.to) && one.arrived !== null && times[one.arrived]! < times[sent]!,
    );
    const known = heard.flatMap((one) => listSignatures(one.message));
    const isForged = (signature: string) =>
      isLoyal(Number.parseInt(signature.slice(1), 10)) && !known.includes(signature);
    return listSignatures(message).filter(isForged);
  });
}

describe.each(NAMES)('fuzz on %s', (name) => {
  const bugs = Object.keys(MODELS[name].bugs).filter((bug) => !DEEP[name]?.includes(bug));

  test.each(chooseByTier({ ci: bugs.slice(0, 1), release: bugs }))(
    'finds the bug %s in a replayable run without late messages or forged signatures',
    (bug) => {
      const [system, options] = prepare(name, { bug }, { limits: { steps: 400_000 } });
      const found = fuzz(system, options);
      const verdict = found.properties.find((one) => one.verdict === 'violated')!;
      expect(verdict).toBeDefined();
      const { end } = replay(system, verdict.moves!, { faults: verdict.faults! });
      const property = options.properties!.find((one) => one.name === verdict.name)!;
      expect(property.holds(end, { ...system, inputs: verdict.inputs! })).toBe(false);
      expect(findCheating(verdict)).toEqual([]);
      expect(found.warning ?? '').not.toMatch(/discarded|certainty/);
    },
  );

  test('finds no violation in the correct protocol at its minimum size, but finds a violation below that size if the minimum exceeds three nodes', () => {
    const { default: build, properties, timing, countNodes } = MODELS[name];
    const least = countNodes(1);
    const rows = tolerance(
      build,
      { nodes: [least - 1, least], traitors: [1] },
      { properties, timing, malformed: true, limits: { steps: STEPS } },
    );
    expect(rows.map(({ verdict }) => verdict)).toEqual(least > 3 ? ['violated', 'open'] : ['open']);
    for (const { warning = '' } of rows)
      expect(warning).not.toMatch(/discarded|certainty|flood|A real node would|malformed/);
  });
});

test('idle views do not use up the steps', () => {
  const { steps, runs } = fuzz(...prepare('FaB', {}, { limits: { steps: 20_000 } }));
  // A view of four nodes has at most 30 events at loyal nodes, and about as many at each twin.
  expect(steps / runs).toBeLessThan(5 * 3 * 30);
});

test('tolerance, with its defaults, finds the attack that fuzz finds', { tags: ['release'] }, () => {
  const [system, options] = prepare('FaB', { bug: 'fast-quorum' });
  const { properties, timing } = MODELS.FaB;
  const [row] = tolerance(() => system, { nodes: [4], traitors: [1] }, { properties, timing });
  expect(row?.verdict).toBe('violated');
  expect(row?.attack?.moves).toEqual(fuzz(system, options).properties.find(({ run }) => run)?.moves);
});

test('traitors can re-sign their own messages with Ed25519, but cannot forge signatures', () => {
  const search = (bug?: string) =>
    fuzz(
      ...prepare(
        'Dolev-Strong',
        { nodes: 4, signatures: 'ed25519', ...(bug && { bug }) },
        { limits: { steps: bug ? 200_000 : STEPS / 2 } },
      ),
    );
  expect(search('origin-unchecked').stopped).toBe('violated');
  const correct = search();
  expect(correct.stopped).toBe('steps');
  expect(correct.warning ?? '').not.toMatch(/discarded/);
});

test('a correct protocol that embeds signatures in longer strings gets a warning, but no reported violation', () => {
  const found = fuzz(...prepare('signed echo', { nodes: 4, shape: 'joined' }, { limits: { steps: STEPS } }));
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'open']);
  expect(found.warning).toMatch(/signature inside the longer string/);
});

test('marks an attack as doubtful if it reuses a signature from inside a longer string', () => {
  const found = fuzz(
    ...prepare('signed echo', { bug: 'amount-unsigned', shape: 'joined' }, { limits: { steps: 100_000 } }),
  );
  const verdict = found.properties.find(({ run }) => run)!;
  expect(verdict.doubt).toMatch(/only inside a longer string/);
  expect(found.warning).toMatch(/cannot be checked for forgery with certainty/);
});

test('the result does not depend on the number of workers', { tags: ['release'] }, () => {
  const batches = waitForWorkers();
  const more = { failFast: false, seed: 3, limits: { steps: chooseByTier({ ci: 30_000, release: 60_000 }) } };
  const [alone, shared] = [1, 2].map((workers) =>
    fuzz(...prepare('Dolev-Strong', { bug: 'no-round-rule' }, { ...more, workers })),
  );
  expect(shared).toEqual(alone);
  expect(alone?.properties.map(({ verdict }) => verdict)).toContain('violated');
  expect(batches.answered).toBeGreaterThan(0);
});
