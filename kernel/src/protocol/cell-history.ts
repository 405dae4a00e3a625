/**
 * The history of cells across sessions, as used by the arrow keys in `jupyter console`. As in IPython, it is stored in
 * SQLite, which allows concurrent kernels and survives a crash.
 *
 * SQLite allows one writer, and a database browser or a suspended kernel can hold the lock for any length of time. So a
 * cell first goes into a database in memory, and moves to the file as soon as that can be written. Queries read both.
 */
import { chmodSync, closeSync, existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { log } from '../output/capture-streams.js';
import { renameWithRetries } from '../util/temp-files.js';
import { Backlog } from './history-backlog.js';
import type { Content } from './wire-format.js';

/** An entry of a `history_reply`. If `output` was requested, the source is an input-output pair. */
type Row = [session: number, line: number, source: string | [string, null]];
interface Cell {
  readonly session: number;
  readonly line: number;
  readonly source: string;
}

const MAX_CELLS = 100_000;
const MAX_MATCHES = 50;
/** How long to wait for a lock: enough for another kernel's write, and too short to notice. */
const BUSY_MS = 20;

/** SQLITE_BUSY, SQLITE_LOCKED and SQLITE_PROTOCOL. */
const LOCKED = new Set([5, 6, 15]);
/** SQLITE_CORRUPT and SQLITE_NOTADB. */
const DAMAGED = new Set([11, 26]);

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS sessions (session INTEGER PRIMARY KEY AUTOINCREMENT);
  CREATE TABLE IF NOT EXISTS cells (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    session INTEGER NOT NULL,
    line INTEGER NOT NULL,
    source TEXT NOT NULL
  );
`;

export class History {
  /** Undefined if there is no file, or once it has proved unusable. */
  #file: HistoryFile | undefined;
  /** The cells that are not in the file yet. Their `session` is 0. */
  readonly #unsaved = new DatabaseSync(':memory:');

  /** `file` is created if necessary. Without one, history is kept in memory. */
  constructor(file: string | undefined) {
    this.#file = file === undefined ? undefined : new HistoryFile(file);
    this.#unsaved.exec(SCHEMA);
  }

  /** Records a cell. Failures are only logged, so that the cell still runs. */
  add(line: number, source: string): void {
    try {
      insertCell(this.#unsaved, { session: 0, line, source });
      if (this.#save() || this.#file === undefined) return;
      // The last attempt is made when the kernel shuts down.
      process.off('exit', this.#save).on('exit', this.#save);
      this.#file.postpone(line, source);
    } catch (error) {
      log(`could not add a cell to the history: ${(error as Error).message}`);
    }
  }

  /** Moves the unsaved cells to the file, and returns whether that was possible. */
  readonly #save = (): boolean => {
    const file = this.#file;
    if (file === undefined) return false;
    try {
      file.write(selectCells(this.#unsaved, 'true', -1));
      this.#unsaved.exec('DELETE FROM cells');
      process.off('exit', this.#save);
      return true;
    } catch (error) {
      if (hasCode(error, LOCKED)) return false;
      const { message } = error as Error;
      if (file.hasSession) {
        log(`could not write to the history file ${file.path}: ${message}`);
      } else {
        log(
          `cannot use the history file ${file.path}, so this session's history will not be saved: ${message}`,
        );
        this.#file = undefined;
      }
      return false;
    }
  };

  /** Returns the most recent cells that contain `text`, newest first. */
  search(text: string): string[] {
    // This also opens the file, if no cell has been recorded yet.
    this.#save();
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
    this.#save();
    const output = request.output === true;
    const history = this.#select(request).map(
      ({ session, line, source }): Row => [session, line, output ? [source, null] : source],
    );
    return { status: 'ok', history };
  }

  get #session(): number {
    return this.#file?.session ?? 1;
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
        if (request.unique !== true) return this.#last('source GLOB ?', n, pattern);
        const condition = 'id IN (SELECT max(id) FROM cells WHERE source GLOB ? GROUP BY source)';
        const cells = this.#query(condition, n, pattern);
        // A source can be both in the file and among the unsaved cells.
        const latest = new Map(cells.map((cell) => [cell.source, cell]));
        return takeLast(
          cells.filter((cell) => latest.get(cell.source) === cell),
          n,
        );
      }
      default:
        return this.#last('true', n);
    }
  }

  #range({ session, start, stop }: Content): Cell[] {
    // 0 is this session, -1 the one before.
    const requested = Number.isSafeInteger(session) ? Number(session) : 0;
    const wanted = requested > 0 ? requested : this.#session + requested;
    const from = Number.isSafeInteger(start) ? Number(start) : 0;
    const to = Number.isSafeInteger(stop) ? Number(stop) : Number.MAX_SAFE_INTEGER;
    return this.#query('session IN (0, ?) AND line >= ? AND line < ?', -1, wanted, from, to).filter(
      (cell) => cell.session === wanted,
    );
  }

  /** The last `n` cells that meet `condition`, oldest first. */
  #last(condition: string, n: number, ...values: string[]): Cell[] {
    return takeLast(this.#query(condition, n, ...values), n);
  }

  /** Selects up to `n` cells from the file, followed by up to `n` unsaved ones. */
  #query(condition: string, n: number, ...values: (string | number)[]): Cell[] {
    const saved = this.#file?.read((database) => selectCells(database, condition, n, ...values)) ?? [];
    const unsaved = selectCells(this.#unsaved, condition, n, ...values);
    const session = this.#session;
    return [...saved, ...unsaved.map((cell) => ({ ...cell, session }))];
  }
}

