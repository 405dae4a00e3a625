interface Scope {
  /** The enclosing scope. If that is muted, so is this one. */
  readonly outer: Scope | undefined;
  /** The real console. */
  readonly console: unknown;
  /** Evaluated at the first attempt to print, then replaced by its result. */
  mayPrint: (() => boolean) | boolean;
  prints: boolean;
}

let current: Scope | undefined;

function notePrint(scope: Scope): boolean {
  scope.prints = true;
  if (typeof scope.mayPrint === 'function') scope.mayPrint = scope.mayPrint();
  return scope.mayPrint && (scope.outer === undefined || notePrint(scope.outer));
}

const consoleProxy = new Proxy(
  {},
  {
    get:
      (_, method) =>
      (...args: unknown[]) => {
        if (current !== undefined && notePrint(current))
          Reflect.get(Object(current.console), method)?.apply(current.console, args);
      },
  },
);

/**
 * Runs `work` with console output suppressed, unless `mayPrint` allows it. A handler that is called twice for the
 * purity check therefore prints once. Output is not buffered, so it appears even if the handler never returns.
 *
 * This temporarily replaces the global console, which works in Node, in browsers and in notebook cells (they share the
 * library's global object).
 *
 * @param mayPrint called at the first attempt to print
 * @returns the result of `work`, and whether it tried to print
 */
export function runMuted<Result>(
  work: () => Result,
  mayPrint: () => boolean = () => false,
): { readonly answer: Result; readonly prints: boolean } {
  const { console } = globalThis as { readonly console?: unknown };
  const before = current;
  const outer = console === consoleProxy ? before : undefined;
  const scope: Scope = {
    outer,
    console: outer === undefined ? console : outer.console,
    mayPrint,
    prints: false,
  };
  current = scope;
  // Swapping the console takes longer than most handlers, so only the outermost scope does it. A read-only console
  // stays in place and prints.
  if (outer === undefined) Reflect.set(globalThis, 'console', consoleProxy);
  try {
    return { answer: work(), prints: scope.prints };
  } finally {
    if (outer === undefined) Reflect.set(globalThis, 'console', console);
    current = before;
  }
}
