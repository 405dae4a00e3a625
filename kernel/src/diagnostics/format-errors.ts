/** Formats errors for the notebook: the message first, then the location in the user's source. */
import { inspect, types } from 'node:util';
import type { CellDiagnostic, CellSource } from '../compiler/cell-source.js';
import { hideScopeName } from '../compiler/scope-name.js';
import { adviseOnMissingMethod } from './habits/foreign-members.js';
import { breakAdvice } from './habits/habit.js';
import type { Position } from './source-map.js';
import { formatFrame, getUserFrames } from './stack-traces.js';

/** The payload of an `error` message and of a failed `execute_reply`. */
export interface CellError {
  readonly ename: string;
  readonly evalue: string;
  readonly traceback: readonly string[];
}

/** Jupyter colours tracebacks with ANSI escape sequences. */
const red = (text: string): string => `\u001b[1;31m${text}\u001b[0m`;
const dim = (text: string): string => `\u001b[2m${text}\u001b[0m`;
const bold = (text: string): string => `\u001b[1m${text}\u001b[0m`;

/** The maximum number of diagnostics per cell, and of frames per error. */
const MAX_SHOWN = 10;

export const interrupted: CellError = plainError('Interrupted', 'The cell was interrupted.');

/** Rejects whatever a cell is awaiting when the user interrupts. */
export class InterruptedError extends Error {
  override readonly name = interrupted.ename;
  override readonly message = interrupted.evalue;
}

/** Formats syntax or type errors. */
export function compileError(
  ename: string,
  diagnostics: readonly CellDiagnostic[],
  script: CellSource,
): CellError {
  const [first] = diagnostics;
  if (!first) throw new Error('compileError needs at least one diagnostic.');
  const shown = diagnostics.slice(0, MAX_SHOWN).map((diagnostic) => {
    const label = diagnostic.file ?? script.label;
    const head = `${red(ename)}: ${diagnostic.isAdvice ? breakAdvice(diagnostic.message) : diagnostic.message}`;
    const details = diagnostic.details.map((detail) => `  ${detail}`);
    const where = dim(`${label}, line ${diagnostic.start.line + 1}, column ${diagnostic.start.column + 1}`);
    const frame = formatCodeFrame(diagnostic.code ?? script.code, diagnostic.start, diagnostic.end);
    return [head, ...details, where, frame].join('\n');
  });
  const more = diagnostics.length - shown.length;
  return {
    ename,
    evalue: `${first.message} (${first.file === undefined ? '' : `${first.file}, `}line ${first.start.line + 1}, column ${first.start.column + 1})`,
    traceback: [...shown, ...(more > 0 ? [`and ${more} more`] : [])],
  };
}

/** Formats an error without a location. */
export function plainError(ename: string, evalue: string): CellError {
  return { ename, evalue, traceback: [`${red(ename)}: ${evalue}`] };
}

/** Formats any value that a cell threw. */
export function runtimeError(thrown: unknown): CellError {
  try {
    if (!isError(thrown)) return plainError('Thrown', shortInspect(thrown));
    const ename = String(thrown.name || 'Error');
    const evalue = readMessage(thrown);
    return { ename, evalue, traceback: formatTraceback(thrown, new Set()) };
  } catch {
    // Getters and proxies can throw.
    return plainError('Thrown', 'an error that cannot be shown');
  }
}

/** The compiler accepts `new` before any function, because missing types are allowed. */
const WITHOUT_NEW = 'Only a class takes `new`. If this is a function, call it without `new`.';

const readMessage = (error: Error): string => hideScopeName(String(error.message ?? ''));

function formatTraceback(error: Error, seen: Set<unknown>): string[] {
  seen.add(error);
  const message = readMessage(error);
  const lines = [
    message ? `${red(String(error.name || 'Error'))}: ${message}` : red(String(error.name || 'Error')),
    ...adviseOnMissingMethod(message).map((advice) => `  ${advice}`),
    ...(message.endsWith(' is not a constructor') ? [`  ${WITHOUT_NEW}`] : []),
    ...formatFrames(error),
  ];
  for (const inner of (error as Partial<AggregateError>).errors ?? []) lines.push(...nested('One of', inner));
  if (error.cause !== undefined) lines.push(...nested('Caused by', error.cause));
  return lines;

  function nested(title: string, inner: unknown): string[] {
    if (seen.has(inner)) return [];
    const [head = '', ...rest] = isError(inner) ? formatTraceback(inner, seen) : [shortInspect(inner)];
    return [`${bold(title)} ${head}`, ...rest];
  }
}

/** Formats the user's frames, the first with its source line. */
function formatFrames(error: Error): string[] {
  return getUserFrames(error)
    .slice(0, MAX_SHOWN)
    .map((frame, at) => {
      const where = dim(formatFrame(frame));
      const { code } = frame.source;
      return at === 0 && code ? `${where}\n${formatCodeFrame(code, frame.place)}` : where;
    });
}

/** Returns the innermost line of the user's code in the stack of `error`, as plain text. */
export function quoteSource(error: Error): string | undefined {
  const [frame] = getUserFrames(error);
  if (!frame?.source.code) return undefined;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the colours
  return formatCodeFrame(frame.source.code, frame.place).replace(/\u001b\[[\d;]*m/g, '');
}

/** Returns the source line at `start`, underlined with carets. */
function formatCodeFrame(code: string, start: Position, end?: Position): string {
  const lines = code.split(/\r?\n/);
  const line = lines[start.line];
  // An error at the very end of a cell is reported past its last line.
  if (line === undefined)
    return formatCodeFrame(code, { line: lines.length - 1, column: (lines.at(-1) ?? '').length });
  const gutter = String(start.line + 1).padStart(3);
  const until = end && end.line === start.line ? end.column : end ? line.length : start.column + 1;
  // Keep tabs, so that the carets line up at any tab width.
  const before = line.slice(0, start.column).replace(/[^\t]/g, ' ');
  const marks = '^'.repeat(Math.max(1, until - start.column));
  return `${dim(`${gutter} |`)} ${line}\n${dim('    |')} ${before}${red(marks)}`;
}

function isError(value: unknown): value is Error {
  return types.isNativeError(value) || value instanceof Error;
}

function shortInspect(value: unknown): string {
  try {
    return inspect(value, { depth: 2, breakLength: 100, maxArrayLength: 20 });
  } catch {
    return 'a value that cannot be shown';
  }
}
