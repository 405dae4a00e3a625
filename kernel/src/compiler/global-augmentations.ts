/** `declare global { … }` and `declare module '…' { … }`: they add to what others declare, and hold for later cells too. */
import type * as Ts from '@tslab/typescript-for-tslab';

/** Whether `text` may have one. */
export const mayAugment = (text: string): boolean => /\bdeclare\s+(?:global|module)\b/.test(text);

export function isAugmentation(ts: typeof Ts, node: Ts.Node): node is Ts.ModuleDeclaration {
  if (!ts.isModuleDeclaration(node)) return false;
  return ts.isStringLiteral(node.name) || (node.flags & ts.NodeFlags.GlobalAugmentation) !== 0;
}

/** The text of `earlier` without what the augmentations of `cell` declare again: a cell can be edited and run again. */
export function removeRedeclared(ts: typeof Ts, earlier: Ts.SourceFile, cell: Ts.SourceFile): string {
  const again = new Set(addedBy(ts, cell).map(({ name }) => name));
  return addedBy(ts, earlier)
    .filter(({ name }) => again.has(name))
    .reduceRight((text, { node }) => text.slice(0, node.pos) + text.slice(node.end), earlier.text);
}

/**
 * While it emits, tslab takes each name that an earlier cell declares for a variable of that cell. What is global is none, so `checker`
 * does not know it meanwhile.
 */
export function withAugmentationsHidden<T>(ts: typeof Ts, checker: Ts.TypeChecker, emit: () => T): T {
  const { getSymbolAtLocation } = checker;
  const isAdded = (node: Ts.Node) => ts.findAncestor(node, (outer) => isAugmentation(ts, outer));
  checker.getSymbolAtLocation = (node) => {
    const symbol = getSymbolAtLocation(node);
    return symbol?.declarations?.some(isAdded) ? undefined : symbol;
  };
  try {
    return emit();
  } finally {
    checker.getSymbolAtLocation = getSymbolAtLocation;
  }
}

interface Added {
  /** With the names of all that it is in. */
  readonly name: string;
  readonly node: Ts.Node;
}

function addedBy(ts: typeof Ts, file: Ts.SourceFile): Added[] {
  const within = (node: Ts.Node, outer: string): Added[] => {
    const named = ts.isVariableStatement(node) ? node.declarationList.declarations[0] : node;
    const name = `${outer}.${(named as { readonly name?: Ts.Identifier }).name?.text}`;
    // These are joined with others of their name, so only their parts can be repeated.
    if (ts.isInterfaceDeclaration(node)) return node.members.flatMap((one) => within(one, name));
    if (!ts.isModuleDeclaration(node) || !node.body) return [{ name, node }];
    const parts = ts.isModuleBlock(node.body) ? node.body.statements : [node.body];
    return parts.flatMap((one) => within(one, name));
  };
  return file.statements.filter((node) => isAugmentation(ts, node)).flatMap((node) => within(node, ''));
}
