/*
 * The adversary of a timed search knows nothing about the protocol. So before its first attack, `timed-runner.ts` has
 * it watch a few runs without lies, called *samples* here, and sum them up in a *profile*: which messages exist, which
 * of their fields carry the value to agree on, and how long a run takes.
 *
 * For example, if the first message is `{ type: 'Vote', round: 1, bit: 0 }` when all inputs are 0, and
 * `{ type: 'Vote', round: 1, bit: 1 }` when all are 1, then `bit` carries the value and `round` does not.
 *
 * Traitors *recite* when they repeat the messages of these runs, round by round; see `Plan.recites`.
 */

import type { Toss } from '../../../model/event.js';
import { getTypicalDelay } from '../../../model/network.js';
import { holdsSignature } from '../../../model/signature-formats.js';
import { watchSignatures } from '../../../model/signature-log.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { ProtocolError } from '../../../util/arguments/errors.js';
import { placeFaulty } from '../../faults/suspects.js';
import { fillInputs, listInputValues, takesInput } from '../../question/input-values.js';
import { isInRounds } from '../../question/round-model.js';
import { Random } from '../../random/random.js';
import { type Paced, resumeWithin } from '../pacer.js';
import type { Arena, Cast } from './arena.js';
import { LONGEST_DELAY } from './delays.js';
import { findInputFields, type RunsByInput } from './input-fields.js';
import { findStrings, isLeaf, listParts } from './message-parts.js';
import { MessageTypes } from './message-types.js';
import { Stances } from './stances.js';
import { getMessage, type Message, TimedRun } from './timed-run.js';

/** The distinct messages of one type that the fault-free runs send at one time. */
interface Round {
  readonly time: number;
  readonly messages: readonly Message[];
}

/** What the adversary learns from fault-free runs, one for each value, before it attacks. */
export interface ProtocolProfile {
  readonly nodes: number;
  readonly values: readonly Value[];
  /** The messages of these runs. Their signatures are useless, since they were made in another world. */
  readonly messages: readonly Message[];
  readonly messagesByType: ReadonlyMap<string, readonly Message[]>;
  /** Those of them with more than one signature. */
  readonly certified: readonly Message[];
  /** The rounds of these runs and of one with mixed inputs, in order of time. Empty if the traitors should not recite. */
  readonly rounds: readonly Round[];
  /** The names of the fields that carry the value to agree on. */
  readonly valueFields: ReadonlySet<string>;
  /** The keys that lead to the outermost of these fields, by the type of message. */
  readonly valuePaths: ReadonlyMap<string, readonly string[]>;
  readonly stances: Stances;
  /** The types that lies must have. Null if the model allows others, or if `inRounds` takes any other message for silence. */
  readonly types: MessageTypes | null;
  /** The types in the order of their first use, each with the most messages of it on one link. */
  readonly phases: ReadonlyMap<string, number>;
  /** The largest absolute number under each field name. */
  readonly magnitudes: ReadonlyMap<string, number>;
  /** The types that always cause a message or a decision at once, such as proposals. */
  readonly answeredTypes: ReadonlySet<string>;
  /** These types, and those that at most half of the nodes send. */
  readonly proposalTypes: ReadonlySet<string>;
  /** The most steps that one of these runs took to come to rest, or to its last decision. */
  readonly faultFreeSteps: number;
  /** The longest timer of these runs, in ms, and how many times it fits into that part of a run: at least once. */
  readonly longestTimer: number;
  readonly faultFreeTimeouts: number;
  /** The number of steps after which most attacked runs are cut off, unless a liveness property is still waiting. */
  readonly runLength: number;
  /** A string of a message that has a signature inside, but is none itself. */
  readonly embeddedSignature: string | null;
  /** The steps that these runs took together. */
  readonly steps: number;
}

/** A fault-free run is followed for at most this many steps, and for fewer once one has shown neither an end nor a decision. */
const MAX_SAMPLE_STEPS = 20_000;
const ENDLESS_SAMPLE_STEPS = 1_000;

/** Only so many values get a run of their own. */
const MAX_SAMPLES = 4;

/** The runs that only show further types of messages take at most this many steps together, and each this many times a fault-free one. */
const TYPE_RUNS = { steps: 20_000, lengthFactor: 4, leastLength: 200 };

/** In a run with late messages, this share of them takes up to twice the longest timer. */
const LATE_SHARE = 0.3;

/** What happens in a run without lies. */
interface Conditions extends Cast {
  /** The longest time by which a message may be late, in ms. Default: none is. */
  readonly lateness?: number;
}

