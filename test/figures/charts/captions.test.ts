// @module-tag long
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  always,
  attackIn,
  commit,
  compare,
  consistency,
  counterexample,
  curve,
  distribution,
  fuzz,
  heatMap,
  inRounds,
  lossCurve,
  machine,
  majorityVote,
  oralMessages,
  type Property,
  panels,
  pareto,
  paxos,
  paxosRound,
  raft,
  referencePaxos,
  run,
  sample,
  signedMessages,
  spaceTime,
  sweep,
  system,
  table,
  termination,
  tolerance,
  twoGenerals,
} from '../../../src/index.js';
import { captureWarnings } from '../../engines/compare/protocols.js';

const OPTIONS = { trials: 40, workers: 1 };
const loss = [0, 0.3];

/** Node 0 announces a value. A run succeeds if at least `needed` nodes decide it. */
function announce(needed: number, value: string | number[] = 'commit') {
  const role = machine<object, { type: 'Commit' }>({
    state: () => ({}),
    start(_, node) {
      if (node.id === 0) node.toEveryone({ type: 'Commit' });
    },
    on: {
      Commit(_, _message, _from, node) {
        node.decide(value);
      },
    },
  });
  return system({
    nodes: 4,
    role,
    outcomes: { success: (end) => end.nodes.filter(({ decided }) => decided !== undefined).length >= needed },
  });
}

const readBelow = async (value: object): Promise<string> =>
  (await Reflect.get(value, Symbol.for('quorumlab.display.below'))())['text/html'];
const readTable = (value: object): string =>
  Reflect.get(value, Symbol.for('Jupyter.display'))()['text/plain'];
const timed = compare(paxos, { nodes: 5, delay: 'uniform:1:4', loss: [0, 0.3, 0.5] }, OPTIONS);

test('a caption says what is plotted, for which settings, and how it was sampled', () => {
  const { caption } = lossCurve(sweep(paxosRound, { nodes: [3, 5], loss: [0, 0.9] }, OPTIONS));
  expect(caption).toMatch(/^Success rate against message loss, for one Paxos round, with 3 or 5 nodes\./);
  expect(caption).toMatch(/exact.*40 trials.*95% confidence intervals\.$/);
});

