import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseHTML } from 'linkedom';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import {
  collectDiagnostics,
  findHiddenFigures,
  instrument,
  type Node,
  parse,
  parseExpectation,
  runExample,
  ts,
} from './expected-values.js';

/**
 * The examples in the documentation of the public names, run as cells are: compiled by the compiler that the
 * notebooks use, against the package as it is built. A line that ends in `// value` must have that value.
 */

vi.setConfig({ testTimeout: 60_000, hookTimeout: 120_000 });

const repository = resolve(import.meta.dirname, '..', '..');

const library: Record<string, unknown> = await import(join(repository, 'dist', 'index.js'));

const parsed = new Map<string, Node>();
const sourceOf = (path: string): Node => {
  if (!parsed.has(path)) parsed.set(path, parse(path, ts.sys.readFile(path)));
  return parsed.get(path);
};

interface Public {
  readonly name: string;
  readonly type: boolean;
  readonly file: string;
}

/** The names that an index file exports; a name listed after `export *` takes the place of the others. */
function listExports(index: string): Public[] {
  const statements: Node[] = sourceOf(index).statements.filter(ts.isExportDeclaration);
  const targetOf = (statement: Node) =>
    resolve(dirname(index), statement.moduleSpecifier.text.replace(/\.js$/, '.ts'));
  const starred = statements.filter((one) => !one.exportClause).flatMap((one) => listExports(targetOf(one)));
  const listed = statements.flatMap((statement) =>
    (statement.exportClause?.elements ?? []).map((element: Node): Public => {
      const name = element.name.text;
      const file = targetOf(statement);
      if (file.endsWith('index.ts')) return listExports(file).find((one) => one.name === name) as Public;
      return { name, type: statement.isTypeOnly || element.isTypeOnly, file };
    }),
  );
  return [...new Map([...starred, ...listed].map((one) => [one.name, one])).values()];
}

const publics: readonly Public[] = listExports(join(repository, 'src', 'index.ts'));
const values = publics.filter(({ type }) => !type);

/** The declaration of a public name, which has its doc comment. */
function declarationOf({ name, file }: Public): Node {
  for (const statement of sourceOf(file).statements) {
    if (statement.name?.text === name) return statement;
    const declared = statement.declarationList?.declarations.some((one: Node) => one.name.text === name);
    if (declared) return statement;
  }
  throw new Error(`${file} does not declare ${name}`);
}

const docOf = (one: Public): Node => declarationOf(one).jsDoc?.at(-1);
const exampleOf = (one: Public): string | undefined => {
  const tag = docOf(one)?.tags?.find((tag: Node) => tag.tagName.text === 'example');
  return tag === undefined ? undefined : ts.getTextOfJSDocComment(tag.comment);
};

let problems: ReadonlyMap<string, readonly string[]>;
let folder: string;
const home = process.cwd();

beforeAll(() => {
  // All examples are compiled at once: each is a cell of its own, that imports what it does not declare.
  const cells = new Map<string, string>();
  for (const one of values) {
    const example = exampleOf(one);
    if (example === undefined) continue;
    const own = new Set(
      parse('example.ts', example).statements.flatMap((statement: Node) => [
        statement.name?.text,
        ...(statement.declarationList?.declarations.map((each: Node) => each.name.text) ?? []),
        ...(statement.importClause?.namedBindings.elements.map((each: Node) => each.name.text) ?? []),
      ]),
    );
    // Importing every public name into every example would take most of the compiler's time.
    const words = new Set(example.match(/\w+/g));
    const used = publics.filter(({ name }) => words.has(name) && !own.has(name));
    const names = (kind: boolean) => used.filter(({ type }) => type === kind).map(({ name }) => name);
    const imports =
      `import { ${names(false).join(', ')} } from 'quorumlab'; ` +
      `import type { ${names(true).join(', ')} } from 'quorumlab'; `;
    cells.set(join(repository, 'test', 'examples', `${one.name}.example.ts`), `${imports}\n${example}`);
  }
  problems = collectDiagnostics(cells, findHiddenFigures);
  // Examples save their files in a temporary folder.
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-examples-'));
  process.chdir(folder);
});

afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true, force: true });
});

test.each<[string, unknown, unknown]>([
  ['0.746…', 0.7461, 0.7451],
  ['about 0.5', 0.509, 0.511],
  ['[8]: exactly the last', [8], [7]],
  ["'text'", 'text', 'other'],
  ['true', true, 1],
  ['undefined', undefined, null],
  ['-1, below zero', -1, 1],
  ["{ a: [null, 'b'] } (so)", { a: [null, 'b'] }, { a: [null] }],
])(
  'the expected-value comment "// %s" accepts the matching value and rejects a wrong one',
  (comment, right, wrong) => {
    parseExpectation(comment)(right);
    expect(() => parseExpectation(comment)(wrong)).toThrow();
  },
);

test('parseExpectation rejects a comment that does not start with a value', () => {
  expect(() => parseExpectation('three messages')).toThrow(/no value/);
});

test('instrument() finds every expression whose trailing comment states an expected value', () => {
  const { code, claims } = instrument(
    "const a = 1; // not this\na + 1;   // 2\nf(\n  a,\n)   // 'x'\nconsole.log(a);   // 1\n// nor this\n",
  );
  expect(claims).toEqual([
    { line: 'a + 1', comment: '2' },
    { line: 'f(\n  a,\n)', comment: "'x'" },
    { line: 'a', comment: '1' },
  ]);
  expect(code).toContain('told(a + 1);');
});

test.each(values.map((one) => [one.name, one] as const))('%s has a doc comment', (_, one) => {
  const doc = docOf(one);
  expect(doc, `${one.name} needs a doc comment`).toBeDefined();
  expect(ts.getTextOfJSDocComment(doc.comment)?.length).toBeGreaterThan(20);
});

test.each(values.map((one) => [one.name, one] as const))(
  '%s has an example that compiles, shows its figures and produces the stated values',
  async (name, one) => {
    const example = exampleOf(one);
    expect(example, `${name} needs an @example`).toBeDefined();
    expect(problems.get(join(repository, 'test', 'examples', `${name}.example.ts`))).toEqual([]);

    const { claims, actualValues } = await runExample(example as string, library);
    expect(actualValues).toHaveLength(claims.length);
    for (const [i, { line, comment }] of claims.entries()) {
      try {
        parseExpectation(comment)(actualValues[i]);
      } catch (error) {
        throw new Error(`${line}   // ${comment}\nis ${JSON.stringify(actualValues[i])}`, { cause: error });
      }
    }
  },
);

test("the module in widget()'s example renders the initial state and every change", async () => {
  const example = exampleOf(values.find(({ name }) => name === 'widget') as Public) as string;
  const esm = /`([^`]+)`/.exec(example)?.[1] as string;
  const { document } = parseHTML('<main>');
  vi.stubGlobal('document', document);
  try {
    const module = await import(`data:text/javascript,${encodeURIComponent(esm)}`);
    // The page's side of the state, as anywidget gives it to a module.
    const state: Record<string, number> = { loss: 0.2, success: 0.5 };
    const listeners = new Map<string, () => void>();
    const saved = vi.fn();
    const set = (key: string, value: number) => {
      state[key] = value;
      listeners.get(`change:${key}`)?.();
    };
    const model = {
      get: (key: string) => state[key],
      set,
      save_changes: saved,
      on: (event: string, heard: () => void) => listeners.set(event, heard),
    };
    const el = document.querySelector('main') as HTMLElement;
    module.default.render({ model, el });
    const slider = el.querySelector('input') as HTMLInputElement;
    expect([slider.value, el.textContent]).toEqual(['0.2', expect.stringContaining('0.5')]);
    set('loss', 0.75);
    set('success', 0.25);
    expect([slider.value, el.textContent]).toEqual(['0.75', expect.stringContaining('0.25')]);
    // The reader drags it.
    slider.value = '1';
    slider.dispatchEvent(new document.defaultView!.Event('input'));
    expect(state.loss).toBe(1);
    expect(saved).toHaveBeenCalled();
  } finally {
    vi.unstubAllGlobals();
  }
});
