import { decodeFile } from '../../../util/text/decode-text.js';
import { editOverrides, listRowTargets, type OverrideEdit } from '../../settings/edit-overrides.js';
import { findNotebookName } from '../../settings/notebook-names.js';
import { addByteOrderMark, formatRowKey, unescapeFormula } from '../../settings/override-rows.js';
import { isSimilarName } from '../../text/student-names.js';
import { type DownloadedMark, MARKS_EXTENSION, MARKS_FORMAT, type MarksFile } from '../marks-file.js';
import type { KnownContents, PageData } from '../page-data.js';

/** Only Chromium has the File System Access API. */
const { showOpenFilePicker } = window as {
  showOpenFilePicker?: (options: object) => Promise<FileSystemFileHandle[]>;
};

/** `crypto.randomUUID` is missing on a page that is served without HTTPS. */
export function createId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(6));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Saves marks: into the overrides file where the browser can, and anywhere as a download that the grader merges into it.
 *
 * A browser does not say which folder the marker has chosen, so another course's file is recognized only by its age and its rows.
 * A later copy of the same course passes for the original.
 */
export class OverridesFile {
  readonly name: string;
  readonly canWrite: boolean;
  private readonly exists: boolean;
  private readonly contents: KnownContents | undefined;
  private handle: FileSystemFileHandle | undefined;

  constructor({ name, exists, contents }: PageData['overrides']) {
    this.name = name;
    this.exists = exists;
    this.contents = contents;
    this.canWrite = exists && showOpenFilePicker !== undefined;
  }

  /**
   * Reads the file again before it writes, so that rows typed since the last grading stay.
   *
   * @param listEdits receives the file's present text
   * @returns the new text
   */
  async write(listEdits: (text: string) => readonly OverrideEdit[]): Promise<string> {
    // The picker for saving would empty the file.
    const types = [{ description: 'Overrides', accept: { 'text/csv': ['.csv', '.tsv', '.txt'] } }];
    const [handle] = this.handle
      ? [this.handle]
      : ((await showOpenFilePicker?.({ id: 'overrides', types })) ?? []);
    if (handle === undefined) throw new Error('No file was chosen.');
    const present = await this.read(await handle.getFile());
    const text = editOverrides(present, this.name, listEdits(present));
    const stream = await handle.createWritable();
    await stream.write(addByteOrderMark(text));
    await stream.close();
    this.handle = handle;
    return text;
  }

  download(marks: readonly DownloadedMark[]): void {
    const file: MarksFile = { format: MARKS_FORMAT, overrides: this.exists ? this.name : undefined, marks };
    const link = document.createElement('a');
    // For a type that they know, browsers may add its extension.
    const type = 'application/octet-stream';
    link.href = URL.createObjectURL(new Blob([`${JSON.stringify(file, null, 2)}\n`], { type }));
    // With the same name, one marker's download could replace another's.
    link.download = `${new Date().toISOString().slice(0, 10)}-${createId()}${MARKS_EXTENSION}`;
    link.click();
  }

  private async read(file: File): Promise<string> {
    // grades.csv has similar columns, and is nearby.
    if (file.name !== this.name) throw new Error(`You chose ${file.name}. Choose ${this.name}.`);
    const text = decodeFile(file.name, new Uint8Array(await file.arrayBuffer())).replace(/\r+\n?/g, '\n');
    const doubt = this.contents && explainOtherCourse(file, text, this.contents);
    if (doubt)
      throw new Error(
        `That is not this course's ${this.name}: ${doubt}. Choose the one in this course's folder. If you did, grade again and reload this page, or download the marks.`,
      );
    return text;
  }
}

/** Some file systems round the time of a change. */
const TIME_PRECISION_MS = 2_000;

/** Returns undefined if a file may be the one that the grader read, with later edits. */
function explainOtherCourse(file: File, text: string, known: KnownContents): string | undefined {
  if (file.lastModified < known.modified - TIME_PRECISION_MS)
    return 'it is older than the file that was graded';
  const seen = new Set(known.targets.map(formatRowKey));
  const rows = listRowTargets(text, file.name);
  const added = rows.filter((row) => !seen.has(formatRowKey(row)));
  const foreign = added.find(
    ({ notebook }) => notebook && findNotebookName(notebook, known.notebooks) === undefined,
  );
  if (foreign) return `it has a row for the notebook ${foreign.notebook}`;
  if (seen.size > 0 && added.length === rows.length) return 'it has none of the rows that were graded';
  const stranger = added.find(
    ({ student }) => !known.students.some((name) => isSimilarName(name, unescapeFormula(student))),
  );
  return stranger && `it has a row for ${stranger.student}, who is not in this class`;
}
