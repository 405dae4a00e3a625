/** The table of editions agrees with the notebooks, current and released. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Catalog } from '../../src/assignments/catalog.js';
import { CURRENT_EDITION } from '../../src/assignments/editions/current-edition.js';
import { EDITIONS } from '../../src/assignments/editions/editions.js';
import { isWrittenId, readAssignments } from '../../src/assignments/editions/read-assignments.js';
import { type Numbering, RELEASED_EDITIONS } from '../../src/assignments/editions/released-editions.js';
import { type FileCell, parseNotebookCells } from '../../src/jupyter/parse-ipynb.js';
import { listReleasesWith, readPackedFile } from '../support/releases.js';

const catalog = new Catalog([], {});
const findEntry = (id: string) => catalog.entries.find((entry) => entry.id === id);
const everNumbered = EDITIONS.flatMap((edition) => Object.values(edition).flatMap(Object.entries));

const folder = new URL('../../notebooks/', import.meta.url);
const notebooks = readdirSync(folder)
  .filter((file) => file.endsWith('.ipynb'))
  .map(
    (file) => [file.replace('.ipynb', ''), parseNotebookCells(readFileSync(new URL(file, folder)))] as const,
  );

/** Lists the statements with points and the answers, in order, as in '4.1 (5)', 'plan' and 'Answer 4.3'. */
const outline = (cells: readonly FileCell[]): string[] =>
  cells.flatMap(({ isCode, source }) => {
    if (!isCode) {
      const found = source.matchAll(/^\*\*(?:(\w+\.\d+) \((\d+) points?\)|(Answer \w+\.\d+))/gm);
      return Array.from(found, ([, number, points, answer]) => answer ?? `${number} (${points})`);
    }
    const calls = [...source.matchAll(/\bcheck\.(\w+)\(\s*(?:'([\w-]+)')?/g)];
    return [...new Set(calls.map(([, name = '', first]) => catalog.find(name, first)?.id ?? name))];
  });

const expectOutline = (numbering: Numbering): string[] =>
  Object.entries(numbering).flatMap(([id, number]) => {
    const { of, rubric } = findEntry(id) ?? {};
    return [...(of === 0 ? [] : [`${number} (${of})`]), rubric === undefined ? id : `Answer ${number}`];
  });

describe.each(notebooks)('%s', (name, cells) => {
  const numbering = CURRENT_EDITION[name] ?? {};

  test('has the assignments, numbers and points of its block in the current edition', () => {
    expect([...new Set(outline(cells))]).toEqual(expectOutline(numbering));
  });

  test('is recognized as the current edition', () => {
    const { editions, statements } = readAssignments(cells);
    expect(editions).toEqual(statements.length === 0 ? [] : [{ notebook: name, numbering }]);
    for (const { id, assignment } of statements) expect(numbering[id]).toBe(assignment);
  });

  test('names the id of a written answer whose number another written answer has had', () => {
    for (const [id, number] of Object.entries(numbering)) {
      const cell = cells.find(({ source }) => source.startsWith(`**Answer ${number}.`));
      const isShared = everNumbered.some(
        ([other, its]) => its === number && other !== id && findEntry(other)?.rubric !== undefined,
      );
      if (cell !== undefined && (isShared || cell.metadata?.quorumlab !== undefined))
        expect(cell.metadata?.quorumlab, `the metadata "quorumlab" of Answer ${number}`).toEqual({ id });
    }
  });

  test('numbers its assignments from 1 without gaps', () => {
    const prefix = name
      .replace(/^lab-/, 'L')
      .replace(/^0-/, 'S-')
      .replace(/^0|-.*/g, '');
    const numbers = Object.values(numbering).filter((number) => number !== null);
    expect(numbers).toEqual(numbers.map((_, i) => `${prefix}.${i + 1}`));
  });
});

test('the current edition has only existing notebooks, and each assignment once', () => {
  expect(notebooks.map(([name]) => name)).toEqual(expect.arrayContaining(Object.keys(CURRENT_EDITION)));
  const ids = Object.values(CURRENT_EDITION).flatMap(Object.keys);
  expect(ids).toEqual([...new Set(ids)]);
});

test('the built-in assignments are exactly those of all editions', () => {
  expect(new Set(catalog.entries.map(({ id }) => id))).toEqual(new Set(everNumbered.map(([id]) => id)));
});

test('the id of a built-in assignment shows whether it is a written one', () => {
  for (const { id, rubric } of catalog.entries) expect(isWrittenId(id), id).toBe(rubric !== undefined);
});

test.each(listReleasesWith('notebooks.json.gz'))(
  'the notebooks of %s are read with the numbers that the table has for them',
  (release) => {
    const commits = Object.keys(RELEASED_EDITIONS);
    const edition = Object.assign(
      {},
      ...EDITIONS.slice(0, commits.findIndex((commit) => commit.startsWith(release)) + 1),
    );
    const removePoints = (lines: string[]) => [...new Set(lines)].map((line) => line.replace(/ \(.*/, ''));
    for (const [name, notebook] of Object.entries(readPackedFile(release, 'notebooks.json.gz'))) {
      const cells = parseNotebookCells(Buffer.from(JSON.stringify(notebook)));
      const { statements, written } = readAssignments(cells);
      const numbering = edition[name.replace('.ipynb', '')] ?? {};
      for (const { id, assignment } of statements) expect(numbering[id], name).toBe(assignment);
      for (const { id } of written) expect(numbering, name).toHaveProperty([id]);
      expect(removePoints(outline(cells)), name).toEqual(removePoints(expectOutline(numbering)));
    }
  },
);
