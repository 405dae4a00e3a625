/**
 * The name through which a compiled cell reaches the variables of earlier cells. Unlike tslab's `exports`, it occurs in
 * no user's code, so it is never shadowed and can be removed from any text. The library's `cell-scope.ts` knows it too.
 */
export const SCOPE_NAME = '__cells__';

/** V8 prints the callee `(0, __cells__.f)` with a space before the comma. */
const COMPILED_NAME = new RegExp(String.raw`\(0 ?, ${SCOPE_NAME}\.([^\s().]+)\)|${SCOPE_NAME}\.`, 'g');

/**
 * Restores the user's spelling of variables in a text, which may be JSON. The engine's errors quote compiled code, and
 * reach the user in many ways: thrown, printed, or inside a check's feedback.
 */
export function hideScopeName(text: string): string {
  return text.includes(SCOPE_NAME) ? text.replace(COMPILED_NAME, '$1') : text;
}
