/** Nothing depends on Python's default encoding, which on Windows is a legacy code page such as cp1252. */
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'rolldown/parseAst';
import { expect, test } from 'vitest';
import { formatJupyterJson } from '../../kernel/src/util/jupyter-json.mjs';
import { listFiles } from '../../scripts/lib/build-stamp.mjs';
import { environment } from '../../scripts/lib/child-environment.mjs';
import { places, resolvePaths } from '../../scripts/lib/paths.mjs';
import { preparePrivateFolder } from '../../scripts/lib/private-folder.mjs';
import { writeJupyterFiles } from '../../scripts/lib/write-jupyter-config.mjs';
import { folderWith } from '../support/temp-folder.js';

/** Has letters in cp1252, outside it, and beyond U+FFFF. */
const USER = 'Zoë Ł 𠮷田';

const isAscii = (text: string) => /^\p{ASCII}*$/u.test(text);

const runPython = (args: string[], input: string) =>
  execFileSync(places.python, args, { input, encoding: 'utf8', env: environment() });

/** Returns the name and text of each of our own files that matches. */
function readSources(...patterns: string[]): [string, string][] {
  const exclude = (path: string) => /(^|[\\/])(node_modules|dist|out|stored|artifacts)$|^site$/.test(path);
  return globSync(patterns, { cwd: places.root, exclude }).map((name) => [
    name,
    readFileSync(join(places.root, name), 'utf8'),
  ]);
}

test('JSON for Jupyter is ASCII, and Python reads the original strings from it', () => {
  const spread = Array.from({ length: 1000 }, (_, i) => String.fromCodePoint(i * 1114));
  const texts = [USER, 'C:\\users\\ë\\u00eb', '\x7f\x80\uffff\u{10000}\u{10ffff}', ...spread];
  const json = formatJupyterJson(texts);
  expect(json).toSatisfy(isAscii);
  const program = 'import json, sys\nprint([[ord(c) for c in text] for text in json.load(sys.stdin)])';
  expect(JSON.parse(runPython(['-c', program], json))).toEqual(
    texts.map((text) => [...text].map((character) => character.codePointAt(0))),
  );
});

test("starting writes Jupyter's configuration in ASCII, also over the UTF-8 files of an earlier release", async () => {
  const home = join(folderWith({ [`${USER}/quorumlab/package.json`]: '{}' }), USER);
  const clone = resolvePaths(join(home, 'quorumlab'));
  async function start() {
    await writeJupyterFiles(clone, join(home, 'node'));
    await preparePrivateFolder(clone, [join(home, 'private')]);
    const files = listFiles(home).filter((file) => file.endsWith('.json'));
    return files.map((file) => [file, readFileSync(file, 'utf8')] as const);
  }
  const written = await start();
  expect(written.filter(([, text]) => !isAscii(text))).toEqual([]);

  const withPaths = written
    .map(([file, text]) => [file, `${JSON.stringify(JSON.parse(text), null, 2)}\n`] as const)
    .filter(([, text]) => text.includes(USER));
  expect(withPaths.join()).toMatch(/jupyter_config\.json/);
  expect(withPaths.join()).toMatch(/jupyter_nbconvert_config\.json/);
  for (const [file, text] of withPaths) writeFileSync(file, text);
  expect(await start()).toEqual(written);
});

test("the files that pip, mypy and Jupyter read in the system's code page are ASCII", () => {
  const files = readSources(
    '**/{requirements*,constraints}.txt',
    '**/*.{ini,pth}',
    '{export/python,kernel/python,kernel/wheel,scripts/nbconvert}/**/*.json',
  );
  expect(files.map(([name]) => name)).toContain('requirements.txt');
  expect(files.filter(([, text]) => !isAscii(text)).map(([name]) => name)).toEqual([]);
});

/** A Python import statement. JavaScript's have a brace or a quote. */
const PYTHON_IMPORT = /(^|['"`]|\\n)(import \w[\w., ]*|from [\w.]+ import \w[\w, ]*)(;|$|\\n)/m;

/** Extracts the strings that are Python programs, with a name in place of each `${…}`. */
function extractPython([name, code]: [string, string]): [string, string][] {
  if (!PYTHON_IMPORT.test(code)) return [];
  const strings: string[] = [];
  JSON.stringify(parseAst(code, { lang: 'ts' }), (_, node) => {
    if (node?.type === 'Literal') strings.push(String(node.value));
    if (node?.type === 'TemplateLiteral')
      strings.push(node.quasis.map(({ value }: { value: { cooked: string } }) => value.cooked).join('x'));
    return typeof node === 'bigint' ? undefined : node;
  });
  return strings.filter((text) => PYTHON_IMPORT.test(text)).map((text) => [name, text]);
}

const findDefaultEncodings = (sources: [string, string][]) =>
  runPython([join(import.meta.dirname, 'find_default_encodings.py')], JSON.stringify(sources))
    .split(/\r?\n/)
    .filter(Boolean);

test('our Python states the encoding of every text file and pipe, also where it is embedded in JavaScript', () => {
  const files = readSources('**/*.py');
  const scripts = readSources('{src,scripts,bench,web/build,kernel/{src,bench,wheel}}/**/*.{ts,mjs}');
  const embedded = scripts.flatMap(extractPython);
  expect(files.map(([name]) => name)).toContain(join('scripts', 'notebooks.py'));
  expect(embedded.join()).toContain('quorumlab_nbgrader.configure');
  expect(findDefaultEncodings([...files, ...embedded])).toEqual([]);
});

test('the search for default encodings finds text files and pipes, and accepts binary ones', () => {
  const wrong = [
    'open(path)',
    "os.fdopen(handle, 'w')",
    "(folder / 'a').write_text('b')",
    "tempfile.NamedTemporaryFile(mode='w')",
    'subprocess.run(command, text=True)',
  ];
  const right = ["open(path, 'rb')", "path.read_text(encoding='utf-8')", 'subprocess.run(command)'];
  const script = `const program = \`import os\n${[...wrong, ...right].join('\n')}\`;`;
  expect(findDefaultEncodings(extractPython(['a.mjs', script]))).toEqual(
    wrong.map((call) => `a.mjs: ${call}`),
  );
});
