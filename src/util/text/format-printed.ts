/* Formats the arguments of a console call. Node's formatter is not available in a page, and a run must be the same everywhere. */

const MAX_DEPTH = 6;

/** Formats arguments much as `console.log` does. Nested values are abbreviated after about `limit` characters. */
export function formatPrinted(args: readonly unknown[], limit: number): string {
  let room = limit;
  const format = (value: unknown, parents: readonly unknown[]): string => {
    if (typeof value !== 'object' || value === null || value instanceof Error || value instanceof Date) {
      const text = formatLeaf(value);
      room -= text.length + 2;
      return text;
    }
    if (parents.includes(value)) return '[Circular]';
    if (parents.length === MAX_DEPTH) return '…';
    const inner = [...parents, value];
    const list = <Item>(items: Iterable<Item>, formatItem: (item: Item) => string): string => {
      const parts: string[] = [];
      for (const item of items) {
        if (room-- <= 0) return [...parts, '…'].join(', ');
        parts.push(formatItem(item));
      }
      return parts.join(', ');
    };
    if (Array.isArray(value)) return `[${list(value, (item) => format(item, inner))}]`;
    if (value instanceof Set) return `Set {${list(value, (item) => format(item, inner))}}`;
    if (value instanceof Map)
      return `Map {${list(value, ([key, item]) => `${format(key, inner)} => ${format(item, inner)}`)}}`;
    const fields = list(Object.entries(value), ([key, item]) => `${key}: ${format(item, inner)}`);
    return fields === '' ? '{}' : `{ ${fields} }`;
  };
  const formatArgument = (value: unknown): string => (typeof value === 'string' ? value : format(value, []));

  const [first, ...rest] = args;
  if (args.length === 0) return '';
  const substitute = (placeholder: string): string => {
    if (placeholder === '%%') return '%';
    return rest.length === 0 ? placeholder : formatArgument(rest.shift());
  };
  const isTemplate = typeof first === 'string' && rest.length > 0;
  const head = isTemplate ? first.replace(/%[sdifoOj%]/g, substitute) : formatArgument(first);
  return [head, ...rest.map(formatArgument)].join(' ');
}

function formatLeaf(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  return typeof value === 'function' ? '[Function]' : String(value);
}

/** Makes control characters visible, so that a user's text cannot move the cursor, change colours or reverse a line. */
export const escapeControls = (text: string): string =>
  text.replace(
    /[^\P{Cc}\t]|[\u2028-\u202e\u2066-\u2069]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
