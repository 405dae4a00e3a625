/** What the kernel adds to the metadata of outputs. */
import type { Content } from '../protocol/wire-format.js';

/** The metadata of a display that only says what the kernel is doing. The workbook's JupyterLab does not save it. */
export const TRANSIENT = { quorumlab: { transient: true } } as const;

export function getDisplayId(content: Content): unknown {
  return (content.transient as { display_id?: unknown } | undefined)?.display_id;
}

/** Puts a cell's stamp, which identifies the lines behind its outputs, into their metadata. */
export class OutputStamp {
  readonly #stamp: string;
  readonly #displayIds = new Set<unknown>();
  /** What the cell has shown since it last cleared its output. */
  #shown: 'nothing' | 'text' | 'stamp' = 'nothing';

  constructor(stamp: string) {
    this.#stamp = stamp;
  }

  /** Whether the cell has printed text, and no output with metadata. */
  get isMissing(): boolean {
    return this.#shown === 'text';
  }

  /** Returns the content with which to publish the cell's next message. */
  addTo(type: string, content: Content): Content {
    if (type === 'clear_output') this.#shown = 'nothing';
    if (type === 'stream' && this.#shown === 'nothing') this.#shown = 'text';
    if (content.metadata === TRANSIENT) return content;
    if (type === 'display_data' || type === 'execute_result') {
      this.#displayIds.add(getDisplayId(content));
      this.#shown = 'stamp';
    } else if (type !== 'update_display_data' || !this.#displayIds.has(getDisplayId(content))) {
      // An update of another cell's display is behind neither cell's lines alone, so it gets no stamp.
      return content;
    }
    return { ...content, metadata: { ...(content.metadata as object), quorumlab_stamp: this.#stamp } };
  }
}
