/*
 * Finds what makes a comparison unfair: a fact in which protocols differ at the same point of the grid, or in which a system differs
 * from its row's label. Differences that follow from the problem do not count.
 */
import { parseDelay, serializeDelay } from '../../model/network.js';
import type { End, NodeEnd, System } from '../../model/system.js';
import { distinct, groupBy } from '../../util/collections.js';
import { formatList } from '../../util/format-text.js';
import { runMuted } from '../../util/mute-console.js';
import { probe } from '../simulate/check-setup.js';
import { specifications } from '../specification.js';
import { decisionsIn } from '../state-space/properties.js';
import { judgeEnd } from './criterion.js';
import {
  countCrashedNodes,
  describeMoment,
  FACTS,
  type Fact,
  type FactName,
  findInputHolders,
  findMoment,
  formatChance,
  formatInput,
  listFacts,
  WORST_INPUTS,
} from './facts.js';
import { FAULTS } from './options.js';
import { repeatTrial } from './replay-trial.js';
import { countUnfinished, type RowDetails } from './rows.js';
import { readProbeLimits, type Setup } from './set-up.js';

export interface Difference {
  readonly fact: FactName;
  /** The protocols that it concerns. */
  readonly labels: readonly string[];
  /** A clause, such as 'the delays differ (Paxos: 1 ms; Raft: 5 to 15 ms)'. */
  readonly text: string;
}

const REMEDIES: Record<FactName, string> = {
  nodes: 'let each protocol take `nodes` from the grid',
  inputs: 'give them the same inputs, as the option `values` does unless they are random',
  delays: 'let each protocol take `delay` from the grid',
  network: 'leave the loss to the grid',
  'faulty nodes': 'leave `crashed` and `traitors` to the grid',
  success: 'give them the same deadline, and the same outcome `success` or the option `properties`',
  messages: 'give the option `until` before you compare the messages',
};

/** Returns a sentence for a caption. Empty if the comparison is fair. */
export const describeDifferences = (differences: readonly Difference[]): string =>
  differences.length === 0 ? '' : `Not like for like: ${differences.map(({ text }) => text).join('; ')}.`;

export const formatDifferenceWarning = (differences: readonly Difference[]): string =>
  `${describeDifferences(differences)} Unless you mean that, ${distinct(differences.map(({ fact }) => REMEDIES[fact])).join('; ')}.`;

/** Lists at most one difference for each fact. */
export function findDifferences(rows: readonly RowDetails[]): Difference[] {
  const byLabel = groupBy(rows, ({ label }) => label);
  const mislabelled = [...byLabel.values()].flatMap(findMislabelled);
  const unequal = [
    ...(byLabel.size > 1 ? [...findUnequalFacts(rows), ...findUnequalCriteria([...byLabel.values()])] : []),
    ...findUnequalCounting(rows),
  ];
  return FACTS.flatMap((fact) => {
    const own = mislabelled.filter((one) => one.fact === fact);
    if (own.length === 0) return unequal.find((one) => one.fact === fact) ?? [];
    return {
      fact,
      labels: own.flatMap(({ labels }) => labels),
      text: own.map(({ text }) => text).join(', '),
    };
  });
}

const DEFAULT_DELAY = 'constant:1';

/** @param rows those of one protocol */
function findMislabelled(rows: readonly RowDetails[]): Difference[] {
  const readDelay = ({ setup }: RowDetails): string => serializeDelay(setup.system.network.delay);
  // A function may give its own meaning to `delay`, such as the mean of a distribution.
  const followsDelay =
    rows.every(({ ignored }) => !ignored.includes('delay')) &&
    new Set(rows.map(readDelay)).size >= new Set(rows.map(({ point }) => point.delay)).size;
  const describe = (row: RowDetails): Partial<Record<FactName, string | false>> => {
    const { nodes, delay, loss, crashed } = row.point;
    const { system } = row.setup;
    const lost = system.network.loss;
    const down = crashed === undefined ? undefined : countCrashedNodes(system);
    return {
      nodes:
        typeof nodes === 'number' &&
        nodes !== system.nodes &&
        `${system.nodes} nodes where its label says ${nodes}`,
      delays:
        delay !== undefined &&
        (!followsDelay || readDelay(row) === DEFAULT_DELAY) &&
        normalizeDelay(delay) !== readDelay(row) &&
        `delays of ${listFacts(row).delays.text} where its label says ${delay}`,
      network:
        typeof loss === 'number' &&
        typeof lost === 'number' &&
        lost !== loss &&
        `${formatChance(lost)} loss where its label says ${formatChance(loss)}`,
      'faulty nodes':
        down !== crashed && `${down} crashing node${down === 1 ? '' : 's'} where its label says ${crashed}`,
    };
  };
  const { label } = rows[0] as RowDetails;
  const all = rows.map(describe);
  return FACTS.flatMap((fact) => {
    const text = all.find((one) => one[fact])?.[fact];
    return text ? { fact, labels: [label], text: `${label} has ${text}` } : [];
  });
}

