/** Suggests alternatives to mutating a readonly array. */
import { findTokenAt, type Ts } from '../compiler/typescript-api.js';
import type { Advice } from './missing-import-hints.js';

/** The copying equivalent of each mutating method. */
const ALTERNATIVES: Readonly<Record<string, (list: string) => string>> = {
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

/** "Argument of type … is not assignable to parameter of type …" */
const ARGUMENT = 2345;
const READONLY_ARGUMENT = /^The type 'readonly .*' is 'readonly' and cannot be assigned to the mutable type/;

/** Returns undefined if `diagnostic` is not about a readonly array. */
export function adviseOnReadonly(
  ts: typeof Ts,
  diagnostic: Ts.Diagnostic,
  message: string,
  reasons: readonly string[],
): Advice | undefined {
  const { file, start = 0, length = 0, code } = diagnostic;
  if (file && code === ARGUMENT && reasons.some((reason) => READONLY_ARGUMENT.test(reason))) {
    const copy = `[...${file.text.slice(start, start + length)}]`;
    return {
      message: `This array is readonly, but the function could modify it. Pass a copy: ${copy}`,
      details: [],
    };
  }
  const method = /^Property '(\w+)' does not exist on type 'readonly /.exec(message)?.[1] ?? '';
  const instead = Object.hasOwn(ALTERNATIVES, method) ? ALTERNATIVES[method] : undefined;
  const isElement = /^Index signature in type 'readonly .* only permits reading/.test(message);
  if (!file || (!instead && !isElement)) return undefined;
  // The diagnostic covers only the name in `list.sort`, but all of `list[0]`.
  let node = findTokenAt(ts, file, start);
  while (node.end < start + length || !('expression' in node)) node = node.parent;
  const { expression, argumentExpression } = node as Ts.ElementAccessExpression;
  const list = expression.getText(file);
  const better = instead?.(list) ?? `${list}.with(${argumentExpression.getText(file)}, …)`;
  return {
    message: `This array is readonly and cannot be modified. Create a new one instead: ${better}`,
    details: [],
  };
}
