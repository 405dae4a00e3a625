/**
 * The I/O thread handles everything that must work while a cell blocks the main thread: the heartbeat, interrupts,
 * shutdown, output, input, and exiting with the parent process.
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
import { exitUnlessConnected, isJupyterMissing, killProcess, watchParent } from '../util/watch-parent.js';
import type { FromIo, IoData, ToIo } from './io-thread-client.js';
import { type Connection, type Extra, type Header, type Message, Wire } from './wire-format.js';
import { bind, zmq } from './zeromq-sockets.js';

/**
 * How long the main thread has to exit after a shutdown request. Jupyter kills the kernel sooner, so this matters only
 * for other clients.
 */
const SHUTDOWN_MS = 30_000;
/**
 * Stream output is batched for this long, or up to this many characters. Both limits grow with the length of the
 * output, because JupyterLab renders all of it again for each message.
 */
const STREAM_MS = { initial: 150, perChar: 0.01, max: 5000 };
const STREAM_CHARS = 1 << 18;
/** How long the main thread has to acknowledge an interrupt before it is terminated. */
const FORCE_MS = 30;
/**
 * A step or critical section is spared for this many checks, FORCE_MS apart, and for this many termination attempts.
 */
const GRACE_CHECKS = 170;
const GRACE_ATTEMPTS = 5;
/**
 * The initial delay between termination attempts. It doubles, because on a busy machine an attempt can take longer
 * than this and would be restarted forever.
 */
const RETRY_MS = 200;
/** The attempts at which an awaited child process gets SIGINT and SIGKILL. */
const CHILD = { interrupt: 2, kill: 3 };

const { connectionFile, shared, session, answers } = workerData as IoData;
const connection = JSON.parse(readFileSync(connectionFile, 'utf8')) as Connection;
const wire = new Wire(connection, session);
const control = new zmq.Router();
// A `Reply` socket would fail on a malformed message or a disconnect.
const heartbeat = new zmq.Router();
const stdin = new zmq.Router();
// Unlike a plain publisher, an XPublisher reports subscriptions.
const iopub = new zmq.XPublisher();
iopub.verbosity = 'allSubs';

const notifyMain = (message: FromIo): void => parentPort?.postMessage(message);
/** Loaded on first use. */
let debugging: DebugRequests | undefined;

parentPort?.on('message', (message: ToIo) => {
  switch (message.kind) {
    case 'stream':
      return queueStream(message);
    case 'publish':
      return publishInOrder(message.type, message.content, message.parent, message.extra);
    case 'send':
      void control.send(
        message.frames.map((frame) => (typeof frame === 'string' ? frame : Buffer.from(frame))),
      );
      return;
    case 'input':
      flushStream();
      isAwaitingInput = true;
      void stdin.send(
        wire.frames(message.identities.map(Buffer.from), 'input_request', message.content, message.parent),
      );
      return;
    case 'debuggable':
      return void loadDebugRequests()
        .then(({ socket }) => socket.open(message.cell))
        .catch((error: Error) =>
          notifyMain({ kind: 'log', text: `cannot open the debug socket for VS Code: ${error.message}` }),
        );
    case 'interrupted':
      clearTimeout(forceTimer);
      debugging?.adapter.enablePauses();
      return cancelAttempt();
    case 'close':
      flushStream();
      for (const socket of [control, heartbeat, stdin, iopub]) socket.close();
      // In a worker, this ends only the thread.
      process.exit();
  }
});

/** Stream output that has not been sent yet. */
let pendingStream: { name: string; text: string; parent: Header | null } | undefined;
let flushTimer: NodeJS.Timeout | undefined;
/** The length of the stream output that was sent since the last message of another type. */
let streamedChars = 0;

/** Whether the main thread is waiting for input. */
let isAwaitingInput = false;
let forceTimer: NodeJS.Timeout | undefined;
/** Cancels the current termination attempt. */
let cancelAttempt: () => void = () => {};
watchParent();
const reportClient = isJupyterMissing() ? exitUnlessConnected() : undefined;
start().catch((error: Error) => notifyMain({ kind: 'failed', message: error.message }));

async function start(): Promise<void> {
  await Promise.all([
    bind(control, connection, connection.control_port),
    bind(heartbeat, connection, connection.hb_port),
    bind(stdin, connection, connection.stdin_port),
    bind(iopub, connection, connection.iopub_port),
  ]);
  // The specification asks for a 'starting' status here, but it would reach only a client that has subscribed during the
  // binding, and ahead of its welcome. Without it, Jupyter's server lists a kernel that has been restarted after a
  // crash as busy, and does not cull it, until the next cell runs.
  notifyMain({ kind: 'ready' });
  void echoHeartbeats();
  void readControl();
  void readInput();
  void welcomeSubscribers();
}

function publish(type: string, content: string, parent: Header | null, extra?: Extra): void {
  void iopub.send(wire.frames([type], type, content, parent, extra));
}

/** Publishes a message after all that the cell has printed, which must be visible at a breakpoint too. */
function publishInOrder(type: string, content: string, parent: Header | null, extra?: Extra): void {
  flushStream();
  streamedChars = 0;
  publish(type, content, parent, extra);
}

