/** A newcomer's first attempts, each mended only by what its cell prints. */
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;

beforeAll(async () => {
  kernel = await Client.start();
});

afterAll(() => kernel.close());

/** Runs a cell that fails, and returns its errors without their locations and source lines. */
async function fail(code: string): Promise<string> {
  const { reply } = await kernel.run(code);
  expect(reply.status, code).toBe('error');
  return stripVTControlCharacters(reply.traceback.join('\n')).replace(/\n(Cell \[| +\d* \|).*/g, '');
}

/** Runs a cell that works, and returns its warnings. */
async function warn(code: string): Promise<string> {
  const { reply, stderr } = await kernel.run(code);
  expect(reply.traceback, code).toBeUndefined();
  return stderr;
}

/** Runs a cell that works without a warning, and returns what it prints. */
async function succeed(code: string): Promise<string> {
  const { reply, stdout, stderr } = await kernel.run(code);
  expect(reply.traceback, code).toBeUndefined();
  expect(stderr).toBe('');
  return stdout.trim();
}

/** Checks a rate against its probability, to within five standard errors. */
function expectRate(printed: string, probability: number, trials: number): void {
  const error = Math.sqrt((probability * (1 - probability)) / trials);
  expect(Math.abs(Number(printed) - probability)).toBeLessThan(5 * error);
}

const END_NODES = 'Their decisions and states are in `end.nodes`, as in `run(system).end.nodes[0].decided`.';
const NAME_ITS_TYPE = 'name its type, as in `(node.state as { count: number }).count`.';

/** The probability that at least three of five independent voters are right. */
const computeMajority = (p: number): number => p ** 5 + 5 * p ** 4 * (1 - p) + 10 * p ** 3 * (1 - p) ** 2;

describe('a guessed name for two-phase commit', () => {
  async function useListedName(cell: string): Promise<string> {
    const [, name = ''] = /(\w+) \(two-phase commit\)/.exec(await fail(cell)) ?? [];
    return cell.replaceAll('twoPhaseCommit', name);
  }

  test('leads to its loss curve', async () => {
    const mended = await useListedName(`
    import { compare, lossCurve, range, show, twoPhaseCommit } from 'quorumlab';
    show(lossCurve(compare(twoPhaseCommit, { nodes: [3, 5], loss: range(0, 0.5, 0.1) })));`);
    await succeed(mended);
    const rate = 'console.log(compare(commit, { nodes: 3, loss: 0.1 }, { trials: 2000 })[0].committed.rate)';
    expectRate(await succeed(rate), 0.9 ** 6, 2000);
  });

  test('leads to its comparison with Paxos', async () => {
    const mended = await useListedName(`
    import { compare, lossCurve, paxosRound, range, show, twoPhaseCommit } from 'quorumlab';
    const res = compare({ Paxos: paxosRound, '2PC': twoPhaseCommit }, { nodes: 5, loss: range(0, 0.4, 0.1) }, { trials: 1000 });
    show(lossCurve(res));`);
    await succeed(mended);
    const rates = await succeed(
      'console.log(...res.filter((row) => row.loss === 0.1).map((row) => row.success.rate))',
    );
    const [paxos = 0, commit = 1] = rates.split(' ').map(Number);
    expect(paxos).toBeGreaterThan(commit);
  });
});

describe('a loop over run', () => {
  test('gets from a global counter to the mean number of sends', async () => {
    let cell = `
    import { machine, run, system } from 'quorumlab';
    type Msg = { type: 'Data' } | { type: 'Ack' };
    let sent = 0;
    const sender = machine<{}, Msg>({
      state: () => ({}),
      start(me, node) { node.setTimer('resend', 1); },
      timer: { resend(me, node) { sent++; node.send(1, { type: 'Data' }); node.setTimer('resend', 5); } },
      on: { Ack(me, m, from, node) { node.cancelTimer('resend'); node.decide('ok'); } },
    });
    const receiver = machine<{}, Msg>({
      state: () => ({}),
      on: { Data(me, m, from, node) { node.send(from, { type: 'Ack' }); } },
    });
    const sys = system({ nodes: 2, role: (id) => (id == 0 ? sender : receiver), network: { loss: 0.3 } });
    for (let t = 0; t < 2000; t++) run(sys, { trial: t });
    console.log(sent / 2000);`;
    expect(await warn(cell)).toContain("Keep it in the node's state.");
    cell = cell
      .replace('machine<{}, Msg>', 'machine<{ sent: number }, Msg>')
      .replace('state: () => ({})', 'state: () => ({ sent: 0 })')
      .replace('sent++', 'me.sent++')
      .replace('run(sys, { trial: t })', 'sent += run(sys, { trial: t }).nodes[0].state.sent');
    expect(await fail(cell)).toContain(END_NODES);
    cell = cell.replace('.nodes[0]', '.end.nodes[0]');
    expect(await fail(cell)).toContain(NAME_ITS_TYPE);
    cell = cell.replace(/(run\(sys.*state)\.sent/, '($1 as { sent: number }).sent');
    // The number of sends is geometric, with a standard error of 0.033 in 2,000 runs.
    expect(Math.abs(Number(await succeed(cell)) - 1 / 0.7 ** 2)).toBeLessThan(0.1);
  });

  test("gets to a node's decision, and to the probability that a jury is right", async () => {
    const cell = `
    import { inRounds, run, system } from 'quorumlab';
    const voter = inRounds({
      rounds: 1, values: [0, 1],
      send: (me, round, node) => node.input,
      receive(me, heard, round, node) { node.decide(heard.filter((v) => v === 1).length > node.nodes / 2 ? 1 : 0); },
    });
    let right = 0;
    for (let i = 0; i < 2000; i++) {
      const inputs = [];
      for (let j = 0; j < 5; j++) inputs.push(Math.random() < 0.7 ? 1 : 0);
      const r = run(system({ nodes: 5, role: voter, inputs: inputs }));
      if (r.nodes[0].decided === 1) right++;
    }
    console.log(right / 2000);`;
    expect(await fail(cell)).toContain(END_NODES);
    expectRate(await succeed(cell.replace('r.nodes', 'r.end.nodes')), computeMajority(0.7), 2000);
  });

  test("gets to the nodes' states, and to the probability that flooding informs all", async () => {
    let cell = `
    import { machine, run, system } from 'quorumlab';
    const flood = machine<{ knows: boolean }, { type: 'News' }>({
      state: () => ({ knows: false }),
      start(me, node) { if (node.id == 0) { me.knows = true; node.broadcast({ type: 'News' }); } },
      on: { News(me, m, from, node) { if (!me.knows) { me.knows = true; node.broadcast({ type: 'News' }); } } },
    });
    function trial(loss: number): boolean {
      const r = run(system({ nodes: 3, role: flood, network: { loss } }), { seed: Math.random() });
      return r.nodes.every((n) => n.state.knows);
    }
    let ok = 0;
    for (let i = 0; i < 2000; i++) if (trial(0.3)) ok++;
    console.log(ok / 2000);`;
    expect(await fail(cell)).toContain(END_NODES);
    cell = cell.replace('r.nodes', 'r.end.nodes');
    expect(await fail(cell)).toContain(NAME_ITS_TYPE);
    cell = cell.replace('n.state.knows', '(n.state as { knows: boolean }).knows');
    expectRate(await succeed(cell), 0.7 ** 2 + 2 * 0.7 ** 2 * 0.3, 2000);
  });

  test('is not needed for a builder that draws its liars, whose rate compare gives', async () => {
    let cell = `
    import { compare, inRounds, range, system } from 'quorumlab';
    const voter = (says: number) => inRounds({
      rounds: 1, values: [0, 1],
      send: () => says,
      receive(me, heard, round, node) { node.decide(heard.filter((v) => v === 1).length > node.nodes / 2 ? 1 : 0); },
    });
    function build({ q }: { q: number }) {
      const lies = range(0, 4).map(() => Math.random() < q);
      return system({ nodes: 5, role: (id) => voter(lies[id] ? 0 : 1), outcomes: { success: (end) => end.nodes[0].decided === 1 } });
    }
    console.log(compare(build, { q: 0.4 }, { trials: 2000 })[0].success.rate);`;
    expect(await fail(cell)).toContain('takes three arguments, and includes the last number');
    cell = cell.replace('range(0, 4)', 'range(0, 4, 1)');
    expectRate(await succeed(cell), computeMajority(0.6), 2000);
  });
});

describe('after the first cell', () => {
  beforeAll(() =>
    succeed(`
      import { commit, compare, oralMessages, ownBit, raft, run, sweep, system, termination, tolerance } from 'quorumlab';
      const earlier = ['silent', 'liar'];
      const result = run(oralMessages());`),
  );

  test.each([
    ['result.nodes.length', END_NODES],
    ['[...result.nodes]', END_NODES],
    ['for (const node of result.nodes) console.log(node)', END_NODES],
    ['const [first] = result.nodes', END_NODES],
    ['const { nodes } = result; nodes[0]', END_NODES],
    ['result.end.nodes.map(({ state }) => state.sent)', NAME_ITS_TYPE],
    ['const state = result.end.nodes[0].state; state.sent', NAME_ITS_TYPE],
    ['const { sent } = result.end.nodes[0].state', NAME_ITS_TYPE],
  ])('%s says how to read a run', async (code, advice) => {
    expect(await fail(code)).toContain(advice);
  });

  test.each(['const text: string = result.nodes', 'const own = { nodes: 3 }; own.nodes[0]'])(
    '%s does not',
    async (code) => {
      expect(await fail(code)).not.toContain('end.nodes');
    },
  );

  /** Makes each change that the errors name, in their own words. */
  function applyAdvice(code: string, errors: string): string {
    let mended = code;
    for (const [, advised = '', list = ''] of errors.matchAll(/comes from: (\(?(\[.*\]) as const\)?)/g))
      mended = mended.replace(list, advised);
    for (const [, advised = '', value = ''] of errors.matchAll(/one of them, write ((?:\w+: )?(.*) as .*)/g))
      mended = mended.replace(new RegExp(`${value}(?= }\\))`), advised);
    return mended;
  }

  test.each([
    "for (const strategy of ['silent', 'liar']) run(oralMessages({ strategy }));",
    "for (const word of ['silent', 'liar']) run(oralMessages({ nodes: 4, strategy: word }));",
    "for (const mutant of ['none']) raft({ mutant });",
    "for (const protocol of ['two-phase', 'paxos']) commit({ protocol });",
    "for (const strategy of ['silent', 'liar']) for (const commander of ['loyal', 'traitor']) oralMessages({ strategy, commander });",
    "const words = ['silent', 'liar']; for (const strategy of words) oralMessages({ strategy });",
    "const words = ['silent', 'liar']; for (let i = 0; i < words.length; i++) oralMessages({ strategy: words[i] });",
    "const words = ['silent', 'liar']; words.forEach((strategy) => oralMessages({ strategy }));",
    "['loyal', 'traitor'].map((commander) => oralMessages({ commander }));",
    "for (const [strategy, nodes] of [['silent', 4], ['liar', 5]]) oralMessages({ strategy, nodes });",
    "for (const options of [{ strategy: 'silent' }, { strategy: 'liar' }]) oralMessages(options);",
    "for (const strategy of ['silent', 'liar']) { const options = { strategy }; oralMessages({ nodes: 4, ...options }); }",
    "for (const strategy of ['silent', 'liar']) compare(oralMessages({ traitors: 1, depth: 1, strategy }), { nodes: 4 }, { trials: 10 });",
    "for (const strategy of ['strongest']) tolerance(oralMessages, { nodes: [4], traitors: [1] }, { strategy });",
  ])('`as const` is advised for, and mends, %s', async (code) => {
    const errors = await fail(code);
    expect(errors).toContain('Add `as const`');
    await succeed(applyAdvice(code, errors));
  });

  test.each([
    'for (const strategy of earlier) oralMessages({ strategy });',
    'for (const word of earlier) oralMessages({ strategy: word });',
    "const words: string[] = ['silent']; for (const strategy of words) oralMessages({ strategy });",
    "const words = ['silent']; words.push('liar'); for (const strategy of words) oralMessages({ strategy });",
    "for (const strategy of [...earlier, 'split']) oralMessages({ strategy });",
    'for (const strategy of Object.keys({ silent: 1 })) oralMessages({ strategy });',
    "const create = (commander: string) => oralMessages({ commander }); ['loyal', 'traitor'].map(create);",
    "compare(({ kind }: { kind: string; }) => commit({ protocol: kind }), { kind: ['two-phase', 'paxos'] }, { trials: 10 });",
  ])('a type assertion is advised for, and mends, %s', async (code) => {
    const errors = await fail(code);
    expect(errors).not.toContain('as const');
    await succeed(applyAdvice(code, errors));
  });

  test('a word in a variable of options gets `as const` of its own', async () => {
    const code = "const settings = { strategy: 'liar' }; oralMessages(settings);";
    expect(await fail(code)).toContain("strategy: 'liar' as const");
    await succeed(code.replace("'liar'", "'liar' as const"));
  });

  test.each([
    ['(nodes: number)', '({ nodes }: { nodes: number })'],
    ['(nodes)', '({ nodes })'],
  ])('a function of a size that takes %s is told to take %s', async (given, advised) => {
    const code = `
      const buildSmall = (build: (size: { nodes: number; traitors: number }) => object) => build({ nodes: 3, traitors: 1 });
      buildSmall(${given} => system({ nodes, role: ownBit }))`;
    expect(await fail(code)).toContain(`Write its parameter in braces: ${advised}`);
    await succeed(code.replace(given, advised));
  });

  test('a builder for tolerance that takes a number is told to take an object', async () => {
    const code = `
      const question = { properties: [termination], values: [0, 1], limits: { steps: 1000 } };
      tolerance((nodes: number) => system({ nodes, role: ownBit }), { nodes: [3], traitors: [1] }, question).length`;
    expect(await fail(code)).toContain('as one object. Write ({ nodes, traitors }) =>');
    await succeed(code.replace('(nodes: number)', '({ nodes, traitors })'));
  });

  test('a builder for sweep that takes a number is told to take an object', async () => {
    const code = `
      const chain = (loss: number) => system({ nodes: 2, role: ownBit, inputs: [0, 1], network: { loss } });
      sweep(chain, { loss: [0, 0.5] }, { trials: 10 }).points.length`;
    expect(await fail(code)).toContain('sweep() passes the parameters as one object. Write ({ loss }) =>');
    await succeed(code.replace('(loss: number)', '({ loss })'));
  });
});
