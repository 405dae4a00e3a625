/*
 * A fast path for the trials of silent and scripted traitors against a protocol in rounds: those that measure a row, and those of the
 * search's competitions. It looks up whole rounds in a table, whose entries come from `NodeStates`, the transitions of the exact
 * search, and get the same audits.
 *
 * It reports no errors. If a handler throws, uses chance or depends on key order, or a property reads `heardSoFar` before the end,
 * that trial and all later ones fall back on the simulation. The remaining trials also do so once the table does not pay off: see `WORK`.
 */
import type { RoundMessage } from '../../../model/in-rounds.js';
import type { NodeEnd, System } from '../../../model/system.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { countSourceUses } from '../../../util/side-effects/nondeterminism.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import type { RoundModel } from '../../question/round-model.js';
import { createStream, trialStreams } from '../../random/random-streams.js';
import { InputNeeded, type NodeState, NodeStates } from '../../rounds/node-states.js';
import { COST, WorkBudget } from '../../rounds/work-budget.js';
import type { Lie } from '../../simulate/simulation.js';
import { silenceNodes } from '../../state-space/fault-rules.js';
import { type Judgement, RunJudge } from '../run-judge.js';
import type { Scenario, Trial, TrialContext } from '../scenario.js';
import type { Setup } from '../set-up.js';
import { findRoundModel, memoizeJudges, type OpenRound, RoundTable, type TableState } from './round-table.js';

/** Null for a faulty node, which never changes. */
type Source = NodeState | null;

const NO_DECISIONS: readonly Value[] = Object.freeze([]);
const NO_LIES: readonly Lie[] = [];
const UNDECIDED = { decided: undefined, decisions: NO_DECISIONS };
const TRAITOR: NodeEnd = { state: Object.freeze({}), ...UNDECIDED, crashed: false, byzantine: true };
const DOWN: NodeEnd = { state: null, ...UNDECIDED, crashed: true, byzantine: false };

/**
 * Limits on the work of computing entries, in the units of `COST`. The table starts with a credit of `advance`, and earns `perEvent`
 * for each event that it saves a simulation. It is given up if the credit runs out, as when states hold their history and so seldom
 * repeat. It is emptied after each `perTable` of work, which bounds the memory of its states.
 */
const WORK = { advance: 400_000, perEvent: 6, perTable: 10_000_000 };

/** A table whose entries come from the handlers. */
export class HandlerTable extends RoundTable<Source, Judgement> {
  /** The work that it may still spend. It is negative once the table has been given up. */
  credit = WORK.advance;
  /** The states forget their input, so that casts share them, until a handler turns out to read it. */
  private lastRoundWithInput = 0;
  private steps: NodeStates;
  private work = 0;
  private stateCount = 0;

  constructor(model: RoundModel, setup: Setup) {
    super(model, setup);
    this.steps = this.createSteps();
  }

  /** Starts anew with states that keep their input. */
  keepInputs(): void {
    this.lastRoundWithInput = Infinity;
    this.clear();
  }

  protected begin({ traitors, inputs }: Cast): TableState<Source>[] {
    if (this.work > WORK.perTable) this.clear();
    return inputs.map((input, node) => {
      const faulty = traitors.includes(node) ? TRAITOR : this.down.includes(node) ? DOWN : null;
      return faulty ? this.intern(faulty, null, node, faulty) : this.adopt(this.steps.start(node, input));
    });
  }

  protected complete({ round, before, keys, nodes }: OpenRound<Source>): TableState<Source>[] {
    const alphabet = this.model.alphabets[round] as readonly Value[];
    return nodes.map((node) => {
      const state = before[node] as TableState<Source>;
      if (state.source === null) return state;
      const key = keys[node] as number;
      const hearing = before.map((_, sender) => alphabet[this.readDigit(key, round, sender)] as Value);
      this.spend(COST.call * state.source.size);
      return this.adopt(this.steps.advance(state.source, hearing));
    });
  }

  /** As in `inRounds`, only a sender's first valid message of the round counts. */
  protected addLie(key: number, { from, message }: Lie, round: number): number | null {
    const { type, round: claimed, value } = (message ?? {}) as Partial<RoundMessage>;
    if (type !== 'Say') return null;
    if (claimed !== round + 1 || this.readDigit(key, round, from) > 0) return key;
    const digit = (this.model.alphabets[round] as readonly Value[]).findIndex((one) => deepEqual(one, value));
    return key + Math.max(0, digit) * (this.places[round]?.[from] as number);
  }

  protected override clear(): void {
    super.clear();
    this.steps = this.createSteps();
    this.work = this.stateCount = 0;
  }

