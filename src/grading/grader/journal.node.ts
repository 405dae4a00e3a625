import { appendFileSync, readFileSync } from 'node:fs';
import type { Warn } from '../text/read-text.node.js';
import type { CellGrade } from './grade-notebook.node.js';

/**
 * Records each graded notebook as a line of JSON, so that a later run can reuse it. A key covers everything that the grades
 * depend on, so the entries of another grader, or of changed checks, are never found.
 */
export class Journal {
  private readonly path: string | undefined;
  private readonly own: Map<string, CellGrade[]>;
  private readonly cached: ReadonlyMap<string, CellGrade[]>;
  /** An interrupted run may have left an incomplete line. */
  private separator: string;
  private readonly warn: Warn | undefined;
  private hasFailed = false;

  /** @param cache the journal of an earlier, complete run */
  constructor(path: string | undefined, cache?: string, warn?: Warn) {
    this.warn = warn;
    this.path = path;
    const text = readIfPresent(path);
    this.separator = text === '' || text.endsWith('\n') ? '' : '\n';
    this.own = parseEntries(text);
    this.cached = parseEntries(readIfPresent(cache));
  }

  find(key: string): CellGrade[] | undefined {
    return this.own.get(key) ?? this.cached.get(key);
  }

  /** Carries the earlier run's entries over, for a run that grades only some of the notebooks. */
  keepCached(): void {
    for (const [key, grades] of this.cached) this.record(key, grades);
  }

  record(key: string, grades: CellGrade[]): void {
    if (this.own.has(key)) return;
    this.own.set(key, grades);
    if (this.path === undefined) return;
    try {
      appendFileSync(this.path, `${this.separator}${JSON.stringify({ key, grades })}\n`);
      this.separator = '';
    } catch (error) {
      this.separator = '\n';
      if (!this.hasFailed) {
        this.warn?.(
          `The progress cannot be saved in '${this.path}' (${(error as Error).message}). Grading continues, but the next run may have to grade these notebooks again.`,
        );
      }
      this.hasFailed = true;
    }
  }
}

function readIfPresent(path: string | undefined): string {
  try {
    return path === undefined ? '' : readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function parseEntries(text: string): Map<string, CellGrade[]> {
  const entries = new Map<string, CellGrade[]>();
  for (const line of text.split('\n')) {
    try {
      const { key, grades } = JSON.parse(line) as { key: string; grades: CellGrade[] };
      if (Array.isArray(grades)) entries.set(key, grades);
    } catch {
      // The notebook of a damaged line is graded again.
    }
  }
  return entries;
}
