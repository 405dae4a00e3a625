import { always, type Property } from '../../engines/properties/properties.js';
import { run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { type End, type System, system } from '../../model/system.js';
import { Last, type PaxosMessage } from '../../protocols/paxos/paxos.js';
import { assignment } from '../authoring/assignment.js';
import { verify } from '../authoring/verify.js';
import { type Finding, requireFunction } from '../shared/feedback.js';

const NAMES = ['leader', 'A', 'B', 'C'];
const ACCEPTORS = [1, 2, 3];
const ROUND = 3;
const OWN_VALUE = 'water';

type Proposal = { readonly round: number; readonly value: string };
type Acceptor = { accepted: Proposal | null; proposed: string[] };

/** What A, B and C have accepted in earlier rounds. */
type Past = readonly (Proposal | null)[];

/** Answers every Collect, even a repeated one, and lists the values that the leader has proposed to it. */
const acceptor = machine<Acceptor, PaxosMessage, Proposal | null>({
  state: ({ input }) => ({ accepted: input, proposed: [] }),
  stable: ['accepted', 'proposed'],
  on: {
    Collect(me, { round }, from, node) {
      node.send(from, Last(round, me.accepted));
    },
    Begin(me, { round, value }) {
      me.accepted = { round, value: value as string };
      if (!me.proposed.includes(value as string)) me.proposed.push(value as string);
    },
  },
});

type Crash = { readonly node: number; readonly at: number; readonly recoverAfter?: number };

type Faults = { readonly crash: readonly Crash[]; readonly duplication?: number };

const createCluster = (
  leader: AnyRole,
  past: Past,
  { crash, duplication = 0 }: Faults = { crash: [] },
): System =>
  system({
    nodes: NAMES.length,
    role: (id) => (id === 0 ? leader : acceptor),
    inputs: [OWN_VALUE, ...past],
    network: { fifo: true, duplication },
    faults: { crash },
  });

const listProposed = ({ nodes }: End): string[] =>
  nodes.slice(1).flatMap(({ state }) => (state as Acceptor | null)?.proposed ?? []);

const RESTART: Crash = { node: 0, at: 5, recoverAfter: 5 };

/** The times at which the two acceptors that come back go down. At 0 ms one misses the Collect, and at 2.5 ms the Begin. */
const OUTAGES = [
  [0, 0],
  [0, 2.5],
  [2.5, 0],
  [2.5, 2.5],
] as const;

/** Each entry leaves one acceptor down for good: from the start, or once it has answered the first Collect. */
const PROGRESS_FAULTS = ACCEPTORS.flatMap((dead): Faults[] => {
  const others = ACCEPTORS.filter((node) => node !== dead);
  const restarts = [0, 2.5].flatMap((death) =>
    OUTAGES.map((times) => [
      { node: dead, at: death },
      RESTART,
      ...times.map((at, i) => ({ node: others[i] as number, at, recoverAfter: 9 - at })),
    ]),
  );
  const down = { node: dead, at: 0 };
  const crashes = [[down], ...restarts, [{ node: dead, at: 2.5 }]];
  return [...crashes.map((crash) => ({ crash })), { crash: [down], duplication: 1 }];
});

/** Puts `single` at each acceptor in turn, so that no rule about their ids will do. */
const rotate = (single: Proposal | null, pair: Proposal | null): Past[] =>
  ACCEPTORS.map((odd) => ACCEPTORS.map((node) => (node === odd ? single : pair)));

const TEA = { round: 1, value: 'tea' };
const COFFEE = { round: 2, value: 'coffee' };
const PROGRESS_PASTS: readonly Past[] = [
  [null, null, null],
  [null, TEA, TEA],
  [TEA, COFFEE, COFFEE],
];

function findStall(leader: AnyRole, past: Past, faults: Faults): Finding | undefined {
  const tried = run(createCluster(leader, past, faults), { until: 30 });
  const fail = (message: string): Finding => ({ verdict: 'wrong', message, run: tried, names: NAMES });
  const foreign = tried.messages
    .map(({ message }) => message as PaxosMessage)
    .find(({ round }) => round !== ROUND);
  if (foreign !== undefined)
    return fail(
      `Your leader sends ${foreign.type} in round ${foreign.round}, but it owns only round ${ROUND}.`,
    );
  const live = tried.end.nodes.slice(1).filter(({ crashed }) => !crashed);
  if (live.some(({ state }) => (state as Acceptor).proposed.length === 0)) {
    const when = faults.crash.includes(RESTART) ? 'After your leader restarts, two' : 'Two';
    const duplicates = faults.duplication ? ' Every message of this run arrives twice.' : '';
    return fail(
      `${when} acceptors are up and no message is lost, but its proposal does not reach both.${duplicates}`,
    );
  }
  const known = [OWN_VALUE, ...past.map((proposal) => proposal?.value)];
  if (listProposed(tried.end).every((value) => known.includes(value))) return undefined;
  return fail('Your leader proposes a value that is neither its input nor a reported one.');
}

/** A leader that stays silent, or that moves on to a new round, would pass the search. */
function checkProgress(leader: AnyRole): Finding {
  for (const past of PROGRESS_PASTS) {
    for (const faults of PROGRESS_FAULTS) {
      const stall = findStall(leader, past, faults);
      if (stall !== undefined) return stall;
    }
  }
  return {
    verdict: 'right',
    message: `A value is chosen in each of ${PROGRESS_PASTS.length * PROGRESS_FAULTS.length} runs with an acceptor down, with a restart, with duplicates, or with neither.`,
  };
}

const oneProposal = always('one value in a round', (end) => new Set(listProposed(end)).size <= 1);

const keepsChosen = (chosen: string): Property =>
  always(`only the chosen ${chosen} is proposed`, (end) =>
    listProposed(end).every((value) => value === chosen),
  );

const SEARCHES: readonly [Past[], Property][] = [
  [rotate(null, TEA), keepsChosen('tea')],
  [rotate(TEA, COFFEE), keepsChosen('coffee')],
  [rotate({ round: 1, value: 'coffee' }, { round: 2, value: 'tea' }), keepsChosen('tea')],
  // Nothing is chosen, so the value depends on which majority replies.
  [rotate(TEA, null), oneProposal],
];

const FAULTS = { duplicate: 1, crash: { nodes: [0], atMost: 1 }, recover: 1 };

/** A leader that repeats its Begin after every Last is right too, and has many more states. */
const LIMITS = { states: 3_000_000 };

/** Has losses in place of duplicates. A search that does not finish claims nothing, and costs no points. */
function attackWithTwoRestarts(leader: AnyRole): Finding | undefined {
  const found = verify(createCluster(leader, [TEA, null, null]), {
    properties: [oneProposal],
    faults: { lose: 'any', crash: { nodes: [0], atMost: 2 }, recover: 2 },
    limits: { states: 100_000 },
    names: NAMES,
  });
  return found.verdict === 'wrong' ? found : undefined;
}

function checkSafety(leader: AnyRole): Finding {
  for (const [pasts, property] of SEARCHES) {
    const clusters = pasts.map((past) => createCluster(leader, past));
    const found = verify(clusters, { properties: [property], faults: FAULTS, limits: LIMITS, names: NAMES });
    if (found.verdict !== 'right') return found;
  }
  const failure = attackWithTwoRestarts(leader);
  if (failure !== undefined) return failure;
  return {
    verdict: 'right',
    message: `The leader proposes one value, and the chosen one if there is any, in every run with a duplicate and a restart, from ${SEARCHES.flatMap(([pasts]) => pasts).length} states of the acceptors.`,
  };
}

function createLeader(answer: unknown): AnyRole {
  requireFunction(answer, 'myLeader()');
  return checkRole('The result of myLeader()', (answer as () => unknown)());
}

/** The repair of a leader that resumes its round after a restart. */
export const resumeRound = assignment<() => AnyRole>({
  name: 'resumeRound',
  points: 3,
  checks: {
    progress: (answer) => checkProgress(createLeader(answer)),
    safety: (answer) => checkSafety(createLeader(answer)),
  },
});
