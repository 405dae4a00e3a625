/* Says what is wrong with a traitor's messages, and which ones it withholds. */
import { attackRecords } from '../../../engines/fuzz/timed/attack-record.js';
import { findStrings, isLeaf } from '../../../engines/fuzz/timed/message-parts.js';
import type { RunMessage } from '../../../engines/results/run-record.js';
import { isSignature } from '../../../model/signature-formats.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { formatQuantity } from '../../core/format-text.js';
import { isSignerField } from '../certificates.js';
import { describeNested, diffStates } from '../describe-value.js';
import { getMessageType } from '../message-labels.js';
import { findRoundAt, formatTimes, nameRound, type Round } from '../rounds.js';
import type { LoyalSend, StandIn } from './loyal-stand-in.js';
import { isIgnored, type Step, type TimedAttack } from './scenes.js';
import { formatPath, joinPhrases, type Wording } from './wording.js';

/** If a lie differs from the loyal message in more fields than this, that message is shown whole. */
const MAX_DIFFERENCES = 3;
const MAX_VALUE_LENGTH = 100;

/** Names the input of a stand-in, unless the claim about it holds for every input. */
function nameStandIn(
  { input, alternatives }: StandIn,
  holds: (sends: readonly LoyalSend[]) => boolean,
  words: Wording,
): string {
  const isGeneral = alternatives.every((sends) => sends !== null && holds(sends));
  return isGeneral ? 'a loyal node' : `a loyal node with the input ${words.value(input)}`;
}

/** How a loyal node differs from a lie: it would have sent `what` to the receiver, followed by `how`. */
type Contrast = readonly [what: string, how: string];

/** Says how the copies of a lie differ from what a loyal node sends to their receivers, if they do. */
export function compareWithLoyal(
  copies: readonly RunMessage[],
  standIn: StandIn,
  attack: TimedAttack,
  words: Wording,
): string[] {
  const lastCopies = new Map(copies.map((copy) => [copy.to, copy]));
  const remarks = [...lastCopies].flatMap(([to, copy]) => {
    const compare = (sends: readonly LoyalSend[]) => compareCopy(copy, sends, attack, words);
    const contrast = compare(standIn.sends);
    if (contrast === null) return [];
    const subject = nameStandIn(standIn, (sends) => deepEqual(compare(sends), contrast), words);
    const [what, how] = contrast;
    return [
      { to, format: (receivers: string) => `${subject} would have sent ${what} to ${receivers}${how}.` },
    ];
  });
  return [...groupBy(remarks, ({ format }) => format('')).values()].flatMap(
    (alike) => alike[0]?.format(words.nodes(alike.map(({ to }) => to))) ?? [],
  );
}

/** Returns null if a loyal node would have sent the same at about the same time. */
function compareCopy(
  lie: RunMessage,
  sends: readonly LoyalSend[],
  { run, rounds, times }: TimedAttack,
  words: Wording,
): Contrast | null {
  const round = findRoundAt(rounds, lie.arrived ?? lie.sent);
  const type = getMessageType(lie.message);
  const all = sends.filter(({ to, message }) => to === lie.to && getMessageType(message) === type);
  // An answer to a later message may be a consequence of the lie itself.
  const ofType = all.filter(({ answers }) => answers < lie.sent);
  const inRound = ofType.filter(({ step }) => findRoundAt(rounds, step) === round);
  const isSame = ({ message }: { readonly message: Value }): boolean => deepEqual(message, lie.message);
  const same = inRound.find(isSame) ?? ofType.findLast((one) => isSame(one) && one.step < lie.sent);
  if (same !== undefined) {
    const copies = run.messages.filter(
      (one) => one.from === lie.from && one.to === lie.to && one.sent <= lie.sent && isSame(one),
    );
    const count = ofType.filter(isSame).length;
    if (copies.length > count) return ['this', ` only ${count === 1 ? 'once' : `${count} times`}`];
    const then = findRoundAt(rounds, same.step);
    if (then !== round) return ['this', ` in ${nameRound(then)}`];

    const now = times[lie.sent] as number;
    const delayBound = attackRecords.get(run.events)?.delayBound ?? 0;
    const isTimely = inRound.some((one) => isSame(one) && one.time <= now && now - one.time <= delayBound);
    const hasTimers = run.events.some(({ kind }) => kind === 'timer');
    return isTimely || !hasTimers ? null : ['this', ` at ${formatTimes([same.time])[0]} ms`];
  }
  if (inRound.length > 0) return compareContents(lie.message, inRound, words);
  if (rounds.length === 1) return [`no ${type}`, ' by then'];
  const isFinal = round !== rounds.at(-1) && all.length === ofType.length;
  return [`no ${type}`, ` ${isFinal ? '' : 'so far '}in this ${round.noun}`];
}

