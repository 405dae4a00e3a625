// @module-tag long
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { beforeEach, describe, expect, test } from 'vitest';
import { hideGuessResults } from '../../src/grading/cells/hide-guess-results.js';
import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { type FolderOptions, updateFolder } from '../../src/updates/update-folder.node.js';
import { isDefinitionsCell, isNote } from '../../src/updates/update-notes.js';
import { code, createNotebook, readOldNotebooks, text } from './sample-notebooks.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-update-'));
  return () => rmSync(folder, { recursive: true, force: true });
});

const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
const readCells = (path: string): Cell[] => JSON.parse(read(path)).cells;
function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content);
}
async function update(from: string, options: FolderOptions = {}): Promise<string> {
  const messages: string[] = [];
  await updateFolder(join(folder, from), join(folder, 'work'), options, (message) => messages.push(message));
  return messages.join('\n');
}

const format = (notebook: Notebook, indent = 1): string => `${JSON.stringify(notebook, null, indent)}\n`;
const createLab = (title: string, answer = 'todo()'): Notebook =>
  createNotebook(text('title', title), code('answer', `check.sum(${answer});`));
const COPY = 'work/lab.ipynb';
const readCopy = (): string[] => readCells(COPY).map(getSource);
const type = (before: string, after: string): void => write(COPY, read(COPY).replace(before, after));

test('every notebook of an earlier release (d3982ea) is updated to the current text, and keeps its answers', async () => {
  const isStub = (cell: Cell): boolean => cell.cell_type === 'code' && getSource(cell).includes('todo()');
  const old = Object.entries(readOldNotebooks()).map(([name, notebook]) => {
    const answer = (cell: Cell) => ({ ...cell, source: getSource(cell).replace('todo()', 'myAnswer') });
    const cells = [
      ...notebook.cells.map((cell) => (isStub(cell) ? answer(cell) : cell)),
      text('mine', 'My remark'),
    ];
    write(`work/${name}`, format({ ...notebook, cells }));
    return { name, own: cells.map(getSource).filter((source) => /myAnswer|My remark/.test(source)) };
  });
  const originals = join(import.meta.dirname, '..', '..', 'notebooks');
  const names = readdirSync(originals).filter((name) => name.endsWith('.ipynb'));
  for (const name of names) write(`notebooks/${name}`, readFileSync(join(originals, name)));
  await update('notebooks');
  const own = old.flatMap(({ own }) => own);
  const readMerged = (name: string) =>
    readCells(`work/${name}`).filter((cell) => !isNote(cell) && !isDefinitionsCell(cell));
  expect(names.flatMap(readMerged).map(getSource)).toEqual(expect.arrayContaining(own));
  for (const name of names) {
    const merged = readMerged(name);
    const answered = merged.filter((cell) => own.includes(getSource(cell))).map(({ id }) => id);
    const listRest = (cells: Cell[]) => cells.filter(({ id }) => !answered.includes(id)).map(getSource);
    const released = hideGuessResults({ cells: readCells(`notebooks/${name}`) });
    expect(listRest(merged), name).toEqual(listRest([...released.cells]));
  }
  expect(await update('notebooks')).toBe('');
});

test('an update from a zip file keeps the answer, a reset discards it, and each leaves a .bak backup', async () => {
  write('release/lab.ipynb', format(createLab('Old')));
  await update('release');
  type('todo()', '42');
  const answered = read(COPY);
  const bytes = new TextEncoder().encode(`\ufeff${format(createLab('New'))}`);
  write(
    'work/new.zip',
    zipSync({ 'course/lab.ipynb': bytes, '../outside.txt': bytes, '__MACOSX/lab.ipynb': bytes }),
  );
  expect(await update('work/new.zip')).toContain('lab.ipynb was updated, with 1 cell of yours.');
  expect(readCopy()).toEqual(['New', 'check.sum(42);']);
  await update('work/new.zip', { reset: 'lab' });
  expect(readCopy()).toEqual(['New', 'check.sum(todo());']);
  const backups = readdirSync(join(folder, 'work/backups'));
  expect(backups).toEqual([expect.stringMatching(/\.bak$/), expect.stringMatching(/\.bak$/)]);
  expect(read(`work/backups/${backups[0]}`)).toBe(answered);
  expect(readdirSync(folder)).toEqual(['release', 'work']);
});

