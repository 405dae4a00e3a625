/** Students can read the visible checks, and whatever those refer to. */
import { runInNewContext } from 'node:vm';
import { runProgram } from '../../assignments/catalog.js';
import * as library from '../../index.js';
import { getSource } from '../../jupyter/notebook.js';
import { type Fields, isRecord } from '../../util/arguments/argument-checks.js';
import { findCheck } from '../cells/find-assignments.js';
import { listSolutions } from '../cells/remove-secrets.js';
import { listOwnChecks, type Release } from './create-release.node.js';
import type { Doubt } from './doubt.js';

export const USE_HIDDEN =
  'Students can read whatever `checks`, `mistakes` and `hints` refer to, so move what uses your solution under `hidden`.';

/** A helper that is called as an answer may never return. */
const TIMEOUT_MS = 5_000;

/** Tries each value that the visible checks refer to as an answer, and returns the first that passes all checks of an assignment. */
export function findExposedSolution({
  notebook,
  course,
  visibleValues,
}: Release): { readonly check: string; readonly variable: string } | undefined {
  const [values = {}] = runProgram({ program: visibleValues, points: {} }, library) as Fields[];
  const candidates = Object.entries(values).flatMap(([name, value]) => listCandidates(name, value));
  for (const check of listOwnChecks(notebook)) {
    for (const [variable, getValue] of candidates) {
      const grade = () => findCheck(check, course)?.(getValue()).verdict;
      try {
        if (runInNewContext('grade()', { grade }, { timeout: TIMEOUT_MS }) === 'right')
          return { check, variable };
      } catch {
        // It is no answer.
      }
    }
  }
  return undefined;
}

/** A solution may also be the result of a function without parameters, or one of an object's functions or objects. */
function listCandidates(name: string, value: unknown): [name: string, getValue: () => unknown][] {
  const candidates: ReturnType<typeof listCandidates> = [[name, () => value]];
  if (typeof value === 'function' && value.length === 0) candidates.push([`${name}()`, () => value()]);
  for (const [key, member] of Object.entries(isRecord(value) ? value : {}))
    if (Object(member) === member) candidates.push([`${name}.${key}`, () => member]);
  return candidates;
}

/** A number, a name or a string occurs in most programs, but a formula or a call does not. */
const isDistinctive = (code: string): boolean => /[\w)]\s*[-+*/%<>(]/.test(code) && condense(code).length > 4;

/** Drops what the compiler may change. */
const condense = (code: string): string => code.replace(/\breturn\b|\b0(?=\.)|[\s;,()'"`]/g, '');

/** Lists the notebook's solutions whose text is in the visible checks. A check may need the same line for another purpose. */
export const findRepeatedSolutions = ({ source, visible }: Release): Doubt[] =>
  source.cells
    .flatMap((cell) => (cell.cell_type === 'code' ? listSolutions(getSource(cell)) : []))
    // A check has the body of a function, if not its parameters.
    .map((text) => text.replace(/^\s*(\([^()]*\)|\w+)(\s*:\s*\w+)?\s*=>/, ''))
    .filter((text) => isDistinctive(text) && condense(visible.program).includes(condense(text)))
    .map((text) => ({
      summary: `A visible check contains this solution. ${USE_HIDDEN}`,
      text,
      content: `visible check\n${condense(text)}`,
    }));
