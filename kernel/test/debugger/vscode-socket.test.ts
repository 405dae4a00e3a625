/** The debug socket for VS Code. `test/browser/vscode.test.ts` tests the editor itself. */
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

const CELL = 'vscode-notebook-cell:/course/two%20generals.ipynb#W0sZmlsZQ%3D%3D';

describe.skipIf(process.platform === 'win32')('the socket of the debugger', () => {
  const folder = mkdtempSync(join(tmpdir(), 'q-'));
  const own = join(folder, `quorumlab-debug-${process.getuid?.()}`);
  const sockets = () => (existsSync(own) ? readdirSync(own).map((name) => join(own, name)) : []);
  const start = () => Client.start({ cwd: folder, env: { TMPDIR: folder } });
  let kernel: Client;
  beforeAll(async () => {
    kernel = await start();
  });
  afterAll(async () => {
    await kernel.close();
    rmSync(folder, { recursive: true, force: true });
  });

  async function attach() {
    const socket = connect(sockets()[0] as string);
    await once(socket, 'connect');
    let heard = '';
    socket.on('data', (text) => {
      heard += text;
    });
    const hears = (text: string) => expect.poll(() => heard).toContain(text);
    socket.write('{"command":"initialize"}\n');
    await hears('"success":true');
    return { socket, hears };
  }

  test('is there for cells of VS Code alone, and for this user alone', async () => {
    await kernel.runAt('an-id-of-jupyterlab', '1');
    expect(sockets()).toEqual([]);
    await kernel.runAt(CELL, '1');
    await expect.poll(sockets).toHaveLength(1);
    expect(statSync(own).mode & 0o777).toBe(0o700);
  });

  test.each(['', 'null\nno JSON\n'])('lets a cell run on whose editor goes away, with %j', async (last) => {
    const { socket, hears } = await attach();
    const cell = kernel.runAt(CELL, "debugger;\nconsole.log('on')");
    await hears('"stopped"');
    socket.end(last);
    expect((await cell).stdout).toBe('on\n');
  });

  test('goes over to the next kernel of the notebook', async () => {
    await kernel.close();
    kernel = await start();
    await kernel.runAt(CELL, 'const restarted = true');
    const { socket, hears } = await attach();
    socket.write('{"command":"inspectVariables"}\n');
    await hears('restarted');
    socket.end();
  });

  test('is not put into a folder that others can open; cells run all the same', async () => {
    chmodSync(own, 0o755);
    const { stdout } = await kernel.runAt('vscode-notebook-cell:/other.ipynb#W0', 'console.log(2)');
    await kernel.until(() => kernel.log.includes('must be a folder that only you can open'));
    expect([stdout, sockets().length]).toEqual(['2\n', 1]);
  });
});
