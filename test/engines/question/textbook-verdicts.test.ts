/** `tolerance`, `compare` and the table's hint give the verdicts of the literature, and restating a protocol proves nothing new. */
// @module-tag long
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { poseRoundProblem } from '../../../src/engines/tolerance/tolerance.js';
import {
  ArgumentError,
  always,
  atEnd,
  compare,
  consistency,
  decisionsIn,
  type End,
  inRounds,
  lossCurve,
  type Property,
  type RoundContext,
  type System,
  survivorAgreement,
  system,
  termination,
  tolerance,
  toleranceMap,
  unanimity,
  type Value,
  validity,
} from '../../../src/index.js';
import { RoundGame } from '../../../src/play/rounds/round-game.js';
import { runsReleaseTier } from '../../support/release-tier.js';
import { captureWarnings } from '../compare/protocols.js';
import { floodSetMachine, oralMessagesMachine, twoPhaseCommitMachine } from './textbook-machines.js';
import {
  BITS,
  earlyStopping,
  floodSet,
  hierarchical,
  informationGathering,
  majorityVote,
  oneThirdRule,
  oralMessages,
  type Protocol,
  paxos,
  phaseKing,
  type RoundDefinition,
  threePhaseCommit,
  threeRoundKing,
  twoPhaseCommit,
} from './textbook-protocols.js';

type Fault = 'crash' | 'lies' | 'any loss';
type Problem = 'default' | 'uniform' | 'survivors' | 'commit' | 'non-blocking';
type Verdict = 'holds' | 'broken';

/*
 * The verdicts come from these sources. If the library disagrees with one, do not change the verdict to match.
 *
 * Attiya, Welch      Distributed Computing, 2nd edition, 2004
 * Berman et al.      Berman, Garay and Perry, "Towards optimal distributed consensus", 1989
 * Bernstein et al.   Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987
 * Cachin et al.      Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011
 * Charron-Bost 2004  Charron-Bost and Schiper, "Uniform consensus is harder than consensus"
 * Charron-Bost 2009  Charron-Bost and Schiper, "The Heard-Of model: computing in distributed systems with benign faults"
 * Fischer, Lynch     "A lower bound for the time to assure interactive consistency", 1982
 * Howard et al.      Howard, Malkhi and Spiegelman, "Flexible Paxos: quorum intersection revisited", 2016
 * Lamport 2001       "Paxos made simple"
 * Lamport 2006       "Fast Paxos"
 * Lamport et al.     Lamport, Shostak and Pease, "The Byzantine generals problem", 1982
 * Lynch              Distributed Algorithms, 1996
 * Pease et al.       Pease, Shostak and Lamport, "Reaching agreement in the presence of faults", 1980
 * Skeen              "Nonblocking commit protocols", 1981
 *
 * The problem 'default' is consensus, or a broadcast if there is a commander. `listPromises` defines all problems.
 * Every broken row violates agreement, except the blocking commit, which violates termination.
 */
