import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  bivalence,
  check,
  consistency,
  constant,
  decides,
  decisionsIn,
  type End,
  exponential,
  fuzz,
  heartbeatSender,
  machine,
  measure,
  type Run,
  run,
  sometimes,
  stopping,
  system,
  uniform,
  validity,
} from '../../../dist/index.js';
import { createRandom } from '../../../src/assignments/shared/per-student-questions.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const { benOr, countRounds, chanceUndecided, cluster, lowestUnsuspected, itself, detector, suspects } =
  await evaluateCells('08b', [
    'benOr',
    'countRounds',
    'chanceUndecided',
    'cluster',
    'lowestUnsuspected',
    'itself',
    'detector-code',
  ]);

/** Makes the first `crashes` nodes stop after 0 to `within` messages, possibly in the middle of a broadcast. */
const withCrashes = (role: AnyRole, crashes: number, within: number) => (id: number) =>
  id < crashes ? stopping(role, { within }) : role;

/** Whether all nodes after the first `crashes` have decided, and no two nodes differ. */
const hasConsensus = (end: End, crashes: number): boolean =>
  decisionsIn(end).length === 1 && end.nodes.slice(crashes).every(({ decided }) => decided !== undefined);

describe("Ben-Or's protocol", () => {
  test.each([
    { inputs: [0, 1, 1], crashes: 1 },
    { inputs: [0, 1, 0, 1, 1], crashes: 2 },
  ])('is safe under random schedules, with inputs $inputs and $crashes crashes', ({ inputs, crashes }) => {
    const role = withCrashes(benOr(crashes), crashes, 30);
    const isLate = ({ decided, state }: End['nodes'][number]) =>
      decided !== undefined && (state as { round: number }).round > 2;
    const late = sometimes('a decision after round 2', ({ nodes }) => nodes.some(isLate));
    const { properties } = fuzz(system({ nodes: inputs.length, role, inputs }), {
      properties: [consistency, validity, decides(1), late],
      faults: {},
      limits: { steps: 10_000 },
    });
    expect(properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'found', 'found']);
  });

  test.each([[[0, 1, 0, 1, 1]], [[0, 0, 0, 0, 0]], [[1, 1, 1, 1, 1]]])(
    'decides one of the inputs %j although two nodes crash in the middle of a broadcast',
    (inputs) => {
      const role = withCrashes(benOr(2), 2, 20);
      const five = system({ nodes: 5, role, inputs, network: { delay: exponential(1) } });
      for (let trial = 0; trial < 40; trial++) {
        const { end } = run(five, { trial });
        expect(hasConsensus(end, 2), `trial ${trial}`).toBe(true);
        expect(inputs).toContain(decisionsIn(end)[0]);
      }
    },
  );

  test('withstands the FLP adversary with its coin flips, but can be kept undecided without them', () => {
    expect(check.survives('bivalence', benOr(1)).verdict).toBe('right');
    expect(bivalence(benOr(1, 0), { nodes: 3, steps: 24 }).verdict).toBe('undecided');
  });

  test.each([{ inputs: [1, 1, 0], defeated: 0 }, ...addForRelease({ inputs: [0, 0, 1], defeated: 1 })])(
    'under one schedule from $inputs, "take $defeated" never decides, and the coin does',
    ({ inputs, defeated }) => {
      const undecided = (fallback: unknown, rounds: number) =>
        chanceUndecided(system({ nodes: 3, role: benOr(1, fallback), inputs }), rounds);
      for (const rounds of [1, 3, chooseByTier({ ci: 4, release: 7 })]) {
        expect(undecided(defeated, rounds)).toBe(1);
        expect(undecided('coin', rounds)).toBe(2 ** (1 - rounds));
      }
      expect(undecided(1 - defeated, 2)).toBe(0);
    },
  );

  test.each([
    { inputs: [0, 0, 1], delay: exponential(3) },
    { inputs: [0, 0, 1, 1, 0], delay: uniform(1, 9) },
    { inputs: [1, 1, 1, 1, 0, 0, 0], delay: constant(2) },
  ])(
    'with f nodes down, the coin costs 1 + 2^f rounds and "take 0" two, from $inputs',
    ({ inputs, delay }) => {
      const f = (inputs.length - 1) / 2;
      const faults = { crash: Array.from({ length: f }, (_, node) => ({ node, at: 0 })) };
      const meanRounds = (fallback: unknown, trials: number) => {
        const role = benOr(f, fallback);
        const degraded = system({ nodes: inputs.length, role, inputs, faults, network: { delay } });
        return measure(degraded, { countRounds }, { trials, seed: 3 }).countRounds.mean;
      };
      // Three standard errors of a geometric distribution, whose deviation is below its mean.
      expect(Math.abs(meanRounds('coin', 100) - (1 + 2 ** f))).toBeLessThan(0.3 * 2 ** f);
      expect(meanRounds(0, 5)).toBe(2);
    },
  );
});

