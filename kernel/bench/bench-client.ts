/*
 * A Jupyter client for benchmarks. It starts a kernel in its own process group, as Jupyter does, and timestamps each
 * message. Its receive queue is unlimited, so any loss is the kernel's, and every wait has a timeout.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Dealer, Subscriber } from 'zeromq';
import { freePorts } from '../test/support/free-ports.ts';
import { cellContent, signed } from '../test/support/signed-messages.ts';
import type { ComparedKernel } from './compared-kernels.ts';

// biome-ignore lint/suspicious/noExplicitAny: messages are whatever the kernel sent.
type Json = any;

/** The kernel's process has exited. */
export class Died extends Error {}
export class TimedOut extends Error {}

/** The messages received so far for one request. */
export interface Request {
  readonly id: string;
  readonly sentAt: number;
  readonly replyAt?: number;
  readonly reply?: Json;
  readonly idleAt?: number;
  /** The number of stream lines received before idle. */
  readonly lines: number;
  /** Its first iopub messages, excluding status messages. */
  readonly published: readonly { readonly type: string; readonly content: Json; readonly late: boolean }[];
}
type MutableRequest = { -readonly [key in keyof Request]: Request[key] } & { published: unknown[] };

/** How long a kernel may take to become idle for the first time. */
export const START_LIMIT_MS = 30_000;
/** How long to wait for the first reply before asking again, as Jupyter's client does. */
const ASK_AGAIN_MS = 1000;
/** An idle status that has not arrived this long after the reply was missed. */
const MISSED_MS = 25;
/** How long to wait for the last messages of a kernel that has exited. */
const DRAIN_MS = 200;
/** How many messages are stored per request. Beyond that, only lines are counted. */
const MAX_STORED = 1000;

const running = new Set<ChildProcess>();

/** Kills all running kernels and their child processes. */
export function killAll(): void {
  for (const child of running) kill(child, 'SIGKILL');
}

export class Client {
  readonly #peer: ComparedKernel;
  readonly #key = randomUUID();
  readonly #session = randomUUID();
  readonly #folder: string;
  readonly #sockets = { shell: new Dealer({ linger: 0 }), control: new Dealer({ linger: 0 }) };
  // Without a high-water mark, this end drops nothing.
  readonly #iopub = new Subscriber({ receiveHighWaterMark: 0, linger: 0 });
  readonly #requests = new Map<string, MutableRequest>();
  readonly #waiting = new Set<() => void>();
  #process!: ChildProcess;
  #dead = false;
  /** The tail of the kernel's stderr. */
  #log = '';
  /** When the process started, and when its first idle status arrived. */
  startedAt = Number.NaN;
  firstIdleAt = Number.NaN;

  /** Starts a kernel in `cwd`, with its connection file in `scratch`. Resolves after its first idle status. */
  static async start(peer: ComparedKernel, cwd: string, scratch: string): Promise<Client> {
    const client = new Client(peer, scratch);
    try {
      await client.#start(cwd);
    } catch (error) {
      await client.close();
      throw error;
    }
    return client;
  }

  private constructor(peer: ComparedKernel, scratch: string) {
    this.#peer = peer;
    this.#folder = mkdtempSync(join(scratch, 'connection-'));
  }

  async #start(cwd: string): Promise<void> {
    const names = ['shell', 'control', 'iopub', 'stdin', 'hb'] as const;
    const free = await freePorts(names.length);
    const ports = Object.fromEntries(names.map((name, at) => [`${name}_port`, free[at]]));
    const file = join(this.#folder, 'connection.json');
    const connection = { transport: 'tcp', ip: '127.0.0.1', key: this.#key, signature_scheme: 'hmac-sha256' };
    writeFileSync(file, JSON.stringify({ ...connection, ...ports }), { mode: 0o600 });

    this.#iopub.subscribe();
    for (const [socket, name] of [
      [this.#sockets.shell, 'shell'],
      [this.#sockets.control, 'control'],
      [this.#iopub, 'iopub'],
    ] as const) {
      // The default of 100 ms is too coarse for timing the start.
      socket.reconnectInterval = 2;
      socket.connect(`tcp://127.0.0.1:${ports[`${name}_port`]}`);
      void this.#read(socket, name);
    }

    const [command, ...args] = this.#peer.command(file);
    this.startedAt = performance.now();
    this.#process = spawn(String(command), args, {
      cwd,
      env: { ...process.env, ...this.#peer.env, JPY_PARENT_PID: String(process.pid) },
      stdio: ['ignore', 'ignore', 'pipe'],
      detached: process.platform !== 'win32',
    });
    running.add(this.#process);
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#log = (this.#log + text).slice(-2000);
    });
    this.#process.on('error', (error) => {
      this.#log += error.message;
      this.#end();
    });
    this.#process.on('exit', () => setTimeout(() => this.#end(), DRAIN_MS));

    // The first request or its idle status can be lost while the sockets connect, so retry, as real clients do.
    const asked: Request[] = [];
    const idle = (): boolean => asked.some(({ idleAt }) => idleAt !== undefined);
    while (!idle() && performance.now() - this.startedAt < START_LIMIT_MS) {
      asked.push(this.send('kernel_info_request', {}));
      try {
        await this.until(() => asked.some(replied), ASK_AGAIN_MS);
        await this.until(idle, MISSED_MS);
      } catch (error) {
        if (!(error instanceof TimedOut)) throw error;
      }
    }
    this.firstIdleAt = Math.min(...asked.map(({ idleAt }) => idleAt ?? Number.POSITIVE_INFINITY));
    if (!Number.isFinite(this.firstIdleAt)) throw new TimedOut();
  }

