import { createRequire } from 'node:module';
import type * as Typst from '@myriaddreamin/typst-ts-node-compiler';
import { createAddonError } from './addon-error.js';

/** @throws Error with advice if typst's native addon does not load, as on Windows without VCRUNTIME140.dll */
export function loadTypst(): typeof Typst {
  try {
    return createRequire(import.meta.url)('@myriaddreamin/typst-ts-node-compiler');
  } catch (error) {
    throw createAddonError('PDF renderer (typst)', error);
  }
}
