/** Output beyond these limits is discarded, because the site has no file to redirect it to. */
const LIMITS = { lines: 20_000, chars: 1_000_000 };

export class Overflow {
  #lines = 0;
  #chars = 0;
  #hasWarned = false;

  /** Returns the part of `text` to display. */
  take(text: string): string {
    if (this.#isFull()) return '';
    this.#chars += text.length;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#lines += 1;
    return text;
  }

  notice(): string {
    if (this.#hasWarned || !this.#isFull()) return '';
    this.#hasWarned = true;
    return 'The output limit was reached, and the rest is discarded. Print less to see all of it.\n';
  }

  cleared(): void {
    this.#lines = 0;
    this.#chars = 0;
    this.#hasWarned = false;
  }

  end(): void {}
  flush(): void {}

  #isFull(): boolean {
    return this.#lines >= LIMITS.lines || this.#chars >= LIMITS.chars;
  }
}
