// @module-tag long
// @module-tag redis
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmdirSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectCaller } from '../../src/parallel/queue/caller.node.js';
import { serveQueue } from '../../src/parallel/queue/worker.node.js';
import { called, root } from '../cli/run-cli.js';
import { type Running, startCommand } from '../cli/run-in-background.js';
import { right } from '../grading/correct-answers.js';
import { folderWith } from '../support/temp-folder.js';
import { Redis } from './redis-server.js';

async function startRedis(): Promise<Redis> {
  const redis = await Redis.started();
  onTestFinished(() => redis.remove());
  return redis;
}

async function startCaller(address: string) {
  const warnings: string[] = [];
  const remote = await connectCaller(address, (text) => warnings.push(text));
  onTestFinished(remote.close);
  return {
    ask: (text: string) => remote.ask('shout', text),
    close: remote.close,
    log: () => warnings.join('\n'),
  };
}

/** A worker that converts text to upper case, and holds its first job until `release` is called. */
async function startWorker(address: string) {
  const warnings: string[] = [];
  const events = new EventTarget();
  const busy = once(events, 'busy');
  const released = once(events, 'release');
  const release = () => events.dispatchEvent(new Event('release'));
  const shout = async (text: string): Promise<string> => {
    events.dispatchEvent(new Event('busy'));
    await released;
    return text.toUpperCase();
  };
  const warn = (text: string) => warnings.push(text);
  const { close } = await serveQueue(address, { atOnce: 1, work: { shout }, warn, onAnswer: () => {} });
  onTestFinished(() => {
    release();
    return close();
  });
  return { busy, release, close, log: () => warnings.join('\n') };
}

/** A run with one active and one waiting job. */
async function startRun(address: string) {
  const worker = await startWorker(address);
  const caller = await startCaller(address);
  const answers = Promise.all(['lovelace', 'hopper'].map(caller.ask)).catch((error: Error) => error.message);
  await worker.busy;
  return { worker, caller, answers };
}
const ANSWERS = ['LOVELACE', 'HOPPER'];
const PERSONAL = /lovelace|hopper|allRecorded/i;

/** Each starts a fault, and returns the function that ends it. */
const FAULTS: Record<string, (redis: Redis) => Promise<() => Promise<unknown>>> = {
  OOM: async ({ client }) => {
    await client.config('SET', 'maxmemory', 1);
    return () => client.config('SET', 'maxmemory', 0);
  },
  MISCONF: async ({ client, folder }) => {
    mkdirSync(join(folder, 'dump.rdb'));
    await client.bgsave();
    await expect.poll(() => client.info()).toContain('rdb_last_bgsave_status:err');
    return () => {
      rmdirSync(join(folder, 'dump.rdb'));
      return client.save();
    };
  },
  READONLY: async ({ client, port }) => {
    await client.replicaof('127.0.0.1', port);
    return () => client.replicaof('NO', 'ONE');
  },
};

