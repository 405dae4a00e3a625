import { describe, expect, test } from 'vitest';
import { type Feedback, todo } from '../../../src/assignments/shared/feedback.js';
import { plan } from '../../../src/assignments/two-generals/design-an-attack-plan.js';
import { cancelTimer, decide, send, setTimer, toss } from '../../../src/model/actions.js';
import { uniform } from '../../../src/model/network.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { acknowledgingGeneral, general, resendingGeneral } from '../../../src/protocols/two-generals.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

const lossesIn = ({ run }: Feedback): number => run?.messages.filter(({ lost }) => lost).length ?? -1;

describe('the exercise to design an attack plan', () => {
  const check = (A: unknown, B: unknown) => plan({ A, B } as never);
  const createRole = (start: Any, handlers: object = {}, more: object = {}): AnyRole =>
    role<Any, Any>({ start, on: handlers, ...more });
  const go = { type: 'Go' };
  const attack = (me: Any) => [me, decide('attack')];
  const receiver = createRole(() => ({}), { Go: attack });
  const createSender = (copies: number, ...more: Any[]) =>
    createRole(() => [{}, ...Array.from({ length: copies }, () => send(1, go)), ...more]);

  test('names the general who attacks alone although nothing is lost', () => {
    expect(check(createSender(3), receiver).message).toMatch(/General B attacks alone\.$/);
  });

  test('does not judge a plan with a random timer by one draw of its delay', () => {
    const hasty = createRole(
      () => [{}, setTimer('giveUp', uniform(0, 10))],
      { Go: (me: Any) => (me.hasGivenUp ? me : attack(me)) },
      { timer: { giveUp: () => ({ hasGivenUp: true }) } },
    );
    expect(check(createSender(3, decide('attack')), hasty).verdict).toBe('not checked');
  });

  test.each([
    [
      'a countdown',
      {
        tick: ({ left }: Any) => (left === 0 ? { left } : [{ left: left - 1 }, setTimer('tick', 1)]),
        stop: (me: Any) => me,
      },
    ],
    [
      'another timer',
      { tick: (me: Any) => [me, setTimer('tick', 1)], stop: (me: Any) => [me, cancelTimer('tick')] },
    ],
  ])('does not call a long run endless if %s may end it', (_, timer) => {
    const slow = createRole(
      () => [{ left: 2000 }, setTimer('tick', 1), setTimer('stop', 3000)],
      { Go: attack },
      { timer },
    );
    expect(check(createSender(3, decide('attack')), slow).verdict).toBe('not checked');
  });

  test('reports a plan with a stub in any handler as not started', () => {
    const stub = { A: createRole(() => todo()), B: createRole(() => ({})) };
    expect(plan(stub)).toMatchObject({ verdict: 'not started', points: 0, of: 5, id: 'plan' });
    expect(
      check(
        createSender(3, decide('attack')),
        createRole(() => ({}), { Go: () => todo() }),
      ).verdict,
    ).toBe('not started');
  });

  test.each<[string, unknown, RegExp]>([
    [
      'undefined',
      undefined,
      /A plan has the form \{ A: machine\(…\), B: machine\(…\) \}, but general A is not a role/,
    ],
    ['null', null, /general A is not a role/],
    ['a function', () => {}, /general A is not a role/],
    ['a missing general B', { A: receiver }, /general B is not a role/],
    ['a role without a start', { A: { on: {} }, B: receiver }, /general A is not a role/],
    ['a role with a misspelt option', { A: receiver, B: { ...receiver, timers: {} } }, /no option 'timers'/],
    [
      'a coin toss',
      { A: createRole(() => [{}, toss('coin', 2)], {}, { toss: { coin: attack } }), B: receiver },
      /may not toss a coin/,
    ],
    ['an async function', { A: createRole(async () => ({})), B: receiver }, /must not be async/],
    ['a state that is a Map', { A: createRole(() => new Map()), B: receiver }, /Map/],
    [
      'a mutated state',
      {
        A: createSender(3, decide('attack')),
        B: createRole(() => ({ n: 0 }), { Go: (me: Any) => [Object.assign(me, { n: 1 }), decide('attack')] }),
      },
      /changed state.n/,
    ],
    [
      'a handler that throws only after a loss',
      {
        A: createRole(
          () => [{ heard: false }, send(1, go), setTimer('wait', 5)],
          { Go: (me: Any) => [{ ...me, heard: true }, decide('attack')] },
          {
            timer: {
              wait: (me: Any) => {
                if (!me.heard) throw new Error('lost!');
                return me;
              },
            },
          },
        ),
        B: createRole(() => ({}), { Go: (me: Any) => [me, send(0, go), decide('attack')] }),
      },
      /timer wait: threw Error: lost!/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = plan(answer as never);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  describe('with a known mistake', () => {
    const quiet = createRole(() => ({}));
    const eager = createRole(() => [{}, decide('attack')]);
    const timed = createRole(() => [{}, setTimer('dawn', 10)], {}, { timer: { dawn: attack } });

    test.each<[string, unknown, unknown, RegExp]>([
      ['nobody ever attacks', quiet, quiet, /Neither general attacks/],
      ['only B attacks', createSender(6), receiver, /do not both attack/],
      ['only A attacks', eager, receiver, /do not both attack/],
      [
        'the decision is capitalized',
        createSender(6, decide('Attack')),
        receiver,
        /General A decides 'Attack'\. To attack, it must decide 'attack'/,
      ],
      ['both attack at the start', eager, eager, /B attacks before it has a message from A/],
      ['both attack on a timer', timed, timed, /does not know it yet/],
      [
        'B attacks on a timer, with or without a message',
        createSender(6, decide('attack')),
        createRole(() => [{}, setTimer('dawn', 10)], {}, { timer: { dawn: attack } }),
        /B attacks before it has a message from A/,
      ],
      [
        'B attacks on a timer unless a message arrives first',
        createSender(3, decide('attack')),
        createRole(
          () => [{}, setTimer('dawn', 10)],
          { Go: (me: Any) => [me, cancelTimer('dawn'), decide('attack')] },
          {
            timer: { dawn: attack },
          },
        ),
        /B attacks before it has a message from A/,
      ],
      [
        'B sends the message to itself',
        eager,
        createRole(() => [{}, send(1, go)], { Go: attack }),
        /B attacks before it has a message from A/,
      ],
      [
        'B initiates the attack',
        createRole(() => ({}), { Go: attack }),
        createRole(() => [{}, ...Array.from({ length: 6 }, () => send(0, go)), decide('attack')]),
        /B attacks before it has a message from A/,
      ],
      [
        'A changes its decision after a timeout',
        createRole(
          () => [{}, ...Array.from({ length: 3 }, () => send(1, go)), decide('attack'), setTimer('wait', 5)],
          {
            Go: (me: Any) => [me, cancelTimer('wait')],
          },
          { timer: { wait: (me: Any) => [me, decide('retreat')] } },
        ),
        receiver,
        /General A decides twice: 'attack', then 'retreat'/,
      ],
      [
        'the generals exchange a chain of six messages and acknowledgements',
        general(6),
        general(6),
        /26\.21% .* One lost message is enough/,
      ],
      [
        'A sends a single message',
        createSender(1, decide('attack')),
        receiver,
        /80\.00% .* One lost message is enough/,
      ],
    ])('explains the mistake and shows a run when %s', (_, A, B, message) => {
      const found = check(A, B);
      expect(found.message).toMatch(message);
      expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
      expect(found.run).toBeTruthy();
    });

    test('says that the losses cause a lone attack if they do, and does not claim that a copy is missing', () => {
      expect(check(createSender(2, decide('attack')), receiver).message).toMatch(
        /Here 2 lost messages make General A attack alone\.$/,
      );
      const waitsForAll = createRole(() => ({ copies: 0 }), {
        Go: ({ copies }: Any) => (copies === 2 ? attack({ copies: 3 }) : { copies: copies + 1 }),
      });
      expect(check(createSender(3, decide('attack')), waitsForAll).message).toMatch(
        /One lost message is enough to make General A attack alone\.$/,
      );
    });

    test.each([2, 3])(
      'shows a lost acknowledgement if %i tries with acknowledgements fail too often',
      (tries) => {
        const found = check(resendingGeneral(tries, 3), acknowledgingGeneral);
        expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
        expect(found.message).toContain(`Here ${tries} lost messages make General B attack alone.`);
        expect(found.run?.messages).toContainEqual(expect.objectContaining({ from: 1, lost: true }));
      },
    );

    test('diagnoses a variable that both generals share', () => {
      let heard = false;
      const A = createRole(
        () => {
          heard = false;
          return [{}, ...Array.from({ length: 6 }, () => send(1, go)), setTimer('wait', 5)];
        },
        {},
        { timer: { wait: (me: Any) => (heard ? [me, decide('attack')] : me) } },
      );
      const B = createRole(() => ({}), {
        Go: (me: Any) => {
          heard = true;
          return [me, decide('attack')];
        },
      });
      const found = check(A, B);
      expect(found.verdict).toBe('known mistake');
      expect(found.message).toMatch(/General A acts differently .* information that no message carried/);
    });
  });

  describe('with a wrong plan', () => {
    test('rejects three attempts with acknowledgements, whose success probability is only 1 − 0.36³ = 95.33%', () => {
      const found = check(resendingGeneral(3, 3), acknowledgingGeneral);
      expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
      expect(found.message).toContain('95.33%');
      expect(lossesIn(found)).toBe(3);
      expect(found.run?.outcomes.both).toBe(false);
    });

    test('rejects sending two copies, whose success probability is only 1 − 0.2² = 96%', () => {
      const found = check(createSender(2, decide('attack')), receiver);
      expect(found).toMatchObject({ verdict: 'wrong' });
      expect(found.message).toContain('96.00%');
      expect(lossesIn(found)).toBe(2);
    });

    test('rejects a plan that sends seven messages, because the limit is six', () => {
      const found = check(createSender(7, decide('attack')), receiver);
      expect(found.message).toMatch(/may use 6 messages in any run, but one run uses 7\./);
      expect(found.run?.messages).toHaveLength(7);
    });

    test('rejects a plan that exceeds six messages only after losses', () => {
      const A = createRole(
        () => [{ n: 6 }, ...Array.from({ length: 5 }, () => send(1, go)), setTimer('more', 5)],
        {
          Heard: (me: Any) => [me, cancelTimer('more'), decide('attack')],
        },
        { timer: { more: (me: Any) => [me, send(1, go), send(1, go), decide('attack')] } },
      );
      const B = createRole(() => ({ n: 0 }), {
        Go: (me: Any) => [
          { n: me.n + 1 },
          ...(me.n === 0 ? [send(0, { type: 'Heard' })] : []),
          decide('attack'),
        ],
      });
      const found = check(A, B);
      expect(found.verdict).toBe('wrong');
      expect(found.run?.messages.length).toBeGreaterThan(6);
      expect(lossesIn(found)).toBeGreaterThan(0);
    });

    test('rejects an endless exchange of messages', () => {
      const echo = createRole(({ id }: Any) => [{}, ...(id === 0 ? [send(1, go)] : []), decide('attack')], {
        Go: (me: Any, _: Any, from: number) => [me, send(from, go)],
      });
      const found = check(
        echo,
        createRole(() => ({}), {
          Go: (me: Any, _: Any, from: number) => [me, send(from, go), decide('attack')],
        }),
      );
      expect(found.verdict).toBe('wrong');
      expect(found.message).toMatch(/may use 6 messages in any run, but one run uses \d+ or more/);
      expect(found.run).toBeUndefined();
    });

    test('rejects a timer that fires forever', () => {
      const tick = (me: Any) => [me, setTimer('tick', 1)];
      const A = createRole(
        () => [{}, send(1, go), decide('attack'), setTimer('tick', 1)],
        {},
        { timer: { tick } },
      );
      expect(check(A, receiver)).toMatchObject({ verdict: 'wrong', points: 0 });
      expect(check(A, receiver).message).toMatch(/run that does not end/);
    });
  });

  describe('with a correct plan', () => {
    const repeatingSender = createRole(
      () => [{ n: 1 }, send(1, go), decide('attack'), setTimer('again', 2)],
      {},
      {
        timer: {
          again: (me: Any) => (me.n < 6 ? [{ n: me.n + 1 }, send(1, go), setTimer('again', 2)] : me),
        },
      },
    );
    const acknowledged = createRole(
      () => [{ n: 3 }, send(1, go), send(1, go), send(1, go), decide('attack'), setTimer('again', 3)],
      { Heard: (me: Any) => [me, cancelTimer('again')] },
      { timer: { again: (me: Any) => [me, send(1, go), send(1, go)] } },
    );
    const answersOnce = createRole(() => ({ n: 0 }), {
      Go: (me: Any, _: Any, from: number) => [
        { n: me.n + 1 },
        ...(me.n === 0 ? [send(from, { type: 'Heard' })] : []),
        decide('attack'),
      ],
    });
    const delayedSender = createRole(
      () => [{}, setTimer('tell', 1)],
      {},
      {
        timer: { tell: (me: Any) => [me, send(1, go), send(1, go), send(1, go), decide('attack')] },
      },
    );
    test.each<[string, unknown, unknown, number, string]>([
      ['A sends three copies', createSender(3, decide('attack')), receiver, 3, '99.20'],
      ['A sends six copies', createSender(6, decide('attack')), receiver, 6, '99.99'],
      ['A sends six copies one at a time', repeatingSender, receiver, 6, '99.99'],
      ['A sends three copies, and two more unless acknowledged', acknowledged, answersOnce, 5, '99.97'],
      ['A waits before it sends', delayedSender, receiver, 3, '99.20'],
      [
        'B attacks on a timer that a message starts',
        createSender(3, decide('attack')),
        createRole(
          () => ({ heard: false }),
          { Go: () => [{ heard: true }, setTimer('dawn', 10)] },
          { timer: { dawn: attack } },
        ),
        3,
        '99.20',
      ],
    ])('awards full points and shows one general attacking alone when %s', (_, A, B, losses, share) => {
      const found = check(A, B);
      expect(found.message).toContain(`${share}%`);
      expect(found).toMatchObject({ verdict: 'right', points: 5 });
      expect(found.message).toContain(`${losses} lost messages one general attacks alone`);
      expect(lossesIn(found)).toBe(losses);
      expect(found.run?.outcomes.alone).toBe(true);
    });
  });
});
