/** Interrupts, shutdown, and exiting with the parent process. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run('const kept = 42;');
});
afterAll(() => kernel.close());

const endless = [
  ['a busy loop', 'console.log("on"); while (true) {}'],
  ['an endless await', 'console.log("on"); await new Promise(() => {});'],
  ['a last expression whose promise never settles', 'console.log("on"); new Promise(() => {})'],
  [
    'a busy loop after an await',
    'await new Promise((go) => setTimeout(go, 5)); console.log("on"); while (true) {}',
  ],
  [
    'a busy loop in a timer',
    'setTimeout(() => { console.log("on"); while (true) {} }, 5); await new Promise(() => {});',
  ],
  ['an infinite chain of microtasks', 'console.log("on"); for (;;) await null;'],
  [
    'a busy loop in process.nextTick',
    'process.nextTick(() => { console.log("on"); while (true) {} }); await new Promise(() => {});',
  ],
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map(
    (steps) =>
      [
        `a busy loop in an async function after ${steps} awaits`,
        `async function main() {
           for (let step = 0; step < ${steps}; step += 1) await null;
           console.log('on');
           while (true) {}
         }
         main(); 5`,
      ] as const,
  ),
  [
    'a blocking Atomics.wait',
    'console.log("on"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);',
  ],
  ['a thenable whose then method loops', '({ then() { console.log("on"); while (true) {} } }) as any'],
  ['a thenable whose then getter loops', '({ get then() { console.log("on"); while (true) {} } }) as any'],
  [
    'a display method that loops',
    "({ [Symbol.for('Jupyter.display')]() { console.log('on'); while (true) {} } })",
  ],
  [
    'a value whose custom inspect method loops',
    "({ [Symbol.for('nodejs.util.inspect.custom')]() { console.log('on'); while (true) {} } })",
  ],
  [
    'a thrown value whose custom inspect method loops',
    "throw { [Symbol.for('nodejs.util.inspect.custom')]() { console.log('on'); while (true) {} } };",
  ],
  [
    'the formatting of a huge value',
    `let value: unknown = 1;
     for (let depth = 0; depth < 6; depth += 1) value = Array(100).fill(value);
     console.log('on'); value`,
  ],
  [
    'a busy loop in setInterval',
    "setInterval(() => { console.log('on'); while (true) {} }, 1); await new Promise(() => {});",
  ],
  [
    'a sample of a billion trials',
    `import { paxosRound, sample } from 'quorumlab';
     console.log('on');
     sample(paxosRound({ nodes: 5, loss: 0.2 }), { trials: 1e9 });`,
  ],
  [
    'a sweep after an await',
    `import { paxosRound, sweep } from 'quorumlab';
     await null;
     console.log('on');
     sweep(paxosRound, { nodes: [3, 5], loss: [0.1, 0.2] }, { trials: 1e8 });`,
  ],
  [
    'a display whose promise never settles',
    `console.log('on');
     import { show } from 'quorumlab';
     show({ [Symbol.for('Jupyter.display')]: () => new Promise<never>(() => {}) });`,
  ],
] as const;

async function expectInterrupted(code: string, interrupt: () => unknown, after = 20): Promise<void> {
  const id = await kernel.begin(code);
  await kernel.until(() => kernel.published(id).some(({ content }) => content.text === 'on\n'));
  // Let it reach the loop or await that follows the print.
  await sleep(after);
  await interrupt();
  const { reply, outputs } = await kernel.answer(id);
  expect(reply).toMatchObject({ status: 'error', ename: 'Interrupted' });
  expect(outputs.at(-1)?.type).toBe('error');
  // The next cell runs immediately, and the variables have survived.
  const next = await kernel.run('kept');
  expect(next.outputs[0]?.content.data['text/plain']).toBe('42');
}

test.each(endless)('an interrupt request ends %s and keeps the variables', async (_, code) => {
  await expectInterrupted(code, () => kernel.ask('interrupt_request', {}, 'control'));
});

test('the global console is restored after interrupting a cell that had replaced it', async () => {
  const code = `
    const loud = console;
    console.log('on');
    globalThis.console = { ...loud, log() {} };
    try { while (true) {} } finally { globalThis.console = loud; }`;
  await expectInterrupted(code, () => kernel.ask('interrupt_request', {}, 'control'));
  expect((await kernel.run("console.log('heard')")).stdout).toBe('heard\n');
});

test('an interrupt during compilation stops the cell before it runs', async () => {
  // Types with ten thousand members: the compiler takes a second or two.
  const types = Array.from(
    { length: 2 },
    (_, k) =>
      `type S${k}<C> = C extends \`\${infer A extends D}\${infer B}\${infer R}\` ? \`\${B}${k}\${A}\${R}\` : never;
       const s${k}: S${k}<Code> = '1${k}023';`,
  );
  const code = [
    "type D = '0' | '1' | '2' | '3' | '4' | '5' | '6' | '7' | '8' | '9';",
    `type Code = \`\${D}\${D}\${D}\${D}\`;`,
    ...types,
    "console.log('ran');",
  ].join('\n');
  const other = await Client.start();
  try {
    const id = await other.begin(code);
    await other.until(() => other.under(id).length > 0);
    await other.ask('interrupt_request', {}, 'control');
    const { reply, stdout } = await other.answer(id);
    expect(reply).toMatchObject({ status: 'error', ename: 'Interrupted' });
    expect(stdout).toBe('');
    expect((await other.run('6 * 7')).outputs[0]?.content.data['text/plain']).toBe('42');
  } finally {
    await other.close();
  }
});

test
  .runIf(process.platform !== 'win32')
  .each(endless.filter(([name]) => /^an endless await|never/.test(name)))(
  'a SIGINT ends %s and keeps the variables',
  async (_, code) => {
    await expectInterrupted(code, () => kernel.process.kill('SIGINT'));
  },
);

test.runIf(process.platform === 'linux')(
  'an interrupt kills the child process that a cell is waiting for, but not other child processes',
  async () => {
    const left =
      "import { execFileSync, spawn } from 'node:child_process';\nconst left = spawn('sleep', ['600']);";
    await kernel.run(left);
    for (const command of [
      'sleep 600',
      // Its own children keep its output open.
      'sleep 600 | cat; sleep 600',
      // It ignores SIGINT.
      "trap '' INT; sleep 600; sleep 600",
    ]) {
      await expectInterrupted(
        `import { execSync } from 'node:child_process';\nconsole.log('on');\nexecSync(${JSON.stringify(command)});`,
        () => kernel.ask('interrupt_request', {}, 'control'),
      );
    }
    // Another cell's child survives an interrupt of a cell that waits for something else.
    const fifo = join(mkdtempSync(join(tmpdir(), 'quorumlab-')), 'fifo');
    execFileSync('mkfifo', [fifo]);
    const id = await kernel.begin(
      `import { readFileSync } from 'node:fs';\nreadFileSync(${JSON.stringify(fifo)});`,
    );
    // This resolves once the cell has opened the other end.
    const writer = await open(fifo, 'w');
    await kernel.send('interrupt_request', {}, 'control');
    // Long enough for every stage of an interrupt.
    await sleep(2500);
    await writer.close();
    await kernel.answer(id);
    // It also survives when the cell is busy in native code, which cannot be terminated.
    await expectInterrupted(
      `import { pbkdf2Sync } from 'node:crypto';\nconsole.log('on');\nfor (;;) pbkdf2Sync('a', 'b', 1_500_000, 32, 'sha512');`,
      () => kernel.ask('interrupt_request', {}, 'control'),
    );
    const { outputs } = await kernel.run('[left.exitCode, left.signalCode, left.kill()]');
    expect(outputs[0]?.content.data['text/plain']).toBe('[ null, null, true ]');
  },
);

test('the kernel survives repeated interrupts of a cell that loops on setImmediate', async () => {
  for (let n = 0; n < 10; n += 1) {
    await expectInterrupted(
      'console.log("on"); for (;;) await new Promise((go) => setImmediate(go));',
      () => kernel.ask('interrupt_request', {}, 'control'),
      0,
    );
  }
});

/**
 * Returns a cell that runs `statements` during a request to the inspector, and then loops. The library makes such
 * requests when `sample`, `sweep` or `explore` starts, but they are too short to aim an interrupt at.
 */
