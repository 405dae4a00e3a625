/**
 * Traitors against OM(m). They follow scripts that keep to the lab's exact delays, and catch mistakes at depths 2 and 3 that
 * the adversary of `fuzz` misses in a check's time. A script starts from the messages that the answer itself sends, which
 * makes it fit any design. It changes their values, withholds or repeats them, sends them early or late, and uses other
 * nodes' paths or invented ones.
 */

import type { Random } from '../../engines/random/random.js';
import type { RunMessage } from '../../engines/results/run-record.js';
import { send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { shuffle } from '../shared/shuffle.js';
import { VALUES } from './lab-model.js';

export const ROUND_MS = 2;

export type Order = { readonly type: 'Order'; readonly path: readonly number[]; readonly value: number };

/** A message that a traitor sends, `at` a time in ms. */
export interface Lie {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly path: readonly number[];
  readonly value: number;
}

/** The commander's order, and everything that the traitors do. */
export interface Attack {
  readonly order: number;
  readonly traitors: readonly number[];
  readonly lies: readonly Lie[];
}

/** A system size, with the messages of the answer in a run without traitors. */
export interface Target {
  readonly nodes: number;
  readonly depth: number;
  readonly honest: readonly RunMessage[];
}

/** Creates the role that sends one traitor's lies. */
export function createTraitor(node: number, lies: readonly Lie[]): AnyRole {
  const own = lies.filter(({ from }) => from === node);
  const times = [...new Set(own.map(({ at }) => at))];
  const sendAt = (time: number) =>
    own
      .filter(({ at }) => at === time)
      .map(({ to, path, value }) => send<Order>(to, { type: 'Order', path, value }));
  return role<object, Order>({
    start: () => [{}, ...times.map((time) => setTimer(`${time} ms`, time))],
    timer: Object.fromEntries(times.map((time) => [`${time} ms`, (me: object) => [me, ...sendAt(time)]])),
  });
}

/** Lists what the traitors would send to the others if they were loyal. */
const listOwnMessages = ({ honest }: Target, traitors: readonly number[]): Lie[] =>
  honest
    .filter(({ from, to }) => traitors.includes(from) && !traitors.includes(to) && to !== 0)
    .map(({ sent, from, to, message }) => {
      const { path, value } = message as Order;
      return { at: sent, from, to, path, value };
    });

/** Yields each single traitor with every choice of a value or silence towards each lieutenant. */
export function* listValueAttacks(target: Target): Generator<Attack> {
  for (const traitor of listNodes(target.nodes)) {
    const own = listOwnMessages(target, [traitor]);
    let scripts: Lie[][] = [[]];
    for (const receiver of new Set(own.map(({ to }) => to))) {
      const choices = VALUES.map((value) =>
        own.filter(({ to }) => to === receiver).map((lie) => ({ ...lie, value })),
      );
      scripts = scripts.flatMap((script) => [...choices, []].map((choice) => [...script, ...choice]));
    }
    for (const order of traitor === 0 ? [1] : VALUES)
      for (const lies of scripts) yield { order, traitors: [traitor], lies };
  }
}

/** The commander and the last lieutenants tell half of the others one value and the rest another, in every message. */
export function createSplitAttack(target: Target, first = 2, second = 1): Attack {
  const { nodes, depth } = target;
  const traitors = listNodes(nodes).filter((node) => node === 0 || node > nodes - depth);
  const half = Math.ceil((nodes - depth) / 2);
  const lies = listOwnMessages(target, traitors).map((lie) => ({
    ...lie,
    value: lie.to <= half ? first : second,
  }));
  return { order: 1, traitors, lies };
}

/** A forgery arrives before, with or after the genuine messages, or a round late. */
const DELAYS = [-0.5, 0, 0.5, 1.5, ROUND_MS];

/** What a forgery tells whom, and how many ms after the genuine message. */
interface Aim {
  readonly victims: readonly number[];
  readonly value: number;
  readonly delay: number;
}

/** Returns the attack with each kind of forgery. */
function listForgeries({ nodes, depth, honest }: Target, attack: Attack, aim: Aim): Attack[] {
  const { traitors, lies } = attack;
  const { victims, value, delay } = aim;
  const from = traitors.at(-1) as number;
  const isAimed = (lie: Lie) => lie.from === from && victims.includes(lie.to);
  const shift = (lie: Lie): Lie => ({ ...lie, at: Math.max(0, lie.at + delay), value });
  const mistimed = lies.filter(isAimed).map(shift);
  const impersonated = honest
    .filter((one) => victims.includes(one.to) && !traitors.includes(one.from))
    .map(({ sent, to, message }) => shift({ ...(message as Order), at: sent, from, to }));
  // These paths end with their sender, but most do not occur in the algorithm.
  const invented = [[], ...listNodes(nodes).flatMap((node) => [[node], [0, node]])].flatMap((start) =>
    victims.map((to) => ({
      at: ROUND_MS * Math.min(start.length, depth),
      from,
      to,
      path: [...start, from],
      value,
    })),
  );
  return [
    [...lies.filter((lie) => !isAimed(lie)), ...mistimed],
    [...lies, ...mistimed, ...mistimed, ...mistimed],
    [...lies, ...impersonated],
    [...lies, ...invented],
  ].map((forged) => ({ ...attack, lies: forged }));
}

/** Lists the split attack, and its forgeries. It leaves every vote close, so a single forgery that counts tips one. */
export function listSplitAttacks(target: Target): Attack[] {
  const split = createSplitAttack(target);
  const aims = [-0.5, 0.5, ROUND_MS].map((delay) => ({ victims: [1], value: 1, delay }));
  return [split, ...aims.flatMap((aim) => listForgeries(target, split, aim))];
}

/** Lists the forgeries of splits that involve the default value, which an answer need not send. Some come a round early. */
export const listDefaultSplits = (target: Target): Attack[] =>
  [0, 1].flatMap((value) =>
    [-ROUND_MS, ...DELAYS].flatMap((delay) =>
      listForgeries(target, createSplitAttack(target, 1 - value, value), { victims: [1], value, delay }),
    ),
  );

/** Draws traitors who equivocate between two values, and mostly add one kind of forgery. */
export function drawAttack(target: Target, random: Random): Attack {
  const draw = (below: number): number => random.below(below);
  const lieutenants = shuffle(listNodes(target.nodes).slice(1), draw);
  const traitors = (random.chance(0.6) ? [0, ...lieutenants] : lieutenants).slice(0, target.depth);
  const loyal = lieutenants.filter((node) => !traitors.includes(node));
  const [order, other] = shuffle(VALUES, draw) as [number, number];
  const camp = loyal.slice(0, Math.floor((loyal.length + random.below(2)) / 2));
  const noise = random.pick([0, 0, 0.5]);
  const silence = random.pick([0, 0, 0.3]);
  const lies = listOwnMessages(target, traitors)
    .filter(() => !random.chance(silence))
    .map((lie) => ({ ...lie, value: camp.includes(lie.to) !== random.chance(noise) ? other : order }));
  const attack = { order, traitors, lies };
  const aim = {
    victims: shuffle(loyal, draw).slice(0, 1 + random.below(2)),
    value: random.pick([order, other, other]),
    delay: random.pick(DELAYS),
  };
  return random.pick([attack, ...listForgeries(target, attack, aim)]);
}

/** Removes ever smaller blocks of lies while the attack still succeeds, in at most `maxRuns` attempts. */
export function shrinkAttack(attack: Attack, succeeds: (attack: Attack) => boolean, maxRuns: number): Attack {
  let best = attack;
  let runs = 0;
  for (let size = attack.lies.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // From the end, where the forgeries are, so that one remains only if the attack needs it.
    for (let end = best.lies.length; end > 0 && runs++ < maxRuns; end -= size) {
      const shorter = { ...best, lies: best.lies.filter((_, i) => i < end - size || i >= end) };
      if (succeeds(shorter)) best = shorter;
    }
  }
  return best;
}
