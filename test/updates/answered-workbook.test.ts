/* The real update: from copies of 448cc3d1 in which everything is answered, to the notebooks of today. */
// @module-tag long
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readGuess, writeGuess } from '../../export/src/guess-line.js';
import { upgradeId } from '../../src/assignments/editions/editions.js';
import { hasRemovedCheck } from '../../src/assignments/retired/retired-assignments.js';
import { findCheckCalls } from '../../src/grading/cells/find-assignments.js';
import { recordHandout } from '../../src/grading/cells/handout-cells.node.js';
import { hideGuessResults } from '../../src/grading/cells/hide-guess-results.js';
import { gradeNotebook, pickBestGrades } from '../../src/grading/grader/grade-notebook.node.js';
import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { parseNotebookCells } from '../../src/jupyter/parse-ipynb.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import { listAssignments } from '../../src/updates/match-cells.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { updateFolder } from '../../src/updates/update-folder.node.js';
import { isDefinitionsCell, isNote } from '../../src/updates/update-notes.js';
import { buildCell as buildByzantineCell } from '../assignments/byzantine-lab/answers.js';
import { buildCell as buildPaxosCell } from '../assignments/paxos-lab/answers.js';
import { REPAIRS } from '../assignments/retired/phase-king-repairs.js';
import { applyEdits } from '../assignments/shared/edit-cell.js';
import { collectDiagnostics } from '../examples/expected-values.js';
import { right } from '../grading/correct-answers.js';
import { quickGrader } from '../grading/grade-sources.js';
import { chooseByTier } from '../support/release-tier.js';
import { listReleasesWith } from '../support/releases.js';
import { readOldNotebooks } from './sample-notebooks.js';

type Folder = Record<string, Notebook>;

const root = mkdtempSync(join(tmpdir(), 'quorumlab-update-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const mapFolder = (folder: Folder, change: (notebook: Notebook) => Notebook): Folder =>
  Object.fromEntries(Object.entries(folder).map(([name, notebook]) => [name, change(notebook)]));
const readFolder = (folder: string): Folder =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => name.endsWith('.ipynb'))
      .map((name) => [name, JSON.parse(readFileSync(join(folder, name), 'utf8'))]),
  );
function writeFolder(name: string, notebooks: Folder): string {
  const folder = join(root, name);
  mkdirSync(folder);
  for (const [file, notebook] of Object.entries(notebooks))
    writeFileSync(join(folder, file), JSON.stringify(notebook));
  return folder;
}

const old = readOldNotebooks('448cc3d1');
const current = readFolder(join(import.meta.dirname, '..', '..', 'notebooks'));
const release = writeFolder('release', current);

/** Creates the copies of a student who edited each cell with `answer`, and updates them. */
async function answerAndUpdate(student: string, answer: (cell: Cell) => string, edition = old) {
  const before = mapFolder(edition, (notebook) => {
    const copy = stampRelease(notebook);
    return { ...copy, cells: copy.cells.map((cell) => ({ ...cell, source: answer(cell) })) };
  });
  const folder = writeFolder(student, before);
  expect(await updateFolder(release, folder, {}, () => {})).toBe(0);
  return { before, after: readFolder(folder), folder };
}

const isCode = (cell: Cell): boolean => cell.cell_type === 'code';
const isStub = (cell: Cell): boolean => isCode(cell) && getSource(cell).includes('todo()');

const LAB_ANSWERS: Record<string, string> = {
  'my-paxos': `import { check, todo } from 'quorumlab';\n${buildPaxosCell('classic-paxos')}`,
  'my-store': buildPaxosCell('multi-paxos-store'),
  traitor: `${buildByzantineCell('textbook')}\ncheck.splitVote(myTraitor);`,
  'oral-one': 'check.oralOne(myGeneral(1));',
  'oral-many': 'check.oralMany(myGeneral);',
  broadcast: 'check.reliableBroadcast(myBroadcast);',
};

let lastGuess = 7000;
/** Answers an assignment correctly, and gives each guess and written answer a number of its own. */
function answerCell(cell: Cell): string {
  const source = getSource(cell);
  if (!isCode(cell)) return source.replace('*Write your answer here.*', () => `My answer ${++lastGuess};`);
  if (!isStub(cell)) return source.replace(/null(?=; \/\/ yours)/, () => `${++lastGuess}`);
  const solution = LAB_ANSWERS[cell.id ?? ''] ?? right[findCheckCalls(source)[0]?.name ?? ''];
  return solution ?? `${source}\n// My attempt ${++lastGuess};`;
}

