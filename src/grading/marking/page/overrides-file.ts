import { decodeFile } from '../../../util/decode-text.js';
import { editOverrides, type OverrideEdit } from '../../settings/edit-overrides.js';
import { addByteOrderMark } from '../../settings/override-rows.js';
import { type DownloadedMark, MARKS_EXTENSION, MARKS_FORMAT, type MarksFile } from '../marks-file.js';
import type { PageData } from '../page-data.js';

/** Only Chromium has the File System Access API. */
const { showOpenFilePicker } = window as {
  showOpenFilePicker?: (options: object) => Promise<FileSystemFileHandle[]>;
};

/** `crypto.randomUUID` is missing on a page that is served without HTTPS. */
export function createId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(6));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Saves marks: into the overrides file where the browser can, and anywhere as a download that the grader merges into it. */
export class OverridesFile {
  readonly name: string;
  readonly canWrite: boolean;
  private readonly exists: boolean;
  private handle: FileSystemFileHandle | undefined;

  constructor({ name, exists }: PageData['overrides']) {
    this.name = name;
    this.exists = exists;
    this.canWrite = exists && showOpenFilePicker !== undefined;
  }

  /** Reads the file again before it writes, so that rows typed since the last grading stay. */
  async write(edits: readonly OverrideEdit[]): Promise<void> {
    // The picker for saving would empty the file.
    const types = [{ description: 'Overrides', accept: { 'text/csv': ['.csv', '.tsv', '.txt'] } }];
    const [handle] = this.handle
      ? [this.handle]
      : ((await showOpenFilePicker?.({ id: 'overrides', types })) ?? []);
    if (handle === undefined) throw new Error('No file was chosen.');
    const text = editOverrides(await this.read(await handle.getFile()), this.name, edits);
    const stream = await handle.createWritable();
    await stream.write(addByteOrderMark(text));
    await stream.close();
    this.handle = handle;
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
    return decodeFile(file.name, new Uint8Array(await file.arrayBuffer())).replace(/\r+\n?/g, '\n');
  }
}
