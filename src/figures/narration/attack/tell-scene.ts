/*
 * Puts one scene of an attack into sentences. A *scene* is a group of steps that are told together: the copies of a lie, the loyal
 * messages of one type, or one timer at several nodes. The sentences say what happens to the nodes, how they react, and which of their
 * messages the network holds back.
 */
import type { RunEvent, RunMessage } from '../../../engines/results/run-record.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { formatQuantity } from '../../core/format-text.js';
import { isSignerField } from '../certificates.js';
import {
  type Difference,
  describeNested,
  diffStates,
  listFields,
  ROUND_FIELDS,
  readField,
} from '../describe-value.js';
import { getMessageType } from '../message-labels.js';
import { findRoundAt, nameRound } from '../rounds.js';
import { compareWithLoyal, examineSignatures } from './explain-lies.js';
import type { StandIn } from './loyal-stand-in.js';
import { isAction, isIgnored, missesTimeout, type Scene, type Step, type TimedAttack } from './scenes.js';
import { formatPath, joinPhrases, type Wording } from './wording.js';

/** Of a change of state, only the field is named if its value has more characters than this, or if there are more than `MAX_CHANGES`. */
const MAX_VALUE_LENGTH = 64;
const MAX_CHANGES = 3;
const MAX_BASIS_LENGTH = 120;
/** If a node sends or receives more distinct messages than this, they are counted instead of quoted. */
const MAX_MESSAGES = 4;

/** Whether a value of a state is a message, or a list with one. Such a value is not told, because the message's arrival was. */
const holdsMessage = (value: Value): boolean =>
  [value].flat().some((item) => listFields(item).some(([name]) => name === 'type'));

const isEmpty = (value: Value): boolean =>
  value === null || (typeof value === 'object' && Object.keys(value).length === 0);

/** A change of state in words, as in "set" and "lock to none". */
interface Change {
  readonly verb: 'set' | 'add' | 'delete';
  readonly object: string;
}

/**
 * Returns null if the new value is too long, or the story tells it in another way.
 *
 * @param acts whether the node sends or decides, so that the story lists the messages that it has collected
 */
function describeChange({ path, before, after, removed }: Difference, acts: boolean): Change | null {
  const name = formatPath(path) || 'the state';
  if (removed) return { verb: 'delete', object: name };
  const text = describeNested(after);
  const isTally = text.startsWith('signed by') || (Array.isArray(after) && after.length > 0);
  if (holdsMessage(after) || (isTally && acts)) return null;
  const isLonger =
    Array.isArray(before) && Array.isArray(after) && deepEqual(before, after.slice(0, before.length));
  const value = isLonger
    ? formatList(after.slice(before.length).map(describeNested))
    : text.replace(/^signed by/, 'the signatures of');
  if (value.length > MAX_VALUE_LENGTH) return null;
  return isLonger
    ? { verb: 'add', object: `${value} to ${name}` }
    : { verb: 'set', object: `${name} to ${value}` };
}

/** Like `diffStates`, but a short record, such as a vote, changes as a whole. So does one that is emptied, or gets another signer. */
function listDifferences(before: Value, after: Value): Difference[] {
  const byField = groupBy(diffStates(before, after), ({ path }) => path.split('.')[0] as string);
  return [...byField].flatMap(([path, parts]) => {
    const whole = readField(after, path) ?? null;
    const isRecord = parts.every((part) => part.path !== path && !part.path.includes('['));
    const isShort = describeNested(whole).length <= MAX_VALUE_LENGTH;
    const isResigned = parts.some((part) => isSignerField(part.path, part.after));
    const isCleared = whole !== null && isEmpty(whole);
    return (isRecord && isShort) || isResigned || isCleared
      ? { path, before: null, after: whole, removed: false }
      : parts;
  });
}

/** Tells the scenes of one attack. They must be told in order, because a long message that has been quoted is later only referred to. */
export class SceneTeller {
  private readonly attack: TimedAttack;
  private readonly words: Wording;
  /** By traitor, what a loyal node would have sent in its place. Null if that is not certain. */
  private readonly standIns: ReadonlyMap<number, StandIn | null>;
  /** Without timeouts, only the order of events matters. */
  private readonly hasClock: boolean;
  /** The messages whose content has been told, with their senders. */
  private readonly shown = new Set<string>();