const solved = await answerAndUpdate('solved', answerCell);
const getChapter = (name: string): string | undefined => /\d+/.exec(name)?.[0];

test('after an update, each student answer is in exactly one cell: its place in the new release, or else its old notebook', () => {
  const all = Object.entries(solved.after).flatMap(([name, { cells }]) =>
    cells.map((cell) => ({ name, cell })),
  );
  let count = 0;
  for (const [name, { cells }] of Object.entries(solved.before)) {
    for (const [i, cell] of cells.entries()) {
      if (getSource(cell) === getSource(old[name]?.cells[i] as Cell)) continue;
      count += 1;
      const checks = isCode(cell) ? listAssignments(cell) : [];
      const isItsPlace = (file: string, released: Cell): boolean =>
        checks.length > 0
          ? listAssignments(released).some((check) => checks.includes(check))
          : released.id === cell.id &&
            getChapter(file) === getChapter(name) &&
            (file === name || !old[file]?.cells.some(({ id }) => id === cell.id));
      const places = Object.entries(current).flatMap(([file, { cells }]) =>
        cells.filter((released) => isItsPlace(file, released)).map(({ id }) => ({ name: file, id })),
      );
      const mark = /\b7\d{3};/.exec(getSource(cell))?.[0] ?? getSource(cell);
      const found = all.filter(
        (one) => !isDefinitionsCell(one.cell) && !isNote(one.cell) && getSource(one.cell).includes(mark),
      );
      expect(
        found.map((one) => ({ name: one.name, id: one.cell.id, type: one.cell.cell_type })),
        `${name}, ${cell.id}`,
      ).toMatchObject([
        { ...(places.find((one) => one.name === name) ?? places[0] ?? { name }), type: cell.cell_type },
      ]);
    }
  }
  // 32 assignments of the chapters, 3 challenges, 6 stubs and 4 written answers of the labs, and 43 guesses.
  expect(count).toBe(32 + 3 + 6 + 4 + 43);
});

test('a second update changes nothing', async () => {
  await updateFolder(release, solved.folder, {}, () => {});
  expect(readFolder(solved.folder)).toEqual(solved.after);
});

test('a student who has only filled in predictions gets no merge-conflict note', async () => {
  const { after } = await answerAndUpdate('guessing', (cell) =>
    isCode(cell) && !isStub(cell) ? answerCell(cell) : getSource(cell),
  );
  const notes = Object.values(after).flatMap(({ cells }) => cells.filter(isNote).map(getSource));
  expect(notes.filter((note) => note.includes('your version of the cell above'))).toEqual([]);
});

const isGuess = (cell: Cell): boolean => isCode(cell) && getSource(cell).includes('// yours');
const listGuesses = (folder: Folder) => Object.values(folder).flatMap(({ cells }) => cells.filter(isGuess));
const listValues = (folder: Folder) => listGuesses(folder).map((cell) => readGuess(getSource(cell))?.value);

test('the answered guesses of 1.10.0 keep their values and gain their buttons, without a note', async () => {
  const answer = (cell: Cell) => (isGuess(cell) ? answerCell(cell) : getSource(cell));
  const { before, after } = await answerAndUpdate('buttons', answer, readOldNotebooks('3cd7bee9'));
  expect(listGuesses(before)).toHaveLength(32);
  expect(listValues(after).sort()).toEqual(listValues(before).sort());
  expect(listGuesses(after)).toMatchObject(listGuesses(current).map(({ metadata }) => ({ metadata })));
  expect(Object.values(after).flatMap(({ cells }) => cells.filter(isNote))).toEqual([]);
});

test.each<[string, (source: string) => string]>([
  ['a click', (source) => writeGuess(source, "'the same'")],
  ['typing', (source) => source.replace('null', '"the same"')],
  ['typing without spaces or a semicolon', (source) => source.replace(' = null; ', "='the same'")],
  ['a click after such typing', (source) => writeGuess(source.replace(' = null; ', '=1 '), "'the same'")],
])(
  'a guess of 1.11.0 that was answered by %s keeps its value under a reordered comment',
  async (way, fill) => {
    const listComments = (folder: Folder) =>
      listGuesses(folder).map((cell) => getSource(cell).split('//')[1]);
    // The students' copies hide the results.
    const edition = mapFolder(readOldNotebooks('e9f1177c'), hideGuessResults);
    const answer = (cell: Cell) => (isGuess(cell) ? fill(getSource(cell)) : getSource(cell));
    const { before, after } = await answerAndUpdate(way, answer, edition);
    expect(listComments(before)).not.toEqual(listComments(current));
    expect(Object.values(after).flatMap(({ cells }) => cells.filter(isNote))).toEqual([]);
    expect(listComments(after)).toEqual(listComments(current));
    expect(listValues(after)).toEqual(listGuesses(current).map(() => expect.stringMatching(/^.the same.$/)));
  },
);