function normalizeDelay(delay: number | string): string | null {
  try {
    return serializeDelay(parseDelay(delay));
  } catch {
    return null;
  }
}

const PHRASES = {
  nodes: 'the numbers of nodes differ',
  inputs: 'the inputs differ',
  delays: 'the delays differ',
  network: 'the networks differ',
  'faulty nodes': 'the faulty nodes differ',
  success: 'the deadlines differ',
} as const;

interface DescribedRow {
  readonly row: RowDetails;
  readonly facts: Record<FactName, Fact>;
}

/** Some rows at one point, and the key in which their protocols should agree. */
interface Contrast {
  readonly group: readonly DescribedRow[];
  readonly readKey: (fact: Fact) => unknown;
}

function findUnequalFacts(rows: readonly RowDetails[]): Difference[] {
  // The rows of several calls may have different grids. A fault that a grid does not name is absent.
  const shared = Object.keys(rows[0]?.point ?? {}).filter((name) => rows.every(({ point }) => name in point));
  const names = distinct([...shared, ...FAULTS]);
  const described = rows.map((row) => ({ row, facts: listFacts(row) }));
  const points = [
    ...groupBy(described, ({ row }) => JSON.stringify(names.map((name) => row.point[name] ?? 0))).values(),
  ];
  return FACTS.filter((fact) => fact !== 'messages').flatMap((fact) => {
    const isUnequal = ({ group, readKey }: Contrast): boolean => {
      const keys = Array.from(groupBy(group, ({ row }) => row.label).values(), (own) =>
        distinct(own.map(({ facts }) => readKey(facts[fact])))
          .sort()
          .join(),
      );
      return new Set(keys).size > 1;
    };
    const group = points.flatMap((point) => listContrasts(fact, point)).find(isUnequal)?.group;
    if (group === undefined) return [];
    const listLabels = (own: readonly DescribedRow[]): string[] => distinct(own.map(({ row }) => row.label));
    const parts = Array.from(
      groupBy(group, ({ facts }) =>
        fact === 'success' ? `${facts[fact].key} ms` : facts[fact].text || 'no further faults',
      ),
      ([text, own]) => `${formatList(listLabels(own))}: ${text}`,
    );
    return { fact, labels: listLabels(group), text: `${PHRASES[fact]} (${parts.join('; ')})` };
  });
}

/** Unlike the other facts, this may also differ between the rows of one protocol, as when only a crash keeps it talking. */
function findUnequalCounting(all: readonly RowDetails[]): Difference[] {
  const rows = all.filter(({ totals }) => countUnfinished(totals) === 0);
  // An `until` that no run reaches changes no count.
  if (rows.every(({ totals }) => totals.horizon === null && totals.endings['time limit'] === 0)) return [];
  const protocols = Array.from(
    groupBy(rows, ({ label }) => label),
    ([label, own]) => ({
      label,
      moments: distinct(own.map(describeMoment)).sort().join(' or '),
    }),
  );
  // The grid may vary `until`, as long as it does so for every protocol.
  const rules = distinct(rows.map(findMoment));
  const groups = groupBy(protocols, ({ moments }) => moments);
  if (rules.length === 1 && groups.size === 1) return [];
  const parts = Array.from(groups, ([moments, own]) =>
    groups.size === 1 ? moments : `${formatList(own.map(({ label }) => label))}: ${moments}`,
  );
  const labels = protocols.map(({ label }) => label);
  return [
    { fact: 'messages', labels, text: `the messages are counted in different ways (${parts.join('; ')})` },
  ];
}

