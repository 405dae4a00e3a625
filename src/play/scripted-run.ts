import { scriptNames } from '../engines/results/result-provenance.js';
import type { Run } from '../engines/simulate/run.js';
import { admitSystem } from '../engines/state-space/admit-system.js';
import {
  applyFaults,
  type ExploreFaults,
  type FaultRules,
  resolveFaults,
} from '../engines/state-space/fault-rules.js';
import { initialLocals } from '../engines/state-space/initial-local-states.js';
import type { Move } from '../engines/state-space/moves.js';
import { Replay, replay } from '../engines/state-space/replay.js';
import { resolveNodeNames } from '../figures/core/check-arguments.js';
import { listLabels } from '../figures/narration/message-labels.js';
import type { System } from '../model/system.js';
import type { Value } from '../model/values/value.js';
import { checkArray, checkOptionNames, checkString } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { runMuted } from '../util/side-effects/mute-console.js';
import { formatList } from '../util/text/format-text.js';

/** Options of {@link scriptedRun}. */
export interface ScriptedRunOptions {
  /** The names by which the script refers to the nodes. Diagrams and stories of the run use them too. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** The faults that the script may use, as in `explore`. Default: any loss, crash or restart, and no Byzantine node. */
  readonly faults?: ExploreFaults;
}

const MESSAGE_LINE = /^(.+?)\s*(->|\s-x\s)\s*(.+?)\s*:\s*(.+)$/;
const NODE_LINE = /^(.+?)\s+(starts|crashes|crashes before starting|recovers|times out)(?:\s*:\s*(.+))?$/;
const FAULT_NOUNS = { lose: 'loss', crash: 'crash', recover: 'restart' } as const;

/**
 * Returns the run in which the events of a script happen in order, and nothing else does. A node starts when the script
 * first names it. Handlers that toss a coin need `replay` instead.
 *
 * - `'A -> B, C: Vote'` delivers a message to each receiver; `'B, C -> A: Vote'` one from each sender.
 * - `'A -x B: Vote'` loses it. If several are in transit, add the first values, as diagrams print them: `Vote 2`.
 * - `'A starts'`, `'A crashes'`, `'A recovers'` and `'A times out'`, or `'A times out: retry'` to name the timer.
 * - `'A crashes before starting'` is the one line that does not start its node.
 * - A Byzantine node of `faults` sends one of its messages whenever a line delivers it.
 *
 * @throws ArgumentError if a line is malformed, ambiguous or impossible; the error names it, and lists what is in transit
 * @throws ProtocolError if a handler breaks a rule
 * @example
 * const names = ['leader', 'A', 'B', 'C'];
 * const script = ['leader -> A, B: Collect', 'A, B -> leader: Last', 'leader -> C: Begin', 'leader crashes'];
 * scriptedRun(referencePaxos({ leaders: 1, acceptors: 3 }), script, { names }).events.length   // 7
 */
export function scriptedRun<Outcome extends string>(
  system: System<Outcome>,
  script: readonly string[],
  options: ScriptedRunOptions = {},
): Run<Outcome> {
  admitSystem('explore', system, 'scriptedRun()', options?.faults?.inputs);
  checkOptionNames('scriptedRun()', options, ['names', 'faults']);
  const lines = checkArray('The script of scriptedRun()', script).map((line, i) =>
    checkString(`Line ${i + 1} of the script`, line).trim(),
  );
  const names = resolveNodeNames(system.nodes, options.names);
  const { faults } = options;
  const rules = faults === undefined ? undefined : resolveFaults(faults, system, 'scriptedRun()');
  const moves = runMuted(() => {
    const reader = new ScriptReader(rules ? applyFaults(system, rules) : system, names, rules);
    for (const [i, line] of lines.entries()) {
      try {
        reader.read(line);
      } catch (error) {
        if (!(error instanceof ArgumentError)) throw error;
        throw new ArgumentError(`Line ${i + 1} of the script, '${line}', cannot happen. ${error.message}`);
      }
    }
    return reader.moves;
  });
  const run = replay(system, moves, { faults: faults ?? {} });
  if (options.names !== undefined) scriptNames.set(run.events, [...names]);
  return run;
}

/** Turns lines into moves. It follows the run, because a line names a message without giving its content. */
class ScriptReader {
  readonly moves: Move[] = [];
  private readonly execution: Replay;
  private readonly names: readonly string[];
  private readonly rules: FaultRules | undefined;
  private readonly mentioned = new Set<number>();

  constructor(system: System, names: readonly string[], rules: FaultRules | undefined) {
    this.execution = new Replay(system, initialLocals(system));
    this.names = names;
    this.rules = rules;
  }

