import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  type AnyRole,
  compare,
  consistency,
  decisionsIn,
  type End,
  type ExploreFaults,
  explore,
  exponential,
  type Figure,
  fuzz,
  lossCurve,
  type Move,
  machine,
  paxosCrash,
  paxosRound,
  type Run,
  range,
  replay,
  run,
  type System,
  sample,
  scriptedRun,
  solve,
  sometimes,
  system,
  together,
  uniform,
  validity,
} from '../../../dist/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const bothDecide = sometimes(
  'two nodes decide',
  ({ nodes }: End) => nodes.filter(({ decided }) => decided !== undefined).length > 1,
);
const properties = [consistency, validity, bothDecide];
const listVerdicts = (result: { properties: readonly { verdict: string }[] }) =>
  result.properties.map(({ verdict }) => verdict);

const search = (paxos: System, faults: ExploreFaults, reduce = {}) =>
  listVerdicts(explore(paxos, { properties, faults, reduce: { dropDead: true, ...reduce } }));
const sampleRuns = (paxos: System, faults: ExploreFaults, steps = 30_000) =>
  listVerdicts(fuzz(paxos, { properties, faults, limits: { steps } }));
const SAFE = ['holds', 'holds', 'found'];
const NO_VIOLATION = ['open', 'open', 'found'];

const restarts = (nodes: readonly number[]) => ({ crash: { nodes, atMost: 1000 }, recover: 1000 });
const allFaults = (nodes: number) =>
  ({ lose: 'any', duplicate: 1000, ...restarts(range(0, nodes - 1, 1)) }) as const;