interface Sample {
  readonly messages: Message[];
  /** When each of them was sent. */
  readonly times: number[];
  readonly unansweredTypes: Set<string>;
  readonly phases: Map<string, number>;
  readonly senders: Map<string, Set<number>>;
  /** The steps until the run came to rest, or else until its last decision. */
  length: number;
  /** The time until then. */
  duration: number;
  longestTimer: number;
  /** The steps for which it was followed. */
  steps: number;
  /** Whether it was still going then, with nodes that had not decided. */
  isCutOff: boolean;
}

export function* profileProtocol(arena: Arena): Paced<ProtocolProfile> {
  const { system, declared } = arena.problem;
  const { values } = arena;
  const signatures = new Set<string>();
  const inputs =
    values.length === 0
      ? [system.inputs]
      : values.slice(0, MAX_SAMPLES).map((value) => fillInputs(system, value));
  const onSign = (node: number, signature: string): void => {
    arena.onSign(node);
    signatures.add(signature);
  };
  // Without the cache, every signature is made anew, and so is seen.
  arena.cache.isEnabled = false;
  const allSamples = yield* resumeWithin(
    (resume) => watchSignatures({ onSign }, resume),
    takeSamples(arena, inputs),
  );
  const samples = allSamples.slice(0, inputs.length);
  const checksTypes = arena.model.lies === 'well-typed' && arena.model.traitors && !isInRounds(system);
  const learned = checksTypes
    ? yield* resumeWithin((resume) => arena.watch(resume), learnTypes(arena, samples, allSamples))
    : null;
  arena.cache.isEnabled = true;

  const messages = samples.flatMap((sample) => sample.messages);
  const faultFreeSteps = Math.max(...samples.map(({ length }) => length));
  const types = [...new Set(messages.map(({ type }) => type))];
  const answeredTypes = types.filter((type) => samples.every((sample) => !sample.unansweredTypes.has(type)));
  const countSenders = (type: string): number =>
    Math.max(...samples.map(({ senders }) => senders.get(type)?.size ?? 0));
  const longestTimer = Math.max(...samples.map((sample) => sample.longestTimer));
  const duration = Math.max(...samples.map((sample) => sample.duration));
  // Without decisions to go by, every node may need a turn as the leader.
  const timeouts =
    faultFreeSteps === 0 ? system.nodes : Math.floor(duration / (longestTimer || duration || 1));
  // The declared rounds stand in for runs that were too long to follow.
  const unseen = samples.some(({ isCutOff }) => isCutOff) ? declared : { rounds: 0, events: 0 };
  const { valueFields, valuePaths } = findValueFields(samples, values);
  const isEmbedding = (text: string): boolean => holdsSignature(text) && !signatures.has(text);
  return {
    nodes: system.nodes,
    values,
    messages,
    messagesByType: new Map(types.map((type) => [type, messages.filter((one) => one.type === type)])),
    certified: messages.filter(isCertified),
    rounds: isRecitable(arena, samples) ? groupByRound(allSamples) : [],
    valueFields,
    valuePaths,
    phases: new Map(samples.flatMap(({ phases }) => [...phases])),
    stances: new Stances(
      values,
      valueFields,
      samples.map((sample) => sample.messages),
    ),
    types: learned?.types ?? null,
    magnitudes: findMagnitudes(messages),
    answeredTypes: new Set(answeredTypes),
    proposalTypes: new Set([
      ...answeredTypes,
      ...types.filter((type) => 2 * countSenders(type) <= system.nodes),
    ]),
    runLength: Math.max(1_000, 150 * system.nodes ** 2, 4 * faultFreeSteps, 2 * unseen.events),
    faultFreeSteps,
    longestTimer,
    faultFreeTimeouts: Math.max(1, timeouts, unseen.rounds),
    embeddedSignature: signatures.size === 0 ? null : (findStrings(messages, isEmbedding)[0] ?? null),
    steps: learned?.steps ?? countSteps(allSamples),
  };
}

const countSteps = (samples: readonly Sample[]): number => samples.reduce((sum, { steps }) => sum + steps, 0);

const isCertified = (message: Message): boolean => findStrings(message, holdsSignature).length > 1;

/** Traitors seldom have the signatures for a certificate of another run, so reciting it would take steps from better tactics. */
const isRecitable = ({ model }: Arena, samples: readonly Sample[]): boolean =>
  model.timing === 'synchronous' &&
  Boolean(model.traitors) &&
  !samples.some(({ messages }) => messages.some(isCertified));

