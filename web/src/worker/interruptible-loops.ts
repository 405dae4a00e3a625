/**
 * A busy worker cannot be stopped from outside without losing its variables. So every loop, in cells and in the
 * library, is instrumented to poll for an interrupt.
 */
import type { Node } from 'acorn';
import type MagicString from 'magic-string';

/** The declaration that instrumented code must start with. */
export const COUNTER = 'let __iterations=0;';
/**
 * An inline counter, because a call in every iteration would cost three times as much. If the poll throws, the counter
 * is not reset, so an enclosing loop polls at once and ends even if it catches the error.
 */
const POLL = 'if(++__iterations>1023)__iterations=__poll();';
/** A loop that awaits is slow, so it polls in every iteration. */
const POLL_ALWAYS = '__poll();';

/** Inserts a poll into each loop of `tree`, which was parsed from `text`. */
export function instrumentLoops(tree: Node, text: MagicString): void {
  for (const node of walkTree(tree)) {
    if (!/^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type)) continue;
    const { body } = node as Node & { readonly body: Node };
    const poll = hasAwait(node) ? POLL_ALWAYS : POLL;
    if (body.type === 'BlockStatement') text.appendRight(body.start + 1, poll);
    else text.appendRight(body.start, `{${poll}`).appendLeft(body.end, '}');
  }
}

function hasAwait(loop: Node): boolean {
  for (const { type } of walkTree(loop, isFunction)) if (type === 'AwaitExpression') return true;
  return false;
}

const isFunction = ({ type }: Node): boolean => /Function/.test(type);

/** Yields `node` and its descendants, except for subtrees that match `skip`. */
export function* walkTree(node: Node, skip: (node: Node) => boolean = () => false): Generator<Node> {
  yield node;
  for (const value of Object.values(node)) {
    for (const inner of Array.isArray(value) ? value : [value]) {
      if (typeof inner?.type === 'string' && !skip(inner)) yield* walkTree(inner, skip);
    }
  }
}
