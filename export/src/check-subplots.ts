/** Finds the labels of one subplot that cover another, or its labels. It reads plotly's class names, so it runs before they are removed. */
import { findInk } from './check-legends.js';
import { findClipBox } from './svg-bounding-boxes.js';
import { type Box, intersection } from './svg-geometry.js';

interface Label {
  readonly text: string;
  readonly box: Box;
  /** Such as 'x2'. An annotation has none. */
  readonly axis: string | undefined;
}

const ADVICE =
  'Leave more room between the domains of the axes, or use layout.grid and leave out xgap, ygap, width and height, which then fit the text.';

/** A warning for the first label that is covered. `root` is the SVG that plotly drew. */
export function checkSubplots(root: Element): string[] {
  const plots = [...root.querySelectorAll('.cartesianlayer .overplot > g')].flatMap((plot) => {
    const box = findClipBox(plot);
    return box ? { box, axes: plot.getAttribute('class')?.match(/[xy]\d*/g) ?? ([] as string[]) } : [];
  });
  const labels = listLabels(root);
  const sharesPlace = (axis: string | undefined, box: Box): boolean =>
    axis === undefined || plots.some((own) => own.axes.includes(axis) && intersection(own.box, box));
  for (const { text, box, axis } of labels) {
    // An inset and a second y-axis lie in another plot on purpose.
    const others = plots.filter((plot) => !sharesPlace(axis, plot.box));
    if (others.some((plot) => intersection(plot.box, box)))
      return [`The label '${text}' lies in another subplot. ${ADVICE}`];
    const covered = labels.find((other) => other.axis !== axis && intersection(other.box, box));
    if (covered && others.length > 0) return [`The label '${text}' covers '${covered.text}'. ${ADVICE}`];
  }
  return [];
}

function listLabels(root: Element): Label[] {
  return [...root.querySelectorAll('text')].flatMap((element) => {
    const group = element.parentElement?.getAttribute('class') ?? '';
    const axis = /^(?:g-)?([xy]\d*)(?:tick|title)\b/.exec(group)?.[1];
    const box = (axis !== undefined || element.closest('.annotation')) && findInk(element);
    return box ? { text: element.textContent ?? '', box, axis } : [];
  });
}
