import { decodeFile } from '../../../util/decode-text.js';
import { editOverrides, type OverrideEdit } from '../../settings/edit-overrides.js';
import { addByteOrderMark } from '../../settings/override-rows.js';
import type { PageData } from '../page-data.js';
import type { CourseStorage } from './storage.js';

/** Only Chromium has the File System Access API. */
const { showOpenFilePicker } = window as {
  showOpenFilePicker?: (options: object) => Promise<FileSystemFileHandle[]>;
};

/** The latest text of the file that the page has seen. */
interface KnownText {
  readonly run: string;
  readonly text: string;
}

const STORAGE_KEY = 'overrides';

/** Saves the overrides file: in place where the browser can, and as a download anywhere. */
export class OverridesFile {
  readonly name: string;
  readonly canWrite: boolean;
  private readonly data: PageData;
  private readonly storage: CourseStorage;
  private handle: FileSystemFileHandle | undefined;

  constructor(data: PageData, storage: CourseStorage) {
    this.data = data;
    this.storage = storage;
    this.name = data.overrides.name;
    this.canWrite = data.overrides.exists && showOpenFilePicker !== undefined;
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
    this.remember(text);
  }

  download(edits: readonly OverrideEdit[]): void {
    const known = this.storage.read<KnownText>(STORAGE_KEY);
    const base = known?.run === this.data.run ? known.text : this.data.overrides.text;
    const link = document.createElement('a');
    const text = addByteOrderMark(editOverrides(base, this.name, edits));
    link.href = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
    link.download = this.name;
    link.click();
  }

  /** Makes a newer version of the file the base of downloads. */
  async load(file: File): Promise<void> {
    this.remember(editOverrides(await this.read(file), this.name, []));
  }

  private async read(file: File): Promise<string> {
    // grades.csv has similar columns, and is nearby.
    if (file.name !== this.name) throw new Error(`You chose ${file.name}. Choose ${this.name}.`);
    return decodeFile(file.name, new Uint8Array(await file.arrayBuffer())).replace(/\r+\n?/g, '\n');
  }

  private remember(text: string): void {
    this.storage.write(STORAGE_KEY, { run: this.data.run, text } satisfies KnownText);
  }
}
