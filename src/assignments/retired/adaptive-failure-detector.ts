import { type Run, run } from '../../engines/simulate/run.js';
import { constant } from '../../model/network.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { heartbeatSender } from '../../protocols/failure-detector.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding } from '../shared/feedback.js';

const DETECTOR = 1;
const NAMES = ['A', 'B'];

// Times are in ms. The task states the first four.
const INTERVAL = 4;
const FIRST_TIMEOUT = 1;
const ADAPTED_AT = 40;
const MAX_DETECTION = 50;
const DELAY = 1;
/** Longer than any constant timeout that detects a crash in time. */
const SLOW_INTERVAL = 60;

/** Enough heartbeats to go well past {@link ADAPTED_AT}. */
const BEATS = 15;
/** Enough heartbeats to expose a timeout that keeps growing. */
const MANY_BEATS = 600;
const MAX_EVENTS_PER_MS = 25;

/** A run in which A crashes after some heartbeats. */
interface Trial {
  readonly run: Run;
  readonly beats: number;
  /** B's opinion after each of its events. */
  readonly opinions: readonly { readonly time: number; readonly suspects: boolean }[];
  readonly lastArrival: number;
  /** The time from the last heartbeat until B suspects A for the rest of the run, or Infinity. */
  readonly detection: number;
}

/**
 * An adaptive failure detector. A sends a heartbeat every 4 ms, and B starts with a timeout of 1 ms. B must stop
 * suspecting a live A, detect a crash within 50 ms however long it has run, and wait longer for a slower A. Its timeout
 * may have a ceiling, because the task bounds the time to detect a crash.
 */
export const learning = assignment({
  name: 'learning',
  points: 4,
  checks: (answer: AnyRole): Finding => {
    const role = checkRole('Your failure detector', answer);
    const usual = runTrial(role, BEATS);
    const failure = checkTrial(usual);
    if (failure !== null) return failure;
    const early = Array.from({ length: BEATS }, (_, beats) => runTrial(role, beats));
    // A detector that polls takes more or less time, depending on the moment of the crash.
    const longest = Math.max(...[usual, ...early].map(({ detection }) => detection));
    return (
      early.map(checkTrial).find((finding) => finding !== null) ??
      checkFirstTimeout(early[0] as Trial) ??
      checkLongRun(role, longest) ??
      checkSlowSender(role, longest) ?? {
        verdict: 'right',
        message: `In runs of up to ${MANY_BEATS} heartbeats, B never suspects a live A after ${ADAPTED_AT} ms, and notices each crash within ${MAX_DETECTION} ms. It also waits longer if A sends less often.`,
        run: usual.run,
        names: NAMES,
      }
    );
  },
});

/** Stops at a time limit, since a correct detector may keep a timer running forever. */
function runTrial(role: AnyRole, beats: number, every = INTERVAL): Trial {
  const lastArrival = beats === 0 ? 0 : (beats - 1) * every + DELAY;
  const until = lastArrival + 2 * MAX_DETECTION;
  const sender = beats === 0 ? { start: () => ({}) } : heartbeatSender({ beats, every });
  const pair = system({
    name: 'heartbeats',
    nodes: 2,
    role: (id) => (id === DETECTOR ? role : sender),
    network: { delay: constant(DELAY) },
    faults: { crash: [{ node: 0, at: lastArrival }] },
  });
  const result = run(pair, { until, limits: { events: MAX_EVENTS_PER_MS * until } });
  const opinions = listOpinions(result);
  const suspectedAt = opinions[opinions.findLastIndex(({ suspects }) => !suspects) + 1]?.time ?? Infinity;
  return { run: result, beats, opinions, lastArrival, detection: roundTime(suspectedAt - lastArrival) };
}

/** Removes floating-point error, so that equal timeouts compare as equal. */
const roundTime = (time: number): number => Number(time.toFixed(6));

function listOpinions({ events }: Run): Trial['opinions'] {
  return events
    .filter(({ node }) => node === DETECTOR)
    .map(({ time, after }) => {
      const suspects = (after as { suspects?: unknown } | null)?.suspects;
      if (typeof suspects === 'boolean') return { time, suspects };
      throw new AnswerError(
        `The field suspects of the detector's state must be true or false, but at ${time} ms it is ${formatValue(suspects)}.`,
      );
    });
}