  constructor(attack: TimedAttack, words: Wording, standIns: ReadonlyMap<number, StandIn | null>) {
    this.attack = attack;
    this.words = words;
    this.standIns = standIns;
    this.hasClock = attack.run.events.some(({ kind }) => kind === 'timer');
  }

  /** Returns the sentences of a scene, not yet capitalized. */
  tell(scene: Scene): string[] {
    const { steps } = scene;
    const [first, ...rest] = [...this.tellEvents(scene), ...this.tellHeldBack(steps)];
    if (first === undefined) return [];
    return [`${this.formatWhen(steps[0]?.at ?? 0, steps.at(-1)?.at ?? 0)}${first}`, ...rest];
  }

  formatWhen(first: number, last = first): string {
    if (!this.hasClock) return '';
    const [from, to] = [this.words.time(first), this.words.time(last)];
    return from === to ? `at ${from} ms, ` : `from ${from} to ${to} ms, `;
  }

  private tellEvents({ kind, steps }: Scene): string[] {
    const { words, attack } = this;
    const byNode = groupBy(steps, ({ node }) => node);
    const nodes = [...byNode.keys()];
    const tellEach = (listOpening: (own: Step[], isPlural: boolean) => string[] = () => []): string[] =>
      words
        .clauses(nodes, (node, isPlural) => {
          const own = byNode.get(node) as Step[];
          return joinPhrases([...listOpening(own, isPlural), ...this.listReactions(own, isPlural)]);
        })
        .map((clause) => `${clause}.`);
    if (kind === 'timer') {
      const heading = `the timer '${steps[0]?.cause.name}' fires at ${words.nodes(nodes)}.`;
      return [heading, ...this.tellMissing(steps), ...tellEach()];
    }
    if (kind === 'crash') return tellEach((_, isPlural) => [isPlural ? 'crash' : 'crashes']);
    if (kind === 'recover') return tellEach((_, isPlural) => [isPlural ? 'recover' : 'recovers']);
    if (kind === 'message') return tellEach((own, isPlural) => [this.describeReceipt(own, isPlural)]);
    if (kind !== 'lie') return tellEach();

    const copies = steps.map(({ received }) => received as RunMessage);
    const { from, message } = copies[0] as RunMessage;
    const receivers = [...groupBy(nodes, (node) => byNode.get(node)?.length)].map(
      ([count, some]) =>
        `${count === 1 ? '' : count === 2 ? 'twice ' : `${count} times `}to ${words.nodes(some)}`,
    );
    const standIn = this.standIns.get(from);
    this.shown.add(JSON.stringify([from, message]));
    return [
      `${words.nodes([from])} (traitor) sends ${words.message(message)} ${joinPhrases(receivers)}.`,
      ...(standIn ? compareWithLoyal(copies, standIn, attack, words) : []),
      ...examineSignatures(steps, attack, words),
      ...tellEach((own, isPlural) => {
        const tally = this.isDecisive(own) ? this.listTally(own) : [];
        return tally.length > own.length
          ? [`now ${isPlural ? 'have' : 'has'} ${this.describeTally(tally, message)}`]
          : [];
      }),
    ];
  }

  /** Whether one of these steps of a node sends, decides, has further events or sets a timer, or is the last of the attack. */
  private isDecisive(own: readonly Step[]): boolean {
    return own.some((step) => isAction(step) || step.cause.setTimers || step === this.attack.steps.at(-1));
  }

