/**
 * Random walks before a search find nearly all of a small protocol. In a large one, the search itself meets new local states, messages
 * and timers. Here there are no walks, so small protocols show what happens then.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import * as walks from '../../../src/engines/explore/scout.js';
import { randomCase } from './random-protocols.js';

const CASES = Number(process.env.CASES ?? 40);

test(`what is met late changes no count and no verdict of ${CASES} random protocols`, () => {
  const scout = vi.spyOn(walks, 'scout').mockReturnValue();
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
});