// biome-ignore format: a table is easier to read in columns
const TABLE: [Protocol, nodes: number, faulty: number, Fault, Problem, Verdict, source: string][] = [
  [floodSet(2),                       3, 1, 'crash',    'default',      'holds',  'Lynch, section 6.2'],
  [floodSet(3),                       4, 2, 'crash',    'default',      'holds',  'Lynch, section 6.2'],
  [floodSet(1),                       3, 1, 'crash',    'default',      'broken', 'Lynch, section 6.7: f + 1 rounds are needed'],
  [floodSet(2),                       3, 1, 'lies',     'default',      'broken', 'Pease et al.: n > 3f is needed'],
  [floodSet(2),                       3, 0, 'any loss', 'default',      'broken', 'Lynch, section 5.1: the coordinated attack'],
  [floodSetMachine(2),                3, 1, 'crash',    'default',      'holds',  'Lynch, section 6.2'],
  [floodSetMachine(1),                3, 1, 'crash',    'default',      'broken', 'Lynch, section 6.7: f + 1 rounds are needed'],

  [majorityVote,                      3, 1, 'crash',    'default',      'broken', 'Lynch, section 6.7: f + 1 rounds are needed'],
  [majorityVote,                      4, 1, 'lies',     'default',      'broken', 'Fischer, Lynch: f + 1 rounds are needed'],
  [majorityVote,                      3, 0, 'any loss', 'default',      'broken', 'Lynch, section 5.1: the coordinated attack'],

  [earlyStopping(3),                  4, 2, 'crash',    'survivors',    'holds',  'Charron-Bost 2004'],
  [earlyStopping(3),                  4, 2, 'crash',    'default',      'broken', 'Charron-Bost 2004: uniformity takes a round more'],
  [hierarchical(3),                   3, 1, 'crash',    'survivors',    'holds',  'Cachin et al., section 5.1'],
  [hierarchical(4),                   4, 2, 'crash',    'default',      'broken', 'Cachin et al., section 5.2: it is not uniform'],
  [hierarchical(3),                   3, 1, 'crash',    'default',      'broken', 'Cachin et al., section 5.2: it is not uniform'],

  [twoPhaseCommit('blocks'),          3, 1, 'crash',    'commit',       'holds',  'Bernstein et al., section 7.4'],
  [twoPhaseCommit('blocks'),          3, 0, 'any loss', 'commit',       'holds',  'Bernstein et al., section 7.4'],
  [twoPhaseCommit('blocks'),          3, 1, 'crash',    'non-blocking', 'broken', 'Skeen'],
  [twoPhaseCommit('gives up'),        3, 1, 'crash',    'commit',       'broken', 'Bernstein et al., section 7.4: the uncertain must wait'],
  [twoPhaseCommitMachine('blocks'),   3, 1, 'crash',    'commit',       'holds',  'Bernstein et al., section 7.4'],
  [twoPhaseCommitMachine('gives up'), 3, 1, 'crash',    'commit',       'broken', 'Bernstein et al., section 7.4: the uncertain must wait'],
  [threePhaseCommit,                  3, 1, 'crash',    'non-blocking', 'holds',  'Skeen; Lynch, section 7.3'],
  [threePhaseCommit,                  3, 0, 'any loss', 'commit',       'broken', 'Bernstein et al., section 7.5: links must not fail'],

  [oralMessages('last'),              4, 1, 'lies',     'default',      'holds',  'Lamport et al., theorem 1'],
  [oralMessages('last'),              3, 1, 'lies',     'default',      'broken', 'Lamport et al., section 2'],
  [oralMessages('first'),             4, 1, 'lies',     'default',      'holds',  'Lamport et al., theorem 1'],
  [oralMessages('first'),             4, 1, 'crash',    'default',      'holds',  'Lamport et al., theorem 1: a traitor may just stop'],
  [oralMessagesMachine,               4, 1, 'crash',    'default',      'holds',  'Lamport et al., theorem 1: a traitor may just stop'],
  [oralMessagesMachine,               4, 1, 'crash',    'uniform',      'broken', 'Cachin et al., section 3.4: delivering first is not uniform'],

  [informationGathering(4),           4, 1, 'lies',     'default',      'holds',  'Lynch, section 6.3'],
  [phaseKing,                         5, 1, 'lies',     'default',      'holds',  'Attiya, Welch, section 5.2'],
  [phaseKing,                         4, 1, 'lies',     'default',      'broken', 'Attiya, Welch, section 5.2: it needs n > 4f'],
  [threeRoundKing,                    4, 1, 'lies',     'default',      'holds',  'Berman et al.'],

  [paxos(2, 2),                       3, 0, 'any loss', 'default',      'holds',  'Lamport 2001'],
  [paxos(3, 2),                       4, 0, 'any loss', 'default',      'holds',  'Howard et al.'],
  [paxos(2, 2),                       4, 0, 'any loss', 'default',      'broken', 'Howard et al.: the two kinds of quorum must overlap'],
  [oneThirdRule(3),                   4, 0, 'any loss', 'default',      'holds',  'Charron-Bost 2009'],
  [oneThirdRule(2),                   3, 0, 'any loss', 'default',      'broken', 'Lamport 2006: any three fast quorums must overlap'],
];

const ROWS = TABLE.map(([protocol, nodes, faulty, fault, problem, verdict, source]) => {
  const title = `${protocol.name}, n = ${nodes}, f = ${faulty}, ${fault}, ${problem} problem`;
  return { title, protocol, nodes, faulty, fault, problem, verdict, source };
});

type Row = (typeof ROWS)[number];

/** The names of 0 and 1 in the restatement that uses words. */
const WORDS = ['no', 'yes'];

const isYes = (value: Value) => value === 1 || value === 'yes';
const commitValidity = always(
  'a commit needs all votes',
  (end, { inputs }) => !decisionsIn(end).some(isYes) || inputs.every(isYes),
);

