/**
 * Maps positions in compiled code back to the source. A cell is compiled in up to two passes (TypeScript to ES module
 * to CommonJS), and a module in one.
 */
import { SourceMap } from 'node:module';

export interface MapPayload {
  readonly version: number;
  readonly file: string;
  readonly sources: string[];
  readonly sourcesContent?: string[];
  readonly names: string[];
  readonly mappings: string;
  readonly sourceRoot?: string;
}

/** A zero-based position in a text. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

const COMMENT = /^\/\/# sourceMappingURL=(?:data:application\/json;base64,)?(\S*)\s*$/m;

export function readInlineMap(code: string): MapPayload | undefined {
  const data = COMMENT.exec(code)?.[1];
  return data ? (JSON.parse(Buffer.from(data, 'base64').toString('utf8')) as MapPayload) : undefined;
}

export function stripInlineMap(code: string): string {
  return code.replace(COMMENT, '');
}

/** The source maps of successive passes, last pass first. They are decoded lazily, because few cells throw. */
export type SourceMapChain = readonly MapPayload[];

/** Maps `position` back to the source, or returns null for generated code. */
export function originalPosition(chain: SourceMapChain, position: Position): Position | null {
  let at: Position | null = position;
  for (const map of chain) at = at && lookup(map, at);
  return at;
}

const decoded = new WeakMap<MapPayload, SourceMap>();

function lookup(payload: MapPayload, position: Position): Position | null {
  const map = decoded.get(payload) ?? new SourceMap(payload as never);
  decoded.set(payload, map);
  const entry = map.findEntry(position.line, position.column);
  return 'originalLine' in entry ? { line: entry.originalLine, column: entry.originalColumn } : null;
}
