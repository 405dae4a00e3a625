import { createPairedDelays } from '../engines/simulate/random-delays.js';
import { createRunner, type Run } from '../engines/simulate/run.js';
import type { TrialObserver } from '../engines/simulate/trial-observer.js';
import { system } from '../model/system.js';
import { checkPlainValue, deepEqual, type Value } from '../model/value.js';
import { checkInteger, checkNumber, checkOptionNames } from '../util/argument-checks.js';
import { viewOf } from './node-view.js';
import type { Violation } from './refutation.js';
import { createRefutation, type Refutation, type Roles, type Witness } from './refutation.js';

export interface LastMessageOptions {
  /** What a general decides who attacks. Default `'attack'`. */
  readonly attack?: unknown;
  /**
   * Who has not attacked by then, in ms, does not attack: for plans that could go on for ever. Default: ten times as long as it
   * takes where nothing is lost, and 100 ms more; or less, where so many events would not fit into `maxEvents`.
   */
  readonly deadline?: number;
  /** After so many events a run is cut off. Default 10,000. */
  readonly maxEvents?: number;
}

/** A run of the chain. */
export interface Link {
  /** Who wants to attack: 1, or 0. */
  readonly inputs: readonly [number, number];
  /** So many messages arrive, the first ones; all later ones are lost. */
  readonly arrive: number;
  /** The general who cannot tell this run from the one before; null for the first. */
  readonly same: number | null;
  readonly attacks: readonly [boolean, boolean];
  readonly run: Run;
}

/** What the chain has made of a plan. */
export interface LastMessage extends Refutation {
  /** From the run in which all arrives to the one that breaks the plan. */
  readonly chain: readonly Link[];
}

/** What chance does in a chain: what every coin shows, and the seed of random timers. */
type Chance = 0 | 1;

/** All runs of a chain together have at most so many times the events that one may have. */
const RUNS_OF_FULL_LENGTH = 100;

/**
 * Defeats any plan of two generals whose messengers may be caught (slide "Is it Difficult?"): it constructs the run in which one
 * attacks alone, or both attack though neither wants to.
 *
 * The proof: take the run in which nothing is lost and both attack. Lose the last message that arrives, and everything after it,
 * so that nobody can warn anybody. Whoever sent it sees the same as before, and so attacks. If the other one does not, that is the
 * run. Else go on with the message before it, until nothing arrives at all, and both still attack; then neither can know what the
 * other one wants.
 *
 * Generals may toss coins, and set timers with random delays: a plan must *never* go wrong, and the run is one that has a chance to
 * happen.
 *
 * Source: J. N. Gray, "Notes on data base operating systems" (1978); as a theorem with this proof, N. A. Lynch, "Distributed
 * Algorithms" (1996), section 5.1.
 *
 * @param plan a role for both, or a function from 0 and 1 to each one's. The input of a general is 1 where it wants to attack,
 *   and else 0
 * @throws ArgumentError for an option out of range
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const { verdict, condition, chain } = lastMessage(general(3));
 * [verdict, condition]                  // ['defeated', 'agreement']
 * chain.map(({ arrive }) => arrive)     // [3, 2]
 * chain.map(({ attacks }) => attacks)   // [[true, true], [true, false]]
 */
export function lastMessage(plan: Roles, options: LastMessageOptions = {}): LastMessage {
  checkOptionNames('lastMessage', options, ['attack', 'deadline', 'maxEvents']);
  const { attack = 'attack', deadline, maxEvents = 10_000 } = options;
  if (deadline !== undefined) checkNumber('deadline', deadline, 0);
  checkInteger('maxEvents', maxEvents, 1);
  const given = { attack: checkPlainValue('attack', attack), deadline, maxEvents };
  const found = chainOf(plan, given, 0);
  // A plan that attacks only if chance has it so is defeated where it does.
  if (isTold(found) || !hasChance(found)) return found;
  const other = chainOf(plan, given, 1);
  return isTold(other) ? other : found;
}

/** Whether all that is wrong with a plan is that it never attacks. */
export const neverAttacks = ({ condition, chain }: LastMessage): boolean =>
  condition === 'validity' && chain.length === 1;

/** Whether there is more to say than that, or that a limit was reached. */
const isTold = (found: LastMessage): boolean => found.verdict === 'defeated' && !neverAttacks(found);

function hasChance({ witness }: LastMessage): boolean {
  if (witness === null || !('options' in witness)) return false;
  const { faces = [], timers = [] } = witness.options;
  return faces.length + timers.length > 0;
}

interface Given {
  readonly attack: Value;
  readonly deadline: number | undefined;
  readonly maxEvents: number;
}