describe('notebook 05', async () => {
  const notebook = await evaluateCells('05', [
    'askingCluster',
    'careful',
    'eagerCluster',
    'firstOnly',
    'myAcceptor',
    'pickFirst',
    'pickHighest',
    'promisesOnCollect',
    'quorumSize',
    'reporting',
    'searchAcceptor',
    'testConsistency',
    'testProgress',
    'testQuorum',
    'testRule',
  ]);
  const {
    askingCluster,
    careful,
    eagerCluster,
    firstOnly,
    pickFirst,
    pickHighest,
    quorumSize,
    testConsistency,
    testProgress,
  } = notebook;
  const listEntries = (rows: object[]) => rows.flatMap(Object.values).map(String);

  test('the exercise on quorums accepts the smallest majority, and neither one less nor one more', () => {
    const listPasses = (more: number) =>
      notebook
        .testQuorum((acceptors: number) => quorumSize(acceptors) + more)
        .map((row: object) => !Object.values(row).includes('violated'));
    expect([3, 4, 5, 6].map(quorumSize)).toEqual([2, 3, 3, 4]);
    expect(listPasses(0)).toEqual([true, true, true, true]);
    expect([...listPasses(-1), ...listPasses(1)]).not.toContain(true);
  });

  test('final votes block three leaders, and two only if an acceptor crashes', () => {
    const two = eagerCluster(2, 3, 2, firstOnly);
    expect(testProgress(two).verdict).toBe('holds');
    expect(testProgress(two, { crash: { nodes: [4], atMost: 1 } }).verdict).toBe('violated');
    expect(testProgress(eagerCluster(3, 3, 2, firstOnly)).verdict).toBe('violated');
  });

  test.each([3, 4])('voting again restores progress and loses agreement, with %i acceptors', async (size) => {
    const { acceptAll } = await evaluateCells('05', ['acceptAll']);
    const obliging = eagerCluster(2, size, quorumSize(size), acceptAll);
    expect([testProgress(obliging).verdict, testConsistency(obliging).verdict]).toEqual([
      'holds',
      'violated',
    ]);
  });

  test('the exercise on reports accepts the highest round, whether it is found by a loop or by sorting', () => {
    for (const rule of [pickHighest, pickBy((a, b) => b.round - a.round)])
      expect(listEntries(notebook.testRule(rule)).join()).not.toContain('wrong');
  });

  type Report = { round: number; value: string };
  const countVotes = (reports: Report[], { value }: Report) =>
    reports.filter((one) => one.value === value).length;
  const pickBy =
    (compare: (a: Report, b: Report, all: Report[]) => number) => (reports: Report[], own: string) =>
      reports.toSorted((a, b) => compare(a, b, reports))[0]?.value ?? own;
  test.each<[string, (reports: Report[], own: string) => string]>([
    ['the first report', pickFirst],
    ['the last report', (reports, own) => reports.at(-1)?.value ?? own],
    ['the lowest round', pickBy((a, b) => a.round - b.round)],
    ['alphabetical order', pickBy((a, b) => a.value.localeCompare(b.value))],
    [
      'the most frequent value',
      pickBy((a, b, all) => countVotes(all, b) - countVotes(all, a) || b.round - a.round),
    ],
    ['ignoring a third report', (reports, own) => pickHighest(reports.slice(0, 2), own)],
    ['ignoring the first of three reports', (reports, own) => pickHighest(reports.slice(-2), own)],
    [
      'comparing each report only with the first',
      (reports, own) =>
        reports.findLast(({ round }) => round > reports[0]!.round)?.value ?? pickFirst(reports, own),
    ],
    ['a preference for round 2', pickBy((a, b) => Math.abs(a.round - 2) - Math.abs(b.round - 2))],
    ['a constant', () => 'coffee'],
    ['ignoring a single report', (reports, own) => (reports.length < 2 ? own : pickHighest(reports, own))],
  ])('the exercise on reports rejects %s', (_, rule) => {
    expect(listEntries(notebook.testRule(rule)).join()).toContain('wrong');
  });

  type Acceptor = { promised: number; accepted: Report | null };
  const createAcceptor = (mayAccept: (me: Acceptor, proposal: Report) => boolean, promises = false) =>
    machine<Acceptor, { type: string; round: number; value?: string; accepted?: Report | null }>({
      state: () => ({ promised: 0, accepted: null }),
      on: {
        Collect(me, { round }, from, node) {
          if (promises) me.promised = Math.max(me.promised, round);
          node.send(from, { type: 'Last', round, accepted: me.accepted });
        },
        Begin(me, { round, value = '' }, from, node) {
          if (!mayAccept(me, { round, value })) return;
          me.accepted = { round, value };
          node.send(from, { type: 'Accept', round, value });
        },
      },
    });
  const keepsOrder = ({ accepted }: Acceptor, { round }: Report) => round >= (accepted?.round ?? 0);
  const [TWO, THREE, PROGRESS, WIN] = [
    'agreement, 2 leaders',
    'agreement, 3 leaders',
    'progress with C down',
    'each leader can win',
  ];
  type AcceptorCase = [string, string[], AnyRole];
  test.each<AcceptorCase>([
    ['the acceptor of Paxos', [], careful],
    ...addForRelease<AcceptorCase>([
      'another correct acceptor',
      [],
      createAcceptor((me, one) => one.round >= me.promised && keepsOrder(me, one), true),
    ]),
    ...addForRelease<AcceptorCase>(['the stub', [TWO, THREE], notebook.myAcceptor]),
    ['a promise that only Collect raises', [THREE], notebook.promisesOnCollect],
    ['a promise that only Begin raises', [TWO, THREE], createAcceptor(keepsOrder)],
    ...addForRelease<AcceptorCase>([
      'keeping the first value',
      [PROGRESS],
      createAcceptor(({ accepted }, { value }) => (accepted?.value ?? value) === value),
    ]),
    ['accepting only tea', [WIN], createAcceptor((_, { value }) => value === 'tea')],
    ['accepting only round 2', [WIN], createAcceptor((_, { round }) => round === 2)],
    ['accepting nothing', [PROGRESS, WIN], createAcceptor(() => false)],
  ])('the exercise on promises finds that %s violates %j', (_, expected, acceptor) => {
    const { verdicts } = notebook.searchAcceptor(acceptor);
    expect(Object.keys(verdicts).filter((name) => verdicts[name] !== 'holds')).toEqual(expected);
  });

  test('two leaders of Paxos also make progress if C crashes in the middle of a round', () => {
    const crash = { nodes: [4], atMost: 1 };
    expect(testProgress(askingCluster(2, pickHighest, careful), { crash }).verdict).toBe('holds');
  });

  test('the exercise on promises draws the split vote that blocks an acceptor without promises', async () => {
    const shown: Figure[] = [];
    const { testAcceptor } = await evaluateCells('05', ['testAcceptor'], {
      show: (one: Figure) => shown.push(one),
      // The split vote needs two leaders, and proving agreement for a third would take nearly all of the time.
      askingCluster: (leaders: number, ...rest: unknown[]) =>
        askingCluster(chooseByTier({ ci: 2, release: leaders }), ...rest),
    });
    testAcceptor(createAcceptor(({ accepted }, { value }) => (accepted?.value ?? value) === value));
    expect(shown[1]?.alt).toMatch(/accepts tea.*nothing is chosen.*accepts coffee.*nothing is chosen/);
  });

  test('only a promise stops the slow Begin: an acceptor that merely keeps its newest proposal chooses two values', async () => {
    const { lateBegin, runTwoLeaders } = await evaluateCells('05', ['lateBegin', 'runTwoLeaders']);
    const listChosen = (acceptor: AnyRole) => {
      const { messages } = runTwoLeaders(lateBegin, pickHighest, acceptor) as Run;
      const votes = messages.flatMap(({ message }) =>
        Object(message).type === 'Accept' ? [Object(message).value] : [],
      );
      return ['tea', 'coffee'].filter((value) => votes.filter((vote) => vote === value).length >= 2);
    };
    expect(listChosen(careful)).toEqual(['coffee']);
    for (const acceptor of [notebook.reporting, createAcceptor(keepsOrder)])
      expect(listChosen(acceptor)).toEqual(['tea', 'coffee']);
  });

  test.each([
    [2, 1],
    [3, 2],
  ])(
    'loss makes a quorum of one unsafe and stops the others, with %i leaders and seed %i',
    async (leaders, seed) => {
      const { attempts } = await evaluateCells('05', ['attempts'], { LEADERS: leaders });
      const rows = compare(attempts, { loss: [0, 0.2, 0.5] }, { trials: 200, seed });
      const listRates = (name: string, result: 'success' | 'unsafe') =>
        rows.filter(({ protocol }) => protocol === name).map((row) => row[result].rate);
      const [small, majority, paxos] = Object.keys(attempts).map((name) => listRates(name, 'success'));
      expect([small![0], majority![0], paxos![0]]).toEqual([1, 1, 1]);
      expect(listRates('quorum of one', 'unsafe')[1]).toBeGreaterThan(0.2);
      for (const name of ['majority', 'Paxos']) expect(listRates(name, 'unsafe')).toEqual([0, 0, 0]);
      expect(paxos![2]).toBeLessThan(majority![2]!);
      expect(majority![2]).toBeLessThan(small![2]!);
    },
  );

  test.each([2, ...addForRelease(3)])(
    'with %i leaders, Paxos succeeds most often at low loss, thanks to later leaders',
    async (LEADERS) => {
      const { attempts } = await evaluateCells('05', ['attempts'], { LEADERS });
      const [small, majority, paxos] = compare(attempts, { loss: 0.1 }, { seed: 1 });
      for (const other of [small, majority]) expect(paxos!.success.low).toBeGreaterThan(other!.success.high);
      const byFirstLeader = range(0, 299, 1).filter(
        (trial) => run(paxos!, { trial }).end.nodes[0]?.decided !== undefined,
      );
      expect(byFirstLeader.length / 300).toBeLessThan(majority!.success.low);
    },
  );

  test('later leaders add far less to the majority protocol than to Paxos', async () => {
    const measure = async (LEADERS: number): Promise<number[]> => {
      const { attempts } = await evaluateCells('05', ['attempts'], { LEADERS });
      return compare(attempts, { loss: 0.2 }, { seed: 1 }).map(({ success }) => success.rate);
    };
    const [alone, three] = [await measure(1), await measure(3)];
    const [, majority, paxos] = three.map((rate, i) => rate - alone[i]!);
    expect(majority).toBeLessThan(paxos! / 4);
  });

  test.each([[2, 0.2], [3, 0.1], ...addForRelease([3, 0.4])])(
    'with %i leaders and a loss of %f, the majority mostly fails to learn a chosen value',
    async (LEADERS, loss) => {
      const { attempts } = await evaluateCells('05', ['attempts'], { LEADERS });
      const [row] = compare(attempts.majority, { loss }, { trials: 400, seed: 1 });
      const failures = range(0, 399, 1)
        .map((trial) => run(row!, { trial }))
        .filter(({ end }) => decisionsIn(end).length === 0);
      expect(failures).toHaveLength(row!.undecided.count);
      const unlearned = failures.filter(({ messages }) => {
        const leaders = messages.flatMap(({ to, message }) => (Object(message).type === 'Accept' ? to : []));
        return new Set(leaders).size < leaders.length;
      });
      expect(unlearned.length).toBeGreaterThan(0.6 * failures.length);
    },
  );

  test.each([2, 3])(
    'voting again is unsafe whenever two of %i leaders hear from a majority',
    async (leaders) => {
      const { acceptAll, inTurn } = await evaluateCells('05', ['acceptAll', 'inTurn']);
      const build = () => eagerCluster(leaders, 3, 2, acceptAll, inTurn(leaders));
      for (const { loss, success, unsafe } of compare(build, { loss: [0, 0.2, 0.4] }, { trials: 400 })) {
        const reply = (1 - Number(loss)) ** 2;
        const decides = 3 * reply ** 2 - 2 * reply ** 3;
        const onlyOne = leaders * decides * (1 - decides) ** (leaders - 1);
        expect(Math.abs(success.rate - onlyOne)).toBeLessThan(0.07);
        expect(Math.abs(unsafe.rate - (1 - onlyOne - (1 - decides) ** leaders))).toBeLessThan(0.07);
      }
    },
  );

  test.each([2, 4, 5])(
    'with %i acceptors, the unsafe protocol succeeds most often at high loss',
    async (ACCEPTORS) => {
      const { attempts } = await evaluateCells('05', ['attempts'], { ACCEPTORS, LEADERS: 4 });
      const [small, ...safe] = compare(attempts, { loss: 0.6 }, { trials: 300, seed: 1 });
      expect(small!.unsafe.count).toBeGreaterThan(0);
      for (const { success, unsafe } of safe) {
        expect(success.high).toBeLessThan(small!.success.low);
        expect(unsafe.count).toBe(0);
      }
    },
  );

  test('with one leader, no protocol is unsafe, and Paxos succeeds least often', async () => {
    const { attempts } = await evaluateCells('05', ['attempts'], { LEADERS: 1 });
    const [small, majority, paxos] = compare(attempts, { loss: 0.1 }, { seed: 1 });
    expect([small, majority, paxos].map((row) => row!.unsafe.count)).toEqual([0, 0, 0]);
    for (const other of [small, majority]) expect(paxos!.success.high).toBeLessThan(other!.success.low);
  });

  test('promises do not make the first report a safe choice', () => {
    expect(testConsistency(askingCluster(3, pickFirst, careful)).verdict).toBe('violated');
  });

  test('three leaders agree under loss and crashes', () => {
    expect(sampleRuns(askingCluster(3, pickHighest, careful), { lose: 'any', crash: 5 })).toEqual(
      NO_VIOLATION,
    );
  });

  test.each([1, 4])(
    'waiting three maximum delays of %i ms replaces promises only while the bound holds',
    (bound) => {
      const countConflicts = (acceptor: AnyRole, wait: number, delay: object) =>
        sample(
          askingCluster(2, pickHighest, acceptor, {
            network: { delay },
            faults: { crash: [{ node: 1, at: 0, recoverAfter: wait * bound }] },
            outcomes: { conflict: (end: End) => decisionsIn(end).length > 1 },
          }) as System<'conflict'>,
          { trials: 500, seed: 5 },
        ).conflict.count;
      const [slow, unbounded] = [uniform(0.95 * bound, bound), exponential(2 * bound)];
      expect(countConflicts(notebook.reporting, 1.8, slow)).toBeGreaterThan(0);
      for (const delay of [slow, uniform(0, bound)])
        expect(countConflicts(notebook.reporting, 3.01, delay)).toBe(0);
      expect(countConflicts(notebook.reporting, 3.01, unbounded)).toBeGreaterThan(0);
      expect(countConflicts(careful, 3.01, unbounded)).toBe(0);
    },
  );
});