const runInInspector = (statements: string): string => `
  import { Session } from 'node:inspector';
  let hasStarted = false;
  let hasFinished = false;
  const readStack = () => {
    if (hasStarted) return '';
    hasStarted = true;
    console.log('on');
    ${statements}
    hasFinished = true;
    return '';
  };
  // The inspector reads an error's stack to describe it.
  const holder = { error: Object.defineProperty(new Error(), 'stack', { get: readStack }) };
  Object.assign(globalThis, { holder });
  const session = new Session();
  session.connect();
  let objectId = '';
  session.post('Runtime.evaluate', { expression: 'globalThis.holder' }, (_, { result }) => {
    objectId = result.objectId ?? '';
  });
  session.post('Runtime.getProperties', { objectId, ownProperties: true });
  while (true) {}`;

describe.each([
  ['at the start of a cell', ''],
  ['after an await', 'await null;'],
])('during a request to the inspector %s', (_, before) => {
  const interrupt = () => kernel.ask('interrupt_request', {}, 'control');

  test('an interrupt lets the request finish', async () => {
    const slow = 'for (const end = Date.now() + 1500; Date.now() < end; );';
    await expectInterrupted(before + runInInspector(slow), interrupt);
    expect((await kernel.run('hasFinished')).outputs[0]?.content.data['text/plain']).toBe('true');
  });

  test('an interrupt ends the cell even if V8 discards its first termination', async () => {
    await expectInterrupted(before + runInInspector('while (hasStarted) {}'), interrupt);
  });
});

