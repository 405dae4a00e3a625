import { run } from '../../engines/simulate/run.js';
import { type Local, localStep, UNSTARTED } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import {
  type Feedback,
  type Finding,
  feedback,
  isNotStarted,
  isRight,
  notAFunction,
} from '../shared/feedback.js';
import { bankWith, type MarkedAccount, type MarkerRule, rule } from './bank-account-role.js';
import { MARKER_MUTANTS } from './marker-rule-mistakes.js';

/** The node that is watched, and those that send it something. */
const WATCHED = 1;
const SENDERS = [0, 2];

/**
 * 1.2: the marker rule. What an account of three does with it is compared with the slide's rule after every sequence
 * of up to five things that may happen to it: it begins a snapshot, a marker comes, a payment comes.
 */
export function markerRule(answer: MarkerRule): Feedback {
  return feedback('1.2', 5, () => {
    const shape = notAFunction(answer, 'myMarkerRule(me, marker, from, self)');
    if (shape !== null) return shape;
    const half = () => HALVES.find((one) => isRight(() => firstDifference(one.with(answer), rule) === null));
    let difference: ReturnType<typeof firstDifference>;
    try {
      difference = firstDifference(answer, rule);
    } catch (error) {
      const written = isNotStarted(error) ? half() : undefined;
      if (written === undefined) throw error;
      const message = `${written.message} The other case is yours to write, too.`;
      return { verdict: 'not started', message, share: 1 / 2 };
    }
    const empty = difference === null ? firstDifference(answer, rule, 0) : null;
    if (empty !== null) {
      return {
        verdict: 'known mistake',
        message:
          'Your rule takes a recorded balance of 0 for no record. Compare `recorded` with null. ' +
          `An account with a balance of 0: ${empty.sequence.map(told).join(', then ')}. ${empty.what}`,
        run: run(bankWith(answer, 0), { mostEvents: 40 }),
        names: ACCOUNTS,
        share: 1 / 2,
      };
    }
    if (difference === null) {
      return {
        verdict: 'right',
        message: `Your rule does the same as the rule of section 2, in all ${SEQUENCES.length} sequences of up to ${LONGEST} events.`,
      };
    }
    const mistake = MARKER_MUTANTS.find((one) => firstDifference(answer, one.rule) === null);
    const story = `Node ${WATCHED} of three: ${difference.sequence.map(told).join(', then ')}. ${difference.what}`;
    // The story may be all there is to see: a wrong rule can also send without end.
    const shows = { run: run(bankWith(answer), { mostEvents: 40 }), names: ACCOUNTS };
    const finding: Finding =
      mistake === undefined
        ? { verdict: 'wrong', message: story }
        : { verdict: 'known mistake', message: `${mistake.message} ${story}` };
    const right = half();
    const partly = right === undefined ? {} : { share: 1 / 2 };
    const said = [finding.message, ...(right ? [right.message] : [])].join(' ');
    return {
      ...finding,
      message: `${said} Below, A begins a snapshot of your accounts.`,
      ...partly,
      ...shows,
    };
  });
}

/** The two cases of the rule: the slide's does the other one, to see whether the answer's own is right. */
const HALVES: readonly { readonly with: (answer: MarkerRule) => MarkerRule; readonly message: string }[] = [
  {
    with: (answer) => (me, marker, from, self) =>
      (me.recorded === null ? answer : rule)(me, marker, from, self),
    message: 'What it does at its first marker is right: that is half of the task.',
  },
  {
    with: (answer) => (me, marker, from, self) =>
      (me.recorded === null ? rule : answer)(me, marker, from, self),
    message: 'What it does at a later marker is right: that is half of the task.',
  },
];

const ACCOUNTS = ['account A', 'account B', 'account C'];

/** What may happen to the account. */
type Happening = { readonly begins: true } | { readonly marker: number } | { readonly pays: number };

const LONGEST = 5;

