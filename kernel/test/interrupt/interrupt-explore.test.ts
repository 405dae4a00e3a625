/** A search in a cell shows its progress, can be interrupted, and keeps its partial result. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
});
afterAll(() => kernel.close());

test('an unbounded search updates one progress display, and can be interrupted, resumed and stopped', async () => {
  await kernel.run(`
    import { broadcast, exploreSteps, role, send, system, withProgress } from 'quorumlab';
    const talk = role<{ n: number }, { type: 'Go' }>({
      start: () => [{ n: 0 }, broadcast({ type: 'Go' })],
      on: { Go: (me, go, from) => [{ n: me.n + 1 }, send(from, go)] },
    });
    const steps = exploreSteps(system({ nodes: 3, role: talk }), { limits: { states: 1e9 } });`);
  const id = await kernel.begin('await withProgress(steps)');
  const drawn = () => kernel.under(id).filter(({ type }) => /display_data/.test(type));
  await kernel.until(() => drawn().length >= 3);
  await kernel.ask('interrupt_request', {}, 'control');
  const { reply } = await kernel.answer(id);
  expect(reply.ename).toBe('Interrupted');
  expect(new Set(drawn().map(({ content }) => content.transient.display_id)).size).toBe(1);
  expect(drawn()[0]?.content.data['text/html']).toMatch(
    /[\d,]+ states, [\d,]+ a second, up to \d+ steps away, [\d,]+ waiting, \d+ MB/,
  );
  const more = await kernel.run(
    'const before = steps.next().value; steps.next().value.states > before.states',
  );
  expect(more.outputs.at(-1)?.content.data['text/plain']).toBe('true');
  const { outputs } = await kernel.run(
    "const result = steps.next('stop').value as any; [result.complete, result.stopped, result.states >= before.states]",
  );
  expect(outputs[0]?.content.data['text/plain']).toBe("[ false, 'interrupted', true ]");
});

test('a search without a progress display can be interrupted, and the next search works', async () => {
  const id = await kernel.begin(`
    import { explore, referencePaxos } from 'quorumlab';
    console.log('on');
    explore(referencePaxos({ leaders: 3, acceptors: 5 }), { limits: { states: 1e9 } });`);
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  const { outputs } = await kernel.run('explore(referencePaxos({ leaders: 1, acceptors: 3 })).states');
  expect(outputs[0]?.content.data['text/plain']).toBe('210');
});

/** How long to stay busy, in ms: much longer than an interrupt waits for a loop. */
const LONG = 300;

