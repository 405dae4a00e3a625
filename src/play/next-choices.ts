import { toRunEvent } from '../engines/results/run-record.js';
import type { Run, RunMessage } from '../engines/simulate/run.js';
import type { Position } from '../engines/state-space/fault-rules.js';
import type { Move } from '../engines/state-space/moves.js';
import { possibleMoves } from '../engines/state-space/possible-moves.js';
import { capitalize } from '../figures/core/format-text.js';
import { describeMessage, formatCompact, listFieldsRoundFirst } from '../figures/narration/describe-value.js';
import type { NodeEvent } from '../model/event.js';
import { type Local, localStep } from '../model/step/local-step.js';
import { canonicalJson, deepEqual, type Value } from '../model/values/value.js';
import { groupBy } from '../util/algorithms/collections.js';
import type { Game } from './game.js';
import { captionMessage, captionTimer, narrateGame } from './wording.js';

/** An event that the player can choose next: a start, timer, recovery, delivery or lie. */
export interface Choice {
  /** An identifier that is stable while the event is pending. */
  readonly key: string;
  readonly node: number;
  /** The sender of the message, or null for other events. */
  readonly from: number | null;
  /** The recipient of a Byzantine node's message, or null for other events. */
  readonly to: number | null;
  /** The event's name, or a message's type and all its values. Different messages have different labels. */
  readonly label: string;
  /** What its button says: the event or the message's type, and then each detail with its name, such as `round 1`. */
  readonly caption: readonly string[];
  /** The numbers of all identical copies of the message that are in flight. */
  readonly numbers: readonly number[];
  /** The node whose start or timer ultimately caused the event. It determines the colour. */
  readonly thread: number;
  /** The move that triggers the event, or null if it is blocked. `tells` then gives the reason. */
  readonly move: Move | null;
  readonly lose: Move | null;
  readonly duplicate: Move | null;
  /** A description of the event's effect. Handlers are pure, so it can be computed in advance. */
  readonly tells: string;
  /** Whether the event would have no effect. */
  readonly idle: boolean;
  /** Whether this is a timer that would expire while messages to its node are in flight. */
  readonly early: boolean;
}

type Draft = { -readonly [part in keyof Choice]: Choice[part] };

