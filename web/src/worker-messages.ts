/** The interfaces between the page and the kernel's worker. */
import type { ProxyMarked, Remote } from 'comlink';
import type { SavedNotebook } from '../../dist/notebook/saved-notebooks.node.js';
import type { Drawing, Output } from '../../export/src/figure-types.js';
import type { InterruptChannel } from './stand-ins/kernel/interrupt-polling.js';

type Content = Record<string, unknown>;

export interface Header {
  readonly msg_id: string;
  readonly msg_type: string;
  readonly session: string;
}

/** A Jupyter message from the page. */
export interface Request {
  readonly header: Header;
  readonly content: Content;
  readonly metadata: Content;
  readonly buffers: readonly Uint8Array[];
}

/** A Jupyter message to the page. */
export interface OutgoingMessage {
  readonly parent: Header;
  readonly channel: 'iopub' | 'shell';
  readonly type: string;
  readonly content: Content;
  readonly metadata?: Content | undefined;
  readonly buffers?: readonly Uint8Array[] | undefined;
}

export interface Picture extends Output {
  readonly format: 'svg' | 'png' | 'pdf';
  readonly plot: Pick<Drawing, 'data' | 'layout'>;
}

export interface Rendered {
  /** SVG, or a PNG or PDF in base64. */
  readonly content: string;
  readonly warnings: readonly string[];
}

export interface File {
  readonly path: string;
  readonly format: 'text' | 'base64';
  readonly content: string;
}

/** The content of a file, or the reason why it cannot be read. */
export type FileReply = Omit<File, 'path'> | { readonly problem: string };

export interface Page {
  answer(answer: OutgoingMessage): void;
  draw(picture: Picture): Promise<Rendered>;
  /** Its path is relative to the notebook. */
  save(file: File): Promise<void>;
  /** Returns the reader's notebooks as last saved. */
  notebooks(): Promise<readonly SavedNotebook[]>;
}

export interface KernelWorker {
  begin(channel: InterruptChannel, page: Remote<Page & ProxyMarked>): void;
  useCompiler(port: MessagePort): void;
  /** Resolves when the page has received every reply. */
  serve(request: Request): Promise<void>;
  /** Passes on the content of a `save_reply`, for which the running cell waits. */
  confirmSave(content: Record<string, unknown>): void;
  interrupt(): void;
}
