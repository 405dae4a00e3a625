/**
 * Random walks before a search find nearly all of a small protocol. In a large one, the search itself meets new local states, messages
 * and timers. Here there are no walks, so small protocols show what happens then.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { explore } from '../../../../src/engines/explore/explore.js';
import { StateStore } from '../../../../src/engines/explore/packed-states/state-store.js';
import * as walks from '../../../../src/engines/explore/packed-states/warm-up-walks.js';
import { randomCase } from '../random-protocols.js';

const CASES = Number(process.env.CASES ?? 40);

function expectAsPlainSearch(): void {
  const scout = vi.spyOn(walks, 'runWarmUpWalks').mockReturnValue();
  onTestFinished(() => scout.mockRestore());
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties, found } = randomCase(seed);
    const { verdicts, ...counts } = found;
    expect(explore(system, { faults, properties }), `seed ${seed}`).toMatchObject({
      ...counts,
      properties: verdicts.map(({ steps }) => ({ steps })),
    });
  }
  expect(scout).toHaveBeenCalled();
}

test(`what is met late changes no count and no verdict of ${CASES} random protocols`, expectAsPlainSearch);

test('nor where a memory is full at that moment, or at any other', () => {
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
