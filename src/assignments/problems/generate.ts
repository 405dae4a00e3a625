/** Draws a variant, plants a fault in it, and has the model checker verify both. */
import { explore } from '../../engines/index.js';
import { consistency, decisionsIn } from '../../engines/properties/properties.js';
import { applyFaults, resolveFaults } from '../../engines/state-space/fault-rules.js';
import { initialLocals } from '../../engines/state-space/initial-local-states.js';
import type { Move } from '../../engines/state-space/moves.js';
import { Replay } from '../../engines/state-space/replay.js';
import { getMessageType } from '../../figures/narration/message-labels.js';
import type { System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { writeScript } from '../../play/write-script.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import { createPicker, type Picker } from '../shared/per-student-questions.js';
import {
  attemptScript,
  checkBreak,
  checkRepair,
  listCarried,
  listDecisions,
  summarizeSend,
} from './check-answers.js';
import {
  type FaultIdea,
  type ProblemFamily,
  type ProtocolFeature,
  type ProtocolVariant,
  validateVariant,
} from './family.js';
import {
  addExtraNodes,
  createSystem,
  type FeatureTest,
  listNames,
  loadRoles,
  type Problem,
  type Roles,
  type SolvedProblem,
} from './problem.js';

const MAX_DRAWS = 2_000;
/** Well below the limit for a repair, so that a student's attempts get a verdict, and get it soon. */
const MAX_BREAK_STATES = 2_000_000;

/** A correct variant, and its source with a fault, in the words of one vocabulary. */
interface Candidate {
  readonly variant: ProtocolVariant;
  readonly faulty: string;
  readonly idea: FaultIdea;
}

/**
 * Generates the problem that a seed selects. The idea is drawn first, so that all ideas are equally frequent, and then
 * variants until one suits it.
 *
 * @param turn selects the vocabulary, counting round the family's list. Default: the seed selects it.
 * @throws ArgumentError if the family has a mistake, such as a variant that is not correct or an idea that breaks none
 */
export async function generateProblem(
  family: ProblemFamily,
  seed: string,
  turn?: number,
): Promise<SolvedProblem> {
  try {
    const pick = createPicker(`${family.name} ${seed}`);
    return await plantFault(family, pick(family.ideas), pick, turn);
  } catch (error) {
    const reason = error instanceof ArgumentError ? error.message : `It threw ${formatThrown(error)}`;
    throw new ArgumentError(`The family '${family.name}' cannot generate a problem. ${reason}`, {
      cause: error,
    });
  }
}

async function plantFault(
  family: ProblemFamily,
  idea: FaultIdea,
  pick: Picker,
  turn: number | undefined,
): Promise<SolvedProblem> {
  const [original = [], ...others] = family.vocabularies ?? [];
  const all = [original, ...others];
  const vocabulary = turn === undefined ? pick(all) : (all[turn % all.length] as readonly string[]);
  const rejections = new Map<string, string>();
  for (let draws = 0; draws < MAX_DRAWS; draws++) {
    const variant = validateVariant(family.variant(pick));
    const fitting = idea.edits.filter(([correct]) => variant.source.split(correct).length === 2);
    if (fitting.length === 0 || idea.suits?.(variant) === false) continue;
    const [correct, replacement] = pick(fitting);
    const faulty = variant.source.split(correct).join(replacement);
    const identity = JSON.stringify([faulty, variant.nodes, variant.faults]);
    if (rejections.has(identity)) continue;
    const result = await solveCandidate(
      family,
      replaceWords({ variant, faulty, idea }, original, vocabulary),
    );
    if (typeof result !== 'string') return result;
    rejections.set(identity, result);
  }
  const reasons =
    [...new Set(rejections.values())].join('; or ') ||
    'no source that it `suits` has the correct text of an edit exactly once';
  throw new ArgumentError(
    `No variant suits the idea "${idea.fault}": ${reasons}. Change its \`edits\`, or the family's \`moves\`.`,
  );
}

/** Replaces whole words in every string of some plain data. */
export function replaceWords<Data>(data: Data, from: readonly string[], to: readonly string[]): Data {
  return JSON.parse(JSON.stringify(data), (_, value) =>
    typeof value === 'string' ? value.replace(/\w+/g, (word) => to[from.indexOf(word)] ?? word) : value,
  );
}

/** Compiles a variant's source. The compiler is slow to load, so the library does not load it before it is needed. */
export async function compileSource(source: string): Promise<string> {
  const { transform } = await import('sucrase');
  return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code;
}

/** A script implies the starts, and the sending of a traitor's message. */
const isCounted = ({ move }: Move): boolean => move !== 'start' && move !== 'lie';

/** Returns the verified problem, or why the candidate makes none. */
async function solveCandidate(
  family: ProblemFamily,
  { variant, faulty, idea }: Candidate,
): Promise<SolvedProblem | string> {
  const program = await compileSource(faulty);
  const broken = loadRoles({ ...variant, program });
  const system = createSystem(variant, broken);
  const { faults = {} } = variant;
  const options = { faults, reduce: { dropDead: true }, limits: { states: MAX_BREAK_STATES } };
  const [found] = explore(system, { properties: [consistency], ...options }).properties;
  if (found?.verdict === 'holds') return 'the edit does not violate agreement';
  const shortest = found?.moves;
  if (!shortest) return `no break is found in ${MAX_BREAK_STATES.toLocaleString('en')} states`;
  const moves = shortest.filter(isCounted).length;
  if (moves < family.moves[0] || moves > family.moves[1]) return `the break has ${moves} moves`;

  const repaired = loadRoles({ ...variant, program: await compileSource(variant.source) });
  const tests = variant.features
    .filter(({ text }) => !idea.waives?.includes(text))
    .flatMap((feature) => createTest(variant, feature, broken, repaired) ?? []);
  const grouped = groupMoves(applyFaults(system, resolveFaults(faults, system)), shortest);
  const script = writeScript(system, grouped, { names: listNames(variant), faults });
  const features = [...new Set(variant.features.map(({ text }) => text))];
  const { quorums: _, ...shown } = variant;
  const problem: Problem = { ...shown, title: family.title, source: faulty, program, features, tests };
  // A key that fails is a mistake in the family, which another draw must not hide.
  for (const { verdict, message, property } of [
    checkBreak(problem, script),
    checkRepair(problem, repaired, { showsRuns: true }),
  ]) {
    if (verdict === 'right') continue;
    const failure = property === undefined ? message : `It does not satisfy '${property}'.`;
    throw new ArgumentError(
      `This variant fails its checks even without a fault. ${failure}\n${variant.model}\n${variant.source}`,
    );
  }
  return { problem, key: { fault: idea.fault, effect: idea.effect, repair: variant.source, script, moves } };
}

/**
 * Records what the correct variant does in a feature's run. Returns undefined if that run breaks the faulty one, since
 * students can read the tests.
 */
function createTest(
  variant: ProtocolVariant,
  feature: ProtocolFeature,
  broken: Roles,
  repaired: Roles,
): FeatureTest | undefined {
  const setting = addExtraNodes(variant, feature);
  const intended = attemptScript(setting, repaired, feature.script);
  if (typeof intended === 'string')
    throw new ArgumentError(
      `A variant cannot follow the script of its feature "${feature.text}" ${intended}`,
    );
  // The fault itself can make the script impossible.
  const runs = [intended, attemptScript(setting, broken, feature.script)].filter(
    (run) => typeof run !== 'string',
  );
  if (runs.some(({ end }) => decisionsIn(end).length > 1)) return undefined;
  const sends = new Set(runs.flatMap(({ messages }) => messages.map(summarizeSend)));
  const test = { ...feature, decisions: listDecisions(intended), sends: [...sends].sort() };
  return feature.extraNodes ? { ...test, carried: listCarried(intended, variant.values) } : test;
}

/**
 * Reorders independent moves, so that the run tells one exchange after another. Every node keeps its order of events, and
 * therefore its decisions.
 */
function groupMoves(system: System, moves: readonly Move[]): Move[] {
  const execution = new Replay(system, initialLocals(system));
  const getActor = (move: Move): number =>
    'node' in move ? move.node : move.move === 'lie' ? move.from : move.to;
  const waiting = [...moves];
  const ordered: Move[] = [];
  while (waiting.length > 0) {
    const last = ordered.findLast(isCounted);
    const next = waiting
      .filter((move, i) => waiting.findIndex((other) => getActor(other) === getActor(move)) === i)
      .sort((a, b) => rankAfter(last, b) - rankAfter(last, a))
      .find((move) => execution.attempt(move, ordered.length) !== null) as Move;
    ordered.push(...waiting.splice(waiting.indexOf(next), 1));
  }
  return ordered;
}

/** Prefers moves that need no line, then the rest of a broadcast or of its replies, and then the same round. */
function rankAfter(last: Move | undefined, move: Move): number {
  if (!isCounted(move)) return 4;
  if (move.move !== 'deliver') return 0;
  if (last?.move !== 'deliver' || getRound(move.message) !== getRound(last.message)) return 1;
  const isSameType = getMessageType(move.message) === getMessageType(last.message);
  const isBroadcast = move.from === last.from && deepEqual(move.message, last.message);
  return isBroadcast || (isSameType && move.to === last.to) ? 3 : 2;
}

const getRound = (message: Value): unknown => (message as { readonly round?: unknown }).round;