test('no chart of a user’s protocol has an identifier or a placeholder in its caption', () => {
  const rows = compare(({ q1 }: { q1: number }) => announce(q1), { q1: [2, 4], loss }, OPTIONS);
  expect(lossCurve(rows).caption).toContain('with 4 nodes and q1 = 2 or 4');
  for (const { caption } of [
    lossCurve(rows),
    lossCurve(rows, { failure: true }),
    heatMap(rows),
    distribution(rows),
  ]) {
    expect(caption).not.toMatch(/outcome|system|seed|undefined|Success means|'/);
    expect(caption.split(' ').length).toBeLessThan(50);
  }
});

test('different meanings of success are mentioned only where success is shown', async () => {
  captureWarnings();
  const rows = compare({ All: announce(4), Most: announce(3) }, { loss }, OPTIONS);
  for (const y of ['success', 'unsafe', 'messages']) {
    const figure = curve(rows, { x: 'loss', y });
    const mentions = [
      figure.caption.includes('like for like'),
      readTable(table(rows, { columns: ['protocol', 'loss', y] })).includes('like for like'),
      (await readBelow(panels([figure]))).includes('<details open>'),
    ];
    expect(mentions, y).toEqual(Array(3).fill(y === 'success'));
  }
});

test('different ways of counting are mentioned only where messages are shown, also in a formula', () => {
  captureWarnings();
  const rows = compare({ paxos, raft }, { delay: 5, loss: [0, 0.1] }, { ...OPTIONS, trials: 3 });
  expect(lossCurve(rows, { exact: false }).caption).not.toContain('first success');
  expect(curve(rows, { x: 'loss', y: (row) => row.messages.mean / 5 }).caption).toMatch(
    /like for like.*first success/,
  );
});

test.each(['time', 'time median', 'time p95'])('%s has its trials, and is among the successful runs', (y) => {
  const { caption, layout } = curve(timed, { x: 'loss', y });
  expect(caption).toMatch(/40 trials.*over the successful runs/);
  expect(JSON.stringify(layout)).toContain('Open markers');
});

test('panels state once what they share', () => {
  const { caption } = panels(['success', 'time', 'messages'].map((y) => curve(timed, { x: 'loss', y })));
  for (const text of ['Paxos', '5 nodes', '1 to 4 ms', '40 trials'])
    expect(caption.split(text), text).toHaveLength(2);
  const sizes = [3, 5].map((nodes) =>
    lossCurve(sweep(paxos, { nodes, rounds: [1, 2, 3], loss }, OPTIONS), { exact: false }),
  );
  expect(panels(sizes).caption).toMatch(
    /for Paxos, with at most 1, 2 or 3 rounds\. \(a\) With 3 nodes\..*\(b\) With 5 nodes\./,
  );
});

test('panels keep a protocol’s name whole, whatever words it contains', () => {
  const plot = (name: string) => lossCurve(compare({ [name]: announce(4) }, { loss }, OPTIONS));
  const { caption } = panels([plot('Eager, with acks and retries'), plot('Lazy, with acks and timers')]);
  expect(caption).toContain(
    'against message loss, with 4 nodes. (a) For Eager, with acks and retries. (b) For Lazy, with acks and timers.',
  );
});

test('a panel whose caption the user has replaced keeps those words', () => {
  const figure = curve(timed, { x: 'loss', y: 'success' });
  const { caption } = panels([
    figure,
    { ...figure, caption: 'My own words, with 5 nodes.' } as typeof figure,
  ]);
  expect(caption).toMatch(
    /^\(a\) Success rate against message loss, for Paxos.* \(b\) My own words, with 5 nodes\.$/,
  );
});

test.each([
  ['retries', 'retries = 1 or 3', 'against retries'],
  ['copies', 'copies = 1 or 3', 'against copies'],
  ['interval_ms', 'interval = 1 or 3 ms', 'against interval'],
  ['rounds', '1 or 3 rounds', 'against the number of rounds'],
  ['timeout', 'a timeout of 1 or 3 ms', 'against timeout'],
])('a user’s parameter %s is plain unless its name has a fixed meaning', (name, setting, axis) => {
  const build = (point: Record<string, number>) => announce(point[name]!);
  const rows = compare(build, { [name]: [1, 3], loss }, OPTIONS);
  expect(lossCurve(rows).caption).toContain(setting);
  expect(curve(rows, { x: name, y: 'success' }).caption).toContain(`${axis},`);
});

test('a Pareto delay is described by its minimum and its shape, however it was written', () => {
  const build = ({ delay }: { delay: string }) => system({ ...announce(4), network: { delay } });
  const figure = lossCurve(compare(build, { delay: ['pareto:3:2', 'uniform:1:4'], loss }, OPTIONS));
  const words = 'Pareto delays of minimum 2 ms and shape 3';
  expect(figure.caption).toContain(words);
  expect(figure.data.map(({ name }) => name)).toContain(words);
  const slow = system({ ...announce(4), network: { delay: pareto({ least: 2, shape: 3 }) } });
  const rows = [1, 2].map((x) => ({ x, ...sample(slow, OPTIONS) }));
  expect(curve(rows, { x: 'x', y: 'success' }).caption).toContain(words);
});

test('the diagram of a run that violates termination names the undecided nodes, and leaves out a long wait for timers that do nothing', () => {
  const wait = (timeout: number, gives: boolean) => {
    const role = machine<object, { type: 'Ask' }>({
      state: () => ({}),
      start(_, node) {
        if (node.id === 0) node.decide('go');
        else node.send(0, { type: 'Ask' });
        node.setTimer('patience', timeout);
      },
      on: { Ask() {} },
      timer: {
        patience(_, node) {
          if (gives && node.id === 1) node.decide('go');
        },
      },
    });
    // A call with the built-in property is refused, because these nodes never decide.
    const properties = [{ ...termination }];
    const [row] = compare(
      system({ nodes: 3, role, inputs: ['go', 'go', 'go'] }),
      {},
      { ...OPTIONS, properties },
    );
    return (to?: number) => spaceTime(row!, { names: ['server', 'A', 'B'], ...(to && { to }) }).caption;
  };
  expect(wait(20, false)()).toMatch(
    /violates “termination”\..*A and B have not decided\..*of a run of 20 ms/,
  );
  expect(wait(20, true)()).toContain('server and A have decided go; B has not decided.');
  for (const whole of [wait(20, true)(), wait(2, false)(), wait(20, false)(20)])
    expect(whole).not.toContain('of a run of');
});

test('the diagram of the two generals says in words what is unsafe', () => {
  const [row] = compare(twoGenerals, { messages: 2, loss: 0.5 }, OPTIONS);
  expect(spaceTime(row!).caption).toContain('It is unsafe: one general attacks alone.');
});

test('among lines of one result against another, the one with the most room names all its points', () => {
  const tries = [1, 2, 3, 4, 5, 6, 8];
  const rows = tries.flatMap((n) => [
    // This line is the wider one, but its points crowd at one end.
    { protocol: 'Crowded', tries: n, cost: 100 / n ** 3, gain: 1 },
    { protocol: 'Spread', tries: n, cost: 10 * n, gain: 10 + 5 * n },
    // This line has the widest gap, but no points between its ends.
    ...(n === 1 || n === 8 ? [{ protocol: 'Short', tries: n, cost: 12 * n, gain: 5 }] : []),
  ]);
  const { caption, layout } = curve(rows, { x: 'cost', y: 'gain', along: 'tries' });
  expect(caption).toContain('Lines join the points for 1, 2, 3, 4, 5, 6 and 8 tries.');
  const labels = layout.annotations as { text: string; y: number }[];
  for (const n of [2, 3, 4, 5, 6])
    expect(labels.filter(({ text }) => text === `${n} tries`).map(({ y }) => y > 10)).toEqual([true]);
});

test('a caption gives the extreme value of a line that only seems to be at 0% or 100%', () => {
  const rates = { Safe: [0, 0], Rare: [0.004, 0.019], Often: [0.1, 0.9], Nearly: [1, 0.985], Always: [1, 1] };
  const rows = Object.entries(rates).flatMap(([protocol, own]) =>
    own.map((rate, i) => ({ protocol, nodes: 3 + i, rate })),
  );
  const plot = (more = {}) => curve(rows, { x: 'nodes', y: 'rate', percent: true, ...more }).caption;
  expect(plot().match(/The line for .*?%\.(?!\d)/g)).toEqual([
    'The line for “Rare” is not at 0%, but reaches 1.9%.',
    'The line for “Nearly” is not at 100%, but falls to 98.5%.',
  ]);
  expect(plot({ yType: 'log' })).not.toContain('is not at');
});

test('the extreme value of such a line is that of its exact curve, and is never rounded to 0% or 100%', () => {
  const rows = ['Never', 'Always', 'Often'].flatMap((protocol, i) =>
    [3, 4].map((nodes) => ({ protocol, nodes, rate: [0, 1, 0.5][i] })),
  );
  const exact = [() => 4e-6, () => 0.999996, () => 0.5];
  const { caption } = curve(rows, { x: 'nodes', y: 'rate', percent: true, exact });
  expect(caption).toContain('The line for “Never” is not at 0%, but reaches 0.0004%.');
  expect(caption).toContain('The line for “Always” is not at 100%, but falls to 99.9996%.');

  const flat = [() => 0, () => 1, () => 0.5];
  const measured = rows.map((row) => ({ ...row, rate: row.rate || 0.01 }));
  const missed = curve(measured, { x: 'nodes', y: 'rate', percent: true, exact: flat }).caption;
  expect(missed.match(/The [^.]* is not at .*?%\.(?!\d)/g)).toEqual([
    'The measured rate for “Never” is not at 0%, but reaches 1%.',
  ]);
});

test('the diagram of an attack does not name the scripted traitors that the search has replaced', () => {
  const { run: attack } = attackIn(tolerance(oralMessages, { nodes: [3], traitors: [1] }, { workers: 1 }));
  expect(spaceTime(attack).caption).not.toMatch(/strategy|commander/);
});

test('the diagram of a search names the scripted traitors that it has kept', () => {
  const scripted = oralMessages({ nodes: 3, commander: 'loyal', strategy: 'split' });
  const idle = always('nobody decides', ({ nodes }) => nodes.every(({ decided }) => decided === undefined));
  const found = fuzz(scripted, {
    timing: 'synchronous',
    properties: [idle],
    limits: { steps: 2_000 },
    workers: 1,
  });
  expect(spaceTime(found.properties[0]!.run!).caption).toContain('a loyal commander and the split strategy');
});

test.each([
  ['silence', true, (heard: unknown[]) => !heard.includes(null)],
  ['a lie', false, (heard: unknown[]) => !heard.includes(1)],
])('the diagram of an attack by %s says whether the traitor sends nothing', (_, isSilent, isContent) => {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: () => 0,
    receive(_me, heard, _round, node) {
      if (isContent(heard)) node.decide(0);
    },
  });
  const waiting = ({ nodes }: { nodes: number }) => system({ nodes, role, inputs: Array(nodes).fill(0) });
  const verdicts = tolerance(
    waiting,
    { nodes: [3], traitors: [1] },
    { properties: [termination], workers: 1 },
  );
  expect(spaceTime(attackIn(verdicts).run).caption.includes('which sends nothing.')).toBe(isSilent);
});

