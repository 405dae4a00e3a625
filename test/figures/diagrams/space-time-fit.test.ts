import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { panels } from '../../../src/figures/charts/panels.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { machine } from '../../../src/model/machine/machine.js';
import { system } from '../../../src/model/system.js';
import { axisOf, pathsOf, the, tracesOf } from '../inspect-figure.js';

/** Node 0 sends some notes to each other node at 1 ms. */
function createBurst(nodes: number, copies: number) {
  const role = machine({
    state: () => ({}),
    start(_, node) {
      if (node.id === 0) node.setTimer('send', 1);
      else node.setTimer('idle', 1.1);
    },
    timer: {
      idle() {},
      send(_, node) {
        for (let i = 0; i < copies; i++) for (let to = 1; to < nodes; to++) node.send(to, { type: 'Note' });
      },
    },
    on: { Note() {} },
  });
  return system({ nodes, role });
}

describe('every lost message ends in a cross of its own inside the picture', () => {
  test.each([
    [3, 2],
    [4, 2],
    [2, 3],
    [1, 5],
  ])('%i to each receiver among %i nodes', (copies, nodes) => {
    const lose = Array.from({ length: copies * (nodes - 1) }, (_, i) => i + 1);
    const burst = createBurst(nodes, copies);
    const figures = [
      spaceTime(run(burst, { lose })),
      spaceTime(run(burst, { lose }), { to: 1.2 }),
      spaceTime(run(burst, { lose }), { from: 1 }),
      spaceTime(run(burst, { lose, until: 1.05 })),
    ];
    for (const figure of figures) {
      const [left = 0, right = 0] = axisOf(figure, 'x').range;
      const crosses = tracesOf(figure, 'lost')
        .flatMap(pathsOf)
        .map((path) => the(path.at(-1)));
      expect(crosses.filter(({ x }) => x >= left && x <= right)).toHaveLength(lose.length);
      expect(new Set(crosses.map(({ x, y }) => `${x} ${y}`)).size).toBe(lose.length);
    }
  });
});

test('the caption and alt text of an unnamed system say what is shown', () => {
  const { caption, alt } = spaceTime(run(createBurst(3, 1)));
  expect(caption).toMatch(/^One run with 3 nodes\./);
  expect(`${caption} ${alt}`).not.toContain('system');
});

/** The height in a cell, with the slider, when the text is scaled to 15 px. */
const measureOnScreen = ({ layout, live }: Figure): number =>
  (Number(live?.height ?? layout.height) * 15) / 19;
/** What a pane of 647 px leaves beside a caption. */
const SCREEN = 560;

test.each([2, 3, 4, 5])('a diagram of %i nodes fits a laptop screen with its title and slider', (nodes) => {
  const figure = spaceTime(run(paxosRound({ nodes, loss: 0 })), { title: 'One round' });
  expect(measureOnScreen(figure)).toBeLessThanOrEqual(SCREEN);
});

test('four narrow diagrams without labels fit a laptop screen as panels', () => {
  const one = spaceTime(run(createBurst(2, 1)), { width: 420, label: '' });
  const figure = panels([one, one, one, one]);
  expect(figure.layout.width).toBe(840);
  expect(measureOnScreen(figure)).toBeLessThanOrEqual(SCREEN);
});

test('a width that leaves no room for the arrows is refused', () => {
  expect(() => spaceTime(run(createBurst(2, 1)), { width: 100 })).toThrow(/width.*at least \d+.*100/);
});
