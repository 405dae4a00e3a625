// @module-tag long
import type { Roles } from '../../../src/adversaries/refutation.js';
import { chain } from '../../../src/assignments/asynchronous-consensus/flood-set-crash-chain.js';
import { survives } from '../../../src/assignments/shared/impossibility-challenges.js';
import { broadcast, decide, toss } from '../../../src/model/actions.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { benOrNode } from '../../../src/protocols/consensus/ben-or.js';
import type { Bit } from '../../../src/protocols/consensus/naive-protocols.js';
import { promising } from '../../../src/protocols/flawed/catalog.js';
import { type Answers, tryAnswers } from '../shared/try-answers.js';

const crashes: Answers<() => readonly number[]> = {
  check: chain,
  right: [
    () => [1, 5],
    () => Array.of(1, 5),
    () => [1, 3 + 2],
    () => [6, 2].map((left) => 7 - left).map((after, i) => (i === 0 ? after : 5)),
    () => {
      const first = 1;
      const second = 2;
      return [first, 3 + second];
    },
  ],
  wrong: [
    [3, 3],
    [0, 0],
    [0, 5],
    [1, 0],
    [1, 1],
    [1, 3],
    [1, 4],
    [1, 6],
    [2, 5],
    [3, 5],
    [5, 1],
    [6, 6],
  ].map((stops) => () => stops),
};

const ending = (start: (bit: Bit) => readonly unknown[]): AnyRole =>
  role<object, never, Bit>({ start: ({ input }) => [{}, ...start(input)] as never });

const survivors: Answers<Roles> = {
  check: (protocol: Roles) => survives('bivalence', protocol),
  right: [
    benOrNode({ tolerates: 1 }),
    () => benOrNode({ tolerates: 1 }),
    { ...benOrNode({ tolerates: 1 }) },
    benOrNode({ tolerates: 1, otherwise: 'toss' }),
    benOrNode({ tolerates: 1, rounds: 1000 }),
  ],
  wrong: [
    ...promising.bivalence.map(({ role }) => role),
    ending((bit) => [decide(bit)]),
    ending(() => [decide(0)]),
    // A coin toss does not give agreement, with or without a vote.
    role({ start: () => [{}, toss('coin', 2)], toss: { coin: (me, face) => [me, decide(face)] } }),
    role<object, { type: 'Vote' }>({
      start: () => [{}, broadcast({ type: 'Vote' })],
      on: { Vote: (me) => [me, toss('coin', 2)] },
      toss: { coin: (me, face) => [me, decide(face)] },
    }),
  ],
};

tryAnswers({
  '8.2 (crash chain in FloodSet)': crashes as Answers<never>,
  '8.5 (circumventing FLP)': survivors as Answers<never>,
});
