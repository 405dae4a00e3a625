/** The global `jupyter`, with which cells display rich output. It mirrors `Deno.jupyter`. */
import { readFileSync } from 'node:fs';
import { displaySymbol, type KernelBridge, type MimeBundle } from '../contract.js';
import { toMimeBundle } from './mime-bundle.js';
import { detectImage } from './rich-display.js';

export function installJupyter(show: KernelBridge['display']): void {
  const jupyter = {
    $display: displaySymbol,
    display: (value: unknown): void => show(toMimeBundle(value)),
    html: createTag('text/html'),
    md: createTag('text/markdown'),
    svg: createTag('image/svg+xml'),
    latex: (parts: TemplateStringsArray, ...values: unknown[]) =>
      // Keep LaTeX's backslashes.
      toDisplayable({ 'text/latex': String.raw(parts, ...values) }),
    image: (from: string | URL | Uint8Array) => {
      const bundle = detectImage(from instanceof Uint8Array ? from : readFileSync(from));
      if (!bundle)
        throw new TypeError(
          'jupyter.image needs a PNG, JPEG, GIF or WebP image, but got another format. For SVG, use jupyter.svg.',
        );
      return toDisplayable(bundle);
    },
  };
  Object.defineProperty(globalThis, 'jupyter', { value: jupyter, configurable: true, writable: true });
}

/** Creates a template tag for a MIME type. */
function createTag(type: string) {
  return (parts: TemplateStringsArray, ...values: unknown[]) =>
    toDisplayable({ [type]: String.raw({ raw: parts }, ...values) });
}

/** Wraps `bundle` in a value that displays as it. */
function toDisplayable(bundle: MimeBundle): { [displaySymbol]: () => MimeBundle } {
  const [text] = Object.values(bundle);
  const plain = typeof text === 'string' ? { 'text/plain': text } : {};
  return { [displaySymbol]: () => ({ ...bundle, ...plain }) };
}
