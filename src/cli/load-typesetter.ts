import { ArgumentError } from '../util/arguments/errors.js';
import { loadOptional } from '../util/package/optional-dependency.node.js';
import { AddressSpaceError, hasAddressSpace, MB } from '../util/resources/address-space.js';

/** The address space that the typesetter and its libraries take. */
const TYPESETTER_BYTES = 640 * MB;

/** Loads the entry of `quorumlab-export` that is needed to write the file `out`. */
export async function loadTypesetter<Entry>(
  entry: string,
  out: string,
  kind: 'report' | 'exam',
): Promise<Entry> {
  if (!hasAddressSpace(TYPESETTER_BYTES))
    throw new AddressSpaceError(kind === 'exam' ? 'Writing an exam' : 'Writing a report');
  const typesetter = await loadOptional<Entry>(entry);
  if (typesetter) return typesetter;
  throw new ArgumentError(
    `'${out}' was not written: ${kind}s need the package quorumlab-export. Install it with npm install /path/to/clone/export.`,
  );
}