describe('notebook 06', async () => {
  const { acceptor, leader, learner, cluster } = await evaluateCells('06', [
    'acceptor',
    'leader',
    'learner',
    'cluster',
  ]);
  const allLead = (nodes: number, rounds: number, accepting: AnyRole) =>
    system({
      nodes,
      role: together({ acceptor: accepting, leader: leader(rounds), learner: learner(true) }),
      inputs: [...'abcde'].slice(0, nodes),
    });

  test('three leaders agree in every run', () => {
    expect(search(allLead(3, 1, acceptor([])), { lose: 'any' })).toEqual(SAFE);
  });

  test.each([3, 5])('%i leaders that retry agree under loss, duplication and restarts', (nodes) => {
    expect(sampleRuns(allLead(nodes, 3, acceptor([0, 1])), allFaults(nodes))).toEqual(NO_VIOLATION);
  });

  test('fuzzing exposes an acceptor without stable storage', () => {
    const forgetful = { ...acceptor([0, 1]), stable: () => ({ promised: 0, accepted: null }) };
    const options = { properties: [consistency], faults: allFaults(3), limits: { steps: 30_000 } };
    expect(listVerdicts(fuzz(allLead(3, 3, forgetful), options))).toEqual(['violated']);
  });

  test('a leader ignores a promise (`Last` message) that answers one of its earlier rounds', () => {
    const script = ['node 0 -> node 1: Collect', 'node 0 times out', 'node 1 -> node 0: Last 1'];
    const countBegins = (lines: string[]) =>
      scriptedRun(cluster({ nodes: 3, rounds: 2 }), lines).messages.filter(
        ({ message }) => Object(message).type === 'Begin',
      ).length;
    expect(countBegins(script)).toBe(0);
    expect(countBegins([...script, 'node 0 -> node 1: Collect 4', 'node 1 -> node 0: Last 4'])).toBe(2);
  });

  test('a leader that reuses its round after a restart gets two values decided, thanks to a duplicated Last', () => {
    const deliver = (from: number, to: number, message: object, move = 'deliver') =>
      ({ move, from, to, message }) as Move;
    const last = (round: number, accepted: object | null = null) => ({ type: 'Last', round, accepted });
    const moves: Move[] = [
      // Node 0 proposes a in round 1, and is the only one to accept it.
      { move: 'start', node: 0 },
      deliver(0, 1, { type: 'Collect', round: 1 }),
      deliver(1, 0, last(1)),
      { move: 'start', node: 2 },
      deliver(2, 0, { type: 'Collect', round: 3 }),
      deliver(2, 1, { type: 'Collect', round: 3 }),
      deliver(1, 2, last(3), 'duplicate'),
      deliver(1, 2, last(3)),
      { move: 'crash', node: 2 },
      { move: 'recover', node: 2 },
      deliver(1, 2, last(3)),
      deliver(0, 2, last(3, { round: 1, value: 'a' })),
    ];
    const decide = (leading: AnyRole) => {
      const following = { acceptor: acceptor([0, 1]), learner: learner(false) };
      const role = (id: number) => together(id === 1 ? following : { ...following, leader: leading });
      const paxos = system({ nodes: 3, role, inputs: [...'abc'] });
      const proposals = replay(paxos, moves)
        .messages.filter(
          ({ from, to, message }) => from === 2 && to === 1 && Object(message).type === 'Begin',
        )
        .map(({ message }) => message as object);
      // Node 2 has accepted its own proposals, so one more acceptor makes a majority.
      const complete = (to: number, begin: object) => [
        deliver(2, to, begin),
        deliver(2, to, { ...begin, type: 'Accept' }),
      ];
      const { end } = replay(paxos, [
        ...moves,
        ...complete(1, proposals[0]!),
        ...complete(0, proposals.at(-1)!),
      ]);
      return { proposals, decided: [1, 0].map((id) => end.nodes[id]?.decided) };
    };
    const forgetful = { ...leader(1), stable: () => ({ round: 0, lasts: [], highest: null }) };
    expect(decide(forgetful)).toMatchObject({
      proposals: [
        { round: 3, value: 'c' },
        { round: 3, value: 'a' },
      ],
      decided: ['c', 'a'],
    });
    expect(decide(leader(1))).toMatchObject({ proposals: [{ round: 3, value: 'c' }], decided: ['c', 'c'] });
  });

  /** The theorem's S², where only `up` of the other nodes can reply. */
  function computeSuccess(nodes: number, loss: number, up = nodes - 1): number {
    const reply = (1 - loss) ** 2;
    const atLeast = (needed: number, of: number): number =>
      needed <= 0
        ? 1
        : of < needed
          ? 0
          : reply * atLeast(needed - 1, of - 1) + (1 - reply) * atLeast(needed, of - 1);
    return atLeast(Math.floor(nodes / 2), up) ** 2;
  }

  test.each([3, 4, 5])(
    "the theorem gives the success rate of %i nodes, in the notebook's code and in the library's",
    (nodes) => {
      for (const build of [cluster, paxosRound]) {
        const { success } = solve(build({ nodes }) as System<'success'>).outcomes;
        for (const loss of [0.1, 0.2, 0.6])
          expect(success.at(loss).value).toBeCloseTo(computeSuccess(nodes, loss), 12);
      }
    },
  );

  test('the success rate of a round does not depend on the delays', () => {
    const following = { acceptor: acceptor([]), learner: learner(false) };
    const role = (id: number) => together(id === 0 ? { ...following, leader: leader(1) } : following);
    const inputs = ['tea', null, null, null, null];
    const outcomes = { success: (end: End) => decisionsIn(end).length > 0 };
    const varying = system({
      nodes: 5,
      role,
      inputs,
      outcomes,
      network: { loss: 0.2, delay: exponential(3) },
    });
    expect(sample(varying, { trials: 3_000, seed: 1 }).success.rate).toBeCloseTo(computeSuccess(5, 0.2), 1.5);
  });

  test.each([3, 5, 7, 9])(
    'two more than %i nodes help at low loss and hurt at high loss, and one more never helps',
    (nodes) => {
      const getSuccess = (size: number, loss: number) =>
        paxosRound({ nodes: size, loss }).exact.success as number;
      for (const loss of [0.01, 0.1, 0.18])
        expect(getSuccess(nodes + 2, loss)).toBeGreaterThan(getSuccess(nodes, loss));
      for (const loss of [0.3, 0.4, 0.8])
        expect(getSuccess(nodes + 2, loss)).toBeLessThan(getSuccess(nodes, loss));
      for (const loss of range(0.05, 0.95, 0.1))
        expect(getSuccess(nodes + 1, loss)).toBeLessThan(getSuccess(nodes, loss));
    },
  );

  test('of three, four and five nodes, four do worst, and even sizes also suffer from two more at high loss', () => {
    for (const loss of range(0.05, 0.95, 0.1))
      for (const odd of [3, 5]) expect(computeSuccess(4, loss)).toBeLessThan(computeSuccess(odd, loss));
    for (const even of [2, 4, 6])
      expect(computeSuccess(even + 2, 0.4)).toBeLessThan(computeSuccess(even, 0.4));
  });

  test("small systems cross below 29% loss only because of the leader's own reply, which one crash cancels", () => {
    const evenChance = 1 - Math.SQRT1_2;
    expect(computeSuccess(5, 0.25)).toBeLessThan(computeSuccess(3, 0.25));
    for (const nodes of [3, 5, 7, 9]) {
      const getSuccess = (size: number, loss: number) => computeSuccess(size, loss, size - 2);
      expect(getSuccess(nodes, evenChance)).toBeCloseTo(0.25, 12);
      expect(getSuccess(nodes + 2, 0.25)).toBeGreaterThan(getSuccess(nodes, 0.25));
      expect(getSuccess(nodes + 2, 0.33)).toBeLessThan(getSuccess(nodes, 0.33));
    }
  });

  describe('an answer to 6.3', () => {
    const grid = { nodes: [3, 5, 7], loss: 1 - Math.SQRT1_2 };
    const ownCluster = ({ nodes }: { nodes: number }) => cluster({ nodes });

    test.each([
      ['paxosRound', 'down', paxosRound],
      ['cluster', 'down', ownCluster],
    ])('with %s and `%s: 1` has curves that cross at 25%% success', (_, fault, protocol) => {
      for (const { success } of compare(protocol, { ...grid, [fault]: 1 }))
        expect(success.rate).toBeCloseTo(0.25, 1);
    });

    test('with cluster and `crashed: 1` loses its leader, and is told of `down`, as in the stub', () => {
      const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
      onTestFinished(() => warn.mockRestore());
      const rows = compare(
        ownCluster,
        { nodes: [3, 5], loss: [0, 0.2], crashed: 1 },
        { trials: 50, plans: 8 },
      );
      expect(rows.map(({ success }) => success.rate)).toEqual([0, 0, 0, 0]);
      expect(lossCurve(rows).caption).toContain('The crash of node 0 alone makes every run fail.');
      expect(warn.mock.calls.join()).toContain('`down: 1`');
      const notebook = readFileSync(
        new URL('../../../notebooks/06-paxos-algorithm.ipynb', import.meta.url),
        'utf8',
      );
      expect(notebook).toContain('With `down: 1` in the grid');
    });
  });

  test.each([3, 4])(
    'each retry multiplies the failure probability of %i nodes by the same factor',
    (nodes) => {
      for (const rounds of [2, 4]) {
        const { success } = sample(cluster({ nodes, rounds, loss: 0.3 }) as System<'success'>, {
          trials: 3_000,
          seed: 1,
        });
        expect(1 - success.rate).toBeCloseTo((1 - computeSuccess(nodes, 0.3)) ** rounds, 1.3);
      }
    },
  );

  test('the heat map of crashes agrees with the theorem and with sampled runs', async () => {
    const { chances } = await evaluateCells('06', ['chances']);
    for (const { loss, down, success } of chances) {
      expect(success).toBeCloseTo(1 - (1 - computeSuccess(7, loss, 6 - down)) ** 3, 10);
      if (loss !== 0.2) continue;
      const sampled = sample(paxosCrash({ nodes: 7, down, rounds: 3, loss }), {
        trials: 1_000,
        seed: 1,
      });
      expect(sampled.success.rate).toBeCloseTo(success, 1);
    }
  });
});

