interface Hearing {
  /** The work that this is a part of: what is not heard there is not heard here. */
  readonly outer: Hearing | undefined;
  /** Where it prints, if it may. */
  readonly console: unknown;
  /** Asked at the first try to print; then its answer. */
  isHeard: (() => boolean) | boolean;
  prints: boolean;
}

let now: Hearing | undefined;

function isHeard(hearing: Hearing): boolean {
  hearing.prints = true;
  if (typeof hearing.isHeard === 'function') hearing.isHeard = hearing.isHeard();
  return hearing.isHeard && (hearing.outer === undefined || isHeard(hearing.outer));
}

const listening = new Proxy(
  {},
  {
    get:
      (_, method) =>
      (...args: unknown[]) => {
        if (now !== undefined && isHeard(now))
          Reflect.get(Object(now.console), method)?.apply(now.console, args);
      },
  },
);

/**
 * Does some work and lets it print only where it is to be heard. So a handler that is called twice, to check that it answers the
 * same, prints once; and it does so at once, even where it never returns.
 *
 * Meanwhile the global console is another one: in Node, in a browser, and in a notebook's cells, which share the library's
 * global object.
 *
 * @param isHeard asked when it first tries to print
 * @returns the answer of the work, and whether it tried to print
 */
export function runMuted<Answer>(
  work: () => Answer,
  isHeard: () => boolean = () => false,
): { readonly answer: Answer; readonly prints: boolean } {
  const { console } = globalThis as { readonly console?: unknown };
  const before = now;
  const outer = console === listening ? before : undefined;
  const hearing: Hearing = {
    outer,
    console: outer === undefined ? console : outer.console,
    isHeard,
    prints: false,
  };
  now = hearing;
  // To exchange the console takes longer than most handlers. Where it cannot be replaced, it stays and prints.
  if (outer === undefined) Reflect.set(globalThis, 'console', listening);
  try {
    return { answer: work(), prints: hearing.prints };
  } finally {
    if (outer === undefined) Reflect.set(globalThis, 'console', console);
    now = before;
  }
}
