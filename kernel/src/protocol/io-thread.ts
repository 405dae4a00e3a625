/**
 * What must work while a cell keeps the main thread: the heartbeat, interrupting and shutting down, showing
 * what the cell has said so far, a line of input it waits for, and ending with the process that started us.
 */
import { readFileSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import type { DebugRequests } from '../debugger/jupyter-requests.js';
import {
  CELL,
  CELL_START,
  CRITICAL,
  INPUT,
  INTERRUPTED_CELL,
  input as inputState,
  JOB,
  job,
  STEP,
} from '../interrupt/shared-state.js';
import { signalAwaitedChild } from '../interrupt/signal-child-process.js';
import { terminateUserCode } from '../interrupt/terminate-execution.js';
import { isAlive } from '../util/process-alive.js';
import type { FromIo, IoData, ToIo } from './io-thread-client.js';
import { type Connection, type Extra, type Header, type Message, Wire } from './wire-format.js';
import { bind, zmq } from './zeromq-sockets.js';

/**
 * How long the main thread has to end by itself after a shutdown request. Jupyter, which asked for it, waits less: this
 * is for a kernel that no one ends.
 */
const SHUTDOWN_MS = 30_000;
/** How long pieces of a stream are gathered, and how many characters make a message. */
const STREAM_MS = 150;
const STREAM_CHARS = 1 << 18;
/** How long the main thread has to answer an interrupt before force. */
const FORCE_MS = 30;
/** How often it is left alone in a step that hears the interrupt when it is done; and after how many attempts it no longer is. */
const PATIENCE = 170;
const ATTEMPTS = 5;
/**
 * How long it has to say that it was stopped, before it is stopped again: twice as long each time. On a busy machine it
 * takes longer than this to look at what runs, and beginning anew would then never end.
 */
const AGAIN_MS = 200;
/** After how many of these attempts the child process that it may wait for is asked to end, and is made to. */
const CHILD = { asked: 2, made: 3 };
/** How often we look whether the parent lives. */
const PARENT_MS = 1000;

const { connectionFile, shared, session, answers } = workerData as IoData;
const connection = JSON.parse(readFileSync(connectionFile, 'utf8')) as Connection;
const wire = new Wire(connection, session);
const control = new zmq.Router();
// Not a `Reply`, which whoever sends it something malformed, or hangs up, can bring to a failure.
const heartbeat = new zmq.Router();
const stdin = new zmq.Router();
// Of the publishers, the kind that is told who subscribes.
const iopub = new zmq.XPublisher();
iopub.verbosity = 'allSubs';

const tell = (message: FromIo): void => parentPort?.postMessage(message);
/** The debugger: most kernels are never asked for it. */
let debugging: DebugRequests | undefined;

parentPort?.on('message', (message: ToIo) => {
  switch (message.kind) {
    case 'stream':
      return stream(message);
    case 'publish':
      release();
      return publish(message.type, message.content, message.parent, message.extra);
    case 'send':
      void control.send(
        message.frames.map((frame) => (typeof frame === 'string' ? frame : Buffer.from(frame))),
      );
      return;
    case 'input':
      release();
      asking = true;
      void stdin.send(
        wire.frames(message.identities.map(Buffer.from), 'input_request', message.content, message.parent),
      );
      return;
    case 'debuggable':
      return void debugRequests()
        .then(({ socket }) => socket.open(message.cell))
        .catch((error: Error) => tell({ kind: 'log', text: `VS Code cannot debug: ${error.message}` }));
    case 'interrupted':
      clearTimeout(nextStep);
      debugging?.watch();
      return giveUp();
    case 'close':
      release();
      for (const socket of [control, heartbeat, stdin, iopub]) socket.close();
      // In a worker, this ends the thread.
      process.exit();
  }
});

/** The beginning of a stream message that may still grow. */
let held: { name: string; text: string; parent: Header | null } | undefined;
let releaseTimer: NodeJS.Timeout | undefined;

/** Whether the main thread waits for a line of input. */
let asking = false;
let nextStep: NodeJS.Timeout | undefined;
/** Ends an attempt to stop the main thread by force. */
let giveUp: () => void = () => {};
watchParent();
start().catch((error: Error) => tell({ kind: 'failed', message: error.message }));

async function start(): Promise<void> {
  await Promise.all([
    bind(control, connection, connection.control_port),
    bind(heartbeat, connection, connection.hb_port),
    bind(stdin, connection, connection.stdin_port),
    bind(iopub, connection, connection.iopub_port),
  ]);
  publish('status', JSON.stringify({ execution_state: 'starting' }), null);
  tell({ kind: 'ready' });
  void beat();
  void listen();
  void hear();
  void welcome();
}

function publish(type: string, content: string, parent: Header | null, extra?: Extra): void {
  void iopub.send(wire.frames([type], type, content, parent, extra));
}

/** Who subscribes is told so, and knows that from then on nothing is missed (Jupyter's proposal 65). */
async function welcome(): Promise<void> {
  for await (const [frame] of iopub) {
    // 1 and the topic; 0 is for whoever leaves, and anything else no subscription.
    if (frame?.[0] !== 1) continue;
    const topic = frame.subarray(1);
    const content = JSON.stringify({ subscription: topic.toString() });
    void iopub.send(wire.frames([topic], 'iopub_welcome', content, null));
  }
}

/** Lines of input; what comes when no one has asked is dropped. */
async function hear(): Promise<void> {
  for await (const frames of stdin) {
    if (!asking) continue;
    try {
      const { header, content } = wire.parse(frames);
      if (header.msg_type !== 'input_reply') continue;
      answers.postMessage(String(content.value ?? ''));
      wake(inputState.answered);
    } catch (error) {
      tell({ kind: 'log', text: `dropped ${(error as Error).message}` });
    }
  }
}

/** Lets the main thread go on that waits for a line of input. */
function wake(state: number): void {
  if (!asking) return;
  asking = false;
  Atomics.store(shared, INPUT, state);
  Atomics.notify(shared, INPUT);
}

/** Joins the pieces of one stream: few messages, and of a quick cell the same ones every time. */
function stream({ name, text, parent }: { name: string; text: string; parent: Header | null }): void {
  if (held?.name === name && held.parent?.msg_id === parent?.msg_id) held.text += text;
  else {
    release();
    held = { name, text, parent };
    releaseTimer = setTimeout(release, STREAM_MS);
  }
  if (held && held.text.length >= STREAM_CHARS) release();
}

/** Sends what is held. */
function release(): void {
  clearTimeout(releaseTimer);
  if (!held) return;
  const { name, text, parent } = held;
  held = undefined;
  publish('stream', JSON.stringify({ name, text }), parent);
}

async function beat(): Promise<void> {
  for await (const frames of heartbeat) void heartbeat.send(frames);
}

async function listen(): Promise<void> {
  for await (const frames of control) {
    const cell = Atomics.load(shared, CELL);
    const message = parsed(frames);
    // The main thread may stand at a breakpoint, and is not asked.
    if (message?.header.msg_type === 'debug_request') void debugRequests().then((all) => all.answer(message));
    else {
      act(message?.header.msg_type, cell);
      tell({ kind: 'message', frames, cell });
    }
  }
}

function parsed(frames: Buffer[]): Message | undefined {
  try {
    return wire.parse(frames);
  } catch {
    // The main thread looks at it again, and logs it.
    return undefined;
  }
}

async function debugRequests(): Promise<DebugRequests> {
  const { DebugRequests } = await import('../debugger/jupyter-requests.js');
  debugging ??= new DebugRequests(publish, (type, content, { identities, header }) => {
    void control.send(wire.frames(identities, type, content, header));
  });
  return debugging;
}

/** What cannot wait for the main thread; all else, the answer included, is the main thread's. */
function act(type: string | undefined, cell: number): void {
  if (type !== 'interrupt_request' && type !== 'shutdown_request') return;
  if (type === 'shutdown_request') setTimeout(end, SHUTDOWN_MS);
  // A shutdown too: the main thread answers it, and may be in a loop.
  interrupt(cell);
  wake(inputState.interrupted);
}

/**
 * Two ways to stop a cell. The main thread is told, and ends what its cell awaits. If it does not answer, it is
 * in a loop, and its JavaScript is ended from here.
 */
function interrupt(cell: number): void {
  Atomics.store(shared, INTERRUPTED_CELL, cell);
  clearTimeout(nextStep);
  // At a breakpoint its JavaScript ends where it stands, and the job that it was in is over.
  if (debugging?.isStopped) Atomics.store(shared, JOB, job.none);
  debugging?.interrupt();
  nextStep = setTimeout(() => force(cell), FORCE_MS);
}

function force(cell: number, patience = PATIENCE, attempts = 0): void {
  // It may have ended after all.
  if (Atomics.load(shared, CELL) !== cell) return;
  // The compiler comes to its end, and the cell with it; a step does, too, or has a loop. After that time the thread is looked
  // at: what is critical still is not ended, but a flag that was left raised does not count.
  if ((Atomics.load(shared, CRITICAL) > 0 || Atomics.load(shared, STEP) > 0) && patience > 0) {
    nextStep = setTimeout(() => force(cell, patience - 1, attempts), FORCE_MS);
    return;
  }
  giveUp();
  giveUp = terminateUserCode(shared, cell, patience === 0 || attempts >= ATTEMPTS);
  const began = Atomics.load(shared, CELL_START);
  if (attempts === CHILD.asked) signalAwaitedChild('SIGINT', began);
  if (attempts >= CHILD.made) signalAwaitedChild('SIGKILL', began);
  // Ended, the main thread may come to the next callback of the cell's before it hears of the interrupt.
  nextStep = setTimeout(() => force(cell, patience, attempts + 1), AGAIN_MS * 2 ** Math.min(attempts, 6));
}

/**
 * A kernel whose server died would compute, and hold its memory, for ever. Jupyter says who it is, unless the kernel is
 * to live on without it.
 */
function watchParent(): void {
  const jupyter = Number(process.env.JPY_PARENT_PID);
  if (!jupyter) return;
  const parent = process.ppid;
  // There may be a script between it and us. On Windows Jupyter's number is a handle, and no process's.
  const watched = process.platform === 'win32' ? [parent] : [parent, jupyter];
  const alive = watched.filter((pid) => pid > 1 && isAlive(pid));
  setInterval(() => {
    if ((parent > 1 && process.ppid !== parent) || !alive.every(isAlive)) end();
  }, PARENT_MS);
}

/** Ends the process from this thread, where `process.exit` would end the thread alone. */
function end(): void {
  process.kill(process.pid, 'SIGKILL');
}
