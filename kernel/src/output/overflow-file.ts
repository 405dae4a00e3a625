/** Limits the text that a cell sends to the front end, and writes the rest to a file. */
import { appendFileSync, closeSync, mkdirSync, openSync } from 'node:fs';
import { join, relative } from 'node:path';

/**
 * By default, a Jupyter server drops output beyond 3 MB in 3 seconds, and JupyterLab takes seconds to render that
 * much.
 */
export const OUTPUT_LIMITS = { lines: 200_000, chars: 2_500_000 };
/** The approximate size limit of the file. */
const FILE_CHARS = 1 << 30;
/** The size of the write buffer, in characters. */
const CHUNK = 1 << 18;

/** The output limit of one cell. */
export class Overflow {
  readonly #folder: string;
  readonly #name: string;
  #lines = 0;
  #chars = 0;
  /** Whether the limit has been reached. */
  #full = false;
  #file: string | undefined;
  #buffer = '';
  #written = 0;
  #savedLines = 0;
  #lineEnded = true;
  #isDiscarding = false;
  #notice = '';

  /** The file is created in `folder`, with a name that starts with `name`. */
  constructor(folder: string, name: string) {
    this.#folder = folder;
    this.#name = name;
  }

  /** Returns the part of `text` to show, and saves the rest. */
  take(text: string): string {
    const room = this.#reserve(text);
    if (room >= text.length) return text;
    const shown = text.slice(0, room);
    this.#save(text.slice(room));
    return shown === '' || shown.endsWith('\n') ? shown : `${shown}\n`;
  }

  /** Returns any new notice for the user, usually an empty string. */
  notice(): string {
    const notice = this.#notice;
    this.#notice = '';
    return notice;
  }

  /** Resets the limit after `clear_output`. */
  cleared(): void {
    this.#lines = 0;
    this.#chars = 0;
    this.#full = false;
  }

  /** Reports how many lines the file has. Called when the cell ends. */
  end(): void {
    this.flush();
    if (this.#file && !this.#isDiscarding) {
      const lines = this.#savedLines + (this.#lineEnded ? 0 : 1);
      const more = lines === 1 ? '1 more line is' : `${lines.toLocaleString('en')} more lines are`;
      this.#notice += `${more} in ${this.#relativePath()}.\n`;
    }
  }

  flush(): void {
    if (this.#buffer === '' || !this.#file) return;
    try {
      appendFileSync(this.#file, this.#buffer);
      this.#written += this.#buffer.length;
      if (this.#written >= FILE_CHARS)
        this.#discardRest(`${this.#relativePath()} has reached its size limit`);
    } catch (error) {
      this.#discardRest((error as Error).message);
    }
    this.#buffer = '';
  }

  /** Counts `text` against the limit, and returns how many of its characters fit. */
  #reserve(text: string): number {
    if (this.#full) return 0;
    let room = text.length;
    if (this.#chars + room > OUTPUT_LIMITS.chars) {
      room = fitWholeLines(text, OUTPUT_LIMITS.chars - this.#chars);
      this.#full = true;
    }
    for (let at = text.indexOf('\n'); at >= 0 && at < room; at = text.indexOf('\n', at + 1)) {
      this.#lines += 1;
      if (this.#lines < OUTPUT_LIMITS.lines) continue;
      room = at + 1;
      this.#full = true;
    }
    this.#chars += room;
    return room;
  }

  #save(text: string): void {
    if (this.#isDiscarding) return;
    if (!this.#file) this.#openFile();
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#savedLines += 1;
    this.#lineEnded = text.endsWith('\n');
    this.#buffer += text;
    if (this.#buffer.length >= CHUNK) this.flush();
  }

  #openFile(): void {
    try {
      mkdirSync(this.#folder, { recursive: true });
      this.#file = createUniqueFile(join(this.#folder, this.#name));
      this.#notice += `The output is too long to display. It continues in ${this.#relativePath()}.\n`;
    } catch (error) {
      this.#discardRest((error as Error).message);
    }
  }

  #discardRest(reason: string): void {
    this.#isDiscarding = true;
    this.#notice += `The output is too long to display, and the rest could not be saved: ${reason}.\n`;
  }

  #relativePath(): string {
    return this.#file === undefined ? '' : relative(process.cwd(), this.#file);
  }
}

/** Returns how many characters of `text` fit in `room`. A line is split only if it exceeds the whole limit. */
function fitWholeLines(text: string, room: number): number {
  const end = text.lastIndexOf('\n', room - 1) + 1;
  if (end > 0 || text.length <= OUTPUT_LIMITS.chars) return end;
  // Do not split a surrogate pair.
  return /[\uD800-\uDBFF]/.test(text.charAt(room - 1)) ? room - 1 : room;
}

/** Creates a file whose name starts with `path`, without overwriting one of an earlier session. */
function createUniqueFile(path: string): string {
  for (let count = 1; ; count += 1) {
    const file = count === 1 ? `${path}.txt` : `${path}-${count}.txt`;
    try {
      closeSync(openSync(file, 'wx'));
      return file;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