describe('when Redis fails', () => {
  it.each(Object.entries(FAULTS))(
    'the error reply %s is fatal at startup, but is retried during a run',
    async (code, begin) => {
      const redis = await startRedis();
      const { worker, caller, answers } = await startRun(redis.address());
      const end = await begin(redis);
      worker.release();
      const late = caller.ask('liskov');
      expect(await called(['sample', 'paxos', '--queue', redis.address()])).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(`^quorumlab: The queue \\S+ cannot be used: ${code}: .*\\n$`),
      });
      await expect.poll(caller.log).toContain(code);
      await expect.poll(worker.log).toContain(code);
      await end();
      expect([await answers, await late]).toEqual([ANSWERS, 'LISKOV']);
    },
  );

  it('existing and new callers wait until Redis has reloaded its data', async () => {
    const redis = await startRedis();
    const { worker, caller, answers } = await startRun(redis.address());
    await redis.client.eval("for i = 1, 50000 do redis.call('SET', i, i) end", 0);
    await redis.stop();
    await redis.start(
      '--appendonly no --key-load-delay 2000 --loading-process-events-interval-bytes 1024'.split(' '),
      'Loading RDB',
    );
    worker.release();
    const newcomer = await startCaller(redis.address());
    for (const { log } of [caller, newcomer, worker]) await expect.poll(log).toContain('LOADING');
    await redis.client.config('SET', 'key-load-delay', 0);
    expect([await answers, await newcomer.ask('liskov')]).toEqual([ANSWERS, 'LISKOV']);
  });

  it('the caller and the worker fail over to a new primary that has none of the jobs', async () => {
    const first = await startRedis();
    const second = await startRedis();
    let primary = first;
    const proxy = createServer((socket) =>
      pipeline(socket, connect(primary.port, '127.0.0.1'), socket, () => {}),
    );
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void proxy.close());
    const { port } = proxy.address() as AddressInfo;
    const { worker, answers } = await startRun(first.address().replace(/\d+$/, String(port)));
    primary = second;
    await first.client.replicaof('127.0.0.1', second.port);
    worker.release();
    expect(await answers).toEqual(ANSWERS);
  });

  it.each(['*', '*:requests', '*:wait'])(
    'jobs are resubmitted without a warning if the keys matching %s are deleted',
    async (pattern) => {
      const redis = await startRedis();
      const { worker, caller, answers } = await startRun(redis.address());
      await expect.poll(() => redis.client.keys('*:wait')).toHaveLength(1);
      await redis.client.del(await redis.client.keys(pattern));
      worker.release();
      expect([await answers, worker.log(), caller.log()]).toEqual([ANSWERS, '', '']);
    },
  );

  it('a permanent error rejects pending and later requests', async () => {
    const redis = await startRedis();
    const caller = await startCaller(redis.address());
    await redis.client.acl('SETUSER', 'default', '-eval');
    await expect(caller.ask('first')).rejects.toThrow(/cannot be used: NOPERM/);
    await expect(caller.ask('second')).rejects.toThrow(/cannot be used: NOPERM/);
  });
});

describe('a client that connects to Redis', () => {
  it('accepts special characters in a password, whether percent-encoded or not', async () => {
    const { client, port } = await startRedis();
    for (const password of ['50%off', '100%', '%ff', 'a/b?c#d', 'p@ss:w@rd', 'größe [1]\\']) {
      await client.config('SET', 'requirepass', password);
      for (const written of [password, encodeURIComponent(password)]) {
        const caller = await startCaller(`redis://default:${written}@127.0.0.1:${port}/1`);
        await caller.close();
        expect(caller.log()).toBe('');
      }
    }
  });

  it('refuses an unknown database and a missing password', async () => {
    const redis = await startRedis();
    await expect(startCaller(`${redis.address()}/99`)).rejects.toThrow(/DB index is out of range/);
    await expect(startCaller(redis.address(''))).rejects.toThrow(/requires a password/);
  });

  it('warns about an unsafe eviction policy', async () => {
    const redis = await startRedis();
    await redis.client.config('SET', 'maxmemory-policy', 'allkeys-lru');
    for (const { log } of [await startCaller(redis.address()), await startWorker(redis.address())])
      expect(log()).toMatch(/^.*allkeys-lru.*noeviction.*$/);
  });

  it("lists the workers' other versions in ascending order, with 1.10.0 after 1.9.0", async () => {
    const redis = await startRedis();
    for (const version of ['1.10.0 (a)', '1.9.0 (b)'])
      await redis.client.zadd('quorumlab:workers', '+inf', version);
    const caller = await startCaller(redis.address());
    const answer = caller.ask('liskov');
    await expect.poll(caller.log).toContain('another version of quorumlab: 1.9.0 (b), 1.10.0 (a).');
    (await startWorker(redis.address())).release();
    expect(await answer).toBe('LISKOV');
  });
});

describe('personal data in Redis', () => {
  it('is deleted once the results have arrived', async () => {
    const redis = await startRedis();
    const { worker, answers } = await startRun(redis.address());
    expect(await redis.findKeys(PERSONAL)).not.toEqual([]);
    worker.release();
    expect(await answers).toEqual(ANSWERS);
    expect(await redis.findKeys(PERSONAL)).toEqual([]);
  });

  it('is deleted when the caller closes, and is not restored by a job that is still active', async () => {
    const redis = await startRedis();
    const { worker, caller, answers } = await startRun(redis.address());
    await caller.close();
    expect(await answers).toMatch(/closed/);
    expect(await redis.findKeys(PERSONAL)).toEqual([]);
    worker.release();
    await worker.close();
    expect(await redis.findKeys(PERSONAL)).toEqual([]);
  });
});

