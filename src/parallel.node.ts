/**
 * Samples, sweeps and grades on every core. It needs Node, and its threads.
 *
 * @module parallel
 */

export { type CourseGrade, type CourseOptions, gradeCourse } from './grading/class/grade-course.node.js';
export {
  type ParallelOptions,
  type Runnable,
  sampleInParallel,
  sweepInParallel,
} from './parallel/sample-in-parallel.node.js';