async function gradeChapters(folder: Folder): Promise<Record<string, number | 'by hand'>> {
  const toCells = (notebook: Notebook) => parseNotebookCells(Buffer.from(JSON.stringify(notebook)));
  const handouts = Object.entries(current).map(([name, notebook]) =>
    recordHandout({ name, cells: toCells(notebook), released: toCells(notebook) }),
  );
  const earned: Record<string, number | 'by hand'> = {};
  for (const [name, notebook] of Object.entries(folder)) {
    if (name.startsWith('lab-')) continue;
    const grades = await gradeNotebook(toCells(notebook), quickGrader, { handouts });
    for (const { id, points, verdict } of pickBestGrades(grades)) {
      if (points > 0) earned[id] = points;
      else if (verdict === 'by hand' && hasRemovedCheck(id)) earned[id] = verdict;
    }
  }
  return earned;
}

// Grading the labs' solutions takes minutes. Their own tests do that, and the first test here finds them unchanged.
test('every answer in the chapters earns its full points after the update, or awaits the teacher if its check was removed', async () => {
  const earned = await gradeChapters(solved.after);
  // The points that the notebooks of 448cc3d1 state.
  const texts = Object.values(old)
    .flatMap(({ cells }) => cells.map(getSource))
    .join('\n');
  const stated = Array.from(texts.matchAll(/^\*\*(\d+b?\.\d+) \((\d+) points?\)/gm)).map(
    ([, number, points]) => {
      const id = upgradeId(number as string);
      return [id, hasRemovedCheck(id) ? 'by hand' : Number(points)];
    },
  );
  expect(earned).toEqual(Object.fromEntries(stated));
});

test('the answered chapters of 3.0.0 keep their answers and their points', {
  tags: ['release'],
}, async () => {
  const { before, after } = await answerAndUpdate('3.0.0', answerCell, readOldNotebooks('cae8a302'));
  const listMarks = ({ cells }: Notebook) =>
    cells.flatMap((cell) => (isNote(cell) ? [] : (getSource(cell).match(/\b7\d{3};/g) ?? []))).sort();
  for (const [name, notebook] of Object.entries(before))
    expect.soft(listMarks(after[name]!), name).toEqual(listMarks(notebook));
  const earned = await gradeChapters(after);
  expect(earned).toMatchObject({ breakEagerKings: 2, broadcastInRounds: 4, ringAttack: 3 });
  expect(earned).toEqual(await gradeChapters(before));
});

/** Turns `import { a as b }` into a plain import and `const b = a`, so that the import can move to the top. */
const expandRenamedImports = (source: string): string =>
  source.replace(/^import \{[^}]*\} from .*;/gm, (statement) => {
    const aliases = Array.from(statement.matchAll(/(\w+) as (\w+)/g), ([, a, b]) => `\nconst ${b} = ${a};`);
    return statement.replace(/ as \w+/g, '') + aliases.join('');
  });

/** Turns a notebook into one program. Each cell opens a nested block, since cells may declare a name again. */
function toProgram({ cells }: Notebook): string {
  const parsed = cells.filter(isCode).map((cell) => splitStatements(expandRenamedImports(getSource(cell))));
  const imported = parsed.flat().flatMap(({ declares, importsFrom }) => (importsFrom ? declares : []));
  const blocks = parsed.map((statements) =>
    ['{', ...statements.flatMap(({ text, importsFrom }) => (importsFrom ? [] : text))].join('\n'),
  );
  return `import { ${[...new Set(imported)].join(', ')} } from 'quorumlab';\n${blocks.join('\n')}\n${'}'.repeat(blocks.length)}`;
}

/** The compiler's errors by program. Most notebooks are the same after every update, and are compiled once. */
const diagnosed = new Map<string, readonly string[] | undefined>();