test('if an editor saves a stale version over an updated notebook, the next update keeps both the answer and the new text', async () => {
  write('release/lab.ipynb', format(createLab('Old')));
  await update('release');
  const open = read(COPY);
  write('release/lab.ipynb', format(createLab('New')));
  await update('release');
  write(COPY, open.replace('todo()', '42'));
  await update('release');
  expect(readCopy()).toEqual(['New', 'check.sum(42);']);
});

test('a copy is not replaced if its backup cannot be written', async () => {
  write('release/lab.ipynb', format(createLab('New')));
  write(COPY, 'damaged');
  write('work/backups', 'a file in the way');
  expect(await update('release')).toContain('lab.ipynb was not updated');
  expect(read(COPY)).toBe('damaged');
});

test('an answer stays in its notebook until the notebook that it moves to can be written', async () => {
  write('release/lab.ipynb', format(createLab('Old')));
  await update('release');
  type('todo()', '42');
  write('release/lab.ipynb', format(createNotebook(text('title', 'New'))));
  write('release/next.ipynb', format(createLab('Next')));
  mkdirSync(join(folder, 'work/next.ipynb'));
  expect(await update('release')).toContain('next.ipynb was not updated');
  expect(readCopy()).toContain('check.sum(42);');
  rmSync(join(folder, 'work/next.ipynb'), { recursive: true });
  await update('release');
  expect(readCells('work/next.ipynb').map(getSource)).toEqual(['Next', 'check.sum(42);']);
  expect(readCopy()).toEqual(['New', expect.stringContaining('has moved to [next.ipynb]')]);
  expect(await update('release')).toBe('');
});

