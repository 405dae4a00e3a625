// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { deferTable, RoundTrials } from '../../../src/engines/trials/rounds/round-trials.js';
import type { Script, Trial } from '../../../src/engines/trials/scenario.js';
import { type Setup, setUp } from '../../../src/engines/trials/set-up.js';
import { resolveSettings } from '../../../src/engines/trials/settings.js';
import { TrialRunner } from '../../../src/engines/trials/trials.js';
import * as library from '../../../src/index.js';
import { fitRound } from '../../../src/model/network.js';
import type { System } from '../../../src/model/system.js';
import { freezeCanonical } from '../../../src/model/values/freeze-canonical.js';
import { drain } from '../../../src/util/algorithms/drain-generator.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { defineProtocol, type RoundTraits, roundTraits } from './generated-rounds.js';

const TRIALS = 12;

const drafts = fc.array(
  fc.record({
    traitor: fc.constantFrom(0, 1, null),
    inputs: fc.nat(15),
    lies: fc.array(
      fc.record({
        to: fc.nat(3),
        round: fc.nat(2),
        // As a share of the round. Loyal messages with a delay of 1 ms arrive at half of it, and the timers fire at its end.
        phase: fc.constantFrom(0, 0.25, 0.25, 0.5, 0.75, 1),
        claimedRound: fc.constantFrom(1, 1, 1, 0, 2),
        // The last is undeclared.
        value: fc.nat(2),
      }),
    ),
  }),
  { minLength: 2, maxLength: 4 },
);

type Drafts = typeof drafts extends fc.Arbitrary<infer Value> ? Value : never;

const losses = fc.constantFrom(0, 0.1, 0.4, 0.4, 1);

function createSetup(built: System, loss: number, options = {}, crashed = 0): Setup {
  const crash = crashed > 0 ? [{ node: built.nodes - 1, at: 0 }] : [];
  const system = { ...built, network: { ...built.network, loss }, faults: { ...built.faults, crash } };
  const settings = resolveSettings({ values: [0, 1], ...options });
  return setUp(system, settings, { hasTraitors: true, variesInputs: true });
}

function prepareCase(traits: RoundTraits, loss: number, given: Drafts): { setup: Setup; scripts: Script[] } {
  const { build, values, options } = defineProtocol(library, traits);
  const setup = createSetup(build(), loss, options, traits.crashed);
  const scripts = given.map(({ traitor, inputs, lies }): Script => {
    const told = lies.flatMap(({ to, round, phase, claimedRound, value }) => {
      if (traitor === null || to === traitor || to >= traits.nodes || round >= traits.rounds) return [];
      const time = (round + phase) * fitRound(setup.system.network);
      const said = { type: 'Say', round: round + claimedRound, value: values[value] ?? 'nonsense' };
      return { from: traitor, to, message: freezeCanonical(said, 'a lie'), sent: time, time, round };
    });
    const cast = {
      traitors: traitor === null ? [] : [traitor],
      inputs: setup.system.inputs.map((_, node) => (inputs >> node) & 1),
    };
    return { kind: 'script', cast, lies: told.sort((a, b) => a.time - b.time) };
  });
  return { setup, scripts };
}

const describeTrial = ({ eventsNeeded: _, end, ...trial }: Trial) => ({
  ...trial,
  nodes: end.nodes.map((node) => ({ ...node })),
});

test('on generated protocols, a trial in rounds equals that of the simulation, or is left to it', () => {
  const meet = requireCases(
    'success',
    'unsafe',
    'undecided',
    'lies',
    'crashed',
    'random delays',
    'late input',
    'invariant',
    'outcome on states',
    'left: throws',
    'left: key order',
    'left: random',
    'left: hearing',
  );
  fc.assert(
    fc.property(roundTraits, losses, drafts, (traits, loss, given) => {
      const { setup, scripts } = prepareCase(traits, loss, given);
      const warnings: unknown[] = [];
      const simulated = new TrialRunner(setup, 3, (text) => warnings.push(text));
      const inRounds = new RoundTrials(simulated, deferTable(setup));
      for (const script of scripts) {
        const runTrial = inRounds.prepare(script);
        for (let number = 0; runTrial !== null && number < TRIALS; number++) {
          const trial = runTrial(number);
          if (trial === null) {
            const reason = traits.flaw ?? traits.judged;
            expect([traits.flaw !== null, reason === 'hearing']).toContain(true);
            meet(`left: ${reason}` as 'left: throws');
            return;
          }
          expect(describeTrial(trial)).toEqual(describeTrial(simulated.runTrial(script, number)));
          expect(warnings).toEqual([]);
          for (const name of ['success', 'unsafe', 'undecided'] as const) meet(name, trial.verdict[name]);
          meet('lies', script.lies.length > 0);
          meet('crashed', traits.crashed > 0);
          meet('random delays', traits.delay === 'random');
          meet('late input', traits.readsInputLate);
          meet(traits.judged as 'invariant');
        }
      }
    }),
    { numRuns: chooseByTier({ ci: 100, release: 300 }) },
  );
});

test('the table of a protocol that keeps its history is given up early, and the totals stay the same', () => {
  const role = library.inRounds({
    rounds: 6,
    values: [0, 1],
    state: ({ input }) => ({ bit: input, log: [] }),
    send: (me) => me.bit,
    receive(me, heard, round, node) {
      me.log.push([...heard]);
      me.bit = heard.find((bit) => bit !== null);
      if (round === 6) node.decide(me.bit);
    },
  });
  const inputs = [0, 1, 0, 1, 0, 1];
  const setup = createSetup(library.system({ nodes: 6, role, inputs }), 0.4);
  const scenario = { kind: 'silent', cast: { traitors: [], inputs } } as const;
  const runTrial = new RoundTrials({ setup, point: 0, warn() {} }, deferTable(setup)).prepare(scenario)!;
  const trials = Array.from({ length: 100 }, (_, number) => runTrial(number));
  expect(trials[0]).not.toBeNull();
  expect(trials.at(-1)).toBeNull();

  const [mixed, simulated] = [deferTable(setup), () => null].map((getTable) =>
    drain(new TrialRunner(setup, 0, () => {}, false, { getTable }).measure(scenario, 200)),
  );
  expect(mixed).toEqual(simulated);
});