function expectToCompile(folder: Folder): void {
  const programs = Object.entries(folder).map(
    ([name, notebook]) => [join(import.meta.dirname, `${name}.ts`), toProgram(notebook)] as const,
  );
  const fresh = new Map(programs.filter(([, program]) => !diagnosed.has(program)));
  const found = collectDiagnostics(fresh);
  for (const [path, program] of fresh) diagnosed.set(program, found.get(path));
  for (const [path, program] of programs) expect.soft(diagnosed.get(program), path).toEqual([]);
}

/** In the release tier, the next test takes all later releases, so that a new one needs no entry. */
const BEFORE_1_2 = ['d3982ea', '448cc3d1', '5e66c656', '303dc9c1', '66877d8b'];

const SINCE_1_2 = listReleasesWith('notebooks.json.gz').filter((commit) => !BEFORE_1_2.includes(commit));

test.each(chooseByTier({ ci: ['83156bf6'], release: SINCE_1_2 }))(
  'a copy of %s whose experiments and guesses were edited compiles after the update',
  async (commit) => {
    const invitesChange = (cell: Cell) =>
      isCode(cell) && /^const [A-Z_]+ =|\/\/ (Try|yours)/m.test(getSource(cell));
    const edit = (cell: Cell) => getSource(cell) + (invitesChange(cell) ? '\n// tried' : '');
    const { after } = await answerAndUpdate(commit, edit, readOldNotebooks(commit));
    expect(JSON.stringify(after['09-byzantine-failures.ipynb'])).toContain('// tried');
    expectToCompile(after);
  },
);

test('the answers to notebook 06 of 3.0.0 stay in their cells, compile, and keep their points', async () => {
  const name = '06-paxos-algorithm.ipynb';
  const edition = { [name]: readOldNotebooks('cae8a302')[name]! };
  // The section that declared `percent` and `three` has been cut.
  const written: Record<string, string> = {
    'figure-crashed-node-experiment': 'console.log(percent(three.at(0.2).value));',
    'assignment-copies': `import { check, todo } from 'quorumlab';\n${right.phaseSuccess}`,
  };
  const answer = (cell: Cell) => written[cell.id ?? ''] ?? answerCell(cell);
  const { before, after } = await answerAndUpdate('paxos', answer, edition);
  const answered = before[name]!.cells.filter(
    (cell, i) => getSource(cell) !== getSource(edition[name]!.cells[i]!),
  );
  // Two guesses, two functions, two written answers and a figure.
  expect(answered).toHaveLength(7);
  for (const cell of answered)
    expect(getSource(after[name]!.cells.find(({ id }) => id === cell.id)!)).toBe(getSource(cell));
  expectToCompile({ [name]: after[name]! });
  expect(await gradeChapters({ [name]: after[name]! })).toEqual({ phaseSuccess: 3, resumeRound: 3 });
});

