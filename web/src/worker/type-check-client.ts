/** What is wrong with cells, as the compiler's worker says. It comes some seconds after the kernel. */
import { type Remote, wrap } from 'comlink';
import type { CellSource } from '../../../kernel/src/compiler/cell-source.js';
import { compileError } from '../../../kernel/src/diagnostics/format-errors.js';
import { currentOutput } from '../../../kernel/src/output/capture-streams.js';
import type { Compiler } from '../compiler/main.js';
import type { Verdict } from '../compiler/type-check-cells.js';

let compiler: Remote<Compiler> | undefined;
/** Cells that ran before it came. */
let early: (() => void)[] = [];

export function useCompiler(port: MessagePort): void {
  compiler = wrap<Compiler>(port);
  for (const check of early) check();
  early = [];
}

/** Undefined where there is nothing wrong. A cell that runs before the compiler is there is told of its mistakes afterwards. */
export async function typeCheck(source: CellSource): Promise<Verdict | undefined> {
  if (compiler) return wrong('check', source);
  const output = currentOutput();
  early.push(async () => {
    const found = await wrong('check_late', source);
    if (!found) return;
    const { traceback } = compileError(found.ename, found.mistakes, source);
    output?.write('stderr', `${traceback.join('\n')}\n`);
  });
  return undefined;
}

async function wrong(type: string, { code }: CellSource): Promise<Verdict | undefined> {
  const verdict = (await compiler?.ask(type, { code })) as Verdict | undefined;
  return verdict && verdict.mistakes.length > 0 ? verdict : undefined;
}

/** What there is to say of a name; imported, if it is not yet. */
export async function inspectName(name: string): Promise<Record<string, unknown> | undefined> {
  for (const code of [name, `import { ${name} } from 'quorumlab'; ${name}`]) {
    const told = await compiler?.ask('inspect_request', { code, cursor_pos: code.length });
    if (told?.found) return told.data as Record<string, unknown>;
  }
  return undefined;
}
