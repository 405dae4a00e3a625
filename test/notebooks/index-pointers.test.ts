/** The table in notebooks/README.md that leads from the slides to sections, figures and assignments. */
// @module-tag quick
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, notebooks } from './load-notebooks.js';

/** How a notebook's text introduces each kind of target. */
const TARGETS = {
  section: /^#+ (\d+(?:\.\d+)?) /gm,
  figure: /^\*\*Figure (\d+\w?\.\d+)\.\*\*/gm,
  assignment: /^\*\*(\d+\w?\.\d+) \(\d+ points?\)/gm,
};

interface Pointer {
  readonly file: string;
  readonly kind: keyof typeof TARGETS;
  readonly number: string;
}

/** A link to a notebook, and the text up to the next link or the end of the table's cell. */
const LINK = /\]\(([\w-]+\.ipynb)\)([^[|]*)/g;
const NUMBER = /\d+[a-z]?(?:\.\d+)?/g;
const NUMBER_LIST = new RegExp(
  `(?:(figure|assignment)s? )?(${NUMBER.source}(?:(?:, | and | to )${NUMBER.source})*)`,
  'gi',
);

/** Lists the numbers that follow each link. A number without a noun, as in "under loss, 9", is a section. */
function listPointers(table: string): Pointer[] {
  return [...table.matchAll(LINK)].flatMap(([, file = '', text = '']) =>
    [...text.matchAll(NUMBER_LIST)].flatMap(([, noun = 'section', list = '']) =>
      Array.from(list.matchAll(NUMBER), ([number]) => ({
        file,
        kind: noun.toLowerCase() as Pointer['kind'],
        number,
      })),
    ),
  );
}

function isMissing({ file, kind, number }: Pointer): boolean {
  const cells = notebooks.find((notebook) => notebook.file === file)?.cells ?? [];
  return !cells
    .filter(({ cell_type }) => cell_type === 'markdown')
    .some(({ source }) => [...source.matchAll(TARGETS[kind])].some(([, found]) => found === number));
}

test('every section, figure and assignment that the index points to exists', () => {
  const index = readFileSync(join(folder, 'README.md'), 'utf8');
  const [, table = ''] = index.split('## From slides to notebook sections');
  const [, , ...rows] = table.split(/\r?\n/).filter((line) => line.startsWith('|'));
  expect(rows.length).toBeGreaterThan(0);
  expect(rows.filter((row) => listPointers(row).length === 0)).toEqual([]);
  expect(rows.flatMap(listPointers).filter(isMissing)).toEqual([]);
});

test('a pointer to a missing target is found in a list, in a range, without a noun and after another link', () => {
  const row =
    '| [06](06-paxos-algorithm.ipynb), sections 1, 4.9 and 5 to 20; under loss, 21; assignments 6.1 and 6.9; ' +
    '[07b](07b-paxos-leaders.ipynb), Figures 7b.1 and 7b.9 and section 7 |';
  const missing = listPointers(row).filter(isMissing);
  expect(missing.map(({ kind, number }) => `${kind} ${number}`)).toEqual([
    'section 4.9',
    'section 20',
    'section 21',
    'assignment 6.9',
    'figure 7b.9',
    'section 7',
  ]);
});
