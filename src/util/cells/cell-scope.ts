/** A kernel compiles the variable `a` of an earlier cell to `__cells__.a`, and plain tslab to `exports.a`. */
const SCOPE_PREFIX = /^(?:__cells__|exports)\./;

/** Returns a path from compiled code, such as `__cells__.config.limit`, as the user wrote it. */
export const removeScopePrefix = (path: string): string => path.replace(SCOPE_PREFIX, '');
