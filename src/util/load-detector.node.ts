import type { Detector } from './decode-text.js';

/** Loads the detector of encodings on demand, so that a program that reads no table does not wait for it. */
export function loadDetector(): Detector {
  const load = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  return load('jschardet').chardet;
}
