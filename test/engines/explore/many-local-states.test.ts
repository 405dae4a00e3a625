// @module-tag long
import { expect, test } from 'vitest';
import { explore, role, setTimer, system } from '../../../src/index.js';

test('explores a node with 70,000 local states', { tags: ['release'] }, () => {
  const counter = system({
    nodes: 1,
    role: role<{ n: number }, { type: 'Tick' }>({
      start: () => [{ n: 0 }, setTimer('tick', 1)],
      timer: { tick: (me) => (me.n < 70_000 ? [{ n: me.n + 1 }, setTimer('tick', 1)] : me) },
    }),
  });
  expect(explore(counter)).toMatchObject({ states: 70_003, complete: true });
});
