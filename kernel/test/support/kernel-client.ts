/**
 * A Jupyter client that starts the real kernel and talks to its sockets. It has its own wire implementation, so that
 * it does not share the kernel's bugs.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Dealer, Request, Subscriber } from 'zeromq';
import { kernelCommand } from '../../../scripts/lib/kernel-command.mjs';
import { PATIENCE } from '../../../test/patience.js';
import { freePorts } from './free-ports.js';
import { cellContent, signed } from './signed-messages.js';

export const repo = fileURLToPath(new URL('../../..', import.meta.url));

// biome-ignore lint/suspicious/noExplicitAny: messages are whatever the kernel sent.
type Json = any;

export interface Received {
  readonly type: string;
  readonly content: Json;
  readonly parent: string;
  readonly metadata: Json;
  readonly buffers: readonly Buffer[];
}

export interface StartOptions {
  readonly cwd?: string;
  /** Additional environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  readonly start?: Start;
}

/** A cell's reply, and everything that it published between busy and idle. */
export interface Answer {
  readonly reply: Json;
  readonly published: Received[];
  /** Its outputs, without status and input messages, and with consecutive stream messages merged. */
  readonly outputs: Received[];
  readonly stdout: string;
  readonly stderr: string;
}

type Start = (command: string, args: string[], options: SpawnOptions) => ChildProcess;

/** By default, ZeroMQ retries only every 100 ms. */
const SOON = { reconnectInterval: 5 };

/** How long the last messages of a kernel that has exited may take to arrive. */
const DRAIN_MS = 10_000;

export class Client {
  readonly #key = randomUUID();
  readonly #session = randomUUID();
  readonly #published = new Map<string, Received[]>();
  readonly #replies = new Map<string, Received>();
  #wake: () => void = () => {};
  #changed: Promise<void> = new Promise(() => {});
  /** Set once the kernel has exited or hung, so that the remaining tests of a file do not each wait for it. */
  #failure: Error | undefined;
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorumlab-kernel-'));
  readonly shell = new Dealer(SOON);
  readonly control = new Dealer(SOON);
  readonly stdin = new Dealer(SOON);
  readonly #iopub = new Subscriber(SOON);
  readonly #heartbeat = new Request(SOON);
  process!: ChildProcess;
  /** What the kernel wrote to its own stderr. */
  log = '';

  /** Unanswered input requests. */
  readonly questions: string[] = [];
  /** Types of everything that came on iopub, in order. */
  readonly seen: string[] = [];

  /** Starts a kernel in `cwd`. `start` replaces `spawn`. */
  static async start(options: StartOptions | string = {}): Promise<Client> {
    const client = new Client();
    try {
      await client.#start(typeof options === 'string' ? { cwd: options } : options);
      return client;
    } catch (error) {
      await client.close();
      // Another program took one of the ports before the kernel did.
      if (client.log.includes('Address already in use')) return await Client.start(options);
      throw error;
    }
  }

  private constructor() {
    this.#renew();
  }