  private describeReceipt(own: readonly Step[], isPlural: boolean): string {
    const { words, attack } = this;
    const tally = own.every(isIgnored) ? own.map(({ cause }) => cause) : this.listTally(own);
    const verb =
      tally.length > own.length ? `${isPlural ? 'have' : 'has'} received` : isPlural ? 'receive' : 'receives';
    const late = own.flatMap(({ received }) =>
      received && missesTimeout(attack.run, attack.times, received) ? [received] : [],
    );
    const delays = [...groupBy(late, ({ sent }) => words.time(sent))].map(([time, some]) => {
      const [then, now] = [some[0]?.sent, own[0]?.at].map((at) => findRoundAt(attack.rounds, at ?? 0));
      const sender =
        some.length === tally.length ? 'sent' : `${words.nodes(some.map(({ from }) => from))} sent it`;
      return `${sender} at ${time} ms${then && then !== now ? `, in ${nameRound(then)}` : ''}`;
    });
    return `${verb} ${this.describeTally(tally)}${late.length > 0 ? ` (late: ${delays.join('; ')})` : ''}`;
  }

  /**
   * Lists a node's *tally*: the messages of these steps, and the earlier ones of the same type and round that changed its state. If
   * they have more than `MAX_MESSAGES` distinct contents, it lists only those of these steps.
   */
  private listTally(own: readonly Step[]): RunEvent[] {
    const { run, rounds } = this.attack;
    const { node, at, cause } = own.at(-1) as Step;
    const message = cause.message as Value;
    const field = [...ROUND_FIELDS, 'phase'].find((name) => readField(message, name) !== undefined);
    const isSameRound = (event: RunEvent): boolean =>
      field === undefined
        ? event.time >= findRoundAt(rounds, at).from
        : deepEqual(readField(event.message, field) ?? null, readField(message, field) ?? null);
    const causes = own.map((step) => step.cause);
    const isCounted = (event: RunEvent): boolean =>
      event.node === node &&
      event.time <= at &&
      event.message !== undefined &&
      getMessageType(event.message) === getMessageType(message) &&
      isSameRound(event) &&
      !deepEqual(event.before, event.after);
    const tally = run.events.filter((event) => causes.includes(event) || isCounted(event));
    const contents = new Set(tally.map((event) => this.words.message(event.message as Value, event.from)));
    return contents.size > MAX_MESSAGES ? causes : tally;
  }

  /** @param known a message that the scene has already shown */
  private describeTally(tally: readonly RunEvent[], known?: Value): string {
    const { words } = this;
    const format = ({ message = null, from }: RunEvent): string => words.message(message, from);
    const type = getMessageType(tally[0]?.message as Value);
    const isLong = tally.some((event) => format(event).length > MAX_VALUE_LENGTH);
    if (isLong && tally.every((event) => this.isIdentified(event))) {
      const senders = tally.map(({ from }) => from as number).sort((a, b) => a - b);
      return `the ${type}${tally.length > 1 ? ' messages' : ''} from ${words.sequence(senders)}`;
    }
    const groups = groupBy(tally, format);
    if (groups.size > MAX_MESSAGES) {
      return `${formatQuantity(tally.length, `${type} message`)} from ${words.nodes(tally.map(({ from }) => from as number))}`;
    }
    return joinPhrases(
      [...groups].map(([text, events]) => {
        const isKnown = events.some(({ message }) => deepEqual(message as Value, known ?? null));
        const senders = events.map(({ from }) => from as number).sort((a, b) => a - b);
        return `${isKnown ? 'this message' : text} from ${words.sequence(senders)}`;
      }),
    );
  }

  /** Whether a received message has been told, and its type and sender identify it within the round. */
  private isIdentified({ message = null, from, node, time }: RunEvent): boolean {
    const { run, rounds } = this.attack;
    if (!this.shown.has(JSON.stringify([from, message]))) return false;
    const type = getMessageType(message);
    const since = findRoundAt(rounds, time).from;
    const candidates = run.messages.filter(
      (one) =>
        one.from === from && one.sent >= since && one.sent <= time && getMessageType(one.message) === type,
    );
    return (
      (candidates.length > 0 || from === node) && candidates.every((one) => deepEqual(one.message, message))
    );
  }