/** Confirms each subscription, so that the client knows that it will miss no output (JEP 65). */
async function welcomeSubscribers(): Promise<void> {
  for await (const [frame] of iopub) {
    // A subscription is the byte 1 followed by the topic.
    if (frame?.[0] !== 1) continue;
    reportClient?.();
    const topic = frame.subarray(1);
    const content = JSON.stringify({ subscription: topic.toString() });
    void iopub.send(wire.frames([topic], 'iopub_welcome', content, null));
  }
}

/** Reads input replies, and drops unsolicited ones. */
async function readInput(): Promise<void> {
  for await (const frames of stdin) {
    if (!isAwaitingInput) continue;
    try {
      const { header, content } = wire.parse(frames);
      if (header.msg_type !== 'input_reply') continue;
      answers.postMessage(String(content.value ?? ''));
      wake(inputState.answered);
    } catch (error) {
      notifyMain({ kind: 'log', text: `dropped ${(error as Error).message}` });
    }
  }
}

/** Wakes the main thread if it is waiting for input. */
function wake(state: number): void {
  if (!isAwaitingInput) return;
  isAwaitingInput = false;
  Atomics.store(shared, INPUT, state);
  Atomics.notify(shared, INPUT);
}

/** Batches stream output, so that a short cell sends the same few messages every time. */
function queueStream({ name, text, parent }: { name: string; text: string; parent: Header | null }): void {
  if (pendingStream?.name === name && pendingStream.parent?.msg_id === parent?.msg_id)
    pendingStream.text += text;
  else {
    flushStream();
    pendingStream = { name, text, parent };
    const delay = Math.min(STREAM_MS.initial + STREAM_MS.perChar * streamedChars, STREAM_MS.max);
    flushTimer = setTimeout(flushStream, delay);
  }
  if (pendingStream && pendingStream.text.length >= Math.max(STREAM_CHARS, streamedChars)) flushStream();
}

function flushStream(): void {
  clearTimeout(flushTimer);
  if (!pendingStream) return;
  const { name, text, parent } = pendingStream;
  pendingStream = undefined;
  streamedChars += text.length;
  publish('stream', JSON.stringify({ name, text }), parent);
}

async function echoHeartbeats(): Promise<void> {
  for await (const frames of heartbeat) void heartbeat.send(frames);
}

async function readControl(): Promise<void> {
  for await (const frames of control) {
    const cell = Atomics.load(shared, CELL);
    const message = tryParse(frames);
    // Handled here, because the main thread may be paused at a breakpoint.
    if (message?.header.msg_type === 'debug_request')
      void loadDebugRequests().then((requests) => requests.answer(message));
    else {
      handleUrgent(message?.header.msg_type, cell);
      notifyMain({ kind: 'message', frames, cell });
    }
  }
}

function tryParse(frames: Buffer[]): Message | undefined {
  try {
    return wire.parse(frames);
  } catch {
    // The main thread parses it again and logs the error.
    return undefined;
  }
}

async function loadDebugRequests(): Promise<DebugRequests> {
  const { DebugRequests } = await import('../debugger/jupyter-requests.js');
  debugging ??= new DebugRequests(publishInOrder, (type, content, { identities, header }) => {
    void control.send(wire.frames(identities, type, content, header));
  });
  return debugging;
}

/** Acts on the requests that cannot wait for the main thread, which still sends the reply. */
function handleUrgent(type: string | undefined, cell: number): void {
  if (type !== 'interrupt_request' && type !== 'shutdown_request') return;
  if (type === 'shutdown_request') setTimeout(killProcess, SHUTDOWN_MS);
  // A shutdown interrupts too, because the main thread may be stuck in a loop.
  interrupt(cell);
  wake(inputState.interrupted);
}

/**
 * Starts an interrupt. Normally the main thread cancels what its cell is awaiting. If it does not acknowledge in time,
 * it is busy, and is terminated from here.
 */
function interrupt(cell: number): void {
  Atomics.store(shared, INTERRUPTED_CELL, cell);
  clearTimeout(forceTimer);
  // A paused cell is terminated by the debugger, which ends its job.
  if (debugging?.adapter.isStopped) Atomics.store(shared, JOB, job.none);
  debugging?.adapter.interrupt();
  forceTimer = setTimeout(() => force(cell), FORCE_MS);
}

function force(cell: number, checksLeft = GRACE_CHECKS, attempts = 0): void {
  // The cell may have finished meanwhile.
  if (Atomics.load(shared, CELL) !== cell) return;
  // Wait for critical sections and steps, which notice the interrupt when they finish. After that, the stack decides,
  // so that a stale counter cannot block the interrupt.
  if ((Atomics.load(shared, CRITICAL) > 0 || Atomics.load(shared, STEP) > 0) && checksLeft > 0) {
    forceTimer = setTimeout(() => force(cell, checksLeft - 1, attempts), FORCE_MS);
    return;
  }
  cancelAttempt();
  cancelAttempt = terminateUserCode(shared, cell, checksLeft === 0 || attempts >= GRACE_ATTEMPTS);
  const cellStart = Atomics.load(shared, CELL_START);
  if (attempts === CHILD.interrupt) signalAwaitedChild('SIGINT', cellStart);
  if (attempts >= CHILD.kill) signalAwaitedChild('SIGKILL', cellStart);
  // After a termination, the main thread may enter another callback of the cell before it sees the interrupt.
  forceTimer = setTimeout(() => force(cell, checksLeft, attempts + 1), RETRY_MS * 2 ** Math.min(attempts, 6));
}