function chainOf(plan: Roles, { attack, deadline, maxEvents }: Given, chance: Chance): LastMessage {
  const faces = Array<number>(maxEvents).fill(chance);
  let delayOf = createPairedDelays(chance);
  let timers: number[] = [];
  const pairs = new Map<string, { system: Witness['system']; runs: ReturnType<typeof createRunner> }>();
  const pairWith = (inputs: Link['inputs'], until: number) => {
    const key = `${inputs} ${until}`;
    const pair = system({ name: 'plan', nodes: 2, role: plan, inputs });
    const randomTimer: TrialObserver['randomTimer'] = (node, _, delay) => {
      const runs = delayOf(node, delay);
      timers.push(runs);
      return runs;
    };
    const known = pairs.get(key) ?? {
      system: pair,
      runs: createRunner(pair, maxEvents, { until, randomTimer }),
    };
    pairs.set(key, known);
    return known;
  };
  const runWith = ({ runs }: ReturnType<typeof pairWith>, lose: readonly number[]): Run => {
    delayOf = createPairedDelays(chance);
    timers = [];
    return runs({ lose, faces });
  };

  const attackOf = (run: Run, node: number) =>
    run.events.find((event) => event.node === node && deepEqual(event.decided, attack));
  const attacksIn = (run: Run): Link['attacks'] => [
    attackOf(run, 0) !== undefined,
    attackOf(run, 1) !== undefined,
  ];

  // How long does it take where nothing is lost?
  const whole = runWith(pairWith([1, 1], deadline ?? Infinity), []);
  const attacks = [0, 1].map((node) => attackOf(whole, node));
  const last = attacks.every((event) => event !== undefined)
    ? attacks.reduce((a, b) => (a.index > b.index ? a : b))
    : undefined;
  // Where it would go on for ever, or says more and more, the deadline is one that can be reached.
  const reached = whole.finished ? Infinity : (whole.events.at(-1)?.time ?? 0) / 2;
  const takes = last?.time ?? 0;
  const until = deadline ?? Math.max(takes, Math.min(last ? 10 * takes + 100 : Infinity, reached));

  /** The run in which the first messages arrive, and no later one. */
  const losing = (arrive: number, inputs: Link['inputs']): { run: Run; witness: Witness } => {
    const pair = pairWith(inputs, until);
    for (let most = 64; ; most *= 4) {
      const lose = Array.from({ length: most }, (_, i) => arrive + i + 1);
      const run = runWith(pair, lose);
      if (run.messages.length > arrive + most) continue;
      const options = {
        lose: lose.filter((number) => number <= run.messages.length),
        faces: run.events.flatMap(({ face }) => face ?? []),
        timers,
        maxEvents,
        ...(until === Infinity ? {} : { until }),
      };
      return { run, witness: { system: pair.system, options } };
    }
  };

  const chain: Link[] = [];
  let events = 0;
  const answer = (parts: Omit<Parameters<typeof createRefutation>[0], 'steps'>): LastMessage => ({
    ...createRefutation({ ...parts, steps: chain.length, run: chain.at(-1)?.run ?? null }),
    chain,
  });

  /** Adds a run to the chain; the answer, where it ends there. */
  const next = (arrive: number, inputs: Link['inputs'], same: number | null): LastMessage | null => {
    const { run, witness } = losing(arrive, inputs);
    const before = chain.at(-1);
    if (before && same !== null) checkSameView(before.run, run, same);
    chain.push({ inputs, arrive, same, attacks: attacksIn(run), run });
    events += run.events.length;
    if (!run.finished || events > RUNS_OF_FULL_LENGTH * maxEvents) {
      const limit = run.finished ? `${RUNS_OF_FULL_LENGTH} runs of ${maxEvents}` : `${maxEvents}`;
      return answer({ verdict: 'open', why: `The limit of ${limit} events was reached.`, witness });
    }
    const broken = brokenBy(run, attack, inputs);
    return broken === null ? null : answer({ verdict: 'defeated', ...broken, witness });
  };

  // Of a plan without an end only that part counts in which both have come to attack.
  const isNeeded = (index: number | null) =>
    whole.finished || last === undefined || (index !== null && index <= last.index);
  const arriving = whole.messages.filter(({ receivedBy }) => isNeeded(receivedBy)).length;
  let end = next(arriving, [1, 1], null);
  for (let left = arriving; end === null && left > 0; left--) {
    const sender = chain.at(-1)?.run.messages[left - 1]?.from as number;
    end = next(left - 1, [1, 1], sender);
  }
  // Nothing arrives, and both attack. So neither can know that the other one does not want to.
  end ??= next(0, [1, 0], 0);
  end ??= next(0, [0, 0], 1);
  if (end === null) throw new Error('unreachable: both attack, or one, or none');
  return end;
}

/** On this the proof rests, so it is looked at each time. */
function checkSameView(before: Run, now: Run, node: number): void {
  const [one, other] = [viewOf(before, node), viewOf(now, node)];
  // Where a run was cut off, the other one may go on.
  const length = before.finished && now.finished ? Infinity : Math.min(one.length, other.length);
  if (deepEqual(one.slice(0, length), other.slice(0, length))) return;
  throw new Error(`a mistake in lastMessage: node ${node} can tell two neighbouring runs apart`);
}

/** What is wrong in a run, if something is: evaluated at its end. */
function brokenBy(
  { end, messages, stoppedAt }: Run,
  attack: Value,
  [a, b]: Link['inputs'],
): Violation | null {
  const by = stoppedAt === undefined ? '' : ` by ${Number(stoppedAt.toFixed(3))} ms`;
  const lost = messages.some((message) => message.lost) ? '' : 'Nothing is lost, and ';
  const fickle = end.nodes.findIndex(({ decisions }) => decisions.length > 1);
  if (fickle >= 0) {
    const decisions = end.nodes[fickle]?.decisions.map((value) => JSON.stringify(value)).join(' and then ');
    return { condition: 'agreement', why: `General ${fickle} decides ${decisions}.` };
  }
  const attacks = end.nodes.map(({ decided }) => deepEqual(decided, attack));
  if (attacks[0] !== attacks[1]) {
    const alone = attacks[0] ? 0 : 1;
    const why = `${lost}${lost ? 'general' : 'General'} ${alone} attacks alone: general ${1 - alone} does not attack${by}.`;
    return { condition: 'agreement', why };
  }
  if (!attacks[0]) {
    return {
      condition: 'validity',
      why: `The plan never attacks: nothing is lost, both want to attack, and neither does${by}.`,
    };
  }
  if (a === 1 || b === 1) return null;
  return { condition: 'validity', why: 'Neither wants to attack, no message arrives, and both attack.' };
}
