/**
 * The declarations of earlier cells, as given to the compiler. Values keep their original type: when a cell redeclares
 * a name, the old declaration is kept under a marked name while anything refers to it.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isAugmentation, mayAugment, removeRedeclared } from './global-augmentations.js';
import type { Tslab } from './load-tslab.js';
import { bindFile } from './typescript-api.js';

/** Superseded names end in this letter and a number. */
const MARK = 'ʹ';
const MARKED = new RegExp(`${MARK}\\d+`, 'g');

/** Matches the non-public members of a class, which make its type nominal. */
const NON_PUBLIC = /^ +(?:#private|(?:private|protected) .*);$/gm;

export const mentionsSuperseded = (text: string): boolean => text.includes(MARK);

/** Removes the marks from superseded names. */
export const restoreNames = (text: string): string => text.replace(MARKED, '');

export class CellDeclarations {
  readonly #tslab: Tslab;
  /** The declaration file that the compiler emitted last. */
  #text = '';
  /** Each name's declaration without function bodies. Rerunning a cell with the same shape keeps the same type. */
  readonly #shapes = new Map<string, string>();

  constructor(tslab: Tslab) {
    this.#tslab = tslab;
  }

  /** Returns the declarations to compile `code` against. */
  for(code: string): string {
    const shapes = getShapes(this.#tslab.ts, parseAndBind(this.#tslab, code));
    const text = this.#before(code);
    const redeclared = [...shapes.keys()].filter((name) => text.split(name).length > 2);
    if (redeclared.length === 0) return text;
    const before = parseAndBind(this.#tslab, text);
    const statements = analyzeStatements(this.#tslab.ts, before);
    const changed = new Set(redeclared.filter((name) => shapes.get(name) !== this.#shapes.get(name)));
    // Redeclared names that depend on a changed one have changed too.
    for (const name of changed) {
      for (const { declares, refers } of statements) {
        if (!refers.some(({ text }) => text === name)) continue;
        for (const { text } of declares) if (redeclared.includes(text)) changed.add(text);
      }
    }
    return renameSuperseded(this.#tslab.ts, before.file, statements, changed);
  }

  /** Records that `code` compiled, with `text` as the resulting declarations of all cells. */
  add(code: string, text: string): void {
    const cell = parseAndBind(this.#tslab, code);
    const shapes = getShapes(this.#tslab.ts, cell);
    for (const [name, shape] of shapes) this.#shapes.set(name, shape);
    this.#text =
      text + this.#namespacesExcept(shapes, this.#before(code)) + declareHoisted(this.#tslab.ts, cell);
  }

  /** Returns the declarations without the augmentations that `code` repeats. */
  #before(code: string): string {
    if (!mayAugment(code)) return this.#text;
    return removeRedeclared(
      this.#tslab.ts,
      parseAndBind(this.#tslab, this.#text).file,
      parseAndBind(this.#tslab, code).file,
    );
  }

  /** Returns the namespaces and augmentations of earlier cells, which tslab drops. */
  #namespacesExcept(redeclared: ReadonlyMap<string, unknown>, earlier: string): string {
    if (!earlier.includes('namespace ') && !mayAugment(earlier)) return '';
    return parseAndBind(this.#tslab, earlier)
      .file.statements.filter(
        (node) => this.#tslab.ts.isModuleDeclaration(node) && !redeclared.has(node.name.text),
      )
      .map((node) => node.getFullText())
      .join('');
  }
}

/** Returns the text of `file` with marked names for the declarations in `changed` that are still referenced. */
function renameSuperseded(
  ts: typeof Ts,
  file: Ts.SourceFile,
  statements: readonly Statement[],
  changed: ReadonlySet<string>,
): string {
  // Find everything reachable from the declarations that remain.
  const stays = ({ text }: Ts.Identifier): boolean => !changed.has(text) && !mentionsSuperseded(text);
  const needed = new Set(statements.filter(({ declares }) => declares.some(stays)));
  const superseded = new Set<string>();
  for (const { refers } of needed) {
    for (const { text } of refers) {
      if (changed.has(text)) superseded.add(text);
      for (const one of statements) if (one.declares.some((name) => name.text === text)) needed.add(one);
    }
  }
  let number = 1;
  while (file.text.includes(`${MARK}${number}`)) number += 1;
  const renamed = (name: Ts.Identifier): string => {
    if (!superseded.has(name.text)) return name.text;
    const isImported = ts.isImportSpecifier(name.parent) && !name.parent.propertyName;
    return `${isImported ? `${name.text} as ` : ''}${name.text}${MARK}${number}`;
  };
  return statements
    .filter(
      (one) =>
        needed.has(one) ||
        isAugmentation(ts, one.node) ||
        !one.declares.every(({ text }) => mentionsSuperseded(text)),
    )
    .map(({ node, declares, refers }) => {
      let text = '';
      let at = node.pos;
      for (const name of [...declares, ...refers].sort((a, b) => a.pos - b.pos)) {
        text += file.text.slice(at, name.getStart(file)) + renamed(name);
        at = name.end;
      }
      text += file.text.slice(at, node.end);
      // Without its private members, the old class accepts instances of the new one.
      const isOldClass = ts.isClassDeclaration(node) && declares.some((name) => superseded.has(name.text));
      return isOldClass ? text.replace(NON_PUBLIC, '') : text;
    })
    .join('');
}

/** Appends an export of everything that `code` declares, which makes it visible to later cells. */
export function exportAllDeclarations(tslab: Tslab, code: string): string {
  const names = [...parseAndBind(tslab, code).locals.keys()];
  return names.length === 0 ? code : `${code}\nexport { ${names.join(', ')} };`;
}

/** Returns the line of `code` that declares `name` at the top level. A named import is reduced to that name. */
export function findDeclarationLine(tslab: Tslab, code: string, name: string): string | undefined {
  const { file, locals } = parseAndBind(tslab, code);
  const [declaration] = locals.get(name)?.declarations ?? [];
  if (!declaration) return undefined;
  if (tslab.ts.isImportSpecifier(declaration)) {
    const module = declaration.parent.parent.parent.moduleSpecifier as Ts.StringLiteral;
    return `import { ${declaration.getText(file)} } from '${module.text}';`;
  }
  return code.split('\n')[file.getLineAndCharacterOfPosition(declaration.getStart(file)).line]?.trim();
}

/** A source file and its top-level symbols. */
interface Bound {
  readonly file: Ts.SourceFile;
  readonly locals: ReadonlyMap<string, { readonly declarations?: readonly Ts.Node[] }>;
}

/** Parses `text` and finds its top-level symbols with the compiler's binder. */
export function parseAndBind({ ts }: Pick<Tslab, 'ts'>, text: string): Bound {
  // The export makes it a module, so that its names are local.
  const file = ts.createSourceFile('declared.ts', `${text}\nexport {};`, ts.ScriptTarget.ESNext, true);
  bindFile(ts, file, {});
  const all = (file as unknown as Partial<Bound>).locals ?? [];
  const locals = new Map(
    [...all]
      .filter(([, one]) => !one.declarations?.some((node) => isAugmentation(ts, node)))
      // The binder adds an underscore to a name that starts with two.
      .map(([key, one]) => [ts.unescapeLeadingUnderscores(key as Ts.__String), one]),
  );
  return { file, locals };
}

/** Returns the tokens of each top-level declaration, without function bodies. */
function getShapes(ts: typeof Ts, { file, locals }: Bound): Map<string, string> {
  const shapes = new Map<string, string>();
  for (const [name, { declarations = [] }] of locals) {
    let shape = '';
    const visit = (node: Ts.Node): void => {
      const { body } = node as { readonly body?: Ts.Node };
      if (node.getChildCount(file) === 0) shape += ` ${node.getText(file)}`;
      for (const child of node.getChildren(file))
        if (child !== body || !ts.isFunctionLike(node)) visit(child);
    };
    declarations.forEach(visit);
    shapes.set(name, shape);
  }
  return shapes;
}

/** Declares the `var`s hoisted out of blocks and loops, which the compiler omits from its declarations. */
function declareHoisted(ts: typeof Ts, { file, locals }: Bound): string {
  const isHoisted = (node: Ts.Node): boolean => {
    const list = ts.findAncestor(node, ts.isVariableDeclarationList);
    return list !== undefined && (!ts.isVariableStatement(list.parent) || list.parent.parent !== file);
  };
  return [...locals]
    .filter(([, { declarations = [] }]) => declarations.length > 0 && declarations.every(isHoisted))
    .map(([name]) => `declare var ${name}: any;\n`)
    .join('');
}

interface Statement {
  readonly node: Ts.Statement;
  readonly declares: readonly Ts.Identifier[];
  /** References to the file's top-level names. */
  readonly refers: readonly Ts.Identifier[];
}

/** Lists the top-level names that each statement declares and refers to. */
function analyzeStatements(ts: typeof Ts, { file, locals }: Bound): Statement[] {
  // A program of this file alone is enough to resolve its own names.
  const options = { noLib: true, noResolve: true, types: [] };
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => file };
  const checker = ts.createProgram([file.fileName], options, host).getTypeChecker();
  return file.statements.map((node) => {
    const declares: Ts.Identifier[] = [];
    const refers: Ts.Identifier[] = [];
    const visit = (child: Ts.Node): void => {
      ts.forEachChild(child, visit);
      if (!ts.isIdentifier(child)) return;
      const topLevel = locals.get(child.text)?.declarations;
      if (!topLevel) return;
      if (ts.getNameOfDeclaration(child.parent as Ts.Declaration) === child) {
        if (topLevel.includes(child.parent)) declares.push(child);
      } else if (checker.getSymbolAtLocation(child)?.declarations?.some((one) => topLevel.includes(one))) {
        refers.push(child);
      }
    };
    visit(node);
    return { node, declares, refers };
  });
}
