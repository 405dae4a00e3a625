/** The web APIs that cells can use on the site. */
interface Console {
  log(...values: unknown[]): void;
  info(...values: unknown[]): void;
  debug(...values: unknown[]): void;
  warn(...values: unknown[]): void;
  error(...values: unknown[]): void;
  dir(value: unknown, options?: object): void;
}
declare const console: Console;
declare function setTimeout<Given extends unknown[]>(
  work: (...given: Given) => void,
  ms?: number,
  ...given: Given
): number;
/** Accepts the `resolve` of a promise, as Node's declarations do. */
declare function setTimeout(work: (nothing: undefined) => void, ms?: number): number;
declare function clearTimeout(id: number | undefined): void;
declare function setInterval<Given extends unknown[]>(
  work: (...given: Given) => void,
  ms?: number,
  ...given: Given
): number;
declare function clearInterval(id: number | undefined): void;
declare function queueMicrotask(work: () => void): void;
declare function structuredClone<Value>(value: Value): Value;
declare const performance: { now(): number };
declare class URL {
  constructor(url: string, base?: string | URL);
  readonly href: string;
  readonly pathname: string;
}
declare class TextEncoder {
  encode(text?: string): Uint8Array;
}
declare class TextDecoder {
  decode(bytes?: Uint8Array): string;
}