/** One session's connection to the history file. */
class HistoryFile {
  readonly path: string;
  readonly #backlog: Backlog;
  #hasBacklog = false;
  #database: DatabaseSync | undefined;
  #session: number | undefined;

  constructor(path: string) {
    this.path = path;
    this.#backlog = Backlog.create(path);
  }

  /** A session gets its number with its first write. */
  get hasSession(): boolean {
    return this.#session !== undefined;
  }

  /** The number of this session, or the one that it would get now. */
  get session(): number {
    const query = 'SELECT max(session) AS last FROM sessions';
    return this.#session ?? Number(this.read((database) => database.prepare(query).get()?.last) ?? 0) + 1;
  }

  /** Returns undefined if a lock excludes readers too, or has kept the tables from being created. */
  read<Result>(query: (database: DatabaseSync) => Result): Result | undefined {
    try {
      const hasTables = this.#database?.prepare("SELECT 1 FROM sqlite_master WHERE name = 'cells'").get();
      return hasTables && this.#database && query(this.#database);
    } catch (error) {
      if (hasCode(error, LOCKED)) return undefined;
      throw error;
    }
  }

  /** Appends all the cells to this session, or none. A corrupt file is renamed, and a new one is started. */
  write(cells: readonly Cell[]): void {
    if (this.hasSession && cells.length === 0) return;
    try {
      this.#commit(cells);
    } catch (error) {
      if (hasCode(error, LOCKED) || this.hasSession) throw error;
      this.#database?.close();
      this.#database = undefined;
      if (!hasCode(error, DAMAGED)) throw error;
      moveAside(this.path, error as Error);
      this.#commit(cells);
    }
  }

  /** Keeps a cell that could not be written, in case the kernel ends first. */
  postpone(line: number, source: string): void {
    if (!this.#hasBacklog)
      log(`the history file ${this.path} cannot be written now; cells will be added to it later`);
    this.#hasBacklog = true;
    this.#backlog.append({ session: this.#session, line, source });
  }

  #commit(cells: readonly Cell[]): void {
    this.#database ??= connect(this.path);
    const database = this.#database;
    if (!this.hasSession) database.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL');
    database.exec('BEGIN IMMEDIATE');
    try {
      const session = this.#session ?? startSession(database, this.path);
      for (const cell of cells) insertCell(database, { ...cell, session });
      database.exec('COMMIT');
      this.#session = session;
    } catch (error) {
      rollBack(database);
      throw error;
    }
    if (this.#hasBacklog) removeBacklog(this.#backlog);
    this.#hasBacklog = false;
  }
}

/** Creates the tables, adds the cells that earlier kernels could not save, and returns the number of a new session. */
function startSession(database: DatabaseSync, file: string): number {
  database.exec(SCHEMA);
  database.exec(`DELETE FROM cells WHERE id <= (SELECT max(id) FROM cells) - ${MAX_CELLS}`);
  for (const backlog of Backlog.listAbandoned(file)) {
    const cells = backlog.read();
    const session = cells[0]?.session ?? insertSession(database);
    for (const cell of cells) insertCell(database, { ...cell, session });
    // While the lock is held, so that no other kernel adds them too.
    removeBacklog(backlog);
  }
  return insertSession(database);
}

function removeBacklog(backlog: Backlog): void {
  try {
    backlog.remove();
  } catch (error) {
    log(`some cells may appear twice in the history: ${(error as Error).message}`);
  }
}

function rollBack(database: DatabaseSync): void {
  try {
    database.exec('ROLLBACK');
  } catch {
    // After some errors, such as a full disk, SQLite has already rolled back.
  }
}

const insertSession = (database: DatabaseSync): number =>
  Number(database.prepare('INSERT INTO sessions DEFAULT VALUES').run().lastInsertRowid);

function insertCell(database: DatabaseSync, { session, line, source }: Cell): void {
  database.prepare('INSERT INTO cells (session, line, source) VALUES (?, ?, ?)').run(session, line, source);
}

/** The last `n` cells that meet `condition`, oldest first, or all of them if `n` is -1. */
function selectCells(
  database: DatabaseSync,
  condition: string,
  n: number,
  ...values: (string | number)[]
): Cell[] {
  return database
    .prepare(`SELECT session, line, source FROM cells WHERE ${condition} ORDER BY id DESC LIMIT ?`)
    .all(...values, n)
    .reverse() as unknown as Cell[];
}

const takeLast = (cells: Cell[], n: number): Cell[] =>
  n < 0 ? cells : cells.slice(Math.max(0, cells.length - n));

/** The low byte of an extended result code is its primary code. */
const hasCode = (error: unknown, codes: ReadonlySet<number>): boolean =>
  codes.has(((error as { errcode?: number }).errcode ?? 0) & 0xff);

function connect(file: string): DatabaseSync {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  restrictPermissions(file);
  return new DatabaseSync(file, { timeout: BUSY_MS });
}

function moveAside(file: string, { message }: Error): void {
  const aside = findUnusedPath(`${file}.damaged`);
  for (const part of ['', '-wal', '-shm']) {
    if (existsSync(file + part)) renameWithRetries(file + part, aside + part);
  }
  log(`the history in ${file} is damaged (${message}); moved it to ${aside} and started a new one`);
}

function findUnusedPath(path: string): string {
  for (let at = 1; ; at += 1) {
    const name = at === 1 ? path : `${path}-${at}`;
    if (!existsSync(name)) return name;
  }
}

/** Cells may contain secrets. SQLite gives its companion files the same permissions. */
function restrictPermissions(file: string): void {
  closeSync(openSync(file, 'a', 0o600));
  chmodSync(file, 0o600);
}
