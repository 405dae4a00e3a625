/** The compiler's worker. It type-checks cells for the kernel, and answers the page's completion and help requests. */
import { expose } from 'comlink';
import { listMainCalls } from '../../../kernel/src/diagnostics/library/main-calls.js';
import { check, complete, inspect, outline } from './type-check-cells.js';

type Content = Record<string, unknown>;

/** Jupyter counts characters, JavaScript UTF-16 units. */
const toUtf16Offset = (code: string, characters: number): number =>
  [...code].slice(0, characters).join('').length;
const toCodePointOffset = (code: string, units: number): number => [...code.slice(0, units)].length;

const handlers: Readonly<Record<string, (code: string, cursor: number) => Content>> = {
  check: (code) => ({ ...check(code, false) }),
  check_late: (code) => ({ ...check(code, true) }),
  outline: (code) => ({ ...outline(code) }),
  main_calls: () => ({ lines: listMainCalls() }),
  complete_request(code, cursor) {
    const { start, end, candidates } = complete(code, toUtf16Offset(code, cursor));
    const cursor_start = toCodePointOffset(code, start);
    const cursor_end = toCodePointOffset(code, end);
    return { status: 'ok', matches: candidates, cursor_start, cursor_end, metadata: {} };
  },
  inspect_request(code, cursor) {
    const data = inspect(code, toUtf16Offset(code, cursor));
    return { status: 'ok', found: data !== undefined, data: data ?? {}, metadata: {} };
  },
};

const compiler = {
  ask(type: string, { code, cursor_pos }: Content): Content | undefined {
    try {
      return handlers[type]?.(String(code), Number(cursor_pos));
    } catch (error) {
      // The compiler can throw on incomplete code.
      console.error(error);
      return undefined;
    }
  },
  /** Also serves requests from the kernel's worker. */
  listen: (port: MessagePort): void => expose(compiler, port),
};
export type Compiler = typeof compiler;

// Warm up: the first request takes a second, because it loads all declarations.
complete("import { run } from 'quorumlab'; run", 36);
expose(compiler);
