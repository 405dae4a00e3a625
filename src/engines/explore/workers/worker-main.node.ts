/* Runs in each thread of a search except the first: it sleeps until the first one begins a round, and takes part in that. */
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { WasmInstance } from '../packed-states/wasm-instance.js';
import type { WorkerSetup } from './threads.node.js';
import { CONTROL, processChunks, SHUTDOWN, type WorkerReport } from './work-sharing.js';

const { control, port } = workerData as { readonly control: Int32Array; readonly port: MessagePort };

const toAsk: number[] = [];
/** What it does not know, the first thread works out: it leaves these states to that. */
const calls = {
  fill: () => 0,
  overflow: () => undefined,
  sleeps: () => true,
  turn: () => -1,
  represent: () => undefined,
  choose: () => undefined,
  leaveOut: (count: number) => count,
  look: (number: number) => toAsk.push(number),
};

let machine: WasmInstance | undefined;
Atomics.add(control, CONTROL.ready, 1);
for (let round = 0; ; ) {
  Atomics.wait(control, CONTROL.round, round);
  round = Atomics.load(control, CONTROL.round);
  if (control[CONTROL.end] === SHUTDOWN) break;
  try {
    if (machine === undefined) {
      const { memory, words, bytes, settings, own } = (receiveMessageOnPort(port) as { message: WorkerSetup })
        .message;
      const shape = { words, bytes, setBytes: settings.setBytes as number, nodes: [] };
      machine = new WasmInstance(shape, calls, { memory });
      for (const [name, value] of Object.entries(settings)) machine.set(name, value);
      for (const name of ['found', 'used', 'pending', 'transitions']) machine.set(name, 0);
      machine.set('own', own);
    }
    machine.loop.follow(
      control[CONTROL.index] as number,
      control[CONTROL.buckets] as number,
      control[CONTROL.room] as number,
    );
    port.postMessage({ ...processChunks(machine, control), toAsk: toAsk.splice(0) } satisfies WorkerReport);
  } catch (error) {
    port.postMessage(String(error));
  }
  Atomics.add(control, CONTROL.done, 1);
  Atomics.notify(control, CONTROL.done);
}
port.close();