  read(line: string): void {
    const transfer = MESSAGE_LINE.exec(line);
    if (transfer !== null) {
      const [, senders = '', arrow, receivers = '', label = ''] = transfer;
      for (const from of this.findNodes(senders)) {
        for (const to of this.findNodes(receivers)) {
          this.transfer(arrow === '->' ? 'deliver' : 'lose', from, to, label);
        }
      }
      return;
    }
    const [, subjects = '', verb, timer] = NODE_LINE.exec(line) ?? [];
    if (verb === undefined || (timer !== undefined && verb !== 'times out')) {
      throw new ArgumentError(
        "Write 'A -> B: Type' to deliver a message, 'A -x B: Type' to lose it, or 'A starts', 'A crashes', 'A recovers' or 'A times out'.",
      );
    }
    for (const node of this.findNodes(subjects)) {
      const isEarlyCrash = verb === 'crashes before starting';
      if ((verb === 'starts' || isEarlyCrash) && this.mentioned.has(node)) {
        throw new ArgumentError(`An earlier line has already started ${this.names[node]}.`);
      }
      if (!isEarlyCrash) this.ensureStarted(node);
      if (verb === 'times out') this.fireTimer(node, timer);
      else if (verb !== 'starts') this.make({ move: verb === 'recovers' ? 'recover' : 'crash', node });
    }
  }

  private findNodes(list: string): number[] {
    return list.split(',').map((part) => {
      const name = part.trim();
      const node = this.names.indexOf(name);
      if (node === -1) {
        throw new ArgumentError(`There is no node '${name}'. The nodes are ${formatList(this.names)}.`);
      }
      if (this.names.lastIndexOf(name) !== node) {
        throw new ArgumentError(`Two nodes are called '${name}'. Give them different \`names\`.`);
      }
      return node;
    });
  }

  private ensureStarted(node: number): void {
    this.mentioned.add(node);
    const local = this.execution.position().locals[node];
    if (local?.up && !local.started) this.make({ move: 'start', node });
  }

  private transfer(move: 'deliver' | 'lose', from: number, to: number, label: string): void {
    this.ensureStarted(from);
    if (move === 'deliver') this.ensureStarted(to);
    const inTransit = this.execution
      .position()
      .messages.filter((one) => one.from === from && one.to === to)
      .map(({ message }) => message);
    const lies = this.rules?.byzantine.get(from);
    const matches = (lies ?? inTransit).filter((message) => listLabels(message).includes(label));
    const route = `from ${this.names[from]} to ${this.names[to]}`;
    const [message] = matches;
    if (lies !== undefined && (message === undefined || from === to)) {
      throw new ArgumentError(`${this.names[from]} can send only ${formatMessages(lies)}, to another node.`);
    }
    if (message === undefined) {
      const others = inTransit.length === 0 ? 'Nothing is' : `Only ${formatMessages(inTransit)} is`;
      throw new ArgumentError(
        `No ${label} is in transit ${route}: it has not been sent, or has already arrived or been lost. ${others} in transit there.`,
      );
    }
    if (new Set(matches.map((one) => JSON.stringify(one))).size > 1) {
      throw new ArgumentError(`Several messages ${route} match. Write ${formatMessages(matches)}.`);
    }
    if (lies !== undefined) this.make({ move: 'lie', from, to, message });
    this.make({ move, from, to, message });
  }

  private fireTimer(node: number, name: string | undefined): void {
    const running = this.execution.position().timers.filter((timer) => timer.node === node);
    const [timer, another] = running.filter((one) => name === undefined || one.name === name);
    if (timer === undefined || another !== undefined) {
      const timers = formatList(running.map((one) => `'${one.name}'`));
      throw new ArgumentError(
        running.length === 0
          ? `No timer of ${this.names[node]} is running.`
          : `Name one of the running timers, ${timers}, as in '${this.names[node]} times out: ${running[0]?.name}'.`,
      );
    }
    this.make({ move: 'timer', node, name: timer.name });
  }

  private checkBudget(move: Move, rules: FaultRules): void {
    const kind = move.move;
    if (kind !== 'lose' && kind !== 'crash' && kind !== 'recover') return;
    const used = this.moves.filter((earlier) => earlier.move === kind).length;
    if (used >= rules[kind]) {
      throw new ArgumentError(`The model allows no ${used > 0 ? 'further ' : ''}${FAULT_NOUNS[kind]}.`);
    }
    if (move.move === 'crash' && !rules.crashing.includes(move.node)) {
      throw new ArgumentError(`The model does not allow ${this.names[move.node]} to crash.`);
    }
  }

  private make(move: Move): void {
    if (this.rules !== undefined) this.checkBudget(move, this.rules);
    this.execution.make(move, this.moves.length);
    this.moves.push(move);
  }
}

const formatMessages = (messages: readonly Value[]): string =>
  [...new Set(messages.map((message) => `'${listLabels(message).at(-1)}'`))].join(' or ');
