import { enumerateTosses } from '../../engines/simulate/every-run.js';
import { run } from '../../engines/simulate/run.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { anything, bitsOf, scriptedTraitor } from '../../protocols/byzantine/traitors.js';
import { ArgumentError } from '../../util/errors.js';

/** This many runs take about a second. The search needs one per strategy and input combination. */
const MAX_RUNS = 2 ** 17;

/** A role for each traitor. */
export type Traitors = { readonly [node: number]: AnyRole };

/**
 * Finds the worst traitor strategy by exhaustive search: each bit sent to a loyal node is either kept or inverted. The
 * result violates `outcome` for the most inputs, with ties broken by the fewest lies.
 *
 * @param build builds the system for given traitors. Its only randomness may be the loyal nodes' input tosses.
 * @param loyal the loyal role that each traitor replaces
 * @throws ArgumentError if there are too many strategies
 */
export function findWorstTraitors<Outcome extends string>(
  build: (traitors: Traitors) => System<Outcome>,
  loyal: Traitors,
  outcome: NoInfer<Outcome>,
): Traitors {
  const ids = Object.keys(loyal).map(Number);
  const { name, nodes, roles } = build(loyal);
  const listeners = roles.flatMap((_, id) => (ids.includes(id) ? [] : id));
  const each = (make: (role: AnyRole, node: number) => AnyRole): Traitors =>
    Object.fromEntries(ids.map((node) => [node, make(loyal[node] as AnyRole, node)]));

  const sent = run(build(loyal)).messages.filter(
    ({ from, to }) => ids.includes(from) && listeners.includes(to),
  );
  const bits = sent.reduce((sum, { message }) => sum + bitsOf(message as object).length, 0);
  if (2 ** (bits + nodes) > MAX_RUNS * 2 ** ids.length) {
    throw new ArgumentError(
      `Cannot search for the worst strategy of ${name}: the traitors send ${bits} bits to loyal nodes, so there are ` +
        `2^${bits}${bits < 50 ? ` = ${(2 ** bits).toLocaleString('en')}` : ''} strategies. Use fewer nodes or traitors.`,
    );
  }

  const fails = new Map<
    string,
    { readonly faces: Map<number, number[]>; readonly lies: number; times: number }
  >();
  for (const { faces, tossers, outcomes } of enumerateTosses(
    build(each((role) => anything(role, listeners))),
  )) {
    const script = new Map(ids.map((node) => [node, [] as number[]]));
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
  return each((role, node) => scriptedTraitor(role, worst?.faces.get(node) ?? [], listeners));
}