describe("a student's notebook whose file name differs from the release's", () => {
  const createSheet = (task: string): string =>
    format(createNotebook(text('task', task), text('answer', 'Your answer')));
  const listNotebooks = (): string[] =>
    readdirSync(join(folder, 'work')).filter((name) => name.endsWith('.ipynb'));
  const readSheet = (name: string): string[] => readCells(`work/${name}`).map(getSource);

  /** Answers a first release under the name `own`. */
  async function answerSheet(name: string, own = name): Promise<void> {
    write(`first/${name}`, createSheet('Of 4?'));
    await update('first');
    const answered = read(`work/${name}`).replace('Your answer', 'Three');
    rmSync(join(folder, 'work', name));
    write(`work/${own}`, answered);
  }

  test.each([
    ['the teacher renamed it', 'sheet', 'sheet', '01-sheet', '01-sheet'],
    ['the student renamed it', 'sheet', 'ada', 'sheet', 'ada'],
    ['the teacher and the student both renamed it', 'sheet', 'ada', 'sheet-v2', 'ada'],
    ["a browser appended a number to the release's name", 'sheet-1', 'sheet-1', 'sheet-1 (2)', 'sheet-1'],
    [
      'the names differ only in Unicode normalization',
      '\u00dcbung',
      '\u00dcbung',
      'U\u0308bung',
      '\u00dcbung',
    ],
  ])('is updated if %s', async (_, first, own, second, expected) => {
    await answerSheet(`${first}.ipynb`, `${own}.ipynb`);
    write(`second/${second}.ipynb`, createSheet('Of 5?'));
    await update('second');
    expect(listNotebooks()).toEqual([`${expected}.ipynb`]);
    expect(readSheet(`${expected}.ipynb`)).toEqual(['Of 5?', 'Three']);
    expect(await update('second')).toBe('');
  });

  test('is updated from a corrected notebook that was downloaded into the same folder', async () => {
    await answerSheet('sheet.ipynb');
    write('work/sheet (1).ipynb', createSheet('Of 5?'));
    await update('work/sheet (1).ipynb');
    expect(readSheet('sheet.ipynb')).toEqual(['Of 5?', 'Three']);
  });

  test('is updated together with a second copy that has the original name', async () => {
    await answerSheet('sheet.ipynb', 'ada.ipynb');
    write('work/sheet.ipynb', read('work/ada.ipynb').replace('Three', 'Two'));
    write('second/sheet.ipynb', createSheet('Of 5?'));
    await update('second');
    expect(listNotebooks().map(readSheet)).toEqual([
      ['Of 5?', 'Three'],
      ['Of 5?', 'Two'],
    ]);
  });

  test.each(['sheet-2', 'raft', 'sheet-1-solutions'])(
    'is not merged with the unrelated notebook %s, which uses the same template',
    async (name) => {
      await answerSheet('sheet-1.ipynb');
      write(`second/${name}.ipynb`, createSheet('Another task'));
      await update('second');
      expect(readSheet('sheet-1.ipynb')).toEqual(['Of 4?', 'Three']);
      expect(readSheet(`${name}.ipynb`)).toEqual(['Another task', 'Your answer']);
    },
  );

  test('is not updated automatically in a subfolder, but the command to update it is printed', async () => {
    await answerSheet('sheet.ipynb', 'done/sheet.ipynb');
    write('second/sheet.ipynb', createSheet('Of 5?'));
    expect(await update('second')).toMatch(/quorumlab update .*sheet\.ipynb.* --to .*done.sheet\.ipynb/);
    await updateFolder(join(folder, 'work/sheet.ipynb'), join(folder, 'work/done/sheet.ipynb'), {}, () => {});
    expect(readSheet('done/sheet.ipynb')).toEqual(['Of 5?', 'Three']);
  });

  test('is reported if it is in a subfolder and another copy has the original name', async () => {
    await answerSheet('sheet.ipynb', 'done/sheet.ipynb');
    await update('first');
    write('second/sheet.ipynb', createSheet('Of 5?'));
    expect(await update('second')).toMatch(/done.sheet\.ipynb resembles sheet\.ipynb, but was not updated/);
    expect(await update('second')).toBe('');
  });

  test('is updated from its own release if the student gave it the name of another', async () => {
    write('first/a.ipynb', createSheet('Of 4?'));
    write('first/b.ipynb', createSheet('Why?'));
    await update('first');
    write('work/b.ipynb', read('work/a.ipynb').replace('Your answer', 'Three'));
    rmSync(join(folder, 'work/a.ipynb'));
    write('first/a.ipynb', format(createNotebook(...readCells('first/a.ipynb'), text('hint', 'Hint'))));
    expect(await update('first')).toMatch(/b\.ipynb is another notebook, .* saved as .*b \(1\)\.ipynb/);
    expect(readSheet('b.ipynb')).toEqual(['Of 4?', 'Three', 'Hint']);
    expect(readSheet('b (1).ipynb')).toEqual(['Why?', 'Your answer']);
  });

  test('is renamed to match its release if a new notebook takes its old name', async () => {
    await answerSheet('1.ipynb');
    renameSync(join(folder, 'first/1.ipynb'), join(folder, 'first/2.ipynb'));
    write('first/1.ipynb', createSheet('Warm up'));
    await update('first');
    expect(listNotebooks().map(readSheet)).toEqual([
      ['Warm up', 'Your answer'],
      ['Of 4?', 'Three'],
    ]);
  });
});

test('a release that shares only its file name with a copy gets a copy of its own, which its corrections reach', async () => {
  write('release/lab.ipynb', format(createLab('# Quorums')));
  await update('release');
  type('todo()', '42');
  for (const title of ['# Clocks', '# Vector clocks']) {
    write('release/lab.ipynb', format(createNotebook(text('heading', title), text('why', 'Why?'))));
    expect(await update('release')).toContain('lab (1).ipynb');
    expect(readCells('work/lab (1).ipynb').map(getSource)).toEqual([title, 'Why?']);
  }
  expect(readCopy()).toEqual(['# Quorums', 'check.sum(42);']);
});

