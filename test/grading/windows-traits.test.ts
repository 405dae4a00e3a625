/** Courses with the line ends, paths and file names of Windows. */
import { expect, test } from 'vitest';
import { createAssignmentSheet } from '../../src/grading/cells/assignment-sheet.js';
import { createStudentCopy } from '../../src/grading/cells/student-copy.js';
import { nameStudentPages } from '../../src/grading/feedback/student-page.js';
import type { Gradebook } from '../../src/grading/gradebook/gradebook.js';
import { createCourseFiles } from '../../src/grading/nbgrader/course-template.node.js';

test("a student page's file name never starts with a Windows device name", () => {
  const students = ['con.murphy', 'Aux', 'Connie'].map((name) => ({ name }));
  const pages = nameStudentPages({ students } as unknown as Gradebook);
  expect([...pages.values()]).toEqual(['_con.murphy.html', '_Aux.html', 'Connie.html']);
});

test('a notebook with CRLF line endings produces the same assignment sheet as one with LF', () => {
  const createSheet = (end: string) => {
    const cells = [
      { cell_type: 'markdown', source: '# Paxos\n\nAn introduction.' },
      { cell_type: 'code', source: 'const quorum = 2;\n[1, 2].forEach((n) => console.log(n));' },
      {
        cell_type: 'code',
        source:
          'const mine = () => {\n// BEGIN SOLUTION\n1;\n// END SOLUTION\n};\ncheck.acceptor(mine, quorum);',
      },
    ].map((cell) => ({ ...cell, source: cell.source.replaceAll('\n', end) }));
    return createAssignmentSheet(createStudentCopy({ cells }));
  };
  expect(createSheet('\r\n')?.cells[0]?.source).toMatch(/^# Paxos: assignments\n/);
  expect(createSheet('\r\n')).toEqual(createSheet('\n'));
});

test("the commands in a course's README quote a path with a space", () => {
  const readme = createCourseFiles('Zoë Müller/course', new Map()).get('README.md') ?? '';
  expect(readme).toMatch(/quorumlab grade (['"]).*Zoë Müller.course\1\n/);
  expect(readme).toMatch(/ --to (['"]).*students\1\n/);
  expect(readme).toMatch(/nbgrader -- (['"]).*course\1 export\n/);
});
