import type { Choice } from '../../../play/next-choices.js';
import type { Stage, StageNode } from '../../../play/stage-view-model.js';
import { html, Kept, put, say } from '../../page/dom.js';

/*
 * A line for each node: what it is called and knows, room for what has happened, and at the end all that can happen to it next.
 */

export interface Lane {
  readonly root: HTMLElement;
  /** What has happened is drawn over it. */
  readonly room: HTMLElement;
}

export interface Lanes {
  readonly root: HTMLElement;
  readonly lanes: readonly Lane[];
  draw(stage: Stage): void;
}

/** How a colour is named in the style sheet. */
export const colour = (thread: number): string => `thread-${thread % 6}`;

export function lanesOf(nodes: number): Lanes {
  const root = html('div', 'lanes');
  const lanes = Array.from({ length: nodes }, (_, node) => laneOf(node));
  root.append(...lanes.map((lane) => lane.root));
  return {
    root,
    lanes,
    draw({ nodes, choices }) {
      const shorts = nodes.map(({ short }) => short);
      for (const [node, lane] of lanes.entries()) {
        lane.draw(
          nodes[node] as StageNode,
          choices.filter((choice) => choice.node === node),
          shorts,
        );
      }
    },
  };
}

function laneOf(node: number) {
  const root = html('div', 'lane');
  const about = html('div', 'node');
  const title = html('div', 'title');
  const [name, decided, down] = [html('b'), html('span', 'decided'), html('em', 'down', 'down')];
  const crash = html('button', 'crash', '×');
  crash.dataset.crash = String(node);
  title.append(name, decided, down, crash);
  const state = html('div', 'state');
  about.append(title, state);
  const room = html('div', 'room');
  const [end, waiting, lies] = [html('div', 'end'), html('div', 'waiting'), html('div', 'lies')];
  end.setAttribute('role', 'group');
  end.append(waiting, lies);
  root.append(about, room, end);

  const choices = new Kept((key) => {
    const made = choiceOf(key);
    waiting.append(made.root);
    return made;
  });
  const places = new Map<string, number>();
  let shown = '';
  /** What a traitor may say, a line each, with a button for each whom it may tell. */
  const told = new Kept((label) => {
    const made = lieOf(label);
    lies.append(made.root);
    return made;
  });

  return {
    root,
    room,
    draw(of: StageNode, all: readonly Choice[], shorts: readonly string[]): void {
      say(name, of.name);
      say(decided, of.decided === null ? '' : `decides ${of.decided}`);
      down.hidden = of.up;
      crash.hidden = of.crash === null;
      put(crash, { 'aria-label': `Crash ${of.name}`, title: `Crash ${of.name}` });
      put(end, { 'aria-label': `What can happen to ${of.name}` });
      const known = JSON.stringify([of.started, of.state]);
      if (known !== shown) {
        state.replaceChildren(...(of.started ? of.state.map(partOf) : [html('i', '', 'not started')]));
      }
      shown = known;
      const waits = all.filter(({ to }) => to === null);
      const keys = waits.map(({ key }) => key);
      keepPlaces(places, keys);
      for (const [i, part] of choices.only(keys).entries()) {
        part.draw(waits[i] as Choice, places.get(keys[i] as string) as number, shorts);
      }
      const may = all.filter(({ to }) => to !== null);
      const labels = [...new Set(may.map(({ label }) => label))];
      for (const [i, line] of told.only(labels).entries()) {
        line.draw(
          may.filter(({ label }) => label === labels[i]),
          shorts,
        );
      }
    },
  };
}

/** What waits keeps its place, and what is new takes the first free one: no button moves under the reader's hand. */
export function keepPlaces(places: Map<string, number>, keys: readonly string[]): void {
  for (const key of places.keys()) if (!keys.includes(key)) places.delete(key);
  const taken = new Set(places.values());
  for (const key of keys) {
    if (places.has(key)) continue;
    let free = 0;
    while (taken.has(free)) free++;
    taken.add(free);
    places.set(key, free);
  }
}

function partOf({ name, text, was }: StageNode['state'][number]): HTMLElement {
  const part = html('span', was === undefined ? '' : 'new');
  if (name) part.append(html('i', '', name), ' ');
  if (was && was.length + text.length < 18) part.append(html('s', '', was), ' ');
  part.append(text);
  part.title = text;
  return part;
}

function lieOf(label: string) {
  const root = html('span', 'lie');
  const buttons = new Kept((key) => {
    const root = html('span', 'choice own');
    root.dataset.key = key;
    const go = root.appendChild(html('button', 'go'));
    line.append(root);
    return { root, go };
  });
  const line = html('span');
  root.append(html('b', '', label), ' \u2192 ', line);
  return {
    root,
    draw(choices: readonly Choice[], shorts: readonly string[]): void {
      for (const [i, { root: one, go }] of buttons.only(choices.map(({ key }) => key)).entries()) {
        const { to, idle, thread } = choices[i] as Choice;
        put(one, { class: `choice own ${colour(thread)}${idle ? ' idle' : ''}` });
        put(go, { 'aria-label': `${label} to ${shorts[to as number]}`, tabindex: -1 });
        say(go, shorts[to as number] as string);
      }
    },
  };
}

function choiceOf(key: string) {
  const root = html('span', 'choice');
  root.dataset.key = key;
  const [go, label, from] = [html('button', 'go'), html('b'), html('small')];
  const [twice, lose] = [html('button', 'twice', '+'), html('button', 'lose', '×')];
  go.tabIndex = -1;
  twice.tabIndex = -1;
  lose.tabIndex = -1;
  go.append(label, from);
  root.append(go, twice, lose);
  return {
    root,
    draw(choice: Choice, place: number, shorts: readonly string[]): void {
      const { thread, idle, early, move, numbers } = choice;
      const look = [
        idle && 'idle',
        early && 'early',
        move === null && 'waits',
        choice.from === null && 'own',
      ];
      put(root, { class: ['choice', colour(thread), ...look.filter(Boolean)].join(' ') });
      put(root, {
        'data-place': place,
        style: `--row: ${Math.floor(place / 2) + 1}; --column: ${(place % 2) + 1}`,
      });
      say(label, `${choice.label}${numbers.length > 1 ? ` (${numbers.length})` : ''}`);
      say(from, choice.from === null ? '' : ` \u2190 ${shorts[choice.from]}`);
      put(go, { 'aria-disabled': String(move === null) });
      twice.hidden = choice.duplicate === null;
      lose.hidden = choice.lose === null;
      put(lose, { 'aria-label': `Lose ${choice.label}` });
      put(twice, { 'aria-label': `Duplicate ${choice.label}` });
    },
  };
}
