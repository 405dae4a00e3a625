import { INLINE_WASM } from './modules/inline-wasm.js';

const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (bytes: Uint8Array) => object } })
  .WebAssembly;

/** States of up to so many bytes have a module for their size. */
const LARGEST = 32;

const compiled = new Map<string, object>();

/**
 * The loop as a WebAssembly module, for states of so many bytes. Node has files with faster ones; a page, and a bundle that has left
 * the files behind, use the small one.
 *
 * @param isShared whether threads share its memory
 */
export function loadModule(size: number, isShared: boolean): object {
  const name = `${isShared ? 'shared' : 'alone'}-${size <= LARGEST ? size : 'any'}`;
  let module = compiled.get(name);
  if (module === undefined) {
    module = new Module(fileOf(name) ?? bytesOf(INLINE_WASM));
    compiled.set(name, module);
  }
  return module;
}

function fileOf(name: string): Uint8Array | undefined {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  // Not `new URL(…, import.meta.url)`, by which bundlers would put all the files into a page.
  const here: string | undefined = fs && import.meta.url;
  // A page may have a stand-in for `fs`.
  if (!here?.startsWith('file:')) return undefined;
  const file = new URL(`./modules/${name}.wasm`, here);
  return fs.existsSync(file) ? fs.readFileSync(file) : undefined;
}

const bytesOf = (digits: string): Uint8Array =>
  Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
