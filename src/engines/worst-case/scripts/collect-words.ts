/* Collects what traitors can say, before a search for scripts begins. */
import { roundTime } from '../../../model/time.js';
import { Pacer } from '../../fuzz/pacer.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { TimedRunner } from '../../fuzz/timed/timed-runner.js';
import type { Random } from '../../random/random.js';
import { createProblem } from '../../trials/attack-trials.js';
import type { Attack, Warn, Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import type { CachedTrials, Speech } from './cached-trials.js';
import { DraftWriter } from './drafts.js';
import { hasSignatures, LoyalRecorder, type LoyalRecording, recordPlan } from './record-runs.js';
import type { Draft } from './runs.js';
import { drawSingleLies, SignatureIndex } from './signed-lies.js';
import { Vocabulary } from './vocabulary.js';

export interface WordsProblem {
  readonly lossless: Setup;
  readonly traitors: number;
  /** Without lies, only the positions and the inputs are searched. */
  readonly mayLie: boolean;
  /** Those that the search of `tolerance` has found. */
  readonly attacks: readonly Attack[];
  readonly warn: Warn;
}

export interface Words {
  readonly writer: DraftWriter;
  /** A run without faults. */
  readonly sample: LoyalRecording;
  /** False also if the protocol encodes its signatures, because a script could then forge one. */
  readonly hasLiars: boolean;
  readonly hasCoins: boolean;
  /** Returns as scripts the known attacks, this many random plans, and single signed lies. It adds their words to the vocabulary. */
  recite(plans: number): Work<Draft[]>;
}

const TROUBLED_RUNS = 24;

/** For each plan, a signed protocol gets this many rehearsals and single lies. */
const SIGNED = { rehearsals: 4, singleLies: 6 };

const ENCODED_SIGNATURE_WARNING =
  'Its messages do not show all of its signatures, so the traitors may miss an attack, or copy a signature that they could not have. Send each signature as sign() returns it, without encoding it.';

export function collectWords(problem: WordsProblem, cached: CachedTrials, random: Random): Words {
  const { lossless, traitors, attacks, warn } = problem;
  const { settings, horizon, system } = lossless;
  const wantsLiars = traitors > 0 && problem.mayLie;
  const runner = new TimedRunner(createProblem(lossless, traitors), new Pacer());
  const maxEvents = Math.min(
    settings.limits.events ?? Infinity,
    horizon === null ? runner.profile.runLength : 2 * horizon,
  );

  const recorder = new LoyalRecorder(cached, lossless, maxEvents, random);
  const signatures = new SignatureIndex();
  const watch = (record: () => LoyalRecording[]): LoyalRecording[] =>
    signatures.watch(cached.arena.cache, record);
  const unanimous = watch(() => recorder.recordUnanimous());
  const troubled = watch(() => recorder.recordTroubled(TROUBLED_RUNS));
  const sample = unanimous[0] as LoyalRecording;
  const isSigned = wantsLiars && [...unanimous, ...troubled].some(hasSignatures);
  // Nodes that wait for the silent ones may retry for ever, so a rehearsal is no longer than a whole run.
  const rehearsals = watch(() =>
    recorder.recordRehearsals(isSigned ? SIGNED.rehearsals * settings.plans : 0, traitors, sample.events),
  );
  const hidesSignatures = wantsLiars && (signatures.hasHidden || (signatures.isUsed && !isSigned));
  if (hidesSignatures) warn(ENCODED_SIGNATURE_WARNING);

  const delay = runner.arena.model.delayBound;
  const loyalRuns = [...unanimous, ...troubled, ...rehearsals];
  const vocabulary = new Vocabulary(
    loyalRuns.map(({ speeches }) => speeches),
    { nodes: system.nodes, delay },
    (message) => signatures.listSigners(message),
  );
  const writer = new DraftWriter(vocabulary, lossless, traitors, random);
  // A plan's lie takes no time. Sent at the start of its round, it looks like the others in a diagram.
  const backdate = (time: number): number =>
    Math.min(time, roundTime(Math.floor(time / delay + 1e-9) * delay));
  const follow = (cast: Cast, speeches: readonly Speech[]): Draft =>
    writer.follow(
      cast,
      speeches.map((one) => ({ ...one, sent: backdate(one.sent), time: one.sent })),
    );

  function* recite(plans: number): Work<Draft[]> {
    const count = SIGNED.singleLies * settings.plans;
    const drafts = drawSingleLies(rehearsals, { count, delay, duration: sample.lastDecision }, random).map(
      (one) => follow(writer.drawCast(one.traitors), [one.speech]),
    );
    const known = attacks.filter((one) => one.kind === 'plan' && one.traitors > 0).map(({ plan }) => plan);
    for (const plan of [
      ...known,
      ...Array.from({ length: plans }, (_, number) => ({ number, beginning: [] })),
    ]) {
      const { cast, speeches } = recordPlan(runner, lossless, plan, maxEvents, random);
      if (cast.traitors.length > 0) drafts.push(follow(cast, speeches));
      yield 1;
    }
    for (const { text, topic } of runner.notices.values()) warn(text, topic);
    for (const { words } of drafts)
      for (const word of words)
        if (word.lies[0]) vocabulary.planned[vocabulary.findRound(word.lies[0].time)]?.push(word);
    return drafts;
  }
  const hasCoins = loyalRuns.some((run) => run.hasCoins);
  return { writer, sample, hasLiars: wantsLiars && !hidesSignatures, hasCoins, recite };
}
