import { BROADCAST_DESIGNS, BROADCAST_RIVALS } from '../../byzantine-failures/broadcast-designs.ts';
import type { Subject } from '../subject.ts';
import { listIds } from './byzantine-runs.ts';

type Said = number | string | null;
type Node = { id: number; nodes: number; input: number | null; decide(value: unknown): void };

interface Options {
  readonly rounds: number;
  readonly values: readonly Said[];
  state(node: Node): object;
  send(me: object, round: number, node: Node): Said | undefined;
  receive(me: object, heard: Said[], round: number, node: Node): void;
}

/** The state and the decisions of one loyal node, as JSON. */
type Local = string;

const combine = <Item>(choices: readonly (readonly Item[])[]): Item[][] =>
  choices.reduce<Item[][]>((all, items) => all.flatMap((head) => items.map((item) => [...head, item])), [[]]);

const dedupe = <Item>(items: Item[]): Item[] => [
  ...new Map(items.map((one) => [JSON.stringify(one), one])).values(),
];

/** Lists the loyal nodes' decisions in every run, by calling the handlers with every combination of lies. */
function listDecisions(options: Options, nodes: number, traitors: readonly number[], order: number) {
  const loyal = listIds(nodes).filter((id) => !traitors.includes(id));
  const lies = combine(traitors.map(() => [...options.values, null]));
  const createNode = (id: number, decisions: unknown[] = []): Node => ({
    id,
    nodes,
    input: id === 0 ? order : null,
    decide: (value) => decisions.includes(value) || decisions.push(value),
  });
  let worlds: Local[][] = [loyal.map((id) => JSON.stringify([options.state(createNode(id)), []]))];
  for (let round = 1; round <= options.rounds; round++) {
    // Many worlds share a node's state and what was said, and many have the same successors.
    const known = new Map<string, Local[]>();
    const choices = worlds.map((world) => {
      const said = loyal.map(
        (id, i) => options.send(JSON.parse(world[i]!)[0], round, createNode(id)) ?? null,
      );
      if (said.some((one) => one !== null && !options.values.includes(one)))
        throw new Error('It sends an undeclared value.');
      const listSuccessors = (id: number, i: number): Local[] =>
        lies.map((lie) => {
          const [me, decisions] = JSON.parse(world[i]!);
          const heard = listIds(nodes).map((from) =>
            traitors.includes(from) ? lie[traitors.indexOf(from)]! : said[loyal.indexOf(from)]!,
          );
          options.receive(me, heard, round, createNode(id, decisions));
          return JSON.stringify([me, decisions]);
        });
      return loyal.map((id, i) => {
        const key = `${id} ${world[i]} ${JSON.stringify(said)}`;
        if (!known.has(key)) known.set(key, [...new Set(listSuccessors(id, i))].sort());
        return known.get(key)!;
      });
    });
    worlds = dedupe(dedupe(choices).flatMap((successors) => combine(successors)));
  }
  return worlds.map((world) => world.map((local): unknown[] => JSON.parse(local)[1]));
}

/** Lists every choice of traitors. Beyond seven nodes, it keeps only neighbours around the commander, to save time. */
function listTraitors(nodes: number, count: number): number[][] {
  if (nodes > 7)
    return [0, 1, nodes + 1 - count].map((first) => listIds(count).map((i) => (first + i) % nodes));
  const choices = combine(Array(count).fill(listIds(nodes)) as number[][]);
  return choices.filter(([first, second = nodes]) => first! < second);
}

function judgeBroadcast({ define }: { define(size: object): Options }): true | string {
  for (const [nodes, count] of [
    [4, 1],
    [5, 1],
    [7, 2],
    [8, 2],
    [10, 3],
  ] as const) {
    const options = define({ nodes, traitors: count });
    if (!(Number.isInteger(options.rounds) && options.rounds <= 3 * count + 1))
      return 'It takes too many rounds.';
    for (const traitors of listTraitors(nodes, count))
      for (const order of traitors.includes(0) ? [0] : [0, 1])
        for (const decisions of listDecisions(options, nodes, traitors, order)) {
          const expected = traitors.includes(0) ? decisions[0]![0] : order;
          if (decisions.some((own) => own.length !== 1 || own[0] !== expected))
            return `With ${nodes} nodes and the traitors ${traitors}, the decisions are ${JSON.stringify(decisions)}.`;
        }
  }
  return true;
}

export const subjects: Subject[] = [
  {
    id: 'broadcastInRounds',
    designs: BROADCAST_DESIGNS,
    rivals: BROADCAST_RIVALS,
    argument: 'Object.assign((size) => inRounds(define(size)), { define })',
    oracle: judgeBroadcast,
    sampledDesigns: ['the commander as the first king'],
    sample: 4,
  },
];
