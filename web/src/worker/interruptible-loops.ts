/**
 * Nothing can end a busy worker and keep its variables, but its own code. So every loop, of cells and of the library,
 * looks now and then whether it is to stop.
 */
import type { Node } from 'acorn';
import type MagicString from 'magic-string';

/** What a file or a cell with such loops begins with. */
export const COUNTER = 'let __round=0;';
/**
 * The count is at hand where the loop is: a call each time round would cost three times as much. Where the look throws, the
 * count stays, and the next loop looks at once: so a loop around a `try` ends too.
 */
const LOOK = 'if(++__round>1023)__round=__look();';
/** Who waits in each round has time, and may do so for ever. */
const LOOK_EACH_TIME = '__look();';

/** Puts a look into each loop of `tree`, which was made of `text`. */
export function instrumentLoops(tree: Node, text: MagicString): void {
  for (const node of walkTree(tree)) {
    if (!/^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type)) continue;
    const { body } = node as Node & { readonly body: Node };
    const look = waits(node) ? LOOK_EACH_TIME : LOOK;
    if (body.type === 'BlockStatement') text.appendRight(body.start + 1, look);
    else text.appendRight(body.start, `{${look}`).appendLeft(body.end, '}');
  }
}

function waits(loop: Node): boolean {
  for (const { type } of walkTree(loop, isFunction)) if (type === 'AwaitExpression') return true;
  return false;
}

export const isFunction = ({ type }: Node): boolean => /Function/.test(type);

/** `node` and all within it, but for what is inside those that are `closed`. */
export function* walkTree(node: Node, closed: (node: Node) => boolean = () => false): Generator<Node> {
  yield node;
  for (const value of Object.values(node)) {
    for (const inner of Array.isArray(value) ? value : [value]) {
      if (typeof inner?.type === 'string' && !closed(inner)) yield* walkTree(inner, closed);
    }
  }
}
