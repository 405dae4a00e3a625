/** What the page and the kernel's worker ask of each other. */
import type { ProxyMarked, Remote } from 'comlink';
import type { SavedNotebook } from '../../dist/notebook/notebooks.node.js';
import type { File, Picture, Rendered } from './site/render-figure.js';
import type { Line } from './stand-ins/kernel/interrupt-polling.js';

type Content = Record<string, unknown>;

export interface Header {
  readonly msg_id: string;
  readonly msg_type: string;
  readonly session: string;
}

/** A message of Jupyter's, from the page. */
export interface Request {
  readonly header: Header;
  readonly content: Content;
  readonly metadata: Content;
  readonly buffers: readonly Uint8Array[];
}

/** A message of Jupyter's, to the page; `last` where nothing else answers the request. */
export interface OutgoingMessage {
  readonly parent: Header;
  readonly channel: 'iopub' | 'shell';
  readonly type: string;
  readonly content: Content;
  readonly metadata?: Content | undefined;
  readonly buffers?: readonly Uint8Array[] | undefined;
}

export interface Page {
  answer(answer: OutgoingMessage): void;
  draw(picture: Picture): Promise<Rendered>;
  save(file: File): Promise<void>;
  /** As they were last saved. */
  notebooks(): Promise<readonly SavedNotebook[]>;
}

export interface KernelWorker {
  begin(line: Line, page: Remote<Page & ProxyMarked>): void;
  useCompiler(port: MessagePort): void;
  /** Until all is answered. */
  serve(request: Request): Promise<void>;
  interrupt(): void;
}
