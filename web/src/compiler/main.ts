/** The compiler, in a worker of its own: the kernel asks it about cells, and the page about what is being typed. */
import { expose } from 'comlink';
import { check, complete, inspect } from './type-check-cells.js';

type Content = Record<string, unknown>;

/** Jupyter counts characters, JavaScript UTF-16 units. */
const unitsIn = (code: string, characters: number): number => [...code].slice(0, characters).join('').length;
const charactersIn = (code: string, units: number): number => [...code.slice(0, units)].length;

const answers: Readonly<Record<string, (code: string, cursor: number) => Content>> = {
  check: (code) => ({ ...check(code, false) }),
  check_late: (code) => ({ ...check(code, true) }),
  complete_request(code, cursor) {
    const { start, end, candidates } = complete(code, unitsIn(code, cursor));
    const [cursor_start, cursor_end] = [charactersIn(code, start), charactersIn(code, end)];
    return { status: 'ok', matches: candidates, cursor_start, cursor_end, metadata: {} };
  },
  inspect_request(code, cursor) {
    const data = inspect(code, unitsIn(code, cursor));
    return { status: 'ok', found: data !== undefined, data: data ?? {}, metadata: {} };
  },
};

const compiler = {
  ask(type: string, { code, cursor_pos }: Content): Content | undefined {
    try {
      return answers[type]?.(String(code), Number(cursor_pos));
    } catch (error) {
      // The compiler may stumble over half a line.
      console.error(error);
      return undefined;
    }
  },
  /** Hears the kernel, too. */
  listen: (port: MessagePort): void => expose(compiler, port),
};
export type Compiler = typeof compiler;

// The first question takes a second, for all types are read: before anyone waits for it.
complete("import { run } from 'quorumlab'; run", 36);
expose(compiler);
