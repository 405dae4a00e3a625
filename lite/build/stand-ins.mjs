/**
 * Browser replacements for modules that need Node, by the path of the original. A stand-in exports the names that the
 * site uses of its original. An entry that matches no import fails the build.
 */

/** The folder with a replacement for each `node:` module that the site imports. */
export const NODE_STAND_INS = 'lite/src/node';

/** For the page and the kernel's worker. @type {Readonly<Record<string, string>>} */
export const KERNEL_STAND_INS = {
  'kernel/src/cells.ts': 'lite/src/kernel/cells.ts',
  'kernel/src/history.ts': 'lite/src/kernel/history.ts',
  'kernel/src/overflow.ts': 'lite/src/kernel/overflow.ts',
  'kernel/src/shared.ts': 'lite/src/kernel/shared.ts',
  'kernel/src/tslab.ts': 'lite/src/kernel/tslab.ts',
  'kernel/src/wire.ts': 'lite/src/kernel/wire.ts',
  'kernel/src/workers.ts': 'lite/src/kernel/workers.ts',
  // The compiler runs in a worker of its own.
  'kernel/src/completion.ts': 'lite/src/kernel/elsewhere.ts',
  'kernel/src/form.ts': 'lite/src/kernel/elsewhere.ts',
  'kernel/src/hover.ts': 'lite/src/kernel/elsewhere.ts',
  'kernel/src/import-paths.ts': 'lite/src/kernel/elsewhere.ts',
  'kernel/src/known-names.ts': 'lite/src/kernel/elsewhere.ts',
  // The library.
  'src/figures/save.node.ts': 'lite/src/quorumlab/save.node.ts',
  'src/engines/explore/threads.node.ts': 'lite/src/quorumlab/threads.node.ts',
  'src/notebook/notebooks.node.ts': 'lite/src/quorumlab/notebooks.node.ts',
};

/** For the compiler's worker. @type {Readonly<Record<string, string>>} */
export const COMPILER_STAND_INS = {
  'kernel/src/known-names.ts': 'lite/src/compiler/kernel/known-names.ts',
  'kernel/src/lent-packages.ts': 'lite/src/compiler/kernel/lent-packages.ts',
  'kernel/src/local-files.ts': 'lite/src/compiler/kernel/local-files.ts',
  'kernel/src/missing.ts': 'lite/src/compiler/kernel/missing.ts',
  'kernel/src/program.ts': 'lite/src/compiler/kernel/program.ts',
};
