import { formatQuantity } from '../../figures/core/format-text.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { callAnswer, type Finding, formatCall, requireFunction, wrongResult } from '../shared/feedback.js';

/** The two parameters of signed broadcast. The delays are the most rounds that a loyal order and a loyal relay take. */
export interface ChainRules {
  readonly rounds: (traitors: number, orderDelay: number, relayDelay: number) => number;
  /** How many distinct signatures a chain needs in a round. */
  readonly signatures: (round: number, orderDelay: number, relayDelay: number) => number;
}

type Setting = [traitors: number, orderDelay: number, relayDelay: number];

const countTo = (last: number): number[] => listNodes(last).map((i) => i + 1);

const SETTINGS = countTo(4).flatMap((traitors) =>
  countTo(5).flatMap((orderDelay) =>
    countTo(5).map((relayDelay): Setting => [traitors, orderDelay, relayDelay]),
  ),
);

const MAX_COUNT = 1000;

function callForCount(name: string, answer: unknown, ...given: Setting): number {
  const count = callAnswer(name, answer, ...given);
  if (Number.isInteger(count) && Math.abs(count as number) <= MAX_COUNT) return count as number;
  throw wrongResult(formatCall(name, ...given), `a whole number up to ${MAX_COUNT}`, count);
}

const countRounds = (rules: ChainRules, setting: Setting): number =>
  callForCount('myRounds', rules.rounds, ...setting);

const describeSetting = ([traitors, orderDelay, relayDelay]: Setting): string =>
  `With traitors = ${traitors}, orderDelay = ${orderDelay} and relayDelay = ${relayDelay}`;

/**
 * Describes a run that violates IC1 or IC2, if there is one at any number of nodes. The first loyal lieutenant to accept a
 * traitor's order has a chain that only traitors have signed. IC1 holds exactly if its relay is then valid whenever it arrives.
 */
function findViolation(rules: ChainRules, setting: Setting): string | undefined {
  const [traitors, orderDelay, relayDelay] = setting;
  const rounds = countRounds(rules, setting);
  const countNeeded = (round: number): number =>
    callForCount('mySignatures', rules.signatures, round, orderDelay, relayDelay);
  const findRefusal = (signatures: number, arrivals: readonly number[]): string | undefined => {
    const refused = arrivals.find((round) => round > rounds || signatures < countNeeded(round));
    if (refused === undefined) return undefined;
    if (refused > rounds) return `arrives in round ${refused}, after the last round`;
    return `arrives in round ${refused} with ${formatQuantity(signatures, 'signature')}, but needs ${countNeeded(refused)}`;
  };

  const disobeyed = findRefusal(1, countTo(orderDelay));
  if (disobeyed !== undefined)
    return `a loyal commander's order to attack ${disobeyed}. The lieutenants retreat, which violates IC2.`;
  for (const round of countTo(rounds)) {
    const shortest = Math.max(1, countNeeded(round));
    if (shortest > traitors) continue;
    const arrivals = countTo(relayDelay).map((delay) => round + delay);
    const ignored = findRefusal(shortest + 1, arrivals);
    if (ignored !== undefined)
      return `the traitors send attack to A alone, in round ${round} and with ${formatQuantity(shortest, 'signature')}. A accepts it. Its relay ${ignored}. So A attacks and the others retreat, which violates IC1.`;
  }
  return undefined;
}

function checkRules(rules: ChainRules): Finding {
  requireFunction(rules?.rounds, 'myRounds(traitors, orderDelay, relayDelay)');
  requireFunction(rules.signatures, 'mySignatures(round, orderDelay, relayDelay)');
  for (const setting of SETTINGS) {
    const violation = findViolation(rules, setting);
    if (violation !== undefined)
      return { verdict: 'wrong', message: `${describeSetting(setting)}, ${violation}` };
  }
  const passed =
    'IC1 and IC2 hold for 1 to 4 traitors and delays of 1 to 5 rounds, whatever the traitors send';
  for (const setting of SETTINGS) {
    const [traitors, orderDelay, relayDelay] = setting;
    const rounds = countRounds(rules, setting);
    if (rounds <= orderDelay + traitors * relayDelay) continue;
    const message = `${passed}. ${describeSetting(setting)}, you take ${rounds} rounds, but fewer will do.`;
    return { verdict: 'wrong', share: 0.4, message };
  }
  return { verdict: 'right', message: `${passed}, and no rules take fewer rounds.` };
}

/** The rounds and signatures with which the protocol of Dolev and Strong tolerates slow messages. */
export const slowChains = assignment<ChainRules>({ name: 'slowChains', points: 3, checks: checkRules });
