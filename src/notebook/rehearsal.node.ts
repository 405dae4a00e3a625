/** Does the work of a notebook's first figure while the student reads. The kernel finds this module through package.json. */
import { run } from '../engines/simulate/run.js';
import type { Figure } from '../figures/figure/figure.js';
import { spaceTime } from '../figures/index.js';
import { findExporter } from '../figures/saving/load-exporter.node.js';
import { sizeOf } from '../figures/saving/plan-save.js';
import { machine } from '../model/machine/machine.js';
import { system } from '../model/system.js';

const IMPORTS = "import { run, show, spaceTime, twoGenerals } from 'quorumlab';";

export const SAMPLE_CELL = `${IMPORTS}
const exchange = run(twoGenerals({ messages: 3 }), { lose: [] });
show(spaceTime(exchange, { names: ['A', 'B'] }));`;

/** Draws a figure that nobody sees, and yields cells for the kernel to compile. The kernel can stop at each `yield`. */
export function* rehearse(): Generator<string | undefined, void, undefined> {
  const role = machine<object, { type: 'Hello' }>({
    state: () => ({}),
    start: (_, node) => node.broadcast({ type: 'Hello' }),
    on: { Hello() {} },
  });
  const greeting = run(system({ nodes: 2, role }));
  yield;
  // Another thread draws, while this one compiles. If it fails, the user's first figure reports why.
  draw(spaceTime(greeting)).catch(() => {});
  // Reading the library's types is a step of its own, which nearly every first cell needs.
  yield IMPORTS;
  yield SAMPLE_CELL;
}

/** Calls the exporter directly, because the figure's own methods print its warnings. */
async function draw(figure: Figure): Promise<void> {
  const exporter = await findExporter();
  await exporter?.svg(figure, sizeOf(figure));
  await exporter?.checkLayout(figure, { withTraces: false });
}
