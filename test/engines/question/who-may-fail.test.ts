// @module-tag long
/** A search never picks a node in `loyal`, and picks no other before all in `faulty`. */
import { describe, expect, test } from 'vitest';
import { formatFuzzing } from '../../../src/figures/narration/format-fuzzing.js';
import {
  type AnyRole,
  always,
  assignment,
  compare,
  consistency,
  curve,
  explore,
  fuzz,
  inRounds,
  lossCurve,
  machine,
  obedience,
  oralMessages,
  paxos,
  paxosRound,
  phaseKing,
  run,
  type System,
  sometimes,
  sweep,
  system,
  termination,
  tolerance,
  toleranceMap,
  totality,
  verify,
} from '../../../src/index.js';
import { captureWarnings } from '../compare/protocols.js';

const SHORT = { limits: { steps: 4_000 } };
const FEW = { ...SHORT, trials: 20, plans: 8, workers: 1 };
const SIDES = ['loyal', 'traitor'] as const;
const LISTS = { loyal: { loyal: [0] }, traitor: { faulty: [0] } };
const BROADCAST = {
  properties: [consistency, obedience, termination],
  values: [0, 1],
  timing: 'synchronous' as const,
};

const listRates = (rows: readonly { success: { rate: number } }[]) => rows.map((row) => row.success.rate);
const listFates = (row: Parameters<typeof run>[0]) =>
  run(row).end.nodes.map(({ byzantine, crashed }) => (byzantine ? 'lies' : crashed ? 'down' : 'up'));

// OM(1) among three generals: a lieutenant attacks only if both reports say so.
const inLockstep = inRounds({
  rounds: 2,
  values: [0, 1],
  state: ({ input }) => ({ order: input }),
  send: (me, round, node) => ((round === 1) === (node.id === 0) ? me.order : null),
  receive(me, heard, round, node) {
    if (node.id === 0) node.decide(me.order);
    else if (round === 1) me.order = heard[0] ?? 0;
    else node.decide(heard[1] === 1 && heard[2] === 1 ? 1 : 0);
  },
});
const withTimers = machine<
  { round: number; order: number; relayed: number },
  { type: 'Order'; bit: number },
  number
>({
  state: () => ({ round: 1, order: 0, relayed: 0 }),
  start(_, node) {
    if (node.id !== 0) return node.setTimer('round', 2);
    node.broadcast({ type: 'Order', bit: node.input });
    node.decide(node.input);
  },
  on: {
    Order(me, { bit }, from) {
      if (from !== 0) me.relayed = bit;
      else if (me.round === 1) me.order = bit;
    },
  },
  timer: {
    round(me, node) {
      if (me.round++ === 2) return node.decide(me.order === 1 && me.relayed === 1 ? 1 : 0);
      node.send(3 - node.id, { type: 'Order', bit: me.order });
      node.setTimer('round', 2);
    },
  },
});
const generals = (role: AnyRole, lists = {}) => system({ nodes: 3, role, inputs: [1, null, null], ...lists });

