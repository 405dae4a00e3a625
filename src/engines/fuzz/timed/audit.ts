/*
 * Checks that a timed run keeps to its model. This shares only the definition of a step with the search and the shrinker, so
 * that a mistake in either cannot become a false alarm.
 */

import type { Effect, NodeEvent, Toss } from '../../../model/event.js';
import { longestDelay } from '../../../model/network.js';
import { findSymbolicSigner } from '../../../model/signature-formats.js';
import { watchSignatures } from '../../../model/signature-log.js';
import { countSendsBeforeDecision, type Local, localStep } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { addTime } from '../../../model/time.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import type { Problem, TimedModel } from '../../question/problem.js';
import { initialLocals } from '../../state-space/initial-local-states.js';
import type { Move } from '../../state-space/moves.js';

export interface AuditedRun {
  /** With the inputs and the silent traitors of the run. */
  readonly system: System;
  readonly moves: readonly Move[];
  readonly times: readonly number[];
  readonly gst: number;
  /** Whether the run claims that nothing more can happen. */
  readonly isAtRest: boolean;
}

export interface AuditReport {
  /** The first rule that the run breaks, or null. */
  readonly breach: string | null;
  /** Why the audit cannot be sure that no signature is forged, or null. */
  readonly doubt: string | null;
}

class Breach extends Error {}

function demand(condition: boolean, breach: string): asserts condition {
  if (!condition) throw new Breach(breach);
}

/** @param signers the signer of each signature, as far as known. The audit adds those that the run makes. */
export function auditRun(
  problem: Problem,
  run: AuditedRun,
  signers = new Map<string, number>(),
): AuditReport {
  const auditor = new Auditor(problem, run, signers);
  try {
    auditor.checkCast();
    auditor.checkMoves();
    return { breach: null, doubt: problem.timed?.traitors ? auditor.checkSignatures() : null };
  } catch (error) {
    if (error instanceof Breach) return { breach: error.message, doubt: null };
    throw error;
  }
}

interface Envelope {
  readonly from: number;
  readonly to: number;
  readonly message: Value;
}

/** A message in flight, with the time by which it must arrive. */
interface InFlight extends Envelope {
  readonly latest: number;
}

/** A running timer, with the times between which it must fire. */
interface RunningTimer {
  readonly node: number;
  readonly earliest: number;
  readonly latest: number;
}

class Auditor {
  private readonly problem: Problem;
  private readonly model: TimedModel;
  private readonly run: AuditedRun;
  private readonly signers: Map<string, number>;
  private readonly locals: Local[];
  private readonly inFlight: InFlight[] = [];
  private readonly timers = new Map<string, RunningTimer>();
  private readonly faults = { lose: 0, duplicate: 0, crash: 0, recover: 0 };
  /** The strings that traitors have received, and those that they have sent, with the times. */
  private readonly received = new Map<string, number>();
  private readonly sentByTraitors: { readonly text: string; readonly time: number }[] = [];
  /** The signatures that loyal nodes have made, and those of loyal nodes that were accepted without having been made. */
  private readonly made = new Set<string>();
  private readonly acceptedUnmade = new Set<string>();
  /** The last step, with the messages that a crash may still keep from being sent. */
  private lastStep: { readonly node: number; readonly unsent: Envelope[] } | null = null;
  private now = 0;

  constructor(problem: Problem, run: AuditedRun, signers: Map<string, number>) {
    this.problem = problem;
    this.model = problem.timed as TimedModel;
    this.run = run;
    this.signers = signers;
    // What is signed in the inputs, such as a client's request, exists before the run, and traitors have inputs too.
    for (const text of [...problem.system.inputs, ...(this.model.values ?? [])].flatMap(listStrings)) {
      this.made.add(text);
      this.received.set(text, Number.NEGATIVE_INFINITY);
    }
    this.locals = this.watch(() => [...initialLocals(run.system)]);
  }

  checkCast(): void {
    const { traitors, values } = this.model;
    const { faults, inputs } = this.run.system;
    demand(traitors === null || Object.keys(faults.byzantine).length <= traitors, 'it has too many traitors');
    for (const [node, input] of inputs.entries()) {
      const allowed = [this.problem.system.inputs[node], ...(values ?? [])];
      demand(
        allowed.some((value) => deepEqual(value, input)),
        `node ${node} has an input that is not allowed`,
      );
    }
  }

