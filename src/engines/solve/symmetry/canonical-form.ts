import type { StepCache } from '../../simulate/step-cache.js';
import { type Configuration, DUPLICATE } from '../configuration.js';
import { chargeWork } from '../work-limit.js';
import { NO_NODE, type Shapes } from './anonymous-shapes.js';
import type { Groups } from './node-groups.js';

/**
 * One configuration that represents all that differ from it only by an exchange of nodes of a group, or by the order of
 * events that are due at the same time. The nodes of each group are sorted by their local states and messages; then the
 * pending events are sorted.
 *
 * Nodes that send to each other may differ only in their neighbours' neighbours, which the sorting does not see. Then
 * equal configurations may get several representatives. The answer is still right; there are only more states.
 */
export function canonicalize(
  configuration: Configuration,
  tables: StepCache,
  shapes: Shapes,
  { groups, of }: Groups,
): Configuration {
  const { locals, items, dues } = configuration;
  const size = locals.length + items.length;
  // Sorting takes n log n.
  chargeWork(size * Math.max(2, 26 - Math.clz32(size)));
  const to = items.map((item) => tables.to[item % DUPLICATE] as number);
  const from = items.map((item) => shapes.from(item % DUPLICATE));
  const shape = items.map((item) => shapes.ofEvent(item % DUPLICATE));

  const said = locals.map((): string[] => []);
  const other = (node: number) => (node === NO_NODE || of[node] === NO_NODE ? `=${node}` : `*${of[node]}`);
  for (const [i, item] of items.entries()) {
    const [receiver, sender] = [to[i] as number, from[i] as number];
    const what = `${dues[i]} ${shape[i]} ${item >= DUPLICATE}`;
    if (of[receiver] !== NO_NODE) said[receiver]?.push(`got ${what} ${other(sender)}`);
    if (sender !== NO_NODE && of[sender] !== NO_NODE) said[sender]?.push(`sent ${what} ${other(receiver)}`);
  }
  const texts = said.map((messages, node) => {
    if (of[node] === NO_NODE) return '';
    // Most nodes have one message at most, and sorting is slow even then.
    const pending = messages.length > 1 ? messages.sort().join() : (messages[0] ?? '');
    return `${shapes.ofLocal(locals[node] as number)} ${pending}`;
  });
  const place = locals.map((_, node) => node);
  for (const members of groups) {
    const sorted = [...members].sort((a, b) => {
      const [x, y] = [texts[a] as string, texts[b] as string];
      return x < y ? -1 : x > y ? 1 : a - b;
    });
    for (const [i, node] of sorted.entries()) place[node] = members[i] as number;
  }
  const placeOf = (node: number) => (node === NO_NODE ? NO_NODE : (place[node] as number));

  const moved: number[] = [];
  for (const [node, local] of locals.entries()) {
    const at = placeOf(node);
    moved[at] = at === node ? local : shapes.local(shapes.ofLocal(local), at);
  }
  const entries = items.map((item, i) => {
    const node = placeOf(to[i] as number);
    const sender = placeOf(from[i] as number);
    const event =
      node === to[i] && sender === from[i]
        ? item % DUPLICATE
        : shapes.event(shape[i] as number, node, sender);
    const crash = tables.events[event]?.event === 'crash' ? 0 : 1;
    return { due: dues[i] as number, crash, node, item: item >= DUPLICATE ? event + DUPLICATE : event };
  });
  // Crashes were caused at the beginning, so they come first. All other events may be in any order. This one goes node
  // by node, interchangeable ones first, with second copies at once: then most configurations soon become equal.
  const rank = (node: number) => (of[node] === NO_NODE ? 1 : 0);
  const sure = (item: number) => (item >= DUPLICATE ? 0 : 1);
  entries.sort(
    (a, b) =>
      a.due - b.due ||
      a.crash - b.crash ||
      rank(a.node) - rank(b.node) ||
      b.node - a.node ||
      sure(a.item) - sure(b.item) ||
      a.item - b.item,
  );
  return {
    locals: moved,
    items: entries.map(({ item }) => item),
    dues: entries.map(({ due }) => due),
    urgent: 0,
    left: [],
  };
}