describe('three generals survive a traitorous commander, but not a traitorous lieutenant', () => {
  const forms = {
    'a built-in protocol': [oralMessages, {}],
    'a function that passes the parameter on': [
      ({ nodes, commander }: { nodes: number; commander: 'loyal' }) => oralMessages({ nodes, commander }),
      {},
    ],
    'a function that leaves it to the grid': [({ nodes }: { nodes: number }) => oralMessages({ nodes }), {}],
    'a twin in rounds': [() => generals(inLockstep), BROADCAST],
    'a twin as a machine': [() => generals(withTimers), BROADCAST],
  } as const;

  test.each(Object.entries(forms))('with `commander` in the grid of %s', (_, [protocol, question]) => {
    captureWarnings();
    const grid = { nodes: 3, traitors: 1, commander: SIDES };
    const rows = compare(protocol, grid, { ...FEW, ...question });
    expect(listRates(rows)).toEqual([0, 1]);
    expect(rows.map((row) => listFates(row)[0])).toEqual(['up', 'lies']);
    const sizes = tolerance(protocol, grid, { ...SHORT, ...question });
    expect(sizes.map(({ verdict }) => verdict === 'violated')).toEqual([true, false]);
  });

  test.each(SIDES)('with a %s commander in the call or in the lists', (commander) => {
    captureWarnings();
    const twins = [inLockstep, withTimers].map((role) => generals(role, LISTS[commander]));
    for (const protocol of [oralMessages({ nodes: 3, commander }), ...twins]) {
      expect(listRates(compare(protocol, { traitors: 1 }, { ...FEW, ...BROADCAST }))).toEqual([
        Number(commander === 'traitor'),
      ]);
      const { properties } = fuzz(protocol, { ...SHORT, ...BROADCAST, faults: { byzantine: 1 } });
      expect(properties.some(({ verdict }) => verdict === 'violated')).toBe(commander === 'loyal');
    }
  });

  test('a commander that is always the traitor casts no doubt on the result', () => {
    const readWarnings = captureWarnings();
    const agree = always(
      'lieutenants agree',
      ({ nodes: [, a, b] }) => [a!.decided, b!.decided].includes(undefined) || a!.decided === b!.decided,
    );
    const grid = { nodes: 3, traitors: 1, commander: 'traitor' };
    const [proved] = tolerance(() => generals(inLockstep), grid, { ...BROADCAST, properties: [agree] });
    expect(proved?.verdict).toBe('holds');
    const announcer = machine<object, { type: 'Order'; bit: number }, number>({
      state: () => ({}),
      start: (_, node) => node.broadcast({ type: 'Order', bit: node.input }),
    });
    const twoRoles = system({ ...generals(withTimers), role: (id) => (id === 0 ? announcer : withTimers) });
    const [searched] = tolerance(() => twoRoles, grid, { ...SHORT, ...BROADCAST, properties: [agree] });
    expect(searched).toMatchObject({ verdict: 'open', coverage: { neverRan: [] } });
    expect(readWarnings()).toBe('');
  });

  test('with `sender` in the grid of a built-in protocol that has a `commander`', () => {
    const rows = tolerance(oralMessages, { nodes: 3, traitors: 1, sender: SIDES }, SHORT);
    expect(rows).toMatchObject([
      { verdict: 'violated', loyal: [0] },
      { verdict: 'open', faulty: [0] },
    ]);
  });

  test('a function that passes all parameters on is not told to add a `king`', () => {
    const readWarnings = captureWarnings();
    compare((point: object) => oralMessages(point), { nodes: 3, traitors: 1, commander: SIDES }, FEW);
    expect(readWarnings()).not.toContain('king');
  });

  test("the default and 'worst' spare nobody", () => {
    // Without relays, only the commander can do harm.
    const grid = { nodes: 4, depth: 0, traitors: 1 };
    expect(listRates(compare(oralMessages, grid, FEW))).toEqual([0]);
    expect(listRates(compare(oralMessages, { ...grid, commander: ['worst', 'loyal'] }, FEW))).toEqual([0, 1]);
  });
});