describe.skipIf(process.platform === 'win32')(
  'when a process that uses the Redis queue receives a signal,',
  () => {
    function start(line: string, redis: Redis): Running {
      const cells = [{ cell_type: 'code', source: right.allRecorded, outputs: [] }];
      const cwd = folderWith({
        'class/lovelace/a.ipynb': JSON.stringify({ cells, metadata: {}, nbformat: 4 }),
      });
      const running = startCommand([...line.split(' '), '--queue', redis.address()], { cwd });
      onTestFinished(async () => void (await running.end('SIGKILL')));
      return running;
    }

    async function startSubmitting(line: string, redis: Redis): Promise<Running> {
      const running = start(line, redis);
      await expect.poll(() => redis.client.keys('*:wait')).toHaveLength(1);
      return running;
    }

    it.each(['grade class', 'sweep paxos --trials 100000000'])(
      'the command `%s` removes its jobs, even if Redis is out of memory',
      async (line) => {
        const redis = await startRedis();
        const caller = await startSubmitting(line, redis);
        await redis.client.config('SET', 'maxmemory', 1);
        expect((await caller.end('SIGINT')).code).toBe(130);
        expect(await redis.findKeys(/lovelace|allRecorded|paxos/)).toEqual([]);
        expect(await redis.client.keys('*:wait')).toEqual([]);
      },
    );

    it('the student answers and grades that a killed caller leaves in Redis expire within a minute', async () => {
      const redis = await startRedis();
      const expectExpiry = async (pattern: RegExp): Promise<void> => {
        await expect.poll(() => redis.findKeys(pattern)).not.toEqual([]);
        for (const key of await redis.findKeys(pattern))
          expect(await redis.client.pttl(key)).toSatisfy((ms: number) => ms > 0 && ms <= 60_000);
      };
      await (await startSubmitting('grade class', redis)).end('SIGKILL');
      await expectExpiry(PERSONAL);
      start('worker --workers 1', redis);
      await expectExpiry(/verdict/);
    });

    it("Ctrl-C in a worker's terminal does not change the grade that it is computing", async () => {
      const redis = await startRedis();
      const args = [
        join(root, 'dist', 'cli', 'main.js'),
        'worker',
        '--workers',
        '1',
        '--queue',
        redis.address(),
      ];
      const worker = spawn(process.execPath, args, { detached: true, stdio: 'ignore' });
      onTestFinished(() => void worker.kill('SIGKILL'));
      const slow = `for (let i = 0; i < 1e6; i++);\n${right.allRecorded}`;
      const cells = [{ cell_type: 'code', source: slow, outputs: [] }];
      const notebook = JSON.stringify({ cells, metadata: {}, nbformat: 4 });
      const folder = folderWith({ 'class/ada/a.ipynb': notebook, 'class/bob/a.ipynb': notebook });
      const graded = called(['grade', 'class', '--out', 'grades.json', '--queue', redis.address()], folder);
      // By the second job, the worker's grading process is running. A terminal signals it too.
      const secondJob = /"completed".*"event","active"/;
      await expect.poll(() => redis.findKeys(secondJob), { interval: 5 }).toHaveLength(1);
      process.kill(-(worker.pid as number), 'SIGINT');
      expect((await graded).code).toBe(0);
      const grades: { id: string }[] = JSON.parse(readFileSync(join(folder, 'grades.json'), 'utf8'));
      const answered = grades.filter(({ id }) => id === 'allRecorded');
      expect(answered).toMatchObject([{ verdict: 'right' }, { verdict: 'right' }]);
    });

    it('a worker and a caller exit on SIGTERM even while Redis is down', async () => {
      const first = await startRedis();
      const second = await startRedis();
      const worker = start('worker --workers 1', first);
      const caller = await startSubmitting('grade class', second);
      await worker.prints(/Waiting for work/);
      await Promise.all([first.stop(), second.stop()]);
      await worker.prints(/is not responding/);
      expect(await Promise.all([worker.end('SIGTERM'), caller.end('SIGTERM')])).toMatchObject([
        { code: 0 },
        { code: 143, stderr: expect.stringMatching(/Could not delete .* expires within 60 seconds/) },
      ]);
    });
  },
);
