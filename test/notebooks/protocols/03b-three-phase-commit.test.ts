import { describe, expect, test } from 'vitest';
import {
  compare,
  consistency,
  inRounds,
  run,
  type System,
  stopping,
  system,
  type ToleranceRow,
  termination,
  tolerance,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const cells = await evaluateCells('03b', [
  'requirements',
  'status',
  'twoPhase',
  'threePhase',
  'deputies',
  'hasty',
  'careful',
  'testDeputy',
  'cutOff',
]);
const { veto, noNeedlessAbort, twoPhase, threePhase, waits, hasty, careful, ifAllUncertain, testDeputy } =
  cells;

const { adopt, listReports, aborts, STATUSES } = cells;

const values = ['yes', 'no'];
const summarize = ({ proved, property }: ToleranceRow) => (proved ? 'proved' : property);

function searchCrashes(
  protocol: System,
  crashes: number,
  properties = [consistency, veto, noNeedlessAbort, termination],
) {
  const size = { nodes: [protocol.nodes], traitors: [crashes] };
  return summarize(tolerance(() => protocol, size, { strategy: 'crash', properties, values })[0]!);
}

const sampleLoss = (protocol: System, loss: number) =>
  compare(
    protocol,
    { loss },
    { properties: [consistency, veto, termination], values: 'fixed', trials: 10_000 },
  )[0]!;

test.each([
  ['waits', 'termination'],
  ['aborts', 'consistency'],
  ['commits', 'consistency'],
])('in two phases, a deputy that %s violates %s, but only after a crash', (deputy, property) => {
  const protocol = twoPhase(3, 1, cells[deputy]);
  expect(searchCrashes(protocol, 0)).toBe('proved');
  expect(searchCrashes(protocol, 1, [consistency, termination])).toBe(property);
});

type Rule = (reports: string[]) => string;

const countVotes =
  (nodes: number): Rule =>
  (votes) =>
    votes.length === nodes && !votes.includes('abort') ? 'commit' : 'abort';

describe('two phases in which a leader announces before it decides', () => {
  function announceFirst(nodes: number, crashes: number, deputy: Rule): System {
    const findLeader = (round: number) => Math.floor((round - 1) / 2);
    const role = inRounds({
      rounds: 2 * (crashes + 1),
      values: STATUSES,
      state: ({ input }) => ({ status: input === 'yes' ? 'yes' : 'abort', plan: 'yes' }),
      send(me, round, node) {
        const isLeader = node.id === findLeader(round);
        if (round % 2 === 1) return isLeader ? null : me.status;
        return isLeader ? me.plan : null;
      },
      receive(me, heard, round, node) {
        const leader = findLeader(round);
        if (node.id !== leader) adopt(me, heard[leader] ?? me.status, node);
        else if (round % 2 === 0) adopt(me, me.plan, node);
        else me.plan = (leader === 0 ? countVotes(nodes) : deputy)(listReports(me, heard));
      },
    });
    return system({ nodes, role, inputs: Array(nodes).fill('yes') });
  }

  test.each([3, 4, 5])(
    'survive one crash among %i nodes, unlike those in which it decides first',
    (nodes) => {
      expect(searchCrashes(announceFirst(nodes, 1, aborts), 1)).toBe('proved');
      expect(searchCrashes(twoPhase(nodes, 1, aborts), 1)).toBe('consistency');
    },
  );

  test.each([3, 4])(
    'fail with two crashes among %i nodes whatever the deputy does, unlike three phases',
    (nodes) => {
      const verdicts = [waits, aborts, cells.commits].map((deputy) =>
        searchCrashes(announceFirst(nodes, 2, deputy), 2, [consistency, termination]),
      );
      expect(verdicts).toEqual(['termination', 'consistency', 'consistency']);
      expect(searchCrashes(threePhase(nodes, 2, careful), 2)).toBe('proved');
    },
  );

  test('let B commit and crash, and leave C with what it would hear if A had voted no', () => {
    function runWithVoteOfA(vote: string) {
      const { roles } = announceFirst(3, 2, aborts);
      // Each round takes 2 ms. A crashes before round 2 ends, and B before its announcement in round 4.
      const crash = [
        { node: 0, at: 3.5 },
        { node: 1, at: 5.5 },
      ];
      const role = (id: number) => (id === 0 ? stopping(roles[0]!, { after: 1 }) : roles[id]!);
      const { end, events } = run(
        system({ nodes: 3, role, inputs: [vote, 'yes', 'yes'], faults: { crash } }),
      );
      const heardByC = events.filter(({ node, kind }) => node === 2 && kind === 'message');
      return {
        decisions: end.nodes.map(({ decided }) => decided),
        heardByC: heardByC.map(({ from, message }) => ({ from, message })),
      };
    }
    const [yes, no] = [runWithVoteOfA('yes'), runWithVoteOfA('no')];
    expect(yes.decisions).toEqual([undefined, 'commit', 'abort']);
    expect(no.decisions.slice(1)).toEqual(['abort', 'abort']);
    expect(no.heardByC).toEqual(yes.heardByC);
  });
});

test('a protocol that always aborts meets every requirement but one', () => {
  // Its coordinator expects a fourth vote.
  const aborting = system({
    nodes: 3,
    role: threePhase(4, 1, careful).roles[0],
    inputs: ['yes', 'yes', 'yes'],
  });
  expect(searchCrashes(aborting, 1, [consistency, veto, termination])).toBeNull();
  expect(searchCrashes(aborting, 1)).toBe('no needless abort');
});

test.each(['yes', 'ready', 'commit', 'abort'])(
  'the first repair refuses a deputy that always chooses %s',
  (choice) => {
    expect(testDeputy(ifAllUncertain(choice), [1]).map(summarize)).not.toContain('proved');
  },
);

const readyIf = (isEnough: (reports: string[]) => boolean) => (reports: string[]) =>
  ifAllUncertain(isEnough(reports) ? 'ready' : 'abort')(reports);

test.each([
  ['commits at once', hasty],
  ['aborts unless all are ready', readyIf((reports) => !reports.includes('yes'))],
  ['goes by its own status', readyIf(([own]) => own === 'ready')],
  ['follows the majority', readyIf((all) => all.filter((one) => one === 'ready').length > all.length / 2)],
])('a deputy that %s withstands one crash, but not two', (_, deputy) => {
  expect(testDeputy(deputy, [1]).map(summarize)).toEqual(['proved', 'proved']);
  expect(testDeputy(deputy, [2]).map(summarize)).toContain('consistency');
});

test.each([
  [3, 1],
  [4, 2],
  [5, 3],
])('three-phase commit is proved for %i nodes and %i crashes, and needs all its turns', (nodes, crashes) => {
  expect(searchCrashes(threePhase(nodes, crashes, careful), crashes)).toBe('proved');
  expect(searchCrashes(threePhase(nodes, crashes - 1, careful), crashes)).toBe('termination');
});

test('the second repair refuses a deputy that commits at once if two nodes are ready', async () => {
  const myCarefulDeputy = (reports: string[]) =>
    reports.filter((one) => one === 'ready').length >= 2 ? 'commit' : careful(reports);
  const { carefulRows } = await evaluateCells('03b', ['carefulRows'], { myCarefulDeputy });
  expect(carefulRows.map(summarize)).toContain('consistency');
  expect(carefulRows.at(-1)).toMatchObject({ nodes: 4, traitors: 3, property: 'consistency' });
});

const countReady = (reports: string[]): number => reports.filter((one) => one === 'ready').length;

test.each([
  ['commits if most are ready', (all: string[]) => (countReady(all) > all.length / 2 ? hasty : careful)(all)],
  ['becomes ready only if two are', readyIf((all) => countReady(all) >= 2)],
])('four nodes and three crashes break a deputy that %s', (_, deputy) => {
  expect(searchCrashes(threePhase(4, 3, deputy), 3)).toBe('consistency');
});

test('the partition splits three-phase commit, and blocks two-phase commit', () => {
  const decide = (protocol: System) =>
    run(system({ ...protocol, network: cells.cutOff })).end.nodes.map(({ decided }) => decided);
  expect(decide(threePhase(3, 1, careful))).toEqual(['commit', 'abort', 'abort']);
  expect(decide(twoPhase(3, 1, waits))).toEqual(['commit', undefined, undefined]);
});

const searchLosses = (protocol: System) =>
  tolerance(
    () => protocol,
    { nodes: [protocol.nodes] },
    { faults: { lose: 'any' }, properties: [consistency, veto], values },
  ).map(summarize);

test.each([3, 4])('among %i nodes, only a deputy that decides is unsafe under loss', (nodes) => {
  const protocols = [twoPhase(nodes, 1, waits), threePhase(nodes, 0, careful), threePhase(nodes, 1, careful)];
  expect(protocols.flatMap(searchLosses)).toEqual(['proved', 'proved', 'consistency']);
});

test('three phases are safe under any loss if their deputy waits instead of aborting', () => {
  const patient: Rule = (reports) => ifAllUncertain(reports.includes('ready') ? 'ready' : 'yes')(reports);
  const protocols = [patient, careful].map((deputy) => threePhase(3, 1, deputy));
  expect(protocols.flatMap(searchLosses)).toEqual(['proved', 'consistency']);
});

describe('two-phase commit whose leaders announce twice', () => {
  const findLeader = (round: number) => Math.floor((round - 1) / 3);
  const role = inRounds({
    rounds: 6,
    values: STATUSES,
    state: ({ input }) => ({ status: input === 'yes' ? 'yes' : 'abort' }),
    send(me, round, node) {
      const isLeader = node.id === findLeader(round);
      const speaks = round % 3 === 1 ? !isLeader : isLeader;
      return speaks ? me.status : null;
    },
    receive(me, heard, round, node) {
      const leader = findLeader(round);
      if (node.id !== leader) adopt(me, heard[leader] ?? me.status, node);
      else if (round % 3 === 1)
        adopt(me, (leader === 0 ? countVotes(3) : waits)(listReports(me, heard)), node);
    },
  });
  const announcingTwice = system({ nodes: 3, role, inputs: ['yes', 'yes', 'yes'] });

  test('stays safe under any loss', () => {
    expect(searchLosses(announcingTwice)).toEqual(['proved']);
  });

  test('closes most of the gap to three phases at 50% loss', () => {
    const [once, twice, three] = [twoPhase(3, 1, waits), announcingTwice, threePhase(3, 1, careful)].map(
      (protocol) => sampleLoss(protocol, 0.5).undecided,
    );
    expect(twice!.low).toBeGreaterThan(three!.high);
    expect(twice!.high).toBeLessThan((once!.low + three!.low) / 2);
  });

  test('decides more often than three phases at 20% loss', () => {
    const [twice, three] = [announcingTwice, threePhase(3, 1, careful)].map(
      (protocol) => sampleLoss(protocol, 0.2).undecided,
    );
    expect(twice!.high).toBeLessThan(three!.low);
  });
});

test.each([0.4, 0.6, 0.8])(
  'at a loss of %d, the experiment and its variations come out as described',
  (loss) => {
    const [none, one, two] = [0, 1, 2].map((deputies) => sampleLoss(threePhase(3, deputies, careful), loss));
    // Both votes arrive, and B misses A three times. C's report is lost, or C has missed A twice.
    const unsafe = (1 - loss) ** 2 * loss ** 3 * (loss + (1 - loss) * loss ** 2);
    expect(one!.unsafe.rate).toBeCloseTo(unsafe, 2);
    expect(two!.unsafe.rate).toBeGreaterThan(0.8 * unsafe);
    expect(sampleLoss(threePhase(5, 1, careful), loss).unsafe.rate).toBeLessThan(unsafe / 2);
    expect(one!.undecided.high).toBeLessThan(sampleLoss(twoPhase(3, 1, waits), loss).undecided.low);
    expect(one!.undecided.high).toBeLessThan(none!.undecided.low);
    expect(two!.undecided.rate).toBe(0);
  },
);
