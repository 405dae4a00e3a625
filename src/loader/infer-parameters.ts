/** Parameter names with their literal defaults, or undefined if there is none. */
export type ParameterDefaults = { readonly [name: string]: number | string | boolean | undefined };

/**
 * Infers the parameters and defaults of a function such as `({ nodes = 3, loss } = {}) => …`. Properties that it reads
 * only later, such as `options.nodes` in a handler, are found in its source.
 */
export const inferParameters = (make: (given: object) => unknown): ParameterDefaults =>
  inferParametersFromSource(readSource(make), traceReads(make));

/** Calls a function to find the properties that it reads from its argument. */
function traceReads(make: (given: object) => unknown): Set<string> {
  const names = new Set<string>();
  const tracer = new Proxy(
    {},
    {
      get(_, name) {
        if (typeof name === 'string') names.add(name);
        return undefined;
      },
    },
  );
  try {
    make(tracer);
  } catch {
    // It may fail without real values, but it has read the names by then.
  }
  return names;
}

/** Infers parameters from a function's source and the names that a call read, for a function in a sandbox. */
export function inferParametersFromSource(text: string, read: Iterable<string>): ParameterDefaults {
  const names = new Set(read);
  const argument = /^\(?\s*([\w$]+)/.exec(skipToParameters(text))?.[1];
  if (argument !== undefined) {
    const later = new RegExp(`(?<![\\w$.])${argument.replaceAll('$', '\\$')}\\??\\.([\\w$]+)`, 'g');
    for (const [, name] of text.matchAll(later)) names.add(name as string);
  }
  return Object.fromEntries([...names].map((name) => [name, findDefault(name, skipToParameters(text))]));
}

/** Whether a function takes positional parameters, `(nodes, loss) => …`, instead of one object. */
export const takesPositionalParameters = (make: (...given: never[]) => unknown): boolean =>
  /^\(\s*[\w$]+\s*(=[^,(){}]*)?,/.test(skipToParameters(readSource(make)));

const readSource = (make: (...given: never[]) => unknown): string =>
  Function.prototype.toString.call(make).replace(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm, '');

/** Removes everything before a function's parameter list. */
const skipToParameters = (text: string): string => text.replace(/^(async\b\s*)?(function\b[^(]*)?/, '');

/** Returns the default of a destructured parameter, if it is a literal. */
function findDefault(name: string, parameters: string): number | string | boolean | undefined {
  const within = /^\(\s*\{([^}]*)\}/.exec(parameters)?.[1] ?? '';
  const escaped = name.replaceAll('$', '\\$');
  const literal = new RegExp(
    `(?:^|,)\\s*${escaped}\\s*(?::\\s*[\\w$]+\\s*)?=\\s*('[^']*'|"[^"]*"|[^,]*)`,
  ).exec(within);
  const text = literal?.[1]?.trim().replaceAll('_', '') ?? '';
  if (/^['"]/.test(text)) return literal?.[1]?.trim().slice(1, -1);
  if (text === 'true' || text === 'false') return text === 'true';
  return text === '' || Number.isNaN(Number(text)) ? undefined : Number(text);
}
