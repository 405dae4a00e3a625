import { explore } from '../../engines/explore/explore.js';
import { type Run, run } from '../../engines/simulate/run.js';
import { always } from '../../engines/state-space/properties.js';
import type { Crash } from '../../model/faults.js';
import { system } from '../../model/system.js';
import {
  type Awaited,
  COORDINATOR,
  type CommitVote,
  coordinator,
  type Decision,
  participant,
} from '../../protocols/commit/two-phase-commit.js';
import { answered, type Feedback, feedback, notAFunction } from '../shared/feedback.js';

/** What a node does by itself. */
type Alone = Decision | 'wait';

/**
 * 2.1: what a node of two-phase commit may do by itself when it has waited in vain, at each of the three places where one
 * waits. Every wrong answer is shown by a run of the protocol with it: two participants do different things, or wait
 * for ever and need not.
 */
export function onTimeout(answer: (awaited: Awaited) => Alone): Feedback {
  return feedback('2.1', 3, () => {
    const shape = notAFunction(answer, "onTimeout('decision')");
    if (shape !== null) return shape;
    const given = PLACES.map((awaited) => {
      const does: unknown = answer(awaited);
      // A promise's failure is not the news: unhandled, it would end the process.
      if (typeof does !== 'string') Promise.resolve(does).catch(() => {});
      return { awaited, does };
    });
    const shapeless = given.find(({ does }) => !['abort', 'commit', 'wait'].includes(does as string));
    if (shapeless !== undefined) {
      return {
        verdict: 'wrong shape',
        message: `onTimeout('${shapeless.awaited}') must be 'abort', 'commit' or 'wait', one of them, but is ${answered(shapeless.does)}.`,
      };
    }
    const mistake = MISTAKES.find(({ awaited, does }) =>
      given.some((one) => one.awaited === awaited && one.does === does),
    );
    if (mistake === undefined) {
      return {
        verdict: 'right',
        message:
          'Who has promised nothing may abort: without its yes, or without all votes, nobody can have committed. Who has said yes can only wait.',
      };
    }
    // Who says the same everywhere has not looked at the places.
    const right = given.filter(({ awaited, does }) => does === RIGHT[awaited]).length;
    const share = new Set(given.map(({ does }) => does)).size > 1 ? right / PLACES.length : 0;
    return {
      verdict: 'known mistake',
      share,
      message: `Waiting for ${NAMES[mistake.awaited]}, yours says '${mistake.does}'. ${mistake.why}`,
      run: shownBy(mistake),
      names: ['coordinator', 'participant A', 'participant B'],
    };
  });
}

const NAMES: { readonly [awaited in Awaited]: string } = {
  Prepare: 'Prepare',
  votes: 'the votes',
  decision: 'the decision',
};
const PLACES = Object.keys(NAMES) as Awaited[];
const RIGHT: { readonly [awaited in Awaited]: Alone } = {
  Prepare: 'abort',
  votes: 'abort',
  decision: 'wait',
};

interface Mistake {
  readonly awaited: Awaited;
  readonly does: Alone;
  readonly why: string;
  /** What A and B vote in the run that shows it. */
  readonly votes: readonly [CommitVote, CommitVote];
  /** Who crashes in it. */
  readonly crash?: Crash;
}

/** All that can be wrong, the worst first. */
const MISTAKES: readonly Mistake[] = [
  {
    awaited: 'decision',
    does: 'abort',
    votes: ['yes', 'yes'],
    why: 'But it has said yes, and the coordinator may have counted on it. Below, one participant aborts and the other one commits.',
  },
  {
    awaited: 'decision',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But its own yes is not everybody’s. Below, A commits, and B has said no.',
  },
  {
    awaited: 'votes',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But the vote that is missing may be a no. Below it is, and B aborts while A is told to commit.',
  },
  {
    awaited: 'Prepare',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But it knows nothing of the others. Below, A commits, and B says no.',
  },
  {
    awaited: 'votes',
    does: 'wait',
    votes: ['yes', 'yes'],
    crash: { node: 2, at: 0.5 },
    why: 'That is safe, but goes on for ever where a participant has crashed, as B has below. Can anybody have committed before the coordinator says so?',
  },
  {
    awaited: 'Prepare',
    does: 'wait',
    votes: ['yes', 'yes'],
    crash: { node: COORDINATOR, at: 0 },
    why: 'That is safe, but goes on for ever where the coordinator has crashed, as below. Can anybody have committed without the yes of this participant?',
  },
];

/** A run of the protocol in which nobody does anything by himself but what is wrong. */
function shownBy({ awaited, does, votes, crash }: Mistake): Run | null {
  const options = { timeout: 10, onTimeout: (now: Awaited) => (now === awaited ? does : 'wait') };
  const [asks, answers] = [coordinator(options), participant(options)];
  const nodes = system({
    nodes: 3,
    role: (id) => (id === COORDINATOR ? asks : answers),
    inputs: [null, ...votes],
    faults: { crash: crash === undefined ? [] : [crash] },
  });
  if (crash !== undefined) return run(nodes);
  const alike = always(
    'A and B do the same',
    ({ nodes: [, a, b] }) => a?.decided === undefined || b?.decided === undefined || a.decided === b.decided,
  );
  return explore(nodes, { properties: [alike] }).properties[0]?.run ?? null;
}