/** Some messages, such as an abstention, are sent only if the inputs differ. Returns null if they cannot. */
function mixInputs({ nodes, values, problem }: Arena): Value[] | null {
  const withInput = nodes.filter((node) => takesInput(problem.system, node));
  if (withInput.length < 2 || values.length < 2) return null;
  return nodes.map((node) =>
    withInput.includes(node) ? (values[withInput.indexOf(node) % values.length] as Value) : null,
  );
}

/** The run with mixed inputs comes last, and gets only the steps that the others have left. */
function* takeSamples(arena: Arena, inputs: readonly (readonly Value[])[]): Paced<Sample[]> {
  const samples: Sample[] = [];
  let maxSteps = Math.min(MAX_SAMPLE_STEPS, Math.floor(arena.model.profileSteps / inputs.length));
  for (const one of inputs) {
    const sample = yield* runWithoutLies(arena, { traitors: [], inputs: one }, maxSteps, countSteps(samples));
    if (sample.length === 0) maxSteps = Math.min(maxSteps, ENDLESS_SAMPLE_STEPS);
    samples.push(sample);
  }
  const mixedInputs = isRecitable(arena, samples) ? mixInputs(arena) : null;
  if (mixedInputs !== null) {
    const stepsBefore = countSteps(samples);
    maxSteps = Math.min(maxSteps, arena.model.profileSteps - stepsBefore);
    samples.push(yield* runWithoutLies(arena, { traitors: [], inputs: mixedInputs }, maxSteps, stepsBefore));
  }
  return samples;
}

/**
 * Learns the types of the loyal messages. Some occur only if the inputs differ, a node is silent or a message is late, so it adds
 * such runs. They stay within the model, because a protocol need not expect what its nodes would send outside it.
 *
 * @param faultFree the runs with equal inputs
 * @param earlier all runs so far, whose steps the result includes
 */
function* learnTypes(
  arena: Arena,
  faultFree: readonly Sample[],
  earlier: readonly Sample[],
): Paced<{ types: MessageTypes; steps: number }> {
  const { values, model, problem } = arena;
  const samples = [...earlier];
  const budget = Math.min(model.profileSteps, countSteps(earlier) + TYPE_RUNS.steps);
  const length = TYPE_RUNS.lengthFactor * Math.max(...faultFree.map((sample) => sample.length));
  function* record(conditions: Conditions): Paced<Message[]> {
    const stepsBefore = countSteps(samples);
    const maxSteps = Math.min(Math.max(length, TYPE_RUNS.leastLength), budget - stepsBefore);
    const sample = yield* runWithoutLies(arena, conditions, maxSteps, stepsBefore);
    samples.push(sample);
    return sample.messages;
  }
  const mixedInputs = mixInputs(arena);
  function* recordMixed(trouble: Trouble): Paced<Message[]> {
    return mixedInputs === null ? [] : yield* record({ ...trouble, inputs: mixedInputs });
  }

  const groups: RunsByInput[] = [
    {
      unanimous: faultFree.map(({ messages }) => messages),
      mixed: earlier[faultFree.length]?.messages ?? (yield* recordMixed({ traitors: [] })),
    },
  ];
  const equalInputs = values.slice(0, 2).map((value) => fillInputs(problem.system, value));
  for (const trouble of listTroubles(arena, Math.max(...faultFree.map(({ longestTimer }) => longestTimer)))) {
    const unanimous: Message[][] = [];
    for (const inputs of equalInputs.length > 0 ? equalInputs : [problem.system.inputs])
      unanimous.push(yield* record({ ...trouble, inputs }));
    groups.push({ unanimous, mixed: yield* recordMixed(trouble) });
  }
  const messages = new Map(samples.flatMap((one) => one.messages).map((one) => [JSON.stringify(one), one]));
  const examples = groupBy(messages.values(), ({ type }) => type);
  // An invented object differs from the given one in every field. Lies may mix the two, so that they can change a single field.
  const hasInvented = values.length > (model.values ?? listInputValues(problem.system)).length;
  const wholeValues = hasInvented ? values.filter(isLeaf) : values;
  return {
    types: new MessageTypes(examples, findInputFields(groups, values), wholeValues),
    steps: countSteps(samples),
  };
}

type Trouble = Omit<Conditions, 'inputs'>;

/** The first nodes are silent, or the last ones. If the timing allows it, messages are also late enough to cause timeouts. */
function listTroubles({ nodes, model, problem }: Arena, longestTimer: number): Trouble[] {
  const count = model.traitors ?? 0;
  const silences = [nodes.slice(0, count), nodes.slice(-count)].map((ends) => ({
    traitors: placeFaulty(problem.system, ends, count),
  }));
  const mayBeLate = model.timing !== 'synchronous' && longestTimer > 0;
  return mayBeLate ? [...silences, { traitors: [], lateness: 2 * longestTimer }] : silences;
}

