/** The kernel's client for the compiler's worker, which loads a few seconds after the kernel. */
import { type Remote, wrap } from 'comlink';
import type { CellOutline } from '../../../kernel/src/compiler/cell-outline.js';
import type { CellSource } from '../../../kernel/src/compiler/cell-source.js';
import { type CellError, compileError, plainError } from '../../../kernel/src/diagnostics/format-errors.js';
import { HOW_TO_RUN_ABOVE, RUN_ABOVE } from '../../../kernel/src/diagnostics/merge-unknown-names.js';
import { currentOutput } from '../../../kernel/src/output/capture-streams.js';
import type { Compiler } from '../compiler/main.js';
import type { Verdict } from '../compiler/type-check-cells.js';

let compiler: Remote<Compiler> | undefined;
/** Deferred checks of the cells that ran before the compiler loaded. */
let deferred: (() => void)[] = [];
/** The cells that ran unchecked, and whose errors are still to be shown. */
const unchecked = new WeakSet<CellSource>();

export function useCompiler(port: MessagePort): void {
  compiler = wrap<Compiler>(port);
  for (const check of deferred) check();
  deferred = [];
}

/** Returns a cell's errors, if any. Before the compiler has loaded, they are printed under the cell later instead. */
export async function typeCheck(source: CellSource): Promise<Verdict | undefined> {
  const output = currentOutput();
  if (compiler) return requestCheck('check', source, output);
  unchecked.add(source);
  deferred.push(async () => {
    const found = await requestCheck('check_late', source, output);
    // Advice says more than the error that the cell has already shown.
    const diagnostics = found?.diagnostics.filter(({ isAdvice }) => isAdvice || unchecked.has(source)) ?? [];
    if (!found || diagnostics.length === 0) return;
    const { traceback } = compileError(found.ename, diagnostics, source);
    output?.write('stderr', `${traceback.join('\n')}\n`);
  });
  return undefined;
}

/** Explains an unknown name in a cell that ran before the compiler had loaded, in place of the compiler's error. */
export function explainUncheckedName(source: CellSource, thrown: unknown): CellError | undefined {
  if (!unchecked.has(source) || !(thrown instanceof ReferenceError)) return undefined;
  // Safari words it differently.
  const [, name, other] = /^(\S+) is not defined|^Can't find variable: (\S+)/.exec(thrown.message) ?? [];
  if (!name && !other) return undefined;
  unchecked.delete(source);
  return plainError(
    'ReferenceError',
    `Cannot find name '${name ?? other}'. ${RUN_ABOVE}. ${HOW_TO_RUN_ABOVE}`,
  );
}

async function requestCheck(
  type: string,
  { code }: CellSource,
  output: ReturnType<typeof currentOutput>,
): Promise<Verdict | undefined> {
  const verdict = (await compiler?.ask(type, { code })) as Verdict | undefined;
  if (verdict?.warnings) output?.write('stderr', verdict.warnings);
  return verdict && verdict.diagnostics.length > 0 ? verdict : undefined;
}

/** Passes a cell's outline to `use`. Before the compiler has loaded, that happens later, and nothing is returned. */
export function requestOutline(code: string, use: (outline: CellOutline) => void): Promise<void> | undefined {
  const request = async (): Promise<void> => {
    const outline = await compiler?.ask('outline', { code });
    if (outline) use(outline as unknown as CellOutline);
  };
  if (compiler) return request();
  deferred.push(request);
  return undefined;
}

/** Returns the help for a name, importing it from the library if necessary. */
export async function inspectName(name: string): Promise<Record<string, unknown> | undefined> {
  const inspect = async (code: string): Promise<Record<string, unknown> | undefined> => {
    const reply = await compiler?.ask('inspect_request', { code, cursor_pos: code.length });
    return reply?.found ? (reply.data as Record<string, unknown>) : undefined;
  };
  const declared = await inspect(name);
  if (declared) return declared;
  const imported = await inspect(`import { ${name} } from 'quorumlab'; ${name}`);
  // This is all that the compiler says about a name that the library does not export.
  return imported?.['text/plain'] === `import ${name}` ? undefined : imported;
}

/** Returns the lines that list the library's main calls, or none before the compiler has loaded. */
export async function requestMainCalls(): Promise<readonly string[]> {
  const reply = await compiler?.ask('main_calls', {});
  return (reply?.lines as readonly string[] | undefined) ?? [];
}
