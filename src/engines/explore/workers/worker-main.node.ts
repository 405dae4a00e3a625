/* The entry point of a search worker. It sleeps until the main thread begins a round, and then takes part in it. */
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { formatThrown } from '../../../util/arguments/user-values.js';
import { WasmInstance } from '../packed-states/wasm-instance.js';
import type { WorkerSetup } from './threads.node.js';
import { CONTROL, processChunks, SHUTDOWN, type WorkerReport } from './work-sharing.js';

const { control, port } = workerData as { readonly control: Int32Array; readonly port: MessagePort };

const toCheck: number[] = [];
/** A worker cannot call handlers, so it defers states with missing entries to the main thread. */
const calls = {
  fill: () => 0,
  overflow: () => undefined,
  resolveSleep: () => true,
  runChannelOp: () => -1,
  canonicalise: () => undefined,
  breakTies: () => undefined,
  dropOlder: (count: number) => count,
  reportState: (number: number) => toCheck.push(number),
};

let wasm: WasmInstance | undefined;
Atomics.add(control, CONTROL.ready, 1);
for (let round = 0; ; ) {
  Atomics.wait(control, CONTROL.round, round);
  round = Atomics.load(control, CONTROL.round);
  if (control[CONTROL.end] === SHUTDOWN) break;
  try {
    if (wasm === undefined) {
      const { memory, words, bytes, settings, own } = (receiveMessageOnPort(port) as { message: WorkerSetup })
        .message;
      const shape = { words, bytes, setBytes: settings.setBytes as number, nodes: [] };
      wasm = new WasmInstance(shape, calls, { memory });
      for (const [name, value] of Object.entries(settings)) wasm.set(name, value);
      for (const name of ['found', 'used', 'pending', 'transitions']) wasm.set(name, 0);
      wasm.set('own', own);
    }
    wasm.loop.adoptIndex(
      control[CONTROL.index] as number,
      control[CONTROL.buckets] as number,
      control[CONTROL.room] as number,
    );
    port.postMessage({ ...processChunks(wasm, control), toCheck: toCheck.splice(0) } satisfies WorkerReport);
  } catch (error) {
    port.postMessage(formatThrown(error));
  }
  Atomics.add(control, CONTROL.done, 1);
  Atomics.notify(control, CONTROL.done);
}
port.close();