describe('a released file that was saved again before the update', () => {
  const createRelease = (task: string, ...rest: Cell[]): Notebook =>
    stampRelease(createNotebook(text('task', task), text('answer', 'Your answer'), ...rest), {
      course: true,
    });
  const first = createRelease('Of 4?');
  const summarize = (): string[] => readCells(COPY).map((cell) => (isNote(cell) ? 'NOTE' : getSource(cell)));
  const editFirst = (task: string, answer: string, ...rest: Cell[]): Notebook => ({
    ...first,
    cells: [text('task', task), text('answer', answer), ...rest],
  });
  function receive(notebook: Notebook, options: FolderOptions = {}): Promise<string> {
    write('download/lab.ipynb', format(notebook));
    return update('download', options);
  }

  test.each([
    ['a new release', createRelease('Of 5?')],
    ["the teacher's edit of the same file", editFirst('Of 5?', 'Your answer')],
  ])("keeps the student's answers in it when the next correction is %s", async (_, correction) => {
    await receive(editFirst('Of 4?', 'Three', text('mine', 'My remark')));
    expect(await receive(correction)).toContain('The previous versions are in');
    expect(summarize().filter((cell) => cell !== 'NOTE')).toEqual(['Of 5?', 'Three', 'My remark']);
  });

  test("brings in a teacher's successive edits without notes, and a later release with a note", async () => {
    await receive(first);
    type('"Your answer"', '"Three"');
    for (const task of ['Of 5?', 'Of 6?']) {
      await receive(editFirst(task, 'Your answer'));
      expect(summarize()).toEqual([task, 'Three']);
    }
    await receive(createRelease('Of 4?', text('hint', 'Hint')));
    expect(summarize()).toEqual(['Of 6?', 'NOTE', 'Three', 'Hint']);
  });

  const saved = { ...first, metadata: { ...first.metadata, language_info: { name: 'typescript' } } };

  test('is refused if the copy has moved past the release that it was made from', async () => {
    await receive(first);
    await receive(createRelease('Of 5?'));
    expect(await receive(saved)).toContain('it has a newer version');
    expect(summarize()[0]).toBe('Of 5?');
    await receive(saved, { allowOlder: true });
    expect(summarize()[0]).toBe('Of 4?');
    await receive(createRelease('Of 5?'));
    expect(summarize()[0]).toBe('Of 5?');
  });

  test('does not make the same release count as older', async () => {
    for (const release of [first, saved, first]) expect(await receive(release)).not.toContain('newer');
  });
});

test('an update warns that old text may remain in a copy that has neither cell ids nor release metadata', async () => {
  const { cells } = createLab('Old', '42');
  write(COPY, format(createNotebook(...cells.map(({ id: _, ...cell }) => cell))));
  write('release/lab.ipynb', format(createLab('New')));
  expect(await update('release')).toContain('may be outdated text');
});

test('an update names the subfolder that has the backup', async () => {
  write('release/week/lab.ipynb', format(createLab('Old')));
  await update('release');
  write('work/week/lab.ipynb', read('work/week/lab.ipynb').replace('todo()', '42'));
  write('release/week/lab.ipynb', format(createLab('New')));
  const [, backups = ''] = /The previous versions are in (.*)\.$/.exec(await update('release')) ?? [];
  expect(readdirSync(backups)).toHaveLength(1);
});

describe('a corrected module', () => {
  function release(content: string): Promise<string> {
    write('release/lab.ipynb', format(createLab('Lab')));
    write('release/network.ts', content);
    return update('release');
  }

  test.each([
    ['Windows line endings', 'é\nold\n', 'é\r\nold\r\n'],
    ['a byte order mark', 'é\nold\n', '\ufeffé\nold\n'],
    ['Unix line endings', '\ufeffé\r\nold\r\n', 'é\nold\n'],
  ])('replaces a copy that was only saved with %s', async (_, released, saved) => {
    await release(released);
    write('work/network.ts', saved);
    expect(await release(released)).toBe('');
    expect(await release('new')).toContain('network.ts was updated.');
    expect(read('work/network.ts')).toBe('new');
  });

  test('is brought in again if an editor has saved the previous version over it', async () => {
    for (const content of ['old', 'new']) await release(content);
    write('work/network.ts', 'old');
    await release('new');
    expect(read('work/network.ts')).toBe('new');
  });

  test('replaces NAME.new, after backing it up if the student has edited it', async () => {
    await release('first');
    write('work/network.ts', 'mine');
    await release('second');
    expect(await release('third')).not.toContain('backups');
    write('work/network.ts.new', 'half merged');
    const [, backup = ''] = /Your version is (.*)\.$/m.exec(await release('fourth')) ?? [];
    expect([read('work/network.ts.new'), readFileSync(backup, 'utf8')]).toEqual(['fourth', 'half merged']);
  });

  test('counts as a failure if it is refused as older', async () => {
    for (const content of ['old', 'new']) await release(content);
    write('release/network.ts', 'old');
    expect(await updateFolder(join(folder, 'release'), join(folder, 'work'), {}, () => {})).toBe(1);
  });
});

