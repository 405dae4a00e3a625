// @module-tag long
import type { Roles } from '../../../src/adversaries/refutation.js';
import { chain } from '../../../src/assignments/asynchronous-consensus/flood-set-crash-chain.js';
import { learning } from '../../../src/assignments/retired/adaptive-failure-detector.js';
import { wronglySuspected } from '../../../src/assignments/retired/false-suspicion-probability.js';
import { survives } from '../../../src/assignments/shared/impossibility-challenges.js';
import { broadcast, cancelTimer, decide, setTimer, toss } from '../../../src/model/actions.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { benOrNode } from '../../../src/protocols/consensus/ben-or.js';
import type { Bit } from '../../../src/protocols/consensus/naive-protocols.js';
import { promising } from '../../../src/protocols/flawed/catalog.js';
import { type Answers, tryAnswers } from '../shared/try-answers.js';

const { E, exp, min } = Math;

const suspicion: Answers<(timeout: number, loss: number) => number> = {
  check: wronglySuspected,
  right: [
    (timeout, loss) => loss + (1 - loss) * exp(-timeout),
    (timeout, loss) => 1 - (1 - loss) * (1 - exp(-timeout)),
    (timeout, loss) => loss + exp(-timeout) - loss * exp(-timeout),
    (timeout, loss) => exp(-timeout) + loss * (1 - E ** -timeout),
    (timeout, loss) => {
      const inTime = 1 - 1 / exp(timeout);
      return 1 - inTime + loss * inTime;
    },
  ],
  wrong: [
    (timeout) => exp(-timeout),
    (_, loss) => loss,
    (timeout, loss) => loss + exp(-timeout),
    (timeout, loss) => min(1, loss + exp(-timeout)),
    (timeout, loss) => loss * exp(-timeout),
    (timeout, loss) => (1 - loss) * exp(-timeout),
    (timeout, loss) => (1 - loss) * (1 - exp(-timeout)),
    (timeout, loss) => loss + (1 - loss) * (1 - exp(-timeout)),
    (timeout, loss) => loss + (1 - loss) * exp(timeout),
    (timeout, loss) => 100 * (loss + (1 - loss) * exp(-timeout)),
    (timeout, loss) => (timeout > 1 ? loss : 1),
    () => 0.5,
  ],
};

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

interface Learner {
  readonly suspects: boolean;
  readonly timeout: number;
}
type Heard = (me: Learner) => unknown;

const suspect: Heard = (me) => ({ ...me, suspects: true });
const trust = (timeout: number) => [{ suspects: false, timeout }, setTimer('silence', timeout)];

const detector = (Heartbeat: Heard, silence = suspect, timeout = 1): AnyRole =>
  role({
    start: () => [{ suspects: false, timeout }, setTimer('silence', timeout)],
    timer: { silence: silence as never },
    on: { Heartbeat: Heartbeat as never },
  });

const detectors: Answers<AnyRole> = {
  check: learning,
  right: [
    detector(({ suspects, timeout }) => trust(suspects ? timeout + 1 : timeout)),
    detector(({ suspects, timeout }) => trust(timeout * (suspects ? 2 : 1))),
    detector(({ suspects, timeout }) => trust(timeout + Number(suspects))),
    // Increases the timeout whenever it expires, after a false suspicion or a crash.
    detector(
      ({ timeout }) => trust(timeout),
      ({ timeout }) => ({ suspects: true, timeout: timeout + 2 }),
    ),
    detector((me) => (me.suspects ? trust(min(20, 1.5 * me.timeout + 1)) : trust(me.timeout))),
  ],
  wrong: [
    // These increase the timeout on heartbeats even without a false suspicion.
    detector(({ timeout }) => trust(timeout + 1)),
    detector(({ suspects, timeout }) => trust(timeout + (suspects ? 1 : 0.1))),
    detector(({ timeout }) => trust(1.1 * timeout)),
    detector(({ suspects, timeout }) => trust(suspects || timeout > 4 ? timeout + 1 : timeout)),
    // These never adapt, adapt only once, or undo the adaptation.
    detector(({ timeout }) => trust(timeout)),
    detector(() => trust(2)),
    detector(({ suspects, timeout }) => trust(suspects ? timeout + 1 : timeout - 1)),
    detector(({ suspects }) => trust(suspects ? 1000 : 1000)),
    detector(({ timeout }) => trust(timeout), suspect, 10),
    detector((me) => [{ ...me, suspects: false }, cancelTimer('silence')]),
    detector((me) => [{ ...me, timeout: me.timeout + 1 }, setTimer('silence', me.timeout)]),
    detector(
      ({ timeout }) => trust(timeout + 1),
      (me) => me,
    ),
  ],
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
  '8.1 (probability of a false suspicion)': suspicion as Answers<never>,
  '8.2 (crash chain in FloodSet)': crashes as Answers<never>,
  '8.3 (adaptive failure detector)': detectors as Answers<never>,
  '8.5 (circumventing FLP)': survivors as Answers<never>,
});
