/** A new course whose source a test edits and releases, as a teacher would. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { type Cell, getSource, type Notebook } from '../../../src/jupyter/notebook.js';
import { called, root } from '../../cli/run-cli.js';
import { folderWith } from '../../support/temp-folder.js';

export const SNAPSHOTS = '01-snapshots';
export const FORMULA = '(1 - loss) ** (nodes * (nodes - 1))';

export type Edit = (cells: readonly Cell[]) => readonly Cell[];

/** Edits the cells that contain a text. */
export const edit =
  (marker: string, change: (source: string) => string): Edit =>
  (cells) =>
    cells.map((cell) =>
      getSource(cell).includes(marker) ? { ...cell, source: change(getSource(cell)) } : cell,
    );
export const fill = (check: string, answer: string): Edit =>
  edit(`check.${check}(`, (source) => source.replace('todo()', answer));
export const append =
  (...added: Cell[]): Edit =>
  (cells) => [...cells, ...added];

export async function createCourse(name = SNAPSHOTS, ...flags: string[]) {
  const cwd = folderWith({});
  await called(
    ['course', 'new', 'course', '--from', join(root, 'notebooks', `${name}.ipynb`), ...flags],
    cwd,
  );
  const read = (path: string): string => readFileSync(join(cwd, path), 'utf8');
  return {
    cwd,
    read,
    source: `course/source/${name}/${name}.ipynb`,
    handout: `students/${name}.ipynb`,
    has: (path: string): boolean => existsSync(join(cwd, path)),
    /** Saves an edited notebook, in place or under another name. */
    save(path: string, change: Edit, target = path) {
      const notebook: Notebook = JSON.parse(read(path));
      mkdirSync(dirname(join(cwd, target)), { recursive: true });
      writeFileSync(join(cwd, target), JSON.stringify({ ...notebook, cells: change(notebook.cells) }));
    },
    write(path: string, content: string) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), content);
    },
    release: (to = 'students', ...flags: string[]) =>
      called(['course', 'release', 'course', '--to', to, ...flags], cwd),
    releaseConfirmed: (to = 'students', ...flags: string[]) =>
      releaseConfirmed(['course', '--to', to, ...flags], cwd),
  };
}

/** Types the command with which a refusal ends. */
export async function confirm(refusal: string, cwd: string): Promise<void> {
  const [, from = '', rest = ''] =
    /quorumlab course confirm ['"]?(.*?)['"]? (\w{8}(?: --sheets)?)$/m.exec(refusal) ?? [];
  expect(from, refusal).not.toBe('');
  expect(await called(['course', 'confirm', from, ...rest.split(' ')], cwd)).toMatchObject({ code: 0 });
}

/** Confirms whatever a course's release would ask about. */
export async function confirmAll(course: string): Promise<void> {
  await confirm((await called(['course', 'confirm', '.'], course)).stderr, course);
}

/** Runs `course release` as a teacher who agrees with whatever it shows. */
export async function releaseConfirmed(args: string[], cwd: string): ReturnType<typeof called> {
  const first = await called(['course', 'release', ...args], cwd);
  if (!first.stderr.includes('course confirm')) return first;
  await confirm(first.stderr, cwd);
  return called(['course', 'release', ...args], cwd);
}
