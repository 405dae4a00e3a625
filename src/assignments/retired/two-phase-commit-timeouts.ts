import { explore } from '../../engines/explore/explore.js';
import { always } from '../../engines/properties/properties.js';
import { type Run, run } from '../../engines/simulate/run.js';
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
import { assignment } from '../authoring/assignment.js';
import { NOT_STARTED, NotStarted, requireFunction, wrongResult } from '../shared/feedback.js';
import { callWithOpenParts, OPEN, reportOpenParts } from '../shared/open-parts.js';

type TimeoutAction = Decision | 'wait';

/**
 * What a node of two-phase commit may do after a timeout, at each of the three points where it waits. Each wrong
 * answer comes with a run in which the participants disagree or block unnecessarily.
 */
export const onTimeout = assignment({
  name: 'onTimeout',
  points: 3,
  checks: (answer: (awaited: Awaited) => TimeoutAction) => {
    requireFunction(answer, "onTimeout('decision')");
    const given = PLACES.map((awaited) => ({ awaited, does: callWithOpenParts(answer, awaited) }));
    const open = given.flatMap(({ awaited, does }) => (does === OPEN ? `onTimeout('${awaited}')` : []));
    if (open.length === PLACES.length) throw new NotStarted(NOT_STARTED);
    const malformed = given.find(({ does }) => !['abort', 'commit', 'wait', OPEN].includes(does as string));
    if (malformed !== undefined) {
      throw wrongResult(`onTimeout('${malformed.awaited}')`, "'abort', 'commit' or 'wait'", malformed.does);
    }
    const mistake = MISTAKES.find(({ awaited, does }) =>
      given.some((one) => one.awaited === awaited && one.does === does),
    );
    if (mistake === undefined && open.length === 0) {
      return {
        verdict: 'right',
        message:
          'A participant that has not voted yes may abort, because nobody can commit without its yes. The coordinator may abort while it waits for votes, because nobody can commit before it decides. A participant that has voted yes can only wait.',
      };
    }
    // A constant answer gets no partial credit.
    const right = given.filter(({ awaited, does }) => does === RIGHT[awaited]).length;
    const share = new Set(given.map(({ does }) => does)).size > 1 ? right / PLACES.length : 0;
    if (mistake === undefined) return { ...reportOpenParts(open, undefined), share };
    return reportOpenParts(open, {
      verdict: 'known mistake',
      share,
      message: `While waiting for ${NAMES[mistake.awaited]}, your node chooses '${mistake.does}'. ${mistake.why}`,
      run: findCounterexample(mistake),
      names: ['coordinator', 'participant A', 'participant B'],
    });
  },
});

const NAMES: { readonly [awaited in Awaited]: string } = {
  Prepare: 'Prepare',
  votes: 'the votes',
  decision: 'the decision',
};
const PLACES = Object.keys(NAMES) as Awaited[];
const RIGHT: { readonly [awaited in Awaited]: TimeoutAction } = {
  Prepare: 'abort',
  votes: 'abort',
  decision: 'wait',
};

interface Mistake {
  readonly awaited: Awaited;
  readonly does: TimeoutAction;
  readonly why: string;
  /** The votes of A and B in the counterexample. */
  readonly votes: readonly [CommitVote, CommitVote];
  /** The crash in the counterexample. */
  readonly crash?: Crash;
}

/** All wrong answers, the most serious first. */
const MISTAKES: readonly Mistake[] = [
  {
    awaited: 'decision',
    does: 'abort',
    votes: ['yes', 'yes'],
    why: 'But it has voted yes, and the coordinator may have relied on that vote. Below, one participant aborts and the other commits.',
  },
  {
    awaited: 'decision',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But its own yes does not mean that everybody voted yes. Below, A commits although B has voted no.',
  },
  {
    awaited: 'votes',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But the missing vote may be a no. Below, B votes no and aborts, while A is told to commit.',
  },
  {
    awaited: 'Prepare',
    does: 'commit',
    votes: ['yes', 'no'],
    why: 'But it knows nothing about the other votes. Below, A commits although B votes no.',
  },
  {
    awaited: 'votes',
    does: 'wait',
    votes: ['yes', 'yes'],
    crash: { node: 2, at: 0.5 },
    why: 'Waiting is safe, but the coordinator blocks forever if a participant has crashed, as B has below. Can anybody commit before the coordinator says so?',
  },
  {
    awaited: 'Prepare',
    does: 'wait',
    votes: ['yes', 'yes'],
    crash: { node: COORDINATOR, at: 0 },
    why: 'Waiting is safe, but the participant blocks forever if the coordinator has crashed, as below. Can anybody commit without this participant’s yes?',
  },
];

/** Finds a run in which the mistake is the only action taken on a timeout. */
function findCounterexample({ awaited, does, votes, crash }: Mistake): Run | null {
  const options = { timeout: 10, onTimeout: (now: Awaited) => (now === awaited ? does : 'wait') };
  const asks = coordinator(options);
  const answers = participant(options);
  const nodes = system({
    nodes: 3,
    role: (id) => (id === COORDINATOR ? asks : answers),
    inputs: [null, ...votes],
    faults: { crash: crash === undefined ? [] : [crash] },
  });
  if (crash !== undefined) return run(nodes);
  const agreement = always(
    'A and B do the same',
    ({ nodes: [, a, b] }) => a?.decided === undefined || b?.decided === undefined || a.decided === b.decided,
  );
  return explore(nodes, { properties: [agreement] }).properties[0]?.run ?? null;
}
