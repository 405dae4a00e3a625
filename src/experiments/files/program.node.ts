import { serializeClosure } from '../../engines/threads/closure-serializer.node.js';
import { importFile } from './import.node.js';
import { needsOf } from './needs.node.js';
import { isFileSource, type Source } from './source.node.js';
import { withoutTypes } from './syntax.node.js';

/**
 * A source that means the same on another machine: of a file, its text; or, where it imports others, that of what it exports.
 *
 * @throws SerializationError if the file has imports and its export cannot be copied exactly
 */
export async function portable(source: Source): Promise<Source> {
  if (!isFileSource(source)) return source;
  const { files, packages } = needsOf(source);
  const isAlone = files.size === 1 && [...packages].every((name) => /^quorumlab(\/|$)/.test(name));
  if (!isAlone) {
    const { default: protocol, parameters } = await importFile(source);
    const { program } = serializeClosure(await protocol, parameters === undefined ? {} : { parameters });
    return { program };
  }
  const text = withoutTypes(files.get(source) as string, source);
  // Errors name the lines of the file, wherever it runs.
  return { program: `${text}\n//# sourceURL=${source}` };
}
