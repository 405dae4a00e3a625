/*
 * Tracks what has been said in a timed run, by loyal nodes and by twins (`twins.ts`). What a twin says, its traitor
 * could say. `timed-runner.ts` uses this to notice that a run brings nothing new, and to describe the ends of its
 * epochs to `corpus.ts`. `plan.ts` defines epochs and waves.
 *
 * A *statement* is a type of message together with the value for which it speaks (`stances.ts`). Suppose that two of
 * three loyal nodes have sent a `Vote` for value 0, the third a `Vote` for value 1, and a twin a `Commit` for value 1.
 * The description is then '0 Vote some,1 Commit twins,1 Vote some', and the score is 1 + 2 + 1 = 4.
 */

import type { AddressedEvent } from '../../state-space/transition-cache.js';
import type { Stances } from './stances.js';
import { getMessage, type Message, type TimedRun } from './timed-run.js';

/** An abstraction of a run so far, without node ids and view numbers. */
export interface Summary {
  /** Runs with the same description count as interchangeable. */
  readonly description: string;
  readonly hasDecision: boolean;
  /** How close the run has come to a conflict. */
  readonly score: number;
}

/** Stands for a decision among the types of message. */
const DECISION = '';

/** What a statement adds to the score, by who has made it. A secret is the best weapon; what all have said is settled. */
const WEIGHTS = { twins: 2, some: 1, all: 0 };

export class Situation {
  /** The number of waves of long timeouts since something was said for the first time, or a further node decided. */
  idleWaves = 0;
  private readonly run: TimedRun;
  private readonly stances: Stances;
  /** For each value and each type of message, the loyal nodes that have spoken for the value with that type. */
  private readonly statements = new Map<number | null, Map<string, Set<number>>>();
  /** The values for which a loyal node has spoken. */
  private readonly supported = new Set<number | null>();
  private hasNews = false;
  private deciders = 0;
  private read = 0;
  private lastDescription = '';
  private outcomeChanges = -1;
  /** Whether there is a new statement or speaker since the last summary. */
  private hasChanged = false;

  constructor(run: TimedRun, stances: Stances) {
    this.run = run;
    this.stances = stances;
  }

  noteTwin(message: Message): void {
    this.note(message.type, this.stances.read(message).value);
  }

  noteWave(): void {
    this.update();
    this.idleWaves = this.hasNews ? 0 : this.idleWaves + 1;
    this.hasNews = false;
  }

  /** Returns null if the situation has not changed since the last call. */
  summarize(): Summary | null {
    this.update();
    if (!this.hasChanged) return null;
    this.hasChanged = false;
    const { inputs, traitors } = this.run.cast;
    const loyal = inputs.length - traitors.length;
    const parts: string[] = [];
    /** The weights of the undecided values, and the number of statements for a decided one. */
    const weights: number[] = [];
    let decided = 0;
    for (const [value, byType] of this.statements) {
      // A twin can say anything, so its word counts only for a value that has loyal support.
      if (!this.supported.has(value)) continue;
      // Messages without a value tell runs apart only if no value is recognized.
      if (value === null && this.statements.size > 1) continue;
      let weight = 0;
      for (const [type, { size }] of byType) {
        const who = size === 0 ? 'twins' : size < loyal ? 'some' : 'all';
        parts.push(`${value} ${type} ${who}`);
        weight += WEIGHTS[who];
      }
      if (byType.has(DECISION)) decided = byType.size;
      else weights.push(weight);
    }
    const description = parts.sort().join();
    if (description === this.lastDescription) return null;
    this.lastDescription = description;
    // A decision is easiest to overturn if little has been said for it.
    const [first = 0, second = 0] = weights.sort((a, b) => b - a);
    return { description, hasDecision: decided > 0, score: decided > 0 ? first - decided : first + second };
  }

  private update(): void {
    const { sent, execution, arena } = this.run;
    let last: Message | null = null;
    let lastSpeaker = -1;
    for (; this.read < sent.length; this.read++) {
      const event = sent[this.read] as AddressedEvent;
      const message = getMessage(event);
      const { from } = event.kind;
      // The copies of a broadcast say the same.
      if (message === last && from === lastSpeaker) continue;
      this.noteLoyal(from, message.type, this.stances.read(message).value);
      last = message;
      lastSpeaker = from;
    }
    if (execution.outcomeChanges === this.outcomeChanges) return;
    this.outcomeChanges = execution.outcomeChanges;
    for (const node of arena.nodes) {
      const decided = execution.locals[node]?.end.decided;
      if (decided !== undefined) this.noteLoyal(node, DECISION, arena.findValue(decided));
    }
    const deciders = execution.countDeciders();
    this.hasNews ||= deciders > this.deciders;
    this.deciders = deciders;
  }

  private noteLoyal(node: number, type: string, value: number | null): void {
    const speakers = this.note(type, value);
    if (speakers.has(node)) return;
    speakers.add(node);
    this.supported.add(value);
    this.hasChanged = true;
  }

  private note(type: string, value: number | null): Set<number> {
    const byType = this.statements.get(value) ?? new Map<string, Set<number>>();
    let speakers = byType.get(type);
    if (speakers === undefined) {
      speakers = new Set();
      this.statements.set(value, byType.set(type, speakers));
      this.hasNews = this.hasChanged = true;
    }
    return speakers;
  }
}
