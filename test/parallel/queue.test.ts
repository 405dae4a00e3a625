// @module-tag long
// @module-tag redis
import { appendFileSync, cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as passed } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { type Job, Queue } from 'bullmq';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { connectCaller } from '../../src/parallel/queue/caller.node.js';
import { called, type Ended, quorumlab, root } from '../cli/run-cli.js';
import { startCommand, type Running as Worker } from '../cli/run-in-background.js';
import { right } from '../grading/correct-answers.js';
import { PATIENCE } from '../patience.js';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { Redis } from './redis-server.js';

const { sampleInParallel } = (await import(
  pathToFileURL(join(root, 'dist', 'parallel.node.js')).href
)) as typeof import('../../src/parallel.node.js');

const { broadcast, decide, role, sample, system } = (await import(
  pathToFileURL(join(root, 'dist', 'index.js')).href
)) as typeof import('../../src/index.js');

let redis: Redis;
let queue: Queue;
beforeAll(async () => {
  redis = await Redis.started();
  alive = await Promise.all([1, 2, 3, 4].map(() => startWorker()));
  // The queue is named after the build.
  const findName = async () => (await redis.client.keys('quorumlab:jobs-*'))[0]?.split(':')[1];
  const name = await vi.waitUntil(findName, PATIENCE);
  queue = new Queue(name, { prefix: 'quorumlab', connection: redis.client });
  queue.on('error', () => {});
});
afterAll(async () => {
  await Promise.all(workers.map((worker) => worker.end('SIGKILL')));
  await queue.close();
  await redis.remove();
});

const workers: Worker[] = [];
let alive: readonly Worker[];

/** Starts a worker process that runs one batch at a time. */
async function startWorker(flags: readonly string[] = [], file?: string): Promise<Worker> {
  const worker = startCommand(['worker', '--queue', 'QUEUE', '--workers', '1', ...flags], {
    env: { QUEUE: redis.address() },
    ...(file && { file }),
  });
  workers.push(worker);
  await worker.prints(/Waiting for work/);
  return worker;
}

/** Ends the initial workers, so that they do not take a test's jobs. */
function endInitialWorkers(): Promise<Ended[]> {
  return Promise.all(alive.map((worker) => worker.end('SIGINT')));
}

const findActiveJob = async ({ pid }: Worker) =>
  (await queue.getActive()).find((job) => job?.processedBy?.endsWith(`-${pid}`));

/** Waits until one of the workers is running a batch, and suspends it. Returns undefined if the job ends first. */
async function suspendDuringJob(
  workers: ReadonlySet<Worker>,
  job: Promise<unknown>,
): Promise<{ worker: Worker; part: Job } | undefined> {
  const ended = job.then(() => true);
  do {
    for (const worker of workers) {
      if ((await findActiveJob(worker)) === undefined) continue;
      process.kill(worker.pid, 'SIGSTOP');
      const part = await findActiveJob(worker);
      if (part !== undefined) return { worker, part };
      process.kill(worker.pid, 'SIGCONT');
    }
  } while (!(await Promise.race([ended, passed(20, false)])));
  return undefined;
}

const SAMPLE = { trials: 20_000, seed: 1 };
const runSample = (options: object) => sampleInParallel('paxos', { loss: 0.3 }, { ...SAMPLE, ...options });

