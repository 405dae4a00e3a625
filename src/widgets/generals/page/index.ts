import { html, put, say, svg } from '../../page/dom.js';
import { storeSnapshots } from '../../page/store-snapshots.js';
import { type GeneralsState, type HeardOrder, heardBy, loyalOf } from '../order-tree.js';
import { HALF, judgeDecisions, layOutTree, type Placed } from '../tree-layout.js';

/*
 * For each loyal lieutenant the tree of the orders that it hears: a circle is an order as it was told, over the number of who told it,
 * and a square the majority of what hangs from it. What a traitor tells is turned round by a click.
 */

interface Model {
  get<Key extends keyof GeneralsState>(key: Key): GeneralsState[Key];
  set<Key extends keyof GeneralsState>(key: Key, value: GeneralsState[Key]): void;
  save_changes(): void;
  on(event: 'change:lies', changed: () => void): void;
}

const HOW =
  'Circles: what it is told, over the number of who tells it. Squares: majorities. What a traitor tells is dashed: click it to turn it round.';

function render({ model, el }: { readonly model: Model; readonly el: HTMLElement }): void {
  const plan = model.get('plan');
  const root = html('div', 'ql-page ql-generals');
  root.dataset.lmSuppressShortcuts = 'true';
  const [verdict, trees] = [html('p', 'verdict'), html('div', 'trees')];
  verdict.setAttribute('aria-live', 'polite');
  root.append(verdict, trees, html('p', 'how', HOW));
  el.replaceChildren(root);

  function draw(): void {
    const focused = (document.activeElement as SVGElement | null)?.dataset.key;
    const lies = model.get('lies');
    const heard = loyalOf(plan).map((lieutenant) => ({ lieutenant, tree: heardBy(lieutenant, plan, lies) }));
    trees.replaceChildren(
      ...heard.map(({ lieutenant, tree }) => {
        const figure = html('figure');
        const does = tree.bit === 1 ? 'attacks' : 'retreats';
        figure.append(
          html('figcaption', does, `Lieutenant ${lieutenant} ${does}`),
          pictureOf(tree, plan.traitors),
        );
        return figure;
      }),
    );
    const bits = heard.map(({ tree }) => tree.bit);
    const { text, isBroken } = judgeDecisions(plan, bits);
    say(verdict, text);
    verdict.classList.toggle('broken', isBroken);
    if (focused) root.querySelector<SVGElement>(`[data-key="${focused}"]`)?.focus();
  }

  function turn(target: EventTarget | null): void {
    const key = (target as Element | null)?.closest<SVGElement>('[data-key]')?.dataset.key;
    if (key === undefined) return;
    const lies = model.get('lies');
    model.set('lies', lies.includes(key) ? lies.filter((one) => one !== key) : [...lies, key]);
    model.save_changes();
    draw();
  }
  root.addEventListener('click', ({ target }) => turn(target));
  root.addEventListener('keydown', (event) => {
    event.stopPropagation();
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    turn(event.target);
  });
  model.on('change:lies', draw);
  draw();
}

function pictureOf(tree: HeardOrder, traitors: readonly number[]): SVGSVGElement {
  const { top, width, height } = layOutTree(tree);
  const picture = svg('svg');
  put(picture, { width, height });
  const draw = (one: Placed): void => {
    for (const part of one.parts) {
      put(picture.appendChild(svg('path')), { d: `M${one.x} ${one.y}L${part.x} ${part.y}` });
      draw(part);
    }
    picture.append(markOf(one, traitors));
  };
  draw(top);
  return picture;
}

function markOf({ x, y, told, bit }: Placed, traitors: readonly number[]): SVGGElement {
  const mark = svg('g', bit === 1 ? 'one' : 'zero');
  if (told === null)
    put(mark.appendChild(svg('rect')), { x: x - HALF, y: y - HALF, width: 2 * HALF, height: 2 * HALF });
  else put(mark.appendChild(svg('circle')), { cx: x, cy: y, r: HALF });
  const value = mark.appendChild(svg('text'));
  put(value, { x, y: y + 5 });
  say(value, String(bit));
  if (told === null) return mark;
  const by = told.path.at(-1) as number;
  const name = mark.appendChild(svg('text', 'by'));
  put(name, { x, y: y + HALF + 17 });
  say(name, String(by));
  const title = mark.appendChild(svg('title'));
  const [first, ...relayed] = told.path;
  say(
    title,
    `${relayed
      .reverse()
      .map((one) => `${one} says that `)
      .join('')}${first} said ${bit}`,
  );
  if (traitors.includes(by)) {
    mark.classList.add('told');
    mark.classList.toggle('lie', told.isLie);
    put(mark, {
      role: 'button',
      tabindex: 0,
      'data-key': told.key,
      'aria-label': `${title.textContent}: turn it round`,
    });
  }
  return mark;
}

export default { initialize: storeSnapshots, render };