test('the kernel survives an interrupt that pauses it several times without finding user code', async () => {
  // Evaluated code with no caller is not recognized as the user's, and each `debugger` statement is another pause.
  const code = `
    await null;
    console.log('on');
    await Promise.resolve().then(
      new Function('for (const end = Date.now() + 3000; Date.now() < end; ) debugger;') as () => void,
    );
    await new Promise(() => {});`;
  await expectInterrupted(code, () => kernel.ask('interrupt_request', {}, 'control'));
  // Long enough for a leftover retry to fire.
  await sleep(2000);
  expect((await kernel.run('kept')).reply.status).toBe('ok');
});

test('an interrupt stops a loop around prompt() even if the loop catches all exceptions', async () => {
  const id = await kernel.begin(
    "let asked = 0; for (;;) { try { prompt('again?'); } catch { asked += 1; if (asked === 1) console.log('on'); } }",
    { allow_stdin: true },
  );
  await kernel.until(() => kernel.questions.length > 0);
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  kernel.questions.length = 0;
  expect((await kernel.run('kept')).outputs[0]?.content.data['text/plain']).toBe('42');
});

test('an interrupt stops an infinite loop in a timer of a finished cell, and cancels the timer', async () => {
  const id = await kernel.begin("setInterval(() => { console.log('on'); while (true) {} }, 20); 'set'");
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  await kernel.run('await new Promise((go) => setTimeout(go, 100));');
  expect(kernel.printed(id)).toBe('on\n');
});

test('an interrupt cancels the timers of the interrupted cell', async () => {
  const id = await kernel.begin(
    "setInterval(() => console.log('tick'), 1); console.log('on'); await new Promise(() => {});",
  );
  await kernel.until(() => kernel.printed(id).includes('tick'));
  await kernel.ask('interrupt_request', {}, 'control');
  await kernel.answer(id);
  const before = kernel.printed(id);
  await kernel.run('await new Promise((go) => setTimeout(go, 100));');
  expect(kernel.printed(id)).toBe(before);
});

