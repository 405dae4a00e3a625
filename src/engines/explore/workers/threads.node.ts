import { ArgumentError } from '../../../util/errors.js';
import { workerExecArgv } from '../../batches/worker-exec-argv.node.js';
import type { WasmMemory } from '../packed-states/wasm-instance.js';
import { CONTROL, SHUTDOWN, type WorkerReport } from './work-sharing.js';

/** What another thread needs to begin: the memory, the words of a state and the bytes that are stored, the loop's settings, and where its own things begin. */
export interface WorkerSetup {
  readonly memory: WasmMemory;
  readonly words: number;
  readonly bytes: number;
  readonly settings: { readonly [name: string]: number };
  readonly own: number;
}

/** The other threads of a search, as the first one sees them. */
export interface Threads {
  readonly count: number;
  readonly control: Int32Array;
  /** Whether all have started up. */
  readonly areReady: () => boolean;
  readonly tell: (plans: readonly WorkerSetup[]) => void;
  /** Begins a round; undefined from `wait` where a thread is gone. */
  readonly begin: () => void;
  readonly wait: () => readonly WorkerReport[] | undefined;
  readonly end: () => void;
}

/**
 * Starts all threads except the first, which searches meanwhile. They do not keep the process alive.
 *
 * @throws ArgumentError where there are no threads, as in a browser
 */
export function startThreads(count: number): Threads {
  const node = globalThis.process?.getBuiltinModule?.('node:worker_threads');
  if (node === undefined)
    throw new ArgumentError('explore can use several workers only in Node.js. Set workers to 1.');
  const { MessageChannel, receiveMessageOnPort, Worker } = node;
  const control = new Int32Array(new SharedArrayBuffer(64));
  let gone = 0;
  const ports = Array.from({ length: count - 1 }, () => {
    const { port1, port2 } = new MessageChannel();
    const worker = new Worker(new URL('./worker-main.node.js', import.meta.url), {
      // The kernel lets threads of this name run on when their cell is interrupted: the search may continue in another.
      name: 'outlives its cell',
      workerData: { control, port: port2 },
      transferList: [port2],
      ...workerExecArgv(),
    });
    worker.once('exit', () => {
      gone += 1;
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
    tell: (plans) => {
      for (const [i, port] of ports.entries()) port.postMessage(plans[i]);
    },
    begin,
    wait: () => {
      if (gone > 0) return undefined;
      for (let done = 0; done < ports.length; done = Atomics.load(control, CONTROL.done))
        Atomics.wait(control, CONTROL.done, done);
      return ports.map((port) => {
        const report = receiveMessageOnPort(port)?.message as WorkerReport | string;
        if (typeof report === 'string') throw new Error(`A thread of the search failed: ${report}`);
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