/** An error ends the sample. If it is the protocol's fault, and not that of an invented input, the search meets it again. */
function* runWithoutLies(
  arena: Arena,
  { traitors, inputs, lateness = 0 }: Conditions,
  maxSteps: number,
  stepsBefore: number,
): Paced<Sample> {
  const run = new TimedRun(arena, { traitors, inputs });
  // Released results depend on this seed.
  const random = new Random('briefing');
  const sample: Sample = {
    messages: [],
    times: [],
    unansweredTypes: new Set(),
    phases: new Map(),
    senders: new Map(),
    length: 0,
    duration: 0,
    longestTimer: 0,
    steps: 0,
    isCutOff: false,
  };
  const { messages } = sample;
  const countReactions = (): number =>
    run.execution.locals.reduce((sum, { decisions }) => sum + decisions.length, messages.length);
  let reactionsBefore = 0;
  run.begin({
    chooseFace: (_, toss: Toss) => random.face(toss),
    chooseCrash: () => null,
    place(event) {
      const { delay } = event.pending;
      if (delay !== null) {
        sample.longestTimer = Math.max(sample.longestTimer, getTypicalDelay(delay));
        return run.fireAfter(random.delay(delay), event);
      }
      const message = getMessage(event.pending.event);
      messages.push(message);
      sample.times.push(run.now);
      sample.senders.set(
        message.type,
        (sample.senders.get(message.type) ?? new Set<number>()).add(event.pending.event.kind.from),
      );
      sample.phases.set(message.type, Math.max(sample.phases.get(message.type) ?? 0, event.ordinal + 1));
      const wait = lateness > 0 && random.chance(LATE_SHARE) ? random.fraction() * lateness : 0;
      run.deliverAt(run.now + LONGEST_DELAY * arena.model.delayBound + wait, event);
    },
    prepare() {
      reactionsBefore = countReactions();
    },
    observe({ kind }) {
      if (kind.from >= 0 && countReactions() === reactionsBefore) sample.unansweredTypes.add(kind.name);
    },
  });
  const { execution } = run;
  try {
    let deciders = 0;
    const loyal = inputs.length - traitors.length;
    while (deciders < loyal && execution.steps < maxSteps && arena.pacer.stop === null) {
      const isAtRest = !run.advance();
      const decided = execution.locals.filter(({ decisions }) => decisions.length > 0).length;
      if (isAtRest || decided > deciders)
        Object.assign(sample, { length: execution.steps, duration: run.now });
      if (isAtRest) break;
      deciders = decided;
      if (arena.pacer.tick()) yield stepsBefore + execution.steps;
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
  sample.steps = execution.steps;
  sample.isCutOff = execution.steps >= maxSteps && sample.length < execution.steps;
  return sample;
}

function groupByRound(samples: readonly Sample[]): Round[] {
  const rounds = new Map<string, { time: number; byText: Map<string, Message> }>();
  for (const { messages, times } of samples) {
    for (const [i, message] of messages.entries()) {
      const time = times[i] as number;
      const key = `${time} ${message.type}`;
      const round = rounds.get(key) ?? { time, byText: new Map() };
      round.byText.set(JSON.stringify(message), message);
      rounds.set(key, round);
    }
  }
  return [...rounds.values()]
    .map(({ time, byText }) => ({ time, messages: [...byText.values()] }))
    .sort((a, b) => a.time - b.time);
}

function findMagnitudes(messages: readonly Message[]): Map<string, number> {
  const magnitudes = new Map<string, number>();
  for (const { name, value } of [...new Set(messages)].flatMap(listParts))
    if (typeof value === 'number') magnitudes.set(name, Math.max(magnitudes.get(name) ?? 0, Math.abs(value)));
  return magnitudes;
}

/** These are the fields in which the runs for two values differ, and which hold those values. */
function findValueFields([first, second]: readonly Sample[], values: readonly Value[]) {
  const found = { valueFields: new Set<string>(), valuePaths: new Map<string, readonly string[]>() };
  if (first === undefined || second === undefined) return found;
  for (const [i, message] of first.messages.slice(0, second.messages.length).entries()) {
    const others = listParts(second.messages[i] as Message).filter(({ value }) =>
      deepEqual(value, values[1]),
    );
    for (const { name, value, path } of listParts(message)) {
      if (!deepEqual(value, values[0]) || !others.some((other) => deepEqual(other.path, path))) continue;
      found.valueFields.add(name);
      if (path.length < (found.valuePaths.get(message.type)?.length ?? Number.POSITIVE_INFINITY))
        found.valuePaths.set(message.type, path);
    }
  }
  return found;
}
