// @module-tag long
import { describe, expect, test } from 'vitest';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { survives } from '../../../src/assignments/shared/impossibility-challenges.js';
import { broadcast, decide, setTimer, toss } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { benOrNode } from '../../../src/protocols/consensus/ben-or.js';
import { promising } from '../../../src/protocols/flawed/catalog.js';
import { general } from '../../../src/protocols/two-generals.js';

describe("survives(), which tests a student's protocol against an impossibility proof,", () => {
  const check = survives as (theorem: unknown, protocol: unknown) => ReturnType<typeof survives>;

  test('reports a stub as not started', () => {
    const stub = role({ start: () => todo() });
    for (const theorem of Object.keys(promising)) expect(check(theorem, stub).verdict).toBe('not started');
  });

  test.each(Object.entries(promising))(
    'returns a violating run of an example protocol for the %s argument',
    (theorem, [first]) => {
      const { verdict, run, names, message } = check(theorem, first!.role);
      expect(verdict).toBe('wrong');
      expect(run?.nodes).toBe(names?.length);
      expect(message).toMatch(/That violates (agreement|validity|termination), as the run below shows\.$/);
    },
  );

  test('rejects twelve Two Generals protocols, each with a counterexample run', () => {
    const plans = [...promising['last-message'].map((one) => one.role), ...[1, 2, 3, 4, 5].map(general)];
    expect(plans).toHaveLength(12);
    for (const plan of plans) {
      const { verdict, run, message } = check('last-message', plan);
      expect(verdict).toBe('wrong');
      expect(run?.nodes).toBe(2);
      expect(message).toMatch(/attacks? (alone|although)|both attack/);
    }
  });

  test('calls the generals A and B, as its diagram does', () => {
    for (const messages of [1, 2]) {
      const { message } = check('last-message', general(messages));
      expect(message).toMatch(
        /General (A attacks alone: general B|B attacks alone: general A) does not attack/,
      );
    }
  });

  test('reports a Two Generals protocol that never attacks as a known mistake', () => {
    expect(check('last-message', role({ start: () => ({}) })).verdict).toBe('known mistake');
  });

  test('reports how many steps a deterministic protocol was kept undecided', () => {
    const found = check('bivalence', benOrNode({ tolerates: 1, otherwise: 'keep' }));
    expect(found).toMatchObject({ verdict: 'wrong', id: 'survives-bivalence' });
    expect(found.message).toMatch(/^Undecided for 24 steps\./);
  });

  test('gives no verdict on a randomized protocol whose run is cut off before it decides', () => {
    const patient = role<object, never, number>({
      start: () => [{}, toss('die', 2)],
      toss: { die: (me) => [me, setTimer('again', 1)] },
      timer: { again: (me) => [me, toss('die', 2)] },
    });
    expect(check('bivalence', patient).verdict).toBe('not checked');
  });

  test('finds a violation that follows an unfinished run', () => {
    const contrary = role<{ bit: number }, never, number>({
      start: ({ input }) => [{ bit: input }, toss('die', 2)],
      toss: { die: (me) => [me, me.bit === 0 ? setTimer('again', 1) : decide(0)] },
      timer: { again: (me) => [me, toss('die', 2)] },
    });
    expect(check('bivalence', contrary).message).toMatch(/inputs are 1, 1, 1.*violates validity/);
  });

  test('rejects a randomized protocol that disagrees only if a message is very slow', () => {
    const impatient = role<{ lowest: number }, { type: 'Vote'; bit: number }, number>({
      start: ({ input }) => [{ lowest: input }, broadcast({ type: 'Vote', bit: input }), toss('die', 2)],
      on: { Vote: ({ lowest }, { bit }) => ({ lowest: Math.min(lowest, bit) }) },
      toss: { die: (me, face) => [me, setTimer('deadline', 100 + face)] },
      timer: { deadline: (me) => [me, decide(me.lowest)] },
    });
    expect(check('bivalence', impatient)).toMatchObject({
      verdict: 'wrong',
      message: expect.stringContaining('violates agreement'),
    });
  });

  test('accepts a randomized protocol, because FLP assumes determinism', () => {
    const found = check('bivalence', benOrNode({ tolerates: 1 }));
    expect(found.verdict).toBe('right');
    expect(found.message).toContain('The theorem assumes: deterministic.');
    expect(found.message).toMatch(/not established that the protocol is correct.* 160 random runs/);
  });

  test.each([
    [
      'gossip',
      role({ start: () => ({}) }),
      /must be one of last-message, bivalence, covering, but is 'gossip'/,
    ],
    ['covering', 3, /^Your protocol must be a role, such as role\(\{ start, on \}\), but is 3\.$/],
    ['covering', {}, /no `start` handler/],
    ['covering', () => 3, /^The role of node 0 must be a role, .*is 3\.\nA complete example:/],
  ])('reports malformed arguments: theorem %s, protocol %s', (theorem, protocol, message) => {
    const found = check(theorem, protocol);
    expect(found.verdict).toBe('wrong shape');
    expect(found.message).toMatch(message);
  });
});
