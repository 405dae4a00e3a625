import type { RootContent } from 'hast';
import type { Target } from '../link-targets.js';
import { getAttribute, getText } from './html-tree.js';
import { restoreEquations } from './math/find-equations.js';

/** Lists the places that a link can name in a part of a rendered text cell: headings, and elements with an id or a name. */
export function listTargets(node: RootContent, equations: readonly string[]): Target[] {
  if (node.type !== 'element') return [];
  const names = [getAttribute(node, 'id'), node.tagName === 'a' ? getAttribute(node, 'name') : ''];
  const heading = /^h[1-6]$/.test(node.tagName) ? [restoreEquations(getText(node), equations)] : [];
  return [
    ...names.filter(Boolean).map((id) => ({ id, isHeading: false })),
    ...heading.map((text) => ({ id: text.replaceAll(' ', '-'), isHeading: true })),
    ...node.children.flatMap((child) => listTargets(child, equations)),
  ];
}
