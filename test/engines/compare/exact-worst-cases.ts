/*
 * The exact worst case of some protocols under loss, over all inputs, all positions of one traitor and all its fixed lies. It is
 * computed from the protocols' rules, without the library. `npm run bench -- worst-case` uses it too.
 */

/** The probability that each loyal node holds 1, independently of the others. */
type Chances = readonly number[];

const count = (length: number): number[] => Array.from({ length }, (_, i) => i);
const multiply = (factors: Chances): number => factors.reduce((a, b) => a * b, 1);
const allOne = (chances: Chances): number => multiply(chances);
const allZero = (chances: Chances): number => multiply(chances.map((chance) => 1 - chance));

/** Lists all lists of this length over 0, 1, … below `base`. The first item changes fastest. */
const listChoices = (length: number, base = 2): number[][] =>
  count(base ** length).map((code) => count(length).map((i) => Math.floor(code / base ** i) % base));

/** Returns the probabilities that none, one, two, … of some independent events happen. */
function countEvents(chances: Chances): number[] {
  let law = [1];
  for (const chance of chances)
    law = [...law, 0].map((own, k, earlier) => own * (1 - chance) + (earlier[k - 1] ?? 0) * chance);
  return law;
}

const exceed = (limit: number, chances: Chances): number =>
  countEvents(chances).reduce((total, own, k) => total + (k > limit ? own : 0), 0);

/** The probability that node `me` hears each loyal node vote for `bit`. It always hears itself. */
const hear = (votes: Chances, me: number, bit: number, loss: number): number[] =>
  votes.map((vote, from) => Number(vote === bit) * (from === me ? 1 : 1 - loss));

/** Equal inputs must be decided, and mixed ones allow either bit. */
const judge = (inputs: Chances, zero: number, one: number): number =>
  (inputs.includes(0) ? zero : 0) + (inputs.includes(1) ? one : 0);

/** A node decides 1 if more than half of all nodes vote for it. */
export function findWorstVote(nodes: number, loss: number): number {
  const rates = listChoices(nodes - 1).flatMap((inputs) =>
    listChoices(nodes - 1).map((lies) => {
      const decided = lies.map((lie, me) => exceed(nodes / 2, [...hear(inputs, me, 1, loss), lie]));
      return judge(inputs, allZero(decided), allOne(decided));
    }),
  );
  return Math.min(...rates);
}

/** OM(1), in which silence and ties count as 0. */
export function findWorstOralMessages(nodes: number, loss: number): number {
  const decide = (held: Chances, lies: Chances = []): number[] =>
    held.map((_, me) => exceed((nodes - 1) / 2, [...hear(held, me, 1, loss), lies[me] ?? 0]));
  const ofCommander = listChoices(nodes - 1).map((held) => allZero(decide(held)) + allOne(decide(held)));
  // A loyal commander's 0 always wins, and its 1 reaches only some lieutenants.
  const ofLieutenant = listChoices(nodes - 2).map((lies) =>
    listChoices(nodes - 2).reduce(
      (total, held) =>
        total + multiply(held.map((bit) => (bit ? 1 - loss : loss))) * allOne(decide(held, lies)),
      0,
    ),
  );
  return Math.min(...ofCommander, ...ofLieutenant);
}

/** One possible word of the king, with its probability, and the loyal nodes' values after it. */
type Branch = readonly [number, Chances];

/**
 * The phase king with two phases. A node keeps its majority if that has more than n/2 + 1 votes, and else takes the king's value, or 0.
 *
 * @param missingVote whether a missing vote counts as 0, or not at all. In the second case, a traitor has a third thing to say.
 */
