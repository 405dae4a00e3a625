const MAX_CALLS = 512;
const MAX_CALL_CHARS = 20_000;

/** An evenly spaced sample of the calls into a sandbox. Its size is bounded however many calls there are. */
export class CallSample {
  calls: { readonly request: string; readonly reply: string }[] = [];
  private count = 0;
  private stride = 1;
  private readonly functions: number;

  /** @param functions the number of functions that exist when the calls are replayed */
  constructor(functions: number) {
    this.functions = functions;
  }

  add(id: number, request: string, reply: string): void {
    if (id >= this.functions || this.count++ % this.stride !== 0) return;
    // References and cached values would have other ids in a replay.
    if (request.includes('"$"') || /"\$":"(function|rounds|class|object)"/.test(reply)) return;
    if (request.length + reply.length > MAX_CALL_CHARS) return;
    if (this.calls.push({ request, reply }) < MAX_CALLS) return;
    this.calls = this.calls.filter((_, i) => i % 2 === 0);
    this.stride *= 2;
  }
}
