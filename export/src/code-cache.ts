/**
 * Keeps the bytecode of a large script between threads and processes. Node's compile cache does that only for modules, and
 * only for their top level, whereas this also keeps the functions that have run.
 */
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { prepareCacheFolder } from './compile-cache.js';

const DIGEST_BYTES = 32;

/** V8 checks its own version and flags, but neither the source's text nor the integrity of the bytecode. */
const digest = (source: string, code: Buffer): Buffer =>
  createHash('sha256').update(source).update(code).digest();

export interface CachedScript {
  readonly script: Script;
  /** Stores the code that has been compiled so far, unless the cache has a valid entry. */
  saveCode(): void;
}

/**
 * Compiles a script, with the code stored in `folder` if that was made from the same source. The digest detects only damage,
 * so the folder must be private.
 */
export function compileWithCache(
  source: string,
  filename: string,
  folder: string | undefined = prepareCacheFolder(),
): CachedScript {
  // The kernel and the command line have different V8 flags, and would otherwise replace each other's entry.
  const path = folder && join(folder, `quorumlab-${basename(filename)}-${cachedDataVersionTag()}.cache`);
  const cachedData = path ? readCode(path, source) : undefined;
  const script = new Script(source, { filename, ...(cachedData && { cachedData }) });
  let isSaved = script.cachedDataRejected === false;
  const saveCode = (): void => {
    if (isSaved || !path) return;
    isSaved = true;
    const code = script.createCachedData();
    try {
      const temporary = `${path}.${randomUUID()}`;
      writeFileSync(temporary, Buffer.concat([digest(source, code), code]), { flag: 'wx' });
      renameSync(temporary, path);
    } catch {
      // The folder may be read-only, which only costs time.
    }
  };
  return { script, saveCode };
}

function readCode(path: string, source: string): Buffer | undefined {
  try {
    const stored = readFileSync(path);
    const code = stored.subarray(DIGEST_BYTES);
    return digest(source, code).equals(stored.subarray(0, DIGEST_BYTES)) ? code : undefined;
  } catch {
    return undefined;
  }
}