  get pid(): number {
    return this.#process.pid as number;
  }

  get alive(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null && !this.#dead;
  }

  /** Kills the kernel and its child processes. */
  async close(): Promise<void> {
    const child = this.#process as ChildProcess | undefined;
    if (child) {
      const ended =
        child.pid !== undefined &&
        child.exitCode === null &&
        child.signalCode === null &&
        once(child, 'exit');
      // Its children may be alive even if it has exited.
      kill(child, 'SIGKILL');
      await ended;
      running.delete(child);
    }
    for (const socket of [...Object.values(this.#sockets), this.#iopub]) socket.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  send(type: string, content: Json, on: 'shell' | 'control' = 'shell', metadata: Json = {}): Request {
    const id = randomUUID();
    const date = new Date().toISOString();
    const header = {
      msg_id: id,
      msg_type: type,
      session: this.#session,
      username: 'bench',
      date,
      version: '5.3',
    };
    const parts = [header, {}, metadata, content].map((part) => JSON.stringify(part));
    const request: MutableRequest = { id, sentAt: performance.now(), lines: 0, published: [] };
    this.#requests.set(id, request);
    void this.#sockets[on].send(signed(this.#key, parts));
    return request;
  }

  /** Sends a cell without waiting. */
  begin(code: string): Request {
    return this.send('execute_request', cellContent(code));
  }

  /** Runs a cell, and waits for its reply and idle status. */
  async run(code: string, limitMs: number): Promise<Request> {
    const cell = this.begin(code);
    await this.until(() => ended(cell), limitMs);
    return cell;
  }

  /** Interrupts the kernel in the way that its kernelspec declares. */
  interrupt(): void {
    if (this.#peer.interrupt === 'message') this.send('interrupt_request', {}, 'control');
    else kill(this.#process, 'SIGINT');
  }

  /** Waits until `condition` holds, checking it after each message. */
  async until(condition: () => boolean, limitMs: number): Promise<true> {
    if (condition()) return true;
    return await new Promise((resolve, reject) => {
      const settle = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(check);
      };
      const check = (): void => {
        if (condition()) resolve(true);
        else if (this.#dead) reject(new Died(this.#log));
        else return;
        settle();
      };
      const timer = setTimeout(() => {
        settle();
        reject(new TimedOut());
      }, limitMs);
      this.#waiting.add(check);
      check();
    });
  }

  #end(): void {
    this.#dead = true;
    for (const check of this.#waiting) check();
  }

  async #read(socket: Dealer | Subscriber, name: 'shell' | 'control' | 'iopub'): Promise<void> {
    for await (const frames of socket) {
      this.#note(frames, name);
      for (const check of this.#waiting) check();
    }
  }

  /** Records a message. Signatures are not verified, so that the client is not the bottleneck. */
  #note(frames: Buffer[], socket: 'shell' | 'control' | 'iopub'): void {
    const at = frames.findIndex((frame) => frame.length === 9 && frame.toString() === '<IDS|MSG>');
    const json = (index: number): Json => JSON.parse(String(frames[at + 2 + index]));
    const request = this.#requests.get(json(1).msg_id);
    if (!request) return;
    const type: string = json(0).msg_type;
    const content = json(3);
    if (socket !== 'iopub') {
      request.reply = content;
      request.replyAt = performance.now();
    } else if (type === 'status') {
      if (content.execution_state === 'idle') request.idleAt ??= performance.now();
    } else {
      const late = request.idleAt !== undefined;
      if (type === 'stream' && !late) request.lines += newlines(content.text);
      if (request.published.length < MAX_STORED) request.published.push({ type, content, late });
    }
  }
}

export function replied({ replyAt }: Request): boolean {
  return replyAt !== undefined;
}

/** Checks whether both the reply and the idle status have arrived. */
export function ended({ replyAt, idleAt }: Request): boolean {
  return replyAt !== undefined && idleAt !== undefined;
}

function newlines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
}

/** Signals a kernel's whole process group, as Jupyter does. */
function kill(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return;
  try {
    if (process.platform === 'win32') child.kill(signal);
    else process.kill(-child.pid, signal);
  } catch {
    // It has already exited.
  }
}
