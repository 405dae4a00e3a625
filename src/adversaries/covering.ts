import { withSigners } from '../model/signature-log.js';
import { checkChoice, checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { findViolation } from './covering/agreement-conditions.js';
import { COIN_SEQUENCES, type Form, type Problem } from './covering/problem.js';
import { buildRing, listScenarios, type RingPlace } from './covering/ring.js';
import { isOver, runSynchronously, type SynchronousRun } from './covering/synchronous-network.js';
import { verifyScenario } from './covering/verify-scenario.js';
import type { Violation } from './refutation.js';
import { createRefutation, type Refutation, type Roles } from './refutation.js';

export interface CoveringOptions {
  /** n. */
  readonly nodes: number;
  /** k: how many traitors the protocol should tolerate. */
  readonly traitors: number;
  /**
   * What it is for. `consensus`: all loyal nodes decide the same, and where all have the same input, that. `commander`: all
   * lieutenants obey the same order (IC1), and that of node 0, where it is loyal (IC2). `weak`: as consensus, but the inputs only
   * count where nobody is a traitor. Default: `consensus`.
   */
  readonly form?: Form;
  /** After so many events the ring is left as it is. Default: 20,000. */
  readonly maxEvents?: number;
}

/** A node of the ring. */
export interface CoveredNode {
  /** The real node that it takes itself for, and in which copy of the system it is. */
  readonly id: number;
  readonly copy: number;
  readonly input: 0 | 1;
  readonly decided: unknown;
}

/** A part of the ring that looks like the real system to the nodes in it. */
export interface Scenario {
  /** The loyal nodes, as places of `ring`. All other nodes of the real system are traitors. */
  readonly loyal: readonly number[];
  /** What they break, if they break something. */
  readonly broken: Violation | null;
}

/** What the ring has made of a protocol. */
export interface Covering extends Refutation {
  /** All copies of all nodes, in the order of the ring. Empty where no ring was needed. */
  readonly ring: readonly CoveredNode[];
  readonly scenarios: readonly Scenario[];
  /** Of the scenarios, the one that `run` shows; null where it shows none. */
  readonly shown: number | null;
}

/**
 * Defeats any synchronous protocol for n ≤ 3k nodes, of which k may be traitors, without signatures (slide "Byzantine Failures").
 *
 * The proof: wire two copies of the system into one ring, in which every node has its real number and neighbours of the right numbers.
 * It runs, though nobody is a traitor in it. Each two neighbouring thirds of it look like the real system with the last third as
 * traitors, who say to each side what it hears in the ring. That makes three scenarios, and they contradict each other: in one a
 * condition is broken. That one is then run in the real system.
 *
 * Nodes may toss coins, and set timers with random delays: a protocol must *never* go wrong, and the run is one that has a chance to
 * happen. Signatures are outside the theorem: traitors do not forge what a loyal node has not signed with the `sign` of `signingWith`.
 *
 * Source: M. J. Fischer, N. A. Lynch and M. Merritt, "Easy impossibility proofs for distributed consensus problems", Distributed
 * Computing 1 (1986). The theorem is of M. Pease, R. Shostak and L. Lamport (1980).
 *
 * @param protocol a role for all nodes, or a function from a node's number to its role. Inputs are 0 and 1
 * @throws ArgumentError for an option out of range
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const { verdict, condition, run: real } = covering(oralGeneral(1, 2), { nodes: 3, traitors: 1, form: 'commander' });
 * [verdict, condition]   // ['defeated', 'IC2']
 * real!.byzantine        // [1]
 * covering(oralGeneral(1, 2), { nodes: 4, traitors: 1, form: 'commander' }).assumption   // 'n ≤ 3k'
 */
export function covering(protocol: Roles, options: CoveringOptions): Covering {
  checkOptionNames('covering', options, ['nodes', 'traitors', 'form', 'maxEvents']);
  const nodes = checkInteger('nodes of covering', options.nodes, 1, 1000);
  const traitors = checkInteger('traitors of covering', options.traitors, 0, nodes);
  const form = checkChoice('form of covering', options.form ?? 'consensus', [
    'consensus',
    'commander',
    'weak',
  ]) as Form;
  const maxEvents = checkInteger('maxEvents of covering', options.maxEvents ?? 20_000, 1);

  const outside = (assumption: string, why: string): Covering => ({
    ...createRefutation({ verdict: 'outside', assumption, why, steps: 0 }),
    ...NO_RING,
  });
  if (traitors === 0) return outside('k ≥ 1', 'There is no traitor.');
  if (nodes > 3 * traitors) {
    return outside('n ≤ 3k', `${nodes} nodes are more than three times ${traitors}: that can be enough.`);
  }
  const least = form === 'consensus' ? 2 : 3;
  if (nodes < least) {
    return outside(`n ≥ ${least}`, `With ${nodes} node${nodes === 1 ? '' : 's'} there is nobody to deceive.`);
  }

  // With coins: what goes wrong while they fall so can go wrong. If it does not end while all show 0, they fall otherwise.
  return withSigners((signers) => {
    let last: Covering | undefined;
    for (const face of COIN_SEQUENCES) {
      const { found, tosses } = withCoins({ protocol, nodes, form, maxEvents, face, signers });
      if (found.verdict !== 'open' || !tosses) return found;
      last ??= found;
    }
    return last as Covering;
  });
}

const NO_RING = { ring: [], scenarios: [], shown: null } as const;

function withCoins(question: Problem): { readonly found: Covering; readonly tosses: boolean } {
  const { form, maxEvents } = question;
  let copies = 2;
  if (form === 'weak') {
    // The ring must be so large that in the middle of each half nobody hears in time that others have another input.
    for (const input of [0, 1] as const) {
      const places = buildRing(question, 1, () => input);
      const ring = runSynchronously(places, maxEvents);
      const found = defeatedIn(question, places, ring, [[...places.keys()]]);
      if (found.verdict === 'defeated' || !isOver(ring)) return { found, tosses: ring.tosses };
      copies = Math.max(copies, 2 * Math.ceil((2 * ring.time) / 3 + 1));
    }
  }
  // The ring runs; scenarios are read off, and contradict each other.
  const places = buildRing(question, copies);
  const ring = runSynchronously(places, maxEvents * copies);
  return { found: defeatedIn(question, places, ring, listScenarios(places, form)), tosses: ring.tosses };
}

/** The scenario in which a condition is broken is run in the real system. */
function defeatedIn(
  question: Problem,
  places: readonly RingPlace[],
  ring: SynchronousRun,
  parts: readonly (readonly number[])[],
): Covering {
  const { nodes, form, maxEvents } = question;
  const scenarios = parts.map((loyal): Scenario => {
    const ends = loyal.map((at) => ({ ...(places[at] as RingPlace), decisions: decisionsOf(ring, at) }));
    return { loyal, broken: findViolation(form, ends, isOver(ring), nodes - loyal.length) };
  });
  const about = aroundTheRing(places, ring, scenarios);
  const steps = scenarios.length;
  let forges = false;
  for (const [shown, { loyal, broken: isBroken }] of scenarios.entries()) {
    if (isBroken === null) continue;
    const { real, broken } = verifyScenario(question, { places, ring, loyal });
    forges ||= real.forges;
    if (broken === null) continue;
    const { witness } = real;
    return {
      ...createRefutation({ verdict: 'defeated', ...broken, steps, run: real.run, witness }),
      ...about,
      shown,
    };
  }
  const rest = forges
    ? ({
        verdict: 'outside',
        assumption: 'no signatures',
        why: 'To deceive them, traitors would have to forge the signatures of loyal nodes.',
      } as const)
    : ({
        verdict: 'open',
        why: `The limit of ${maxEvents} events was reached, and not all nodes had decided.`,
      } as const);
  return { ...createRefutation({ ...rest, steps }), ...about, shown: null };
}

/** For the reader, the nodes in the order in which they stand in the ring. */
function aroundTheRing(
  places: readonly RingPlace[],
  run: SynchronousRun,
  scenarios: readonly Scenario[],
): Pick<Covering, 'ring' | 'scenarios'> {
  const rank = (at: number) => `${places[at]?.group}`.charCodeAt(0);
  const order = [...places.keys()].sort(
    (a, b) => (places[a] as RingPlace).copy - (places[b] as RingPlace).copy || rank(a) - rank(b) || a - b,
  );
  return {
    ring: order.map((at) => {
      const { id, copy, input } = places[at] as RingPlace;
      return { id, copy, input, decided: decisionsOf(run, at)[0] };
    }),
    scenarios: scenarios.map((scenario) => ({
      ...scenario,
      loyal: scenario.loyal.map((at) => order.indexOf(at)),
    })),
  };
}

const decisionsOf = ({ locals }: SynchronousRun, at: number) => locals[at]?.decisions ?? [];