test('a require() in a callback that was queued behind an interrupted loop still loads its module', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'quorumlab-')), 'late.ts');
  writeFileSync(file, "export const late: string = 'loaded late';");
  const id = await kernel.begin(`
    import { access } from 'node:fs/promises';
    setTimeout(() => {
      void access('/').then(() => console.log(require(${JSON.stringify(file)}).late));
      console.log('on');
      while (true) {}
    }, 5);
    await new Promise(() => {});`);
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  // The file was read while the loop ran.
  await sleep(100);
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  await kernel.run('kept');
  await kernel.until(() => kernel.printed(id).includes('loaded late\n'));
});

test.each([
  [
    'node:test mock timers',
    "import { mock } from 'node:test'; mock.timers.enable();",
    'mock.timers.reset();',
  ],
  [
    'a replacement for setImmediate',
    'const real = globalThis.setImmediate; globalThis.setImmediate = (() => 0) as any;',
    'globalThis.setImmediate = real;',
  ],
])('interrupts still work after a cell installs %s', async (_, replace, restore) => {
  expect((await kernel.run(replace)).reply.status).toBe('ok');
  await expectInterrupted('console.log("on"); await new Promise(() => {});', () =>
    kernel.ask('interrupt_request', {}, 'control'),
  );
  await expectInterrupted('console.log("on"); while (true) {}', () =>
    kernel.ask('interrupt_request', {}, 'control'),
  );
  expect((await kernel.run(restore)).reply.status).toBe('ok');
});

test('an interrupt skips the remaining user_expressions of an execute request', async () => {
  // What an expression prints is discarded, so a file shows that the first one is running.
  const started = join(mkdtempSync(join(tmpdir(), 'quorumlab-')), 'started');
  const id = await kernel.begin("import { writeFileSync as touch } from 'node:fs';", {
    user_expressions: {
      first: `new Promise(() => touch(${JSON.stringify(started)}, ''))`,
      second: "Object.assign(globalThis, { second: 'ran' })",
    },
  });
  await expect.poll(() => existsSync(started)).toBe(true);
  await kernel.ask('interrupt_request', {}, 'control');
  const { first, second } = (await kernel.answer(id)).reply.user_expressions;
  expect(first.ename).toBe('Interrupted');
  expect(second.ename).toBe('Interrupted');
  const { outputs } = await kernel.run("'second' in globalThis");
  expect(outputs[0]?.content.data['text/plain']).toBe('false');
});

test('a comm message on the control channel does not block an interrupt', async () => {
  const id = await kernel.begin('console.log("on"); await new Promise(() => {});');
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.send('comm_msg', { comm_id: 'of no one', data: {} }, 'control');
  // This is answered later on the same socket.
  await kernel.ask('kernel_info_request', {}, 'control');
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
});

test('comm handlers of an interrupted cell keep working and can start worker threads', async () => {
  const id = await kernel.begin(`
    import { registerComm } from 'quorumlab';
    import { Worker } from 'node:worker_threads';
    registerComm('later', (comm) =>
      comm.onMessage(() => new Worker('0', { eval: true }).on('exit', () => console.log('a thread ran'))));
    console.log('on');
    await new Promise(() => {});`);
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  await kernel.send('comm_open', { comm_id: 'l', target_name: 'later', data: {} });
  await kernel.send('comm_msg', { comm_id: 'l', data: {} });
  await kernel.until(() => kernel.printed(id).includes('a thread ran\n'));
});

test('an interrupt aborts the queued cells', async () => {
  const first = await kernel.begin('await new Promise(() => {})');
  const second = await kernel.begin('2');
  await kernel.until(() => kernel.published(first).length >= 2);
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(first)).reply.ename).toBe('Interrupted');
  expect((await kernel.answer(second)).reply.status).toBe('aborted');
});

test('an interrupt while idle is acknowledged and has no effect', async () => {
  expect((await kernel.ask('interrupt_request', {}, 'control')).reply).toEqual({ status: 'ok' });
  expect((await kernel.run('kept')).reply.status).toBe('ok');
});

test('the heartbeat responds while a cell blocks the main thread', async () => {
  const id = await kernel.begin('console.log("on"); while (true) {}');
  await kernel.until(() => kernel.published(id).some(({ type }) => type === 'stream'));
  expect(await kernel.beat('thump')).toBe('thump');
  await kernel.ask('interrupt_request', {}, 'control');
  await kernel.answer(id);
});

