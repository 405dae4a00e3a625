/** The kernel behaves the same with and without its snapshot, and its child processes do not inherit it. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { isOfOtherNode, snapshotFile, stampsFile } from '../../src/snapshot/snapshot-files.js';
import { tempPathFor } from '../../src/util/temp-files.js';
import { Client } from '../support/kernel-client.js';

/** Cells that use the declarations of JavaScript and Node. */
const CELLS = [
  'const version: number = process.version;\nconst sorted: string = [3, 1].sort();',
  "import { createServer } from 'node:http2';\nconst port: string = createServer().listen;",
  "import { Session } from 'node:inspector';\nnew Session().post('Runtime.evaluate', { expression: 1 });",
  'Promise.withResolvers<number>().promise.then((value) => value.length);',
  "const wrong = { ...new Map([['a', 1]]).get('a') }.b;",
  '[1, 2].map((x) => x + 1)',
];

async function collectResponses(kernel: Client): Promise<unknown[]> {
  const responses: unknown[] = [];
  for (const code of CELLS) {
    const { reply, outputs } = await kernel.run(code);
    responses.push(reply.evalue ?? outputs.map(({ content }) => content.data));
  }
  const code = "import { readFileSync } from 'node:fs';\nreadFileSync";
  const { reply } = await kernel.ask('inspect_request', { code, cursor_pos: code.length, detail_level: 0 });
  return [...responses, reply.data];
}

test('tempPathFor() removes temporary files left by dead local processes, but not by live processes or other hosts', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-beside-'));
  const { pid: gone } = spawnSync(process.execPath, ['--version']);
  const names = [`${gone}@${hostname()}`, `${process.ppid}@${hostname()}`, `${gone}@elsewhere`];
  for (const name of names) writeFileSync(join(folder, `a.${name}`), '');
  const own = await tempPathFor(join(folder, 'a'));
  writeFileSync(own, '');
  const left = [...names.slice(1).map((name) => `a.${name}`), basename(own)];
  expect(readdirSync(folder).sort()).toEqual(left.sort());
  rmSync(folder, { recursive: true });
});

test("a new snapshot makes only those of other Node versions obsolete, and none of the kernel's other files", () => {
  const obsolete = [
    'snapshot-v22.0.0-1.blob',
    'snapshot-v22.0.0-1.json',
    `snapshot-${process.version}0-1.blob`,
  ];
  // Machines with different processors may share the folder.
  const current = [basename(snapshotFile), basename(stampsFile), `snapshot-${process.version}-1.blob`];
  const files = [...obsolete, ...current, 'snapshot', 'snapshot-made-from', 'main.js'];
  expect(files.filter(isOfOtherNode)).toEqual(obsolete);
});

test.runIf(process.platform === 'linux')(
  'the kernel responds the same with and without its startup snapshot',
  async () => {
    const usual = await Client.start();
    // Bypass main.js, which would look for a snapshot.
    const without = await Client.start({
      start: (command, args, options) =>
        spawn(
          command,
          args.map((arg) => arg.replace(/main\.js$/, 'start-kernel.js')),
          options,
        ),
    });
    const folder = mkdtempSync(join(tmpdir(), 'quorumlab-snapshot-'));
    try {
      const readCommandLine = ({ process }: Client) => readFileSync(`/proc/${process.pid}/cmdline`, 'utf8');
      expect(readCommandLine(usual)).toContain('--snapshot-blob');
      expect(readCommandLine(without)).not.toContain('--snapshot-blob');
      const responses = await collectResponses(usual);
      expect(responses).toEqual(await collectResponses(without));
      expect(responses.filter((text) => typeof text === 'string')).toHaveLength(5);

      // Node's modules can be loaded in threads, too.
      const thread = await usual.run(
        `import { Worker } from 'node:worker_threads';
        await new Promise((resolve) => new Worker("require('node:net')", { eval: true }).on('exit', resolve));`,
      );
      expect(thread.reply.status).toBe('ok');

      // Child processes inherit Node's options.
      const child = join(folder, 'child.cjs');
      const written = join(folder, 'written');
      writeFileSync(child, `require('node:fs').writeFileSync(${JSON.stringify(written)}, '')`);
      await usual.run(
        `import { fork } from 'node:child_process';
      await new Promise((resolve) => fork(${JSON.stringify(child)}).on('exit', resolve));`,
      );
      expect(existsSync(written)).toBe(true);
    } finally {
      await Promise.all([usual.close(), without.close()]);
      rmSync(folder, { recursive: true, force: true });
    }
  },
);