test('an update to an older release is refused unless --allow-older is given', async () => {
  for (const name of ['Old', 'New']) {
    write(`${name}/lab.ipynb`, format(createLab(name)));
    write(`${name}/network.ts`, name);
    await update(name);
  }
  type('todo()', '42');
  const readAll = (): string[] => [read('work/network.ts'), ...readCopy()];
  expect(await update('Old')).toMatch(/lab\.ipynb was not updated: it has a newer version.*--allow-older/);
  expect(readAll()).toEqual(['New', 'New', 'check.sum(42);']);
  expect(await update('Old', { allowOlder: true })).toContain('to an older version');
  expect(readAll()).toEqual(['Old', 'Old', 'check.sum(42);']);
  await update('New');
  expect(readAll()).toEqual(['New', 'New', 'check.sum(42);']);
});

test('an update restores a deleted module, and a reset restores an edited module after backing it up', async () => {
  write('release/lab.ipynb', format(createLab('Old')));
  write('release/lib/network.ts', 'released');
  await update('release');
  rmSync(join(folder, 'work/lib'), { recursive: true });
  expect(await update('release')).toContain('network.ts was missing, and has been restored');
  write('work/lib/network.ts', 'broken');
  expect(await update('release')).toBe('');
  const [, backup = ''] =
    /Your version is (.*)\.$/.exec(await update('release', { reset: 'lib/network.ts' })) ?? [];
  expect([read('work/lib/network.ts'), readFileSync(backup, 'utf8')]).toEqual(['released', 'broken']);
});

test('files other than notebooks are updated unless the student changed them', async () => {
  write('release/lab.ipynb', format(createLab('Old')));
  for (const name of ['a.ts', 'data/b.csv']) write(`release/${name}`, 'old');
  await update('release');
  write('work/a.ts', 'mine');
  for (const name of ['a.ts', 'data/b.csv']) write(`release/${name}`, 'new');
  await update('release');
  expect(['a.ts', 'a.ts.new', 'data/b.csv'].map((name) => read(`work/${name}`))).toEqual([
    'mine',
    'new',
    'new',
  ]);
});

test.each([
  ['missing', {}, 'does not exist'],
  ['work', {}, 'would overwrite'],
  ['release', { reset: 'other' }, 'Choose from: lab.ipynb'],
  ['cut.zip', {}, 'cannot be unpacked'],
])('an update from "%s" with the options %j is refused', async (from, options, message) => {
  for (const path of [COPY, 'release/lab.ipynb', 'cut.zip']) write(path, format(createLab('Old')));
  await expect(update(from, options)).rejects.toThrow(message);
});