describe('the heartbeat detector', () => {
  const CRASH = 300;

  /** The times at which B begins to suspect A, whose heartbeats are `every` ms apart until it crashes. */
  function listSuspicions(watcher: AnyRole, every: number, jitter: number): number[] {
    const pair = system({
      nodes: 2,
      role: (id) => (id === 0 ? heartbeatSender({ beats: 1_000, every }) : watcher),
      network: { delay: uniform(0.5, 0.5 + jitter) },
      faults: { crash: [{ node: 0, at: CRASH }] },
    });
    const { events, end } = run(pair, { until: CRASH + 50 });
    expect(suspects(end.nodes[1]?.state, 0)).toBe(true);
    return events
      .filter(({ node, before, after }) => node === 1 && before && !suspects(before, 0) && suspects(after, 0))
      .map(({ time }) => time);
  }

  const withoutDoubling = {
    ...detector,
    on: {
      Heartbeat: (me: { silence: number[] }, _: unknown, from: number) => ({
        ...me,
        silence: me.silence.with(from, 0),
      }),
    },
  };

  test.each([
    { every: 4, jitter: 0 },
    { every: 6, jitter: 5 },
    { every: 19, jitter: 2 },
  ])(
    'errs only until its timeout exceeds gaps of $every + $jitter ms, but forever without doubling',
    ({ every, jitter }) => {
      const listMistakes = (watcher: AnyRole) =>
        listSuspicions(watcher, every, jitter).filter((time) => time < CRASH);
      const mistakes = listMistakes(detector);
      expect(mistakes.length).toBeGreaterThan(0);
      expect(mistakes.length).toBeLessThanOrEqual(Math.log2(every + jitter + 1));
      expect(listMistakes(withoutDoubling).at(-1)).toBeGreaterThan(CRASH - 3 * every);
    },
  );
});