const reportMistake = (message: string, { run, beats }: Trial): Finding => ({
  verdict: 'known mistake',
  message,
  // The diagram of a long run is unreadable.
  ...(beats <= BEATS && { run, names: NAMES }),
});

const checkTrial = (trial: Trial): Finding | null =>
  checkFinished(trial) ?? checkAccuracy(trial) ?? checkCompleteness(trial);

function checkFinished({ run: { finished, events } }: Trial): Finding | null {
  if (finished) return null;
  const end = events.at(-1)?.time ?? 0;
  if (events[Math.floor(events.length / 2)]?.time === end) {
    throw new AnswerError(
      `The detector keeps handling events at ${roundTime(end)} ms, and time does not advance. Does it set a timer of 0 ms?`,
    );
  }
  return {
    verdict: 'not checked',
    message: `A run has ${events.length.toLocaleString('en')} events in its first ${roundTime(end)} ms, which is more than the check can follow. Use longer timers.`,
  };
}

function checkAccuracy(trial: Trial): Finding | null {
  const alive = trial.opinions.filter(({ time }) => time <= trial.lastArrival);
  const late = alive.find(({ time, suspects }) => time > ADAPTED_AT && suspects);
  if (late === undefined) return null;
  const withdraws = alive.some(({ suspects }, i) => !suspects && alive[i - 1]?.suspects);
  return reportMistake(
    !withdraws && alive.some(({ time, suspects }) => time <= ADAPTED_AT && suspects)
      ? 'B does not withdraw its suspicion, although more heartbeats arrive. A heartbeat says that A is alive.'
      : `A is alive, but B suspects it at ${roundTime(late.time)} ms. After ${ADAPTED_AT} ms, B must always wait long enough for the next heartbeat.`,
    trial,
  );
}

function checkCompleteness(trial: Trial): Finding | null {
  const { beats, detection, run: result } = trial;
  if (detection <= MAX_DETECTION) return null;
  const crash = `A crashes ${beats === 0 ? 'before its first heartbeat' : `after heartbeat ${beats}`}`;
  if (detection === Infinity && result.stoppedAt === undefined)
    return reportMistake(`${crash}, but B ends up trusting it, with no timer running.`, trial);
  const contrast = beats > BEATS ? ` After heartbeat ${BEATS}, B noticed a crash in time.` : '';
  return reportMistake(`${crash}, but B trusts it more than ${MAX_DETECTION} ms later.${contrast}`, trial);
}

/** A detector that polls may notice one tick late that its timeout has passed. */
function checkFirstTimeout(silent: Trial): Finding | null {
  const firstTimer = silent.run.events.find(({ kind }) => kind === 'timer')?.time ?? 0;
  if (firstTimer <= FIRST_TIMEOUT && silent.detection <= 2 * FIRST_TIMEOUT) return null;
  return reportMistake(
    `B waits ${Math.max(firstTimer, silent.detection)} ms for the first heartbeat. Start with ${FIRST_TIMEOUT} ms, and adapt.`,
    silent,
  );
}

/** @param longest the longest detection time in the short runs */
function checkLongRun(role: AnyRole, longest: number): Finding | null {
  const long = runTrial(role, MANY_BEATS);
  const failure = checkTrial(long);
  if (failure !== null || long.detection <= longest) return failure;
  const half = runTrial(role, MANY_BEATS / 2);
  if (long.detection <= half.detection) return checkTrial(half);
  return {
    verdict: 'not checked',
    message: `B needs ${half.detection} ms to notice a crash after heartbeat ${half.beats}, and ${long.detection} ms after heartbeat ${long.beats}. The check cannot tell whether that time stays within ${MAX_DETECTION} ms.`,
  };
}

function checkSlowSender(role: AnyRole, longest: number): Finding | null {
  const slow = runTrial(role, BEATS, SLOW_INTERVAL);
  if (!slow.run.finished || slow.detection > longest) return checkFinished(slow);
  return reportMistake(
    `If A sends a heartbeat every ${SLOW_INTERVAL} ms, B still waits only ${slow.detection} ms after ${BEATS} of them, which is no longer than with one every ${INTERVAL} ms. B does not know the interval, so it must learn its timeout from its mistakes.`,
    slow,
  );
}
