/* The words that captions, axes and tables use for each built-in experiment. Whatever has no entry is called by its own name. */

type ByName<Entry> = { readonly [name: string]: Entry };

export interface Wording {
  /** Follows "for" in a caption, as in "for the two generals". */
  readonly name: string;
  /** Replaces the name, and the mention of a parameter, if that has this value throughout. */
  readonly variant?: { readonly parameter: string; readonly value: string; readonly name: string };
  /** The titles of parameters, outcomes and measures, with their units. Axes and legends use them. */
  readonly titles?: ByName<string>;
  /** For each outcome, a clause that completes "Share of runs in which …". */
  readonly outcomes?: ByName<string>;
  /**
   * For each parameter, a phrase that follows "with". It gets the values, such as '1 or 2', and the usual phrase, such as
   * '1 or 2 rounds'.
   */
  readonly settings?: ByName<(values: string, usual: string) => string>;
  /** The parameters that a caption states only if the grid names them. */
  readonly minor?: readonly string[];
  /** Set if the name says how many nodes there are. */
  readonly statesSize?: true;
  /** The parameter that states the experiment's own crashes. */
  readonly crashParameter?: string;
}

const TWO_GENERALS = {
  outcomes: { both: 'both generals attack', alone: 'one general attacks alone', neither: 'neither attacks' },
  statesSize: true,
} as const;

const AGREEMENT = { outcomes: { both: 'both agreement and validity hold' } };

const DEPTH = { depth: (values: string) => `a depth of ${values}` };

const STRATEGY = {
  strategy: (values: string, usual: string) =>
    values === 'worst' ? 'the strategy that is worst without loss' : usual,
};

const GENERALS = {
  outcomes: {
    ...AGREEMENT.outcomes,
    ic1: 'the loyal lieutenants agree (IC1)',
    ic2: 'a loyal commander is obeyed (IC2)',
  },
  settings: { ...DEPTH, ...STRATEGY, commander: (values: string) => `a ${values} commander` },
};

const MUTANTS = { settings: { mutant: (values: string) => `the deliberate bug “${values}”` } };

/** Keyed by the experiments' names, since a saved sweep records nothing else. */
export const WORDING: ByName<Wording> = {
  'ben-or': { name: 'Ben-Or’s protocol' },
  bracha: { name: 'Bracha’s broadcast', settings: { ...STRATEGY, sender: (values) => `a ${values} sender` } },
  candidates: { name: 'simple attempts at consensus' },
  commit: {
    name: 'atomic commit',
    variant: { parameter: 'protocol', value: 'two-phase', name: 'two-phase commit' },
    titles: { success: 'All commit or all abort (% of runs)' },
    settings: { crash: (values) => `${values} coordinator crash probability` },
    minor: ['participants'],
    crashParameter: 'crash',
  },
  duel: { name: 'competing Paxos leaders' },
  'failure-detector': { name: 'a heartbeat failure detector' },
  floodset: { name: 'FloodSet', titles: { step: 'Round length (ms)' }, minor: ['step'] },
  gossip: {
    name: 'gossip',
    titles: {
      every: 'Round length (ms)',
      reached: 'Fraction of nodes reached',
      everyone: 'All nodes reached (% of runs)',
    },
    outcomes: { everyone: 'all nodes are reached' },
    settings: {
      exchange: (values) => `${values} messages`,
      fanout: (values) => `a fanout of ${values}`,
      rounds: (_, usual) => `${usual} of sending per node`,
    },
    minor: ['every'],
  },
  'majority-vote': { name: 'majority voting', ...AGREEMENT, settings: STRATEGY },
  'mutual-exclusion': {
    name: 'mutual exclusion',
    titles: { use: 'Time in the critical section (ms)' },
    minor: ['use'],
  },
  'oral-messages': { name: 'oral messages', ...GENERALS },
  paxos: { name: 'Paxos' },
  'paxos-crash': { name: 'Paxos' },
  'paxos-round': { name: 'one Paxos round' },
  'phase-king': {
    name: 'phase king',
    ...AGREEMENT,
    settings: { ...DEPTH, ...STRATEGY, king: (values) => `a ${values} king` },
  },
  raft: {
    name: 'Raft',
    titles: { least: 'Shortest timeout (ms)', spread: 'Timeout spread (ms)', within: 'Deadline (ms)' },
    minor: ['least', 'spread', 'terms'],
    ...MUTANTS,
  },
  'reference-paxos': { name: 'Paxos', ...MUTANTS },
  replicas: { name: 'a replicated list' },
  'signed-messages': { name: 'signed messages', ...GENERALS, minor: ['signatures'] },
  snapshot: { name: 'the Chandy–Lamport snapshot', minor: ['initiators'] },
  'traitor-probability': {
    name: 'Byzantine agreement',
    titles: { probability: 'Traitor probability' },
    settings: { probability: (values) => `a traitor probability of ${values}` },
    ...AGREEMENT,
  },
  'two-generals': { name: 'the two generals', ...TWO_GENERALS },
  'two-generals-resend': { name: 'the two generals with resending', ...TWO_GENERALS },
};

/** Reads an entry without finding the members of `Object.prototype`, since users choose the names. */
export const lookUp = <Entry>(table: ByName<Entry> | undefined, name = ''): Entry | undefined =>
  table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