/** The inputs of a broadcast cannot be those of consensus. But a user's protocol of either kind can be given its worst ones. */
function listContrasts(fact: FactName, point: readonly DescribedRow[]): Contrast[] {
  const readKey = ({ key }: Fact): string => key;
  // A protocol that stops by itself needs no deadline.
  if (fact === 'success')
    return [{ group: point.filter(({ row }) => row.setup.system.until !== undefined), readKey }];
  if (fact !== 'inputs') return [{ group: point, readKey }];
  const isUsers = ({ row }: DescribedRow): boolean => !specifications.has(row.setup.system.outcomes);
  const byProblem = groupBy(point, ({ row }) => findInputHolders(row.setup.system));
  const couldBeWorst = ({ row: { setup }, facts }: DescribedRow): boolean =>
    facts.inputs.key === WORST_INPUTS ||
    (!specifications.has(setup.system.outcomes) && findInputHolders(setup.system) !== 'none');
  return [
    ...Array.from(byProblem.values(), (group) => ({ group, readKey })),
    // The user's own protocols are about the same values, and may have the same default.
    ...Array.from(byProblem.values(), (group) => ({
      group: group.filter(isUsers),
      readKey: ({ text }: Fact) => text,
    })),
    { group: point.filter(couldBeWorst), readKey: ({ key }) => key === WORST_INPUTS },
  ];
}

/**
 * Two criteria are about the same problem if one accepts the other's run without faults. They then differ if they disagree on that run
 * with fewer decisions, or on a run in which all nodes agree without success.
 */
function findUnequalCriteria(protocols: readonly (readonly RowDetails[])[]): Difference[] {
  for (const rows of protocols) {
    const { label, faultFree } = rows[0] as RowDetails;
    const own = faultFree.setup;
    for (const [other] of protocols) {
      if (other === undefined || other.label === label || !mayDiffer(own, other.setup)) continue;
      const end = faultFree.survey()?.end;
      const isAccepted =
        end &&
        decisionsIn(end).length > 0 &&
        [own, other.setup].every((one) => accepts(one, own.system, end));
      if (!isAccepted) continue;
      for (const witness of listWitnesses(rows, end)) {
        const [byOwn, byOther] = [own, other.setup].map((one) => accepts(one, witness.system, witness.end));
        if (byOwn === byOther) continue;
        const [lenient, strict] = byOwn ? [label, other.label] : [other.label, label];
        const text = `a run in which ${witness.description} is a success for ${lenient}, but not for ${strict}`;
        return [{ fact: 'success', labels: [label, other.label], text }];
      }
    }
  }
  return [];
}

/** False for the same criterion, and for built-in protocols whose inputs show that they solve different problems. */
function mayDiffer(own: Setup, other: Setup): boolean {
  const [one, two] = [own.criterion, other.criterion];
  if (one.source === 'outcome' || one.source !== two.source) return true;
  if (one.source === 'consensus' || one.properties === two.properties) return false;
  return one.source !== 'built-in' || findInputHolders(own.system) === findInputHolders(other.system);
}

/** Judges a run of `system` by the criterion of another setup, which may not understand its states. */
function accepts({ criterion, system: { outcomes, parameters } }: Setup, system: System, end: End): boolean {
  try {
    return runMuted(() => judgeEnd(criterion, { ...system, outcomes, parameters }, end).success);
  } catch {
    return false;
  }
}

interface Witness {
  readonly system: System;
  readonly end: End;
  readonly description: string;
}

/** @param end that of a successful run without faults */
function* listWitnesses(rows: readonly RowDetails[], end: End): Generator<Witness> {
  const { system, settings } = (rows[0] as RowDetails).faultFree.setup;
  // If every message is lost, a node keeps a state in which it knows nothing.
  const isolated = probe(
    { ...system, outcomes: {} },
    1,
    { ...readProbeLimits(settings), until: 0 },
    system.nodes,
  )?.end;
  const forget = (node: NodeEnd, id: number): NodeEnd => ({
    ...node,
    state: isolated?.nodes[id]?.state ?? node.state,
    decided: undefined,
    decisions: [],
  });
  for (let kept = system.nodes; kept > 0; kept--) {
    const nodes = end.nodes.map((node, id) => (id < kept ? node : forget(node, id)));
    const deciders = nodes.filter(({ decided }) => decided !== undefined).length;
    yield {
      system,
      end: { nodes },
      description: `${deciders} of ${system.nodes} nodes decide${deciders === 1 ? 's' : ''}`,
    };
  }
  const row = rows.find(
    ({ totals }) => totals.first.rejected !== undefined && totals.cast?.traitors.length === 0,
  );
  if (row === undefined) return;
  const trial = repeatTrial(row, row.totals.first.rejected as number);
  yield {
    system: { ...row.setup.system, inputs: trial.cast.inputs },
    end: trial.end,
    description: `all nodes decide ${formatList(decisionsIn(trial.end).map(formatInput))}`,
  };
}
