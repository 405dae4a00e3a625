/*
 * Picks and compiles a WebAssembly module for `wasm-instance.ts`. The modules in `modules/` are all built from
 * `../wasm/` by `scripts/wasm/build.mjs`.
 */
import { INLINE_WASM } from './modules/inline-wasm.js';

const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (bytes: Uint8Array) => object } })
  .WebAssembly;

/** States of up to this many bytes have a specialized module. */
const MAX_FIXED_SIZE = 32;

const compiled = new Map<string, object>();

/**
 * Returns the compiled search loop for states of `size` bytes. Node reads fast modules from files. Pages, and bundles
 * without those files, use the small inline one.
 *
 * @param isShared whether threads share its memory
 */
export function loadModule(size: number, isShared: boolean): object {
  const name = `${isShared ? 'shared' : 'unshared'}-${size <= MAX_FIXED_SIZE ? size : 'any'}`;
  let module = compiled.get(name);
  if (module === undefined) {
    module = new Module(readModuleFile(name) ?? parseHex(INLINE_WASM));
    compiled.set(name, module);
  }
  return module;
}

function readModuleFile(name: string): Uint8Array | undefined {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  // Not `new URL(…, import.meta.url)`, which would make bundlers include all the files in a page.
  const here: string | undefined = fs && import.meta.url;
  // A page may have a stand-in for `fs`.
  if (!here?.startsWith('file:')) return undefined;
  const file = new URL(`./modules/${name}.wasm`, here);
  return fs.existsSync(file) ? fs.readFileSync(file) : undefined;
}

const parseHex = (digits: string): Uint8Array =>
  Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
