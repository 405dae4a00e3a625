import type { KernelBridge, MimeBundle } from './kernel-contract.js';

/** Returns the bridge to the kernel, or undefined outside a notebook. */
export function getKernel(): KernelBridge | undefined {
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

/** tslab does not wait for figures to render, so the available text is printed immediately. */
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
