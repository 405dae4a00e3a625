/** Values that are seen better than read: pictures, elements of a page, Vega's charts, tables. */
import { inspect } from 'node:util';
import type { MimeBundle } from '../contract.js';

/** How files of pictures begin. */
const PICTURES: readonly (readonly [type: string, begins: RegExp])[] = [
  ['image/png', /^\x89PNG\r\n/],
  ['image/jpeg', /^\xFF\xD8\xFF/],
  ['image/gif', /^GIF8/],
  ['image/webp', /^RIFF.{4}WEBP/s],
];

/** How many rows of a table are shown, if they are no longer than this, in characters. */
const ROWS = 100;
const LONGEST = 100_000;

/** What such a value is shown as, beside its text; undefined for all others. */
export function inferRichBundle(value: unknown): MimeBundle | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  try {
    if (value instanceof Uint8Array) return detectImage(value);
    if (Array.isArray(value)) return table(value);
    const { outerHTML, toDataURL, toSpec, $schema } = value as Record<string, unknown>;
    // Of a page, as jsdom and Observable Plot make them.
    if (typeof outerHTML === 'string')
      return { [outerHTML.startsWith('<svg') ? 'image/svg+xml' : 'text/html']: outerHTML };
    if (typeof toDataURL === 'function') {
      return { 'image/png': String(toDataURL.call(value, 'image/png')).replace(/^.*,/, '') };
    }
    if (typeof toSpec === 'function') return { 'application/vnd.vegalite.v5+json': toSpec.call(value) };
    const [, name = '', version] = /\/schema\/(vega|vega-lite)\/v(\d+)/.exec(String($schema)) ?? [];
    return version ? { [`application/vnd.${name.replace('-', '')}.v${version}+json`]: value } : undefined;
  } catch {
    // Getters and proxies can throw at whoever looks; the text looks at neither.
    return undefined;
  }
}

/** The bytes of a file as a picture, if they are one. */
export function detectImage(bytes: Uint8Array): MimeBundle | undefined {
  const start = Buffer.from(bytes.subarray(0, 12)).toString('latin1');
  const type = PICTURES.find(([, begins]) => begins.test(start))?.[0];
  return type === undefined ? undefined : { [type]: bytes };
}

function table(rows: readonly unknown[]): MimeBundle | undefined {
  const shown = rows.slice(0, ROWS);
  const columns = new Set<string>();
  for (const row of shown) {
    if (!isPlain(row)) return undefined;
    for (const name of Object.keys(row)) columns.add(name);
  }
  if (columns.size === 0) return undefined;
  const line = (tag: string, cells: readonly unknown[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escaped(cell)}</${tag}>`).join('')}</tr>`;
  const body = (shown as Record<string, unknown>[]).map((row) =>
    line(
      'td',
      [...columns].map((name) => row[name]),
    ),
  );
  const more = rows.length - shown.length;
  const rest = more > 0 ? `<p>and ${more.toLocaleString('en')} more</p>` : '';
  const html = `<table><thead>${line('th', [...columns])}</thead><tbody>${body.join('')}</tbody></table>${rest}`;
  return html.length > LONGEST ? undefined : { 'text/html': html };
}

function isPlain(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function escaped(value: unknown): string {
  const text = value === undefined ? '' : typeof value === 'string' ? value : inspect(value, { depth: 1 });
  return text.replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
