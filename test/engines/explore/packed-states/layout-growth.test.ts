/**
 * Warm-up walks discover nearly all local states, messages and timers of a small protocol. In a large one, the search
 * itself discovers more. These tests disable the walks, so that small protocols exercise that path.
 */
// @module-tag isolated
import { expect, onTestFinished, test, vi } from 'vitest';
import { explore } from '../../../../src/engines/explore/explore.js';
import * as walks from '../../../../src/engines/explore/packed-states/event-numbering.js';
import { StateStore } from '../../../../src/engines/explore/packed-states/state-store.js';
import { chooseByTier } from '../../../support/release-tier.js';
import { randomCase } from '../random-protocols.js';

const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 20, release: 40 }));

function expectAsPlainSearch(): void {
  const numbering = vi.spyOn(walks, 'numberEventsByWalks').mockReturnValue();
  onTestFinished(() => numbering.mockRestore());
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties, found } = randomCase(seed);
    const { verdicts, ...counts } = found;
    expect(explore(system, { faults, properties }), `seed ${seed}`).toMatchObject({
      ...counts,
      properties: verdicts.map(({ steps }) => ({ steps })),
    });
  }
  expect(numbering).toHaveBeenCalled();
}

test(
  `enlarging the bit-packed state layout during the search changes no count or verdict on ${CASES} random protocols`,
  expectAsPlainSearch,
);

test('counts and verdicts are unchanged if a WebAssembly memory fills up, even while the bit-packed state layout is enlarged', () => {
  const { settle } = StateStore.prototype;
  let calls = 0;
  const full = vi.spyOn(StateStore.prototype, 'settle').mockImplementation(function (this: StateStore) {
    const { wasm } = this.segments.at(-1)!;
    const isFull = this.tables.overflowed || ++calls % 3 === 0;
    if (isFull) Object.assign(wasm, { loop: { ...wasm.loop, finish: () => 0 } });
    settle.call(this);
  });
  onTestFinished(() => full.mockRestore());
  expectAsPlainSearch();
  expect(calls).toBeGreaterThan(CASES);
});
