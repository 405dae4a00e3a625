/* A notebook is named in the same ways wherever the teacher types it. */
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { normalizeName } from '../text/student-names.js';
import type { Deadlines } from './deadlines.js';

/** Finds a notebook by its name, or by its number, as in `04` or `lab-1`. Returns undefined unless exactly one fits. */
export function findNotebookName(text: string, names: readonly string[]): string | undefined {
  const wanted = normalizeName(text.replace(/\.ipynb$/i, ''));
  // A spreadsheet turns 04 into 4.
  const trim = (name: string): string => name.replace(/^0+(?=\d)/, '');
  const tests: ((name: string) => boolean)[] = [
    (name) => name === wanted,
    (name) => `${trim(name)}-`.startsWith(`${trim(wanted)}-`),
  ];
  const [name, another] =
    tests.map((test) => names.filter((one) => test(normalizeName(one)))).find(({ length }) => length > 0) ??
    [];
  return another === undefined ? name : undefined;
}

/** The settings of `course.json` that name notebooks. */
export interface DeadlineSettings {
  readonly deadlines: Deadlines | null;
  readonly onTime: readonly string[];
}

/**
 * Replaces the short names in the settings with those of the notebooks.
 *
 * @throws ArgumentError if a name fits no single notebook, or a notebook has two deadlines
 */
export function resolveNotebookNames(
  { deadlines, onTime }: DeadlineSettings,
  names: readonly string[],
): DeadlineSettings {
  const resolve = (text: string, where: string): string => {
    const name = findNotebookName(text, names);
    if (name !== undefined) return name;
    throw new ArgumentError(
      `${where} ${text}, but no notebook has that name. The notebooks are ${formatList(names)}. Correct the name in course.json, or remove the entry.`,
    );
  };
  const due = new Map<string, Date>();
  for (const [text, time] of deadlines?.due ?? []) {
    const name = resolve(text, 'There is a deadline for');
    if (due.has(name))
      throw new ArgumentError(`"due" in course.json has two deadlines for ${name}. Keep one of them.`);
    due.set(name, time);
  }
  return {
    deadlines: deadlines && { ...deadlines, due },
    onTime: onTime.map((text) => resolve(text, '"onTime" in course.json has')),
  };
}
