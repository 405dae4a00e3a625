/**
 * Browser replacements for modules that need Node, by the path of the original. A stand-in exports the names that the
 * site uses of its original. An entry that matches no import fails the build.
 */

/** The folder with a replacement for each `node:` module that the site imports. */
export const NODE_STAND_INS = 'web/src/stand-ins/node';

/** For the page and the kernel's worker. @type {Readonly<Record<string, string>>} */
export const KERNEL_STAND_INS = {
  'kernel/src/compiler/cell-runner.ts': 'web/src/stand-ins/kernel/cell-runner.ts',
  'kernel/src/protocol/cell-history.ts': 'web/src/stand-ins/kernel/history.ts',
  'kernel/src/output/overflow-file.ts': 'web/src/stand-ins/kernel/output-limit.ts',
  'kernel/src/interrupt/shared-state.ts': 'web/src/stand-ins/kernel/interrupt-polling.ts',
  'kernel/src/compiler/load-tslab.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/protocol/wire-format.ts': 'web/src/stand-ins/kernel/wire-protocol.ts',
  'kernel/src/interrupt/terminate-workers.ts': 'web/src/stand-ins/kernel/worker-threads.ts',
  // The compiler runs in a worker of its own.
  'kernel/src/compiler/completion.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/compiler/cell-syntax.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/compiler/hover.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/modules/complete-import-path.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/diagnostics/suggest-imports.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  'kernel/src/diagnostics/library/main-calls.ts': 'web/src/stand-ins/kernel/compiler-stubs.ts',
  // The library.
  'src/figures/saving/save.node.ts': 'web/src/stand-ins/library/save-figure.node.ts',
  'src/engines/explore/workers/parallel-search.ts': 'web/src/stand-ins/library/single-thread-search.ts',
  'src/notebook/saved-notebooks.node.ts': 'web/src/stand-ins/library/saved-notebooks.node.ts',
};

/** For the compiler's worker. @type {Readonly<Record<string, string>>} */
export const COMPILER_STAND_INS = {
  'kernel/src/diagnostics/suggest-imports.ts': 'web/src/stand-ins/compiler/import-suggestions.ts',
  'kernel/src/modules/provided-packages.ts': 'web/src/stand-ins/compiler/module-names.ts',
  'kernel/src/modules/resolve-local-file.ts': 'web/src/stand-ins/compiler/module-names.ts',
  'kernel/src/diagnostics/missing-import-hints.ts': 'web/src/stand-ins/compiler/missing-modules.ts',
  'kernel/src/compiler/patch-tslab-program.ts': 'web/src/stand-ins/compiler/module-names.ts',
};