/** Lists what a row's protocol promises, with its kind of agreement first. */
function listPromises({ protocol, fault, problem }: Row): [agreement: Property, ...others: Property[]] {
  const usual = [...(fault === 'lies' ? [] : [validity]), unanimity, termination];
  switch (problem) {
    case 'default':
      return [protocol.hasCommander && fault === 'crash' ? survivorAgreement : consistency, ...usual];
    case 'uniform':
      return [consistency, ...usual];
    case 'survivors':
      return [survivorAgreement, ...usual];
    case 'commit':
      return [consistency, commitValidity];
    case 'non-blocking':
      return [consistency, commitValidity, termination];
  }
}

/** Writes a row's agreement and its outcomes as a user would, without the library's properties. */
function spellOut(row: Row) {
  const [agreement, ...others] = listPromises(row);
  const countsCrashed = agreement === consistency;
  const mustDecide = others.includes(termination);
  const agrees = ({ nodes }: End) =>
    decisionsIn({ nodes: nodes.filter(({ crashed }) => countsCrashed || !crashed) }).length <= 1;
  const haveDecided = ({ nodes }: End) =>
    nodes.every(({ crashed, byzantine, decided }) => crashed || byzantine || decided !== undefined);
  return {
    others,
    agrees,
    success: (end: End) => agrees(end) && (!mustDecide || haveDecided(end)),
    unsafe: (end: End) => !agrees(end),
  };
}

/** What a user writes down: the parts of a system, and the options `properties` and `values`. */
interface Statement {
  readonly protocol: Protocol;
  readonly inputs?: Value[];
  readonly outcomes?: Record<string, (end: End) => boolean>;
  readonly properties?: Property[] | undefined;
  readonly values?: Value[];
}

const listInputs = (nodes: number, choose: (id: number) => Value) =>
  Array.from({ length: nodes }, (_, id) => choose(id));

const statePlainly = (row: Row): Statement => ({
  protocol: row.protocol,
  ...(row.protocol.hasCommander && { inputs: listInputs(row.nodes, (id) => (id === 0 ? 1 : null)) }),
  ...(row.problem !== 'default' && { properties: listPromises(row) }),
});

const listValues = ({ values }: RoundDefinition, round: number) =>
  typeof values === 'function' ? values(round) : values;

const addIdleRounds = (original: RoundDefinition): RoundDefinition => ({
  ...original,
  rounds: 2 * original.rounds,
  values: (round) => listValues(original, Math.ceil(round / 2)),
  send: (me, round, node) => (round % 2 === 1 ? original.send(me, (round + 1) / 2, node) : null),
  receive(me, heard, round, node) {
    if (round % 2 === 1) original.receive(me, heard, (round + 1) / 2, node);
  },
});

const toWord = (value: Value) => (typeof value === 'number' ? WORDS[value]! : value);
const toBit = (value: Value) =>
  typeof value === 'string' && WORDS.includes(value) ? WORDS.indexOf(value) : value;

const translateNode = (node: RoundContext<Value>): RoundContext => ({
  id: node.id,
  nodes: node.nodes,
  // A getter, because the exact search merges runs once no handler reads the input.
  get input() {
    return toBit(node.input);
  },
  decide: (bit) => node.decide(toWord(bit)),
});

const renameValues = (original: RoundDefinition): RoundDefinition => ({
  rounds: original.rounds,
  values: (round) => listValues(original, round).map(toWord),
  state: ({ id, nodes, input }) => original.state?.({ id, nodes, input: toBit(input) }) ?? {},
  send: (me, round, node) => toWord(original.send(me, round, translateNode(node))),
  receive: (me, heard, round, node) => original.receive(me, heard.map(toBit), round, translateNode(node)),
});

/** Returns the parts of the plain statement that change, or null if the restatement does not apply to the row. */
type Restatement = (row: Row) => Partial<Statement> | null;

const rewriteRounds = ({ protocol }: Row, rewrite: (original: RoundDefinition) => RoundDefinition) =>
  'definition' in protocol ? { protocol: { ...protocol, definition: rewrite(protocol.definition) } } : null;

/** A broadcast keeps the commander's order as its only input. */
const INPUTS: Record<string, Restatement> = {
  'equal inputs': ({ protocol, nodes }) =>
    protocol.hasCommander ? null : { inputs: listInputs(nodes, () => 1) },
  'mixed inputs': ({ protocol, nodes }) =>
    protocol.hasCommander ? null : { inputs: listInputs(nodes, (id) => BITS[id % 2]!) },
};

