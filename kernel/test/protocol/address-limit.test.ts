/** The kernel works under `ulimit -v`, or says that the limit is too low. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { addForRelease } from '../../../test/support/release-tier.js';
import { Client } from '../support/kernel-client.js';

const limitTo = (gigabytes: number): string[] => [
  '-c',
  `ulimit -c 0; ulimit -v ${gigabytes * 2 ** 20}; exec "$@"`,
  'sh',
];

/** Explores a system and then saves a figure, both of which need a WebAssembly memory. */
async function saveFigure(gigabytes: number) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-limit-'));
  const start = (program: string, args: readonly string[], options: object) =>
    spawn('sh', [...limitTo(gigabytes), program, ...args], options);
  const kernel = await Client.start({ start: start as never });
  onTestFinished(async () => {
    await kernel.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const file = join(folder, 'run.svg');
  const { reply } = await kernel.run(`
    import { explore, paxosRound, run, spaceTime } from 'quorumlab';
    const round = paxosRound({ nodes: 3, loss: 0 });
    explore(round);
    await spaceTime(run(round)).save(${JSON.stringify(file)});`);
  return { kernel, reply, file };
}

describe.runIf(process.platform === 'linux')('under ulimit -v', () => {
  test.each([3, ...addForRelease(16)])('searches and saves a figure in %d GB', async (gigabytes) => {
    const { reply, file } = await saveFigure(gigabytes);
    expect(reply.status, reply.evalue).toBe('ok');
    expect(readFileSync(file, 'latin1')).toContain('font/woff2');
  });

  test('names the limit and keeps running if the renderer does not fit', async () => {
    const { kernel, reply } = await saveFigure(1.8125);
    expect(reply.evalue).toContain('ulimit -v');
    expect((await kernel.run('1 + 1')).reply.status).toBe('ok');
  });

  test('names the limit if the kernel itself does not fit', () => {
    const main = fileURLToPath(new URL('../../dist/main.js', import.meta.url));
    const { status, stderr } = spawnSync('sh', [...limitTo(1.5), process.execPath, main, 'connection.json']);
    expect(status).toBe(1);
    expect(String(stderr)).toContain('ulimit -v');
  });
});
