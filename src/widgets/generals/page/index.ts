import { createAnnouncer } from '../../page/announcer.js';
import { captureKeys, html, setAttributes, setText, svg } from '../../page/dom.js';
import type { Model, RenderContext } from '../../page/model.js';
import { dispatchMove, storeSnapshots } from '../../page/store-snapshots.js';
import { buildOrderTree, type GeneralsState, type HeardOrder, listLoyal } from '../order-tree.js';
import { describeGenerals, HALF, judgeDecisions, layOutTree, type TreeNode } from '../tree-layout.js';

/*
 * The front end of `playGenerals`: one tree of orders per loyal lieutenant. Clicking a traitor's message flips it.
 */

const INSTRUCTIONS =
  'A circle is a received order, with its sender below it. A square is a majority. Orders from traitors are dashed: click one to flip it.';

function render({ model, el }: RenderContext<GeneralsState>): void {
  const plan = model.get('plan');
  const root = html('div', 'ql-page ql-generals');
  const [verdict, trees] = [html('p', 'verdict banner'), html('div', 'trees board')];
  root.append(verdict, trees, html('p', 'how', INSTRUCTIONS));
  const announce = createAnnouncer(root);
  el.replaceChildren(root);

  function draw(): void {
    const focused = (document.activeElement as SVGElement | null)?.dataset.key;
    const lies = model.get('lies');
    const heard = listLoyal(plan).map((lieutenant) => ({
      lieutenant,
      tree: buildOrderTree(lieutenant, plan, lies),
    }));
    trees.replaceChildren(
      ...heard.map(({ lieutenant, tree }) => {
        const figure = html('figure');
        const does = tree.bit === 1 ? 'attacks' : 'retreats';
        figure.append(
          html('figcaption', does, `Lieutenant ${lieutenant} ${does}`),
          drawTree(tree, plan.traitors, `Tree of the orders that lieutenant ${lieutenant} received`),
        );
        return figure;
      }),
    );
    const bits = heard.map(({ tree }) => tree.bit);
    const { text, isBroken } = judgeDecisions(plan, bits);
    const result = isBroken ? `You won. ${text}` : text;
    setText(verdict, result);
    announce(result, isBroken);
    verdict.classList.toggle('won', isBroken);
    if (focused) root.querySelector<SVGElement>(`[data-key="${focused}"]`)?.focus();
  }

  function flipOrder(target: EventTarget | null): void {
    const key = (target as Element | null)?.closest<SVGElement>('[data-key]')?.dataset.key;
    if (key === undefined) return;
    const lies = model.get('lies');
    model.set('lies', lies.includes(key) ? lies.filter((one) => one !== key) : [...lies, key]);
    model.save_changes();
    draw();
  }
  root.addEventListener('click', ({ target }) => flipOrder(target));
  captureKeys(root, (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    flipOrder(event.target);
  });
  model.on('change:lies', draw);
  draw();
}

function drawTree(tree: HeardOrder, traitors: readonly number[], name: string): SVGSVGElement {
  const { top, width, height } = layOutTree(tree);
  const picture = svg('svg');
  // A group, because an image cannot contain buttons.
  setAttributes(picture, { width, height, role: 'group', 'aria-label': name });
  const draw = (one: TreeNode): void => {
    for (const part of one.children) {
      setAttributes(picture.appendChild(svg('path')), { d: `M${one.x} ${one.y}L${part.x} ${part.y}` });
      draw(part);
    }
    picture.append(drawNode(one, traitors));
  };
  draw(top);
  return picture;
}

function drawNode({ x, y, order, bit }: TreeNode, traitors: readonly number[]): SVGGElement {
  const mark = svg('g', bit === 1 ? 'one' : 'zero');
  if (order === null)
    setAttributes(mark.appendChild(svg('rect')), {
      x: x - HALF,
      y: y - HALF,
      width: 2 * HALF,
      height: 2 * HALF,
    });
  else setAttributes(mark.appendChild(svg('circle')), { cx: x, cy: y, r: HALF });
  const value = mark.appendChild(svg('text'));
  setAttributes(value, { x, y: y + 5, 'aria-hidden': 'true' });
  setText(value, String(bit));
  mark.setAttribute('role', 'img');
  if (order === null) {
    mark.setAttribute('aria-label', `The majority is ${bit}`);
    return mark;
  }
  const by = order.path.at(-1) as number;
  const name = mark.appendChild(svg('text', 'by'));
  setAttributes(name, { x, y: y + HALF + 17, 'aria-hidden': 'true' });
  setText(name, String(by));
  const title = mark.appendChild(svg('title'));
  const [first, ...relayed] = order.path;
  setText(
    title,
    `${relayed
      .reverse()
      .map((one) => `${one} says that `)
      .join('')}${first} said ${bit}`,
  );
  if (traitors.includes(by)) {
    mark.classList.add('told');
    mark.classList.toggle('lie', order.isLie);
    setAttributes(mark, {
      role: 'button',
      tabindex: 0,
      'data-key': order.key,
      'aria-description': 'Flips this order',
    });
  }
  return mark;
}

/** @param state the object that `model` updates */
export function reportMoves(el: HTMLElement, model: Model<GeneralsState>, state: GeneralsState): void {
  model.on('change:lies', () => dispatchMove(el, state, describeGenerals(state)));
}

export { createLocalModel } from '../../page/model.js';
export default { initialize: storeSnapshots, render };