/** Lists the next choices in the order of `possibleMoves`, oldest message first. */
export function listChoices(
  game: Game,
  moves: readonly Move[],
  { locals, messages }: Position,
  run: Run,
  threads: ReadonlyMap<number, number>,
): { readonly choices: readonly Choice[]; readonly crashes: ReadonlyMap<number, Move> } {
  const { names } = game;
  const crashes = new Map<number, Move>();
  const choices = new Map<string, Draft>();
  const add = (key: string, node: number, parts: Partial<Draft>): void => {
    const none = {
      from: null,
      to: null,
      numbers: [],
      thread: node,
      move: null,
      lose: null,
      duplicate: null,
      tells: '',
    };
    choices.set(key, { key, node, label: '', caption: [], ...none, idle: false, early: false, ...parts });
  };

  const inFlight = run.messages.filter(({ lost, arrived }) => !lost && arrived === null);
  const possible = possibleMoves(game.given, moves, { faults: game.faults });
  const lies = possible.flatMap((move) => (move.move === 'lie' ? [move.message] : []));
  const labelMessage = createLabeller([...inFlight.map(({ message }) => message), ...lies]);
  const nameMessage = (message: Value): Pick<Choice, 'label' | 'caption'> => {
    const label = labelMessage(message);
    const caption = captionMessage(game, message);
    // Only JSON tells values such as 1 and '1' apart.
    return { label, caption: label.startsWith('{') ? [caption[0] as string, label] : caption };
  };
  for (const { from, to, message, number } of inFlight) {
    const key = keyOf({ from, to, message });
    const known = choices.get(key);
    if (known) known.numbers = [...known.numbers, number];
    else {
      const blockedReason = locals[to]?.started
        ? 'An older message on this channel must arrive first.'
        : `${capitalize(names[to] as string)} has not started yet.`;
      add(key, to, {
        numbers: [number],
        from,
        ...nameMessage(message),
        thread: threads.get(number) as number,
        tells: blockedReason,
      });
    }
  }
  for (const move of possible) {
    const faces = 'faces' in move && move.faces ? move.faces : [];
    const tosses = faces.length > 0 ? ` · ${faces.join(' ')}` : '';
    const results = faces.length > 0 ? [`tosses ${faces.join(' ')}`] : [];
    switch (move.move) {
      case 'crash':
        crashes.set(move.node, move);
        break;
      case 'lose':
      case 'duplicate': {
        const message = choices.get(keyOf(move)) as Draft;
        message[move.move] ??= move;
        break;
      }
      case 'lie':
        add(`lie ${keyOf(move)}`, move.from, {
          to: move.to,
          ...nameMessage(move.message),
          move,
          tells: `${capitalize(names[move.from] as string)} sends ${describeMessage(move.message)} to ${names[move.to]}.`,
          // Whether it would have no effect if it were delivered now.
          idle:
            locals[move.to]?.started === true &&
            previewEvent(game, locals, move.to, { event: 'message', from: move.from, message: move.message })
              .idle,
        });
        break;
      case 'deliver': {
        const key = keyOf(move);
        const message = choices.get(key) as Draft;
        const { from, to, message: content } = move;
        const next = previewEvent(game, locals, to, { event: 'message', from, message: content });
        const { label, caption } = nameMessage(content);
        const delivery = { ...next, move, label: `${label}${tosses}`, caption: [...caption, ...results] };
        if (message.move === null) Object.assign(message, delivery);
        else {
          // Each further result of the receiver's tosses is a choice of its own.
          const ownKey = `${key}${tosses}`;
          add(ownKey, to, { ...message, ...delivery, key: ownKey, lose: null, duplicate: null });
        }
        break;
      }
      default: {
        const { node } = move;
        const event =
          move.move === 'timer' ? ({ event: 'timer', name: move.name } as const) : { event: move.move };
        const name = move.move === 'timer' ? move.name : move.move;
        add(`${move.move} ${node} ${name}${tosses}`, node, {
          label: `${name}${tosses}`,
          caption: [...(move.move === 'timer' ? captionTimer(game, name) : [name]), ...results],
          move,
          early: move.move === 'timer' && messages.some(({ to }) => to === node),
          ...previewEvent(game, locals, node, event),
        });
      }
    }
  }
  return { choices: [...choices.values()], crashes };
}

/** Formats a message's type and values, the round first: `Last 2, (1, north)`. */
function formatValues(message: Value): string {
  const { type, ...fields } = message as { readonly type: string; readonly [name: string]: Value };
  const values = listFieldsRoundFirst(fields).map(([, value]) => formatCompact(value));
  return `${type} ${values.join(', ')}`.trimEnd();
}

/** Returns a function that labels one of `messages`, in the shortest form that tells it from the others. */
function createLabeller(messages: readonly Value[]): (message: Value) => string {
  const toJson = (message: Value): string => canonicalJson(message, 'a message');
  const distinct = [...new Map(messages.map((message) => [toJson(message), message])).values()];
  const forms = [formatValues, describeMessage].map((format) => ({
    format,
    groups: groupBy(distinct, format),
  }));
  return (message) =>
    forms.find(({ format, groups }) => (groups.get(format(message))?.length ?? 0) <= 1)?.format(message) ??
    toJson(message);
}

const keyOf = ({ from, to, message }: Pick<RunMessage, 'from' | 'to' | 'message'>): string =>
  canonicalJson([from, to, message], 'a message');

/** Describes what a node would do on an event. */
function previewEvent(game: Game, locals: readonly Local[], node: number, event: NodeEvent) {
  const { system, shows } = game;
  const before = locals[node] as Local;
  const { calls, after, effects } = localStep(system, node, before, event);
  // Messages to the node itself are delivered within the step.
  const sent = calls.flatMap((call, sentBy) =>
    call.effects.flatMap((effect) =>
      effect.action === 'send' && effect.to !== node
        ? { to: effect.to, message: effect.message, sentBy }
        : [],
    ),
  );
  const messages = sent.map((one, i): RunMessage => {
    return { ...one, number: i + 1, from: node, sent: 0, lost: false, arrived: null, receivedBy: null };
  });
  const events = calls.map((call, i) => toRunEvent(call, i, 0, node, undefined));
  // Without `shows`, a preview shortens long states.
  const sentences = narrateGame(game, { events, messages }, shows !== null);
  return {
    tells: sentences.map(({ text }) => capitalize(text)).join(' '),
    idle: effects.length === 0 && deepEqual(after, before),
  };
}