describe.skipIf(process.platform === 'win32')('a Redis queue', () => {
  it('neither loses nor repeats trials when workers are killed and Redis restarts', {
    tags: ['redis-tls'],
  }, async () => {
    const running = new Set(alive);
    let trials = 100_000;
    const getLine = () => `sweep paxos --nodes 5,7 --loss 0.1,0.3 --trials ${trials} --seed 2`.split(' ');
    const startSweep = () =>
      quorumlab([...getLine(), '--queue', 'QUEUE'], {
        env: { QUEUE: redis.addressWithTls, NODE_EXTRA_CA_CERTS: redis.certificate },
      });
    let swept = startSweep();
    while (running.size > alive.length - 2) {
      const caught = await suspendDuringJob(running, swept);
      if (caught === undefined) {
        // This machine needs a longer sweep.
        expect(await swept).toMatchObject({ code: 0 });
        trials *= 2;
        swept = startSweep();
        continue;
      }
      const { worker, part } = caught;
      expect(JSON.stringify(part)).not.toContain(Redis.PASSWORD);
      await worker.end('SIGKILL');
      expect(await part.getState()).toBe('active');
      running.delete(worker);
    }
    alive = [...running];
    await redis.stop();
    await redis.start();
    const { code, stdout, stderr } = await swept;
    expect({ code, stdout }).toEqual({ code: 0, stdout: (await called(getLine())).stdout });
    expect(stderr).toMatch(
      /^(The queue rediss:\/\/localhost:\d+ (is not responding\. Waiting for it|is unavailable: LOADING.*)\.\n|No worker .*\n)*$/,
    );
    await expect
      .poll(() => queue.getJobCounts('wait', 'active', 'completed', 'failed'))
      .toEqual({
        wait: 0,
        active: 0,
        completed: 0,
        failed: 0,
      });
  });

  it('serves several callers at once, even with identical requests', async () => {
    const queue = redis.address();
    const found = await Promise.all([
      runSample({ queue }),
      runSample({ queue, seed: 2 }),
      runSample({ queue }),
    ]);
    const expected = await runSample({});
    expect(found).toEqual([expected, await runSample({ seed: 2 }), expected]);
  });

  it('lets a worker finish its active job on SIGTERM, without changing the result', async () => {
    const long = { seed: 3, trials: 75_000 };
    let found: Promise<unknown>;
    let worker: Worker | undefined;
    // Any worker may take the job. If it ends before one is caught, this machine needs a longer one.
    do {
      long.trials *= 2;
      found = runSample({ queue: redis.address(), ...long });
      worker = (await suspendDuringJob(new Set(alive), found))?.worker;
    } while (worker === undefined);
    const ended = worker.end('SIGTERM');
    process.kill(worker.pid, 'SIGCONT');
    const { code, stderr } = await ended;
    alive = alive.filter((other) => other !== worker);
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/Finishing the active jobs/),
    });
    expect(await findActiveJob(worker)).toBeUndefined();
    expect(await found).toEqual(await runSample(long));
  });

  it('produces the same grades as local grading, and leaves no student data behind', async () => {
    const cells = [right.countMessages, right.liveIds].map((source) => ({
      cell_type: 'code',
      source,
      outputs: [],
    }));
    const folder = folderWith({
      'class/ada/a.ipynb': JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }),
      'class/bob/a.ipynb': JSON.stringify({
        cells: cells.slice(1),
        metadata: {},
        nbformat: 4,
        nbformat_minor: 5,
      }),
    });
    const graded = async (out: string, ...flags: readonly string[]) => {
      const { code, stderr } = await called(['grade', 'class', '--out', out, ...flags], folder);
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
      return readFileSync(join(folder, out), 'utf8');
    };
    const remote = await graded('there.csv', '--queue', redis.address());
    expect(remote).toContain('ada,00-start-here,0.1,1,1,right');
    expect(await redis.findKeys(/\b(ada|bob|countMessages|verdict)\b/)).toEqual([]);
    expect(remote).toBe(await graded('here.csv', '--workers', '1'));
  });

  it("runs a user's protocol code on a worker started with --untrusted, whereas a default worker refuses it", async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING}
        export default ({ nodes = 3, loss = 0.5 } = {}) => system({ nodes, role: greeting, network: { loss }, outcomes });`,
    });
    const greeted = (options: object) =>
      sampleInParallel(join(folder, 'greet.ts'), { nodes: 4 }, { trials: 50_000, ...options });
    await expect(greeted({ queue: redis.address(), trials: 1e9 })).rejects.toThrow(
      /refused a job: it contains its own protocol code. Start the worker with --untrusted/,
    );
    const ended = await endInitialWorkers();
    expect(ended.map(({ stderr }) => stderr).join()).toContain('it contains its own protocol code');
    const sandboxed = await startWorker(['--untrusted']);
    expect(await greeted({ queue: redis.address() })).toEqual(await greeted({}));
    // An in-memory protocol is sent too, with the constants that it captures.
    const value = 'met';
    const greeting = role<object, { type: 'Hello' }>({
      start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
      on: { Hello: (me) => [me, decide(value)] },
    });
    const made = ({ loss }: { loss: number }) =>
      system({
        nodes: 3,
        role: greeting,
        network: { loss },
        outcomes: { met: ({ nodes }) => nodes[2]?.decided === value },
      });
    const remote = await sampleInParallel(made, { loss: 0.4 }, { trials: 50_000, queue: redis.address() });
    expect(remote).toEqual(sample(made({ loss: 0.4 }), { trials: 50_000 }));
    await sandboxed.end('SIGINT');
  });

  it("grades with a course's hidden checks only on workers started with --trust-code", async () => {
    const notebook = (source: string) =>
      JSON.stringify({
        cells: [{ cell_type: 'code', source, metadata: {}, outputs: [] }],
        metadata: {},
        nbformat: 4,
      });
    const folder = folderWith({
      'course.json': '{}',
      'assignments/double.ts': `import { assignment } from 'quorumlab';
        export const double = assignment({
          name: 'double', points: 3, checks: (f: any) => f(1) === 2, hidden: (f: any) => f(5) === 10 });`,
      'source/a/a.ipynb': notebook('check.double(() => todo());'),
      'submitted/ada/a.ipynb': notebook('check.double((n: number) => 2 * n);'),
      'submitted/bob/a.ipynb': notebook('check.double((n: number) => n + 1);'),
    });
    const grade = () => called(['grade', '.', '--queue', redis.address()], folder);
    await endInitialWorkers();
    const plain = await startWorker();
    expect((await grade()).stderr).toContain('Start the worker with --trust-code.');
    await plain.end('SIGINT');
    const trusting = await startWorker(['--trust-code']);
    await grade();
    await trusting.end('SIGINT');
    expect(readFileSync(join(folder, 'results', 'grades.csv'), 'utf8')).toMatch(
      /ada,a,double,3,3,right.*bob,a,double,0,3,wrong/s,
    );
  });

  it.each([[[]], [['--untrusted']]])(
    "runs neither a homework's protocol nor a file of its own computer, if started with %j",
    async (flags) => {
      const print = "console.error('outside the sandbox');";
      const file = pathToFileURL(join(folderWith({ 'local.mjs': print }), 'local.mjs')).href;
      const grading = (problem: object | null) => ({
        cells: [{ source: 'check.hwBreak([]);' }],
        course: { program: '', points: {}, problems: { hw: problem } },
      });
      await endInitialWorkers();
      const worker = await startWorker(flags);
      const remote = await connectCaller(redis.address(), () => {});
      await expect(remote.ask('cell', grading({ program: print, nodes: [] }))).rejects.toThrow(
        /generated homework.*Start the worker with --trust-code/,
      );
      await expect(remote.ask('part', { source: file, given: {}, options: {} })).rejects.toThrow(
        "it names a file on the worker's computer",
      );
      // The other notebooks of a course with homework carry no code.
      expect(await remote.ask('cell', grading(null))).toMatchObject([{ id: 'hw.a' }]);
      await remote.close();
      expect((await worker.end('SIGINT')).stderr).not.toMatch(/^outside the sandbox/m);
    },
  );

  it.each([
    ['differs on the worker', `process.pid === ${process.pid} ? 0 : 1`, /a worker got a different result/],
    ['cannot be serialized', 'Number(process.env.GREETING_LOSS ?? 0)', /'process.env'/],
  ])('falls back to running locally if a protocol %s', async (_, loss, warning) => {
    const folder = folderWith({
      'greet.ts': `${GREETING} export default () => system({ nodes: 3, role: greeting, network: { loss: ${loss} }, outcomes });`,
    });
    await endInitialWorkers();
    const worker = await startWorker(['--trust-code']);
    const options = { trials: 3_000_000, queue: redis.address(), onWarning() {} };
    expect(await sampleInParallel(join(folder, 'greet.ts'), {}, options)).toMatchObject({
      met: { count: options.trials },
      warning: expect.stringMatching(warning),
    });
    await worker.end('SIGINT');
  });

  it("holds a job until a worker has the caller's version, and both sides report the version mismatch", async () => {
    const folder = folderWith({});
    for (const name of ['dist', 'package.json'])
      cpSync(join(root, name), join(folder, name), { recursive: true });
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
    appendFileSync(join(folder, 'dist', 'index.js'), '// It may count otherwise.');
    await endInitialWorkers();
    const other = await startWorker([], join(folder, 'dist', 'cli', 'main.js'));
    // Grading always uses the queue, whereas a short sweep would finish on the caller's own thread.
    const cells = [{ cell_type: 'code', source: right.allRecorded, outputs: [] }];
    const cwd = folderWith({ 'class/ada/a.ipynb': JSON.stringify({ cells, metadata: {}, nbformat: 4 }) });
    const caller = startCommand(['grade', 'class', '--out', 'grades.csv', '--queue', redis.address()], {
      cwd,
    });
    workers.push(caller);
    await caller.prints(/No worker .* another version of quorumlab: \d.* Install the same version/);
    await other.prints(/Ignoring jobs .* another version of quorumlab/);
    await startWorker();
    expect(await caller.ended).toMatchObject({ code: 0 });
    expect(readFileSync(join(cwd, 'grades.csv'), 'utf8')).toContain('ada,01-snapshots,1.1,2,2,right');
  });

  it('rejects a wrong password without printing it, and rejects invalid queue options', async () => {
    const address = redis.address('wr:ong');
    const { code, stdout, stderr } = await called(['sample', 'paxos', '--queue', address]);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(/The queue redis:\/\/127.0.0.1:\d+ cannot be used: WRONGPASS/);
    await expect(runSample({ queue: redis.address().replace('redis:', 'http:') })).rejects.toThrow(
      /^The address of the queue must have the form redis:/,
    );
    await expect(runSample({ queue: 'NO_SUCH_NAME' })).rejects.toThrow(
      /The variable NO_SUCH_NAME is not set/,
    );
    await expect(runSample({ queue: redis.address(), workers: 2 })).rejects.toThrow(
      /workers and queue cannot be combined/,
    );
  });
});
