import { enumerateTosses } from '../../engines/simulate/every-run.js';
import { run } from '../../engines/simulate/run.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { anything, bitsOf, scriptedTraitor } from '../../protocols/byzantine/traitors.js';
import { ArgumentError } from '../../util/errors.js';

/** As many runs take about a second: one for each strategy and each row of inputs. */
const MOST_RUNS = 2 ** 17;

/** A role for each traitor. */
export type Traitors = { readonly [node: number]: AnyRole };

/**
 * The worst that traitors can do, found by trying everything they can say: to tell or to turn round each bit, to each loyal node.
 * It is the strategy with which `outcome` fails for the most inputs, and of those one with the fewest lies.
 *
 * @param build the system with given traitors. Its loyal nodes may toss for their inputs, and nothing else is left to chance
 * @param loyal for each traitor what a loyal node in its place would do
 * @returns a role for each traitor, and how many strategies were tried
 * @throws ArgumentError where there are too many strategies, with their number
 */
export function findWorstTraitors<Outcome extends string>(
  build: (traitors: Traitors) => System<Outcome>,
  loyal: Traitors,
  outcome: NoInfer<Outcome>,
): { readonly traitors: Traitors; readonly tried: number } {
  const numbers = Object.keys(loyal).map(Number);
  const { name, nodes, roles } = build(loyal);
  const listeners = roles.flatMap((_, id) => (numbers.includes(id) ? [] : id));
  const each = (make: (role: AnyRole, node: number) => AnyRole): Traitors =>
    Object.fromEntries(numbers.map((node) => [node, make(loyal[node] as AnyRole, node)]));

  const said = run(build(loyal)).messages.filter(
    ({ from, to }) => numbers.includes(from) && listeners.includes(to),
  );
  const bits = said.reduce((sum, { message }) => sum + bitsOf(message as object).length, 0);
  if (2 ** (bits + nodes) > MOST_RUNS * 2 ** numbers.length) {
    throw new ArgumentError(
      `The worst strategy for ${name} cannot be searched for here: there are 2^${bits}${bits < 50 ? `, or ${(2 ** bits).toLocaleString('en')},` : ''} ` +
        `strategies, as its traitors tell loyal nodes ${bits} bits. Take fewer nodes or traitors.`,
    );
  }

  const fails = new Map<
    string,
    { readonly faces: Map<number, number[]>; readonly lies: number; times: number }
  >();
  for (const { faces, tossers, outcomes } of enumerateTosses(
    build(each((role) => anything(role, listeners))),
  )) {
    const script = new Map(numbers.map((node) => [node, [] as number[]]));
    for (const [i, face] of faces.entries()) script.get(tossers[i] as number)?.push(face);
    const key = [...script.values()].join(';');
    const lies = [...script.values()]
      .flat()
      .reduce((sum, face) => sum + face.toString(2).replaceAll('0', '').length, 0);
    const known = fails.get(key) ?? { faces: script, lies, times: 0 };
    if (!outcomes[outcome]) known.times++;
    fails.set(key, known);
  }
  const [worst] = [...fails.values()].sort((a, b) => b.times - a.times || a.lies - b.lies);
  return {
    traitors: each((role, node) => scriptedTraitor(role, worst?.faces.get(node) ?? [], listeners)),
    tried: fails.size,
  };
}
