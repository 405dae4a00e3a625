/*
 * The exact worst case of two broadcasts under loss, over all positions of one traitor and all its fixed lies. It is computed from
 * the protocols' rules, without the library. As in `compare`, the traitor's own messages always arrive.
 */

const count = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Lists all lists of this length over 0, 1, … below `base`. */
const listChoices = (length: number, base: number): number[][] =>
  count(base ** length).map((code) => count(length).map((i) => Math.floor(code / base ** i) % base));

/** One combination of lost and delivered messages. */
interface Losses {
  readonly chance: number;
  /** Whether the message with this number arrives. */
  readonly arrives: (message: number) => boolean;
}

const listLosses = (messages: number, loss: number): Losses[] =>
  listChoices(messages, 2).map((arrived) => ({
    chance: arrived.reduce((product, bit) => product * (bit ? 1 - loss : loss), 1),
    arrives: (message) => arrived[message] === 1,
  }));

/** Numbers the links between different nodes from 0. */
const numberLink = (from: number, to: number, nodes: number): number =>
  from * (nodes - 1) + (to > from ? to - 1 : to);

const has = (set: number, member: number): boolean => (set & (1 << member)) !== 0;

/** Returns the probability of each set of lieutenants that hold a signed order in the end, if those in `given` got it first. */
function spreadOrder(given: number, lieutenants: number, depth: number, loss: number): number[] {
  const law: number[] = Array(2 ** lieutenants).fill(0);
  for (const { chance, arrives } of listLosses(lieutenants * (lieutenants - 1), loss)) {
    let holders = given;
    for (const _ of count(depth)) {
      const relays = count(lieutenants).filter((from) => has(holders, from));
      for (const to of count(lieutenants))
        if (relays.some((from) => from !== to && arrives(numberLink(from, to, lieutenants))))
          holders |= 1 << to;
    }
    law[holders]! += chance;
  }
  return law;
}

/**
 * SM(m), in which a lieutenant obeys its only order, and otherwise 0.
 *
 * @param orders how many different orders there are, from 0
 */
export function findWorstSignedMessages(nodes: number, depth: number, loss: number, orders = 2): number {
  // A traitorous lieutenant can only withhold a loyal commander's order, and 1 is the order that must reach everyone.
  const loyal = nodes - 2;
  const ofLieutenant = listLosses(loyal, loss).reduce((total, { chance, arrives }) => {
    const given = count(loyal).reduce((set, to) => set | (Number(arrives(to)) << to), 0);
    return total + chance * spreadOrder(given, loyal, depth, loss).at(-1)!;
  }, 0);

  // A traitorous commander gives each order to any set of lieutenants. The orders then spread independently.
  const sets = 2 ** (nodes - 1);
  const laws = count(sets).map((given) => spreadOrder(given, nodes - 1, depth, loss));
  const agreeing = listChoices(orders, sets).filter((holders) => {
    const decisions = count(nodes - 1).map((me) => {
      const held = count(orders).filter((order) => has(holders[order]!, me));
      return held.length === 1 ? held[0] : 0;
    });
    return new Set(decisions).size === 1;
  });
  const ofCommander = listChoices(orders, sets).map((given) =>
    agreeing.reduce(
      (total, holders) =>
        total + given.reduce((product, set, order) => product * laws[set]![holders[order]!]!, 1),
      0,
    ),
  );
  return Math.min(ofLieutenant, ...ofCommander);
}

/** What a loyal node gets about the bit 1, other than from the loyal nodes' Echo and Ready. */
interface Told {
  /** 'other' makes it echo the bit 0 instead. */
  readonly initial: 'none' | 'same' | 'other';
  readonly echo: number;
  readonly ready: number;
}

const LOYAL = count(3);

/** Applies Bracha's rules until nothing changes, and counts the loyal nodes that deliver. */
function countDelivering(told: readonly Told[], arrives: Losses['arrives']): number {
  const echoed = told.map(({ initial }) => initial === 'same');
  const ready = told.map(() => false);
  const hear = (sent: readonly boolean[], me: number, first: number): number =>
    LOYAL.filter((from) => sent[from] && (from === me || arrives(first + numberLink(from, me, 3)))).length;
  const countReadies = (me: number): number => hear(ready, me, 6) + told[me]!.ready;
  for (;;) {
    const next = LOYAL.find(
      (me) => !ready[me] && (hear(echoed, me, 0) + told[me]!.echo >= 3 || countReadies(me) >= 2),
    );
    if (next === undefined) return LOYAL.filter((me) => countReadies(me) >= 3).length;
    ready[next] = true;
    echoed[next] = told[next]!.initial !== 'other';
  }
}

/** The counts for each combination of losses are the same at every loss rate, and take seconds to compute. */
const deliveringByTold = new Map<string, number[]>();

/**
 * Bracha's broadcast among four nodes. All loyal nodes must deliver a loyal sender's bit, and all or none a traitor's. A quorum of
 * echoes needs two of the three loyal nodes, so only one bit can get one. Let that be 1.
 */
export function findWorstBracha(loss: number): number {
  const losses = listLosses(12, loss);
  const measure = (told: readonly Told[], allowed: readonly number[]): number => {
    const key = JSON.stringify(told);
    const delivering =
      deliveringByTold.get(key) ?? losses.map(({ arrives }) => countDelivering(told, arrives));
    deliveringByTold.set(key, delivering);
    return losses.reduce(
      (total, { chance }, i) => total + (allowed.includes(delivering[i]!) ? chance : 0),
      0,
    );
  };

  // The rules are monotonic, so another traitor than the sender does best to stay silent. The sender hears itself.
  const ofReceiver = listLosses(2, loss).reduce((total, { chance, arrives }) => {
    const told = LOYAL.map(
      (me): Told => ({ initial: me === 2 || arrives(me) ? 'same' : 'none', echo: 0, ready: 0 }),
    );
    return total + chance * measure(told, [3]);
  }, 0);

  const lies = (['none', 'same', 'other'] as const).flatMap((initial) =>
    listChoices(2, 2).map(([echo, ready]): Told => ({ initial, echo: echo!, ready: ready! })),
  );
  // The loyal nodes are interchangeable, so the order of the lies does not matter.
  const ofSender = listChoices(3, lies.length)
    .filter(([a, b, c]) => a! <= b! && b! <= c!)
    .map((chosen) =>
      measure(
        chosen.map((lie) => lies[lie]!),
        [0, 3],
      ),
    );
  return Math.min(ofReceiver, ...ofSender);
}
