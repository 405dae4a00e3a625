/** Chapters 01 and 03 of 1.7.0 had no repairs, and another practice exercise. Chapter 03 of 1.8.0 did not resend. */
// @module-tag release
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { executeNotebook } from '../../../src/cli/notebook-runner.js';
import { type Cell, getSource, type Notebook } from '../../../src/jupyter/notebook.js';
import { called, root } from '../../cli/run-cli.js';
import { shareGrader } from '../../support/shared-grader.js';
import { readOldNotebooks } from '../../updates/sample-notebooks.js';
import { answerCell } from '../stub-answers.js';
import { createFolder } from './support.js';

shareGrader();

interface Release {
  readonly version: string;
  readonly commit: string;
  readonly points: number;
  /** The cells that the student copies, by notebook. The first is the experiment. */
  readonly copied: Record<string, string[]>;
  /** The id of the experiment that the student edits in place. */
  readonly edited: string;
  /** A cell of the student's in chapter 03, which uses names that only this release declares or imports. */
  readonly ownCode: string;
  /** A text that the updated chapter 03 has after it has run. */
  readonly expected: string;
}

const RELEASES: Release[] = [
  {
    version: '1.7.0',
    commit: '1492f71f',
    points: 11 + 8,
    copied: {
      '01-snapshots.ipynb': [
        'loss-curve',
        'loss-totals',
        'own-cut',
        'own-run',
        'bank-builder',
        'break-literal',
        'literal-search',
      ],
      '03-fault-tolerance.ipynb': ['often-loss', 'deputy-matrix', 'runs-code'],
    },
    edited: 'loss-curve',
    ownCode: 'show(percent(barRows[0].success.rate));',
    expected: 'whichever link is broken',
  },
  {
    version: '1.8.0',
    commit: '83156bf6',
    points: 8,
    copied: { '03-fault-tolerance.ipynb': ['often-loss', 'deputy-matrix', 'relaying-repair'] },
    edited: 'often-loss',
    ownCode: "show(judgedRun(deputy, { candidate: 'relaying', claim: 'termination', fault: 'one crash' }));",
    expected: '>A may crash</th>',
  },
];

function answerCells(cells: readonly Cell[], [experiment, ...others]: string[], release: Release): Cell[] {
  const copy = (id?: string): string => `${getSource(cells.find((cell) => cell.id === id)!)}\n// mine`;
  return cells.flatMap((cell) => {
    const kept = cell.id === release.edited ? { ...cell, source: copy(experiment) } : cell;
    if (cell.id === 'often-loss') return [kept, { ...cell, id: 'my-code', source: release.ownCode }];
    if (kept !== cell) return kept;
    if (cell.id === 'literal-guess') return { ...cell, source: getSource(cell).replace('null', "'nothing'") };
    if (!cell.id?.startsWith('figure-')) return answerCell(cell, 'right');
    const added = [experiment, ...others].map((id) => ({
      ...cell,
      id: `my-${id}`,
      metadata: {},
      source: copy(id),
    }));
    return [{ ...cell, source: copy(experiment) }, ...added];
  });
}

test.each(RELEASES)(
  'answered and marked copies of $version keep every answer and mark through an update, and still run',
  async (release) => {
    const old = readOldNotebooks(release.commit);
    const folder = createFolder(
      Object.fromEntries(
        Object.keys(release.copied).flatMap((file) => [
          [`old/${file}`, JSON.stringify(old[file])],
          [`today/${file}`, readFileSync(join(root, 'notebooks', file), 'utf8')],
        ]),
      ),
    );
    const run = async (command: string) => {
      const { code, stderr } = await called(command.split(' '), folder);
      expect(code, stderr).toBe(0);
    };
    const locateCopy = (file: string): string => join(folder, 'course/submitted/ada', file);
    const readCopy = (file: string): Notebook => JSON.parse(readFileSync(locateCopy(file), 'utf8'));
    const grade = async () => {
      await run('grade course --workers 1');
      return csvParse(readFileSync(join(folder, 'course/results/grades.csv'), 'utf8'))
        .filter(({ possible }) => possible !== '0')
        .map(({ notebook, id, verdict, points, possible }) => ({ notebook, id, verdict, points, possible }));
    };

    await run('course new course --from old');
    await run('course release course --to first');
    await run('update first --to course/submitted/ada');
    const answers = Object.entries(release.copied).map(([file, ids]) => {
      const notebook = readCopy(file);
      const cells = answerCells(notebook.cells, ids, release);
      writeFileSync(locateCopy(file), JSON.stringify({ ...notebook, cells }));
      const released = notebook.cells.map(getSource);
      return { file, own: cells.filter((cell) => !released.includes(getSource(cell))) };
    });
    const marks = (await grade())
      .filter(({ verdict }) => verdict === 'by hand')
      .map(({ notebook, id, possible }) => `ada,${notebook},#${id},${possible}\n`);
    writeFileSync(
      join(folder, 'course/overrides.csv'),
      `student,notebook,assignment,points\n${marks.join('')}`,
    );
    const marked = await grade();
    expect(marked.reduce((total, { points }) => total + Number(points), 0)).toBe(release.points);

    await run('course new next --from today');
    rmSync(join(folder, 'course/source'), { recursive: true });
    cpSync(join(folder, 'next/source'), join(folder, 'course/source'), { recursive: true });
    await run('course release course --to second');
    await run('update second --to course/submitted/ada');
    expect(await grade()).toEqual(marked);

    for (const { file, own } of answers) {
      const sources = new Map(readCopy(file).cells.map((cell) => [cell.id, getSource(cell)]));
      expect([...sources.values()].join()).toContain('**Repair it.**');
      expect(own.map(({ id }) => sources.get(id))).toEqual(own.map(getSource));
      const { notebook, failed } = await executeNotebook(locateCopy(file));
      expect(failed?.message).toBeUndefined();
      if (file.startsWith('03')) expect(JSON.stringify(notebook)).toContain(release.expected);
    }
  },
);
