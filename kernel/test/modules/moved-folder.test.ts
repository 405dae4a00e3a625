/** A notebook's folder is renamed, moved or replaced while its kernel runs. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OUTPUT_LIMITS } from '../../src/output/overflow-file.js';
import { Client } from '../support/kernel-client.js';

const WRITE = `await table([{ version }]).save('out/table.csv');
for (const path of ['plain', resolve('resolved'), join(__dirname, 'dirname'), new URL('url', import.meta.url)])
  writeFileSync(path, version);`;
const FILES = ['out/table.csv', 'plain', 'resolved', 'dirname', 'url'];

// Windows does not let a working directory move.
test.skipIf(process.platform === 'win32')(
  'whatever a cell writes lands beside the notebook after its folder has moved',
  async ({ onTestFinished }) => {
    const root = mkdtempSync(join(tmpdir(), 'quorumlab-moved-'));
    const at = (...path: string[]) => join(root, ...path);
    mkdirSync(at('course/untitled'), { recursive: true });
    const kernel = await Client.start(at('course/untitled'));
    onTestFinished(async () => {
      await kernel.close();
      rmSync(root, { recursive: true });
    });
    const run = async (code: string) =>
      expect((await kernel.run(code)).reply).toMatchObject({ status: 'ok' });
    async function expectWritesIn(folder: string): Promise<void> {
      await run(`const version: string = '${folder}';\n${WRITE}`);
      for (const file of FILES) expect(readFileSync(at(folder, file), 'utf8'), file).toContain(folder);
    }
    await run(`import { table } from 'quorumlab';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';`);
    await expectWritesIn('course/untitled');

    renameSync(at('course/untitled'), at('course/week1'));
    // The next new folder gets the old name.
    mkdirSync(at('course/untitled'));
    await expectWritesIn('course/week1');
    expect(readdirSync(at('course/untitled'))).toEqual([]);

    renameSync(at('course'), at('term'));
    await expectWritesIn('term/week1');

    rmSync(at('term/week1'), { recursive: true });
    expect((await kernel.run("await table([{ a: 1 }]).save('a.csv')")).reply.evalue).toContain('deleted');
    mkdirSync(at('term/week1'));
    await expectWritesIn('term/week1');

    await run("process.chdir('out');");
    renameSync(at('term/week1'), at('last'));
    await run(`console.log('x'.repeat(${OUTPUT_LIMITS.chars + 1}));`);
    expect(readdirSync(at('last/out'))).toContainEqual(expect.stringMatching(/^cell-\d+\.txt$/));
    expect(
      readdirSync(root, { recursive: true })
        .filter((path) => !String(path).startsWith('last'))
        .sort(),
    ).toEqual(['term', 'term/untitled']);
  },
);
