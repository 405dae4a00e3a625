/* Puts a game's messages, timers and states into the words that its board shows. The moves themselves never change. */
import type { Run, RunEvent } from '../engines/simulate/run.js';
import {
  describeMessage,
  describeNested,
  describeValue,
  listFields,
  listFieldsRoundFirst,
} from '../figures/narration/describe-value.js';
import { describeEvent, narrateRun, type Sentence } from '../figures/narration/narrate-run.js';
import type { Value } from '../model/values/value.js';
import type { Game, Wording } from './game.js';
import { isUnknown } from './record-handler-results.js';

const lookUp = (words: Wording['values'], key: string): string | undefined =>
  words && Object.hasOwn(words, key) ? words[key] : undefined;

const renameValue = ({ values }: Wording, value: Value): Value =>
  typeof value === 'object' ? value : (lookUp(values, String(value)) ?? value);

/** Applies `values` and `omits` to a message or a state. */
function reword(wording: Wording | undefined, value: Value): Value {
  if (wording === undefined || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => reword(wording, item));
  const kept = listFields(value).filter(([name]) => !wording.omits?.includes(name));
  return Object.fromEntries(
    kept.map(([name, inner]) => [
      name,
      reword(wording, name === 'value' ? renameValue(wording, inner) : inner),
    ]),
  );
}

/** Selects the parts of a state that `shows` names, skipping missing ones. A part of null is null. */
export function selectVisible({ shows, wording }: Game, state: Value): Value {
  if (state === null || isUnknown(state)) return state;
  const worded = reword(wording, state);
  if (shows === null) return worded;
  const parts = Object.entries(shows).map(([name, path]) => {
    const part = path
      .split('.')
      .reduce<unknown>((at, key) => (at === null ? null : (at as Record<string, unknown>)?.[key]), worded);
    return [name, part] as const;
  });
  return Object.fromEntries(parts.filter(([, part]) => part !== undefined)) as Value;
}

export const describeDecision = ({ wording = {} }: Game, decision: Value): string =>
  describeValue(renameValue(wording, decision));

/** Lists a message's type and then its fields, the round first: `['Begin', 'round 1', 'value tea']`. */
export function captionMessage({ wording }: Game, message: Value): string[] {
  const { type, ...fields } = reword(wording, message) as {
    readonly type: string;
    readonly [name: string]: Value;
  };
  const abridge = (name: string, value: Value): Value => {
    const gist = lookUp(wording?.gists, name);
    return (gist === undefined ? undefined : (value as Record<string, Value> | null)?.[gist]) ?? value;
  };
  return [
    type,
    ...listFieldsRoundFirst(fields).map(([name, value]) => `${name} ${describeNested(abridge(name, value))}`),
  ];
}

/** Names the expiry of a timer: `['stop waiting']`, or without a wording `['timeout', 'wait']`. */
export function captionTimer({ wording }: Game, name: string): string[] {
  const action = lookUp(wording?.timers, name);
  return action === undefined ? ['timeout', name] : [action];
}

/**
 * Describes a run of a game in sentences, one for each of its events. A challenge is told without its changes of state,
 * because the name of a field is no English word in "sets proposes to tea".
 *
 * @param isWhole whether long states are told in full
 */
export function narrateGame(game: Game, run: Pick<Run, 'events' | 'messages'>, isWhole: boolean): Sentence[] {
  const { names, wording = {}, isChallenge } = game;
  const findAction = (timer = ''): string | undefined => lookUp(wording.timers, timer);
  // A timer with a wording is told as something that the node does, so setting or cancelling it is no news.
  const listPlainTimers = (timers: readonly string[] = []): string[] =>
    timers.filter((one) => !findAction(one));
  const events = run.events.map(
    (event): RunEvent => ({
      ...event,
      setTimers: listPlainTimers(event.setTimers),
      cancelTimers: listPlainTimers(event.cancelTimers),
      ...(event.decided !== undefined && { decided: renameValue(wording, event.decided) }),
    }),
  );
  const describe = (message: Value): string => describeMessage(reword(game.wording, message));
  const selectTold = (state: Value): Value => (isChallenge ? null : selectVisible(game, state));
  const sentences = narrateRun(
    { events, messages: run.messages },
    names,
    describe,
    isWhole || isChallenge ? selectTold : undefined,
    (event) => {
      const action = event.kind === 'timer' && findAction(event.name);
      return action ? `chooses to ${action}` : describeEvent(event, names, describe);
    },
  );
  // A challenge's traitor has that word in its name.
  return isChallenge
    ? sentences.map((one) => ({ ...one, text: one.text.replace(', a traitor,', '') }))
    : sentences;
}
