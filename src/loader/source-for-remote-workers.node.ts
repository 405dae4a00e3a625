import { serializeClosure } from '../engines/closures/closure-serializer.node.js';
import { stripTypes } from '../syntax/strip-types.node.js';
import { importFile } from './import-file.node.js';
import { isFileSource, type Source } from './load-protocol.node.js';
import { findDependencies } from './module-dependencies.node.js';

/** Source text that would read the worker's environment instead of the caller's. */
const READS_ENVIRONMENT =
  /\bprocess\.(env|argv)\b|\}\s*=\s*process\b|\bglobalThis\b|\bfrom\s*['"](node:)?process['"]/;

/**
 * Returns a source that means the same on another machine. A self-contained file is sent as text. Of any other file, the export is
 * serialized with the values that it has here.
 *
 * @throws SerializationError if the export cannot be copied exactly
 */
export async function portable(source: Source): Promise<Source> {
  if (!isFileSource(source)) return source;
  const { files, packages } = findDependencies(source);
  const isAlone = files.size === 1 && [...packages].every((name) => /^quorumlab(\/|$)/.test(name));
  if (!isAlone || READS_ENVIRONMENT.test(files.get(source) as string)) {
    const { default: protocol, parameters } = await importFile(source);
    const { program } = serializeClosure(await protocol, parameters === undefined ? {} : { parameters });
    return { program };
  }
  const text = stripTypes(files.get(source) as string, source);
  // Errors name the lines of the file, wherever it runs.
  return { program: `${text}\n//# sourceURL=${source}` };
}
