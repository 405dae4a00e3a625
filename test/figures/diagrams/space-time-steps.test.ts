// @module-tag long
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { plotlySpecification } from '../../../src/figures/core/to-plotly.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { displayBundle } from '../../../src/figures/saving/save.node.js';
import { machine } from '../../../src/model/machine/machine.js';
import { system } from '../../../src/model/system.js';
import { explain } from '../../../src/notebook/explain-run.js';
import { scriptedRun } from '../../../src/play/scripted-run.js';
import { axisOf, tracesOf } from '../inspect-figure.js';

interface Step {
  readonly label: string;
  readonly method: string;
  readonly args: readonly { readonly [place: string]: unknown }[];
}

const lost = run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] });
const figure = spaceTime(lost);
const stepsOf = ({ live }: typeof figure): Step[] =>
  (live?.sliders as { steps: Step[] }[] | undefined)?.[0]?.steps ?? [];
const readSetting = (step: Step | undefined, place: RegExp) =>
  Object.entries(step?.args[0] ?? {}).find(([name]) => place.test(name))?.[1];
const readCaption = (step: Step | undefined) =>
  String(readSetting(step, /^title\.text$/))
    .replace(/<br>/g, ' ')
    .replace(/[\s\u00a0]+/g, ' ')
    .trim();

describe('the step slider of an interactive space-time diagram', () => {
  test('has a captioned step for each line of explain(), and a final step that shows everything', () => {
    const { lines } = explain(lost);
    expect(
      stepsOf(spaceTime(lost, { state: true }))
        .map(readCaption)
        .slice(0, -1),
    ).toEqual(lines.map((line, i) => `${i + 1}. ${line}`));
    expect(stepsOf(figure).at(-1)?.label).toBe('all');
  });

  test('mentions no field that the diagram does not print', () => {
    expect(readCaption(stepsOf(figure)[2])).toBe(
      '3. Node 1 receives Propose(number 1) from node 0, replies with Acknowledge(number 2), and decides attack.',
    );
  });

  test('hides future events and circles the current one', () => {
    // General B receives the message at 1 ms; its reply is lost.
    const [, , gets, loses] = stepsOf(figure);
    expect(readSetting(gets, /^annotations.*\.x$/)).toBe(1);
    expect([readSetting(gets, /xanchor/), readSetting(gets, /yanchor/)]).toEqual([1, 1]);
    const cross = tracesOf(figure, 'lost')[0];
    expect([readSetting(loses, /xanchor/), readSetting(loses, /yanchor/)]).toEqual([
      cross?.x[1],
      cross?.y[1],
    ]);
  });

  test('hides future events and circles an event only when a single step is selected', () => {
    const layout = figure.layout as { annotations: object[]; shapes: object[] };
    expect(layout.annotations.at(-1)).toMatchObject({ name: 'curtain', visible: false });
    expect(layout.shapes.at(-1)).toMatchObject({ name: 'ring', visible: false });
    const over = `annotations[${layout.annotations.length - 1}].visible`;
    const around = `shapes[${layout.shapes.length - 1}].visible`;
    expect(stepsOf(figure)[0]?.args[0]).toMatchObject({ [over]: true, [around]: true });
    expect(stepsOf(figure).at(-1)?.args[0]).toMatchObject({ [over]: false, [around]: false });
  });

  test('shows only the number of steps at its last position, since the page labels it', () => {
    const steps = stepsOf(figure);
    expect(steps.at(-1)?.args[0]).toMatchObject({
      'title.text': expect.stringMatching(new RegExp(`^${steps.length - 1} steps(<br>\\s)*$`)),
    });
  });

  test('does not appear in the static SVG or add to its height', async () => {
    const bundle = await displayBundle(figure);
    const { layout } = bundle['application/vnd.plotly.v1+json'] as { layout: Record<string, unknown> };
    expect(layout.sliders).toHaveLength(1);
    expect(layout.height).toBeGreaterThan(figure.layout.height as number);
    const still = bundle['image/svg+xml'] as string;
    expect(still).not.toMatch(/>\d+ steps/);
    expect(still).toContain(`height="${Math.round(figure.layout.height as number)}"`);
  });

  test('uses custom node names and message labels', () => {
    const named = spaceTime(lost, { names: ['<b>', 'B'], label: () => 'a letter' });
    expect(readCaption(stepsOf(named)[0])).toBe('1. &lt;b&gt; starts and sends a letter to B.');
  });

  test('keeps the original step numbers in a time window', () => {
    const part = spaceTime(lost, { from: 0.5 });
    expect(stepsOf(part).map(({ label }) => label)).toEqual(['3', '4', 'all']);
  });

  test('is omitted if there would be too many steps', () => {
    const many = run(paxosRound({ nodes: 200, loss: 0 }));
    expect(explain(many, { most: 1000 }).lines.length).toBeGreaterThan(400);
    expect(spaceTime(many).live).toBeUndefined();
  });
});

test('the figure, including its slider, round-trips through its plotly specification', () => {
  expect(figureFromPlotly(plotlySpecification(figure))).toEqual(
    // Compare with the figure after a JSON round trip.
    Object.assign(Object.create(Object.getPrototypeOf(figure)), JSON.parse(JSON.stringify(figure))),
  );
});

test('a replayed run has an axis of steps instead of time, and marks a lost message at the step of its loss', () => {
  const found = replay(twoGenerals({ messages: 2 }), [
    { move: 'start', node: 0 },
    { move: 'deliver', from: 0, to: 1, message: { type: 'Propose', number: 1 } },
    { move: 'lose', from: 1, to: 0, message: { type: 'Acknowledge', number: 2 } },
  ]);
  const drawn = spaceTime(found);
  expect(tracesOf(drawn, 'lost')[0]?.x.slice(0, 2)).toEqual([1, 2]);
  expect((drawn.layout.xaxis as { title: { text: string } }).title.text).toBe('Step');
  // Ticks are numbered like the lines of explain().
  expect(axisOf(drawn, 'x')).toMatchObject({ tickvals: [0, 1, 2], ticktext: ['1', '2', '3'] });
  expect(drawn.caption).toMatch(/chosen order of events/);
  expect(drawn.alt).toMatch(/from step 1 to step 3/);
  expect(drawn.alt + JSON.stringify(drawn.data)).not.toMatch(/\d ms/);
  expect(tracesOf(drawn, 'hover')[0]?.hovertext.join()).toMatch(/sent at step 2, lost at step 3/);
});

test('the slider and the axis number steps alike when a node in a scripted run sends a message to itself', () => {
  const role = machine<object, { type: 'Hello' }>({
    state: () => ({}),
    start(_, node) {
      if (node.id === 0) for (const to of [0, 1]) node.send(to, { type: 'Hello' });
    },
    on: { Hello() {} },
  });
  const scripted = scriptedRun(system({ nodes: 2, role }), ['node 0 -> node 1: Hello']);
  const drawn = spaceTime(scripted);
  const { ticktext } = axisOf(drawn, 'x') as { ticktext: readonly string[] };
  expect(explain(scripted).lines.length).toBeGreaterThan(ticktext.length);
  expect(stepsOf(drawn).map(({ label }) => label)).toEqual([...ticktext, 'all']);
});
