/** The names that a cell has in the kernel, besides JavaScript's and Node's globals. */

/** The sandbox reports the use of any of these that it lacks. */
export const KERNEL_GLOBALS: readonly string[] = ['jupyter', 'prompt', '__dirname', '__filename'];

/** A cell has these because it is compiled to a CommonJS module. */
export const MODULE_VARIABLES: readonly string[] = ['require', 'exports', 'module'];
