/** Students get nothing that is neither in the public workbook nor confirmed once by the teacher. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { diffArrays } from 'diff';
import { groupBy } from '../../util/algorithms/collections.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import { NOT_RELEASED } from '../cells/remove-secrets.js';
import { findCourseFolder } from '../settings/course-checks.node.js';
import { parseEditedJson } from '../settings/course-json.node.js';
import { readText } from '../text/read-text.node.js';
import { getNotebookName, type Release, type ReleaseOptions } from './create-release.node.js';
import type { Doubt } from './doubt.js';
import { findEdits } from './find-edits.node.js';
import { findRepeatedSolutions } from './find-exposed-solutions.node.js';
import { type Files, readHandoutFiles } from './handout-files.node.js';

export interface Unconfirmed extends Doubt {
  /** The teacher's notebook. */
  readonly file: string;
  readonly fingerprint: string;
  /** The text that its cell had when it was last confirmed, or else in the workbook. */
  readonly earlier: string | undefined;
}

const hash = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex');

/**
 * Returns the files that go with a release, and the doubts about it that the teacher has not confirmed.
 *
 * @throws ArgumentError if an image cannot go with it, or the record of confirmations is damaged
 */
export function inspectRelease(file: string, release: Release): { files: Files; unconfirmed: Unconfirmed[] } {
  const { files, doubts } = readHandoutFiles(file, release);
  const { confirmed, cells } = readRecord(locateRecord(file));
  const unconfirmed = [
    ...findEdits(getNotebookName(file), release),
    ...findRepeatedSolutions(release),
    ...doubts,
  ]
    .map((doubt) => ({
      ...doubt,
      file,
      fingerprint: hash(doubt.content).slice(0, 16),
      earlier: doubt.cell && (cells[nameCell(file, doubt.cell.id)] ?? doubt.cell.original),
    }))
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
      ...doubts.map(formatDoubt),
    ],
  );
  const remedy = [
    `${NOT_RELEASED} Put any solution between BEGIN SOLUTION and END SOLUTION, or tag its cell remove-cell. Move a private file out of the notebook's folder.`,
    'If students may see all of the above, confirm it with this command, and release again:',
    `  npx --no-install quorumlab course confirm ${quoteForShell(from)} ${computeCode(unconfirmed)}${sheets ? ' --sheets' : ''}`,
  ];
  throw new ArgumentError([...sections.flat(), remedy.join('\n')].join('\n\n'));
}

function formatDoubt({ summary, text, earlier }: Unconfirmed): string {
  const lines = text?.trim().split(/\r?\n/) ?? [];
  const difference = earlier === undefined ? [] : formatDifference(earlier.trim().split(/\r?\n/), lines);
  const isChanged = difference.length > 0;
  const title = summary.endsWith('.') ? summary : `${summary} is ${isChanged ? 'changed' : 'new'}:`;
  const body = isChanged ? difference : lines.map((line) => `| ${line}`);
  return [`  ${title}`, ...body.map((line) => `    ${line}`)].join('\n');
}

/** Lists the removed and the added lines, below the first line, which identifies the cell. Returns none if the texts are equal. */
function formatDifference(old: string[], lines: string[]): string[] {
  const changes = diffArrays(old, lines)
    .filter(({ added, removed }) => added || removed)
    .flatMap(({ added, value }) => value.map((line) => `${added ? '+' : '-'} ${line}`))
    .filter((line) => line.trim().length > 1);
  const [first = ''] = old;
  return changes.length > 0 && lines.includes(first) ? [`| ${first}`, ...changes] : changes;
}

const nameCell = (file: string, id: string): string => `${getNotebookName(file)} ${id}`;

/** Returns the paths of the records that it has written. */
export async function recordConfirmations(doubts: readonly Unconfirmed[]): Promise<string[]> {
  const records = groupBy(doubts, ({ file }) => locateRecord(file));
  for (const [path, added] of records) {
    const record = readRecord(path);
    const texts = added.flatMap(({ file, cell, text }) => (cell ? [[nameCell(file, cell.id), text]] : []));
    const cells = { ...record.cells, ...Object.fromEntries(texts) };
    const confirmed = {
      ...record.confirmed,
      ...Object.fromEntries(added.map(({ fingerprint, file }) => [fingerprint, getNotebookName(file)])),
    };
    await writeFileAtomically(path, `${JSON.stringify({ format: FORMAT, confirmed, cells }, null, 2)}\n`);
  }
  return [...records.keys()];
}

const FORMAT = 1;

const locateRecord = (file: string): string =>
  join(findCourseFolder(file) ?? dirname(file), 'confirmed.json');

/** Returns the name of the notebook in which each fingerprint was confirmed, and the confirmed text of each cell. */
function readRecord(path: string): { readonly confirmed: object; readonly cells: Record<string, string> } {
  if (!existsSync(path)) return { confirmed: {}, cells: {} };
  const { json, problems } = parseEditedJson(readText(path));
  if (problems.length === 0 && isRecord(json) && json.format === FORMAT && isRecord(json.confirmed)) {
    const texts = Object.entries(isRecord(json.cells) ? json.cells : {}).map(([key, text]) => [
      key,
      String(text),
    ]);
    return { confirmed: json.confirmed, cells: Object.fromEntries(texts) };
  }
  throw new ArgumentError(
    `${path} is damaged, or was written by a later version. Restore it, or delete it and confirm your edits again.`,
  );
}
