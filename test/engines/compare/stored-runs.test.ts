// @module-tag long
import { expect, test } from 'vitest';
import { Pacer } from '../../../src/engines/fuzz/pacer.js';
import { Arena } from '../../../src/engines/fuzz/timed/arena.js';
import { hasBuiltInPredicate } from '../../../src/engines/properties/properties.js';
import { Random } from '../../../src/engines/random/random.js';
import { createProblem } from '../../../src/engines/trials/attack-trials.js';
import { setUp } from '../../../src/engines/trials/set-up.js';
import { resolveSettings } from '../../../src/engines/trials/settings.js';
import { CachedTrials } from '../../../src/engines/worst-case/scripts/cached-trials.js';
import { collectWords } from '../../../src/engines/worst-case/scripts/collect-words.js';
import { Lockstep } from '../../../src/engines/worst-case/scripts/lockstep.js';
import { StoredRuns } from '../../../src/engines/worst-case/scripts/stored-runs.js';
import { WholeRuns } from '../../../src/engines/worst-case/scripts/whole-runs.js';
import { type End, inRounds, machine, type System, system } from '../../../src/index.js';
import { drain } from '../../../src/util/algorithms/drain-generator.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { SEED } from '../../support/seed.js';
import { wordyKing } from './protocols.js';

const TRIALS = 16;

const buildRounds = (choose: (heard: (number | null)[]) => number) =>
  system({
    nodes: 5,
    role: inRounds({
      rounds: 3,
      values: [0, 1],
      state: ({ input }) => ({ bit: input }),
      send: (me) => me.bit,
      receive(me, heard, round, node) {
        me.bit = choose(heard);
        if (round === 3) node.decide(me.bit);
      },
    }),
  });

/** It counts the votes a round later, so a traitor can still replace its own. */
const lateCounter = machine<
  { votes: Record<number, number> },
  { type: 'Vote' | 'Done'; bit: number },
  number
>({
  state: () => ({ votes: {} }),
  start(_, node) {
    node.toEveryone({ type: 'Vote', bit: node.input });
    node.setTimer('wait', 2);
  },
  on: {
    Vote(me, { bit }, from) {
      me.votes[from] = bit;
    },
    Done() {},
  },
  timer: {
    wait(_, node) {
      node.broadcast({ type: 'Done', bit: 0 });
      node.setTimer('count', 2);
    },
    count: (me, node) => node.decide(Number(Object.values(me.votes).filter((bit) => bit === 1).length > 2)),
  },
});

type Ballots = { votes: [Record<number, number>, Record<number, number>] };
const countOnes = (votes: Record<number, number>) => Object.values(votes).filter((bit) => bit === 1).length;

/** Votes twice. Only the node `historian` looks at the first votes again. */
const buildTwoBallots = (historian?: number) =>
  system({
    nodes: 5,
    inputs: [0, 1, 0, 1, 0],
    role: machine<Ballots, { type: 'First' | 'Second'; bit: number }, number>({
      state: () => ({ votes: [{}, {}] }),
      start(_, node) {
        node.toEveryone({ type: 'First', bit: node.input });
        node.setTimer('vote', 2);
      },
      on: {
        First(me, { bit }, from) {
          me.votes[0][from] = bit;
        },
        Second(me, { bit }, from) {
          me.votes[1][from] = bit;
        },
      },
      timer: {
        vote(me, node) {
          node.toEveryone({ type: 'Second', bit: Number(countOnes(me.votes[0]) > 2) });
          node.setTimer('decide', 2);
        },
        decide: (me, node) =>
          node.decide(Number(countOnes(node.id === historian ? me.votes[0] : me.votes[1]) > 2)),
      },
    }),
  });

/** The decisions do not settle it, and it reads the states through copies of the nodes. */
const hasHeardMost = ({ nodes }: End) =>
  nodes
    .map((node) => ({ ...node }))
    .every(
      ({ byzantine, state }) => byzantine || Object.keys((state as { votes: object }).votes).length >= 3,
    );

