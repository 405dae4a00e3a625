/* Works out what a loyal node would have sent in a traitor's place, so that a story can say what is wrong with a lie. */
import { type AttackRecord, attackRecords } from '../../../engines/fuzz/timed/attack-record.js';
import type { Run } from '../../../engines/results/run-record.js';
import type { NodeEvent } from '../../../model/event.js';
import { localStep, UNSTARTED } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import type { SignatureIndex } from '../certificates.js';
import { getMessageType } from '../message-labels.js';
import { tryHandlers } from '../repeat-event.js';

export interface LoyalSend {
  readonly to: number;
  readonly message: Value;
  /** In ms. */
  readonly time: number;
  /** The last step of the run that is no later. */
  readonly step: number;
  /** The step that sent the message which this one answers, or −1. */
  readonly answers: number;
}

/**
 * A loyal node that gets the messages sent to a traitor: when they arrive, or at once if they never do. What it sends
 * reaches nobody.
 */
export interface StandIn {
  readonly input: Value;
  readonly sends: readonly LoyalSend[];
  /** What it would send with each other input, or null where that is not certain. */
  readonly alternatives: readonly (readonly LoyalSend[] | null)[];
}

/** A stand-in whose timers fire more often than this is abandoned. */
const MAX_TIMEOUTS = 1_000;

/**
 * Returns the stand-in whose input explains the most of a traitor's messages. Returns null if its behaviour is not certain,
 * because it depends on chance, or because its role is unknown or fails.
 */
export function findStandIn(run: Run, traitor: number, signatures: SignatureIndex): StandIn | null {
  const record = attackRecords.get(run.events);
  const system = record?.loyalSystem;
  if (!record || !system || traitor in system.faults.byzantine) return null;
  const own = system.inputs[traitor] as Value;
  const others = own === null ? [] : record.values.filter((value) => !deepEqual(value, own));
  const trials = [own, ...others].map((input) => {
    const variant = { ...system, inputs: system.inputs.with(traitor, input) };
    return {
      input,
      sends: signatures.watch(() => tryHandlers(() => listSends(variant, traitor, run, record))),
    };
  });
  const candidates = trials.flatMap(({ input, sends }, i): StandIn[] =>
    sends === null
      ? []
      : [{ input, sends, alternatives: trials.toSpliced(i, 1).map((other) => other.sends) }],
  );
  const lies = run.messages.filter(({ from }) => from === traitor);
  const countMatches = ({ sends }: StandIn, read: (message: Value) => Value): number =>
    lies.filter((lie) =>
      sends.some(
        ({ to, message, answers }) =>
          to === lie.to && answers < lie.sent && deepEqual(read(message), read(lie.message)),
      ),
    ).length;
  const compare = (a: StandIn, b: StandIn, read = (message: Value) => message): number =>
    countMatches(b, read) - countMatches(a, read);
  return candidates.toSorted((a, b) => compare(a, b) || compare(a, b, getMessageType))[0] ?? null;
}

function listSends(system: System, node: number, run: Run, { times }: AttackRecord): LoyalSend[] | null {
  const sends: LoyalSend[] = [];
  const timers = new Map<string, number>();
  let local = UNSTARTED;
  let isCertain = true;
  let timeouts = 0;
  const handle = (
    event: NodeEvent,
    time: number,
    step = times.findLastIndex((one) => one <= time),
    answers = -1,
  ): void => {
    const { after, effects } = localStep(system, node, local, event);
    local = after;
    for (const effect of effects) {
      if (effect.action === 'send')
        sends.push({ to: effect.to, message: effect.message, time, step, answers });
      else if (effect.action === 'toss') isCertain = false;
      else {
        timers.delete(effect.name);
        if (effect.action === 'cancelTimer') continue;
        if (typeof effect.delay === 'number') timers.set(effect.name, time + effect.delay);
        else isCertain = false;
      }
    }
  };
  const fireTimers = (until: number): void => {
    while (isCertain) {
      const [name, time = Infinity] = [...timers].sort((a, b) => a[1] - b[1])[0] ?? [];
      if (name === undefined || time > until) return;
      timers.delete(name);
      handle({ event: 'timer', name }, time);
      isCertain &&= ++timeouts < MAX_TIMEOUTS;
    }
  };

  handle({ event: 'start' }, 0, 0);
  const inbox = run.messages
    .filter(({ to, lost }) => to === node && !lost)
    .map(({ from, message, sent, arrived }) => ({ from, message, sent, step: arrived ?? sent }));
  for (const { from, message, sent, step } of inbox.sort((a, b) => a.step - b.step)) {
    const time = times[step] as number;
    fireTimers(time);
    handle({ event: 'message', from, message }, time, step, sent);
  }
  fireTimers(times.at(-1) ?? 0);
  return isCertain ? sends : null;
}
