import { BROUGHT, type Cell, type Output } from '../notebooks/load-notebooks.js';

/** Not compared: static images, which the site does not make, and widgets, which files do not store. */
const LEFT_OUT = ['image/svg+xml', 'application/vnd.jupyter.widget-view+json'];

/** Also not compared: images in HTML, and the source of library functions, which the bundler minifies. */
const PARTS = /src="data:image\/svg\+xml;base64,[^"]*"|"holds":"(?:[^"\\]|\\.)*"/g;

/**
 * Lists the cells whose outputs differ from the committed ones. The last digit of a coordinate may differ between
 * JavaScript engines.
 */
export function differences(cells: readonly Cell[], found: ReadonlyMap<string, readonly Output[]>): string[] {
  return cells.flatMap(({ id, cell_type, outputs }) => {
    if (cell_type !== 'code') return [];
    const difference = differing(plain(outputs), plain(found.get(id) ?? []), '');
    return difference === undefined ? [] : [`${id}${difference}`];
  });
}

function plain(outputs: readonly Output[]): unknown {
  return outputs.map((output) => {
    const { execution_count: _, metadata: __, data, ...rest } = output as Output & Record<string, unknown>;
    const shown = Object.entries(data ?? {})
      .filter(([type]) => !LEFT_OUT.includes(type))
      .map(([type, value]) => [type, Array.isArray(value) ? value.join('') : value]);
    const text = (rest as { text?: string | string[] }).text;
    return {
      ...rest,
      ...(text === undefined ? {} : { text: [text].flat().join('') }),
      data: Object.fromEntries(shown),
    };
  });
}

/** The first place where two JSON values differ. */
function differing(wanted: unknown, found: unknown, path: string): string | undefined {
  if (Object.is(wanted, found)) return undefined;
  if (typeof wanted === 'number' && typeof found === 'number') {
    if (Math.abs(wanted - found) <= 1e-12 * Math.max(1, Math.abs(wanted))) return undefined;
  }
  if (typeof wanted === 'string' && typeof found === 'string') {
    const [one, other] = [wanted, found].map((text) =>
      text.replaceAll(BROUGHT, '').replaceAll(PARTS, ''),
    ) as [string, string];
    if (one === other) return undefined;
    let at = 0;
    while (one[at] === other[at]) at += 1;
    return `${path}, at ${at}: ${short(one.slice(at))} is now ${short(other.slice(at))}`;
  }
  if (typeof wanted !== 'object' || typeof found !== 'object' || !wanted || !found) {
    return `${path}: ${short(wanted)} is now ${short(found)}`;
  }
  for (const key of new Set([...Object.keys(wanted), ...Object.keys(found)])) {
    const inner = (value: object): unknown => (value as Record<string, unknown>)[key];
    const difference = differing(inner(wanted), inner(found), `${path}.${key}`);
    if (difference !== undefined) return difference;
  }
  return undefined;
}

const short = (value: unknown): string => `${JSON.stringify(value)}`.slice(0, 200);
