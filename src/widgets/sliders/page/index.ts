import { formatPercent } from '../../../util/format-percent.js';
import { html, put, say, svg } from '../../page/dom.js';
import { storeSnapshots } from '../../page/store-snapshots.js';
import type { SlidersState } from '../sliders.js';

/*
 * Curves against the loss rate, and below them the sliders. All curves are here from the beginning, so nobody has to be asked.
 */

interface Model {
  get<Key extends keyof SlidersState>(key: Key): SlidersState[Key];
  set<Key extends keyof SlidersState>(key: Key, value: SlidersState[Key]): void;
  save_changes(): void;
}

/** The plot's frame, in the picture's own units. */
const [LEFT, TOP, WIDE, HIGH] = [56, 12, 560, 260];
const x = (share: number): number => LEFT + share * WIDE;
const y = (share: number): number => TOP + (1 - share) * HIGH;
const percent = (share: number, digits = 1): string => formatPercent(share, digits, { trimZeros: true });

function render({ model, el }: { readonly model: Model; readonly el: HTMLElement }): void {
  const { outcomes, parameters, curves } = model.get('data');
  let values = model.get('values');
  const root = html('div', 'ql-page ql-sliders');
  root.dataset.lmSuppressShortcuts = 'true';
  root.addEventListener('keydown', (event) => event.stopPropagation());

  const picture = svg('svg');
  put(picture, { viewBox: `0 0 ${LEFT + WIDE + 24} ${TOP + HIGH + 44}`, role: 'img' });
  for (const share of [0, 0.25, 0.5, 0.75, 1]) {
    const [across, up] = [picture.appendChild(svg('text', 'across')), picture.appendChild(svg('text', 'up'))];
    put(picture.appendChild(svg('path', 'grid')), {
      d: `M${x(0)} ${y(share)}H${x(1)}M${x(share)} ${y(0)}v5`,
    });
    put(across, { x: x(share), y: y(0) + 20 });
    put(up, { x: x(0) - 8, y: y(share) + 5 });
    say(across, percent(share));
    say(up, percent(share));
  }
  const title = picture.appendChild(svg('text', 'across'));
  put(title, { x: x(0.5), y: y(0) + 40 });
  say(title, 'messages lost');
  const at = picture.appendChild(svg('path', 'at'));
  const drawn = outcomes.map((_, i) => ({
    before: picture.appendChild(svg('path', `curve before thread-${i % 6}`)),
    curve: picture.appendChild(svg('path', `curve thread-${i % 6}`)),
    point: picture.appendChild(svg('circle', `thread-${i % 6}`)),
  }));
  const reading = html('p', 'reading');
  reading.setAttribute('aria-live', 'polite');
  const told = outcomes.map((name, i) => ({ name, part: html('b', `thread-${i % 6}`) }));
  const where = html('span');
  reading.append(where, ...told.map(({ part }) => part));

  const controls = html('div', 'sliders');
  const slider = (name: string, of: readonly number[], word: (value: number) => string): void => {
    const [label, input, value] = [html('label'), html('input'), html('output')];
    const start = of.indexOf(values[name] as number);
    put(input, { type: 'range', min: 0, max: of.length - 1, step: 1, value: Math.max(0, start) });
    const show = (): void => say(value, word(values[name] as number));
    input.addEventListener('input', () => {
      values = { ...values, [name]: of[Number(input.value)] as number };
      model.set('values', values);
      model.save_changes();
      show();
      draw();
    });
    label.append(html('span', '', name), input, value);
    controls.append(label);
    show();
  };
  slider(
    'loss',
    Array.from({ length: 101 }, (_, i) => i / 100),
    (loss) => percent(loss),
  );
  for (const { name, values: of } of parameters) slider(name, of, String);

  let key = '';
  function draw(): void {
    const next = parameters.map(({ name }) => values[name]).join();
    const { words, rows } = curves[next] as (typeof curves)[string];
    const loss = values.loss as number;
    for (const [i, { before, curve, point }] of drawn.entries()) {
      const row = rows[i] as readonly number[];
      // The curve before stays, pale: what the slider has changed is what lies between the two.
      if (key !== next) put(before, { d: curve.getAttribute('d') ?? '' });
      put(curve, { d: `M${row.map((share, at) => `${x(at / 100)} ${y(share).toFixed(1)}`).join('L')}` });
      const share = row[Math.round(100 * loss)] as number;
      put(point, { cx: x(loss), cy: y(share), r: 5 });
      const { name, part } = told[i] as (typeof told)[number];
      say(part, `${name} ${percent(share)}`);
    }
    key = next;
    put(at, { d: `M${x(loss)} ${y(0)}V${y(1)}` });
    say(where, `${percent(loss)} lost${words ? `, ${words}` : ''}:`);
  }
  draw();
  root.append(reading, picture, controls);
  el.replaceChildren(root);
}

export default { initialize: storeSnapshots, render };