describe('answers typed into the tracked notebooks of a git clone', { tags: ['git'] }, () => {
  const ORIGINAL = 'clone/notebooks/lab.ipynb';
  const git = (repository: string, command: string): number | null =>
    spawnSync('git', ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', ...command.split(' ')], {
      cwd: join(folder, repository),
      env: { ...process.env, GIT_EDITOR: 'true', GIT_CONFIG_GLOBAL: join(folder, 'none') },
    }).status;
  function publish(title: string, indent: number): void {
    write('origin/notebooks/lab.ipynb', format(createLab(title), indent));
    for (const command of ['init', 'add .', 'commit -m release']) git('origin', command);
  }

  test.each([
    'pull',
    'stash, pull',
    'stash, pull, stash pop',
    'pull --rebase --autostash',
    'commit -am answer, pull --no-rebase',
    'commit -am answer, pull --rebase',
  ])("are imported into the student's copy after git %s", async (commands) => {
    publish('Old', 1);
    git('.', 'clone origin clone');
    write(ORIGINAL, format(createLab('Old', '42')));
    // The new indentation makes every line conflict.
    publish('New', 2);
    for (const command of commands.split(', ')) git('clone', command);
    const before = read(ORIGINAL);
    const messages = await update('clone/notebooks');
    expect(readCopy()).toEqual([commands === 'pull' ? 'Old' : 'New', 'check.sum(42);']);
    expect(read(ORIGINAL)).toBe(before);

    // The answers are imported only once.
    type('42', '43');
    await update('clone/notebooks');
    for (const [, command = ''] of messages.matchAll(/^ {2}git (.*)/gm))
      expect(git('clone', command)).toBe(0);
    publish('Newer', 2);
    expect(git('clone', 'pull --no-rebase')).toBe(0);
    expect(await update('clone/notebooks')).not.toContain('git');
    expect(readCopy()).toEqual(['Newer', 'check.sum(43);']);
  });

  test('are restored by the suggested command, even if a name means something to the shell', async () => {
    const name = "notebooks/Ada's $lab.ipynb";
    write(`origin/${name}`, format(createLab('Old')));
    publish('Old', 1);
    git('.', 'clone origin clone');
    write(`clone/${name}`, format(createLab('Old', '42')));
    const [command = ''] = /git checkout .*/.exec(await update('clone/notebooks')) ?? [];
    expect(spawnSync(command, { cwd: join(folder, 'clone'), shell: true }).status).toBe(0);
    expect(git('clone', 'diff --quiet')).toBe(0);
  });

  test('are not affected by stashing a changed lockfile that blocks a pull', async () => {
    write('origin/package-lock.json', 'old');
    publish('Old', 1);
    git('.', 'clone origin clone');
    write(ORIGINAL, format(createLab('Old', '42')));
    git('clone', 'stash');
    write('clone/package-lock.json', 'rewritten by npm');
    write('origin/package-lock.json', 'new');
    publish('New', 1);
    expect(git('clone', 'pull')).not.toBe(0);
    for (const command of ['stash', 'pull']) expect(git('clone', command)).toBe(0);
    await update('clone/notebooks');
    expect(readCopy()).toEqual(['New', 'check.sum(42);']);
  });
});

test('a second copy of a notebook without release metadata is reported once and left unchanged', async () => {
  const answered = format(createLab('Lab', '42'));
  write(COPY, format(createLab('Lab')));
  write('work/lab-ada.ipynb', answered);
  write('release/lab.ipynb', format(createLab('Lab', 'todo() /* corrected */')));
  expect(await update('release')).toContain('lab-ada.ipynb resembles lab.ipynb, but was not updated');
  expect(read('work/lab-ada.ipynb')).toBe(answered);
  expect(await update('release')).toBe('');
});

describe('--base', () => {
  const updateFrom = (release: string, base: string) => update(release, { base: join(folder, base) });
  beforeEach(() => {
    write(COPY, format(createLab('Four nodes', '3')));
    write('old/first.ipynb', format(createLab('Four nodes')));
    write('new/lab.ipynb', format(createLab('Five nodes')));
  });

  test.each(['old/first.ipynb', 'old'])(
    '%s is paired with a single notebook of another name',
    async (base) => {
      expect(await updateFrom('new/lab.ipynb', base)).not.toMatch(/--base|note/);
      expect(readCopy()).toEqual(['Five nodes', 'check.sum(3);']);
    },
  );

  test.each([
    ['has no notebook of that name', 'old/second.ipynb', format(createLab('Other'))],
    ['is damaged', 'old/lab.ipynb', '{'],
  ])('leaves the copy as it is, and says why, if the base %s', async (_, file, content) => {
    write(file, content);
    const before = read(COPY);
    expect(await updateFrom('new', 'old')).toMatch(/lab\.ipynb was not updated: --base .* no valid notebook/);
    expect(read(COPY)).toBe(before);
  });

  test('is reported as unused for a copy that records its release, or is new', async () => {
    await updateFrom('new', 'old');
    write('new/more.ipynb', format(createNotebook(text('more', 'More'))));
    expect(await updateFrom('new', 'old')).toMatch(/--base was not used for .*lab\.ipynb, .*more\.ipynb/);
  });
});
