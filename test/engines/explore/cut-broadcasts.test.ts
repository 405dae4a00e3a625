import { describe, expect, test } from 'vitest';
import { formatExploration } from '../../../src/figures/narration/format-exploration.js';
import {
  type AnyRole,
  atEnd,
  compare,
  consistency,
  explain,
  explore,
  fuzz,
  machine,
  type Property,
  possibleMoves,
  replay,
  type System,
  spaceTime,
  system,
  totality,
} from '../../../src/index.js';

type News = { type: 'News' };

const createBroadcast = (relays: boolean) =>
  machine<{ knows: boolean }, News>({
    state: () => ({ knows: false }),
    stable: ['knows'],
    start(me, node) {
      if (node.id !== 0 || me.knows) return;
      me.knows = true;
      node.decide(1);
      node.broadcast({ type: 'News' });
    },
    on: {
      News(me, news, _from, node) {
        if (me.knows) return;
        me.knows = true;
        node.decide(1);
        if (relays) node.broadcast(news);
      },
    },
  });
const connect = (role: AnyRole, fifo = false): System =>
  system({ nodes: 3, role, inputs: [1, 1, 1], network: { fifo } });
const plain = connect(createBroadcast(false));
const relaying = connect(createBroadcast(true));

const limits = { steps: 20_000 };
type Question = {
  properties: Property[];
  faults: NonNullable<Parameters<typeof explore>[1]>['faults'] & object;
};
const SEARCHES = {
  explore: (searched: System, question: Question) => explore(searched, question),
  fuzz: (searched: System, question: Question) => fuzz(searched, { ...question, limits }),
  'fuzz with drawn inputs': (searched: System, question: Question) =>
    fuzz(searched, { ...question, limits, values: [0, 1] }),
  'synchronous fuzz': (searched: System, question: Question) =>
    fuzz(searched, { ...question, limits, timing: 'synchronous' }),
};

describe.each(Object.entries(SEARCHES))('%s', (_name, search) => {
  const ask = (searched: System, faults: Question['faults'], property = totality) =>
    search(searched, { properties: [property], faults }).properties[0]!;

  test('finds that a plain broadcast is not all or none, and says which message never left', () => {
    const { verdict, run, moves } = ask(plain, { crash: 1 });
    expect(verdict).toBe('violated');
    const waiting = run!.end.nodes.findIndex(({ decided }) => decided === undefined);
    expect(run!.messages.filter(({ lost }) => lost)).toMatchObject([{ from: 0, to: waiting, unsent: true }]);
    expect(run!.finished).toBe(true);
    expect(explain(run!).lines.join('\n')).toContain(`News from node 0 to node ${waiting} never left`);
    expect(replay(plain, moves!).end).toEqual(run!.end);
  });

  test('finds nothing against eager reliable broadcast, whichever two nodes crash', () => {
    expect(ask(relaying, { crash: 2 }).verdict).not.toBe('violated');
  });

  test('delivers everything with crashBetweenSteps', () => {
    expect(ask(plain, { crash: 1, crashBetweenSteps: true }).verdict).not.toBe('violated');
  });

  test('does not send the rest of a broadcast when its sender recovers', () => {
    const reachesAll = atEnd(
      'all hear unless a node is down',
      ({ nodes }) => nodes.some(({ crashed }) => crashed) || nodes.every(({ decided }) => decided === 1),
    );
    const faults = { crash: { nodes: [0], atMost: 1 }, recover: 1 };
    expect(ask(plain, faults, reachesAll).verdict).toBe('violated');
    expect(ask(plain, { ...faults, crashBetweenSteps: true }, reachesAll).verdict).not.toBe('violated');
  });

  test('does not hold back the messages of a node that stays up', () => {
    expect(ask(plain, { crash: { nodes: [1, 2], atMost: 1 } }).verdict).not.toBe('violated');
  });
});

test('compare agrees on both broadcasts', () => {
  const rows = compare({ plain, relaying }, { crashed: 1 }, { properties: [totality], trials: 10 });
  expect(rows.map(({ success }) => success.rate)).toEqual([0, 1]);
});

test.each(['explore', 'fuzz'] as const)('%s leaves no gap in a FIFO channel', (name) => {
  const counting = machine<{ heard: number[] }, { type: 'Count'; n: number }>({
    state: () => ({ heard: [] }),
    start(_me, node) {
      if (node.id === 0) for (const n of [1, 2]) node.send(1, { type: 'Count', n });
    },
    recover() {},
    on: { Count: (me, { n }) => void me.heard.push(n) },
  });
  const avoids = (heard: string) => atEnd(heard, ({ nodes }) => String(nodes[1]?.state?.heard) !== heard);
  const { properties } = SEARCHES[name](connect(counting, true), {
    properties: [avoids('1'), avoids('2')],
    faults: { crash: { nodes: [0], atMost: 1 }, recover: 1 },
  });
  expect(properties.map(({ verdict }) => verdict === 'violated')).toEqual([true, false]);
});

test('an endless run drops the message before its cycle', () => {
  const { on, start } = createBroadcast(false);
  const ticking: AnyRole = {
    start: (self) => [...[start(self)].flat(), { action: 'setTimer', name: 'tick', delay: 1 }] as never,
    on: on!,
    timer: { tick: (state) => [state, { action: 'setTimer', name: 'tick', delay: 1 }] as never },
  };
  const [found] = explore(connect(ticking), { properties: [totality], faults: { crash: 1 } }).properties;
  expect(found!.cycle).toBeGreaterThan(0);
  expect(found!.moves!.slice(0, found!.steps!).at(-1)).toMatchObject({ move: 'lose', from: 0, unsent: true });
});

test('a message that never left uses no budget, and the report and the diagram name it', () => {
  const faults = { crash: 1 };
  const found = explore(plain, { properties: [totality], faults });
  const { moves, run } = found.properties[0]!;
  expect(possibleMoves(plain, moves!, { faults })).toEqual([]);
  expect(formatExploration(found, faults, null)).toMatch(/News from node 0 to node \d never left/);
  expect(spaceTime(run!).caption).toMatch(/from node 0 to node \d never left/);
});

test('synchronous fuzz does not cut a broadcast that comes before the decision of its step', () => {
  // Whoever has decided 0 has told everybody, so this is uniform agreement.
  const announcing = machine<{ least: number }, News>({
    state: ({ input }) => ({ least: input as number }),
    start(me, node) {
      if (me.least === 1) return node.setTimer('decide', 2);
      node.broadcast({ type: 'News' });
      node.decide(0);
    },
    on: {
      News(me) {
        me.least = 0;
      },
    },
    timer: { decide: (me, node) => node.decide(me.least) },
  });
  const pair = system({ nodes: 2, role: announcing, inputs: [0, 1] });
  const found = fuzz(pair, {
    properties: [consistency],
    faults: { crash: 1 },
    timing: 'synchronous',
    limits,
  });
  expect(found.properties[0]?.verdict).toBe('open');
});
