import type { FuzzVerdict } from '../../engines/fuzz/fuzz.js';
import { attackRecords } from '../../engines/fuzz/timed/attack-record.js';
import { quoteProperty } from '../../engines/question/criterion.js';
import { NEVER_LEFT } from '../../engines/results/list-steps.js';
import type { Run } from '../../engines/results/run-record.js';
import type { Value } from '../../model/values/value.js';
import { groupBy, listNodes } from '../../util/algorithms/collections.js';
import { capitalize } from '../core/format-text.js';
import { tellSilence } from './attack/explain-lies.js';
import { findStandIn } from './attack/loyal-stand-in.js';
import { listScenes, listSteps, type TimedAttack } from './attack/scenes.js';
import { tellLockstep } from './attack/tell-lockstep.js';
import { SceneTeller } from './attack/tell-scene.js';
import { Wording } from './attack/wording.js';
import { getMessageType } from './message-labels.js';
import { formatRound } from './round-states.js';
import { findRoundAt, findRounds, formatTimes, nameRound, type Round, readRoundNames } from './rounds.js';
import { tellSurvivors } from './tell-survivors.js';

/** What the lines under a heading begin with. */
export const STORY_INDENT = '  ';

/** A line of the story, and the move after which it belongs. */
interface Line {
  readonly at: number;
  readonly text: string;
}

/**
 * Tells the witness of a timed search in order of time. The first line names the traitors and the inputs, and the last the
 * outcome. The lines between them are indented, under a heading for each round if there are several.
 */
export function tellAttack(verdict: FuzzVerdict, names?: readonly string[]): string[] {
  const run = verdict.run as Run;
  const { times = [] } = verdict;
  const attack = { run, times, gst: verdict.gst ?? Infinity, steps: listSteps(run), rounds: findRounds(run) };
  const words = new Wording(run, times, names);
  const record = attackRecords.get(run.events);
  const roundNames = readRoundNames(run);
  const rounds = record?.isLockstep
    ? tellLockstep(run, record.crashes ?? [], words).flatMap((lines, i) => [
        `${capitalize(formatRound(i + 1, roundNames))}:`,
        ...lines.map((line) => STORY_INDENT + line),
      ])
    : tellRounds(attack, words, roundNames);
  return [tellCast(verdict, words), ...rounds, tellEnding(verdict, words)].filter(Boolean);
}

/** Returns the first and the last line of the story, for a place with little room. */
export function summariseAttack(verdict: FuzzVerdict): string[] {
  const run = verdict.run as Run;
  const words = new Wording(run, []);
  return [tellCast(verdict, words), tellEnding(verdict, words)].filter(Boolean);
}

const joinSentences = (sentences: readonly string[]): string => sentences.map(capitalize).join(' ');

function tellCast({ run, inputs = [], withoutTraitors }: FuzzVerdict, words: Wording): string {
  const { byzantine, messages } = run as Run;
  const withInput = [...inputs.keys()].filter((node) => inputs[node] !== null && !byzantine.includes(node));
  const silent = byzantine.filter((node) => !messages.some(({ from }) => from === node));
  const sentences = [
    withoutTraitors ? ['no traitor is needed'] : [],
    words.clauses(byzantine, (_, isPlural) => (isPlural ? 'are traitors' : 'is a traitor')),
    words.clauses(
      withInput,
      (node, isPlural) => `${isPlural ? 'have' : 'has'} the input ${words.value(inputs[node] as Value)}`,
    ),
    words.clauses(silent, (_, isPlural) => `${isPlural ? 'stay' : 'stays'} silent`),
  ];
  return joinSentences(sentences.flatMap((clauses) => (clauses.length > 0 ? `${clauses.join('; ')}.` : [])));
}

