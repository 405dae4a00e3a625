/*
 * Collects what traitors can say, before a search for scripts of lies begins. A *word* is all that one node sends to another in one round.
 * The words come from two sources:
 *
 * 1. `collectWords` records runs in which nobody lies (`record-runs.ts`). A traitor can repeat whatever was said there.
 * 2. `recordAttacks` later adds what traitors say when they follow a *plan*, which is a strategy of the adversary of `fuzz`.
 *
 * For example, if nodes broadcast their input bit once, the first source gives two words: a vote for 0, and a vote for 1. The second can
 * add words that no loyal node says, such as a late vote, or two votes at once.
 */
import { roundTime } from '../../../model/time.js';
import { Pacer } from '../../fuzz/pacer.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { TimedRunner } from '../../fuzz/timed/timed-runner.js';
import type { Random } from '../../random/random.js';
import { createProblem } from '../../trials/attack-trials.js';
import type { Attack, Warn, Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import type { CachedTrials, SentMessage } from './cached-trials.js';
import type { Draft } from './draft.js';
import { DraftWriter } from './draft-writer.js';
import { hasSignatures, LoyalRecorder, type LoyalRecording, recordPlan } from './record-runs.js';
import { drawSingleLies, SignatureIndex } from './signed-lies.js';
import { ROUNDING, Vocabulary } from './vocabulary.js';

export interface WordsProblem {
  /** The system without loss, with its properties and the options of the call. */
  readonly lossless: Setup;
  /** The number of traitors. */
  readonly traitors: number;
  /** If it is false, the traitors are silent, and only their positions and the inputs are searched. */
  readonly mayLie: boolean;
  /** The plans that are known to break the protocol without loss, from the search of `tolerance`. */
  readonly attacks: readonly Attack[];
  readonly warn: Warn;
}

export interface CollectedWords {
  /** Writes scripts from the words, which are in its `vocabulary`. */
  readonly writer: DraftWriter;
  /** A run without faults. */
  readonly sample: LoyalRecording;
  /**
   * Whether there are traitors that may lie. They may not if the protocol encodes its signatures, because a script could then forge one.
   */
  readonly hasLiars: boolean;
  /** Whether a node has tossed a coin or set a random timer in some run. */
  readonly hasCoins: boolean;
  /**
   * Returns drafts of scripts that repeat attacks: single signed lies, the known attacks, and this many random plans. It adds their words
   * to the vocabulary.
   */
  recordAttacks(randomPlans: number): Work<Draft[]>;
}

interface LoyalRuns {
  /** The first has no faults. */
  readonly all: readonly LoyalRecording[];
  /** Those in which only would-be traitors took part. There are none unless the protocol has signatures. */
  readonly rehearsals: readonly LoyalRecording[];
  readonly signatures: SignatureIndex;
  /** Whether the protocol uses signatures that its messages do not show. */
  readonly hidesSignatures: boolean;
}

/** The number of runs with mixed inputs or loss. */
const TROUBLED_RUNS = 24;

/** The rehearsals and the single lies for a protocol with signatures, as multiples of the option `plans`. */
const SIGNED = { rehearsals: 4, singleLies: 6 };

const ENCODED_SIGNATURE_WARNING =
  'Its messages do not show all of its signatures, so the traitors may miss an attack, or copy a signature that they could not have. Send each signature as sign() returns it, without encoding it.';

const wantsLiars = ({ traitors, mayLie }: WordsProblem): boolean => traitors > 0 && mayLie;

export function collectWords(problem: WordsProblem, cached: CachedTrials, random: Random): CollectedWords {
  const { lossless, traitors, warn } = problem;
  const { settings, horizon, system } = lossless;
  const runner = new TimedRunner(createProblem(lossless, traitors), new Pacer());
  // A protocol that never falls silent has a `horizon`: the events that it needs without loss.
  const runLength = horizon === null ? runner.profile.runLength : 2 * horizon;
  const maxEvents = Math.min(settings.limits.events ?? Infinity, runLength);

  const runs = recordLoyalRuns(problem, cached, maxEvents, random);
  if (runs.hidesSignatures) warn(ENCODED_SIGNATURE_WARNING);
  const vocabulary = new Vocabulary(
    runs.all.map(({ messages }) => messages),
    { nodes: system.nodes, delay: runner.arena.model.delayBound },
    (message) => runs.signatures.listSigners(message),
  );
  const writer = new DraftWriter(vocabulary, lossless, traitors, random);
  const sample = runs.all[0] as LoyalRecording;

  function* recordAttacks(randomPlans: number): Work<Draft[]> {
    const count = SIGNED.singleLies * settings.plans;
    const timing = { delay: vocabulary.delay, duration: sample.lastDecision };
    const drafts = drawSingleLies(runs.rehearsals, { count, ...timing }, random).map((single) =>
      toDraft(writer, writer.drawCast(single.traitors), [single.lie]),
    );

    const known = problem.attacks.filter((attack) => attack.kind === 'plan' && attack.traitors > 0);
    const drawn = Array.from({ length: randomPlans }, (_, number) => ({ number, beginning: [] }));
    for (const plan of [...known.map(({ plan }) => plan), ...drawn]) {
      const { cast, lies } = recordPlan(runner, lossless, plan, maxEvents, random);
      if (cast.traitors.length > 0) drafts.push(toDraft(writer, cast, lies));
      yield 1;
    }
    for (const { text, topic } of runner.notices.values()) warn(text, topic);

    for (const { words } of drafts) for (const word of words) vocabulary.addPlanWord(word);
    return drafts;
  }

  const hasLiars = wantsLiars(problem) && !runs.hidesSignatures;
  return { writer, sample, hasLiars, hasCoins: runs.all.some((run) => run.hasCoins), recordAttacks };
}

function recordLoyalRuns(
  problem: WordsProblem,
  cached: CachedTrials,
  maxEvents: number,
  random: Random,
): LoyalRuns {
  const { lossless, traitors } = problem;
  const recorder = new LoyalRecorder(cached, lossless, maxEvents, random);
  const signatures = new SignatureIndex();
  const watchSignatures = (record: () => LoyalRecording[]): LoyalRecording[] =>
    signatures.watch(cached.arena.cache, record);

  const unanimous = watchSignatures(() => recorder.recordUnanimous());
  const troubled = watchSignatures(() => recorder.recordTroubled(TROUBLED_RUNS));
  const isSigned = wantsLiars(problem) && [...unanimous, ...troubled].some(hasSignatures);

  const count = isSigned ? SIGNED.rehearsals * lossless.settings.plans : 0;
  // Nodes that wait for the silent ones may retry for ever, so a rehearsal is no longer than a run without faults.
  const { events } = unanimous[0] as LoyalRecording;
  const rehearsals = watchSignatures(() => recorder.recordRehearsals(count, traitors, events));

  const hidesSignatures = wantsLiars(problem) && (signatures.hasHidden || (signatures.isUsed && !isSigned));
  return { all: [...unanimous, ...troubled, ...rehearsals], rehearsals, signatures, hidesSignatures };
}

/**
 * Returns the draft in which each message arrives at its time `sent`, because a plan's lies take no time. The draft dates the sending
 * back to a multiple of the delay, so that these lies look like other messages in a diagram.
 */
function toDraft(writer: DraftWriter, cast: Cast, messages: readonly SentMessage[]): Draft {
  const { delay } = writer.vocabulary;
  const backdate = (time: number): number =>
    Math.min(time, roundTime(Math.floor(time / delay + ROUNDING) * delay));
  const lies = messages.map((one) => ({ ...one, sent: backdate(one.sent), time: one.sent }));
  return writer.createDraft(cast, lies);
}
