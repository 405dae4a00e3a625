/** What the chapters on Paxos say about rival designs that they do not run. The notebook's own design is each control. */
import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  type Context,
  compare,
  decisionsIn,
  machine,
  majority,
  range,
  run,
  type System,
  sample,
  system,
  uniform,
} from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

type Proposal = { round: number; value: string };
type Message = { type: string; round: number; value?: string };

/** Makes a notebook's function return the handlers of its role, so that a rival can replace just one of them. */
const AS_HANDLERS = { machine: (handlers: unknown) => handlers };

describe('notebook 05: acceptors that repeat their only vote', async () => {
  const { eagerLeader } = await evaluateCells('05', ['eagerLeader'], AS_HANDLERS);

  const repeating = machine<{ accepted: Proposal | null }, Message & Proposal>({
    state: () => ({ accepted: null }),
    on: {
      Begin(me, { round, value }, from, node) {
        me.accepted ??= { round, value };
        node.send(from, { type: 'Accept', ...me.accepted });
      },
    },
  });
  const countByValue = (acceptorIds: number[], quorum: number) =>
    machine<{ votes: string[] }, Message & Proposal, string>({
      start: eagerLeader(acceptorIds, quorum).start,
      state: () => ({ votes: [] }),
      on: {
        Accept(me, { value }, _, node) {
          me.votes.push(value);
          if (me.votes.filter((vote) => vote === value).length === quorum) node.decide(value);
        },
      },
    });

  test.each([3, ...addForRelease(4, 5)])(
    '%i of them close most of the gap to Paxos at low loss, and beat it at high loss',
    async (ACCEPTORS) => {
      const wanted = ['attempts', 'takeTurns', 'acceptorIds', 'quorum'];
      const { attempts, takeTurns, acceptorIds, quorum } = await evaluateCells('05', wanted, { ACCEPTORS });
      const rival = takeTurns(countByValue(acceptorIds, quorum), repeating);
      const measure = (loss: number) =>
        [attempts.majority, rival, attempts.Paxos].map((protocol) => {
          const [row] = compare(protocol, { loss }, { trials: 1_000, seed: 1 });
          expect(row!.unsafe.count).toBe(0);
          return row!.success;
        });

      const [silent, repeated, paxos] = measure(0.1);
      expect(silent!.high).toBeLessThan(paxos!.low);
      expect(repeated!.rate).toBeGreaterThan((silent!.rate + paxos!.rate) / 2);
      const [, repeatedAtHighLoss, paxosAtHighLoss] = measure(0.4);
      expect(repeatedAtHighLoss!.low).toBeGreaterThan(paxosAtHighLoss!.high);
    },
  );

  test('a split vote still blocks them, but not Paxos', async () => {
    const wanted = ['cluster', 'askingLeader', 'pickHighest', 'careful', 'testProgress'];
    const { cluster, askingLeader, pickHighest, careful, testProgress } = await evaluateCells('05', wanted);
    // With C down, a quorum is both of the other acceptors.
    const judge = (makeLeader: (ids: number[]) => AnyRole, acceptor: AnyRole) =>
      testProgress(cluster({ leaders: 2, acceptors: 2, makeLeader, acceptor })).verdict;
    expect(judge((ids) => countByValue(ids, 2), repeating)).toBe('violated');
    expect(judge((ids) => askingLeader(ids, pickHighest), careful)).toBe('holds');
  });
});

