/** What a release cannot tell from a solution, it shows to the teacher, who confirms it once. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRecord } from '../../util/argument-checks.js';
import { writeFileAtomically } from '../../util/atomic-write.node.js';
import { groupBy } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { quoteForShell } from '../../util/shell-quote.node.js';
import { findCourseFolder } from '../course-checks.node.js';
import { parseEditedJson } from '../settings/course-json.node.js';
import { readText } from '../settings/read-text.node.js';
import { getNotebookName, type Release, type ReleaseOptions } from './create-release.node.js';
import type { Doubt } from './doubt.js';
import { findEdits } from './find-edits.node.js';
import { findRepeatedSolutions } from './find-exposed-solutions.node.js';
import { type Files, readHandoutFiles } from './handout-files.node.js';
import { NOT_RELEASED } from './remove-secrets.js';

export interface Unconfirmed extends Doubt {
  /** The teacher's notebook. */
  readonly file: string;
  readonly fingerprint: string;
}

const hash = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex');

/**
 * Returns the files that go with a release, and the doubts about it that the teacher has not confirmed.
 *
 * @throws ArgumentError if an image cannot go with it, or the record of confirmations is damaged
 */
export function inspectRelease(file: string, release: Release): { files: Files; unconfirmed: Unconfirmed[] } {
  const { files, doubts } = readHandoutFiles(file, release);
  const confirmed = readRecord(locateRecord(file));
  const unconfirmed = [
    ...findEdits(release.handout, release.course),
    ...findRepeatedSolutions(release),
    ...doubts,
  ]
    .map((doubt) => ({ ...doubt, file, fingerprint: hash(doubt.content).slice(0, 16) }))
    .filter(({ fingerprint }) => !Object.hasOwn(confirmed, fingerprint));
  return { files, unconfirmed };
}

/** Names exactly these doubts, so that a command from the shell's history confirms no later edit. */
export const computeCode = (unconfirmed: readonly Unconfirmed[]): string =>
  hash(unconfirmed.map(({ fingerprint }) => fingerprint).join()).slice(0, 8);

/**
 * @param from the course, folder or notebook that is being released
 * @throws ArgumentError that shows the doubts and the command that confirms them, if there are any
 */
export function refuseUnconfirmed(
  unconfirmed: readonly Unconfirmed[],
  from: string,
  { sheets }: ReleaseOptions = {},
): void {
  if (unconfirmed.length === 0) return;
  const sections = Array.from(
    groupBy(unconfirmed, ({ file }) => file),
    ([file, doubts]) => [
      `${file} would give students this, which you have not confirmed:`,
      ...doubts.map(({ summary, text }) =>
        [summary.replace(/^/gm, '  '), text?.trim().replace(/^/gm, '    | ') ?? []].flat().join('\n'),
      ),
    ],
  );
  const remedy = [
    `${NOT_RELEASED} Put any solution between BEGIN SOLUTION and END SOLUTION, or tag its cell remove-cell. Move a private file out of the notebook's folder.`,
    'If students may see all of the above, confirm it with this command, and release again:',
    `  npx --no-install quorumlab course confirm ${quoteForShell(from)} ${computeCode(unconfirmed)}${sheets ? ' --sheets' : ''}`,
  ];
  throw new ArgumentError([...sections.flat(), remedy.join('\n')].join('\n\n'));
}

/** Returns the paths of the records that it has written. */
export async function recordConfirmations(doubts: readonly Unconfirmed[]): Promise<string[]> {
  const records = groupBy(doubts, ({ file }) => locateRecord(file));
  for (const [path, added] of records) {
    const confirmed = {
      ...readRecord(path),
      ...Object.fromEntries(added.map(({ fingerprint, file }) => [fingerprint, getNotebookName(file)])),
    };
    await writeFileAtomically(path, `${JSON.stringify({ format: FORMAT, confirmed }, null, 2)}\n`);
  }
  return [...records.keys()];
}

const FORMAT = 1;

const locateRecord = (file: string): string =>
  join(findCourseFolder(file) ?? dirname(file), 'confirmed.json');

/** Returns the name of the notebook in which each fingerprint was confirmed. */
function readRecord(path: string): object {
  if (!existsSync(path)) return {};
  const { json, problems } = parseEditedJson(readText(path));
  if (problems.length === 0 && isRecord(json) && json.format === FORMAT && isRecord(json.confirmed))
    return json.confirmed;
  throw new ArgumentError(
    `${path} is damaged, or was written by a later version. Restore it, or delete it and confirm your edits again.`,
  );
}
