/**
 * What a cell's code and the kernel it runs in say to each other, and nothing else of either.
 *
 * - The kernel puts a `KernelBridge` at `globalThis[Symbol.for('quorumlab.kernel')]`. In a plain script there is none.
 * - A value shows itself by a method `[Symbol.for('Jupyter.display')]()`, which gives a `MimeBundle` or a promise of one
 *   (Deno's convention). Where that takes a while, a method `[Symbol.for('quorumlab.display.atOnce')]()` may give a
 *   `MimeBundle` that is seen until then.
 * - A thread that is started with the name `outlives its cell` is not ended by an interrupt of the cell.
 */

/** Representations of one thing, by MIME type: text, or a JSON value for a JSON type. */
export type MimeBundle = Readonly<Record<string, unknown>>;

/** How a bundle is displayed. */
export interface DisplayOptions {
  readonly metadata?: Readonly<Record<string, unknown>>;
  readonly transient?: { readonly display_id?: string };
  /** Whether this replaces what was displayed under the same `display_id`. */
  readonly update?: boolean;
  /** What is seen until `bundle`, a promise, is there and takes its place. */
  readonly atOnce?: MimeBundle;
}

/** What is sent through a comm. */
export interface CommMessage {
  /** An object, as JSON has it; from the page, any JSON value. */
  readonly data: unknown;
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Bytes that go along, uncopied and not as JSON. */
  readonly buffers?: readonly Uint8Array[];
}

/** One channel between the kernel and the page, open on both sides. */
export interface Comm {
  readonly id: string;
  readonly target: string;
  /** Whether neither side has closed it. */
  readonly isOpen: boolean;
  /** Sends `data`, an object as JSON has it, to the page. */
  send(data: unknown, more?: Omit<CommMessage, 'data'>): void;
  /** Calls `handler` with each message from the page. What it prints appears under the cell that set it. */
  onMessage(handler: (message: CommMessage) => void): void;
  /** Calls `handler` when the page closes the comm. */
  onClose(handler: (message: CommMessage) => void): void;
  /** Closes both ends. */
  close(data?: unknown): void;
}

/** What the kernel offers for comms. */
export interface CommBridge {
  open(target: string, message: CommMessage): Comm;
  register(target: string, opened: (comm: Comm, message: CommMessage) => void): void;
  /**
   * `handler`, whoever calls it, run as part of the cell that is running now: what it prints and throws appears
   * there, and an interrupt ends it.
   */
  guarded<Args extends unknown[]>(handler: (...args: Args) => unknown): (...args: Args) => void;
}

/** What the kernel offers to the library, at `globalThis[Symbol.for('quorumlab.kernel')]`. */
export interface KernelBridge {
  display(bundle: MimeBundle | Promise<MimeBundle>, options?: DisplayOptions): void;
  clearOutput(wait?: boolean): void;
  /** The text a value without a display of its own is shown as. */
  inspect?(value: unknown): string;
  /**
   * Runs one step of work that waits between its steps, and so hears an interrupt there: it is not ended in the middle
   * of one, unless that takes seconds.
   */
  inStep?<T>(step: () => T): T;
  /** Channels to the page. */
  readonly comms?: CommBridge;
}
