import { readdirSync } from 'node:fs';

/**
 * An assignment whose check is compared with an oracle. Each file in `subjects/` exports a list of them as `subjects`.
 * The benchmark loads those files without Vitest, so they import the library as 'quorumlab', and other files as `.ts`.
 */
export interface Subject {
  /** The assignment's id, which is the name of its check. */
  readonly id: string;
  /** Right answers by the name of their design, as cells. The library's names need no import. */
  readonly designs: Readonly<Record<string, string>>;
  /** Wrong answers that no small mutation yields, such as formulas that equal the right one at small sizes. */
  readonly rivals?: Readonly<Record<string, string>>;
  /** The expression that follows the cell, as the argument of the check. It is not mutated. Default: 'answer'. */
  readonly argument?: string;
  /**
   * Judges an answer by the statement of the task, without any code of the check. It returns true for a right answer,
   * false or the reason for a wrong one, and null if it cannot tell. An exception means that the answer is wrong.
   */
  readonly oracle: (answer: never) => boolean | string | null;
  /** The number of mutants that the release tier tries, over all designs. CI tries half. With 0, both omit the subject. Default: all, in both. */
  readonly sample?: number;
  /** The designs that the tests use, if all would take too long. */
  readonly sampledDesigns?: readonly string[];
  /** The mutants on which the check and the oracle are known to disagree, by their reported names, with the reasons. */
  readonly known?: Readonly<Record<string, string>>;
}

export async function loadSubjects(): Promise<Subject[]> {
  const folder = new URL('subjects/', import.meta.url);
  const files = readdirSync(folder).filter((file) => file.endsWith('.ts'));
  const modules = await Promise.all(files.sort().map((file) => import(new URL(file, folder).href)));
  return modules.flatMap((module) => module.subjects ?? []);
}