  private listReactions(own: readonly Step[], isPlural: boolean): string[] {
    const conjugate = (verb: string): string =>
      isPlural ? verb : `${verb}${verb.endsWith('s') ? 'es' : 's'}`;
    const events = own.flatMap((step) => step.events);
    const { cause } = own[0] as Step;
    const reactions = [
      ...events.flatMap(({ kind, name, face }) =>
        kind === 'toss' ? `${conjugate('toss')} ${name} (result ${face})` : [],
      ),
      ...this.listChanges(own).map(([verb, rest]) => `${conjugate(verb)} ${rest}`),
      ...(cause.kind === 'message'
        ? [...new Set(events.flatMap(({ setTimers = [] }) => setTimers))]
        : []
      ).map((name) => `${conjugate('start')} the timer '${name}'`),
      ...this.listSends(own, isPlural).map((phrase) => `${conjugate('send')} ${phrase}`),
      ...events.flatMap((event) =>
        event.decided === undefined
          ? []
          : `${conjugate('decide')} ${this.words.value(event.decided)}${this.describeBasis(event)}`,
      ),
    ];
    if (reactions.length > 0 || cause.kind !== 'message') return reactions;
    if (own.every(isIgnored)) return [`${conjugate('ignore')} ${own.length === 1 ? 'it' : 'them'}`];
    const fields = diffStates(cause.before, events.at(-1)?.after).map(
      ({ path }) => path.split('.')[0] || 'the state',
    );
    const timers = events.flatMap(({ cancelTimers = [] }) => cancelTimers);
    const changed = new Set([...fields, ...timers.map((name) => `the timer '${name}'`)]);
    return [`${conjugate('update')} ${formatList([...changed]) || 'the state'}`];
  }

  /**
   * Lists the changes of state, as a verb and the rest. A reset is always told, because forgetting is a common bug. Of a change that is
   * not told, the field is named.
   */
  private listChanges(own: readonly Step[]): [string, string][] {
    const { words, attack } = this;
    const { cause, at } = own[0] as Step;
    if (!['message', 'timer', 'recover'].includes(cause.kind)) return [];
    const round = findRoundAt(attack.rounds, at);
    const last = own.at(-1)?.events.at(-1) as RunEvent;
    // The heading of the round says this already.
    const isRoundCounter = ({ path, after }: Difference): boolean =>
      cause.kind === 'timer' && path.split('.').at(-1) === round.noun && after === round.number;
    const all = listDifferences(words.simplifyState(cause.before), words.simplifyState(last.after))
      .filter((difference) => !isRoundCounter(difference))
      .map((difference) => ({ ...difference, change: describeChange(difference, own.some(isAction)) }));
    const short = all.filter(({ change }) => change !== null);
    const told = short.length > MAX_CHANGES ? short.filter(({ after }) => isEmpty(after)) : short;
    const untold = distinct(
      all
        .filter((one) => !told.includes(one))
        .map(({ path }) => formatPath(path).split('[')[0] || 'the state'),
    );
    const byVerb = groupBy(
      told.flatMap(({ change }) => change ?? []),
      ({ verb }) => verb,
    );
    const phrases = [...byVerb].map(([verb, changes]): [string, string] => [
      verb,
      formatList(changes.map(({ object }) => object)),
    ]);
    return untold.length > 0 ? [...phrases, ['update', formatList(untold)]] : phrases;
  }

  private listSends(own: readonly Step[], isPlural: boolean): string[] {
    const { words, attack } = this;
    const { node } = own[0] as Step;
    const toItself = own.flatMap(({ events }) =>
      events.slice(1).flatMap(({ message }) => (message === undefined ? [] : [{ to: node, message }])),
    );
    const copies = [...own.flatMap(({ sent }) => sent), ...toItself];
    const groups = groupBy(copies, ({ message }) => words.message(message, node));
    if (groups.size > MAX_MESSAGES) {
      const byType = groupBy(copies, ({ message }) => getMessageType(message));
      const counts = [...byType].map(([type, all]) => formatQuantity(all.length, `${type} message`));
      return [`${formatList(counts)}${isPlural ? ' each' : ''}`];
    }
    for (const { message } of copies) this.shown.add(JSON.stringify([node, message]));
    const phrases = [...groups].map(([text, all]) => {
      const receivers = [...new Set(all.map(({ to }) => to))];
      const others = receivers.filter((to) => to !== node).length;
      if (others === 0) return `${text} to ${isPlural ? 'themselves' : 'itself'}`;
      if (others < 2 || others < attack.run.nodes - 1) return `${text} to ${words.nodes(receivers)}`;
      return `${text} to all${others === receivers.length ? ' others' : ''}`;
    });
    return phrases.length === 0 ? [] : [joinPhrases(phrases)];
  }