  checkMoves(): void {
    const { moves, times, isAtRest } = this.run;
    for (const [index, move] of moves.entries()) {
      const time = times[index] as number;
      demand(time >= this.now, 'time runs backwards');
      if (time > this.now) {
        demand(
          this.locals.every(({ started, up }) => started || !up),
          'a node starts late',
        );
        demand(
          this.inFlight.every(({ latest }) => time <= latest),
          'a loyal message is late',
        );
        for (const { latest } of this.timers.values()) demand(time <= latest, 'a timer is late');
      }
      this.now = time;
      this.checkMove(move, index);
    }
    demand(!isAtRest || this.inFlight.length + this.timers.size === 0, 'it has not come to rest');
    for (const [fault, count] of Object.entries(this.faults))
      demand(count <= this.problem.rules[fault as keyof typeof this.faults], `it exceeds faults.${fault}`);
  }

  /** Returns the doubt, if there is one. */
  checkSignatures(): string | null {
    demand(
      this.acceptedUnmade.size === 0 || this.sentByTraitors.length === 0,
      'a loyal node accepts a signature that its signer never made',
    );
    const isLoyal = (node: number): boolean => !(node in this.run.system.faults.byzantine);
    for (const { text } of this.sentByTraitors) {
      // The symbolic scheme names the signer, so even a signature that nobody verifies can be traced.
      const signer = findSymbolicSigner(text);
      if (signer !== undefined && !this.signers.has(text) && !this.made.has(text) && isLoyal(Number(signer)))
        demand(
          this.wasReceived(text, Number.POSITIVE_INFINITY) ||
            [...this.made].some((one) => one.includes(' signs ') && text.startsWith(one)),
          'a traitor forges a signature',
        );
    }
    let doubt: string | null = null;
    for (const [signature, signer] of this.signers) {
      if (!isLoyal(signer)) continue;
      // A longer signature can begin with a shorter one, as that of '10' begins with that of '1'.
      const quotes = (text: string): boolean =>
        text === signature ||
        (includesSignature(text, signature) && !(text.startsWith(signature) && this.signers.has(text)));
      const first = this.sentByTraitors.find(({ text }) => quotes(text));
      if (first === undefined || this.wasReceived(signature, first.time)) continue;
      const carrier = [...this.received].find(([text, time]) => time < first.time && quotes(text));
      demand(
        carrier !== undefined,
        `a traitor uses a signature of node ${signer} that no traitor has received`,
      );
      doubt ??= `a traitor uses a signature of node ${signer} that it received only inside a longer string`;
    }
    return doubt;
  }

  private wasReceived(text: string, before: number): boolean {
    return (this.received.get(text) ?? Number.POSITIVE_INFINITY) < before;
  }

  private checkMove(move: Move, index: number): void {
    const { system, moves } = this.run;
    switch (move.move) {
      case 'lie':
        demand(move.from in system.faults.byzantine, 'a traitor speaks as a loyal node');
        for (const text of listStrings(move.message)) this.sentByTraitors.push({ text, time: this.now });
        this.inFlight.push({ ...move, latest: Number.POSITIVE_INFINITY });
        break;
      case 'deliver':
        this.inFlight.splice(this.findInFlight(move), 1);
        if (move.to in system.faults.byzantine && !(move.from in system.faults.byzantine)) {
          for (const text of listStrings(move.message))
            if (!this.received.has(text)) this.received.set(text, this.now);
        }
        this.step(move.to, { event: 'message', from: move.from, message: move.message }, move.faces);
        break;
      case 'lose': {
        this.inFlight.splice(this.findInFlight(move), 1);
        const next = moves.find((later, i) => i > index && later.move !== 'lose');
        const unsent = this.lastStep?.unsent.findIndex((envelope) => isSameEnvelope(envelope, move)) ?? -1;
        if (unsent >= 0 && next?.move === 'crash' && next.node === move.from)
          this.lastStep?.unsent.splice(unsent, 1);
        else this.faults.lose += 1;
        break;
      }
      case 'duplicate':
        this.faults.duplicate += 1;
        this.findInFlight(move);
        this.send(move);
        break;
      case 'timer': {
        const key = `${move.node} ${move.name}`;
        demand(this.now >= (this.timers.get(key)?.earliest ?? Number.POSITIVE_INFINITY), 'a timer is early');
        this.timers.delete(key);
        this.step(move.node, { event: 'timer', name: move.name }, move.faces);
        break;
      }
      default:
        if (move.move !== 'start') {
          demand(this.problem.rules.crashing.includes(move.node), `node ${move.node} may not crash`);
          this.faults[move.move] += 1;
          for (const [key, { node }] of this.timers) if (node === move.node) this.timers.delete(key);
        }
        this.step(move.node, { event: move.move }, move.faces);
    }
  }

