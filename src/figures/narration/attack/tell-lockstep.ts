/* Tells an attack on a protocol of `inRounds` as its pseudocode reads: who says what, and what each node makes of it. */
import type { Run, RunEvent } from '../../../engines/results/run-record.js';
import type { RoundState } from '../../../model/in-rounds.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import { capitalize, truncate } from '../../core/format-text.js';
import { diffStates } from '../describe-value.js';
import { readRoundState } from '../round-states.js';
import { joinPhrases, type Wording } from './wording.js';

const MAX_VALUE_LENGTH = 60;

/** Returns the sentences of each round. Round 1 is at index 0. */
export function tellLockstep(run: Run, words: Wording): string[][] {
  const endings = run.events.filter(({ kind }) => kind === 'timer');
  const rounds = groupBy(endings, ({ before }) => readRoundState(before)?.currentRound);
  return Array.from(rounds.values(), (events) => {
    const byNode = new Map(events.map((event) => [event.node, event]));
    const loyal = [...byNode.keys()].sort((a, b) => a - b);
    const getHeard = (node: number, from: number): Value =>
      (readRoundState((byNode.get(node) as RunEvent).before) as RoundState).heardSoFar[from] as Value;

    const said = words.clauses(loyal, (node, isPlural) => {
      const value = getHeard(node, node);
      return value === null ? '' : `${isPlural ? 'say' : 'says'} ${words.value(value)}`;
    });
    const lies = run.byzantine.map((traitor) => {
      const audiences = [...groupBy(loyal, (node) => JSON.stringify(getHeard(node, traitor))).values()];
      const told = audiences.map((nodes) => {
        const value = getHeard(nodes[0] as number, traitor);
        const what = value === null ? 'nothing' : words.value(value);
        return audiences.length === 1 && value === null ? what : `${what} to ${words.nodes(nodes)}`;
      });
      return `${words.nodes([traitor])}, a traitor, says ${joinPhrases(told)}`;
    });
    const reactions = words.clauses(loyal, (node, isPlural) =>
      tellReaction(byNode.get(node) as RunEvent, isPlural, words),
    );
    return [said.length > 0 ? said.join('; ') : 'no loyal node says anything', ...lies, ...reactions].map(
      (sentence) => `${capitalize(sentence)}.`,
    );
  });
}

function tellReaction({ before, after, decided }: RunEvent, isPlural: boolean, words: Wording): string {
  const [first, second] = [before, after].map(readRoundState);
  const s = isPlural ? '' : 's';
  const changes = diffStates(first?.own, second?.own).map(
    ({ path, after: value }) => `${path} to ${truncate(words.value(value), MAX_VALUE_LENGTH)}`,
  );
  return joinPhrases([
    `hear${s} ${words.value(first?.heardSoFar ?? [])}`,
    ...(changes.length > 0 ? [`set${s} ${formatList(changes)}`] : []),
    ...(decided === undefined ? [] : [`decide${s} ${words.value(decided)}`]),
  ]);
}