function tellRounds(attack: TimedAttack, words: Wording, roundNames: readonly string[]): string[] {
  const { run, rounds, steps } = attack;
  const standIns = new Map(run.byzantine.map((node) => [node, findStandIn(run, node, words.signatures)]));
  const teller = new SceneTeller(attack, words, standIns);
  const faults = tellNetwork(attack, teller);
  const stepsByRound = groupBy(steps, ({ at }) => findRoundAt(rounds, at));
  const faultsByRound = groupBy(faults, ({ at }) => findRoundAt(rounds, at));

  const tellRound = (round: Round): string[] => {
    const own = faultsByRound.get(round) ?? [];
    const scenes = listScenes(
      attack,
      stepsByRound.get(round) ?? [],
      own.map(({ at }) => at),
    );
    const lines = [
      ...scenes.map((scene) => ({ at: scene.steps[0]?.at ?? 0, text: joinSentences(teller.tell(scene)) })),
      ...own,
      ...tellSilence(standIns, round, attack, words),
    ];
    return lines
      .sort((a, b) => a.at - b.at)
      .flatMap(({ text }) => (text === '' ? [] : STORY_INDENT + capitalize(text)));
  };
  if (rounds.length === 1) return tellRound(rounds[0] as Round);

  /** Whether only timers fire in a round, and nothing that they send ever reaches a loyal node. */
  const isIdle = (round: Round | undefined): boolean =>
    round !== undefined &&
    round !== rounds.at(-1) &&
    !faultsByRound.has(round) &&
    (stepsByRound.get(round) ?? []).every(
      ({ node, cause, events, sent }) =>
        (cause.kind === 'timer' || (run.byzantine.includes(node) && cause.kind === 'message')) &&
        events.every(({ decided }) => decided === undefined) &&
        sent.every(({ arrived }) => arrived === null),
    );
  return rounds.flatMap((round, i) => {
    const since = `from ${words.time(round.from)} ms`;
    const isQuiet = i > 0 && isIdle(round);
    const name = roundNames.length > 0 ? formatRound(round.number, roundNames) : nameRound(round);
    if (!isQuiet) return [`${capitalize(name)}, ${since}:`, ...tellRound(round)];
    if (i > 1 && isIdle(rounds[i - 1])) return [];
    const last = rounds[rounds.findIndex((later, j) => j > i && !isIdle(later)) - 1] as Round;
    const span = last === round ? name : `${round.noun}s ${round.number} to ${last.number}`;
    return [
      `${capitalize(span)}, ${since}:`,
      `${STORY_INDENT}Timers fire, but no message reaches a loyal node from another node.`,
    ];
  });
}

/** Tells the losses, the duplications and the healing. */
function tellNetwork({ run, times, gst }: TimedAttack, teller: SceneTeller): Line[] {
  const faults = run.messages.flatMap((message) => {
    const { to, lostAt, duplicatedAt, arrived, receivedBy } = message;
    // What a node misses matters only if it comes back.
    const isMissed =
      arrived !== null &&
      receivedBy === null &&
      run.events.some(({ node, time }) => node === to && time > arrived);
    return [
      ...(duplicatedAt === undefined ? [] : [{ at: duplicatedAt, fate: 'is duplicated', message }]),
      ...(lostAt === undefined
        ? []
        : [{ at: lostAt, fate: message.unsent ? NEVER_LEFT : 'is lost', message }]),
      ...(isMissed ? [{ at: arrived, fate: 'finds its receiver down', message }] : []),
    ];
  });
  const groups = groupBy(
    faults,
    ({ at, fate, message }) => `${times[at]} ${fate} ${message.from} ${getMessageType(message.message)}`,
  );
  const lines = [...groups.values()].map((all) => {
    const { at, fate, message } = all[0] as (typeof faults)[number];
    const routes = teller.describeRoutes(all.map((one) => one.message));
    return { at, text: `${teller.formatWhen(at)}the ${getMessageType(message.message)} ${routes} ${fate}.` };
  });
  const healed = gst > 0 ? times.findIndex((time) => time >= gst) : -1;
  if (healed < 0) return lines;
  const text = `at ${formatTimes([gst])[0]} ms, the network heals. From now on, every loyal message arrives in time.`;
  return [...lines, { at: healed - 0.5, text }];
}

function tellEnding({ name, kind, cycle, run, cause }: FuzzVerdict, words: Wording): string {
  const { nodes } = (run as Run).end;
  const clauses = words.clauses(listNodes(nodes.length), (node, isPlural) => {
    const { byzantine, crashed, decisions = [] } = nodes[node] ?? {};
    if (byzantine) return '';
    if (decisions.length > 0)
      return `${isPlural ? 'decide' : 'decides'} ${decisions.map((one) => words.value(one)).join(' and then ')}`;
    return kind === 'eventually' && !crashed ? `${isPlural ? 'have' : 'has'} not decided` : '';
  });
  const ending = cycle === 0 ? 'nothing more happens' : 'the run goes on like this beyond the bound';
  return joinSentences([
    ...(clauses.length > 0 ? [`${clauses.join('; ')}.`] : []),
    kind === 'eventually'
      ? `${ending}, which violates ${quoteProperty(name)}.`
      : `this ${kind === 'always' ? 'violates' : 'satisfies'} '${name}'.`,
    ...tellSurvivors([name], nodes),
    ...(cause === undefined ? [] : [cause]),
  ]);
}