test('an interrupt lets withProgress() finish a slow generator step, so that the generator can be resumed', async () => {
  await kernel.run(`
    let mayFinish = false;
    function* slowly() {
      for (let done = 1; !mayFinish; done++) {
        console.log('step', done);
        for (const until = performance.now() + ${LONG}; performance.now() < until; );
        yield { done, of: done + 1 };
      }
      return 'finished';
    }
    const slow = slowly();`);
  const id = await kernel.begin('await withProgress(slow)');
  await kernel.until(() => kernel.printed(id).includes('step 1\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  const { outputs } = await kernel.run('mayFinish = true; await withProgress(slow)');
  expect(outputs.at(-1)?.content.data?.['text/plain']).toBe("'finished'");
});

test('an interrupt terminates withProgress() if a generator step never finishes', async () => {
  const id = await kernel.begin(`
    function* stuck() { console.log('on'); while (true) {} }
    await withProgress(stuck() as any);`);
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  expect((await kernel.run('1 + 1')).reply.status).toBe('ok');
});

test('a two-thread search can be interrupted and resumed in another cell', async () => {
  await kernel.run(`
    const inTwo = exploreSteps(referencePaxos({ leaders: 2, acceptors: 4 }), { workers: 2 });
    const first = inTwo.next();`);
  const id = await kernel.begin('await withProgress(inTwo)');
  const drawn = () => kernel.under(id).filter(({ type }) => /display_data/.test(type));
  // Far enough for the second thread to have joined.
  const states = () =>
    Number(
      /[\d,]+(?= states)/.exec(drawn().at(-1)?.content.data['text/html'] ?? '0')?.[0].replaceAll(',', ''),
    );
  await kernel.until(() => states() > 300_000);
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  const { outputs } = await kernel.run(
    'const { states: all, transitions: moves } = await withProgress(inTwo); [all, moves]',
  );
  expect(outputs.at(-1)?.content.data['text/plain']).toBe('[ 1945556, 12316276 ]');
});

test('an interrupted two-thread search leaks no thread', async () => {
  const tasks = `/proc/${kernel.process.pid}/task`;
  const isSearching = (task: string): boolean => {
    try {
      return readFileSync(`${tasks}/${task}/comm`, 'utf8').startsWith('outlives');
    } catch {
      // It exited after the folder was read.
      return false;
    }
  };
  const threads = () => readdirSync(tasks).filter(isSearching).length;
  // A thread of the previous search may still be exiting, so its presence does not mean that this cell has started.
  await expect.poll(threads).toBe(0);
  const id = await kernel.begin(
    'explore(referencePaxos({ leaders: 3, acceptors: 5 }), { workers: 2, limits: { states: 1e9 } });',
  );
  await expect.poll(threads).toBe(1);
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  // It exits when the abandoned search is garbage-collected.
  await kernel.run(`
    import { setFlagsFromString } from 'node:v8';
    import { runInNewContext } from 'node:vm';
    setFlagsFromString('--expose-gc');
    for (let turn = 0; turn < 20; turn++) {
      runInNewContext('gc')();
      await new Promise((resume) => setTimeout(resume, 20));
    }`);
  await expect.poll(threads).toBe(0);
});

// This test is last, because its second thread stays alive.
test('an interrupt stops multithreaded sampling of a protocol defined in a cell, and the next sample works', async () => {
  await kernel.run(`
    import { broadcast, role, sample, system } from 'quorumlab';
    const least = 2;
    const group = system({
      nodes: 3,
      role: role<{ got: number }, { type: 'Hello' }>({
        start: () => [{ got: 0 }, broadcast({ type: 'Hello' })],
        on: { Hello: (me) => ({ got: me.got + 1 }) },
      }),
      network: { loss: 0.3 },
      outcomes: { enough: ({ nodes }) => nodes.every(({ state }) => state.got >= least) },
    });`);
  const id = await kernel.begin("console.log('on'); sample(group, { trials: 1e12, workers: 2 });");
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  const { outputs } = await kernel.run(`
    const [one, two] = [1, 2].map((workers) => sample(group, { trials: 300_000, workers }));
    one.enough.count === two.enough.count`);
  expect(outputs.map(({ content }) => content.data?.['text/plain'] ?? content.text)).toEqual(['true']);
});

test('console output from protocol handlers still appears after an earlier search was interrupted', async () => {
  const id = await kernel.begin(`
    import { explore, run, system } from 'quorumlab';
    const stuck = { start: () => { process.stdout.write('stuck\\n'); while (true) {} } };
    explore(system({ nodes: 1, role: stuck }));`);
  await kernel.until(() => kernel.printed(id).includes('stuck\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  await kernel.answer(id);
  const { stdout } = await kernel.run(`
    import { run, system } from 'quorumlab';
    run(system({ nodes: 1, role: { start: () => (console.log('started'), {}) } })).nodes`);
  expect(stdout).toBe('started\n');
});

test('a comparison shows its progress without being awaited, and an interrupt removes the bar', async () => {
  const id = await kernel.begin(
    `
    import { compare, paxos } from 'quorumlab';
    compare(paxos, { loss: 0.3 }, { trials: 1e11 });`,
    { allow_stdin: true },
  );
  const drawn = () => kernel.under(id).filter(({ type }) => /display_data|clear_output/.test(type));
  await kernel.until(() =>
    /<progress[^}]*\d%, about [\d,.]+ (hours|days|years) left/.test(JSON.stringify(kernel.under(id))),
  );
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  const { outputs } = await kernel.run('compare(paxos, { loss: 0 })[0].success.rate');
  expect(outputs.at(-1)?.content.data['text/plain']).toBe('1');
  // Clearing the cell would also erase the warning, so the bar is emptied instead.
  expect(JSON.stringify(kernel.under(id))).toContain('can take hours');
  expect(drawn().at(-1)?.content.data).toEqual({ 'text/plain': '' });
});