test('a caption that calls a protocol unsafe also names those whose trials were unsafe', () => {
  captureWarnings();
  const flood = (rounds: number) =>
    system({
      nodes: 3,
      inputs: [0, 1, 1],
      role: inRounds({
        rounds,
        values: [0, 1],
        state: ({ input }) => ({ least: input }),
        send: (me) => me.least,
        receive(me, heard, round, node) {
          if (heard.includes(0)) me.least = 0;
          if (round === rounds) node.decide(me.least);
        },
      }),
    });
  // With one round, most runs are unsafe. With eight, hardly any is.
  const rows = compare({ Hasty: () => flood(1), Patient: () => flood(8) }, { loss }, OPTIONS);
  const hasty = '“Hasty” is not safe: some trials were unsafe.';
  const ofSuccess = lossCurve(rows, { exact: false }).caption;
  expect(ofSuccess).toContain(hasty);
  expect(ofSuccess).toContain('“Patient” is not safe: an unsafe run exists');
  expect(curve(rows, { x: 'loss', y: (row) => row.unsafe + row.undecided }).caption).toContain(hasty);
  const ofUnsafe = lossCurve(rows, { exact: false, outcomes: ['unsafe'] }).caption;
  expect(ofUnsafe).toContain('“Patient” is not safe');
  expect(ofUnsafe).not.toContain(hasty);
});

