import { COMMIT_DESIGNS, COMMIT_RIVALS } from '../../three-phase-commit/commit-designs.ts';
import type { Subject } from '../subject.ts';
import { listIds } from './byzantine-runs.ts';

type Node = { id: number; nodes: number; input: string; decide(value: unknown): void };

interface Options {
  readonly rounds: number;
  readonly values: readonly unknown[];
  state(node: Node): object;
  send(me: object, round: number, node: Node): unknown;
  receive(me: object, heard: unknown[], round: number, node: Node): void;
}

/** A crashed node has no state. */
type Local = { me: object | null; decisions: unknown[] };

const combine = <Item>(choices: readonly (readonly Item[])[]): Item[][] =>
  choices.reduce<Item[][]>((all, items) => all.flatMap((head) => items.map((item) => [...head, item])), [[]]);
const listSubsets = (ids: number[]): number[][] =>
  combine(ids.map((id) => [[], [id]])).map((one) => one.flat());
const dedupe = <Item>(items: Item[]): Item[] => [
  ...new Map(items.map((one) => [JSON.stringify(one), one])).values(),
];

/** Beyond this many nodes, all vote yes, and they crash in the order of their ids, to save time. */
const MAX_EXHAUSTIVE = 5;

/** Lists the ends of all runs, by calling the handlers with every subset of the messages of the nodes that crash. */
function listEnds(options: Options, votes: string[], crashes: number, rounds: number): Local[][] {
  const ids = listIds(votes.length);
  const createNode = (id: number, decisions: unknown[] = []): Node => ({
    id,
    nodes: votes.length,
    input: votes[id]!,
    decide: (value) => decisions.includes(value) || decisions.push(value),
  });
  function advance(world: Local[], round: number): Local[][] {
    const said = world.map(({ me }, id) => (me && options.send(me, round, createNode(id))) ?? null);
    if (said.some((one) => one !== null && !options.values.includes(one)))
      throw new Error('It sends an undeclared value.');
    const listSuccessors = (id: number, crashing: number[]): Local[] =>
      listSubsets(world[id]!.me && !crashing.includes(id) ? crashing : []).map((missed) => {
        const [me, decisions] = [{ ...world[id]!.me }, [...world[id]!.decisions]];
        if (world[id]!.me === null || crashing.includes(id)) return { me: null, decisions };
        const heard = said.map((value, from) => (missed.includes(from) ? null : value));
        options.receive(me, heard, round, createNode(id, decisions));
        return { me, decisions };
      });
    const running = ids.filter((id) => world[id]!.me);
    const choices =
      ids.length > MAX_EXHAUSTIVE ? running.map((_, count) => running.slice(0, count)) : listSubsets(running);
    return choices
      .filter(({ length }) => running.length - length >= ids.length - crashes)
      .flatMap((crashing) => combine(ids.map((id) => dedupe(listSuccessors(id, crashing)))));
  }
  let worlds: Local[][] = [ids.map((id) => ({ me: options.state(createNode(id)), decisions: [] }))];
  for (let round = 1; round <= rounds; round++)
    worlds = dedupe(worlds.flatMap((world) => advance(world, round)));
  return worlds;
}

function judgeCommit({ define }: { define(nodes: number, crashes: number): Options }): true | string {
  for (const [nodes, crashes] of [
    [3, 1],
    [5, 1],
    [3, 2],
    [4, 2],
    [4, 3],
    [5, 3],
    [3, 0],
    [7, 6],
  ] as const) {
    const options = define(nodes, crashes);
    if (!(Number.isInteger(options.rounds) && options.rounds <= crashes + 2))
      return 'It takes too many rounds.';
    const [usual] = listEnds(options, Array(nodes).fill('yes'), 0, Math.min(2, options.rounds));
    if (usual!.some(({ decisions }) => decisions[0] !== 'commit')) return 'It does not commit quickly.';
    for (const votes of combine<string>(Array(nodes).fill(nodes > MAX_EXHAUSTIVE ? ['yes'] : ['yes', 'no'])))
      for (const end of listEnds(options, votes, crashes, options.rounds)) {
        const decided = dedupe(end.flatMap(({ decisions }) => decisions)).join();
        const isAllowed = decided === 'abort' || (decided === 'commit' && !votes.includes('no'));
        if (!isAllowed || end.some(({ me, decisions }) => me && decisions.length === 0))
          return `With the votes ${votes}, a run ends in ${JSON.stringify(end)}.`;
      }
  }
  return true;
}

export const subjects: Subject[] = [
  {
    id: 'commitInRounds',
    designs: COMMIT_DESIGNS,
    rivals: COMMIT_RIVALS,
    argument: 'Object.assign((...size) => inRounds(define(...size)), { define })',
    oracle: judgeCommit,
    sample: 9,
  },
];
