/** The welcome message of JEP 65, for a client that is already connecting while the kernel binds its sockets. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Subscriber } from 'zeromq';
import { kernelCommand } from '../../../scripts/lib/kernel-command.mjs';
import { freePorts } from '../support/free-ports.js';
import { repo } from '../support/kernel-client.js';
import { socketNames } from '../support/raw-sender.js';

// `Client` would send a request at once, whose status messages may rightly come first.
test('the first message to an early subscriber is the welcome', { repeats: 4 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-kernel-'));
  const file = join(folder, 'connection.json');
  const free = await freePorts(socketNames.length);
  const ports = Object.fromEntries(socketNames.map((name, at) => [`${name}_port`, free[at]]));
  const connection = {
    transport: 'tcp',
    ip: '127.0.0.1',
    key: randomUUID(),
    signature_scheme: 'hmac-sha256',
  };
  writeFileSync(file, JSON.stringify({ ...connection, ...ports }), { mode: 0o600 });

  const subscriber = new Subscriber({ reconnectInterval: 1, linger: 0 });
  subscriber.subscribe();
  subscriber.connect(`tcp://127.0.0.1:${ports.iopub_port}`);
  const [program, ...args] = kernelCommand(process.execPath, repo, file);
  const kernel = spawn(program, args, { env: { ...process.env, JPY_PARENT_PID: String(process.pid) } });
  const exited = once(kernel, 'exit');
  onTestFinished(async () => {
    subscriber.close();
    kernel.kill('SIGKILL');
    await exited;
    rmSync(folder, { recursive: true, force: true });
  });

  const frames = (await subscriber.receive()).map(String);
  const header = frames[frames.indexOf('<IDS|MSG>') + 2] ?? '';
  expect(JSON.parse(header).msg_type).toBe('iopub_welcome');
});
