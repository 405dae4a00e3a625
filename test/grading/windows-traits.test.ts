/** Courses with the line ends, paths and file names of Windows. */
import { expect, test } from 'vitest';
import type { Gradebook } from '../../src/grading/gradebook/gradebook.js';
import { nameStudentPages } from '../../src/grading/gradebook/student-page.js';

test("a student's page never starts with a device name", () => {
  const students = ['con.murphy', 'Aux', 'Connie'].map((name) => ({ name }));
  const pages = nameStudentPages({ students } as unknown as Gradebook);
  expect([...pages.values()]).toEqual(['_con.murphy.html', '_Aux.html', 'Connie.html']);
});
