import { applyFaults, type ExploreFaults, resolveFaults } from '../engines/state-space/fault-rules.js';
import { initialLocals } from '../engines/state-space/initial-local-states.js';
import type { Move } from '../engines/state-space/moves.js';
import { Replay } from '../engines/state-space/replay.js';
import { listLabels } from '../figures/narration/message-labels.js';
import type { System } from '../model/system.js';
import { deepEqual, type Value } from '../model/values/value.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { runMuted } from '../util/side-effects/mute-console.js';

/** A line that delivers or loses messages. */
interface Transfer {
  readonly senders: readonly string[];
  readonly arrow: '->' | '-x';
  readonly receivers: readonly string[];
  readonly label: string;
}

/**
 * Writes moves as the lines that `scriptedRun` reads, and which leave every node in the same state. A Byzantine node's
 * message appears only where it arrives, and a start only if no later line implies it.
 *
 * @throws ArgumentError if a script cannot express a move
 */
export function writeScript(
  given: System,
  moves: readonly Move[],
  { names, faults }: { readonly names: readonly string[]; readonly faults: ExploreFaults },
): string[] {
  const rules = resolveFaults(faults, given);
  const system = applyFaults(given, rules);
  const execution = runMuted(() => new Replay(system, initialLocals(system)));
  const getName = (node: number): string => names[node] as string;

  function describe(move: Move, index: number): string | Transfer | undefined {
    const refuse = (reason: string): never => {
      throw new ArgumentError(
        `Move ${index + 1} ${reason}, which a script cannot express. Use the game's \`moves\` with replay().`,
      );
    };
    const { locals, messages } = execution.position();
    if ('faces' in move && move.faces?.length) refuse('tosses a coin');
    if ('place' in move && move.place) refuse('reaches into a FIFO channel');
    switch (move.move) {
      case 'duplicate':
        return refuse('duplicates a message');
      case 'lie':
        return undefined;
      case 'start':
        return moves.slice(index + 1).some((later) => impliesStart(later, move.node))
          ? undefined
          : `${getName(move.node)} starts`;
      case 'crash':
        return `${getName(move.node)} crashes${locals[move.node]?.started ? '' : ' before starting'}`;
      case 'recover':
        return `${getName(move.node)} recovers`;
      case 'timer':
        return `${getName(move.node)} times out: ${move.name}`;
      default: {
        const { from, to, message } = move;
        const lies = rules.byzantine.get(from);
        if (lies !== undefined && move.move === 'lose') return undefined;
        const inTransit = messages.filter((one) => one.from === from && one.to === to);
        const label = chooseLabel(message, lies ?? inTransit.map((one) => one.message));
        return {
          senders: [getName(from)],
          arrow: move.move === 'lose' ? '-x' : '->',
          receivers: [getName(to)],
          label: label ?? refuse('picks one of two messages with the same label'),
        };
      }
    }
  }

  const lines: (string | Transfer)[] = [];
  for (const [index, move] of moves.entries()) {
    const line = describe(move, index);
    runMuted(() => execution.make(move, index));
    const joined = joinTransfers(lines.at(-1), line);
    if (joined !== undefined) lines.splice(-1, 1, joined);
    else if (line !== undefined) lines.push(line);
  }
  return lines.map((line) =>
    typeof line === 'string'
      ? line
      : `${line.senders.join(', ')} ${line.arrow} ${line.receivers.join(', ')}: ${line.label}`,
  );
}

const impliesStart = (move: Move, node: number): boolean =>
  'node' in move ? move.node === node : move.from === node || (move.move === 'deliver' && move.to === node);

/** Returns the shortest label that fits no different message. */
function chooseLabel(message: Value, candidates: readonly Value[]): string | undefined {
  const taken = candidates.filter((other) => !deepEqual(other, message)).flatMap(listLabels);
  return listLabels(message).find((label) => !taken.includes(label));
}

/** Adds a single transfer to a line that has the same only sender, or the same only receiver. */
function joinTransfers(line?: string | Transfer, next?: string | Transfer): Transfer | undefined {
  if (typeof line !== 'object' || typeof next !== 'object') return undefined;
  if (line.label !== next.label || line.arrow !== next.arrow) return undefined;
  const senders = [...new Set([...line.senders, ...next.senders])];
  const receivers = [...new Set([...line.receivers, ...next.receivers])];
  const addsOne = senders.length * receivers.length === line.senders.length * line.receivers.length + 1;
  return addsOne ? { ...line, senders, receivers } : undefined;
}
