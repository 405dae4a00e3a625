import { formatShortPercent } from '../../../util/text/format-text.js';
import { createAnnouncer } from '../../page/announcer.js';
import { captureKeys, html, setAttributes, setText, svg } from '../../page/dom.js';
import type { RenderContext } from '../../page/model.js';
import { storeSnapshots } from '../../page/store-snapshots.js';
import type { SlidersState } from '../static-figure.js';

/*
 * The front end of `sliders`. All curves are in the state, so it never calls the kernel.
 */

/** The plot area, in pixels. */
const LEFT = 56;
const TOP = 12;
const PLOT_WIDTH = 560;
const PLOT_HEIGHT = 260;
const x = (share: number): number => LEFT + share * PLOT_WIDTH;
const y = (share: number): number => TOP + (1 - share) * PLOT_HEIGHT;
const percent = (share: number): string => formatShortPercent(share, 1);

function render({ model, el }: RenderContext<SlidersState>): void {
  const { outcomes, parameters, curves } = model.get('data');
  let values = model.get('values');
  const root = html('div', 'ql-page ql-sliders');
  captureKeys(root);

  const picture = svg('svg');
  setAttributes(picture, {
    viewBox: `0 0 ${LEFT + PLOT_WIDTH + 24} ${TOP + PLOT_HEIGHT + 44}`,
    role: 'img',
  });
  for (const share of [0, 0.25, 0.5, 0.75, 1]) {
    const [across, up] = [picture.appendChild(svg('text', 'across')), picture.appendChild(svg('text', 'up'))];
    setAttributes(picture.appendChild(svg('path', 'grid')), {
      d: `M${x(0)} ${y(share)}H${x(1)}M${x(share)} ${y(0)}v5`,
    });
    setAttributes(across, { x: x(share), y: y(0) + 20 });
    setAttributes(up, { x: x(0) - 8, y: y(share) + 5 });
    setText(across, percent(share));
    setText(up, percent(share));
  }
  const title = picture.appendChild(svg('text', 'across'));
  setAttributes(title, { x: x(0.5), y: y(0) + 40 });
  setText(title, 'messages lost');
  for (const label of picture.querySelectorAll('text')) label.setAttribute('aria-hidden', 'true');
  const at = picture.appendChild(svg('path', 'at'));
  const drawn = outcomes.map((_, i) => ({
    before: picture.appendChild(svg('path', `curve before thread-${i % 6}`)),
    curve: picture.appendChild(svg('path', `curve thread-${i % 6}`)),
    point: picture.appendChild(svg('circle', `thread-${i % 6}`)),
  }));
  const reading = html('p', 'reading');
  const readings = outcomes.map((name, i) => ({ name, part: html('b', `thread-${i % 6}`) }));
  const where = html('span');
  reading.append(where, ...readings.map(({ part }) => part));

  const caveat = html('p', 'notice');
  const controls = html('div', 'sliders');
  const slider = (name: string, of: readonly number[], format: (value: number) => string): void => {
    const [label, input, value] = [html('label'), html('input'), html('output')];
    const start = of.indexOf(values[name] as number);
    setAttributes(input, { type: 'range', min: 0, max: of.length - 1, step: 1, value: Math.max(0, start) });
    // The input announces the value itself, which would otherwise be part of its name too.
    value.setAttribute('aria-hidden', 'true');
    const show = (): void => {
      const text = format(values[name] as number);
      setText(value, text);
      setAttributes(input, { 'aria-valuetext': text });
    };
    input.addEventListener('input', () => {
      values = { ...values, [name]: of[Number(input.value)] as number };
      model.set('values', values);
      model.save_changes();
      show();
      draw();
      announce([...reading.children].map(({ textContent }) => textContent).join(' '));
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
    const { words, rows, notice = '' } = curves[next] as (typeof curves)[string];
    const loss = values.loss as number;
    for (const [i, { before, curve, point }] of drawn.entries()) {
      const row = rows[i] as readonly number[];
      // The previous curve stays visible in a pale colour, to show what the slider changed.
      if (key !== next) setAttributes(before, { d: curve.getAttribute('d') ?? '' });
      setAttributes(curve, {
        d: `M${row.map((share, at) => `${x(at / 100)} ${y(share).toFixed(1)}`).join('L')}`,
      });
      const share = row[Math.round(100 * loss)] as number;
      setAttributes(point, { cx: x(loss), cy: y(share), r: 5 });
      const { name, part } = readings[i] as (typeof readings)[number];
      setText(part, `${name} ${percent(share)}`);
    }
    key = next;
    setText(caveat, notice);
    setAttributes(picture, {
      'aria-label': `Line chart of the probability of ${outcomes.join(', ')} against message loss${words ? `, for ${words}` : ''}.`,
    });
    setAttributes(at, { d: `M${x(loss)} ${y(0)}V${y(1)}` });
    setText(where, `${percent(loss)} lost${words ? `, ${words}` : ''}:`);
  }
  draw();
  root.append(reading, picture, controls, caveat);
  const announce = createAnnouncer(root);
  el.replaceChildren(root);
}

export { createLocalModel } from '../../page/model.js';
export default { initialize: storeSnapshots, render };
