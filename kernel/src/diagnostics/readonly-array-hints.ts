/** What to write instead of changing a list that is only to be read. */
import type * as Ts from '@tslab/typescript-for-tslab';
import type { Advice } from './missing-import-hints.js';

/** For each method that would change `list`. */
const INSTEAD: Readonly<Record<string, (list: string) => string>> = {
  sort: (list) => `[...${list}].sort(…)`,
  reverse: (list) => `[...${list}].reverse()`,
  fill: (list) => `[...${list}].fill(…)`,
  copyWithin: (list) => `[...${list}].copyWithin(…)`,
  push: (list) => `[...${list}, …]`,
  unshift: (list) => `[…, ...${list}]`,
  pop: (list) => `${list}.slice(0, -1)`,
  shift: (list) => `${list}.slice(1)`,
  splice: (list) => `${list}.toSpliced(…)`,
};

/** An argument, and why it will not do. */
const ARGUMENT = 2345;
const PASSED = /^The type 'readonly .*' is 'readonly' and cannot be assigned to the mutable type/;

/** Undefined where `diagnostic`, which says `message` and gives `reasons`, is about something else. */
export function adviseOnReadonly(
  ts: typeof Ts,
  diagnostic: Ts.Diagnostic,
  message: string,
  reasons: readonly string[],
): Advice | undefined {
  const { file, start = 0, length = 0, code } = diagnostic;
  if (file && code === ARGUMENT && reasons.some((reason) => PASSED.test(reason))) {
    const copy = `[...${file.text.slice(start, start + length)}]`;
    return {
      message: `This list is readonly, and could be changed there. Pass a copy: ${copy}`,
      details: [],
    };
  }
  const method = /^Property '(\w+)' does not exist on type 'readonly /.exec(message)?.[1] ?? '';
  const instead = Object.hasOwn(INSTEAD, method) ? INSTEAD[method] : undefined;
  const isElement = /^Index signature in type 'readonly .* only permits reading/.test(message);
  if (!file || (!instead && !isElement)) return undefined;
  const { getTokenAtPosition } = ts as unknown as {
    getTokenAtPosition(file: Ts.SourceFile, position: number): Ts.Node;
  };
  // Of `list.sort` the name is wrong, and of `list[0]` all.
  let node = getTokenAtPosition(file, start);
  while (node.end < start + length || !('expression' in node)) node = node.parent;
  const { expression, argumentExpression } = node as Ts.ElementAccessExpression;
  const list = expression.getText(file);
  const better = instead?.(list) ?? `${list}.with(${argumentExpression.getText(file)}, …)`;
  return { message: `This list cannot be changed, it is readonly. Make another: ${better}`, details: [] };
}