export function findWorstKing(nodes: number, loss: number, missingVote: 'zero' | 'nothing'): number {
  const loyal = nodes - 1;
  const vectors = listChoices(loyal);

  function tally(votes: Chances, me: number, lie: number) {
    const [zeros, ones] = [0, 1].map((bit) =>
      countEvents([...hear(votes, me, bit, loss), Number(lie === bit)]),
    );
    const result = { one: 0, unsure: 0, unsureOne: 0 };
    for (const [heardZeros, chanceOfZeros] of (zeros as number[]).entries())
      for (const [forOne, chanceOfOnes] of (ones as number[]).entries()) {
        const forZero = missingVote === 'zero' ? nodes - forOne : heardZeros;
        const chance = chanceOfZeros * chanceOfOnes;
        const isUnsure = Math.max(forZero, forOne) <= nodes / 2 + 1;
        if (forOne > forZero) result.one += chance;
        if (isUnsure) result.unsure += chance;
        if (isUnsure && forOne > forZero) result.unsureOne += chance;
      }
    return result;
  }
  const tallies = vectors.map((votes) =>
    count(loyal).map((me) => count(3).map((lie) => tally(votes, me, lie))),
  );

  /** Lists what the traitor can do in a phase, each as a function of the vector of values. `king` is a loyal node, or null. */
  function listPhases(king: number | null): ((vector: number) => Branch[])[] {
    return listChoices(loyal, missingVote === 'zero' ? 2 : 3).flatMap((lies) => {
      const counted = tallies.map((own) => lies.map((lie, me) => own[me]?.[lie] as ReturnType<typeof tally>));
      const obey = (vector: number, orders: Chances): number[] =>
        (counted[vector] ?? []).map(
          ({ one, unsure, unsureOne }, me) => one - unsureOne + unsure * (orders[me] as number),
        );
      if (king === null)
        return vectors.map((orders) => (vector: number): Branch[] => [[1, obey(vector, orders)]]);
      return (vector: number): Branch[] =>
        [0, 1].map((bit) => {
          const one = counted[vector]?.[king]?.one as number;
          return [bit ? one : 1 - one, obey(vector, Array(loyal).fill(bit * (1 - loss))).with(king, bit)];
        });
    });
  }
  const weigh = (branches: readonly Branch[], read: (chances: Chances) => number): number =>
    branches.reduce((total, [chance, values]) => total + chance * read(values), 0);

  /** Returns the probability of each vector. */
  function spread(branches: readonly Branch[]): Float64Array {
    const law = new Float64Array(vectors.length);
    for (const [chance, values] of branches) {
      let part = [chance];
      for (const one of values)
        part = part.map((own) => own * (1 - one)).concat(part.map((own) => own * one));
      for (const [vector, own] of part.entries()) law[vector] = (law[vector] as number) + own;
    }
    return law;
  }

  let worst = 1;
  for (const kings of [
    [null, 0],
    [0, null],
    [0, 1],
  ] as const) {
    const firsts = listPhases(kings[0]);
    const endings = listPhases(kings[1]).map((phase) =>
      vectors
        .map((_, vector) => phase(vector))
        .map((end) => [weigh(end, allZero), weigh(end, allOne)] as const),
    );
    for (const [vector, inputs] of vectors.entries()) {
      // The nodes that are never king are interchangeable, so their inputs may be sorted.
      const others = inputs.slice(kings.filter((king) => king !== null).length);
      if (others.join() !== others.toSorted().join()) continue;
      const successes = endings.map((ends) => Float64Array.from(ends, (end) => judge(inputs, ...end)));
      for (const phase of firsts) worst = Math.min(worst, findLeastProduct(spread(phase(vector)), successes));
    }
  }
  return worst;
}

function findLeastProduct(law: Float64Array, successes: readonly Float64Array[]): number {
  let least = 1;
  for (const own of successes) {
    let total = 0;
    for (let i = 0; i < law.length && total < least; i++) total += (law[i] as number) * (own[i] as number);
    least = Math.min(least, total);
  }
  return least;
}

/**
 * The lowest chance that flooding the least of bits ends in agreement, over all inputs and all ways in which node 0 can crash. The nodes
 * are alike, so which one crashes makes no difference. A state is the set of nodes that hold a 0.
 */
export function findWorstFloodingCrash(nodes: number, rounds: number, loss: number): number {
  const everyone = 2 ** nodes - 1;
  const ids = Array.from({ length: nodes }, (_, id) => id);
  const has = (set: number, id: number) => ((set >> id) & 1) === 1;
  function agree(zeros: number, round: number, crashRound: number, reached: number): number {
    const survivors = crashRound > rounds ? everyone : everyone - 1;
    if (round > rounds) return Number([0, survivors].includes(zeros & survivors));
    const sends = (from: number, to: number) =>
      from > 0 || round < crashRound || (round === crashRound && has(reached, to));
    const staysOne = ids.map((to) =>
      has(zeros, to) ? 0 : loss ** ids.filter((from) => has(zeros, from) && sends(from, to)).length,
    );
    let total = 0;
    for (let next = 0; next <= everyone; next++) {
      const chance = staysOne.reduce(
        (product, stays, id) => product * (has(next, id) ? 1 - stays : stays),
        1,
      );
      if (chance > 0) total += chance * agree(next, round + 1, crashRound, reached);
    }
    return total;
  }
  let worst = 1;
  for (let zeros = 0; zeros <= everyone; zeros++)
    for (let crashRound = 1; crashRound <= rounds + 1; crashRound++)
      for (let reached = 0; reached <= everyone; reached += 2)
        worst = Math.min(worst, agree(zeros, 1, crashRound, reached));
  return worst;
}
