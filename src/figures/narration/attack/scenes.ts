/* Chooses the steps of an attack that are worth telling, and groups like ones into scenes. */
import type { Run, RunEvent, RunMessage } from '../../../engines/results/run-record.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { listFields } from '../describe-value.js';
import { getMessageType } from '../message-labels.js';
import { repeatEvent } from '../repeat-event.js';
import { findRoundAt, type Round } from '../rounds.js';

/** An event at a node, with the messages to itself and the tosses that follow from it. */
export interface Step {
  /** The number of its move, from 0. */
  readonly at: number;
  readonly node: number;
  readonly cause: RunEvent;
  readonly events: readonly RunEvent[];
  readonly received: RunMessage | undefined;
  readonly sent: readonly RunMessage[];
}

/** Steps that are told together: the copies of a lie, one type of loyal message, or one timer at several nodes. */
export interface Scene {
  readonly kind: RunEvent['kind'] | 'lie';
  readonly steps: readonly Step[];
}

/** A run of a timed search. */
export interface TimedAttack {
  readonly run: Run;
  readonly steps: readonly Step[];
  readonly rounds: readonly Round[];
  /** The simulated time of each move, and that at which the network heals, in ms. */
  readonly times: readonly number[];
  readonly gst: number;
}

export function listSteps({ events, messages }: Run): Step[] {
  const sent = groupBy(
    messages.filter(({ duplicatedAt, sentBy }) => duplicatedAt === undefined && sentBy !== null),
    (message) => message.sent,
  );
  return [...groupBy(events, ({ time }) => time)].map(([at, own]) => {
    const cause = own[0] as RunEvent;
    const received = cause.number === undefined ? undefined : messages[cause.number - 1];
    return { at, node: cause.node, cause, events: own, received, sent: sent.get(at) ?? [] };
  });
}

/** Whether a step sends or decides something. */
export const isAction = ({ events, sent }: Step): boolean =>
  sent.length > 0 || events.length > 1 || events.some(({ decided }) => decided !== undefined);

export const isIgnored = (step: Step): boolean =>
  !isAction(step) &&
  deepEqual(step.cause.before, step.cause.after) &&
  !step.cause.setTimers &&
  !step.cause.cancelTimers;

/** Whether a timer of the receiver fires after the message was sent, and before it arrives. */
export function missesTimeout({ events }: Run, times: readonly number[], message: RunMessage): boolean {
  const { to, sent, arrived } = message;
  return events.some(
    ({ kind, node, time }) =>
      kind === 'timer' &&
      node === to &&
      time < (arrived ?? Infinity) &&
      (times[time] as number) > (times[sent] as number),
  );
}

/** A loyal message that arrives in time, and that its receiver only files or ignores, is routine. */
function isRoutine(step: Step, { run, steps, rounds, times }: TimedAttack): boolean {
  const { cause, received, node, at } = step;
  if (isAction(step)) return false;
  if (run.byzantine.includes(node) || cause.kind === 'start') return true;
  if (received === undefined || received.sentBy === null || step === steps.at(-1)) return false;
  if (run.byzantine.includes(received.from) || missesTimeout(run, times, received)) return false;
  if (!isIgnored(step)) {
    const isSetting = ([name, old]: [string, Value]): boolean =>
      (old === null || typeof old !== 'object') && !deepEqual(old, (cause.after as never)[name]);
    return !listFields(cause.before).some(isSetting);
  }
  // It matters if a lie has taken its place: before that lie, the node would not have ignored it.
  const type = getMessageType(received.message);
  const earlier = steps.filter(
    (other) => other.node === node && other.at < at && other.at >= findRoundAt(rounds, at).from,
  );
  const lie = earlier.find(
    (one) => one.received?.sentBy === null && getMessageType(one.received.message) === type,
  );
  if (lie === undefined || earlier.some((other) => other.at > lie.at && isAction(other))) return true;
  const otherwise = repeatEvent(run, cause, lie.cause.before);
  return otherwise === null || deepEqual(otherwise.after.state, lie.cause.before);
}

/**
 * Groups the steps of a round. A step joins an earlier scene only across scenes of its own kind at other nodes, and only if its
 * message was sent before that scene, so the story never puts an effect before its cause.
 *
 * @param barriers moves that no scene reaches across
 */
export function listScenes(
  attack: TimedAttack,
  steps: readonly Step[],
  barriers: readonly number[],
): Scene[] {
  const scenes: { kind: Scene['kind']; key: string; steps: Step[] }[] = [];
  for (const step of steps.filter((one) => !isRoutine(one, attack))) {
    const { cause, received, node, at } = step;
    const kind = received?.sentBy === null ? 'lie' : cause.kind;
    const topic = received === undefined ? cause.name : getMessageType(received.message);
    const detail =
      kind === 'lie' ? [received?.from, received?.message] : kind === 'timer' && attack.times[at];
    const key = JSON.stringify([kind, topic, detail]);
    const index = scenes.findLastIndex((scene) => scene.key === key);
    const own = scenes[index]?.steps ?? [];
    const start = own[0]?.at ?? -1;
    const mayJoin =
      index >= 0 &&
      (kind !== 'message' || (received as RunMessage).sent < start) &&
      !own.some((other) => other.node === node && isAction(other)) &&
      !barriers.some((barrier) => barrier > start && barrier < at) &&
      scenes
        .slice(index + 1)
        .every(
          (later) =>
            later.kind === kind &&
            later.steps.every((other) => other.node !== node && other.cause.decided === undefined),
        );
    if (mayJoin) own.push(step);
    else scenes.push({ kind, key, steps: [step] });
  }
  return scenes;
}
