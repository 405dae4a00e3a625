/* Tells an attack on a protocol of `inRounds` as its pseudocode reads: who says what, and what each node makes of it. */

import type { RoundCrash } from '../../../engines/fuzz/timed/attack-record.js';
import type { Run, RunEvent } from '../../../engines/results/run-record.js';
import type { RoundMessage, RoundState } from '../../../model/in-rounds.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { capitalize, truncate } from '../../core/format-text.js';
import { diffStates } from '../describe-value.js';
import { readRoundState } from '../round-states.js';
import { joinPhrases, type Wording } from './wording.js';

const MAX_VALUE_LENGTH = 60;

/** Returns the sentences of each round. Round 1 is at index 0. */
export function tellLockstep(run: Run, crashes: readonly RoundCrash[], words: Wording): string[][] {
  const endings = run.events.filter(({ kind }) => kind === 'timer');
  const rounds = groupBy(endings, ({ before }) => readRoundState(before)?.currentRound);
  const messagesByRound = groupBy(
    run.messages.filter(({ from }) => !run.byzantine.includes(from)),
    ({ message }) => (message as unknown as RoundMessage).round,
  );
  return Array.from(rounds, ([round, events]) => {
    const byNode = new Map(events.map((event) => [event.node, event]));
    const loyal = [...byNode.keys()].sort((a, b) => a - b);
    const getHeard = (node: number, from: number): Value =>
      (readRoundState((byNode.get(node) as RunEvent).before) as RoundState).heardSoFar[from] as Value;

    const sent = groupBy(messagesByRound.get(round as number) ?? [], ({ from }) => from);
    const speakers = [...sent.keys()].sort((a, b) => a - b);
    const said = words.clauses(speakers, (node, isPlural) => {
      const [first] = sent.get(node) ?? [];
      const value = (first?.message as unknown as RoundMessage | undefined)?.value ?? null;
      return `${isPlural ? 'say' : 'says'} ${words.value(value)}`;
    });
    const own = crashes.filter((crash) => crash.round === round);
    const early = own.filter(({ moment }) => moment === 'starting' || moment === 'sending');
    const losses = speakers.flatMap((from) => {
      const lost = (sent.get(from) ?? []).filter((one) => one.lost).map(({ to }) => to);
      if (lost.length === 0 || early.some(({ node }) => node === from)) return [];
      return `the message${lost.length > 1 ? 's' : ''} from ${words.nodes([from])} to ${words.nodes(lost)} ${lost.length > 1 ? 'are' : 'is'} lost`;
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
    return [
      said.length > 0 ? said.join('; ') : `no ${run.byzantine.length > 0 ? 'loyal ' : ''}node says anything`,
      ...lies,
      ...early.map((crash) => tellCrash(crash, run, words)),
      ...losses,
      ...reactions,
      ...own.filter((crash) => !early.includes(crash)).map((crash) => tellCrash(crash, run, words)),
    ].map((sentence) => `${capitalize(sentence)}.`);
  });
}

function tellCrash({ node, moment, reached = [] }: RoundCrash, run: Run, words: Wording): string {
  const audience = reached.length === run.nodes - 1 ? 'all the others' : `only ${words.nodes(reached)}`;
  const moments = {
    starting: 'as it starts',
    sending: `while sending, and reaches ${reached.length === 0 ? 'nobody' : audience}`,
    'before deciding': 'just before it would decide',
    'after deciding': 'just after it decides',
  };
  return `${words.nodes([node])} crashes ${moments[moment]}`;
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