  private createSteps(): NodeStates {
    return new NodeStates(this.model, new WorkBudget(Infinity), this.lastRoundWithInput);
  }

  private adopt(source: NodeState): TableState<Source> {
    if (source.number >= this.stateCount) {
      this.stateCount = source.number + 1;
      this.spend(COST.state * source.size);
    }
    const { state, decisions } = source.local;
    const end = { state, decided: decisions[0], decisions, crashed: false, byzantine: false };
    return this.intern(source, source, source.id, end);
  }

  private spend(work: number): void {
    this.work += work;
    this.credit -= work;
  }
}

/** Creates a table at its first call. Returns null if the protocol is not in rounds. */
export type GetTable = () => HandlerTable | null;

export function deferTable(setup: Setup): GetTable {
  let table: HandlerTable | null | undefined;
  return () => {
    if (table === undefined) {
      const model = findRoundModel(setup);
      table = model && new HandlerTable(model, setup);
    }
    return table;
  };
}

export class RoundTrials {
  private readonly context: TrialContext;
  private readonly getTable: GetTable;
  private readonly stream = createStream();
  private streams: ReturnType<typeof trialStreams> | undefined;
  private readonly getJudge = memoizeJudges(({ traitors, inputs }) => {
    const { setup } = this.context;
    const system = silenceNodes({ ...setup.system, inputs }, traitors);
    return () => judgeRounds(this.getTable() as HandlerTable, setup, system);
  });

  /** @param getTable may be shared by setups that differ only in their loss */
  constructor(context: TrialContext, getTable: GetTable) {
    this.context = context;
    this.getTable = getTable;
  }

  /** Returns a function that runs a trial. Either gives null where a simulation is needed. */
  prepare(scenario: Scenario): ((trial: number) => Trial | null) | null {
    const { setup, point } = this.context;
    if (setup.horizon !== null || setup.givesUp || setup.watch !== undefined) return null;
    if (scenario.kind === 'crash' || 'plan' in scenario) return null;
    const { cast } = scenario;
    if (scenario.kind === 'random' && cast.traitors.length > 0) return null;
    const lies = scenario.kind === 'script' ? scenario.lies : NO_LIES;
    const table = this.getTable();
    const runRounds = table !== null && table.credit >= 0 && table.prepare(setup, cast, lies);
    if (!runRounds) return null;

    this.streams ??= trialStreams(setup.settings.seed, point);
    const { stream, streams } = this;
    const judge = this.getJudge(cast);
    const attempt = (trial: number): Trial => {
      streams(trial, stream);
      runRounds(stream);
      const { verdict, time } = table.judge(judge);
      return {
        verdict,
        time,
        messages: table.sent,
        end: table.readEnd(),
        measuredAt: null,
        missesFault: false,
        isCutShort: false,
        ending: 'rest',
        cast,
        events: table.countEvents(cast, lies),
        // It matters only for a run that reaches the limit on events.
        eventsNeeded: null,
        isRandom: stream.draws > 0,
      };
    };
    const runTrial = (trial: number): Trial | null => {
      if (table.credit < 0) return null;
      const sourceUses = countSourceUses();
      try {
        const result = attempt(trial);
        table.credit += WORK.perEvent * result.events;
        if (countSourceUses() === sourceUses && !table.hasReadHearing) return result;
      } catch (error) {
        // The simulation meets any other error again, and explains it.
        if (error instanceof InputNeeded) {
          table.keepInputs();
          return runTrial(trial);
        }
      }
      table.credit = -Infinity;
      return null;
    };
    return runTrial;
  }
}

/** Shows a judge the states of the table's last trial. A message changes only `heardSoFar`, so the states after it add nothing. */
function judgeRounds(table: HandlerTable, setup: Setup, system: System): Judgement {
  const judge = new RunJudge(setup, system);
  let end = table.readEnd(0);
  judge.observe(end, 0, 0);
  for (let round = 1; round < table.times.length; round++) {
    const time = table.times[round] as number;
    const { nodes } = table.readEnd(round);
    const hasDecision = nodes.some(
      ({ decisions }, id) => decisions.length !== end.nodes[id]?.decisions.length,
    );
    if (setup.criterion.transient.length > 0) {
      // The timers fire in the order of the nodes.
      for (const [id, node] of nodes.entries()) {
        end = { nodes: end.nodes.with(id, node) };
        judge.observe(end, time, 0);
      }
    } else {
      end = { nodes };
      if (hasDecision || judge.readsStates) judge.observe(end, time, 0);
    }
  }
  return judge.finish(end, 'rest');
}