describe('notebook 06: resending within the round', async () => {
  type Resender = { round: number; lasts: number[]; highest: Proposal | null; attempts: number };
  const { leader } = await evaluateCells('06', ['leader'], AS_HANDLERS);

  function createResender(maxAttempts: number) {
    const handlers = leader(maxAttempts);
    function resend(me: Resender, node: Context<Message, string>) {
      const { round, lasts, highest } = me;
      const begin = { type: 'Begin', round, value: highest?.value ?? node.input };
      node.toEveryone(majority(lasts.length, node.nodes) ? begin : { type: 'Collect', round });
      me.attempts += 1;
      if (me.attempts < maxAttempts) node.setTimer('retry', 5);
    }
    const state = () => ({ ...handlers.state(), attempts: 1 });
    return machine<Resender, Message, string>({ ...handlers, state, timer: { retry: resend } });
  }

  // The acceptor of notebook 07 answers a repeated Collect.
  const { acceptor, paxosRules } = await evaluateCells('07', ['acceptor', 'paxosRules']);
  const buildCluster = async (overrides: object) =>
    (await evaluateCells('06', ['cluster'], overrides)).cluster;
  const newRounds = await buildCluster({});
  const resending = await buildCluster({ leader: createResender, acceptor: () => acceptor(paxosRules) });
  const measure = (paxos: System<'success'>) => sample(paxos, { trials: 400, seed: 1 }).success;

  test.each([
    { nodes: 5, loss: 0.4, rounds: 5 },
    { nodes: 4, loss: 0.3, rounds: 3 },
    ...addForRelease({ nodes: 3, loss: 0.5, rounds: 5 }, { nodes: 9, loss: 0.3, rounds: 2 }),
  ])('it decides more often than $rounds new rounds, among $nodes nodes at a loss of $loss', (setup) => {
    expect(measure(resending(setup)).low).toBeGreaterThan(measure(newRounds(setup)).high);
  });

  test('it lets more nodes help at a loss rate at which they harm new rounds', () => {
    const measureSizes = (cluster: typeof newRounds) =>
      [3, 9].map(
        (nodes) =>
          sample(cluster({ nodes, loss: 0.4, rounds: 5 }) as System<'success'>, { trials: 1_000, seed: 1 })
            .success,
      );
    const [three, nine] = measureSizes(newRounds);
    expect(nine!.high).toBeLessThan(three!.low);
    const [threeResending, nineResending] = measureSizes(resending);
    expect(nineResending!.low).toBeGreaterThan(threeResending!.high);
  });

  test.each([3, 4, 5])(
    'it never overcomes the promises of %i nodes to a crashed rival, as a higher round does',
    (nodes) => {
      const inputs = ['tea', 'coffee', ...Array(nodes - 2).fill(null)];
      const decide = (cluster: typeof newRounds, crashAt: number) => {
        const faults = { crash: [{ node: 1, at: crashAt }] };
        return decisionsIn(run(system({ ...cluster({ nodes, inputs, rounds: 50 }), faults })).end);
      };
      const [beforeCollect, afterCollect] = [0, 0.5];
      expect(decide(resending, beforeCollect)).toEqual(['tea']);
      expect(decide(resending, afterCollect)).toEqual([]);
      expect(decide(newRounds, afterCollect)).toEqual(['tea']);
    },
  );
});

describe('notebook 07b: leaders that give way', async () => {
  const { leader } = await evaluateCells('07b', ['leader'], AS_HANDLERS);

  function createYieldingLeader(startAt: unknown, timeout: () => number) {
    const handlers = leader(startAt, timeout);
    function Collect(me: { newest: number }, message: Message, _: number, node: Context<Message>) {
      if (message.round > me.newest) node.setTimer('lead', timeout());
      handlers.on.Collect(me, message);
    }
    return machine({ ...handlers, on: { ...handlers.on, Collect } });
  }

  const { cluster, fixed, random } = await evaluateCells('07b', ['cluster', 'fixed', 'random']);
  const yielding = await evaluateCells('07b', ['cluster'], { leader: createYieldingLeader });

  test.each([7, ...addForRelease(4, 10)])(
    'a fixed timeout leaves no run of %i leaders undecided, whereas fixed and random ones do without giving way',
    (leaders) => {
      const starts = range(1, leaders, 1).map(() => uniform(0, 5));
      const countUndecided = (paxos: System<'undecided'>) =>
        sample(paxos, { trials: 60, seed: 1, until: 10 }).undecided.count;
      expect(countUndecided(yielding.cluster(starts, fixed))).toBe(0);
      for (const timeout of [fixed, random])
        expect(countUndecided(cluster(starts, timeout))).toBeGreaterThan(5);
    },
  );
});
