/**
 * The history of cells across sessions, as used by the arrow keys in `jupyter console`. As in IPython, it is stored in
 * SQLite, which allows concurrent kernels and survives a crash.
 */
import { chmodSync, closeSync, existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import { log } from '../output/capture-streams.js';
import { renameWithRetries } from '../util/temp-files.js';
import type { Content } from './wire-format.js';

/** An entry of a `history_reply`. If `output` was requested, the source is an input-output pair. */
type Row = [session: number, line: number, source: string | [string, null]];
interface Cell {
  readonly session: number;
  readonly line: number;
  readonly source: string;
}

interface Opened {
  readonly database: DatabaseSync;
  readonly session: number;
  readonly insert: StatementSync;
}

const MAX_CELLS = 100_000;
const MAX_MATCHES = 50;
/** How long to wait for another kernel's write. Kernels that start together on a busy machine are slow. */
const BUSY_MS = 5000;

/** SQLITE_CORRUPT and SQLITE_NOTADB. */
const DAMAGED = new Set([11, 26]);

const SCHEMA = `
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = NORMAL;
  CREATE TABLE IF NOT EXISTS sessions (session INTEGER PRIMARY KEY AUTOINCREMENT);
  CREATE TABLE IF NOT EXISTS cells (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    session INTEGER NOT NULL,
    line INTEGER NOT NULL,
    source TEXT NOT NULL
  );
  DELETE FROM cells WHERE id <= (SELECT max(id) FROM cells) - ${MAX_CELLS};
`;

export class History {
  readonly #file: string | undefined;
  #opened: Opened | undefined;

  /** `file` is created if necessary. Without one, history is kept in memory. */
  constructor(file: string | undefined) {
    this.#file = file;
  }

  /** Records a cell. Failures are only logged, so that the cell still runs. */
  add(line: number, source: string): void {
    try {
      const { insert, session } = this.#open();
      insert.run(session, line, source);
    } catch (error) {
      log(`could not add a cell to the history: ${(error as Error).message}`);
    }
  }

  /** Returns the most recent cells that contain `text`, newest first. */
  search(text: string): string[] {
    try {
      return this.#last('instr(source, ?) > 0', MAX_MATCHES, text)
        .map(({ source }) => source)
        .reverse();
    } catch (error) {
      log(`could not search the history: ${(error as Error).message}`);
      return [];
    }
  }

  /** The content of a `history_reply`. */
  reply(request: Content): Content {
    const output = request.output === true;
    const history = this.#select(request).map(
      ({ session, line, source }): Row => [session, line, output ? [source, null] : source],
    );
    return { status: 'ok', history };
  }

  #select(request: Content): Cell[] {
    // To SQLite, -1 means no limit.
    const n = Number.isSafeInteger(request.n) && Number(request.n) >= 0 ? Number(request.n) : -1;
    switch (request.hist_access_type) {
      case 'range':
        return this.#range(request);
      case 'search': {
        // SQLite's GLOB matches the protocol's patterns: `*`, `?` and bracketed sets.
        const pattern = String(request.pattern ?? '*');
        return request.unique === true
          ? this.#last('id IN (SELECT max(id) FROM cells WHERE source GLOB ? GROUP BY source)', n, pattern)
          : this.#last('source GLOB ?', n, pattern);
      }
      default:
        return this.#last('true', n);
    }
  }

  #range({ session, start, stop }: Content): Cell[] {
    const { database, session: current } = this.#open();
    // 0 is this session, -1 the one before.
    const requested = Number.isSafeInteger(session) ? Number(session) : 0;
    const from = Number.isSafeInteger(start) ? Number(start) : 0;
    const to = Number.isSafeInteger(stop) ? Number(stop) : Number.MAX_SAFE_INTEGER;
    return database
      .prepare(
        'SELECT session, line, source FROM cells WHERE session = ? AND line >= ? AND line < ? ORDER BY id',
      )
      .all(requested > 0 ? requested : current + requested, from, to) as unknown as Cell[];
  }

  /** The last `n` cells that meet `condition`, oldest first. */
  #last(condition: string, n: number, ...values: string[]): Cell[] {
    const cells = this.#open()
      .database.prepare(`SELECT session, line, source FROM cells WHERE ${condition} ORDER BY id DESC LIMIT ?`)
      .all(...values, n);
    return cells.reverse() as unknown as Cell[];
  }

  #open(): Opened {
    this.#opened ??= openWithFallback(this.#file);
    return this.#opened;
  }
}

/** Starts a session in `file`, falling back to memory. */
function openWithFallback(file: string | undefined): Opened {
  if (file === undefined) return open(':memory:');
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    return openOrMoveAside(file);
  } catch (error) {
    log(
      `cannot use the history file ${file}, so this session's history will not be saved: ${(error as Error).message}`,
    );
    return open(':memory:');
  }
}

/** Renames a corrupt database and starts a new one. */
function openOrMoveAside(file: string): Opened {
  try {
    return open(file);
  } catch (error) {
    if (!DAMAGED.has((error as { errcode?: number }).errcode ?? 0)) throw error;
    const aside = findUnusedPath(`${file}.damaged`);
    for (const part of ['', '-wal', '-shm']) {
      if (existsSync(file + part)) renameWithRetries(file + part, aside + part);
    }
    log(
      `the history in ${file} is damaged (${(error as Error).message}); moved it to ${aside} and started a new one`,
    );
    return open(file);
  }
}

function findUnusedPath(path: string): string {
  for (let at = 1; ; at += 1) {
    const name = at === 1 ? path : `${path}-${at}`;
    if (!existsSync(name)) return name;
  }
}

function open(file: string): Opened {
  if (file !== ':memory:') restrictPermissions(file);
  const database = new DatabaseSync(file, { timeout: BUSY_MS });
  try {
    database.exec(SCHEMA);
    const session = Number(database.prepare('INSERT INTO sessions DEFAULT VALUES').run().lastInsertRowid);
    const insert = database.prepare('INSERT INTO cells (session, line, source) VALUES (?, ?, ?)');
    return { database, session, insert };
  } catch (error) {
    database.close();
    throw error;
  }
}

/** Cells may contain secrets. SQLite gives its companion files the same permissions. */
function restrictPermissions(file: string): void {
  closeSync(openSync(file, 'a', 0o600));
  chmodSync(file, 0o600);
}