describe('notebook 07', async () => {
  const notebook = await evaluateCells('07', [
    'cluster',
    'forgetful',
    'isSafe',
    'rivals',
    'search',
    'sharedRound',
    'variants',
  ]);
  const { cluster, isSafe } = notebook;
  const keepFirst = notebook.variants['first report'];

  test('two leaders and five acceptors agree in every run', () => {
    expect(listVerdicts(notebook.search(cluster(2, 5)))).toEqual(['found', 'holds', 'holds']);
  });

  test('three leaders and five acceptors agree under loss and restarts', () => {
    const faults = { lose: 'any', ...restarts(range(3, 7, 1)) } as const;
    expect(sampleRuns(cluster(3, 5), faults)).toEqual(NO_VIOLATION);
  });

  test.each([2, 3, 4])('with %i acceptors, the promise and unique rounds are needed', (size) => {
    expect(isSafe(cluster(2, size))).toBe(true);
    expect(isSafe(cluster(2, size, notebook.variants['no promise']))).toBe(false);
    expect(isSafe(cluster(2, size, notebook.sharedRound))).toBe(false);
  });

  test.each([1, 3])(
    'a forgotten promise breaks agreement among %i acceptors only after a restart',
    (size) => {
      const judge = (changes: object, restarts: number) =>
        listVerdicts(notebook.search(cluster(2, size, changes), { restarts }))[1];
      expect([judge(notebook.forgetful, 0), judge(notebook.forgetful, 1), judge({}, 1)]).toEqual([
        'holds',
        'violated',
        'holds',
      ]);
    },
  );

  test("notebook 06's acceptor keeps two leaders with the same round in agreement", async () => {
    const { acceptor } = await evaluateCells('06', ['acceptor']);
    const strict = await evaluateCells('07', ['cluster'], { acceptor: () => acceptor([]) });
    expect(isSafe(strict.cluster(2, 3, notebook.sharedRound))).toBe(true);
  });

  test.each([
    ['less loss', { loss: 0.05, delay: exponential(1) }],
    ['more loss', { loss: 0.2, delay: exponential(1) }],
    ['uniform delays', { loss: 0.1, delay: uniform(0, 2) }],
  ])(
    'staggered starts expose the first-report bug in a few runs, also with %s',
    { tags: ['release'] },
    async (_, testNetwork) => {
      const sampling = { trials: 6_000, seed: 1 };
      const { countConflicts } = await evaluateCells('07', ['countConflicts'], { testNetwork, sampling });
      const staggered = countConflicts(keepFirst, 2);
      expect(staggered).toBeGreaterThan(3 * countConflicts(keepFirst, 0));
      expect(staggered).toBeLessThan(60);
      expect(countConflicts({}, 2)).toBe(0);
      expect(countConflicts(notebook.variants['no promise'], 0)).toBeGreaterThan(600);
    },
  );

  const sampleRivals = (rules: string, gap: number, network: object, trials: number) =>
    sample(notebook.rivals(notebook.variants[rules], gap, network) as System<'success' | 'unsafe'>, {
      trials,
      seed: 1,
    });

  test.each([
    [0, exponential(1)],
    [1, exponential(1)],
    [2, uniform(0, 2)],
  ])('without the promise, loss hides the conflicts of leaders that start %i ms apart', (gap, delay) => {
    const [none, some, heavy] = [0, 0.2, 0.4].map(
      (loss) => sampleRivals('no promise', gap, { delay, loss }, 300).unsafe,
    );
    expect(none!.low).toBeGreaterThan(some!.high);
    expect(some!.low).toBeGreaterThan(heavy!.high);
    for (const loss of [0, 0.2])
      expect(sampleRivals('Paxos', gap, { delay, loss }, 300).unsafe.count).toBe(0);
  });

  test.each([
    [4, 'exponential', exponential(1)],
    [6, 'exponential', exponential(1)],
    [4, 'uniform', uniform(0, 2)],
  ])('a little loss causes conflicts of leaders that start %i ms apart, with %s delays', (gap, _, delay) => {
    const [none, some] = [0, 0.1].map(
      (loss) => sampleRivals('no promise', gap, { delay, loss }, 4_000).unsafe,
    );
    expect(some!.low).toBeGreaterThan(none!.high);
  });

  test('only the losses of round 1 cause those conflicts, and only if delays vary', async () => {
    const ids = range(0, 4, 1);
    const lossAt = (leader: number) =>
      ids.map((from) => ids.map((to) => (from === leader || to === leader ? 0.1 : 0)));
    const [none, first, second] = [0, lossAt(0), lossAt(1)].map(
      (loss) => sampleRivals('no promise', 5, { delay: exponential(1), loss }, 3_000).unsafe,
    );
    expect(first!.low).toBeGreaterThan(none!.high);
    expect(second!.rate).toBeLessThan(none!.high);
    expect(sampleRivals('no promise', 4, { loss: 0.1 }, 1_000).unsafe.count).toBe(0);
  });

  test('a gap of 6 ms replaces the promise with bounded delays, but not with exponential ones', () => {
    const countUnsafe = (delay: object) => sampleRivals('no promise', 6, { delay }, 2_000).unsafe.count;
    expect(countUnsafe(uniform(0, 2))).toBe(0);
    expect(countUnsafe(exponential(1))).toBeGreaterThan(0);
  });

  test('if the leaders start together, rounds 1 and 2 rarely both have a proposal accepted', async () => {
    const { testNetwork } = await evaluateCells('07', ['testNetwork']);
    const countRuns = (crash: object[]) => {
      const racing = cluster(3, 3, keepFirst, { network: testNetwork, faults: { crash } });
      return range(1, 300, 1).filter((seed) => {
        const accepts = run(racing, { seed }).messages.filter(
          ({ message }) => Object(message).type === 'Accept',
        );
        return [0, 1].every((leader) => accepts.some(({ to }) => to === leader));
      }).length;
    };
    const simultaneous = countRuns([]);
    expect(simultaneous).toBeLessThan(15);
    expect(countRuns([1, 2].map((node) => ({ node, at: 0, recoverAfter: 2 * node })))).toBeGreaterThan(
      3 * simultaneous,
    );
  });
});