/** Compares a lie with the most similar of some loyal messages, of which there is at least one. */
function compareContents(lie: Value, sends: readonly LoyalSend[], words: Wording): Contrast {
  const told = words.simplifyMessage(lie);
  const rivals = sends.map(({ message }) => ({
    message,
    differences: diffStates(told, words.simplifyMessage(message)),
  }));
  const { message, differences } = rivals.reduce((a, b) =>
    b.differences.length < a.differences.length ? b : a,
  );
  if (differences.length === 0) {
    // The story does not show the text of a signature, or a field that only repeats the signer.
    const paths = diffStates(lie, message).map(({ path }) => path);
    return ['it', ` with other contents in ${formatList(paths)}`];
  }
  if (differences.length > MAX_DIFFERENCES || differences.some(({ removed }) => removed))
    return [words.message(message), ''];
  const fields = differences.map(({ path, after }) => {
    const [name, value] = [formatPath(path), describeNested(after)];
    if (value.length > MAX_VALUE_LENGTH) return `other contents in ${name}`;
    if (!isSignerField(path, after)) return `${name} ${value}`;
    return name === 'signed' ? `a signature ${value}` : `${name.replace(/\.signed$/, ' signed')} ${value}`;
  });
  return ['it', ` with ${formatList(fields)}`];
}

/** Tells which types of message the traitors withhold in a round. `at` is the move after which to say so. */
export function tellSilence(
  standIns: ReadonlyMap<number, StandIn | null>,
  round: Round,
  attack: TimedAttack,
  words: Wording,
): { readonly at: number; readonly text: string }[] {
  const silences = [...standIns].flatMap(([traitor, standIn]) => {
    const find = (sends: readonly LoyalSend[]) => findSilence(traitor, sends, round, attack, words);
    const silence = standIn && find(standIn.sends);
    if (!silence) return [];
    const subject = nameStandIn(standIn, (sends) => find(sends)?.what === silence.what, words);
    return [{ traitor, at: silence.at, rest: `${silence.what}, although ${subject} would.` }];
  });
  const when = attack.rounds.length > 1 ? `in this ${round.noun}, ` : '';
  return [...groupBy(silences, ({ rest }) => rest)].map(([rest, all]) => ({
    at: Math.max(...all.map(({ at }) => at)),
    text: `${when}${words.nodes(all.map(({ traitor }) => traitor))} ${all.length > 1 ? 'send' : 'sends'} ${rest}`,
  }));
}

/** Silence counts only towards nodes that still take a step, or in a run that comes to rest. */
function findSilence(
  traitor: number,
  sends: readonly LoyalSend[],
  round: Round,
  { run, rounds, steps }: TimedAttack,
  words: Wording,
): { readonly at: number; readonly what: string } | null {
  const lies = run.messages.filter(
    ({ from, sent, arrived }) => from === traitor && findRoundAt(rounds, arrived ?? sent) === round,
  );
  const withheld = sends.filter(
    ({ to, message, step }) =>
      findRoundAt(rounds, step) === round &&
      !run.byzantine.includes(to) &&
      (run.finished || steps.some(({ node, at }) => node === to && at > step)) &&
      !lies.some((lie) => lie.to === to && getMessageType(lie.message) === getMessageType(message)),
  );
  const [first] = withheld;
  if (first === undefined) return null;
  const byReceivers = groupBy(
    groupBy(withheld, ({ message }) => getMessageType(message)),
    ([, ofType]) => {
      const receivers = new Set(ofType.map(({ to }) => to));
      const isAll = receivers.size > 2 && receivers.size === run.nodes - run.byzantine.length;
      return isAll ? 'any loyal node' : words.nodes([...receivers]);
    },
  );
  const phrases = [...byReceivers].map(
    ([receivers, types]) => `${formatList(types.map(([type]) => `no ${type}`))} to ${receivers}`,
  );
  return { at: Math.max(first.step, lies.at(-1)?.arrived ?? 0), what: joinPhrases(phrases) };
}