test('the kernel replies to a shutdown request and exits', async () => {
  const other = await Client.start();
  try {
    const ended = once(other.process, 'exit');
    const { reply } = await other.ask('shutdown_request', { restart: false }, 'control');
    expect(reply).toEqual({ status: 'ok', restart: false });
    expect(await ended).toEqual([0, null]);
  } finally {
    await other.close();
  }
});

/** Starts a kernel through an intermediate parent that can be killed. */
async function startThroughParent(env: Record<string, string>): Promise<{ other: Client; pid: number }> {
  const other = await Client.start({
    env,
    start: (command, args, options) =>
      spawn(
        process.execPath,
        [
          '-e',
          `require('node:child_process').spawn(${JSON.stringify(command)}, ${JSON.stringify(args)}, { stdio: 'inherit' })`,
        ],
        options,
      ),
  });
  const answer = await other.run('process.pid');
  const pid = Number(answer.outputs[0]?.content.data['text/plain']);
  expect(pid).not.toBe(other.process.pid);
  return { other, pid };
}

test.runIf(process.platform !== 'win32')(
  'a kernel in a busy loop exits when its parent process dies',
  async () => {
    const { other, pid } = await startThroughParent({ JPY_PARENT_PID: String(process.pid) });
    try {
      const id = await other.begin('console.log("on"); while (true) {}');
      await other.until(() => other.printed(id).includes('on\n'));
      other.process.kill('SIGKILL');
      await expect.poll(() => isAlive(pid)).toBe(false);
    } finally {
      await other.close();
    }
  },
);

// Jupyter sets JPY_PARENT_PID only for kernels that should exit with it.
test.runIf(process.platform !== 'win32')(
  'a kernel started without JPY_PARENT_PID keeps running after its parent process dies',
  async () => {
    const { other, pid } = await startThroughParent({ JPY_PARENT_PID: '' });
    try {
      other.process.kill('SIGKILL');
      // The parent is checked every second.
      await sleep(2500);
      expect((await other.run('6 * 7')).outputs[0]?.content.data['text/plain']).toBe('42');
    } finally {
      process.kill(pid, 'SIGKILL');
      await other.close();
    }
  },
);

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

test('a kernel in a busy loop replies to a restart request before it exits', async () => {
  const other = await Client.start();
  try {
    const id = await other.begin('console.log("on"); while (true) {}');
    await other.until(() => other.published(id).some(({ type }) => type === 'stream'));
    const ended = once(other.process, 'exit');
    const { reply } = await other.ask('shutdown_request', { restart: true }, 'control');
    expect(reply).toEqual({ status: 'ok', restart: true });
    expect(await ended).toEqual([0, null]);
  } finally {
    await other.close();
  }
});

test('an interrupt terminates the worker threads of the interrupted cell, but not those of other cells', async () => {
  const code = (name: string, does: string): string => `
    import { Worker } from 'node:worker_threads';
    const ${name} = new Worker(\`${does}\`, { eval: true });
    ${name}.on('exit', () => console.log('${name} ended'));
    console.log('on');`;
  const echo =
    "const { parentPort } = require('node:worker_threads'); parentPort.on('message', (m) => parentPort.postMessage(m));";
  const before = await kernel.begin(code('echo', echo));
  await kernel.answer(before);
  const id = await kernel.begin(`${code('loop', 'while (true) {}')} await new Promise(() => {});`);
  await kernel.until(() => kernel.printed(id).includes('on\n'));
  await kernel.ask('interrupt_request', {}, 'control');
  await kernel.until(() => kernel.printed(id).includes('loop ended'));
  // The other still answers.
  const { stdout } = await kernel.run(
    "const answer = new Promise((heard) => echo.once('message', heard)); echo.postMessage('here'); console.log(await answer);",
  );
  expect(stdout).toBe('here\n');
  await kernel.run('await echo.terminate();');
});