/** One outcome alone leaves the rest to the default check, so it restates only the default problem. */
const OUTCOMES: Record<string, Restatement> = {
  'an outcome `success`': (row) =>
    row.problem === 'default' ? { outcomes: { success: spellOut(row).success } } : null,
  'an outcome `unsafe`': (row) =>
    row.problem === 'default' ? { outcomes: { unsafe: spellOut(row).unsafe } } : null,
  'both outcomes': (row) => {
    const { success, unsafe } = spellOut(row);
    return { outcomes: { success, unsafe }, properties: undefined };
  },
  'an outcome `unsafe` beside the other properties': (row) => {
    const { unsafe, others } = spellOut(row);
    return { outcomes: { unsafe }, properties: others };
  },
};

const combine =
  (first: Restatement, second: Restatement): Restatement =>
  (row) => {
    const [one, other] = [first(row), second(row)];
    return one && other && { ...one, ...other };
  };

const defineOwnAgreement =
  (create: typeof always): Restatement =>
  (row) => {
    const { agrees, others } = spellOut(row);
    return { properties: [create('agreement', agrees), ...others] };
  };

const RESTATEMENTS: Record<string, Restatement> = {
  'idle rounds': (row) => rewriteRounds(row, addIdleRounds),
  'words for values': combine(
    (row) => rewriteRounds(row, renameValues),
    (row) => (row.protocol.hasCommander ? { inputs: statePlainly(row).inputs!.map(toWord) } : {}),
  ),
  'the default properties listed': (row) =>
    row.problem === 'default' ? { properties: listPromises(row) } : null,
  "agreement as the user's own `always`": defineOwnAgreement(always),
  "agreement as the user's own `atEnd`": defineOwnAgreement(atEnd),
  ...INPUTS,
  ...OUTCOMES,
};
for (const [outcomes, addOutcomes] of Object.entries(OUTCOMES))
  for (const [inputs, addInputs] of Object.entries(INPUTS))
    RESTATEMENTS[`${outcomes}, and ${inputs}`] = combine(addOutcomes, addInputs);

interface Answer {
  /** 'holds' stands for "proved", "by exhaustive search" and "No win exists". */
  readonly claim: Verdict | 'none' | 'refused';
  /** Empty if nothing qualifies the claim. */
  readonly warning: string;
  /** Absent for the hint. */
  readonly caption?: string | undefined;
}

type Ask = (row: Row, built: System, options: { properties?: Property[]; values?: Value[] }) => Answer;

const FAULT_OPTIONS = {
  crash: { strategy: 'crash' },
  lies: {},
  'any loss': { faults: { lose: 'any' } },
} as const;

const askTolerance: Ask = ({ nodes, faulty, fault }, built, options) => {
  const size = { nodes: [nodes], traitors: [faulty] };
  const [result] = tolerance(() => built, size, { ...FAULT_OPTIONS[fault], ...options, workers: 1 });
  const claim = result!.verdict === 'violated' ? 'broken' : result!.proved ? 'holds' : 'none';
  return { claim, warning: result!.warning ?? '', caption: toleranceMap([result!]).caption };
};

const askCompare: Ask = ({ faulty, fault }, built, options) => {
  const isLossy = fault === 'any loss';
  // A plot needs two points, so the grid starts without faults.
  const grid = isLossy ? { loss: [0, 0.1] } : { traitors: [0, faulty], ...FAULT_OPTIONS[fault] };
  const rows = compare({ Protocol: () => built }, grid, { ...options, trials: 10, workers: 1 });
  const { success, unsafe } = rows.at(-1)!;
  const { caption } = lossCurve(rows, { x: isLossy ? 'loss' : 'traitors', outcomes: ['success', 'unsafe'] });
  // Loss may keep a correct protocol from succeeding.
  const isBroken = unsafe.rate > 0 || (isLossy ? caption.includes('an unsafe run exists') : success.rate < 1);
  const isProved = /(is|are) proved|by exhaustive search/.test(caption);
  const warning = /The proof does not cover “[^.]*/.exec(caption)?.[0] ?? '';
  return { claim: isBroken ? 'broken' : isProved ? 'holds' : 'none', warning, caption };
};

