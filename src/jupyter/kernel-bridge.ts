import type { KernelBridge, MimeBundle } from './kernel-contract.js';

export type {
  Comm,
  CommBridge,
  CommMessage,
  DisplayOptions,
  KernelBridge,
  MimeBundle,
} from './kernel-contract.js';

/** The kernel this code runs in, if it runs in one. */
export function kernel(): KernelBridge | undefined {
  const bridge = (globalThis as Record<symbol, KernelBridge | undefined>)[Symbol.for('quorumlab.kernel')];
  return bridge ?? (isTslab() ? textOnlyBridge : undefined);
}

function isTslab(): boolean {
  const [, program = '', command] = globalThis.process?.argv ?? [];
  return command === 'kernel' && /[\\/]tslab$/.test(program);
}

const KERNEL_NEEDED =
  'tslab shows this output as text only. Figures, tables and widgets need the kernel "TypeScript (Quorumlab)": ' +
  'see docs/kernel.md in the Quorumlab repository.';

/** tslab ends a cell without waiting for a figure to be drawn, so whatever is known already is printed at once. */
const textOnlyBridge: KernelBridge = {
  display(bundle, { atOnce, update } = {}) {
    const known = atOnce ?? bundle;
    if (known instanceof Promise) {
      console.log(KERNEL_NEEDED);
      known.then((ready: MimeBundle) => console.log(ready['text/plain']), console.error);
      return;
    }
    const { 'text/plain': text = '', ...richFormats } = known;
    const needsKernel = !update && Object.keys(richFormats).length > 0;
    console.log(needsKernel ? `${text}\n${KERNEL_NEEDED}` : text);
  },
  clearOutput() {},
  inspect: (value) => globalThis.process.getBuiltinModule('node:util').inspect(value),
};