test('a caption says that a safe run may fail only if success demands more than safety', () => {
  // A node decides only if it has heard everyone, and then they all know the same.
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, heard, _round, node) {
      if (!heard.includes(null)) node.decide(heard.includes(0) ? 0 : 1);
    },
  });
  const careful = system({ nodes: 3, role, inputs: [0, 1, 1] });
  const plot = (properties: Property[]) =>
    lossCurve(compare(careful, { loss }, { ...OPTIONS, properties }), { exact: false }).caption;
  expect(plot([consistency, termination])).toMatch(/proved safe under any loss.*A safe run may still fail/);
  expect(plot([consistency])).toContain('proved safe under any loss');
  expect(plot([consistency])).not.toContain('may still fail');
});

test('a caption with traitors says whether the inputs were searched', () => {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive: (_me, heard, _round, node) => node.decide(heard.filter(Boolean).length > 1 ? 1 : 0),
  });
  const vote = system({ nodes: 4, role, inputs: [1, 1, 1, 1] });
  const plot = (values: number[] | 'fixed') =>
    curve(compare(vote, { traitors: [1, 2], strategy: 'silent' }, { ...OPTIONS, values }), {
      x: 'traitors',
      y: 'success',
    }).caption;
  expect(plot([0, 1])).toContain('Inputs are the worst found.');
  expect(plot('fixed')).not.toContain('Inputs are the worst');

  // An outcome `success` may be written for the system's own inputs, so they are kept.
  captureWarnings();
  const judged = system({ nodes: 4, role, inputs: [0, 1, 1, 1], outcomes: { success: () => true } });
  const both = compare({ vote, judged }, { traitors: [1, 2], strategy: 'silent' }, OPTIONS);
  const { caption } = curve(both, { x: 'traitors', y: 'success' });
  expect(caption).toContain('For “vote”, inputs are the worst found.');
  expect(caption).toContain('The inputs of “judged” are fixed at');
});

