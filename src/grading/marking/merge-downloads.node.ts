/** Merges the marks that were downloaded from the class page into the overrides file. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, parse } from 'node:path';
import { formatQuantity } from '../../figures/core/format-text.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { moveFile, writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { ignoreInGit } from '../../util/files/ignore-in-git.node.js';
import { isWithin } from '../../util/files/same-file.node.js';
import { formatList } from '../../util/text/format-text.js';
import { parseEditedJson } from '../settings/course-json.node.js';
import { editOverrides } from '../settings/edit-overrides.js';
import { addByteOrderMark } from '../settings/override-rows.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { readText, type Warn } from '../text/read-text.node.js';
import {
  type DownloadedMark,
  getRevision,
  MARKS_EXTENSION,
  MARKS_FORMAT,
  type MarksFile,
} from './marks-file.js';

interface Download extends MarksFile {
  readonly path: string;
}

/**
 * Merges the downloads that lie beside the overrides file, and moves them to a folder. That folder is the record of what has
 * been merged, so neither a repeated nor an older download changes a mark again.
 *
 * @param overrides the path of the overrides file, which need not exist yet
 * @param submissions the folder of the students' files
 * @throws ArgumentError if a file is damaged, or cannot be written
 */
export async function mergeDownloads(
  overrides: string | undefined,
  submissions: string,
  warn: Warn,
): Promise<void> {
  if (overrides === undefined) return;
  const downloads = findDownloads(overrides, submissions, warn);
  if (downloads.length === 0) return;

  const merged = readMergedRevisions(overrides);
  const marks = selectLatest(downloads).filter((mark) => getRevision(mark) > (merged[mark.draftId] ?? 0));
  const text = existsSync(overrides) ? readText(overrides) : '';
  // Before the downloads are moved, so that a failure or an interrupt loses no mark.
  if (marks.length > 0)
    await writeFileAtomically(overrides, addByteOrderMark(editOverrides(text, overrides, marks)));

  const archive = locateArchive(overrides);
  await ignoreInGit(archive);
  for (const { path, marks } of downloads) {
    // A marker may give each week's download the same name.
    await moveFile(path, join(archive, `${parse(path).name}.${fingerprint(marks)}${MARKS_EXTENSION}`));
  }
  const names = formatList(downloads.map(({ path }) => basename(path)));
  warn(
    `Merged ${formatQuantity(marks.length, 'new mark')} into ${overrides}, and moved ${names} to ${archive}.`,
  );
}

/** Returns the latest revision of each mark that has been merged into an overrides file, by its `draftId`. */
export function readMergedRevisions(overrides: string): Record<string, number> {
  const marks = selectLatest(listMarksFiles(locateArchive(overrides)).map(readDownload));
  return Object.fromEntries(marks.map((mark) => [mark.draftId, getRevision(mark)]));
}

const locateArchive = (overrides: string): string =>
  join(dirname(overrides), `${parse(overrides).name}.merged`);

function findDownloads(overrides: string, submissions: string, warn: Warn): Download[] {
  const paths = listMarksFiles(dirname(overrides));
  if (paths.length > 0 && isWithin(overrides, submissions)) {
    warn(
      `No marks were merged from ${formatList(paths)}, because students' files are in the same folder. Move ${overrides} and your own downloads out of ${submissions}.`,
    );
    return [];
  }
  return paths.map(readDownload).filter(({ path, overrides: name = basename(overrides) }) => {
    if (name === basename(overrides)) return true;
    warn(`${path} was not merged, because its marks are for ${name}. Grade with that file as --overrides.`);
    return false;
  });
}

/** Leaves out hidden files, such as those that macOS writes beside each file on a USB stick. */
const listMarksFiles = (folder: string): string[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith(MARKS_EXTENSION) && !name.startsWith('.'))
    .sort()
    .map((name) => join(folder, name));

function selectLatest(downloads: readonly Download[]): DownloadedMark[] {
  const marks = downloads.flatMap(({ marks }) => marks).sort((a, b) => getRevision(a) - getRevision(b));
  return [...new Map(marks.map((mark) => [mark.draftId, mark])).values()];
}

function readDownload(path: string): Download {
  const { json, problems } = parseEditedJson(readText(path));
  const isValid =
    problems.length === 0 &&
    isRecord(json) &&
    json.format === MARKS_FORMAT &&
    Array.isArray(json.marks) &&
    json.marks.every(isMark);
  if (isValid) return { ...(json as unknown as MarksFile), path };
  throw new ArgumentError(
    `'${path}' is not a download of the class page, or is damaged or from a newer version. Remove it, and download the marks again.`,
  );
}

const hasOnlyText = (cells: unknown): boolean =>
  isRecord(cells) && Object.values(cells).every((text) => typeof text === 'string');

function isMark(mark: unknown): boolean {
  if (!isRecord(mark)) return false;
  const { cells, replaces, spellings, student, notebook, id = '', draftId } = mark;
  return (
    Array.isArray(spellings) &&
    Array.isArray(replaces) &&
    [{ student, notebook, id, draftId }, cells, ...replaces].every(hasOnlyText)
  );
}