/** Points out signatures that were made for another content, and those that a receiver accepts without a successful check. */
export function examineSignatures(steps: readonly Step[], { run }: TimedAttack, words: Wording): string[] {
  const lie = steps[0]?.received as RunMessage;
  const contexts = mapContexts(lie.message);
  const reused = [...contexts].flatMap(([signature, context]) => {
    const origin = run.messages.find(({ message }) => carries(message, signature)) as RunMessage;
    const cause = origin.sentBy === null ? undefined : run.events[origin.sentBy]?.message;
    const meant: Context = mapContexts(origin.message, listLeaves(cause ?? null)).get(signature) ?? new Map();
    const differs = [...context].some(([name, value]) => meant.has(name) && meant.get(name) !== value);
    const signer = words.signatures.findSigner(signature);
    const text = words.signatures.texts.get(signature);
    return origin !== lie && differs && typeof signer === 'number' && text !== undefined
      ? [{ signer, text }]
      : [];
  });
  const origins = [...groupBy(reused, ({ text }) => text)].map(([text, all]) => {
    const subject = all.length === 1 ? 'signature' : 'signatures';
    const verb =
      all.length === 1
        ? 'is copied from another message, and covers'
        : 'are copied from other messages, and cover';
    return `the ${subject} of ${words.nodes(all.map(({ signer }) => signer))} ${verb} the text '${text}'.`;
  });

  const accepted = new Map(steps.filter((step) => !isIgnored(step)).map((step) => [step.node, step]));
  const checks = words.clauses([...accepted.keys()], (node, isPlural) => {
    const made = words.signatures.listChecks((accepted.get(node) as Step).cause);
    if (made === undefined) return '';
    const checked = new Set(made.map(({ signature }) => signature));
    const valid = new Set(made.filter(({ isValid }) => isValid).map(({ signature }) => signature));
    const unchecked = [...contexts.keys()].filter((signature) => !checked.has(signature)).length;
    const share =
      unchecked < contexts.size
        ? `${unchecked} of the ${contexts.size} signatures`
        : unchecked === 1
          ? 'the signature'
          : 'the signatures';
    return formatList([
      ...(valid.size < checked.size
        ? [`${isPlural ? 'find' : 'finds'} ${formatQuantity(checked.size - valid.size, 'signature')} invalid`]
        : []),
      ...(unchecked > 0 ? [`${isPlural ? 'do' : 'does'} not verify ${share} on receipt`] : []),
    ]);
  });
  return [...origins, ...checks.map((clause) => `${clause}.`)];
}

const carries = (message: Value, signature: string): boolean =>
  findStrings(message, (text) => text === signature).length > 0;

/** The plain fields around a signature, by name. The nearest of each name counts. */
type Context = ReadonlyMap<string, Value>;

/** Lists the plain fields of a record, and of the records in it that have no signature. */
function listLeaves(value: Value): Context {
  if (isLeaf(value) || Array.isArray(value)) return new Map();
  const parts = Object.entries(value);
  const inner = parts.flatMap(([name, part]) =>
    findStrings(part, isSignature).length > 0
      ? []
      : [...listLeaves(part)].map(([key, leaf]) => [`${name}.${key}`, leaf] as const),
  );
  return new Map([
    ...inner,
    ...parts.filter(([name, part]) => isLeaf(part) && name !== 'type' && !isSignature(String(part))),
  ]);
}

function mapContexts(value: Value, outer: Context = new Map()): Map<string, Context> {
  if (isLeaf(value)) return new Map(typeof value === 'string' && isSignature(value) ? [[value, outer]] : []);
  const context = new Map([...outer, ...listLeaves(value)]);
  return new Map(Object.values(value).flatMap((part) => [...mapContexts(part, context)]));
}
