/** `jupyter`, with which a cell shows what it writes itself. Its names are those of Deno's kernel, in `Deno.jupyter`. */
import { readFileSync } from 'node:fs';
import { displaySymbol, type KernelBridge, type MimeBundle } from '../contract.js';
import { toMimeBundle } from './mime-bundle.js';
import { detectImage } from './rich-display.js';

/** Puts `jupyter` up; `show` puts something into the output of the cell. */
export function installJupyter(show: KernelBridge['display']): void {
  const jupyter = {
    $display: displaySymbol,
    display: (value: unknown): void => show(toMimeBundle(value)),
    html: tag('text/html'),
    md: tag('text/markdown'),
    svg: tag('image/svg+xml'),
    latex: (parts: TemplateStringsArray, ...values: unknown[]) =>
      // LaTeX's own backslashes stay.
      shown({ 'text/latex': String.raw(parts, ...values) }),
    image: (from: string | URL | Uint8Array) => {
      const bundle = detectImage(from instanceof Uint8Array ? from : readFileSync(from));
      if (!bundle) throw new TypeError('jupyter.image shows a PNG, JPEG, GIF or WebP, which this is not.');
      return shown(bundle);
    },
  };
  Object.defineProperty(globalThis, 'jupyter', { value: jupyter, configurable: true, writable: true });
}

/** A tag for templates with text of a MIME type. */
function tag(type: string) {
  return (parts: TemplateStringsArray, ...values: unknown[]) =>
    shown({ [type]: String.raw({ raw: parts }, ...values) });
}

/** A value that shows itself as `bundle`. */
function shown(bundle: MimeBundle): { [displaySymbol]: () => MimeBundle } {
  const [text] = Object.values(bundle);
  const plain = typeof text === 'string' ? { 'text/plain': text } : {};
  return { [displaySymbol]: () => ({ ...bundle, ...plain }) };
}