test.each<[string, System]>([
  ['count votes', buildRounds((heard) => Number(heard.filter((bit) => bit === 1).length > 2))],
  ['prefer the first sender', buildRounds((heard) => heard.find((bit) => bit !== null) ?? 0)],
  ['keep votes by their senders', system({ nodes: 5, role: lateCounter, inputs: [0, 1, 0, 1, 0] })],
  [
    'are judged by their states',
    system({ nodes: 5, role: lateCounter, inputs: [0, 1, 0, 1, 0], outcomes: { success: hasHeardMost } }),
  ],
  ['keep a log', wordyKing({ nodes: 5 })],
  ['never read their first votes again', buildTwoBallots()],
  ['ignore their first votes, except for one', buildTwoBallots(3)],
])('for nodes that %s, replayed trials end as whole runs do', (_, built) => {
  const meet = requireCases('kept', 'refused', 'success', 'failure');
  const [lossless, lossy] = [0, 0.2].map((loss) =>
    setUp({ ...built, network: { ...built.network, loss } }, resolveSettings({}), {
      hasTraitors: true,
      variesInputs: true,
    }),
  ) as [ReturnType<typeof setUp>, ReturnType<typeof setUp>];
  const random = new Random(SEED, 0);
  const cached = new CachedTrials(new Arena(createProblem(lossless, 1), new Pacer()));
  const problem = { lossless, traitors: 1, mayLie: true, attacks: [], warn() {} };
  const { writer, recordAttacks } = collectWords(problem, cached, random);
  const { vocabulary } = writer;
  writer.mayLie = true;
  const planned = drain(recordAttacks(10));
  const showsStates = !lossless.criterion.properties.every(hasBuiltInPredicate);
  const options = { until: Infinity, hasOddLies: true, showsStates };
  const model = new Lockstep(cached.arena, vocabulary, options, random);
  const [replayed, fresh] = [new StoredRuns(model, 1), new StoredRuns(model, 1)];
  const { roundStarts } = vocabulary;
  const whole = new WholeRuns({
    getCache: () => cached,
    knownSteps: undefined,
    roundStarts,
    stepsPerRate: 1,
    budgetFactor: 1,
  });
  const drawn = Array.from({ length: chooseByTier({ ci: 10, release: 50 }) }, () => writer.drawSplit());

  for (const [seed, start] of [...planned, ...drawn].entries()) {
    const countHarm = (runs: StoredRuns | WholeRuns, draft = replayed.current) => {
      const { harmless, unsafe } = runs.evaluate(draft, lossy, TRIALS, seed);
      return { harmless, unsafe };
    };
    let harm = countHarm(replayed, start);
    for (let change = 0; change < 10; change++) {
      const variant = writer.vary(replayed.current);
      const expected = countHarm(whole, variant);
      expect(countHarm(fresh, variant)).toEqual(expected);
      replayed.tryChange(variant);
      const isKept = replayed.current === variant;
      if (expected.harmless > harm.harmless) expect(isKept).toBe(false);
      if (isKept) harm = expected;
      meet(isKept ? 'kept' : 'refused');
      meet('success', expected.harmless > 0);
      meet('failure', expected.harmless < TRIALS);
    }
  }
});

test('states that differ only in votes that are never read again share their entries', () => {
  const [forgetting, remembering] = [false, true].map((showsStates) => {
    const built = buildTwoBallots();
    const setup = setUp(built, resolveSettings({}), { hasTraitors: true, variesInputs: true });
    const lossy = { ...setup, system: { ...built, network: { ...built.network, loss: 0.3 } } };
    const random = new Random(SEED, 0);
    const cached = new CachedTrials(new Arena(createProblem(setup, 1), new Pacer()));
    const problem = { lossless: setup, traitors: 1, mayLie: true, attacks: [], warn() {} };
    const { writer } = collectWords(problem, cached, random);
    const options = { until: Infinity, hasOddLies: false, showsStates };
    const model = new Lockstep(cached.arena, writer.vocabulary, options, random);
    new StoredRuns(model, 1).evaluate(
      writer.createDraft({ traitors: [4], inputs: [1, 1, 0, 1, 0] }),
      lossy,
      500,
      0,
    );
    return model.transitions.size;
  });
  expect(forgetting).toBeLessThan(remembering! / 2);
});
