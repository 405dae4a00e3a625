import { Tinypool } from 'tinypool';
import { designExam } from '../../assignments/problems/exam-design.js';
import type { SolvedProblem } from '../../assignments/problems/problem.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { limitThreadReservation } from '../../util/resources/address-space.js';
import { chooseWorkerCount, MAX_UNREQUESTED_THREADS } from '../../util/resources/worker-count.js';
import { type CourseChecks, findCourseFamily } from '../cells/find-assignments.js';
import type { Warn } from '../text/read-text.node.js';
import type { GeneratorJob } from './generator-thread.node.js';
import { type IssuedCopy, IssueStore } from './issue-store.node.js';
import type { Recipient } from './recipients.node.js';

export interface IssuedProblem extends IssuedCopy {
  readonly solved: SolvedProblem;
}

export interface IssueOptions {
  readonly course: CourseChecks;
  /** The name of the homework or the exam. */
  readonly name: string;
  readonly family: string;
  readonly recipients: readonly Recipient[];
  /** Whether all problems must be equally hard. Otherwise they differ as much as they can. */
  readonly isExam?: boolean;
  /** Called after each new problem. */
  readonly onProgress: (done: number, of: number) => void;
  readonly warn: Warn;
}

/** A small family has too few problems for a large class. */
const MAX_REDRAWS = 5;
/** An exam's design allows few problems, and this many are enough for neighbours to differ. */
const EXAM_VARIETY = 6;

const identify = ({ problem }: SolvedProblem): string =>
  JSON.stringify([problem.source, problem.nodes, problem.faults]);

/**
 * Returns each recipient's problem, and generates those that the course has not stored yet. Each is stored as soon as it
 * is verified, so an interrupted call loses nothing.
 *
 * @throws ArgumentError if the family is unknown, has a mistake, or is not that of the stored problems
 */
export async function issueProblems(
  folder: string,
  { course, name, family, recipients, isExam, onProgress, warn }: IssueOptions,
): Promise<IssuedProblem[]> {
  const found = findCourseFamily(family, course);
  const { ideas } = found;
  const store = await IssueStore.open(folder, name);
  if (store.copies.some((copy) => copy.family !== family)) {
    throw new ArgumentError(
      `${name} has already been issued, but not from the family '${family}'. Choose a new name or, if no student has it yet, delete ${store.folder}.`,
    );
  }
  const [first] = store.copies;
  const design = isExam && !first ? await designExam(found, store.deriveSeed('', 'design')) : first?.design;
  const variety = design === undefined ? Infinity : EXAM_VARIETY;
  const taken = new Set(store.copies.flatMap(({ solved }) => (solved ? identify(solved) : [])));
  const copies = store.reserve(recipients, warn);
  const count = Math.min(chooseWorkerCount('grading', undefined).count, MAX_UNREQUESTED_THREADS);
  const pool = new Tinypool({
    filename: new URL('./generator-thread.node.js', import.meta.url).href,
    minThreads: 0,
    maxThreads: count,
    idleTimeout: 60_000,
    ...limitThreadReservation(),
  });

  /** Deals the ideas like cards, so that none is used again before all have been. */
  function dealIdea(position: number): number {
    const rank = (idea: number): string =>
      store.deriveSeed(`deal ${Math.floor(position / ideas.length)}`, `idea ${idea}`);
    const shuffled = [...ideas.keys()].sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
    return shuffled[position % ideas.length] as number;
  }

  async function drawUnused(
    copy: IssuedCopy,
    idea: GeneratorJob['idea'],
    redraws = 0,
  ): Promise<SolvedProblem> {
    const seed = store.deriveSeed(copy.label, `problem ${redraws}`);
    const job: GeneratorJob = { course, family, idea, seed, turn: design && store.copies.indexOf(copy) };
    const solved: SolvedProblem | string = await pool.run(job);
    if (typeof solved === 'string') throw new ArgumentError(solved);
    if (taken.size < variety && taken.has(identify(solved)) && redraws < MAX_REDRAWS)
      return drawUnused(copy, idea, redraws + 1);
    taken.add(identify(solved));
    return solved;
  }

  const issued: IssuedProblem[] = [];
  const waiting = copies.entries();
  let done = copies.filter(({ solved }) => solved).length;
  const work = async (): Promise<void> => {
    for (const [i, copy] of waiting) {
      const complete = {
        ...copy,
        family,
        design,
        solved: copy.solved ?? (await drawUnused(copy, design ?? dealIdea(i))),
      };
      issued[i] = complete;
      if (copy.solved !== undefined) continue;
      await store.save(complete);
      onProgress(++done, copies.length);
    }
  };
  try {
    await Promise.all(Array.from({ length: count }, work));
  } finally {
    await pool.destroy();
  }
  const distinct = new Set(issued.map(({ solved }) => identify(solved))).size;
  if (distinct < Math.min(issued.length, variety))
    warn(
      `In ${issued.length - distinct} of the ${issued.length} copies of ${name}, the problem is the same as in another. Give the family more variants, ideas or vocabularies.`,
    );
  return issued;
}
