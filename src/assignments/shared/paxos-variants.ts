/* Paxos with separate leaders and acceptors, one of whose rules an assignment changes. */

import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { type System, system } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { scriptedRun } from '../../play/scripted-run.js';
import { type Accepted, Begin, Collect, type PaxosMessage } from '../../protocols/paxos/paxos.js';
import { formatList } from '../../util/text/format-text.js';
import { AnswerError, describeResult, type Finding, requireFunction } from './feedback.js';

/** Selects the value to propose from the reported proposals, which are in order of arrival. */
export type PickValue = (reports: readonly Accepted[], own: Value) => Value;

/** The rule of Paxos. Of two reports with the same round, the first is kept. */
export const pickHighest: PickValue = (reports, own) =>
  reports.toSorted((a, b) => b.round - a.round)[0]?.value ?? own;

export interface Variant {
  /** One per leader. Leader i has round i, and no other. */
  readonly inputs: readonly string[];
  readonly acceptors: number;
  readonly acceptor: AnyRole;
  readonly pickValue: PickValue;
}

interface Leader {
  phase: 'collecting' | 'proposing' | 'done';
  /** The acceptors that have replied in this phase. */
  replied: number[];
  reports: Accepted[];
}

const nameAcceptors = (count: number): string[] => [...'ABCDE'].slice(0, count);

const nameVariantNodes = ({ inputs, acceptors }: Variant): string[] => [
  ...inputs.map((_, i) => `leader ${i + 1}`),
  ...nameAcceptors(acceptors),
];

function createVariantSystem(variant: Variant): System {
  const { inputs, acceptors, acceptor } = variant;
  const leaders = inputs.map(() => createLeader(variant));
  return system({
    nodes: inputs.length + acceptors,
    role: (id) => leaders[id] ?? acceptor,
    inputs: [...inputs, ...nameAcceptors(acceptors).map(() => null)],
  });
}

function createLeader(variant: Variant): AnyRole {
  const { inputs, acceptors, pickValue } = variant;
  const recipients = Array.from({ length: acceptors }, (_, i) => inputs.length + i);
  const hasQuorum = ({ replied }: Leader): boolean => replied.length > acceptors / 2;
  return machine<Leader, PaxosMessage, Value>({
    state: () => ({ phase: 'collecting', replied: [], reports: [] }),
    start(_, node) {
      for (const to of recipients) node.send(to, Collect(node.id + 1));
    },
    on: {
      Last(me, { accepted }, from, node) {
        if (me.phase !== 'collecting' || me.replied.includes(from)) return;
        me.replied = [...me.replied, from].sort();
        if (accepted !== null) me.reports.push(accepted);
        if (!hasQuorum(me)) return;
        const value = pickValue(me.reports, node.input);
        for (const to of recipients) node.send(to, Begin(node.id + 1, value));
        Object.assign(me, { phase: 'proposing', replied: [], reports: [] });
      },
      Accept(me, { value }, from, node) {
        if (me.phase !== 'proposing' || me.replied.includes(from)) return;
        me.replied = [...me.replied, from].sort();
        if (!hasQuorum(me)) return;
        node.decide(value);
        Object.assign(me, { phase: 'done', replied: [] });
      },
    },
  });
}

/** Pairs of a leader and an acceptor, by name, between which no message arrives. */
export type BrokenLinks = readonly (readonly [leader: string, acceptor: string])[];

/** Cuts two leaders off from two different acceptors. */
export function drawBrokenLinks(
  [first, second]: readonly [string, string],
  acceptors: number,
  draw: (below: number) => number,
): BrokenLinks {
  const names = nameAcceptors(acceptors);
  const [one] = names.splice(draw(names.length), 1);
  return [
    [first, one as string],
    [second, names[draw(names.length)] as string],
  ];
}

export const describeBrokenLinks = (links: BrokenLinks): string =>
  `no message arrives ${links.map(([leader, acceptor]) => `between ${leader} and ${acceptor}`).join(', or ')}.`;

/** Passes a script for `scriptedRun` that avoids the broken links, and in which two leaders decide different values. */
export function checkBreakingScript(
  answer: () => readonly string[],
  variant: Variant,
  links: BrokenLinks,
): Finding {
  requireFunction(answer, 'script()');
  const script: unknown = answer();
  if (!Array.isArray(script)) {
    throw new AnswerError(
      `The script must be an array of lines, such as ['leader 1 -> A, B: Collect'], but is ${describeResult(script)}.`,
    );
  }
  const names = nameVariantNodes(variant);
  const run = scriptedRun(createVariantSystem(variant), script, { names });
  const evidence = run.events.length > 0 ? { run, names } : {};
  const used = links.find((link) =>
    run.messages.some(
      ({ from, to, arrived }) =>
        arrived !== null && link.every((name) => [names[from], names[to]].includes(name)),
    ),
  );
  if (used !== undefined) {
    const message = `Your script delivers a message between ${formatList(used)}, but that link is down.`;
    return { verdict: 'wrong', message, ...evidence };
  }
  const crashed = run.events.some(({ kind, node }) => kind === 'recover' && node < variant.inputs.length);
  if (crashed) {
    const message =
      'Your script restarts a leader, which then reuses its round. Here a leader that crashes stays down.';
    return { verdict: 'wrong', message, ...evidence };
  }
  const deciders = run.events.filter(({ decided }) => decided !== undefined);
  const summary = formatList(deciders.map(({ node, decided }) => `${names[node]} decides ${decided}`));
  if (new Set(deciders.map(({ decided }) => decided)).size > 1) {
    return { verdict: 'right', message: `In your run, ${summary}.`, ...evidence };
  }
  const message =
    deciders.length < 2
      ? `In your run, ${summary ? `only ${summary}` : 'nobody decides'}. Two leaders must decide, and each needs Accept messages from a majority.`
      : `In your run, ${summary}, so they agree. Look at the reports on which the later leader bases its proposal.`;
  return { verdict: 'wrong', message, ...evidence };
}
