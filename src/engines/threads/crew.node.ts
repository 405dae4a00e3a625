import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { knownToEngine } from './by-name.node.js';
import { execArgvOfThread } from './exec-argv.node.js';
import { NoProgram } from './no-program.js';
import { programOf } from './program.node.js';

/** Other threads that do parts of some work. */
export interface Crew<Part, Found> {
  /** Whether one of them would otherwise be idle soon. */
  readonly hasRoom: () => boolean;
  readonly give: (id: number, part: Part) => void;
  /** What was done since it was last asked; without `found`, the part must be done again here, to see the error. */
  readonly done: () => { readonly id: number; readonly found?: Found }[];
}

/** Work for a thread: first the program, then its parts. */
export type Order =
  | { readonly job: number; readonly program: string }
  | { readonly job: number; readonly id: number; readonly part: unknown };

export interface Answer {
  readonly job: number;
  readonly id: number;
  readonly found?: unknown;
}

interface Thread {
  readonly port: MessagePort;
  /** How many parts it has. */
  waiting: number;
}

/** With so many, a thread has work until the first one, which is busy itself, gives it more. */
const AHEAD = 3;

/** They stay, as they know the engines by then; and they do not keep the process alive. */
const threads: Thread[] = [];

let jobs = 0;

/**
 * Lets so many threads do parts of some work.
 *
 * @param begin called in each thread; it returns what is called for each part
 * @returns null where other threads cannot have it; a warning says why
 */
export function crewOf<Part, Found>(
  begin: () => (part: Part) => Found,
  count: number,
): Crew<Part, Found> | null {
  // They start while the program is made.
  while (threads.length < count) threads.push(started());
  const program = programFor(begin);
  if (program === null) return null;
  const job = ++jobs;
  const crew = threads.slice(0, count);
  for (const thread of crew) {
    thread.waiting = 0;
    thread.port.postMessage({ job, program } satisfies Order);
  }
  const idlest = (): Thread => crew.reduce((a, b) => (b.waiting < a.waiting ? b : a));
  return {
    hasRoom: () => idlest().waiting < AHEAD,
    give: (id, part) => {
      const thread = idlest();
      thread.waiting += 1;
      thread.port.postMessage({ job, id, part } satisfies Order);
    },
    done: () =>
      crew.flatMap((thread) => {
        const answers = answersAt(thread.port).filter((answer) => answer.job === job);
        thread.waiting -= answers.length;
        return answers as { id: number; found?: Found }[];
      }),
  };
}

function programFor(begin: () => unknown): string | null {
  try {
    return programOf(begin, {}, knownToEngine());
  } catch (error) {
    if (!(error instanceof NoProgram)) throw error;
  }
  // It may need more of the library, which takes longer to load.
  try {
    return programOf(begin);
  } catch (error) {
    if (!(error instanceof NoProgram)) throw error;
    console.warn(`One thread counts, since others cannot have the protocol: ${error.message}.`);
    return null;
  }
}

function started(): Thread {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(new URL('./crew-thread.node.js', import.meta.url), {
    // The kernel lets threads of this name run on when their cell is interrupted.
    name: 'outlives its cell',
    workerData: port2,
    transferList: [port2],
    ...execArgvOfThread(),
  });
  worker.unref();
  port1.unref();
  return { port: port1, waiting: 0 };
}

function answersAt(port: MessagePort): Answer[] {
  const answers: Answer[] = [];
  for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port))
    answers.push(next.message as Answer);
  return answers;
}
