/* The challenges that are played on the table of rounds. */
import { consistency, obedience } from '../../engines/properties/properties.js';
import { inRounds } from '../../model/in-rounds.js';
import { system } from '../../model/system.js';
import type { Play } from '../game/play-types.js';
import { playTable } from './open-table.js';

const COMMANDER = 0;

/** Oral messages for one traitor: the commander gives an order, and the lieutenants pass it on and follow the majority. */
const general = inRounds({
  rounds: 2,
  values: ['attack', 'retreat'],
  state: ({ input }) => ({ order: input as string | null, lieutenants: null }),
  send: (me, round, node) => ((round === 1) === (node.id === COMMANDER) ? me.order : null),
  receive(me, heard, round, node) {
    if (round === 1) me.order = heard[COMMANDER] ?? 'retreat';
    else if (node.id === COMMANDER) node.decide(me.order);
    else {
      // A lieutenant who is not heard counts for retreat.
      const attack = heard.slice(1).filter((order) => order === 'attack').length;
      const retreat = node.nodes - 1 - attack;
      me.lieutenants = `${attack} for attack and ${retreat} against${attack === retreat ? ': a tie means retreat' : ''}`;
      node.decide(attack > retreat ? 'attack' : 'retreat');
    }
  },
});

function playGeneralsTable(nodes: number): Play {
  const names = Array.from(
    { length: nodes },
    (_, id) => `${id === COMMANDER ? 'commander' : 'lieutenant'} ${'ABCD'[id]}`,
  );
  const inputs = names.map((_, id) => (id === COMMANDER ? 'attack' : null));
  return playTable(system({ nodes, role: general, inputs }), {
    traitors: [nodes - 1],
    properties: [obedience, consistency],
    names,
    goal: 'Make a loyal lieutenant disobey a loyal commander, or make two of them disagree.',
  });
}

export const tableChallenges = {
  'three generals': () => playGeneralsTable(3),
  'four generals': () => playGeneralsTable(4),
} as const;

export const isTableChallenge = (name: string): name is keyof typeof tableChallenges =>
  Object.hasOwn(tableChallenges, name);
