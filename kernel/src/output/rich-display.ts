/** Infers rich displays for images, DOM elements, Vega charts and tables. */
import { inspect } from 'node:util';
import type { MimeBundle } from '../contract.js';

/** The magic bytes of each image format. */
const IMAGE_FORMATS: readonly (readonly [type: string, magic: RegExp])[] = [
  ['image/png', /^\x89PNG\r\n/],
  ['image/jpeg', /^\xFF\xD8\xFF/],
  ['image/gif', /^GIF8/],
  ['image/webp', /^RIFF.{4}WEBP/s],
];

/** The maximum number of table rows, and the maximum length of the table's HTML. */
const MAX_ROWS = 100;
const MAX_HTML = 100_000;

/** Returns the rich representation of `value`, if it has one. */
export function inferRichBundle(value: unknown): MimeBundle | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  try {
    if (value instanceof Uint8Array) return detectImage(value);
    if (Array.isArray(value)) return renderTable(value);
    const { outerHTML, toDataURL, toSpec, $schema } = value as Record<string, unknown>;
    // A DOM element, such as one from jsdom or Observable Plot.
    if (typeof outerHTML === 'string')
      return { [outerHTML.startsWith('<svg') ? 'image/svg+xml' : 'text/html']: outerHTML };
    if (typeof toDataURL === 'function') {
      return { 'image/png': String(toDataURL.call(value, 'image/png')).replace(/^.*,/, '') };
    }
    if (typeof toSpec === 'function') return { 'application/vnd.vegalite.v5+json': toSpec.call(value) };
    const [, name = '', version] = /\/schema\/(vega|vega-lite)\/v(\d+)/.exec(String($schema)) ?? [];
    return version ? { [`application/vnd.${name.replace('-', '')}.v${version}+json`]: value } : undefined;
  } catch {
    // Getters and proxies can throw. The plain text is still shown.
    return undefined;
  }
}

/** Returns a bundle for `bytes` if they are in a supported image format. */
export function detectImage(bytes: Uint8Array): MimeBundle | undefined {
  const start = Buffer.from(bytes.subarray(0, 12)).toString('latin1');
  const type = IMAGE_FORMATS.find(([, magic]) => magic.test(start))?.[0];
  return type === undefined ? undefined : { [type]: bytes };
}

function renderTable(rows: readonly unknown[]): MimeBundle | undefined {
  const shown = rows.slice(0, MAX_ROWS);
  const columns = new Set<string>();
  for (const row of shown) {
    if (!isPlain(row)) return undefined;
    for (const name of Object.keys(row)) columns.add(name);
  }
  if (columns.size === 0) return undefined;
  const line = (tag: string, cells: readonly unknown[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join('')}</tr>`;
  const body = (shown as Record<string, unknown>[]).map((row) =>
    line(
      'td',
      [...columns].map((name) => row[name]),
    ),
  );
  const more = rows.length - shown.length;
  const rest = more > 0 ? `<p>and ${more.toLocaleString('en')} more</p>` : '';
  // Without these classes, MathJax would typeset the text between two dollar signs.
  const html = `<table class="tex2jax_ignore mathjax_ignore"><thead>${line('th', [...columns])}</thead><tbody>${body.join('')}</tbody></table>${rest}`;
  return html.length > MAX_HTML ? undefined : { 'text/html': html };
}

function isPlain(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function escapeHtml(value: unknown): string {
  const text = value === undefined ? '' : typeof value === 'string' ? value : inspect(value, { depth: 1 });
  return text.replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);
}