describe('Paxos with an elected leader', () => {
  type Member = { detector: { timeout: number[] }; elector: { trusted: number; attempts: number } };
  const listSurvivors = ({ end }: Run) =>
    end.nodes.flatMap(({ crashed, state }, id) => (crashed ? [] : { id, ...(state as Member) }));
  const faults = { crash: [{ node: 0, at: 1.5 }] };
  const growing = (attempts: number) => 2 ** attempts;

  test('the control livelocks, with every Begin ignored by the other survivor', async () => {
    const { control, elected } = await evaluateCells('08b', ['control', 'elected']);
    const listSent = ({ messages }: Run, type: string) =>
      messages.filter(({ from, to, message }) => from !== to && (message as { type: string }).type === type);
    expect(listSent(control, 'Begin').length).toBeGreaterThan(40);
    expect(listSent(control, 'Accept')).toEqual([]);
    expect(decisionsIn(control.end)).toEqual([]);
    expect(hasConsensus(elected.end, 1)).toBe(true);
    expect(listSurvivors(elected).map(({ elector }) => elector.trusted)).toEqual([1, 1]);
  });

  test('the livelock depends on the start times, and the election does not', () => {
    const decides = (trust: unknown, starts: number[], timeout = (_: number) => 4.5) =>
      run(cluster(trust, starts, timeout, { faults }), { until: 50 }).outcomes.allDecided;
    const starts = [0.2, 1, 2.3].flatMap((b) => [0.1, 2, 3, 4.2].map((c) => [0, b, c]));
    expect(starts.filter((one) => !decides(lowestUnsuspected, one))).toEqual([]);
    // A Begin arrives 3 ms into its round, and each of the two must start a round within that time of the other.
    const areInterleaved = ([, b = 0, c = 0]: number[]) => c - b > 1.5 && c - b < 3;
    expect(starts.filter((one) => !decides(itself, one))).toEqual(starts.filter(areInterleaved));
    expect(decides(itself, [0, 1, 2])).toBe(true);
    expect(decides(itself, [0, 1, 3], (attempts) => 3.5 + attempts)).toBe(true);
  });

  test('the livelock survives a little jitter, but not delays that vary widely', () => {
    const listDecided = (trust: unknown, jitter: number) => {
      const network = { delay: uniform(1 - jitter, 1 + jitter) };
      const three = cluster(trust, [0, 1, 3], () => 4.5, { faults, network });
      return [0, 1, 2].map((trial) => run(three, { trial, until: 80 }).outcomes.allDecided);
    };
    expect(listDecided(itself, 0.1)).toEqual([false, false, false]);
    expect(listDecided(lowestUnsuspected, 0.1)).toEqual([true, true, true]);
    expect(listDecided(itself, 0.9)).toEqual([true, true, true]);
  });

  test('every correct node decides, for any size, starts, delays, GST and minority of crashes', () => {
    const random = createRandom('eventual leader');
    const seen = { falseSuspicion: 0, rivals: 0, takeover: 0, decisionAfterGst: 0 };
    for (let trial = 0; trial < chooseByTier({ ci: 10, release: 30 }); trial++) {
      const nodes = 3 + (trial % 3);
      const ids = Array.from({ length: nodes }, (_, id) => id);
      const gst = trial % 5 === 0 ? 0 : 40 * random();
      const cut = 1 + Math.floor(random() * (nodes - 1));
      const partition = { from: gst * random() * 0.3, until: gst, groups: [ids.slice(0, cut)] };
      const first = Math.floor(random() * 2);
      const victims = ids.slice(first, first + Math.floor(random() * Math.ceil(nodes / 2) + 0.5));
      const crash = victims.slice(0, (nodes - 1) >> 1).map((node) => ({ node, at: 30 * random() }));
      const network = { delay: uniform(0.1, 0.5 + 6 * random()), partitions: gst > 0 ? [partition] : [] };
      const starts = ids.map(() => 10 * random());
      const one = run(cluster(lowestUnsuspected, starts, growing, { network, faults: { crash } }), {
        trial,
        until: 200,
      });

      const survivors = listSurvivors(one);
      const lowest = survivors[0]?.id;
      expect(one.outcomes.allDecided, `trial ${trial}`).toBe(true);
      expect(decisionsIn(one.end)).toHaveLength(1);
      for (const { elector } of survivors) expect(elector.trusted).toBe(lowest);

      const leaders = survivors.filter(({ elector }) => elector.attempts > 0);
      const hasErred = ({ detector }: Member) => survivors.some(({ id }) => detector.timeout[id] !== 2);
      const hasLed = (node: number) =>
        one.messages.some(
          ({ from, message }) => from === node && (message as { type: string }).type === 'Collect',
        );
      seen.falseSuspicion += Number(survivors.some(hasErred));
      seen.rivals += Number(leaders.length > 1);
      seen.takeover += Number(lowest !== 0 && hasLed(0) && leaders.length > 0);
      seen.decisionAfterGst += Number(
        gst > 0 && one.events.some(({ time, decided }) => decided && time > gst),
      );
    }
    for (const [situation, count] of Object.entries(seen))
      expect(count, situation).toBeGreaterThan(chooseByTier({ ci: 0, release: 2 }));
  });

  test('an election does not help while the timeout of a round is too short', () => {
    const decides = (timeout: unknown) =>
      run(cluster(lowestUnsuspected, [0, 20, 20], timeout, { faults, network: { delay: constant(3) } }), {
        until: 100,
      }).outcomes.allDecided;
    expect([decides(() => 4.5), decides(growing)]).toEqual([false, true]);
  });

  test('a node that is cut off until GST decides only because the announcement is repeated', async () => {
    const announcer = machine<{ value: string | null }, { type: 'Success'; value: string }>({
      state: () => ({ value: null }),
      on: {
        Success(me, success, _, node) {
          if (me.value === null) node.broadcast(success);
          me.value = success.value;
          node.decide(success.value);
        },
      },
    });
    const once = await evaluateCells('08b', ['cluster'], { announcer });
    const network = { partitions: [{ from: 0, until: 20, groups: [[2]] }] };
    const listDeciders = (build: typeof cluster) =>
      run(
        build(lowestUnsuspected, [0, 1, 30], () => 4.5, { network }),
        { until: 100 },
      ).end.nodes.map(({ decided }) => decided !== undefined);
    expect(listDeciders(once.cluster)).toEqual([true, true, false]);
    expect(listDeciders(cluster)).toEqual([true, true, true]);
  });

  test('is safe under arbitrary schedules, in which different leaders succeed', () => {
    const { properties } = fuzz(cluster(itself, [0, 0, 0], growing), {
      properties: [consistency, validity, decides('v0'), decides('v2')],
      faults: {},
      limits: { steps: 30_000 },
    });
    expect(properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'found', 'found']);
  });
});
