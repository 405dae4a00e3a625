import { applyTheme, FAINT, FONT_SIZE, INK, PAPER, WIDTH } from '../../figures/core/theme.js';
import { Figure } from '../../figures/figure/figure.js';
import { buildOrderTree, type GeneralsState, listLoyal } from './order-tree.js';
import { describeGenerals, HALF, layOutTree, type TreeNode } from './tree-layout.js';

/** In pixels. */
const TITLE_HEIGHT = 34;
/** The narrowest column that holds a tree's title. */
const MIN_COLUMN_WIDTH = 200;
const LIE_FILL = '#fbd9c3';

/** The tree of orders of each loyal lieutenant, in a grid. */
export function drawGenerals(state: GeneralsState): Figure {
  const { plan, lies } = state;
  const trees = listLoyal(plan).map((id) => ({ id, ...layOutTree(buildOrderTree(id, plan, lies)) }));
  const columnWidth = Math.max(MIN_COLUMN_WIDTH, ...trees.map((tree) => tree.width + 2 * HALF));
  const rowHeight = TITLE_HEIGHT + Math.max(...trees.map((tree) => tree.height)) + FONT_SIZE;
  const width = Math.max(WIDTH, columnWidth);
  const columns = Math.min(trees.length, Math.floor(width / columnWidth));
  const height = Math.ceil(trees.length / columns) * rowHeight;

  const shapes: object[] = [];
  const labels: { x: number; y: number; text: string }[] = [];
  for (const [i, tree] of trees.entries()) {
    const centre = (((i % columns) + 0.5) * width) / columns;
    const left = centre - tree.width / 2;
    const top = Math.floor(i / columns) * rowHeight + TITLE_HEIGHT;
    const title = `Lieutenant ${tree.id} ${tree.top.bit === 1 ? 'attacks' : 'retreats'}`;
    labels.push({ x: centre, y: top - TITLE_HEIGHT / 2, text: title });
    const drawNode = (node: TreeNode): void => {
      const [x, y] = [left + node.x, top + node.y];
      for (const part of node.children) {
        shapes.push({
          type: 'line',
          x0: x,
          y0: y,
          x1: left + part.x,
          y1: top + part.y,
          line: { color: FAINT },
        });
        drawNode(part);
      }
      const { order, bit } = node;
      const box = { x0: x - HALF, x1: x + HALF, y0: y - HALF, y1: y + HALF };
      const fillcolor = order?.isLie ? LIE_FILL : PAPER;
      shapes.push({ type: order ? 'circle' : 'rect', ...box, fillcolor, line: { color: INK } });
      labels.push({ x, y, text: String(bit) });
      if (order) labels.push({ x, y: y + 2 * HALF, text: String(order.path.at(-1)) });
      if (order?.isLie) labels.push({ x, y: y + 2 * HALF + FONT_SIZE, text: 'lie' });
    };
    drawNode(tree.top);
  }

  const layout = applyTheme({
    width,
    height,
    margin: { l: 0, r: 0, t: 0, b: 0 },
    xaxis: { visible: false, range: [0, width] },
    yaxis: { visible: false, range: [height, 0] },
    shapes: shapes.map((shape) => ({ ...shape, layer: 'below' })),
  });
  const trace = {
    type: 'scatter',
    mode: 'text',
    x: labels.map(({ x }) => x),
    y: labels.map(({ y }) => y),
    text: labels.map(({ text }) => text),
  };
  const caption = describeGenerals(state);
  return new Figure({ name: 'generals', data: [trace], layout, alt: caption, caption, rows: [] });
}
