/**
 * Comments in packages' declarations: more than half of their text, which takes as long to parse as the types, and which
 * only help shows. The compiler gets the declarations without them, and each back when its name is asked about.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isProvidedType } from '../modules/provided-packages.js';

/** A comment; or what may hold the signs of one, and is none: strings, and the rest of a line. */
const TOKEN = /[ \t]*\/\*[\s\S]*?\*\/|\/\/.*|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\]|\\[\s\S])*`/g;

interface Bare {
  readonly text: string;
  /** Where in `text` each comment stood, in order, and the comments. */
  readonly places: readonly number[];
  readonly comments: readonly string[];
}

/** `whole` without its comments; lines that begin with `//` may speak to the compiler, and stay. */
function bare(whole: string): Bare {
  const places: number[] = [];
  const comments: string[] = [];
  let gone = 0;
  const text = whole.replace(TOKEN, (token, at: number) => {
    if (!token.endsWith('*/') || !token.trimStart().startsWith('/*')) return token;
    places.push(at - gone);
    comments.push(token);
    gone += token.length;
    return '';
  });
  return { text, places, comments };
}

/** The parser's own name for the comments of a node. */
type Documented = Ts.Node & { jsDoc?: unknown };

/** What the compiler asks when it tells what a name or a function means. */
const QUESTIONS = [
  'getDocumentationComment',
  'getContextualDocumentationComment',
  'getJsDocTags',
  'getContextualJsDocTags',
] as const;
interface Explained {
  readonly declarations?: readonly Ts.Declaration[];
  readonly declaration?: Ts.Declaration;
}
type Explaining = Explained & Partial<Record<(typeof QUESTIONS)[number], (...args: unknown[]) => unknown>>;
interface Allocator {
  readonly objectAllocator: Record<
    'getSymbolConstructor' | 'getSignatureConstructor',
    () => { readonly prototype: Explaining }
  >;
}

const PACKAGED = /\/node_modules\/.*\.d\.[cm]?ts$/;

/** Gives what makes the compiler, which reads files through `sys`, parse no comments of packages, and know them all the same. */
export function deferDocComments(ts: typeof Ts): (sys: Ts.System) => void {
  const files = new Map<string, Bare>();
  let read: Ts.System['readFile'] | undefined;

  /** What stands before `node`, parsed. */
  function commentsBefore(node: Ts.Node, file: Ts.SourceFile, { places, comments }: Bare): unknown {
    const start = node.getStart(file);
    const comment = comments[places.findLastIndex((place) => node.pos <= place && place <= start)];
    if (!comment?.trimStart().startsWith('/**')) return undefined;
    const parsed = ts.createSourceFile('comment.d.ts', `\n${comment}\nlet it;`, ts.ScriptTarget.Latest, true);
    return (parsed.statements[0] as Documented | undefined)?.jsDoc;
  }

  function restore(declaration: Ts.Declaration): void {
    const file = declaration.getSourceFile();
    // Parsed before the kernel was started, it has not been read yet.
    if (!files.has(file.fileName)) read?.(file.fileName);
    const known = files.get(file.fileName);
    if (!known) return;
    // That of `declare const x` stands before the statement, two levels above `x`.
    for (let node: Documented = declaration; !ts.isSourceFile(node); node = node.parent) {
      node.jsDoc ??= commentsBefore(node, file, known);
    }
  }

  const { getSymbolConstructor, getSignatureConstructor } = (ts as unknown as Allocator).objectAllocator;
  for (const { prototype } of [getSymbolConstructor(), getSignatureConstructor()]) {
    for (const question of QUESTIONS) {
      const answer = prototype[question];
      if (!answer) continue;
      prototype[question] = function (this: Explained, ...args) {
        for (const one of this.declarations ?? [this.declaration]) if (one) restore(one);
        return answer.apply(this, args);
      };
    }
  }

  return (sys) => {
    const { readFile } = sys;
    sys.readFile = (path, encoding) => {
      const whole = readFile.call(sys, path, encoding);
      if (whole === undefined || !(PACKAGED.test(path) || isProvidedType(path))) return whole;
      const file = bare(whole);
      files.set(path, file);
      return file.text;
    };
    read = sys.readFile;
  };
}
