/** Names, with the numbers, texts or truth values that stand beside them; undefined where none does. */
export type ParameterDefaults = { readonly [name: string]: number | string | boolean | undefined };

/**
 * What a function reads of its argument, `({ nodes = 3, loss } = {}) => …`: the names in their order, with their defaults.
 * Those that it will only read later, `options.nodes` in a handler, are found in its text.
 */
export const inferParameters = (make: (given: object) => unknown): ParameterDefaults =>
  inferParametersFromSource(textOf(make), namesRead(make));

/** The names that a function reads of its argument at once. */
function namesRead(make: (given: object) => unknown): Set<string> {
  const names = new Set<string>();
  const asked = new Proxy(
    {},
    {
      get(_, name) {
        if (typeof name === 'string') names.add(name);
        return undefined;
      },
    },
  );
  try {
    make(asked);
  } catch {
    // Without a value for each of its parameters it may not get far: the names are read by then.
  }
  return names;
}

/** The same where the function itself is not to be had: of its text, and the names that it reads at once. */
export function inferParametersFromSource(text: string, read: Iterable<string>): ParameterDefaults {
  const names = new Set(read);
  const argument = /^\(?\s*([\w$]+)/.exec(parametersIn(text))?.[1];
  if (argument !== undefined) {
    const later = new RegExp(`(?<![\\w$.])${argument.replaceAll('$', '\\$')}\\??\\.([\\w$]+)`, 'g');
    for (const [, name] of text.matchAll(later)) names.add(name as string);
  }
  return Object.fromEntries([...names].map((name) => [name, defaultOf(name, parametersIn(text))]));
}

/** Whether a function has several parameters, `(nodes, loss) => …`, in place of one object with all of them. */
export const takesPositionalParameters = (make: (...given: never[]) => unknown): boolean =>
  /^\(\s*[\w$]+\s*(=[^,(){}]*)?,/.test(parametersIn(textOf(make)));

const textOf = (make: (...given: never[]) => unknown): string =>
  Function.prototype.toString.call(make).replace(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm, '');

/** The text from a function's parameters on, without `async` and `function` and its name. */
const parametersIn = (text: string): string => text.replace(/^(async\b\s*)?(function\b[^(]*)?/, '');

/** The default of a name among destructured parameters, where it is written as a literal. */
function defaultOf(name: string, parameters: string): number | string | boolean | undefined {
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
