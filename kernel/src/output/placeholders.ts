/** The placeholders of one cell: displays that have been sent, and whose full content is still rendering. */
import type { Content } from '../protocol/wire-format.js';

/** Renders the full content. The promise must not reject; it resolves to null if there is none. */
export type Render = () => Promise<Content | null>;

interface Placeholder {
  readonly renderAgain: Render;
  /** False if it is an update, whose display may belong to another cell. */
  readonly isNew: boolean;
}

export class Placeholders {
  readonly #update: (content: Content) => void;
  readonly #byDisplayId = new Map<string, Placeholder>();
  #hasCleared = false;

  constructor(update: (content: Content) => void) {
    this.#update = update;
  }

  get isEmpty(): boolean {
    return this.#byDisplayId.size === 0;
  }

  /** Replaces the placeholder that has just been sent, once `rendered` resolves. */
  add(id: string, placeholder: Placeholder, rendered: ReturnType<Render>): Promise<void> {
    // A clear may wait for the next output, so only now are the earlier frames of an animation certainly gone.
    if (this.#hasCleared && placeholder.isNew) {
      for (const [earlier, { isNew }] of this.#byDisplayId) if (isNew) this.forget(earlier);
      this.#hasCleared = false;
    }
    this.#byDisplayId.set(id, placeholder);
    return this.#replace(id, placeholder, rendered);
  }

  /** Keeps a rendering from overwriting newer content of its display. */
  forget(id: string): void {
    this.#byDisplayId.delete(id);
  }

  /** Records a `clear_output`. */
  cleared(): void {
    this.#hasCleared = true;
  }

  /**
   * Renders the remaining contents again, because an interrupt makes V8 drop the microtasks that would have continued them.
   * They take turns, so that a later cell's figure does not wait for all of them.
   */
  async renderAgain(): Promise<void> {
    for (const [id, placeholder] of this.#byDisplayId)
      await this.#replace(id, placeholder, placeholder.renderAgain());
  }

  async #replace(id: string, placeholder: Placeholder, rendered: ReturnType<Render>): Promise<void> {
    const content = await rendered;
    if (!content || this.#byDisplayId.get(id) !== placeholder) return;
    this.forget(id);
    this.#update(content);
  }
}