  #renew(): void {
    this.#changed = new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  async #start({ cwd = repo, env, start = spawn }: StartOptions): Promise<void> {
    const names = ['shell', 'control', 'iopub', 'stdin', 'hb'] as const;
    const ports = await freePorts(names.length);
    const port = Object.fromEntries(names.map((name, at) => [name, ports[at]])) as Record<
      (typeof names)[number],
      number
    >;
    const file = join(this.#folder, 'connection.json');
    writeFileSync(
      file,
      JSON.stringify({
        transport: 'tcp',
        ip: '127.0.0.1',
        key: this.#key,
        signature_scheme: 'hmac-sha256',
        ...Object.fromEntries(names.map((name) => [`${name}_port`, port[name]])),
      }),
      { mode: 0o600 },
    );
    const [program, ...args] = kernelCommand(process.execPath, repo, file);
    this.process = start(program, args, {
      cwd,
      // The kernel exits with this process.
      env: { ...process.env, JPY_PARENT_PID: String(process.pid), ...env },
    });
    this.process.stderr?.on('data', (text: Buffer) => {
      this.log += text.toString();
      this.#notify();
    });
    this.process.on('close', (code, signal) => {
      setTimeout(() => this.#fail(`The kernel exited with ${signal ?? `code ${code}`}.`), DRAIN_MS).unref();
    });
    // The kernel sends input requests to the identity that sent the cell.
    for (const socket of [this.shell, this.stdin]) socket.routingId = this.#session;
    this.#iopub.subscribe();
    this.#iopub.connect(`tcp://127.0.0.1:${port.iopub}`);
    this.shell.connect(`tcp://127.0.0.1:${port.shell}`);
    this.control.connect(`tcp://127.0.0.1:${port.control}`);
    this.stdin.connect(`tcp://127.0.0.1:${port.stdin}`);
    this.#heartbeat.connect(`tcp://127.0.0.1:${port.hb}`);
    for (const socket of [this.shell, this.control]) void this.#read(socket);
    void this.#hear();
    void this.#listen();
    // The subscription may miss the first messages, so retry until an idle status arrives, as real clients do.
    for (;;) {
      const id = await this.send('kernel_info_request', {});
      let isOverdue = false;
      setTimeout(() => {
        isOverdue = true;
        this.#notify();
      }, 100);
      await this.until(() => this.#idle(id) || isOverdue);
      if (this.#idle(id)) return;
      if (this.process.exitCode !== null) throw new Error(`the kernel did not start: ${this.log}`);
    }
  }

  /** Stops the kernel if it is running, and cleans up. */
  async close(): Promise<void> {
    if (this.process.exitCode === null && this.process.signalCode === null) {
      this.process.kill('SIGKILL');
      await once(this.process, 'exit');
    }
    for (const socket of [this.shell, this.control, this.stdin, this.#iopub, this.#heartbeat]) socket.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  /** Frames of a signed message. */
  frames(id: string, type: string, content: Json, metadata: Json = {}): string[] {
    const header = {
      msg_id: id,
      msg_type: type,
      session: this.#session,
      username: 'test',
      date: new Date().toISOString(),
      version: '5.3',
    };
    const parts = [header, {}, metadata, content].map((part) => JSON.stringify(part));
    return signed(this.#key, parts);
  }

  async send(
    type: string,
    content: Json,
    on: 'shell' | 'control' = 'shell',
    buffers: readonly Buffer[] = [],
  ): Promise<string> {
    const id = randomUUID();
    await this[on].send([...this.frames(id, type, content), ...buffers]);
    return id;
  }

  /** Sends a request, and waits for its reply and its idle. */
  async ask(type: string, content: Json, on: 'shell' | 'control' = 'shell'): Promise<Answer> {
    return await this.answer(await this.send(type, content, on));
  }

  /** Answers an input request. */
  async reply(value: string): Promise<void> {
    await this.stdin.send(this.frames(randomUUID(), 'input_reply', { value }));
  }

  /** Sends a cell without waiting. */
  async begin(code: string, options: Json = {}): Promise<string> {
    return await this.send('execute_request', { ...cellContent(code), ...options });
  }

  /** Runs a cell. */
  async run(code: string, options: Json = {}): Promise<Answer> {
    return await this.answer(await this.begin(code, options));
  }

  /** Runs a cell with its URI in the metadata, as VS Code's Jupyter extension does. */
  async runAt(cellId: string, code: string): Promise<Answer> {
    return await this.runWithMetadata({ cellId }, code);
  }

  async runWithMetadata(metadata: Json, code: string): Promise<Answer> {
    return await this.answer(await this.beginWithMetadata(metadata, code));
  }

  async beginWithMetadata(metadata: Json, code: string, options: Json = {}): Promise<string> {
    const id = randomUUID();
    await this.shell.send(this.frames(id, 'execute_request', { ...cellContent(code), ...options }, metadata));
    return id;
  }

  async answer(id: string): Promise<Answer> {
    await this.until(() => this.#replies.has(id) && this.#idle(id));
    const published = this.#published.get(id) ?? [];
    const outputs: Received[] = [];
    for (const message of published) {
      if (message.type === 'status' || message.type === 'execute_input') continue;
      const last = outputs.at(-1);
      // Merge streams as real clients do, because message boundaries are arbitrary.
      if (
        message.type === 'stream' &&
        last?.type === 'stream' &&
        last.content.name === message.content.name
      ) {
        const text = last.content.text + message.content.text;
        outputs[outputs.length - 1] = { ...last, content: { ...last.content, text } };
      } else {
        outputs.push(message);
      }
    }
    const text = (name: string): string =>
      outputs
        .map(({ type, content }) => (type === 'stream' && content.name === name ? content.text : ''))
        .join('');
    return {
      reply: this.#replies.get(id)?.content,
      published,
      outputs,
      stdout: text('stdout'),
      stderr: text('stderr'),
    };
  }

  /** Everything published so far for a request. */
  published(id: string): readonly Received[] {
    return this.#published.get(id) ?? [];
  }

  /** The same without status. */
  under(id: string): readonly Received[] {
    return this.published(id).filter(({ type }) => type !== 'status');
  }

  /** What it has printed so far, on both streams. */
  printed(id: string): string {
    return this.published(id)
      .map(({ type, content }) => (type === 'stream' ? content.text : ''))
      .join('');
  }

  /** Waits until `condition` holds, checking it after each message. Throws if the kernel has exited or hung. */
  async until(condition: () => boolean): Promise<void> {
    const timeout = setTimeout(() => this.#fail(`Waited ${PATIENCE / 1000} s for the kernel.`), PATIENCE);
    try {
      while (!condition()) {
        if (this.#failure) throw this.#failure;
        await this.#changed;
      }
    } finally {
      clearTimeout(timeout);
    }
  }

  #fail(reason: string): void {
    this.#failure ??= new Error(`${reason} Its log:\n${this.log}`);
    this.#notify();
  }

  async beat(text: string): Promise<string> {
    await this.#heartbeat.send(text);
    const [answer] = await this.#heartbeat.receive();
    return String(answer);
  }

  #idle(id: string): boolean {
    return this.published(id).some(
      ({ type, content }) => type === 'status' && content.execution_state === 'idle',
    );
  }

  #notify(): void {
    const wake = this.#wake;
    this.#renew();
    wake();
  }

  #parse(frames: Buffer[]): Received {
    const at = frames.findIndex((frame) => frame.toString() === '<IDS|MSG>');
    const parts = frames.slice(at + 2);
    // The signature covers all but the buffers.
    const texts = parts.slice(0, 4);
    const [, signature] = signed(this.#key, texts);
    if (signature !== String(frames[at + 1])) throw new Error('the kernel signed wrongly');
    const [header, parent, metadata, content] = texts.map((part) => JSON.parse(part.toString()));
    return {
      type: header.msg_type,
      content,
      parent: parent.msg_id,
      metadata,
      buffers: parts.slice(4),
    };
  }

  async #read(socket: Dealer): Promise<void> {
    for await (const frames of socket) {
      const message = this.#parse(frames);
      this.#replies.set(message.parent, message);
      this.#notify();
    }
  }

  async #hear(): Promise<void> {
    for await (const frames of this.stdin) {
      this.questions.push(this.#parse(frames).content.prompt);
      this.#notify();
    }
  }

  async #listen(): Promise<void> {
    for await (const frames of this.#iopub) {
      const message = this.#parse(frames);
      this.seen.push(message.type);
      const list = this.#published.get(message.parent) ?? [];
      this.#published.set(message.parent, list);
      list.push(message);
      this.#notify();
    }
  }
}
