/*
 * Partial credit for a store that fails a stage. All stages test linearizability under faults, so one mistake can fail them
 * all. Each check here tests one ability, in short timed runs with writes only.
 */
import { linearizable } from '../../engines/linearizability/instrument-system.js';
import { always, type Property } from '../../engines/properties/properties.js';
import { Random } from '../../engines/random/random.js';
import { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { AnyRole } from '../../model/role.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import type { Assignment, AssignmentDefinition } from '../authoring/definition.js';
import { catchFinding, type Finding, passes, type Verdict } from '../shared/feedback.js';
import { checkFailover, checkLoneServers, DISORDER, MAX_STATE_CHARS, measureStates } from './outages.js';
import { checkOwnProtocol } from './own-protocol.js';
import { checkOwnStore, RACING_WRITES } from './store-checks.js';
import { buildStore, createScripts, requireAnswers, SERVERS } from './store-system.js';
import { TimedRun } from './timed-run.js';

interface Scenario {
  readonly clients: number;
  /** The length of each client's script, before its gets are removed. */
  readonly calls: number;
  readonly disorder?: number;
  /** Default: linearizability. */
  readonly invariants?: readonly Property[];
  /** Injects faults after each answer. Each server in turn is the `victim`, for one run. */
  readonly afterAnswer?: (run: TimedRun, answers: number, victim: number) => void;
}

/** Whether every write of a scenario is answered, and its invariants hold. */
function servesWrites(answer: AnyRole, scenario: Scenario): boolean {
  const { clients, calls, disorder, invariants, afterAnswer } = scenario;
  const scripts = createScripts(clients, calls).map((script) => script.filter(([, op]) => op !== 'get'));
  const cache = new TransitionCache(buildStore(answer, scripts));
  const [total, goal] = [scripts.flat().length, requireAnswers(scripts)];
  return (afterAnswer ? SERVERS : [0]).every((victim) => {
    const run = new TimedRun(cache, new Random('partial credit', victim), disorder);
    const failure = run.play(() => {
      for (let answers = 1; answers <= total; answers++) {
        const finding = run.serve(answers, goal, invariants);
        if (finding !== null) return finding;
        afterAnswer?.(run, answers, victim);
      }
      return null;
    });
    return failure === null;
  });
}

/** By this answer, every server has had a write, and may have led. */
const START_OF_OUTAGE = 5;

function crashVictim(run: TimedRun, answers: number, victim: number): void {
  if (answers === START_OF_OUTAGE) run.crash(victim);
}

function restartAll(run: TimedRun, answers: number): void {
  if (answers % 3 !== 0) return;
  for (const server of SERVERS) run.crash(server);
  for (const server of SERVERS) run.recover(server);
}

/** The answer after which a long outage ends. A log of that many writes exceeds the limit on the state. */
const END_OF_OUTAGE = 110;

/** The victim returns as another server crashes, so the store goes on only if the victim catches up. */
function returnAfterOutage(run: TimedRun, answers: number, victim: number): void {
  crashVictim(run, answers, victim);
  if (answers !== END_OF_OUTAGE) return;
  run.recover(victim);
  run.crash((victim + 1) % SERVERS.length);
}

const isBounded = always('bounded state', (at) => Math.max(...measureStates(at)) <= MAX_STATE_CHARS);
const isRight = (finding: Finding | string): boolean =>
  typeof finding !== 'string' && finding.verdict === 'right';

/** If the store's gets are still `todo()`, its writes must show that it is the student's own. */
function isOwnStore(answer: AnyRole): boolean {
  const finding = catchFinding(() => checkOwnStore(answer));
  if (typeof finding === 'string' || finding.verdict !== 'not started') return isRight(finding);
  return isRight(checkOwnProtocol(answer, 'Call', (own) => buildStore(own, RACING_WRITES)));
}

/** All credit presumes this, so that a store that depends on one server, or on the library, earns nothing. */
const isReplicated = (answer: AnyRole): boolean =>
  isOwnStore(answer) &&
  isRight(checkLoneServers(answer)) &&
  servesWrites(answer, { clients: 1, calls: 9, afterAnswer: crashVictim });

/** The abilities that earn a part of a stage's points, by the names that the notebook uses. */
type Abilities = {
  readonly [name: string]: { readonly points: number; readonly isShown: (answer: AnyRole) => boolean };
};

const defineAbility = (points: number, scenario: Scenario) => ({
  points,
  isShown: (answer: AnyRole) => servesWrites(answer, scenario),
});

export const FAILOVER_ABILITIES: Abilities = {
  'replicated writes': { points: 1, isShown: () => true },
  'competing writes': { points: 1, isShown: (answer) => isRight(checkFailover(answer, 3, [RACING_WRITES])) },
};

const LOSSY_WRITES: Scenario = {
  clients: 2,
  calls: 20,
  disorder: DISORDER,
  afterAnswer(run, answers, victim) {
    run.releaseCopies();
    if (answers === 20) run.crash(victim);
  },
};

export const PARTITION_ABILITIES: Abilities = {
  'answers under loss': defineAbility(2, { ...LOSSY_WRITES, invariants: [] }),
  'writes under loss': defineAbility(2, LOSSY_WRITES),
};

export const RECOVERY_ABILITIES: Abilities = {
  'durable writes': defineAbility(2, { clients: 1, calls: 14, afterAnswer: restartAll }),
};

const MANY_WRITES: Scenario = { clients: 1, calls: 140, invariants: [linearizable, isBounded] };

export const COMPACTION_ABILITIES: Abilities = {
  'bounded state': defineAbility(2, MANY_WRITES),
  'catching up': defineAbility(2, { ...MANY_WRITES, afterAnswer: returnAfterOutage }),
};

/** A handler that is still `todo()` costs no more than a wrong one. */
const CREDITED: readonly Verdict[] = ['wrong', 'wrong shape', 'not started'];

type StoreCheck = (answer: AnyRole) => Finding | string;

interface Stage extends Pick<AssignmentDefinition<AnyRole, []>, 'name' | 'points' | 'hints'> {
  readonly checks: { readonly [name: string]: StoreCheck };
  readonly abilities: Abilities;
}

/**
 * Defines a stage in which a failure still earns the points of the abilities that the store shows. They are tested only
 * after a failure, so they neither slow down nor fail a store that passes.
 */
export function defineStage({ abilities, ...stage }: Stage): Assignment<AnyRole, []> {
  const addCredit = (check: StoreCheck) => (answer: AnyRole) => {
    const finding = catchFinding(() => check(answer));
    if (typeof finding === 'string' || !CREDITED.includes(finding.verdict)) return finding;
    if (!passes(() => isReplicated(answer))) return finding;
    const shown = Object.entries(abilities).filter(([, { isShown }]) => passes(() => isShown(answer)));
    if (shown.length === 0) return finding;
    const earned = shown.reduce((sum, [, ability]) => sum + ability.points, 0);
    const credit = `You earn partial credit for ${formatList(shown.map(([name]) => `'${name}'`))}.`;
    return { ...finding, share: earned / stage.points, message: `${credit} ${finding.message}` };
  };
  const credited = Object.entries(stage.checks).map(([name, check]) => [name, addCredit(check)] as const);
  return assignment<AnyRole, []>({ ...stage, checks: Object.fromEntries(credited) });
}