describe('compare', () => {
  test('Paxos survives the crash of any minority that spares its leader', () => {
    const rows = compare(system({ ...paxos(), loyal: [0] }), { nodes: [3, 5], crashed: [1, 2] }, FEW);
    expect(listRates(rows)).toEqual([1, 0, 1, 1]);
  });

  test("a grid's `commander` adds to the lists of a copy of a built-in protocol", () => {
    captureWarnings();
    // Without relays, only the commander can do harm.
    const copy = (lists: object) => system({ ...oralMessages({ nodes: 4, depth: 0 }), ...lists });
    const grid = { traitors: 1, commander: 'loyal' };
    expect(listRates(compare(copy({ loyal: [1] }), grid, FEW))).toEqual([1]);
    expect(() => compare(copy({ faulty: [0] }), grid, FEW)).toThrow(/node 0 would be in both/);
  });

  test('the warning about a crashed leader names `loyal`', () => {
    const readWarnings = captureWarnings();
    compare(paxos, { nodes: 3, crashed: 1 }, FEW);
    expect(readWarnings()).toContain('system({ ...old, loyal: [0] })');
  });

  test('`down` obeys both lists, and leaves `faulty` to the traitors first', () => {
    const restricted = system({ ...paxosRound({ nodes: 5 }), loyal: [4], faulty: [1] });
    expect(listFates(compare(restricted, { down: 2 }, FEW)[0]!)).toEqual(['up', 'down', 'up', 'down', 'up']);
    const row = compare(
      oralMessages,
      { nodes: 4, depth: 0, traitors: 1, down: 1, commander: 'traitor' },
      FEW,
    )[0]!;
    expect(listFates(row)).toEqual(['lies', 'up', 'up', 'down']);
  });

  test('a traitorous commander is loyal where the grid has no traitors', () => {
    const build = ({ traitors }: { traitors: number }) =>
      oralMessages({ nodes: 3, traitors, commander: 'traitor' });
    expect(compare(build, { traitors: [0, 1] }, FEW).map((row) => listFates(row)[0])).toEqual(['up', 'lies']);
  });

  test('a scripted crash applies to a loyal node, which the caption then does not call loyal', () => {
    captureWarnings();
    const faults = { crash: [{ node: 0, at: 0 }] };
    const rows = compare(
      system({ ...paxosRound({ nodes: 5 }), loyal: [0, 1], faults }),
      { down: [0, 1] },
      FEW,
    );
    expect(listRates(rows)).toEqual([0, 0]);
    expect(curve(rows, { x: 'down', y: 'success' }).caption).toContain('Node 1 is never faulty.');
  });

  test('a loyal commander beside `crashed` brings no traitor', () => {
    const inGrid = compare(oralMessages, { nodes: 4, crashed: 1, commander: 'loyal' }, FEW)[0]!;
    const inCall = compare(oralMessages({ nodes: 4, commander: 'loyal' }), { crashed: 1 }, FEW)[0]!;
    for (const row of [inGrid, inCall]) {
      expect(listFates(row)).not.toContain('lies');
      expect(run(row).parameters.depth).toBe(1);
    }
  });

  test('a failure without traitors is not charged to a traitorous commander', () => {
    captureWarnings();
    const disobedient = inRounds({
      rounds: 1,
      values: [0, 1],
      send: (_me, _round, node) => node.input,
      receive: (_me, _heard, _round, node) => node.decide(0),
    });
    const options = { ...FEW, ...BROADCAST, properties: [obedience] };
    const grid = { traitors: [0, 1], loss: [0, 0.1], commander: 'traitor' };
    expect(listRates(compare(generals(disobedient), grid, options))).toEqual([0, 0, 1, 1]);
  });

  test("the grid's traitors follow the strategy in a protocol's call, as in a sweep", () => {
    captureWarnings();
    const build = (traitors: number) =>
      oralMessages({ nodes: 4, depth: 1, traitors, commander: 'loyal', strategy: 'liar' });
    const counts = [0, 1, 2];
    const rows = compare(({ traitors }) => build(traitors), { traitors: counts }, FEW);
    expect(listRates(rows)).toEqual([1, 1, 0]);
    expect(rows.map((row) => run(row).byzantine)).toEqual([[], [3], [2, 3]]);
    const both = () => compare(build(1), { traitors: 1, strategy: 'silent' });
    expect(both).toThrow(/Both the grid and the protocol's call have a `strategy`/);
  });
});

describe('a budget of crashes', () => {
  const idle = machine({
    state: () => ({}),
    start: (_, node) => node.setTimer('tick', 1),
    timer: { tick() {} },
  });
  const restricted = system({ nodes: 5, role: idle, loyal: [0], faulty: [1], symmetry: [[1, 2, 3, 4]] });
  const areDown = (...ids: number[]) =>
    sometimes(ids.join(' and '), ({ nodes }) => ids.every((id) => nodes[id]!.crashed));
  const properties = [areDown(0), areDown(1, 2), areDown(1, 4), areDown(2, 3)];
  const listFound = (result: { properties: readonly { verdict: string }[] }) =>
    result.properties.map(({ verdict }) => verdict === 'found');

  test.each([{}, { reduce: true }, { workers: 2 }])(
    'of explore keeps one for each node in `faulty`, with %o',
    (options) => {
      captureWarnings();
      const search = (crash: number) =>
        listFound(explore(restricted, { properties, faults: { crash }, ...options }));
      expect(search(1)).toEqual([false, false, false, false]);
      expect(search(2)).toEqual([false, true, true, false]);
      expect(search(3)).toEqual([false, true, true, true]);
    },
  );

  test('of explore does so for liveness, and after given moves', () => {
    captureWarnings();
    const announcer = machine<object, { type: 'News' }>({
      state: () => ({}),
      start: (_, node) => (node.id === 0 ? node.toEveryone({ type: 'News' }) : undefined),
      on: { News: (_me, _news, _from, node) => node.decide('heard') },
    });
    const judge = (lists: object) =>
      explore(system({ nodes: 4, role: announcer, ...lists }), {
        properties: [totality],
        faults: { crash: 2 },
      }).properties[0]!.verdict;
    expect([{ faulty: [0] }, { faulty: [1] }, { faulty: [1, 2] }, { loyal: [0] }].map(judge)).toEqual([
      'violated',
      'violated',
      'holds',
      'holds',
    ]);
    const from = [{ move: 'crash', node: 2 }] as const;
    expect(listFound(explore(restricted, { properties, faults: { crash: 2 }, from }))).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  test.each(['asynchronous', 'synchronous'] as const)('of fuzz does so with %s timing', (timing) => {
    captureWarnings();
    const talker = machine<object, { type: 'Hello' }>({
      state: () => ({}),
      start: (_, node) => node.broadcast({ type: 'Hello' }),
      on: { Hello() {} },
    });
    const talking = system({ ...restricted, role: talker });
    const found = fuzz(talking, { properties, faults: { crash: 2 }, timing, limits: { steps: 20_000 } });
    expect(listFound(found)).toEqual([false, true, true, false]);
  });

  test('beside a traitor takes what that leaves of `faulty`', () => {
    captureWarnings();
    const onlyListed = always('only listed nodes fail', ({ nodes }) =>
      nodes.every((node, id) => id === 1 || id === 2 || !(node.crashed || node.byzantine)),
    );
    const both = sometimes('both fail', ({ nodes }) => nodes[1]!.crashed && nodes[2]!.byzantine);
    const king = system({ ...phaseKing({ nodes: 5, depth: 2 }), faulty: [1, 2] });
    const options = {
      properties: [onlyListed, both],
      faults: { byzantine: 1, crash: 1 },
      limits: { steps: 20_000 },
    };
    expect(
      fuzz(king, { ...options, timing: 'synchronous' }).properties.map(({ verdict }) => verdict),
    ).toEqual(['open', 'found']);
  });

  test('that explore cannot divide is refused with a budget that works', () => {
    const search = (crash: number | { nodes: number[]; atMost: number }) => () =>
      explore(restricted, { properties, faults: { crash, recover: 1 } });
    expect(search(2)).toThrow('crash: { nodes: [1, 2], atMost: 2 }');
    captureWarnings();
    expect(listFound(search({ nodes: [1, 2], atMost: 2 })())).toEqual([false, true, false, false]);
  });
});

describe('refusals', () => {
  const mostlyLoyal = system({ nodes: 4, role: inLockstep, inputs: [1, null, null, null], loyal: [0, 1, 2] });

  test.each(
    Object.entries({
      'traitors in compare': () => compare(mostlyLoyal, { traitors: 2 }),
      'crashed in compare': () => compare(mostlyLoyal, { crashed: 2 }),
      'down in compare': () => compare(mostlyLoyal, { down: 2 }),
      'down and traitors': () => compare(mostlyLoyal, { down: 1, traitors: 1 }),
      'down in sweep': () => sweep(() => mostlyLoyal, { down: 2 }),
      tolerance: () => tolerance(() => mostlyLoyal, { nodes: 4, traitors: 2 }, BROADCAST),
      explore: () => explore(mostlyLoyal, { faults: { crash: 2 } }),
      fuzz: () => fuzz(mostlyLoyal, { ...BROADCAST, faults: { byzantine: 1, crash: 1 } }),
    }),
  )('more faults than `loyal` leaves: %s', (_, call) => {
    expect(call).toThrow(/With loyal: \[0, 1, 2\], only \d of the 4 nodes can still fail/);
  });

  test.each(['loyal', 'faulty'])('`%s` in a grid, with the form that works', (list) => {
    const grid = { nodes: 3, traitors: 1, [list]: [0] };
    const advice = `system({ ...old, ${list}: [`;
    expect(() => compare(() => generals(inLockstep), grid, BROADCAST)).toThrow(advice);
    expect(() => tolerance(() => generals(inLockstep), grid, BROADCAST)).toThrow(advice);
  });

  test('positions in a grid get the form that works', () => {
    expect(() => compare(phaseKing, { nodes: 4, traitor: [0, 1] })).toThrow('faulty: [position]');
    expect(() => compare(phaseKing, { traitors: [[3], [0]] as never })).toThrow('faulty: [position]');
  });

  test('a node in both lists, or in none of the system', () => {
    expect(() => generals(inLockstep, { loyal: [1], faulty: [1] })).toThrow(/Node 1 is in both/);
    expect(() => generals(inLockstep, { loyal: [3] })).toThrow(/Each node in `loyal`/);
    expect(() => compare(mostlyLoyal, { traitors: 1, commander: 'traitor' })).toThrow(
      /node 0 would be in both/,
    );
    const shrunk = () => compare(system({ ...paxos(), faulty: [4] }), { nodes: 3, crashed: 1 });
    expect(shrunk).toThrow(/lists node 4 .* only 3 nodes/);
  });
});

describe('captions and proofs name the restriction', () => {
  const options = { ...FEW, ...BROADCAST };
  const captionOf = (rows: readonly object[], x: string) => curve(rows, { x, y: 'success' }).caption;

  test('for each value of an axis', () => {
    const rows = compare(generals(inLockstep), { traitors: 1, commander: SIDES }, options);
    expect(captionOf(rows, 'commander')).toContain(
      'For commander “loyal”, node 0 is never faulty; for commander “traitor”, node 0 is the first to be made faulty.',
    );
    const placed = compare(
      ({ position }) => generals(inLockstep, { faulty: [position] }),
      { traitors: 1, position: [0, 1, 2] },
      options,
    );
    expect(listRates(placed)).toEqual([1, 0, 0]);
    expect(captionOf(placed, 'position')).toContain(
      'The node that “position” names is the first to be made faulty.',
    );
  });

  test.each(['strongest', 'silent', 'random'])(
    'and say if the search chose the positions of %s traitors',
    (strategy) => {
      captureWarnings();
      const caption = (commander: string) =>
        captionOf(
          compare(oralMessages, { nodes: 4, depth: 0, traitors: [0, 1], strategy, commander }, FEW),
          'traitors',
        );
      expect(caption('worst')).toContain('in the worst positions found');
      expect(caption('traitor')).not.toContain('positions');
    },
  );

  test('if the search replaces a scripted fault of a loyal node', () => {
    captureWarnings();
    const size = { nodes: 3, traitors: 1 };
    const scripted = () => system({ ...oralMessages(size), loyal: [1, 2] });
    expect(tolerance(scripted, size, SHORT)[0]?.loyal).toEqual([1, 2]);
    const crashing = generals(inLockstep, { loyal: [1, 2], faults: { crash: [{ node: 1, at: 1 }] } });
    const [proof] = tolerance(() => crashing, size, { ...BROADCAST, faults: {} });
    expect(proof).toMatchObject({ verdict: 'holds', loyal: [1, 2] });
    expect(explore(crashing, { faults: { crash: 1 }, limits: { states: 100 } }).loyal).toEqual([1, 2]);
  });

  test('but call no node loyal that a budget lists', () => {
    captureWarnings();
    const spared = system({ nodes: 4, role: inLockstep, inputs: [1, null, null, null], loyal: [0, 1] });
    for (const faults of [
      { byzantine: 1, crash: { nodes: [0], atMost: 1 } },
      { byzantine: { 0: [] }, crash: 1 },
    ])
      expect(fuzz(spared, { ...SHORT, ...BROADCAST, faults }).loyal).toEqual([1]);
  });

  test('and a search that may pick the commander does not print its default, loyal', () => {
    captureWarnings();
    const found = fuzz(oralMessages({ nodes: 3 }), { ...SHORT, ...BROADCAST, faults: { byzantine: 1 } });
    expect(formatFuzzing(found, null)).toMatch(/^oral-messages: nodes 3, depth 1, loss 0, seed 1\n/);
  });

  test('and a search without properties says that it has checked none', () => {
    captureWarnings();
    expect(formatFuzzing(fuzz(oralMessages({ nodes: 3 }), SHORT), null)).toContain('No property was checked');
  });

  test('in a map, a sweep, and the result of verify', () => {
    const rows = tolerance(() => generals(inLockstep, LISTS.traitor), { nodes: 3, traitors: 1 }, BROADCAST);
    expect(rows[0]).toMatchObject({ verdict: 'holds', faulty: [0] });
    expect(toleranceMap(rows).caption).toContain('Node 0 is the first to be made faulty.');
    const round = system({ ...paxosRound({ nodes: 3 }), faulty: [0] });
    const swept = sweep(() => round, { down: [0, 1], loss: [0, 0.1] }, { trials: 20 });
    expect(lossCurve(swept).caption).toContain('Node 0 is the first to be made faulty.');
    expect(verify(round, { properties: [consistency], faults: { crash: 1 } }).message).toContain(
      'node 0 is the first to be made faulty',
    );
  });
});

describe('a check', () => {
  const prove = (build: () => System) =>
    tolerance(build, { nodes: 3, traitors: 1 }, BROADCAST)[0]!.verdict === 'holds';
  const sparing = () => generals(inLockstep, LISTS.traitor);
  const judge = <Answer>(checks: (answer: Answer) => boolean, answer: Answer) =>
    assignment<Answer>({ name: 'threeGenerals', points: 1, checks })(answer).verdict;

  test('takes no list from an answer', () => {
    expect(prove(sparing)).toBe(true);
    expect(judge((answer) => prove(answer), sparing)).toBe('wrong');
    expect(judge((answer) => prove(() => answer), sparing())).toBe('wrong');
    expect(judge((answer) => prove(answer.build), { build: sparing })).toBe('wrong');
    const survives = (answer: System) =>
      compare(answer, { nodes: 3, crashed: 1 }, FEW)[0]!.success.rate === 1;
    captureWarnings();
    expect(judge(survives, system({ ...paxos(), loyal: [0] }))).toBe('wrong');
  });

  test('keeps its own lists, and gets the very answer if there are none', () => {
    const answer = () => generals(inLockstep);
    expect(judge((build) => prove(() => system({ ...build(), faulty: [0] })), answer)).toBe('right');
    expect(judge((build) => build === answer && !prove(build), answer)).toBe('right');
  });
});