const told = (one: Happening): string =>
  'begins' in one
    ? 'it begins a snapshot'
    : 'marker' in one
      ? `a marker comes from node ${one.marker}`
      : `a payment comes from node ${one.pays}`;

/** The shortest first. A snapshot begins once, and not where it has begun; a marker goes through a channel once. */
const SEQUENCES: readonly (readonly Happening[])[] = (() => {
  let level: (readonly Happening[])[] = [[]];
  const all: (readonly Happening[])[] = [];
  for (let length = 1; length <= LONGEST; length++) {
    level = level.flatMap((before) => {
      const came = before.flatMap((one) => ('marker' in one ? [one.marker] : []));
      const hasBegun = came.length > 0 || before.some((one) => 'begins' in one);
      const next: Happening[] = [
        ...(hasBegun ? [] : [{ begins: true } as const]),
        ...SENDERS.filter((from) => !came.includes(from)).map((marker) => ({ marker })),
        ...SENDERS.map((pays) => ({ pays })),
      ];
      return next.map((one) => [...before, one]);
    });
    all.push(...level);
  }
  return all;
})();

/** What is compared of an account after a step: its book, in words, and what it sends. */
function doing(three: System, before: Local, one: Happening): { after: Local; facts: readonly Fact[] } {
  const event =
    'begins' in one
      ? ({ event: 'timer', name: 'begin' } as const)
      : ({
          event: 'message',
          from: 'marker' in one ? one.marker : one.pays,
          message: ('marker' in one ? { type: 'Marker' } : { type: 'Pay', amount: 1 }) as Value,
        } as const);
  const { after, effects } = localStep(three, WATCHED, before, event);
  const { recorded, recording, kept } = (after.state ?? {}) as Partial<MarkedAccount>;
  const sent = effects.flatMap((effect) =>
    effect.action === 'send' ? [`${(effect.message as { type: string }).type} to node ${effect.to}`] : [],
  );
  const facts: Fact[] = [
    ['its recorded state is', recorded === null ? 'not there' : `${recorded}`],
    ['it still records the channels from', listed(Array.isArray(recording) ? recording : [`${recording}`])],
    ['it has kept', listed(Array.isArray(kept) ? kept : [`${kept}`])],
    ['it sends', listed(sent)],
  ];
  return { after, facts };
}

type Fact = readonly [what: string, said: string];

/** In no order: markers may be sent, and channels noted, in any. */
const listed = (parts: readonly unknown[]): string =>
  parts.length === 0 ? 'nothing' : parts.map(String).sort().join(' and ');

/** What an account does, worked out once for all sequences that begin alike. */
function remembering(three: System) {
  const known = new Map<Local, Map<string, ReturnType<typeof doing>>>();
  return {
    start: localStep(three, WATCHED, UNSTARTED, { event: 'start' }).after,
    does: (before: Local, happening: Happening): ReturnType<typeof doing> => {
      const done = known.get(before) ?? new Map<string, ReturnType<typeof doing>>();
      known.set(before, done);
      const found = done.get(told(happening)) ?? doing(three, before, happening);
      done.set(told(happening), found);
      return found;
    },
  };
}

/** The shortest sequence after which two rules have done different things; null where there is none. */
function firstDifference(
  yours: MarkerRule,
  model: MarkerRule,
  balance?: number,
): { sequence: readonly Happening[]; what: string } | null {
  const [mine, its] = [remembering(bankWith(yours, balance)), remembering(bankWith(model, balance))];
  for (const sequence of SEQUENCES) {
    let [one, other] = [mine.start, its.start];
    for (const happening of sequence) {
      const [got, wanted] = [mine.does(one, happening), its.does(other, happening)];
      const i = got.facts.findIndex(([, said], at) => said !== wanted.facts[at]?.[1]);
      if (i >= 0) {
        const [what, said] = got.facts[i] as Fact;
        return { sequence, what: `Now ${what} ${said}; it should be ${wanted.facts[i]?.[1]}.` };
      }
      [one, other] = [got.after, wanted.after];
    }
  }
  return null;
}
