/* The assignments of notebooks 00 to 08b that ask for a function. The oracles enumerate what a formula summarizes. */
import { isDeepStrictEqual } from 'node:util';
import type { Subject } from '../subject.ts';

const listIntegers = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

const listTuples = <Item>(items: readonly Item[], length: number): Item[][] =>
  length === 0 ? [[]] : listTuples(items, length - 1).flatMap((rest) => items.map((item) => [...rest, item]));

const listSequences = <Item>(items: readonly Item[], maxLength: number): Item[][] =>
  listIntegers(0, maxLength).flatMap((length) => listTuples(items, length));

const listSubsets = (nodes: number, size: number): number[][] =>
  listTuples([false, true], nodes)
    .map((flags) => flags.flatMap((isMember, node) => (isMember ? [node] : [])))
    .filter((subset) => subset.length === size);

type Example = readonly [given: unknown[], expected: unknown];

/** Creates an oracle that compares an answer with examples, which are listed on first use. */
function judgeBy(
  listExamples: () => Iterable<Example>,
  matches: (result: never, expected: never) => boolean = isDeepStrictEqual,
): Subject['oracle'] {
  let examples: Example[] | undefined;
  return (answer: (...given: unknown[]) => never) => {
    examples ??= [...listExamples()];
    const failed = examples.find(([given, expected]) => !matches(answer(...given), expected as never));
    return failed === undefined || `It is wrong for the arguments ${JSON.stringify(failed[0])}.`;
  };
}

const isClose = (result: number, expected: number): boolean => Math.abs(result - expected) < 1e-10;

/** Derives the safe action from the coordinator's decisions in all executions that give the same replies. */
function* listSafeActions(): Iterable<Example> {
  const statuses = {
    commit: ['commit', 'uncertain', 'silent'],
    abort: ['abort', 'uncertain', 'silent', 'not voted'],
  };
  const decisions = new Map<string, string[]>();
  for (const [decision, possible] of Object.entries(statuses))
    for (const replies of listSequences(possible, 5).slice(1))
      decisions.set(replies.join(), [...(decisions.get(replies.join()) ?? []), decision]);
  for (const [replies, possible] of decisions)
    yield [[replies.split(',')], possible.length === 1 ? possible[0] : 'wait'];
}

function* listChosenValues(): Iterable<Example> {
  for (const nodes of listIntegers(1, 5))
    for (const values of [
      ['tea', 'tea'],
      ['tea', 'coffee'],
    ]) {
      const acceptors = [...'ABCDE'].slice(0, nodes);
      const votes = values.flatMap((value, i) =>
        acceptors.slice(0, 3).map((acceptor) => ({ acceptor, round: i + 1, value })),
      );
      const quorums = listSubsets(nodes, Math.floor(nodes / 2) + 1);
      for (const accepts of listSequences(votes, 4)) {
        const hasVoted = (node: number, round: number) =>
          accepts.some((one) => one.acceptor === acceptors[node] && one.round === round);
        const [first, second] = [1, 2].map((round) =>
          quorums.some((quorum) => quorum.every((node) => hasVoted(node, round))),
        );
        // In Paxos, no later round proposes another value than the chosen one.
        if (first && accepts.some(({ value }) => value !== values[0])) continue;
        yield [[accepts, nodes], first ? values[0] : second ? values[1] : null];
      }
    }
}

function* listRoundOutcomes(): Iterable<Example> {
  for (const nodes of listIntegers(1, 10))
    for (let f = 0; 2 * f < nodes; f++)
      for (const proposers of listIntegers(0, nodes)) {
        const outcomes = listSubsets(nodes, nodes - f).map((counted) => {
          const ones = counted.filter((node) => node < proposers).length;
          return ones > f ? 'decide' : ones > 0 ? 'adopt' : 'toss';
        });
        yield [[nodes, f, proposers], new Set(outcomes)];
      }
}

const judgeConsistency = judgeBy(function* () {
  for (const leaders of [2, 3])
    for (const values of listTuples([undefined, 'x', 'y', 'z'], leaders)) {
      const nodes = [...values, undefined, undefined, undefined].map((decided) => ({
        decided,
        decisions: decided ? [decided] : [],
      }));
      yield [[{ nodes }], !values.some((one) => values.some((other) => one && other && one !== other))];
    }
});

