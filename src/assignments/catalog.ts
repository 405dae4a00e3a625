import { checkNumber } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { isAssignment, isWrittenAnswer } from './authoring/assignment.js';
import type { AnyAssignment, WrittenAnswer } from './authoring/definition.js';
import { drawCase, runChecksOnCase } from './authoring/individual-cases.js';
import { MAX_POINTS } from './authoring/validate-definition.js';
import { BUILT_IN, BUILT_IN_WRITTEN } from './built-in-assignments.js';
import { getLatestNumber, listMeanings, upgradeId } from './editions/editions.js';
import { defineHomework } from './problems/homework.js';
import type { Problem } from './problems/problem.js';
import type { Feedback, Task } from './shared/feedback.js';
import { CHALLENGE_ASSIGNMENTS, selectChallenge } from './shared/impossibility-challenges.js';

/** A course's own assignments and changed points, as plain data. */
export interface CourseChecks {
  /** A CommonJS bundle whose default export lists the exports of the course's assignment files. Empty if it has none. */
  readonly program: string;
  /** The maximum points of assignments, by id or number, where the course changes them. */
  readonly points: { readonly [id: string]: number };
  /** The generated homework, by name, each with one student's problem. That is null where no student is meant. */
  readonly problems?: { readonly [homework: string]: Problem | null };
  /** One student's cases, by the name of their check. */
  readonly cases?: { readonly [check: string]: Task };
}

/** An assignment, with the points that it has in a course. */
export interface CatalogEntry {
  /** The name of its check. Absent for a written answer. */
  readonly name?: string;
  /** Its id, such as `plan` or `A.1`. */
  readonly id: string;
  /** Its number, such as `4.1`. For a course's own assignment, its id. */
  readonly assignment: string;
  /** The maximum number of points. */
  readonly of: number;
  /** Present for a written answer. */
  readonly rubric?: string;
}

const builtInByName = new Map<string, AnyAssignment>(Object.entries(BUILT_IN));

export const isBuiltIn = (name: string): boolean => builtInByName.has(name) || name === 'survives';

/** Returns the built-in assignment that `check.NAME(first, …)` calls. */
export const findBuiltIn = (name: string, first?: unknown): AnyAssignment | undefined =>
  name === 'survives' ? selectChallenge(first) : builtInByName.get(name);

/** Whether a course's checks contain code that runs outside the sandbox: its own files, or a generated problem's protocol. */
export const containsCode = ({ program, problems = {} }: CourseChecks): boolean =>
  program !== '' || Object.values(problems).some((problem) => problem !== null);

/** Runs a course's program, which is trusted code, and returns the values that its files export and its homework. */
export function runProgram({ program, problems = {} }: CourseChecks, library: object): unknown[] {
  const module: { exports: { default?: readonly object[] } } = { exports: {} };
  new Function('module', 'require', program)(module, () => library);
  const exported = new Set((module.exports.default ?? []).flatMap((file) => Object.values(file).flat()));
  return [
    ...exported,
    ...Object.entries(problems).flatMap(([name, problem]) => defineHomework(name, problem)),
  ];
}

/** The built-in assignments and those of one course. Looking one up never runs a check. */
export class Catalog {
  readonly entries: readonly CatalogEntry[];
  private readonly own = new Map<string, AnyAssignment>();
  private readonly ids: readonly string[];
  private readonly points = new Map<string, number>();

  /**
   * @param exported the exports of the course's files; those that are not assignments are ignored
   * @throws ArgumentError if a name or id occurs twice, or `points` is invalid
   */
  constructor(exported: readonly unknown[], points: CourseChecks['points']) {
    for (const one of exported.filter(isAssignment)) {
      const { name } = one.definition;
      if (isBuiltIn(name) || this.own.has(name)) {
        const other = isBuiltIn(name) ? 'a built-in assignment' : 'another assignment of the course';
        throw new ArgumentError(`The name '${name}' is taken by ${other}. Choose a different \`name\`.`);
      }
      this.own.set(name, one);
    }
    const checked = [...builtInByName.values(), ...CHALLENGE_ASSIGNMENTS.values(), ...this.own.values()];
    const written = [...BUILT_IN_WRITTEN, ...exported.filter(isWrittenAnswer)];
    this.ids = [...checked.map(({ definition }) => definition.id), ...written.map(({ id }) => id)];
    this.checkIds();
    for (const [name, value] of Object.entries(points)) this.setPoints(name, value);
    this.entries = [
      ...checked.map(({ definition }) => ({ name: definition.name, ...this.describe(definition) })),
      ...written.map((one) => ({ ...this.describe(one), rubric: one.rubric })),
    ];
  }

  /** Returns the id and points of the assignment that `check.NAME(first, …)` calls. */
  find(name: string, first?: unknown): Pick<CatalogEntry, 'id' | 'assignment' | 'of'> | undefined {
    const found = this.findAssignment(name, first);
    return found && this.describe(found.definition);
  }

  /** Returns the id that a name in a teacher's file stands for. A number means the assignment that had it first. */
  findId(name: string): string {
    return this.ids.includes(name) ? name : (listMeanings(name)[0] ?? name);
  }

  /** Runs `check.NAME(...given)` for a name that `find` knows. */
  run(name: string, given: readonly unknown[], ownCase?: Task): Feedback {
    const { definition } = this.findAssignment(name, given[0]) as AnyAssignment;
    return runChecksOnCase(definition, given, this.describe(definition).of, ownCase);
  }

  /** Draws a case of one of the course's own assignments, if it has cases. */
  drawCase(name: string, seed?: string): Task | undefined {
    const found = this.own.get(name);
    return found && drawCase(found.definition, seed);
  }

  private findAssignment(name: string, first: unknown): AnyAssignment | undefined {
    return findBuiltIn(name, first) ?? this.own.get(name);
  }

  private describe({ id, points }: Pick<WrittenAnswer, 'id' | 'points'>) {
    return { id, assignment: getLatestNumber(id), of: this.points.get(id) ?? points };
  }

  /** Stored data may still use a number as the id of a built-in assignment, so a course cannot have those either. */
  private checkIds(): void {
    const repeated = this.ids.find((id, i) => this.ids.indexOf(upgradeId(id)) !== i);
    if (repeated === undefined) return;
    throw new ArgumentError(
      `Two assignments have the id '${repeated}'. The built-in ones use their names and the notebooks' numbers, so choose an \`id\` such as 'A.1'.`,
    );
  }

  private setPoints(name: string, points: number): void {
    const id = this.findId(name);
    if (!this.ids.includes(id)) {
      throw new ArgumentError(
        `\`points\` in course.json names '${name}', but no assignment has that id. Use an id, such as 'plan' for check.plan().`,
      );
    }
    if (this.points.has(id))
      throw new ArgumentError(
        `\`points\` in course.json names '${id}' twice, once by a number. Keep only its id.`,
      );
    this.points.set(id, checkNumber(`The points of '${name}' in course.json`, points, 0, MAX_POINTS));
  }
}
