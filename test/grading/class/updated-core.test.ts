/** A course on core chapters of 1.7.0, which is answered and marked, and then moves to today's notebooks. */
// @module-tag long
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { type Cell, getSource } from '../../../src/jupyter/notebook.js';
import { called, root } from '../../cli/run-cli.js';
import { chooseByTier } from '../../support/release-tier.js';
import { readOldNotebooks } from '../../updates/sample-notebooks.js';
import { grader } from './stand-in.js';
import { createFolder } from './support.js';

/** `course release` runs a chapter of an earlier edition in the kernel. For the whole core, that takes minutes. */
const CHAPTERS = chooseByTier({ ci: /^04-/, release: /^(0\d?|09a)-/ });

function answerCell(cell: Cell): Cell {
  const source = getSource(cell)
    .replace('*Write your answer here.*', `My work on ${cell.id}.`)
    .replace('null; // yours', "'my guess'; // yours");
  const isExercise = cell.cell_type === 'code' && /todo\(\)|\/\/ (Change|Your figure)|\.save\(/.test(source);
  return { ...cell, source: isExercise ? `${source}\n'My work on ${cell.id}.';` : source };
}

test('an update keeps all work and marks, and the report of the answers has no guesses', async () => {
  const core = Object.entries(readOldNotebooks('1492f71f')).filter(([name]) => CHAPTERS.test(name));
  const folder = createFolder(
    Object.fromEntries(
      core.flatMap(([name, notebook]) => [
        [`earlier/${name}`, JSON.stringify(notebook)],
        [`today/${name}`, readFileSync(join(root, 'notebooks', name), 'utf8')],
      ]),
    ),
  );
  const run = async (command: string): Promise<void> => {
    const { code, stderr } = await called(command.split(' '), folder);
    expect(code, stderr).toBe(0);
  };
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const grade = () => gradeClass(join(folder, 'course/submitted'), { grader });
  const copies = core.map(([name]) => `course/submitted/ada/${name}`);
  const listWork = () =>
    copies.map((path) =>
      read(path)
        .match(/My work on [\w-]+|my guess/g)
        ?.sort(),
    );

  await run('course new course --from earlier');
  await run('course release course --to first');
  await run('update first --to course/submitted/ada');
  for (const path of copies) {
    const notebook = JSON.parse(read(path));
    writeFileSync(join(folder, path), JSON.stringify({ ...notebook, cells: notebook.cells.map(answerCell) }));
  }
  const work = listWork();
  const written = (await grade()).grades.filter(({ verdict }) => verdict === 'by hand').map(({ id }) => id);
  expect(written).toHaveLength(JSON.stringify(core).split('Write your answer here').length - 1);
  const marks = ['student,notebook,assignment,points', ...written.map((id) => `ada,,#${id},1`)];
  writeFileSync(join(folder, 'course/overrides.csv'), marks.join('\n'));
  await (await grade()).recordAnswers(() => {});

  await run('course new new --from today');
  rmSync(join(folder, 'course/source'), { recursive: true });
  cpSync(join(folder, 'new/source'), join(folder, 'course/source'), { recursive: true });
  await run('course release course --to second');
  await run('update second --to course/submitted/ada');

  const generals = 'course/submitted/ada/04-two-generals.ipynb';
  expect(read(generals)).toContain('Prove or refute');
  expect(listWork()).toEqual(work);
  const marked = (await grade()).grades.filter(({ verdict }) => verdict === 'set by teacher');
  expect(marked).toMatchObject(written.map((id) => ({ id, points: 1 })));

  await run(`report ${generals} --answers --out answers.html`);
  expect(read('answers.html')).toContain('My work on');
  expect(read('answers.html').match(/my guess|Prove or refute/)).toBeNull();
});
