import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type CourseOptions, gradeCourse } from '../../../src/grading/class/grade-course.node.js';
import type { Grader } from '../../../src/grading/runner/grader-pool.node.js';
import { createCourse, paxos } from './grade-class.js';
import { grader } from './stand-in.js';

async function gradeLateWork(options: CourseOptions) {
  const course = createCourse(
    { 'ada/a.ipynb': paxos, 'ada/timestamp.txt': '2021-02-03 12:00 UTC' },
    {
      'course.json':
        '{"timeZone":"UTC","due":{"paxos":"2021-02-01"},"late":{"lostPerDay":0.1},"ownCases":true}',
    },
  );
  let ownCases = false;
  const spy: Grader = {
    grade: (job) => {
      ownCases ||= job.ownCases === true;
      return grader.grade(job);
    },
  };
  const [grade] = await gradeCourse(join(course, 'submitted'), {
    grader: spy,
    onWarning: () => {},
    ...options,
  });
  return { points: grade?.points, ownCases };
}

test('gradeCourse follows course.json, unless its options replace the settings', async () => {
  expect(await gradeLateWork({})).toEqual({ points: 1.6, ownCases: true });
  expect(await gradeLateWork({ deadlines: null, ownCases: false })).toEqual({ points: 2, ownCases: false });
});
