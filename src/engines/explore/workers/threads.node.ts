/*
 * Starts and stops the worker threads of `parallel-search.ts`, which run `worker-main.node.ts`. `explore` is
 * synchronous, so the main thread cannot wait for events. It signals and awaits each round through the shared control
 * array of `work-sharing.ts`, and then reads the workers' reports from their ports.
 */
import { ArgumentError } from '../../../util/arguments/errors.js';
import { limitThreadReservation } from '../../../util/resources/address-space.js';
import { workerExecArgv } from '../../batches/worker-exec-argv.node.js';
import type { WasmMemory } from '../packed-states/wasm-instance.js';
import { CONTROL, SHUTDOWN, type WorkerReport } from './work-sharing.js';

/**
 * What a worker needs to begin: the memory, the state size, the loop's globals, and the address of its scratch
 * memory.
 */
export interface WorkerSetup {
  readonly memory: WasmMemory;
  readonly words: number;
  readonly bytes: number;
  readonly settings: { readonly [name: string]: number };
  readonly own: number;
}

/** The main thread's handle on the workers. */
export interface Threads {
  readonly count: number;
  readonly control: Int32Array;
  /** Whether all have started up. */
  readonly areReady: () => boolean;
  readonly configure: (setups: readonly WorkerSetup[]) => void;
  /** Begins a round. `wait` returns its reports, or undefined if a worker has exited. */
  readonly begin: () => void;
  readonly wait: () => readonly WorkerReport[] | undefined;
  readonly end: () => void;
}

/**
 * Starts `count - 1` workers. They do not keep the process alive.
 *
 * @throws ArgumentError if worker threads are unavailable, as in a browser
 */
export function startThreads(count: number): Threads {
  const node = globalThis.process?.getBuiltinModule?.('node:worker_threads');
  if (node === undefined)
    throw new ArgumentError('explore can use several workers only in Node.js. Set `workers` to 1.');
  const { MessageChannel, receiveMessageOnPort, Worker } = node;
  const control = new Int32Array(new SharedArrayBuffer(64));
  let exited = 0;
  const ports = Array.from({ length: count - 1 }, () => {
    const { port1, port2 } = new MessageChannel();
    const worker = new Worker(new URL('./worker-main.node.js', import.meta.url), {
      // The kernel lets threads of this name run on when their cell is interrupted: the search may continue in another.
      name: 'outlives its cell',
      workerData: { control, port: port2 },
      transferList: [port2],
      ...workerExecArgv(),
      ...limitThreadReservation(),
    });
    worker.once('exit', () => {
      exited += 1;
    });
    worker.unref();
    port1.unref();
    return port1;
  });
  const begin = (): void => {
    control[CONTROL.done] = 0;
    Atomics.add(control, CONTROL.round, 1);
    Atomics.notify(control, CONTROL.round);
  };
  return {
    count,
    control,
    areReady: () => Atomics.load(control, CONTROL.ready) === ports.length,
    configure: (setups) => {
      for (const [i, port] of ports.entries()) port.postMessage(setups[i]);
    },
    begin,
    wait: () => {
      if (exited > 0) return undefined;
      for (let done = 0; done < ports.length; done = Atomics.load(control, CONTROL.done))
        Atomics.wait(control, CONTROL.done, done);
      return ports.map((port) => {
        const report = receiveMessageOnPort(port)?.message as WorkerReport | string;
        if (typeof report === 'string')
          throw new Error(
            `A worker of explore failed: ${report}. Set \`workers\` to 1 to search without workers.`,
          );
        return report;
      });
    },
    end: () => {
      control[CONTROL.end] = SHUTDOWN;
      begin();
      for (const port of ports) port.close();
    },
  };
}
