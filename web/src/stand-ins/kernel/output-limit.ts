/** What a cell prints beyond what a page can bear is not kept: there is no file that could take it. */
const SHOWN = { lines: 20_000, chars: 1_000_000 };

export class Overflow {
  #lines = 0;
  #chars = 0;
  #isTold = false;

  /** The part of `text` that is shown. */
  take(text: string): string {
    if (this.#isFull()) return '';
    this.#chars += text.length;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#lines += 1;
    return text;
  }

  notice(): string {
    if (this.#isTold || !this.#isFull()) return '';
    this.#isTold = true;
    return 'This is too much for a page: the rest of the output is not kept.\n';
  }

  cleared(): void {
    this.#lines = 0;
    this.#chars = 0;
    this.#isTold = false;
  }

  end(): void {}
  flush(): void {}

  #isFull(): boolean {
    return this.#lines >= SHOWN.lines || this.#chars >= SHOWN.chars;
  }
}
