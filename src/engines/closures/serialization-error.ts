/** A value cannot be copied exactly. The message names the variable and the reason: `'config.quorum' is a getter`. */
export class SerializationError extends Error {}

/** Where the serializer found a value. */
export interface Location {
  /** A variable and the properties that lead from it to the value. */
  readonly path: string;
  /** The path of the function that captured the variable. */
  readonly owner?: string;
}

export const formatLocation = ({ path, owner }: Location): string =>
  owner === undefined ? `'${path}'` : `'${path}' (used by ${owner})`;

export const extendPath = (at: Location, suffix: string): Location => ({ ...at, path: at.path + suffix });

export function refuse(at: Location, reason: string): never {
  throw new SerializationError(`${formatLocation(at)} ${reason}`);
}