  /** A decision at a timeout has no message to explain it, so it gets the fields in which the deciding nodes differ. */
  private describeBasis(decision: RunEvent): string {
    const { words, attack } = this;
    if (decision.kind !== 'timer') return '';
    const { events, byzantine } = attack.run;
    const rivals = events.filter(
      ({ kind, node, decided }) =>
        kind === 'timer' &&
        decided !== undefined &&
        !byzantine.includes(node) &&
        !deepEqual(decided, decision.decided as Value),
    );
    const initial = events.find(({ node }) => node === decision.node)?.after ?? null;
    const others = rivals.length > 0 ? rivals.map(({ before }) => before) : [initial];
    const { noun } = findRoundAt(attack.rounds, decision.time);
    const fields = listFields(decision.before)
      .filter(
        ([name, value]) =>
          name !== noun &&
          ![value, ...others.map((other) => readField(other, name) ?? null)].some(holdsMessage) &&
          others.some((other) => !deepEqual(readField(other, name) ?? null, value)),
      )
      .map(([name, value]) => `${name} is ${words.value(value)}`)
      .filter((text) => text.length <= MAX_BASIS_LENGTH);
    return fields.length === 0 || fields.length > MAX_CHANGES ? '' : ` while ${formatList(fields)}`;
  }

  /** Whether the network uses its freedom before the healing to keep a message from a loyal node. */
  private isHeldBack(message: RunMessage): boolean {
    const { run, times, gst } = this.attack;
    const sent = times[message.sent] as number;
    if (message.lost || sent >= gst || run.byzantine.includes(message.to)) return false;
    return message.arrived === null ? sent < (times.at(-1) as number) : missesTimeout(run, times, message);
  }

  private tellHeldBack(steps: readonly Step[]): string[] {
    const { byzantine } = this.attack.run;
    const sent = steps
      .flatMap((step) => step.sent)
      .filter(({ to, lost }) => !lost && !byzantine.includes(to));
    const byType = groupBy(sent, ({ message }) => getMessageType(message));
    const phrases = [...byType].flatMap(([type, all]) => {
      const held = all.filter((one) => this.isHeldBack(one));
      const passed = all.filter((one) => !held.includes(one));
      if (held.length === 0) return [];
      if (passed.length === 0)
        return `${all.length === 1 ? 'the' : 'every'} ${type} for ${this.words.nodes(all.map(({ to }) => to))}`;
      return `the ${type} ${this.describeRoutes(held)}`;
    });
    return phrases.length === 0 ? [] : [`the network holds back ${joinPhrases(phrases)}.`];
  }

  /** Tells which messages miss a timeout, although nothing holds them back. */
  private tellMissing(timeouts: readonly Step[]): string[] {
    const { run, times } = this.attack;
    const missing = run.messages.filter(
      (one) =>
        !one.lost &&
        !this.isHeldBack(one) &&
        timeouts.some(
          ({ node, at }) =>
            node === one.to &&
            (times[one.sent] as number) < (times[at] as number) &&
            (one.arrived ?? Infinity) > at,
        ),
    );
    const groups = groupBy(
      missing,
      ({ message, sent }) => `${getMessageType(message)} ${this.words.time(sent)}`,
    );
    return [...groups.values()].map((all) => {
      const { message, sent } = all[0] as RunMessage;
      return `the ${getMessageType(message)} ${this.describeRoutes(all)}, sent at ${this.words.time(sent)} ms, has not arrived yet.`;
    });
  }

  describeRoutes(messages: readonly RunMessage[]): string {
    const { words } = this;
    const bySender = groupBy(messages, ({ from }) => from);
    const byReceivers = groupBy(bySender, ([, own]) => words.nodes(own.map(({ to }) => to)));
    return joinPhrases(
      [...byReceivers].map(
        ([receivers, senders]) => `from ${words.nodes(senders.map(([from]) => from))} to ${receivers}`,
      ),
    );
  }
}
