/** Keeps the links to places in the same notebook. */
import { findTarget } from '../link-targets.js';
import type { Section } from './caption-subjects.js';
import { type Block, COLORS, type Inline, type Text } from './document-model.js';
import type { Cell, PlacedTarget } from './parse-notebook.js';

/**
 * Puts an anchor before each place that a link names, and points the link at it. A link to a place that is not printed
 * keeps only its text.
 *
 * @param printed the cells whose text is in the report
 */
export function resolveLinks(
  sections: readonly Section[],
  targets: readonly PlacedTarget[],
  printed: ReadonlySet<Cell>,
): Section[] {
  const numbers = new Set([...printed].map(({ number }) => number));
  // The ids are our own, so no text of the notebook reaches a writer through them.
  const ids = new Map<PlacedTarget, string>();
  const resolve = ({ fragment, ...text }: Text): Text => {
    const target = fragment === undefined ? undefined : findTarget(targets, fragment);
    if (target === undefined || !numbers.has(target.cell)) return text;
    if (!ids.has(target)) ids.set(target, `place${ids.size + 1}`);
    return { ...text, link: `#${ids.get(target)}`, color: COLORS.link };
  };
  const linked = sections.map(({ blocks }) => blocks.map((block) => mapTexts(block, resolve)));
  return sections.map(({ cell, blocks }, i) => {
    const anchorsAt = (index: number): Block[] =>
      [...ids]
        .filter(([target]) => target.cell === cell.number)
        .filter(([{ above }]) => blocks.findLastIndex((block) => above.includes(block)) + 1 === index)
        .map(([, name]) => ({ type: 'anchor', name }));
    const placed = (linked[i] as Block[]).flatMap((block, index) => [...anchorsAt(index), block]);
    return { cell, blocks: [...placed, ...anchorsAt(blocks.length)] };
  });
}

function mapTexts(block: Block, change: (text: Text) => Text): Block {
  const mapInlines = (content: readonly Inline[]): Inline[] =>
    content.map((inline) => (inline.type === 'text' ? change(inline) : inline));
  const mapBlocks = (blocks: readonly Block[]): Block[] => blocks.map((inner) => mapTexts(inner, change));
  switch (block.type) {
    case 'paragraph':
    case 'heading':
      return { ...block, content: mapInlines(block.content) };
    case 'list':
      return { ...block, items: block.items.map(mapBlocks) };
    case 'quote':
      return { ...block, blocks: mapBlocks(block.blocks) };
    case 'figure':
      return { ...block, caption: mapInlines(block.caption) };
    case 'table': {
      const rows = block.rows.map((row) => row.map((cell) => ({ ...cell, blocks: mapBlocks(cell.blocks) })));
      return { ...block, rows, caption: mapInlines(block.caption), sequel: mapBlocks(block.sequel) };
    }
    default:
      return block;
  }
}
