/** Finds legends that hide something or are cut off. It reads plotly's class names, so it runs before they are removed. */
import { pictureBox, picturePoints, visibleBox } from './svg-bounding-boxes.js';
import { type Box, boundingBox, intersection, type Point } from './svg-geometry.js';

/** The empty border of a legend, in pixels. */
const PADDING = 5;

/** A warning for each fault of a legend. `root` is the SVG that plotly drew. */
export function checkLegends(root: Element): string[] {
  return [...root.querySelectorAll('.infolayer > g[class^="legend"]')].flatMap((legend) => {
    const background = legend.querySelector('.bg');
    const box = background && pictureBox(background);
    if (!box) return [];
    const warnings: string[] = [];
    const entries = [...legend.querySelectorAll('.traces text')];
    const hidden = entries.filter((text) => findInk(text) && !findInk(text, visibleBox)).length;
    if (hidden > 0) {
      warnings.push(
        `The legend has no room for ${hidden} of its ${entries.length} entries. Increase the height, or remove layout.legend.`,
      );
    }
    const covered = findCovered(root, shrink(box, PADDING, PADDING));
    if (covered) warnings.push(`The legend covers ${covered}. Move it with layout.legend, or remove that.`);
    return warnings;
  });
}

/** Names the first thing that lies under `box`. */
function findCovered(root: Element, box: Box): string | undefined {
  const isCovered = (other: Box | undefined): boolean => Boolean(other && intersection(box, other));
  const text = [...root.querySelectorAll('text')].find(
    (one) => !one.closest('g[class^="legend"]') && isCovered(findInk(one)),
  );
  if (text) return `the text '${text.textContent}'`;
  const marks = [...root.querySelectorAll('.plot .point, .overplot .point')];
  const lines = [...root.querySelectorAll('.plot .js-line, .overplot .js-line')];
  const coversData =
    marks.some((mark) => isCovered(findCore(mark)) && isCovered(visibleBox(mark))) ||
    lines.some((line) => {
      const visible = visibleBox(line);
      const shared = visible && intersection(box, shrink(visible, -1, -1));
      return shared && crosses(picturePoints(line), shared);
    });
  return coversData ? 'some of the data' : undefined;
}

/** The middle of a marker. The rim of one at the top of a plot may reach into the empty part of a legend above it. */
function findCore(mark: Element): Box | undefined {
  const whole = pictureBox(mark);
  return whole && shrink(whole, (whole.right - whole.left) / 3, (whole.bottom - whole.top) / 3);
}

/** The box of a text without the empty space above and below its letters. */
export function findInk(text: Element, measure = pictureBox): Box | undefined {
  const whole = pictureBox(text);
  if (!whole) return undefined;
  const margin = Math.min(whole.right - whole.left, whole.bottom - whole.top) / 4;
  const ink = shrink(whole, 1, margin);
  const shown = measure(text);
  return shown && shown.top <= ink.top && shown.bottom >= ink.bottom ? ink : undefined;
}

const shrink = ({ left, top, right, bottom }: Box, x: number, y: number): Box => ({
  left: left + x,
  top: top + y,
  right: right - x,
  bottom: bottom - y,
});

/** Whether a polyline passes through a box: a segment is near it, and has corners of the box on both sides. */
function crosses(points: readonly Point[], box: Box): boolean {
  return points.slice(1).some((to, index) => {
    const from = points[index] as Point;
    if (!intersection(box, shrink(boundingBox([from, to]) as Box, -1, -1))) return false;
    const sides = [box.left, box.right].flatMap((x) =>
      [box.top, box.bottom].map((y) => (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)),
    );
    return Math.min(...sides) < 0 && Math.max(...sides) > 0;
  });
}
