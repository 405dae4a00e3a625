import { groupBy } from '../../util/algorithms/collections.js';
import { isZipName, stripExtension } from './file-names.js';
import type { ListedFile } from './list-files.node.js';
import { type PlatformName, parsePlatformName } from './platform-names.js';

/** The folder, zip file or platform id under which files were handed in. One student can have several. */
export interface Origin extends Partial<Pick<PlatformName, 'platform' | 'id' | 'isAnonymous' | 'isQuiz'>> {
  readonly name: string;
  /** A name that tells it from the origins of namesakes. */
  readonly label: string;
  /** The path of the download that contains it, or '' if it is directly among the submissions. */
  readonly download: string;
  /** Whether it is a file outside any student's folder, so that only its name says whose it is. */
  readonly isLoose?: boolean;
}

export interface PlacedFile extends ListedFile {
  /** Null for a file that belongs to nobody. */
  readonly origin: Origin | null;
  /** The index in `parts` of the student's folder or file. */
  readonly level: number;
  /** The name that the student gave the file. */
  readonly upload: string;
  readonly isLate: boolean;
}

/**
 * Finds whose each file is, from its path. A folder or zip file is one student's, unless it is a whole download.
 *
 * @param isOnRoster whether a name is that of a student
 * @param archive if the files are those of one zip file, its name without `.zip`
 */
export function findOrigins(
  files: readonly ListedFile[],
  isOnRoster: (name: string) => boolean,
  archive?: string,
): PlacedFile[] {
  function place(inside: readonly ListedFile[], level: number): PlacedFile[] {
    return [...groupBy(inside, ({ parts }) => parts[level] as string)].flatMap(([entry, own]) => {
      const [first] = own as [ListedFile];
      const download = first.parts.slice(0, level).join('/');
      const children = own.filter(({ parts }) => parts.length > level + 1);
      const isContainer = children.length > 0 || first.isFolder === true || isZipName(entry);
      const name = stripExtension(entry, isContainer);
      const platform = parseEntry(entry, isContainer);
      const assign = (origin: Origin | null): PlacedFile[] =>
        own.map((file) => ({
          ...file,
          origin,
          level,
          upload: (file.parts.length === level + 1 && platform?.upload) || (file.parts.at(-1) as string),
          isLate: platform?.isLate ?? false,
        }));
      if (platform !== null) return assign({ ...platform, download });
      if (
        first.isClutter &&
        children.length === 0 &&
        (!first.isFolder || /^[._]|^(node_modules|backups)$/i.test(entry))
      )
        return assign(null);
      const isNamedAsClass = /^(submissions|submitted)\b/i.test(name) || (level === 0 && name === archive);
      if (
        children.length === own.length &&
        !isOnRoster(name) &&
        (isNamedAsClass || isDownload(children, level))
      )
        return place(children, level + 1);
      return assign({ name, label: name, download, isLoose: !isContainer });
    });
  }

  /** Students control the contents of their own folders, so one file with a platform's name is not enough. */
  function isDownload(inside: readonly ListedFile[], level: number): boolean {
    const entries = groupBy(
      inside.filter(({ parts, isClutter }) => !isClutter || parts.length > level + 2),
      ({ parts }) => parts[level + 1] as string,
    );
    const isFolder = (own: readonly ListedFile[]): boolean =>
      own.some(({ parts }) => parts.length > level + 2);
    const names = [...entries].flatMap(([entry, own]) => parseEntry(entry, isFolder(own)) ?? []);
    const count = (key: 'name' | 'id'): number => new Set(names.map((name) => name[key])).size;

    if (names.some(({ platform }) => platform === 'Moodle'))
      return names.length === entries.size || count('id') > 1;
    // `hw_4_1_final.ipynb` also looks like a Canvas name, but its numbers are too short.
    const isCanvas =
      [...entries.keys()].filter((entry) => /_\d{3,}_|_question_/.test(entry)).length >= names.length;
    if (count('name') > 1 && count('id') > 1 && isCanvas && 2 * names.length > entries.size) return true;
    const folders = [...entries].filter(([, own]) => isFolder(own));
    if (folders.filter(([entry]) => isOnRoster(stripExtension(entry, true))).length > 1) return true;
    // A folder may only wrap downloads, as zip tools add one around what they pack.
    const isWrapped = ([, own]: (typeof folders)[number]): boolean =>
      isDownload(
        own.filter(({ parts }) => parts.length > level + 2),
        level + 1,
      );
    return folders.length > 0 && folders.length === entries.size && folders.every(isWrapped);
  }

  return place(files, 0);
}

/** Canvas has no folders, except those of an unpacked upload, which keep long ids. */
function parseEntry(entry: string, isContainer: boolean): PlatformName | null {
  const name = parsePlatformName(entry);
  const isPlainFolder =
    isContainer && !/\.(zip|ipynb)$/i.test(entry) && !/_\d{3,}_\d{3,}_|anon_|_question_/.test(entry);
  return name?.platform === 'Canvas' && isPlainFolder ? null : name;
}
