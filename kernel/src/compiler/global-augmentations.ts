/** Keeps `declare global { … }` and `declare module '…' { … }` in effect for later cells. */
import type * as Ts from '@tslab/typescript-for-tslab';

/** A cheap check that may give false positives. */
export const mayAugment = (text: string): boolean => /\bdeclare\s+(?:global|module)\b/.test(text);

export function isAugmentation(ts: typeof Ts, node: Ts.Node): node is Ts.ModuleDeclaration {
  if (!ts.isModuleDeclaration(node)) return false;
  return ts.isStringLiteral(node.name) || (node.flags & ts.NodeFlags.GlobalAugmentation) !== 0;
}

/**
 * Returns the text of `earlier` without the augmentations that `cell` redeclares, so that a cell can be edited and
 * rerun.
 */
export function removeRedeclared(ts: typeof Ts, earlier: Ts.SourceFile, cell: Ts.SourceFile): string {
  const redeclared = new Set(listAugmented(ts, cell).map(({ name }) => name));
  return listAugmented(ts, earlier)
    .filter(({ name }) => redeclared.has(name))
    .reduceRight((text, { node }) => text.slice(0, node.pos) + text.slice(node.end), earlier.text);
}

interface Augmented {
  /** The fully qualified name. */
  readonly name: string;
  readonly node: Ts.Node;
}

function listAugmented(ts: typeof Ts, file: Ts.SourceFile): Augmented[] {
  const collect = (node: Ts.Node, outer: string): Augmented[] => {
    const named = ts.isVariableStatement(node) ? node.declarationList.declarations[0] : node;
    const name = `${outer}.${(named as { readonly name?: Ts.Identifier }).name?.text}`;
    // Interfaces and namespaces merge, so only their members can be duplicates.
    if (ts.isInterfaceDeclaration(node)) return node.members.flatMap((one) => collect(one, name));
    if (!ts.isModuleDeclaration(node) || !node.body) return [{ name, node }];
    const parts = ts.isModuleBlock(node.body) ? node.body.statements : [node.body];
    return parts.flatMap((one) => collect(one, name));
  };
  return file.statements.filter((node) => isAugmentation(ts, node)).flatMap((node) => collect(node, ''));
}
