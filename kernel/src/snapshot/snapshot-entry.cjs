/**
 * What Node runs to make the snapshot (`make.ts`). A snapshot can load no module but Node's own: so this is one file, and the
 * compiler comes as text.
 *
 * `node:v8` must not be among them: it loads Node's streams of the operating system, and where these are in the snapshot, a
 * thread of a cell's that loads them too, as `node:net` does, ends the process (Node 24.19).
 */
const { readFileSync } = require('node:fs');
const { dirname } = require('node:path');

/** @typedef {typeof import('@tslab/typescript-for-tslab')} Compiler */

const { compiler, code, options, library, declarations, imports, types, lent, cell } =
  /** @type {import('./snapshot-contents.js').SnapshotInput} */ (
    JSON.parse(readFileSync(String(process.argv.at(-1)), 'utf8'))
  );

const ts = load(compiler, code);
/** @type {Map<string, import('@tslab/typescript-for-tslab').SourceFile>} */
const files = new Map();
const host = {
  ...ts.createCompilerHost(options),
  getCurrentDirectory: () => dirname(cell.name),
  getDefaultLibFileName: () => library,
  /** @type {import('@tslab/typescript-for-tslab').CompilerHost['getSourceFile']} */
  getSourceFile(name, how) {
    const text = name === cell.name ? cell.text : declarations[name];
    if (text === undefined) return undefined;
    const file = files.get(name) ?? ts.createSourceFile(name, text, how);
    files.set(name, file);
    return file;
  },
  writeFile() {},
};
// The code of the compiler that runs here need not be compiled again.
const program = ts.createProgram([cell.name, ...Object.keys(lent)], options, host);
const file = program.getSourceFile(cell.name);
const mistakes = [...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics(file)];
if (mistakes.length > 0) throw new Error(ts.formatDiagnostics(mistakes, host));
program.emit(file);
files.delete(cell.name);
// So is what reads the nearest tsconfig.json.
const { config } = ts.parseConfigFileTextToJson('tsconfig.json', '{ "compilerOptions": { "strict": true } }');
ts.parseJsonConfigFileContent(config, { ...ts.sys, readDirectory: () => [] }, dirname(cell.name));

Object.assign(globalThis, { quorumlabSnapshot: { ts, declarations: files, imports, types, lent } });

/**
 * The compiler, whose code is one file.
 * @param {string} path its own
 * @param {string} code
 * @returns {Compiler}
 */
function load(path, code) {
  // Without a letter beyond Latin-1, V8 keeps it in half the space.
  const text = readFileSync(code, 'utf8').replace(
    /[^\0-\xff]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const module = { exports: {} };
  const body = new Function(
    ...['exports', 'require', 'module', '__filename', '__dirname'],
    Buffer.from(`${text}\n//# sourceURL=${path}`, 'latin1').toString('latin1'),
  );
  // Node's `crypto` cannot be in a snapshot: it is loaded when it is first used.
  const crypto = {
    /** @param {string} kind */
    createHash: (kind) => process.getBuiltinModule('node:crypto').createHash(kind),
  };
  /** @param {string} name */
  const find = (name) => (name === 'crypto' ? crypto : require(name));
  body(module.exports, find, module, path, dirname(path));
  return /** @type {Compiler} */ (module.exports);
}
