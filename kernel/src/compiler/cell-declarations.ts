/**
 * What earlier cells declared, as the compiler is given it. A value keeps the type that it was made with: where a cell
 * declares a name again, what others still refer to stays, under a name that no one types.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isAugmentation, mayAugment, removeRedeclared } from './global-augmentations.js';
import type { Tslab } from './load-tslab.js';
import { bindFile } from './source-files.js';

/** A letter that stands behind such a name, with a number. */
const MARK = 'ʹ';
const MARKED = new RegExp(`${MARK}\\d+`, 'g');

/** The members of a declared class that no one else sees: no other class has the same. */
const HIDDEN = /^ +(?:#private|(?:private|protected) .*);$/gm;

/** Whether `text` tells of what was declared again. */
export const mentionsSuperseded = (text: string): boolean => text.includes(MARK);

/** `text` with names as they were typed. */
export const restoreNames = (text: string): string => text.replace(MARKED, '');

export class CellDeclarations {
  readonly #tslab: Tslab;
  /** For the compiler, as it wrote it. */
  #text = '';
  /** How names were declared, but for what functions do: who runs a cell again means the same type. */
  readonly #shapes = new Map<string, string>();

  constructor(tslab: Tslab) {
    this.#tslab = tslab;
  }

  /** What a cell with this `code` finds. */
  for(code: string): string {
    const shapes = shapesIn(this.#tslab.ts, parseAndBind(this.#tslab, code));
    const text = this.#before(code);
    const again = [...shapes.keys()].filter((name) => text.split(name).length > 2);
    if (again.length === 0) return text;
    const before = parseAndBind(this.#tslab, text);
    const statements = before.file.statements.map((node) => namesOf(this.#tslab.ts, before, node));
    const changed = new Set(again.filter((name) => shapes.get(name) !== this.#shapes.get(name)));
    // So has what is made of it.
    for (const name of changed) {
      for (const { declares, refers } of statements) {
        if (!refers.some(({ text }) => text === name)) continue;
        for (const { text } of declares) if (again.includes(text)) changed.add(text);
      }
    }
    return keepingOld(this.#tslab.ts, before.file, statements, changed);
  }

  /** A cell with this `code` has been compiled, and this is what the compiler declares of all. */
  add(code: string, text: string): void {
    const cell = parseAndBind(this.#tslab, code);
    const shapes = shapesIn(this.#tslab.ts, cell);
    for (const [name, shape] of shapes) this.#shapes.set(name, shape);
    this.#text = text + this.#namespacesBut(shapes, this.#before(code)) + hoistedIn(this.#tslab.ts, cell);
  }

  /** What is declared, but for what `code` adds again to what is global, or to a module. */
  #before(code: string): string {
    if (!mayAugment(code)) return this.#text;
    return removeRedeclared(
      this.#tslab.ts,
      parseAndBind(this.#tslab, this.#text).file,
      parseAndBind(this.#tslab, code).file,
    );
  }

  /** tslab forgets the namespaces and the augmentations of earlier cells. */
  #namespacesBut(again: ReadonlyMap<string, unknown>, earlier: string): string {
    if (!earlier.includes('namespace ') && !mayAugment(earlier)) return '';
    return parseAndBind(this.#tslab, earlier)
      .file.statements.filter(
        (node) => this.#tslab.ts.isModuleDeclaration(node) && !again.has(node.name.text),
      )
      .map((node) => node.getFullText())
      .join('');
  }
}

/** `file`, which has these `statements`, with another name for what `changed` and is still referred to. */
function keepingOld(
  ts: typeof Ts,
  file: Ts.SourceFile,
  statements: readonly Statement[],
  changed: ReadonlySet<string>,
): string {
  // By what stays, and by what that refers to.
  const stays = ({ text }: Ts.Identifier): boolean => !changed.has(text) && !mentionsSuperseded(text);
  const needed = new Set(statements.filter(({ declares }) => declares.some(stays)));
  const old = new Set<string>();
  for (const { refers } of needed) {
    for (const { text } of refers) {
      if (changed.has(text)) old.add(text);
      for (const one of statements) if (one.declares.some((name) => name.text === text)) needed.add(one);
    }
  }
  let number = 1;
  while (file.text.includes(`${MARK}${number}`)) number += 1;
  const renamed = (name: Ts.Identifier): string => {
    if (!old.has(name.text)) return name.text;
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
      // A new value will do where an old one did, unless it lacks something that others can see.
      const isOldClass = ts.isClassDeclaration(node) && declares.some((name) => old.has(name.text));
      return isOldClass ? text.replace(HIDDEN, '') : text;
    })
    .join('');
}

/** `code`, with all exported that it declares: that is how later cells get to know it. */
export function exportAllDeclarations(tslab: Tslab, code: string): string {
  const names = [...parseAndBind(tslab, code).locals.keys()].map((name) =>
    tslab.ts.unescapeLeadingUnderscores(name as Ts.__String),
  );
  return names.length === 0 ? code : `${code}\nexport { ${names.join(', ')} };`;
}

/** The line of `code` that declares `name` for later cells. */
export function findDeclarationLine(tslab: Tslab, code: string, name: string): string | undefined {
  const { file, locals } = parseAndBind(tslab, code);
  const [declaration] = locals.get(name)?.declarations ?? [];
  if (!declaration) return undefined;
  return code.split('\n')[file.getLineAndCharacterOfPosition(declaration.getStart(file)).line]?.trim();
}

/** A file, and what it declares. */
interface Bound {
  readonly file: Ts.SourceFile;
  readonly locals: ReadonlyMap<string, { readonly declarations?: readonly Ts.Node[] }>;
}

/** The last one, for a cell is asked for three times. */
let last: { readonly text: string; readonly bound: Bound } | undefined;

/** What `text` declares. */
export function parseAndBind({ ts }: Pick<Tslab, 'ts'>, text: string): Bound {
  if (last?.text === text) return last.bound;
  // Only a module has its names to itself.
  const file = ts.createSourceFile('declared.ts', `${text}\nexport {};`, ts.ScriptTarget.ESNext, true);
  bindFile(ts, file, {});
  const all = (file as unknown as Partial<Bound>).locals ?? [];
  const locals = new Map(
    [...all].filter(([, one]) => !one.declarations?.some((node) => isAugmentation(ts, node))),
  );
  last = { text, bound: { file, locals } };
  return last.bound;
}

/** The text of each declaration in a file, without the bodies of functions. */
function shapesIn(ts: typeof Ts, { file, locals }: Bound): Map<string, string> {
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

/** Declares what a `var` within a loop or a block does: the compiler tells no one of it. */
function hoistedIn(ts: typeof Ts, { file, locals }: Bound): string {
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
  /** To what the file declares. */
  readonly refers: readonly Ts.Identifier[];
}

function namesOf(ts: typeof Ts, { file, locals }: Bound, node: Ts.Statement): Statement {
  const declares: Ts.Identifier[] = [];
  const refers: Ts.Identifier[] = [];
  const visit = (node: Ts.Node): void => {
    if (ts.isIdentifier(node) && locals.has(node.text)) {
      if (nameOf(node.parent) === node && locals.get(node.text)?.declarations?.includes(node.parent)) {
        declares.push(node);
      } else if (isReference(node)) refers.push(node);
    }
    ts.forEachChild(node, visit);
  };
  visit(node);
  return { node, declares, refers };

  function isReference(name: Ts.Identifier): boolean {
    const { right, propertyName } = name.parent as {
      readonly right?: unknown;
      readonly propertyName?: unknown;
    };
    if ([nameOf(name.parent), right, propertyName].includes(name)) return false;
    // A parameter, or that of a type, hides what the file declares.
    for (let at: Ts.Node = name.parent; at !== file; at = at.parent) {
      const inner = at as {
        readonly locals?: ReadonlyMap<string, unknown>;
        readonly typeParameters?: readonly Ts.TypeParameterDeclaration[];
      };
      if (inner.locals?.has(name.text) || inner.typeParameters?.some((one) => one.name.text === name.text))
        return false;
    }
    return true;
  }
}

function nameOf(node: Ts.Node): unknown {
  return (node as { readonly name?: unknown }).name;
}
