/**
 * Keeps a copy of the cells that could not be written to a locked history file. If the kernel ends before the lock is
 * released, the next kernel finds them.
 */
import { randomUUID } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, unlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isAlive } from '../util/process-alive.js';

export interface BacklogCell {
  /** Absent if the file was already locked when the session began. */
  readonly session?: number | undefined;
  readonly line: number;
  readonly source: string;
}

/** One kernel's file of unsaved cells, with a JSON object on each line. */
export class Backlog {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /** Names this kernel's backlog. The file is created by the first `append`. */
  static create(historyFile: string): Backlog {
    return new Backlog(`${historyFile}.unsaved-${Date.now()}-${process.pid}-${randomUUID()}@${getHost()}`);
  }

  /** Lists the backlogs of kernels that have ended, oldest first. */
  static listAbandoned(historyFile: string): Backlog[] {
    const folder = dirname(historyFile);
    return readdirSync(folder)
      .filter((name) => {
        const [, file, pid, host] = /^(.*)\.unsaved-\d+-(\d+)-.*@(.*)$/.exec(name) ?? [];
        // A hub gives each container a new host name. If that kernel is in fact running, its cells are saved twice.
        return file === basename(historyFile) && (host !== getHost() || !isAlive(Number(pid)));
      })
      .sort()
      .map((name) => new Backlog(join(folder, name)));
  }

  append(cell: BacklogCell): void {
    // Cells may contain secrets.
    appendFileSync(this.#path, `${JSON.stringify(cell)}\n`, { mode: 0o600 });
  }

  /** Skips a line that a crash has cut short. */
  read(): BacklogCell[] {
    return readFileSync(this.#path, 'utf8')
      .split('\n')
      .flatMap((text) => {
        try {
          const cell = JSON.parse(text) as BacklogCell;
          return Number.isInteger(cell.line) && typeof cell.source === 'string' ? [cell] : [];
        } catch {
          return [];
        }
      });
  }

  remove(): void {
    try {
      unlinkSync(this.#path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}

const getHost = (): string => encodeURIComponent(hostname());