const askForHint: Ask = ({ faulty, fault }, built, options) => {
  // The game prints its warnings only in a notebook.
  vi.stubGlobal(Symbol.for('quorumlab.kernel'), {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const posed = poseRoundProblem('play()', built, faulty, { ...FAULT_OPTIONS[fault], ...options });
  const hint = new RoundGame(posed, null).findHint([]);
  if (hint.status === 'impossible') return { claim: 'holds', warning: hint.caveat ?? '' };
  return { claim: hint.status === 'win' ? 'broken' : 'none', warning: '' };
};

/** Only `compare` crashes the nodes of a machine. */
const listEngines = ({ protocol }: Row): [name: string, Ask][] =>
  Object.entries(
    'definition' in protocol
      ? { tolerance: askTolerance, compare: askCompare, 'the hint': askForHint }
      : { compare: askCompare },
  );

function collectAnswer(ask: Ask, row: Row, { protocol, properties, values, ...parts }: Statement): Answer {
  const readWarnings = captureWarnings();
  const role = 'definition' in protocol ? inRounds(protocol.definition) : protocol.role;
  const built = system({ nodes: row.nodes, role, ...parts });
  try {
    const { claim, warning, caption } = ask(row, built, {
      ...(properties && { properties }),
      ...(values && { values }),
    });
    return { claim, warning: warning || readWarnings(), caption };
  } catch (error) {
    if (error instanceof ArgumentError) return { claim: 'refused', warning: error.message };
    throw error;
  }
}

/** CI restates these rows, which cover each fault, a machine and a broadcast. */
const RESTATED_IN_CI = [
  '2-round FloodSet, n = 3, f = 0, any loss, default problem',
  'a majority vote, n = 3, f = 1, crash, default problem',
  'a majority vote, n = 3, f = 0, any loss, default problem',
  'two-phase commit that gives up, as a machine, n = 3, f = 1, crash, commit problem',
  'OM(1) whose commander decides last, n = 3, f = 1, lies, default problem',
  'OM(1) whose commander decides first, n = 4, f = 1, crash, default problem',
];

/** A larger row under crashes or loss has a row of three nodes with the same problem and verdict, unless it is a broadcast. */
const isRestated = ({ title, protocol, nodes, fault }: Row): boolean =>
  runsReleaseTier
    ? nodes === 3 || fault === 'lies' || protocol.hasCommander === true
    : RESTATED_IN_CI.includes(title);

test('every row that CI restates is in the table', () => {
  expect(ROWS.map(({ title }) => title)).toEqual(expect.arrayContaining(RESTATED_IN_CI));
});

for (const row of ROWS) {
  describe(`${row.title} (${row.source})`, () => {
    const plain = statePlainly(row);
    const engines = listEngines(row);

    if (row.verdict === 'holds')
      test.each(engines)('%s proves it without a warning', (_, ask) => {
        expect(collectAnswer(ask, row, plain)).toMatchObject({ claim: 'holds', warning: '' });
      });
    else
      test.each(engines)('%s finds it broken', (_, ask) => {
        expect(collectAnswer(ask, row, plain)).toMatchObject({ claim: 'broken' });
      });

    if (!isRestated(row)) return;
    test.each(engines)('with `properties` and `values` stated, %s gives that verdict', (_, ask) => {
      const answer = collectAnswer(ask, row, { ...plain, properties: listPromises(row), values: BITS });
      expect(answer).toMatchObject({ claim: row.verdict, ...(row.verdict === 'holds' && { warning: '' }) });
    });

    for (const [name, restate] of Object.entries(RESTATEMENTS)) {
      const changes = restate(row);
      if (changes === null) continue;
      const restated = { ...plain, ...changes };
      if (row.verdict === 'holds')
        test.each(engines)(`with ${name}, %s finds no fault, or asks for properties`, (_, ask) => {
          const { claim, warning } = collectAnswer(ask, row, restated);
          if (claim === 'refused' && ask === askTolerance && restated.outcomes?.success)
            return expect(warning).toContain('needs `properties` beside the outcome `success`');
          expect(claim, warning).toBeOneOf(['holds', 'none']);
          expect(warning).not.toMatch(/a run violates|An unsafe run exists/);
        });
      else
        test.each(engines)(`with ${name}, %s claims at most what it names, with a warning`, (_, ask) => {
          const { claim, warning, caption } = collectAnswer(ask, row, restated);
          if (claim !== 'holds') return;
          if (name.includes('`atEnd`'))
            return expect(warning).toMatch(/'agreement' is left out|does not cover “agreement”/);
          expect(warning).toContain('only one assignment of inputs');
          if (caption !== undefined) expect(caption).toContain('only for fixed inputs (');
        });
    }
  });
}