  private findInFlight(envelope: Envelope): number {
    const index = this.inFlight.findIndex((other) => isSameEnvelope(other, envelope));
    demand(index >= 0, 'a message arrives that was never sent');
    return index;
  }

  private step(node: number, first: NodeEvent, faces: readonly number[] = []): void {
    let decidesAfterSending = false;
    const tosses: Toss[] = [];
    const sent: Envelope[] = [];
    let event: NodeEvent | undefined = first;
    for (let tossed = 0; event !== undefined; tossed++) {
      const current: NodeEvent = event;
      const before = this.locals[node] as Local;
      const step = this.watch(() => localStep(this.run.system, node, before, current));
      const { after, effects } = step;
      if (after.decisions.length > before.decisions.length)
        decidesAfterSending ||= sent.length + countSendsBeforeDecision(step, node) > 0;
      this.locals[node] = after;
      for (const effect of effects) {
        if (effect.action === 'toss') tosses.push(effect);
        else if (effect.action === 'send') sent.push({ from: node, to: effect.to, message: effect.message });
        else this.changeTimer(node, effect);
      }
      const toss = tosses[tossed];
      event = toss && { event: 'toss', name: toss.name, face: faces[tossed] as number };
    }
    for (const envelope of sent) this.send(envelope);
    const isAtomic =
      this.problem.rules.crashBetweenSteps || (decidesAfterSending && this.model.timing === 'synchronous');
    this.lastStep = { node, unsent: isAtomic ? [] : sent };
  }

  private send({ from, to, message }: Envelope): void {
    const gst = this.model.timing === 'synchronous' ? 0 : this.run.gst;
    this.inFlight.push({
      from,
      to,
      message,
      latest: Math.max(...listSums(Math.max(this.now, gst), this.model.delayBound)),
    });
  }

  private changeTimer(node: number, effect: Extract<Effect, { action: 'setTimer' | 'cancelTimer' }>): void {
    const key = `${node} ${effect.name}`;
    if (effect.action === 'cancelTimer') {
      this.timers.delete(key);
      return;
    }
    const { delay } = effect;
    const longest = typeof delay === 'number' ? delay : longestDelay(delay);
    let shortest = typeof delay === 'number' ? delay : 0;
    if (typeof delay !== 'number' && delay.law !== 'exponential')
      shortest = delay.law === 'uniform' ? delay.low : delay.least;
    if (this.model.timing === 'asynchronous' && this.now <= this.run.gst) shortest = 0;
    this.timers.set(key, {
      node,
      earliest: Math.min(...listSums(this.now, shortest)),
      latest: Math.max(...listSums(this.now, longest)),
    });
  }

  private watch<Result>(work: () => Result): Result {
    return watchSignatures(
      {
        onSign: (node, signature) => {
          this.signers.set(signature, node);
          this.made.add(signature);
        },
        onVerify: (node, text, signature, scheme) => {
          const isValid = scheme.isSignedBy(node, text, signature);
          if (isValid) this.signers.set(signature, node);
          if (isValid && !(node in this.run.system.faults.byzantine) && !this.made.has(signature))
            this.acceptedUnmade.add(signature);
          return isValid;
        },
      },
      work,
    );
  }
}

/** A run may add a delay with or without rounding error. */
const listSums = (time: number, delay: number): number[] => [time + delay, addTime(time, delay)];

const isSameEnvelope = (a: Envelope, b: Envelope): boolean =>
  a.from === b.from && a.to === b.to && deepEqual(a.message, b.message);

/** The signature of node 10 is not one of node 0 with a digit before it. */
const includesSignature = (text: string, signature: string): boolean =>
  text
    .split(signature)
    .slice(0, -1)
    .some((before) => !signature.includes(' signs ') || !/\d$/.test(before));

function listStrings(value: Value): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => [key, ...listStrings(part)]);
}