test('a student of 1.6.0 gets a note only below those exercises that have changed or were removed', async () => {
  const isExercise = (cell: Cell) =>
    isCode(cell) && /todo\(\)|\/\/ (Change|Replace|[Yy]our)|\.save\(|const UPDATES/.test(getSource(cell));
  const edit = (cell: Cell) => getSource(cell) + (isExercise(cell) ? '\n// tried' : '');
  const { after } = await answerAndUpdate('exercises', edit, readOldNotebooks('ebcab089'));
  const noted = Object.values(after).flatMap(({ cells }) =>
    cells.flatMap((cell, i) => (isNote(cell) ? cells[i - 1]?.id : [])),
  );
  expect(noted).toEqual([
    'size-plot',
    'loss-curve',
    'literal-guess',
    'experiment-code',
    'often-loss',
    'assignment-3',
    'one-yours',
    'experiment-run',
    'figure-voting-again-experiment',
    // Its stub now advises `down`.
    'figure-crashed-node-experiment',
    'experiment-run',
    'threshold-yours',
    'abstain-yours',
    'loss-experiment-code',
    'kings-map',
  ]);
});

test('updated notebooks that keep unfinished answers from the old release compile, and import each name before using it', async () => {
  const { after } = await answerAndUpdate(
    'started',
    (cell) => getSource(cell) + (isStub(cell) ? '\n// started' : ''),
  );
  expectToCompile(after);

  // The programs have their imports at the top, so the order is checked separately.
  for (const [name, { cells }] of Object.entries(after)) {
    const parsed = cells.filter(isCode).map((cell) => splitStatements(getSource(cell)));
    const imported = new Set(
      parsed.flat().flatMap(({ declares, importsFrom }) => (importsFrom ? declares : [])),
    );
    const declared = new Set<string>();
    for (const statements of parsed) {
      for (const variable of statements.flatMap(({ declares }) => declares)) declared.add(variable);
      const early = statements
        .flatMap(({ uses }) => uses)
        .filter((used) => imported.has(used) && !declared.has(used));
      expect.soft(early, name).toEqual([]);
    }
  }
});

test('the answers to the Byzantine chapters of 1.5.0 move with oral messages, compile, and keep their points', {
  tags: ['release'],
}, async () => {
  const edition = Object.fromEntries(
    Object.entries(readOldNotebooks('2e1f1040')).filter(([name]) => /^09[ab]?-/.test(name)),
  );
  const findSource = (cell: string): string =>
    getSource(
      Object.values(edition)
        .flatMap(({ cells }) => cells)
        .find(({ id }) => id === cell)!,
    );
  // The assignments say to start a figure from a copy of the experiment.
  const written: Record<string, string> = {
    'figure-oral-messages-experiment': `${findSource('experiment-code')}\n// my depths`,
    'figure-tolerance-experiment': `${findSource('tolerance-search')}\n// my map`,
    'answer-oral-messages-experiment': '**Answer 9.3.**\n\nMy words on depths.',
    'answer-tolerance-experiment': '**Answer 9a.3.**\n\nMy words on the map.',
    'ring-attack': `import { check, todo } from 'quorumlab';\n${right.ringAttack}`,
    'repair-answer': applyEdits(findSource('repair-answer'), [
      ...Object.values(REPAIRS),
      ['=> todo()', '=> draftKing(traitors)'],
    ]),
  };
  const answer = (cell: Cell) =>
    written[cell.id ?? ''] ?? (isCode(cell) && !isStub(cell) ? getSource(cell) : answerCell(cell));
  const { after } = await answerAndUpdate('byzantine', answer, edition);
  const chapters = Object.fromEntries(Object.keys(edition).map((name) => [name, after[name]!]));
  const findHome = (mark: string) =>
    Object.keys(chapters).filter((name) => JSON.stringify(chapters[name]).includes(mark));
  expect(['// my depths', '// my map'].map(findHome)).toEqual([
    ['09b-signatures-and-synchrony.ipynb'],
    ['09a-three-generals.ipynb'],
  ]);
  // Today's 9.3 is another question.
  expect(['My words on depths', 'My words on the map'].map(findHome)).toEqual(
    ['// my depths', '// my map'].map(findHome),
  );
  expectToCompile(chapters);
  expect(await gradeChapters(chapters)).toEqual({
    oralVotes: 2,
    splitSix: 3,
    ringAttack: 3,
    repairedKing: 4,
  });
});

test('the answers to the other chapters of 1.5.0 keep their points, and unfinished ones compile', {
  tags: ['release'],
}, async () => {
  const edition = Object.fromEntries(
    Object.entries(readOldNotebooks('2e1f1040')).filter(([name]) => /^(0|0[01568])-/.test(name)),
  );
  const select = (folder: Folder): Folder =>
    Object.fromEntries(Object.keys(edition).map((name) => [name, folder[name]!]));
  const { before, after } = await answerAndUpdate('core', answerCell, edition);
  const earned = await gradeChapters(before);
  expect(Object.values(earned).filter((points) => Number(points) > 0).length).toBeGreaterThan(10);
  expect(await gradeChapters(select(after))).toMatchObject(earned);

  const start = (cell: Cell) => getSource(cell) + (isStub(cell) ? '\n// started' : '');
  expectToCompile(select((await answerAndUpdate('core-started', start, edition)).after));
});

test('an answer that has replaced its heading moves with its question, though another now has that number', async () => {
  const [name, id] = ['09-byzantine-failures.ipynb', 'answer-oral-messages-experiment'];
  const answer = (cell: Cell) => (cell.id === id ? 'My words.' : getSource(cell));
  const { after } = await answerAndUpdate('headless', answer, {
    [name]: readOldNotebooks('2e1f1040')[name]!,
  });
  const places = Object.entries(after).flatMap(([file, { cells }]) =>
    cells.filter((cell) => getSource(cell).includes('My words.')).map((cell) => [file, cell.id]),
  );
  expect(places).toEqual([['09b-signatures-and-synchrony.ipynb', id]]);
});
