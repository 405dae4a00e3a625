import { type Run, run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, requireFunction } from '../shared/feedback.js';

const TRAITORS = [0, 4];
const LOYAL = [1, 2, 3];
const ROUNDS = [1, 2, 3];
const ROUND_MS = 2;
const MAX_CHAINS = 50;

/** A chain that the traitors send during a round. */
export interface SentChain {
  readonly round: number;
  readonly to: number;
  readonly bit: number;
  readonly signers: readonly number[];
}

/** The check rejects forgeries before the run, so a list of signers can stand for the signatures. */
type Chain = { type: 'Chain'; bit: number; signers: readonly number[] };

/** Names the rule of Dolev and Strong that a chain breaks, if any. */
function findFlaw(signers: readonly number[], round: number): string | null {
  if (signers[0] !== 0) return 'its first signer is not the commander';
  if (new Set(signers).size < signers.length) return 'a node has signed it twice';
  return signers.length < round ? `it needs ${round} signatures in round ${round}` : null;
}

const hastyLieutenant = machine<{ round: number; accepted: number[]; fresh: Chain[] }, Chain>({
  state: () => ({ round: 1, accepted: [], fresh: [] }),
  start(_, node) {
    node.setTimer('round', ROUND_MS);
  },
  on: {
    Chain(me, chain) {
      if (me.accepted.includes(chain.bit) || findFlaw(chain.signers, me.round) !== null) return;
      me.accepted.push(chain.bit);
      me.fresh.push(chain);
    },
  },
  timer: {
    round(me, node) {
      const isQuiet = me.round > 1 && me.fresh.length === 0;
      if (isQuiet || me.round === ROUNDS.length) {
        node.decide(me.accepted.length === 1 ? (me.accepted[0] as number) : 0);
        return;
      }
      for (const chain of me.fresh) {
        for (const to of LOYAL.filter((other) => other !== node.id))
          node.send(to, { ...chain, signers: [...chain.signers, node.id] });
      }
      me.fresh = [];
      me.round += 1;
      node.setTimer('round', ROUND_MS);
    },
  },
});

const createTraitor = (chains: readonly SentChain[]): AnyRole =>
  machine<{ round: number }, Chain>({
    state: () => ({ round: 0 }),
    start(_, node) {
      node.setTimer('round', 0);
    },
    timer: {
      round(me, node) {
        me.round += 1;
        for (const { round, to, bit, signers } of chains) {
          if (round === me.round && (signers.at(-1) ?? 0) === node.id)
            node.send(to, { type: 'Chain', bit, signers });
        }
        if (me.round < ROUNDS.length) node.setTimer('round', ROUND_MS);
      },
    },
  });

function requireChains(answer: unknown): readonly SentChain[] {
  const example = '{ round: 1, to: 2, bit: 0, signers: [0] }';
  if (!Array.isArray(answer) || answer.length > MAX_CHAINS) {
    throw new AnswerError(
      `The check needs a list of at most ${MAX_CHAINS} chains, such as [${example}], but got ${formatValue(answer)}.`,
    );
  }
  for (const chain of answer) {
    const { round, to, bit, signers } = chain ?? {};
    if (ROUNDS.includes(round) && LOYAL.includes(to) && [0, 1].includes(bit) && Array.isArray(signers))
      continue;
    throw new AnswerError(
      `${JSON.stringify(chain)} is not a chain such as ${example}. The rounds and the loyal lieutenants are both numbered 1 to 3.`,
    );
  }
  return answer;
}

function runAttack(chains: readonly SentChain[]): Run {
  const byzantine = Object.fromEntries(TRAITORS.map((node) => [node, createTraitor(chains)]));
  return run(system({ name: 'early stopping', nodes: 5, role: hastyLieutenant, faults: { byzantine } }));
}

function checkAttack(chains: readonly SentChain[]): Finding {
  const forged = chains.flatMap(({ signers }) => signers).filter((signer) => !TRAITORS.includes(signer));
  if (forged.length > 0) {
    return {
      verdict: 'known mistake',
      message: `The traitors are nodes 0 and 4, and cannot sign for ${formatValue(forged[0])}. Use only their own signatures.`,
    };
  }
  const attacked = runAttack(chains);
  const decisions = LOYAL.map((node) => attacked.end.nodes[node]?.decided);
  const evidence = {
    run: attacked,
    names: ['commander 0', 'node 1', 'node 2', 'node 3', 'node 4'],
    diagram: {
      label: (message: unknown) => `${(message as Chain).bit} [${(message as Chain).signers}]`,
      timerNames: false,
    },
  };
  if (new Set(decisions).size > 1)
    return { verdict: 'right', message: `Lieutenants 1 to 3 decide ${decisions.join(', ')}.`, ...evidence };
  const ignored = chains.find(({ signers, round }) => findFlaw(signers, round) !== null);
  const lastRounds = LOYAL.map(
    (node) => (attacked.end.nodes[node]?.state as { round: number } | undefined)?.round,
  );
  const reason = ignored
    ? ` Node ${ignored.to} ignores your chain [${ignored.signers.join(', ')}], because ${findFlaw(ignored.signers, ignored.round)}.`
    : ` Lieutenants 1 to 3 stop after rounds ${lastRounds.join(', ')}.`;
  return {
    verdict: ignored ? 'known mistake' : 'wrong',
    message: `All loyal lieutenants decide ${decisions[0]}.${reason}`,
    ...evidence,
  };
}

/** Chains with which two traitors split a version of Dolev and Strong's protocol that stops after a quiet round. */
export const breakEarlyStopping = assignment<() => readonly SentChain[]>({
  name: 'breakEarlyStopping',
  points: 3,
  checks: (answer) => {
    requireFunction(answer, 'myChains()');
    return checkAttack(requireChains(answer()));
  },
});

/** Like the retired {@link breakEarlyStopping}, but the notebook's late order with one more signer is not enough. */
export const splitEarlyStopping = assignment<() => readonly SentChain[]>({
  name: 'splitEarlyStopping',
  points: 0,
  checks: (answer) => {
    requireFunction(answer, 'myChains()');
    const chains = requireChains(answer());
    const found = checkAttack(chains);
    const early = chains.filter(({ round, signers }) => round === 1 && findFlaw(signers, round) === null);
    const omitted = LOYAL.find((node) => !early.some(({ to }) => to === node));
    if (found.verdict !== 'right' || omitted === undefined) return found;
    const message = `${found.message} That violates IC1, but lieutenant ${omitted} accepts no order in round 1.`;
    return { ...found, verdict: 'wrong', message };
  },
});
