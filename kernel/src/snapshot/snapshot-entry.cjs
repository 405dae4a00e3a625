/**
 * The script that Node runs to build the snapshot. It can load only built-in modules, so it is a single file and reads
 * the compiler as text.
 *
 * Do not load `node:v8` here. It pulls Node's native streams into the snapshot, and a worker that then loads them too
 * (through `node:net`, for example) crashes the process (Node 24.19).
 */
const { readFileSync } = require('node:fs');
const { dirname } = require('node:path');

/** @typedef {typeof import('@tslab/typescript-for-tslab')} Compiler */

const { compiler, code, options, declarations, providedStamps, cell } =
  /** @type {import('./snapshot-contents.js').SnapshotInput} */ (
    JSON.parse(readFileSync(String(process.argv.at(-1)), 'utf8'))
  );

const ts = load(compiler, code);
/** @type {Map<string, import('@tslab/typescript-for-tslab').SourceFile>} */
const files = new Map();
const host = {
  ...ts.createCompilerHost(options),
  getCurrentDirectory: () => dirname(cell.name),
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
// Compile a sample cell, so that the snapshot includes the compiler's bytecode.
const program = ts.createProgram([cell.name, ...Object.keys(providedStamps)], options, host);
const file = program.getSourceFile(cell.name);
const diagnostics = [...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics(file)];
if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, host));
program.emit(file);
files.delete(cell.name);
// Do the same for reading a tsconfig.json.
const { config } = ts.parseConfigFileTextToJson('tsconfig.json', '{ "compilerOptions": { "strict": true } }');
ts.parseJsonConfigFileContent(config, { ...ts.sys, readDirectory: () => [] }, dirname(cell.name));

Object.assign(globalThis, { quorumlabSnapshot: { ts, declarations: files, providedStamps } });

/**
 * Evaluates the compiler.
 * @param {string} path its real path
 * @param {string} code the path of its minified code
 * @returns {Compiler}
 */
function load(path, code) {
  // V8 stores pure Latin-1 source in half the space.
  const text = readFileSync(code, 'utf8').replace(
    /[^\0-\xff]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const module = { exports: {} };
  const body = new Function(
    ...['exports', 'require', 'module', '__filename', '__dirname'],
    Buffer.from(`${text}\n//# sourceURL=${path}`, 'latin1').toString('latin1'),
  );
  // `node:crypto` cannot be in a snapshot, so load it on first use.
  const crypto = {
    /** @param {string} kind */
    createHash: (kind) => process.getBuiltinModule('node:crypto').createHash(kind),
  };
  /** @param {string} name */
  const find = (name) => (name === 'crypto' ? crypto : require(name));
  body(module.exports, find, module, path, dirname(path));
  return /** @type {Compiler} */ (module.exports);
}