test('a label of a sweep is kept although it starts with the experiment’s name', () => {
  const swept = (nodes: number) => sweep(paxosRound, { nodes, loss }, OPTIONS);
  expect(lossCurve({ 'paxos-round (small)': swept(3), Large: swept(5) }).caption).toContain(
    'for paxos-round (small)',
  );
});

test('the provenance has each protocol’s settings that the caption leaves out', () => {
  captureWarnings();
  const { caption, provenance } = lossCurve(
    compare({ Raft: raft, Mine: announce(4) }, { loss }, { trials: 3, seed: 77 }),
  );
  expect(caption).not.toMatch(/150|77/);
  expect(provenance!.sources).toMatchObject([
    { system: 'Raft', seed: 77, parameters: { least: 150, loss } },
    { system: 'Mine', parameters: { nodes: 4, delay: 'constant:1' } },
  ]);
});

test.each(['md', 'tex'])(
  'a table saved as .%s states its fixed settings, and what time averages',
  async (ending) => {
    const folder = await mkdtemp(join(tmpdir(), 'captions-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const path = await table(timed, { columns: ['loss', 'time'] }).save(join(folder, `time.${ending}`));
    expect(await readFile(path, 'utf8')).toMatch(
      /Paxos, with 5 nodes, at most 3 rounds and uniform delays of 1 to 4 ms.*averaged over the successful runs/,
    );
  },
);

test('a failing run has neither its steps nor a truncated value', async () => {
  const long = Array.from({ length: 30 }, (_, i) => i);
  const html = await readBelow(lossCurve(compare(announce(4, long), { loss }, OPTIONS)));
  expect(html).toContain('value #1');
  expect(html.replace(/<img [^>]*>/, '')).not.toMatch(/…|<ol/);
});

test('success is not defined if all protocols solve the same textbook problem', () => {
  const { caption } = lossCurve(compare({ oralMessages, signedMessages }, { nodes: 5, loss }, OPTIONS), {
    exact: false,
  });
  expect(caption).not.toMatch(/success means/i);
  expect(caption.split('. ').length).toBeLessThanOrEqual(3);
  expect(lossCurve(timed).caption).toContain('Success means that the leader decides');
});

test('the coordinator’s crash is stated once', () => {
  const { caption } = lossCurve(compare(commit, { crash: 0.2, loss }, OPTIONS), { exact: false });
  expect(caption.match(/20%/g)).toHaveLength(1);
  expect(caption).toContain('coordinator');
});

test('a user’s protocol is not described as the built-in one of the same name', () => {
  expect(lossCurve(compare({ snapshot: announce(4) }, { loss }, OPTIONS)).caption).toContain('for snapshot,');
});

test('the percentiles of several lines take one sentence', () => {
  expect(distribution(timed, 'time', { level: 0.6 }).caption).toMatch(
    /Rings mark the sampled 60% quantile: [\d.]+ ms for loss 0% and [\d.]+ ms for loss 30%; no other line reaches it\./,
  );
});

test('the diagram of a row names its protocol and settings', () => {
  const [row] = compare({ Mine: announce(4) }, { loss: 0.3 }, OPTIONS);
  expect(spaceTime(row!).caption).toMatch(/^One run of Mine, with 4 nodes and 30% message loss\./);
});

test('the diagram of a failure says what is violated, and how the run was found', () => {
  const [row] = compare({ Vote: majorityVote }, { nodes: 3, traitors: 1, strategy: 'crash' }, OPTIONS);
  const crash = spaceTime(row!);
  expect(crash.caption).toMatch(/worst crash found\. It violates “consistency”/);
  expect(crash.provenance?.sources).toMatchObject([{ system: 'Vote', parameters: { strategy: 'crash' } }]);

  const broken = referencePaxos({ acceptors: 2, mutant: 'half-quorum' });
  expect(spaceTime(counterexample(broken, consistency)).caption).toMatch(
    /^One run of Paxos.*violates “consistency”/,
  );
});

test('the table of a renamed time keeps its caveat, and has no other result', () => {
  const renamed = timed.map(({ loss, time, success }) => ({ loss, latency: time, ok: success }));
  const text = readTable(table(curve(renamed, { x: 'loss', y: 'latency' }).rows));
  expect(text).toMatch(/latency.*averaged over the successful runs/is);
  expect(text).not.toMatch(/\bok\b/i);
});

test('a start that the grid delays is not called a crash', () => {
  const late = ({ gap }: { gap: number }) =>
    system({ ...announce(4), faults: { crash: [{ node: 0, at: 0, recoverAfter: gap }] } });
  const { caption } = curve(compare(late, { gap: [1, 2] }, OPTIONS), { x: 'gap', y: 'success' });
  expect(caption).toContain('node 0 starting at 1 or 2 ms');
});

test('a line that never crosses the level gets a sentence after those that do', () => {
  const rows = compare(({ q1 }: { q1: number }) => announce(q1), { q1: [0, 4], loss }, OPTIONS);
  expect(lossCurve(rows, { level: 0.8 }).caption).toMatch(
    /Rings mark .* for q1 = 4\. The line for q1 = 0 stays above 80%/,
  );
});

test('a caption names two-phase commit, and says when a run is undecided', () => {
  const { caption } = curve(compare(commit, { loss }, OPTIONS), { x: 'loss', y: 'undecided' });
  expect(caption).toMatch(
    /for two-phase commit, with 4 nodes\..*undecided if it is safe, but a correct node/,
  );
});

test('the provenance of a row’s diagram names its random stream', () => {
  expect(spaceTime(timed[1]!).provenance?.sources).toMatchObject([{ parameters: { loss: 0.3, point: 1 } }]);
});

test('a run with chosen losses is not captioned with a loss rate', () => {
  const lossy = paxosRound({ nodes: 3, loss: 0.2 });
  expect(spaceTime(run(lossy)).caption).toContain('20% message loss');
  expect(spaceTime(run(lossy, { lose: [] })).caption).not.toContain('20%');
});

test('a time to success comes with the meaning of success', () => {
  expect(distribution(timed, 'time').caption).toContain('Success means that the leader decides');
});

test('the table of a time curve has only its axes, and states the rest in its note', () => {
  const { rows } = curve(timed, { x: 'loss', y: 'time' });
  expect(readTable(table(rows))).toMatch(
    /^ *Message loss \(%\) +Mean time \(ms\)\n.*Paxos, with 5 nodes.*1 to 4 ms.*40 trials/s,
  );
  expect(readTable(table(rows, { columns: ['nodes', 'messages mean'] }))).toContain('Mean messages');
});

test('the table of a distribution does not call its times averages', () => {
  expect(readTable(table(distribution(timed, 'time').rows))).not.toContain('averaged');
});

test('a renamed time is still described as one', () => {
  const renamed = timed.map((row) => ({ loss: row.loss, wait: row.time }));
  for (const text of [readTable(table(renamed)), curve(renamed, { x: 'loss', y: 'wait' }).caption])
    expect(text).toMatch(/1 to 4 ms.*40 trials.*over the successful runs/);
});

test('a table has no column for the label of a single unnamed protocol', () => {
  expect(readTable(table(compare(() => announce(4), { loss }, OPTIONS)))).not.toMatch(/protocol/i);
});

test('a name of one letter keeps its case on axes, on a colour bar and in captions', () => {
  const rows = [1, 2].flatMap((n) => [1, 2].map((k) => ({ n, k, p: n / k, T_ms: n, t_ms: k })));
  const map = heatMap(rows, { x: 'n', y: 'k', value: 'p' });
  const figures = [curve(rows, { x: 'n', y: 'p' }), curve(rows, { x: 't_ms', y: 'T_ms' }), map];
  expect(figures.map(({ layout }) => layout)).toMatchObject(
    [
      ['n', 'p'],
      ['t (ms)', 'T (ms)'],
      ['n', 'k'],
    ].map(([x, y]) => ({ xaxis: { title: { text: x } }, yaxis: { title: { text: y } } })),
  );
  expect(figures.map(({ caption }) => caption.split(/[,.]/)[0])).toEqual([
    'p against n',
    'T against t',
    'p by n and k',
  ]);
  expect(JSON.stringify([map.data, map.layout])).not.toMatch(/"[NKP]"/);
});
