// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isUneditedNote } from '../../src/jupyter/cell-fingerprint.js';
import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { parseNotebook } from '../../src/jupyter/parse-ipynb.js';
import { listOutdatedCells, stampOutputs } from '../../src/prerequisites/stored-outputs.js';
import { describeUpdate, planUpdate, type Update } from '../../src/updates/plan-update.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { isNote } from '../../src/updates/update-notes.js';
import { chooseByTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { SEED } from '../support/seed.js';
import { code, createNotebook, text, update } from './sample-notebooks.js';

const intro = text('intro', 'Intro');
const task = text('task', '**4.1 (2 points).** Task');
const stub = code('stub', 'check.sum(todo());');
const end = text('end', 'End');
const original = createNotebook(intro, task, stub, end);
const answer = { ...stub, source: 'check.sum(42);' };
const edit = (cell: Cell, source: string): Cell => ({ ...cell, source });
const copyWith = (...cells: Cell[]): Notebook => ({ ...stampRelease(original), cells });
const summarize = ({ cells }: Notebook): string[] =>
  cells.map((cell) => (isNote(cell) ? 'NOTE' : getSource(cell)));
const fixed = edit(intro, 'Fixed');
const newStub = edit(stub, 'check.sum(todo(), 2);');
const helper = code('mine', 'helper');
const rename = (cell: Cell): Cell => ({ ...cell, id: `new-${cell.id}` });
const dropId = ({ id: _, ...cell }: Cell): Cell => cell;
const NOTE = text('', 'NOTE');

test.each<[string, Cell[], Cell[], Cell[]]>([
  [
    'the student answered and the release changed the text',
    [intro, task, answer, end],
    [fixed, task, stub, end],
    [fixed, task, answer, end],
  ],
  [
    'the student and the release changed the same cell',
    [intro, task, answer, end],
    [intro, task, newStub, end],
    [intro, task, answer, NOTE, end],
  ],
  [
    'the student and the release made the same change',
    [fixed, task, stub, end],
    [fixed, task, stub, end],
    [fixed, task, stub, end],
  ],
  ['an answered cell was removed', [intro, task, answer, end], [intro, end], [intro, end, answer, NOTE]],
  [
    'an answer with a helper cell was moved',
    [intro, task, helper, answer, end],
    [stub, intro, task, end],
    [helper, answer, intro, task, end],
  ],
  ['the student moved a cell', [end, intro, task, stub], [fixed, task, stub, end], [end, fixed, task, stub]],
  ['the student deleted cells', [task, stub], [fixed, task, stub, end], [fixed, task, stub]],
  [
    'the student copied a cell',
    [intro, task, answer, stub, end],
    [fixed, task, stub, end],
    [fixed, task, answer, stub, end],
  ],
  [
    'the copy has new ids',
    [intro, task, answer, end].map(rename),
    [fixed, task, newStub, end],
    [fixed, task, answer, NOTE, end],
  ],
  [
    'the copy has no ids',
    [intro, task, answer, end].map(dropId),
    [fixed, task, stub, end],
    [fixed, task, answer, end],
  ],
  [
    'the release has new ids',
    [intro, task, answer, end],
    [fixed, task, stub, end].map(rename),
    [fixed, task, answer, end],
  ],
  [
    'the release has no ids',
    [intro, task, answer, end],
    [fixed, task, newStub, end].map(dropId),
    [fixed, task, answer, NOTE, end],
  ],
  [
    'a cell id was reused for another assignment',
    [intro, task, answer, end],
    [intro, task, edit(stub, 'check.max(todo());'), end],
    [intro, task, edit(stub, 'check.max(todo());'), end, answer, NOTE],
  ],
  [
    'only the layout of an answered cell changed',
    [intro, task, answer, end],
    [intro, task, edit(stub, 'check.sum(\n  todo(),\n);'), end],
    [intro, task, answer, end],
  ],
  [
    'an answered cell gained a comment',
    [answer],
    [edit(stub, 'check.sum(todo()); // in ms')],
    [answer, NOTE],
  ],
  [
    'the student changed only line endings',
    [edit(intro, 'Intro\r\n'), task, stub, end],
    [fixed, task, stub, end],
    [fixed, task, stub, end],
  ],
])("merges a release into a student's copy when %s", async (_, mine, theirs, expected) => {
  expect(summarize(await update(copyWith(...mine), createNotebook(...theirs)))).toEqual(
    expected.map(getSource),
  );
});

test("a stored game gives way to the release's, unless it has run as a widget and may hold moves", async () => {
  const withGame = (id: string, version: string, more = {}): Cell => ({
    ...code(id, `challenge('${id}')`),
    outputs: [
      { output_type: 'display_data', data: { 'text/html': [`<div data-ql-saved='${version}'>`], ...more } },
    ],
  });
  const played = withGame('second', 'won', { 'application/vnd.jupyter.widget-view+json': { model_id: 'a' } });
  const copy = stampRelease(createNotebook(intro, withGame('first', 'old'), played));
  const release = createNotebook(fixed, withGame('first', 'new'), withGame('second', 'new'));
  const renewed = stampOutputs(release).cells[1];
  expect((await update(copy, release)).cells).toEqual([fixed, renewed, played]);
});

describe('a game that was played from its stored output', () => {
  const createGame = (state: string, metadata = {}) => ({
    output_type: 'display_data',
    data: { 'text/html': `<div data-ql-saved='${state}'>` },
    metadata,
  });
  const createRelease = (source: string, version: string): Notebook =>
    createNotebook(intro, {
      ...code('games', source),
      outputs: [1, 2].map((i) => createGame(`${version} ${i}`)),
    });
  const first = stampOutputs(stampRelease(createRelease('challenge(1)', 'old')));
  const [unplayed, other] = first.cells[1]!.outputs as ReturnType<typeof createGame>[];
  const won = createGame('won', { ...unplayed!.metadata, quorumlab_played: true });
  const copy = { ...first, cells: [intro, { ...first.cells[1]!, outputs: [won, other] }] };

  test('stays, while the game beside it is renewed', async () => {
    const updated = await update(copy, createRelease('challenge(1)', 'new'));
    expect(updated.cells[1]?.outputs).toMatchObject([won, createGame('new 2')]);
  });

  test('is no reason for an update', async () => {
    const request = { release: createRelease('challenge(1)', 'old'), loadHistory: async () => [] };
    expect((await planUpdate({ ...request, copy: JSON.stringify(copy) })).status).toBe('current');
  });

  test.each([
    ['challenge(1) // Try it.', []],
    ['challenge(2)', [2]],
  ])(
    'stays when its cell becomes %s, and is out of date only if the code differs',
    async (source, outdated) => {
      const updated = await update(copy, createRelease(source, 'new'));
      expect(summarize(updated)).toEqual(['Intro', source]);
      expect(updated.cells[1]?.outputs?.[0]).toEqual(won);
      expect(listOutdatedCells(updated)).toEqual(outdated);
    },
  );
});

test('an unplayed game is renewed once if the text has not changed, and a game in an edited cell is left alone', async () => {
  const withGame = (html: string | string[], source = 'challenge()'): Cell => ({
    ...code('game', source),
    outputs: [{ output_type: 'display_data', data: { 'text/html': html } }],
  });
  const [old, renewed] = ['<div data-ql-saved>\nold', '<div data-ql-saved>\nnew'];
  const release = createNotebook(withGame(renewed), stub);
  const planFor = (game: Cell) =>
    planUpdate({
      release,
      copy: JSON.stringify({ ...stampRelease(release), cells: [game, answer] }),
      loadHistory: async () => [],
    });
  expect(await planFor(withGame(old))).toMatchObject({
    needsBackup: true,
    notebook: { cells: [withGame(renewed), answer] },
  });
  // Jupyter saves a text as an array of lines.
  expect((await planFor(withGame(renewed.split(/(?<=\n)/)))).status).toBe('current');
  expect((await planFor(withGame(old, 'challenge(2)'))).status).toBe('current');
});

test('an answer that is kept retains its output, and a cell that is replaced loses its output', async () => {
  const outputs = [{ output_type: 'stream', name: 'stdout', text: '✓ right' }];
  const run = (cell: Cell) => ({ ...cell, outputs });
  const kept = await update(copyWith(run(answer)), createNotebook(newStub));
  const replaced = await update(copyWith(run(stub)), createNotebook(newStub));
  expect([kept.cells[0]?.outputs, replaced.cells[0]?.outputs]).toEqual([outputs, []]);
});

test('after two updates, a single conflict note quotes the latest released text', async () => {
  let copy = copyWith(edit(task, `${task.source} I think 42.`));
  for (const word of ['first', 'second'])
    copy = await update(copy, createNotebook(edit(task, `${task.source} ${word}`)));
  expect(copy.cells.map(({ cell_type }) => cell_type)).toEqual(['markdown', 'markdown']);
  expect(getSource(copy.cells[1]!)).toMatch(/\n> \*\*4\.1 .* second$/);
});

test("notes with the same text are each replaced by the next update, and none is graded as the student's", async () => {
  const createSheet = (first: string, second = first) => createNotebook(text('a', first), text('b', second));
  let copy: Notebook = { ...stampRelease(createSheet('Answer')), cells: createSheet('Three', 'Four').cells };
  for (const prompt of ['Answer here', 'Answer briefly']) copy = await update(copy, createSheet(prompt));
  expect(summarize(copy)).toEqual(['Three', 'NOTE', 'Four', 'NOTE']);
  const { cells } = parseNotebook(new TextEncoder().encode(JSON.stringify(copy)));
  expect(cells.map(isUneditedNote)).toEqual([false, true, false, true]);
});

test('a conflict note is deleted if a later release undoes the change that it quotes', async () => {
  let copy = await update(copyWith(intro, answer), createNotebook(intro, newStub));
  copy = await update(copy, createNotebook(fixed, newStub));
  expect(summarize(copy)).toEqual(['Fixed', answer.source, 'NOTE']);
  copy = await update(copy, createNotebook(fixed, stub));
  expect(summarize(copy)).toEqual(['Fixed', answer.source]);
});

test('an answer that was typed into the released notebook itself is not overwritten by the unanswered cell', async () => {
  expect(summarize(await update(stampRelease(createNotebook(answer)), createNotebook(stub)))).toEqual([
    answer.source,
    'NOTE',
  ]);
});

test('without a known merge base, every differing cell is kept with a conflict note; with a base, the merge is clean', async () => {
  const copy = createNotebook(intro, answer);
  const release = createNotebook(fixed, stub);
  expect(summarize(await update(copy, release))).toEqual(['Intro', 'NOTE', answer.source, 'NOTE']);
  expect(summarize(await update(copy, release, { base: original }))).toEqual(['Fixed', answer.source]);
});

test("an update from the built-in workbook does not change a teacher's notebook of the same name", async () => {
  const copy = stampRelease(createNotebook(stub), { course: true });
  expect(await update(copy, original)).toEqual(copy);
});

describe('when cell ids are sequential numbers (cell-0, cell-1, …),', () => {
  const number = (texts: string): Cell[] => texts.split('|').map((source, i) => text(`cell-${i}`, source));
  const SHEET = 'Sheet|Name the quorum size|?|Explain why it is safe|?';
  const ANSWERED = 'Sheet|Name the quorum size|Three|Explain why it is safe|Overlap';

  test.each([
    [
      'inserts a cell',
      'Sheet|Due|Name the quorum size|?|Explain why it is safe|?',
      'Sheet|Due|Name the quorum size|Three|Explain why it is safe|Overlap',
    ],
    [
      'inserts a task',
      'Sheet|Warm up|?|Name the quorum size|?|Explain why it is safe|?',
      'Sheet|Warm up|?|Name the quorum size|Three|Explain why it is safe|Overlap',
    ],
    [
      'inserts a task and corrects the next',
      'Sheet|Warm up|?|Name the least quorum size|?|Explain why it is safe|?',
      'Sheet|Warm up|?|Name the least quorum size|Three|Explain why it is safe|Overlap',
    ],
    [
      'inserts a hint above the last answer',
      'Sheet|Name the quorum size|?|Explain why it is safe|Hint|?',
      'Sheet|Name the quorum size|Three|Explain why it is safe|Hint|Overlap',
    ],
    [
      'exchanges the tasks',
      'Sheet|Explain why it is safe|?|Name the quorum size|?',
      'Sheet|Explain why it is safe|Overlap|Name the quorum size|Three',
    ],
    [
      'removes a task and adds one at the end',
      'Sheet|Explain why it is safe|?|Bonus|?',
      'Sheet|Explain why it is safe|Overlap|Bonus|?',
    ],
  ])('each answer stays below its question if the release %s', async (what, release, expected) => {
    const copy = { ...stampRelease(createNotebook(...number(SHEET))), cells: number(ANSWERED) };
    const merged = summarize(await update(copy, createNotebook(...number(release))));
    const removed = what.startsWith('removes') ? ['Three', 'NOTE'] : [];
    expect(merged.filter((cell) => !removed.includes(cell))).toEqual(expected.split('|'));
    expect(merged).toEqual(expect.arrayContaining(removed));
  });

  test("answers stay in place even if the student's editor has renumbered the cells", async () => {
    const cells = number(ANSWERED.replace('Sheet', 'Sheet|Ada'));
    const copy = { ...stampRelease(createNotebook(...number(SHEET))), cells };
    const merged = await update(copy, createNotebook(...number(SHEET.replace('safe', 'live'))));
    expect(summarize(merged)).toEqual(cells.map((cell) => getSource(cell).replace('safe', 'live')));
  });

  test('a cell that the student deleted stays deleted, and a newly released cell with the same text is added', async () => {
    const before = number('Sheet|First|?|Second');
    const copy = { ...stampRelease(createNotebook(...before)), cells: before.toSpliced(2, 1) };
    const merged = await update(copy, createNotebook(...number('Sheet|Warm up|?|First|?|Second')));
    expect(summarize(merged)).toEqual(['Sheet', 'Warm up', '?', 'First', 'Second']);
  });
});

test('the note about an answered cell that a release removed is added once, and is deleted if a later release restores the cell', async () => {
  const written = [intro, text('why', 'Why?'), text('reason', 'Your answer')];
  let copy: Notebook = {
    ...stampRelease(createNotebook(...written)),
    cells: written.with(2, text('reason', 'Because')),
  };
  for (const title of [intro, fixed]) copy = await update(copy, createNotebook(title));
  expect(summarize(copy)).toEqual(['Fixed', 'Because', 'NOTE']);
  copy = await update(copy, createNotebook(...written));
  expect(copy.cells).toEqual(written.with(2, text('reason', 'Because')));
});

describe("a student's notebook file that is not valid JSON", () => {
  const saved = JSON.stringify(copyWith(intro, task, answer, end), null, 1);

  test('keeps its answer in an update if the file is truncated at any point after the answer', async () => {
    for (let length = saved.indexOf('42);"') + 5; length < saved.length; length += 3) {
      const cells = summarize(await update(saved.slice(0, length), original));
      expect(cells[0]).toBe('NOTE');
      expect(cells.filter((cell) => cell !== 'NOTE')).toEqual([intro, task, answer, end].map(getSource));
    }
  });

  test('is still updated if its release metadata is readable', async () => {
    const copy = await update(`${saved},`, createNotebook(fixed, task, stub, end));
    expect(summarize(copy)).toEqual([NOTE, fixed, task, answer, end].map(getSource));
  });

  test('keeps both versions in an update if it contains git conflict markers', async () => {
    const marked = saved.replace(
      /.*42.*\n/,
      (line) => `<<<<<<< a\n${line}=======\n${line.replace('42', '43')}>>>>>>> b\n`,
    );
    expect(JSON.stringify(await update(marked.replaceAll('\n', '\r\n'), original))).toMatch(
      /^(?=.*sum\(42\))(?=.*sum\(43\))/,
    );
  });
});

const RUNS = Number(process.env.QUORUMLAB_MERGE_RUNS ?? chooseByTier({ ci: 100, release: 300 }));

describe('with random edits by both the student and the teacher,', () => {
  const KINDS = ['edit', 'add', 'delete', 'move', 'copy', 'split', 'retype', 'rename', 'drop id'] as const;
  const changes = fc.array(fc.tuple(fc.constantFrom(...KINDS), fc.nat(20), fc.nat(20)), { maxLength: 6 });
  type Changes = typeof changes extends fc.Arbitrary<infer Value> ? Value : never;

  /** Every edit inserts a unique word, such as `student7;`. */
  function createEditor(author: string): (notebook: Notebook, changes: Changes) => Notebook {
    let count = 0;
    return (notebook, list) => {
      const cells = [...notebook.cells];
      for (const [kind, from, to] of list) {
        const at = from % cells.length;
        const id = `${author}${++count}`;
        const cell = cells[at];
        if (kind === 'add' || cell === undefined) cells.splice(to, 0, code(id, `${id};`));
        else if (kind === 'edit') cells[at] = edit(cell, `${getSource(cell)}\n${id};`);
        else if (kind === 'delete') cells.splice(at, 1);
        else if (kind === 'move') cells.splice(to, 0, ...cells.splice(at, 1));
        else if (kind === 'copy') cells.splice(to, 0, cell);
        else if (kind === 'retype')
          cells[at] = { ...cell, cell_type: cell.cell_type === 'code' ? 'markdown' : 'code' };
        else if (kind === 'rename') cells[at] = { ...cell, id };
        else if (kind === 'drop id') cells[at] = dropId(cell);
        else {
          const [first = '', ...rest] = getSource(cell).split('\n');
          cells.splice(at, 1, edit(cell, first), { ...edit(cell, rest.join('\n')), id });
        }
      }
      return { ...notebook, cells };
    };
  }
  const findWords = (notebook: Notebook, author: string): string[] =>
    notebook.cells
      .map(getSource)
      .join('\n')
      .match(new RegExp(`${author}\\d+;`, 'g')) ?? [];

  test('no text that the student typed is ever lost', async () => {
    const meet = requireCases('edits on both sides', 'an edited copy without its stamp');
    const round = fc.record({ mine: changes, elsewhere: changes, theirs: changes, losesStamp: fc.boolean() });
    const property = fc.asyncProperty(fc.array(round, { minLength: 1, maxLength: 4 }), async (rounds) => {
      const student = createEditor('student');
      const stash = createEditor('stash');
      const teacher = createEditor('teacher');
      let release = original;
      let copy = stampRelease(original);
      for (const { mine, elsewhere, theirs, losesStamp } of rounds) {
        const edited = { ...student(copy, mine), ...(losesStamp && { metadata: {} }) };
        const other = stash(stampRelease(release), elsewhere);
        const sources = [{ read: () => ({ text: JSON.stringify(other) }) }];
        const previous = findWords(release, 'teacher');
        release = teacher(release, theirs);
        copy = await update(edited, release, { sources });

        const typed = [...findWords(edited, '(student|stash)'), ...findWords(other, 'stash')];
        const added = findWords(release, 'teacher').filter((word) => !previous.includes(word));
        expect(findWords(copy, '[a-z]+')).toEqual(expect.arrayContaining([...typed, ...added]));
        // The student's cells are kept whole, and not just quoted, unless they were imported.
        const own = edited.cells.filter((cell) => /student\d/.test(getSource(cell)));
        meet('edits on both sides', own.length > 0 && added.length > 0);
        meet('an edited copy without its stamp', own.length > 0 && losesStamp);
        expect(copy.cells.map(getSource)).toEqual(expect.arrayContaining(own.map(getSource)));
        const again = await planUpdate({
          release,
          copy: JSON.stringify(copy),
          sources,
          loadHistory: async () => [],
        });
        expect(again.status).toBe('current');
      }
    });
    await fc.assert(property, { seed: SEED, numRuns: RUNS });
  });

  test('a merged notebook has unique cell ids, and an unedited copy becomes identical to the release', async () => {
    const property = fc.asyncProperty(changes, changes, async (mine, theirs) => {
      const release = createEditor('teacher')(createNotebook(fixed, task, stub, end), theirs);
      const { cells } = await update(createEditor('student')(stampRelease(original), mine), release);
      expect(new Set(cells.map(({ id }) => id ?? cells[0]?.id)).size).toBe(cells.length);
      const { cells: released, metadata = {} } = stampRelease(release);
      const untouched = await update(stampRelease(original), release);
      expect(untouched.cells).toEqual(released);
      expect(untouched.metadata).toMatchObject(metadata);
    });
    await fc.assert(property, { seed: SEED, numRuns: RUNS });
  });
});

// As text, '1.10.0' would come before '1.9.0'.
test('the command and the site order releases by the history of the copy, so 1.10.0 follows 1.9.0', async () => {
  const createRelease = (version: string) =>
    createNotebook(text('intro', `Quorumlab ${version}`), task, stub);
  const first = stampRelease(createRelease('1.9.0'));
  const plan = (copy: Notebook, version: string, allowOlder: boolean) =>
    planUpdate({
      release: createRelease(version),
      copy: JSON.stringify(copy),
      allowOlder,
      loadHistory: async () => [],
    });

  // The site has only one version of a notebook, so it allows an older one, and says so.
  for (const allowOlder of [false, true]) {
    const forward = (await plan(first, '1.10.0', allowOlder)) as Update;
    expect(describeUpdate('lab', forward)).toBe('lab was updated.');
    expect(getSource(forward.notebook.cells[0]!)).toBe('Quorumlab 1.10.0');
    expect(await plan(forward.notebook, '1.9.0', allowOlder)).toMatchObject(
      allowOlder ? { status: 'updated', isOlder: true } : { status: 'older' },
    );
  }
});
