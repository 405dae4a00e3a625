/** A notebook's folder is renamed, moved or replaced while its kernel runs. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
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

describe.skipIf(process.platform === 'win32')('a notebook that started in course/week1', () => {
  async function startNotebook() {
    const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorumlab-moved-')));
    const at = (...path: string[]) => join(root, ...path);
    const unpack = (folder: string): void => {
      mkdirSync(at(folder), { recursive: true });
      writeFileSync(at(folder, 'lab.ipynb'), '{}');
    };
    unpack('course/week1');
    const env = { JPY_SESSION_NAME: at('course/week1/lab.ipynb'), HOME: root };
    const kernel = await Client.start({ cwd: at('course/week1'), env });
    onTestFinished(async () => {
      await kernel.close();
      rmSync(root, { recursive: true });
    });
    await kernel.run("import { readRows, table } from 'quorumlab';");
    let version = 0;
    /** Checks that a cell reads and writes in `folder`, and returns its warnings. */
    async function useFilesIn(folder: string, notebookPath?: string): Promise<string> {
      writeFileSync(at(folder, 'in.csv'), `version\n${++version}\n`);
      const code = "const rows = readRows('in.csv');\nawait table(rows).save('out.csv');";
      const { reply, stderr } = await kernel.runWithMetadata({ notebookPath }, code);
      expect(reply.evalue).toBeUndefined();
      expect(readFileSync(at(folder, 'out.csv'), 'utf8')).toContain(String(version));
      return stderr;
    }
    return { at, unpack, useFilesIn, move: (from: string, to: string) => renameSync(at(from), at(to)) };
  }

  test('uses the files beside it, wherever the front end says that it is open', async () => {
    const { at, unpack, useFilesIn, move } = await startNotebook();
    const expectBeside = async (folder: string) =>
      expect(await useFilesIn(folder, at(folder, 'lab.ipynb'))).toBe('');
    // These two look alike on the disk: moved to the trash and replaced, and renamed with its name reused.
    move('course/week1', 'discarded');
    unpack('course/week1');
    await expectBeside('course/week1');
    move('course/week1', 'course/week2');
    unpack('course/week1');
    await expectBeside('course/week2');

    move('course', 'term');
    await expectBeside('term/week2');
    move('term/week2/lab.ipynb', 'term/lab.ipynb');
    await expectBeside('term');
    rmSync(at('term'), { recursive: true });
    unpack('term');
    await expectBeside('term');
    // Jupyter abbreviates the home directory.
    expect(await useFilesIn('discarded', '~/discarded/lab.ipynb')).toBe('');

    move('discarded', 'gone');
    expect(await useFilesIn('gone', at('discarded/lab.ipynb'))).toContain(at('gone'));
  });

  test('says in each cell where its files are, if it may have left them and the front end cannot tell', async () => {
    const { at, unpack, useFilesIn, move } = await startNotebook();
    move('course/week1/lab.ipynb', 'course/week1/mine.ipynb');
    expect(await useFilesIn('course/week1')).toBe('');
    move('course/week1/mine.ipynb', 'course/mine.ipynb');
    expect(await useFilesIn('course/week1')).toContain(at('course/week1'));
    move('course/mine.ipynb', 'course/week1/mine.ipynb');
    expect(await useFilesIn('course/week1')).toBe('');

    move('course/week1', 'discarded');
    expect(await useFilesIn('discarded')).toContain(at('discarded'));
    unpack('course/week1');
    expect(await useFilesIn('discarded')).toContain(at('discarded'));
  });
});
