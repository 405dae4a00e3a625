import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';

/** The part of Node's SourceMap that the kernel uses. Lines and columns start at 0. */
export class SourceMap {
  readonly #map: TraceMap;

  constructor(payload: ConstructorParameters<typeof TraceMap>[0]) {
    this.#map = new TraceMap(payload);
  }

  findEntry(line: number, column: number): { originalLine?: number; originalColumn?: number } {
    const found = originalPositionFor(this.#map, { line: line + 1, column });
    return found.line === null ? {} : { originalLine: found.line - 1, originalColumn: found.column };
  }
}