export const subjects: Subject[] = [
  {
    id: 'countMessages',
    designs: {
      conditional: "const answer = (count) => count + (count === 1 ? ' message' : ' messages');",
      ranges: "const answer = (count) => count + ' message' + (count < 1 || count > 1 ? 's' : '');",
    },
    oracle: judgeBy(() =>
      listIntegers(0, 200).map((count) => [[count], `${count} messages`.replace(/^1 .*/, '1 message')]),
    ),
  },
  {
    id: 'liveIds',
    designs: {
      methods: 'const answer = (servers) => servers.filter((one) => !one.crashed).map((one) => one.id);',
      loop: `function answer(servers) {
        const ids = [];
        for (let i = 0; i < servers.length; i += 1) if (!servers[i].crashed) ids.push(servers[i].id);
        return ids;
      }`,
    },
    oracle: judgeBy(function* () {
      const ids = [3, 0, 12, 5, 1];
      for (const flags of listSequences([false, true], ids.length))
        yield [
          [flags.map((crashed, i) => ({ id: ids[i], crashed }))],
          ids.filter((_, i) => flags[i] === false),
        ];
    }),
  },
  {
    id: 'addVoter',
    designs: {
      spread: `const answer = (poll, voter) =>
        poll.voters.includes(voter) ? poll : { ...poll, voters: [...poll.voters, voter] };`,
      loop: `function answer({ question, voters }, voter) {
        let isListed = false;
        for (let i = 0; i < voters.length; i += 1) if (voters[i] === voter) isListed = true;
        return { question, voters: isListed ? voters : voters.concat([voter]) };
      }`,
    },
    oracle: judgeBy(function* () {
      const createPoll = (voters: number[]) =>
        Object.freeze({ question: 'why?', voters: Object.freeze([...new Set(voters)]) });
      for (const voters of listSequences([0, 1, 2, 7], 4))
        for (const voter of [0, 1, 2, 7]) yield [[createPoll(voters), voter], createPoll([...voters, voter])];
    }),
  },
  {
    id: 'readTimeout',
    designs: {
      operators: 'const answer = (settings) => settings.network?.timeout ?? 10;',
      conditions: 'const answer = ({ network }) => (network && network.timeout >= 0 ? network.timeout : 10);',
    },
    oracle: judgeBy(function* () {
      for (const settings of [{}, { network: {} }, { network: { timeout: undefined } }])
        yield [[settings], 10];
      for (const timeout of listIntegers(0, 50)) yield [[{ network: { timeout } }], timeout];
    }),
  },
  {
    id: 'allRecorded',
    designs: {
      formula: 'const answer = (nodes, loss) => (1 - loss) ** (nodes * (nodes - 1));',
      'node by node': `function answer(nodes, loss) {
        let chance = 1;
        for (let node = 0; node < nodes; node += 1) chance *= Math.pow(1 - loss, nodes - 1);
        return chance;
      }`,
    },
    oracle: judgeBy(function* () {
      for (const nodes of listIntegers(2, 15)) {
        const channels = listTuples(listIntegers(1, nodes), 2).filter(([from, to]) => from !== to);
        for (const loss of listIntegers(0, 50).map((step) => step / 50))
          yield [[nodes, loss], channels.reduce((chance) => chance - chance * loss, 1)];
      }
    }, isClose),
  },
  {
    id: 'afterAsking',
    designs: {
      cases: `function answer(replies) {
        if (replies.includes('commit')) return 'commit';
        return replies.some((reply) => reply === 'abort' || reply === 'not voted') ? 'abort' : 'wait';
      }`,
      'first informative reply': `function answer(replies) {
        for (let i = 0; i < replies.length; i += 1) {
          if (['uncertain', 'silent'].includes(replies[i])) continue;
          return replies[i] === 'commit' ? 'commit' : 'abort';
        }
        return 'wait';
      }`,
    },
    oracle: judgeBy(listSafeActions),
  },
  {
    id: 'oneValue',
    designs: {
      set: 'const holds = ({ nodes }) => new Set(nodes.flatMap(({ decisions }) => decisions)).size <= 1;',
      'first decision': `function holds({ nodes }) {
        const values = nodes.map(({ decided }) => decided).filter((value) => value !== undefined);
        return values.every((value) => value === values[0]);
      }`,
      pairs: `const agree = (a, b) => a.decided === undefined || b.decided === undefined || a.decided === b.decided;
      const holds = ({ nodes }) => agree(nodes[0], nodes[1]) && agree(nodes[1], nodes[2]) && agree(nodes[0], nodes[2]);`,
    },
    argument: "always('one value', holds)",
    oracle: ({ holds }: { holds: never }) => judgeConsistency(holds),
    sample: 15,
  },
  {
    id: 'decidedValue',
    designs: {
      sets: `function answer(accepts, nodes) {
        const count = (round) => new Set(accepts.filter((one) => one.round === round).map((one) => one.acceptor)).size;
        return accepts.find(({ round }) => count(round) > nodes / 2)?.value ?? null;
      }`,
      learner: `function answer(accepts, nodes) {
        const voters = {};
        for (const { acceptor, round, value } of accepts) {
          voters[round] ??= [];
          if (voters[round].every((voter) => voter !== acceptor)) voters[round].push(acceptor);
          if (voters[round].length >= Math.floor(nodes / 2) + 1) return value;
        }
        return null;
      }`,
      'duplicates first': `function answer(accepts, nodes) {
        const distinct = [];
        for (const one of accepts)
          if (!distinct.some((old) => old.round === one.round && old.acceptor === one.acceptor)) distinct.push(one);
        const chosen = distinct.filter((one) => 2 * distinct.filter(({ round }) => round === one.round).length > nodes);
        return chosen.length > 0 ? chosen[0].value : null;
      }`,
    },
    oracle: judgeBy(listChosenValues),
  },
  {
    id: 'safeQuorums',
    designs: {
      sum: 'const answer = (lasts, accepts, nodes) => lasts + accepts > nodes;',
      overlap: 'const answer = (lasts, accepts, nodes) => Math.max(0, lasts - (nodes - accepts)) >= 1;',
    },
    oracle: judgeBy(function* () {
      for (const nodes of listIntegers(1, 8))
        for (const [lasts, accepts] of listTuples(listIntegers(1, nodes), 2)) {
          const voters = listSubsets(nodes, accepts!);
          const meetsAll = (asked: number[]) => voters.every((set) => set.some((one) => asked.includes(one)));
          yield [[lasts, accepts, nodes], listSubsets(nodes, lasts!).every(meetsAll)];
        }
    }),
  },
  {
    id: 'stillDuelling',
    designs: {
      formula: 'const answer = (faces, rounds) => (1 / faces) ** (rounds - 1);',
      recursion: 'const answer = (faces, rounds) => (rounds <= 1 ? 1 : answer(faces, rounds - 1) / faces);',
    },
    oracle: judgeBy(function* () {
      for (const [faces, rounds] of listTuples(listIntegers(1, 6), 2)) {
        const duels = listTuples(listIntegers(0, faces! - 1), rounds! - 1);
        yield [
          [faces, rounds],
          duels.filter((rolls) => rolls.every((roll) => roll === 0)).length / duels.length,
        ];
      }
    }, isClose),
  },
  {
    id: 'nextRound',
    designs: {
      formula:
        'const answer = (node, nodes, newest) => node + 1 + nodes * Math.ceil((newest - node) / nodes);',
      loop: `function answer(node, nodes, newest) {
        let round = node + 1;
        while (round <= newest) round += nodes;
        return round;
      }`,
      remainder:
        'const answer = (node, nodes, newest) => newest + 1 + ((node + nodes - (newest % nodes)) % nodes);',
    },
    oracle: judgeBy(function* () {
      for (const nodes of listIntegers(1, 9)) {
        const owners = [null, ...listIntegers(0, 60).flatMap(() => listIntegers(0, nodes - 1))];
        for (const node of listIntegers(0, nodes - 1))
          for (const newest of listIntegers(0, 50))
            yield [[node, nodes, newest], owners.indexOf(node, newest + 1)];
      }
    }),
  },
  {
    id: 'steadyMessages',
    designs: {
      formula: 'const answer = (nodes, entries) => (nodes - 1) * (3 * entries + 2);',
      'first entry apart':
        'const answer = (nodes, entries) => 5 * (nodes - 1) + 3 * (nodes - 1) * (entries - 1);',
    },
    oracle: judgeBy(function* () {
      for (const [nodes, entries] of listTuples(listIntegers(1, 15), 2)) {
        const types = [
          'Collect',
          'Last',
          ...listIntegers(1, entries!).flatMap(() => ['Begin', 'Accept', 'Success']),
        ];
        yield [[nodes, entries], listIntegers(2, nodes!).flatMap(() => types).length];
      }
    }),
  },
  {
    id: 'roundOutcomes',
    designs: {
      thresholds: `function answer(nodes, f, proposers) {
        const outcomes = [proposers > f ? 'decide' : 'toss'];
        if (proposers > 0 && proposers <= 2 * f) outcomes.push('adopt');
        return outcomes;
      }`,
      loop: `function answer(nodes, f, proposers) {
        const outcomes = [];
        for (let ones = Math.max(0, proposers - f); ones <= Math.min(proposers, nodes - f); ones += 1)
          outcomes.push(ones > f ? 'decide' : ones > 0 ? 'adopt' : 'toss');
        return outcomes;
      }`,
    },
    oracle: judgeBy(listRoundOutcomes, (result: string[], expected) =>
      isDeepStrictEqual(new Set(result), expected),
    ),
  },
];
