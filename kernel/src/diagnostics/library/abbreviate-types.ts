/** Abbreviates the types that a compiler message quotes, which can fill a screen. */

const MAX_TYPE_LENGTH = 70;
const MAX_DEPTH = 2;
/** A type may contain quotes of its own, so the words after it mark its end. */
const QUOTED_TYPE =
  /(?<=(?:[Tt]ype|signature) ').+?(?='(?:[.:]?$|[.:] | (?:is|has|but|provides|can|could) ))/g;
const TOKEN = /"(?:\\.|[^"\\])*"|=>|./g;
const CLOSERS: Readonly<Record<string, string>> = { '<': '>', '{': '}', '(': ')' };

export function abbreviateTypes(message: string): string {
  return message.replace(QUOTED_TYPE, (type) => {
    let short = type;
    for (let depth = MAX_DEPTH; depth >= 0 && short.length > MAX_TYPE_LENGTH; depth--) {
      short = elideBelow(type, depth);
    }
    return short;
  });
}

/** Replaces the contents of brackets that are nested deeper than `depth`. */
function elideBelow(type: string, depth: number): string {
  const open: string[] = [];
  let short = '';
  for (const [token] of type.matchAll(TOKEN)) {
    if (token === open.at(-1)) open.pop();
    if (open.length <= depth) short += token;
    const closer = CLOSERS[token];
    if (closer && open.push(closer) === depth + 1) short += '…';
  }
  // The compiler cuts a very long type short without closing its brackets.
  return (
    short +
    open
      .slice(0, depth + 1)
      .reverse()
      .join('')
  );
}
