import { expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { acceptorGrid } from '../../../src/figures/diagrams/acceptor-grid/acceptor-grid.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { machine } from '../../../src/model/machine/machine.js';
import { system } from '../../../src/model/system.js';
import { scriptedRun } from '../../../src/play/scripted-run.js';
import { labelsOf } from '../inspect-figure.js';

const names = ['one', 'two', 'A', 'B', 'C'];
const LATE_BEGIN = [
  'one -> A, B, C: Collect',
  'A, B -> one: Last',
  'one -> A: Begin',
  'two -> B, C: Collect',
  'B, C -> two: Last',
  'two -> B, C: Begin',
  'one -> B: Begin',
];
const drawLateBegin = (options: Parameters<typeof referencePaxos>[0]) =>
  acceptorGrid(scriptedRun(referencePaxos({ leaders: 2, acceptors: 3, ...options }), LATE_BEGIN, { names }), {
    names,
  });
const findCell = ({ rows }: Figure, acceptor: string, round: number) =>
  rows.find((row) => row.acceptor === acceptor && row.round === round);
const listChosen = (figure: Figure) => labelsOf(figure).filter((label) => label.endsWith(' chosen'));

test('the grid shows a proposal that an acceptor ignored after a promise, and a reply that the leader missed', () => {
  const figure = drawLateBegin({});
  expect(findCell(figure, 'B', 1)).toMatchObject({ reported: 'none', accepted: null, ignored: '1' });
  expect(findCell(figure, 'C', 1)).toMatchObject({ reported: 'none', unheard: 'yes' });
  expect(listChosen(figure)).toEqual(['2 chosen']);
});

test('the grid marks an acceptance that breaks a promise, and both values that are then chosen', () => {
  const figure = drawLateBegin({ mutant: 'literal-accept' });
  expect(figure.rows.filter(({ late }) => late === 'yes')).toMatchObject([{ acceptor: 'B', round: 1 }]);
  expect(listChosen(figure)).toEqual(['1 chosen', '2 chosen']);
});

test('`numbered` numbers the reports that the leader heard in order of arrival, not of sending', () => {
  const script = ['one -> A, B, C: Collect', 'C, A, B -> one: Last'];
  const reordered = scriptedRun(referencePaxos({ leaders: 2, acceptors: 3 }), script, { names });
  expect(acceptorGrid(reordered, { names, numbered: true }).rows).toMatchObject([
    { acceptor: 'A', reported: '2nd: none' },
    { acceptor: 'B', reported: 'none', unheard: 'yes' },
    { acceptor: 'C', reported: '1st: none' },
  ]);
});

test('the grid includes the messages that a leader sends to the acceptor on its own node', () => {
  const figure = acceptorGrid(run(paxosRound({ nodes: 3, loss: 0 })));
  expect(findCell(figure, 'node 0', 1)).toMatchObject({
    reported: 'none',
    unheard: 'no',
    chosen: 'yes',
    ignored: null,
  });
  // The leader proposes after its own reply and one other.
  expect(findCell(figure, 'node 2', 1)).toMatchObject({ unheard: 'yes' });
});

/** One node that leads and one that accepts, with flat reports and an acceptance that omits the value. */
const runOwnProtocol = (
  [collect, last, begin, accept]: readonly [string, string, string, string],
  ballot: unknown = 7,
) =>
  run(
    system({
      nodes: 2,
      role: machine<object, { type: string; [field: string]: unknown }>({
        state: () => ({}),
        start: (_, node) => void (node.id === 0 && node.send(1, { type: collect, ballot })),
        on: {
          [collect]: (_, __, from, node) =>
            void node.send(from, { type: last, ballot, acceptedBallot: 3, acceptedValue: 'x' }),
          [last]: (_, __, from, node) => void node.send(from, { type: begin, ballot, value: 'x' }),
          [begin]: (_, __, from, node) => void node.send(from, { type: accept, ballot }),
        },
      }),
    }),
  );

test('acceptorGrid() recognizes the standard Paxos message names, and custom names given in `types`', () => {
  const expected = [{ round: 7, acceptor: 'node 1', reported: '(3, x)', accepted: 'x' }];
  expect(acceptorGrid(runOwnProtocol(['Prepare', 'Promise', 'Accept', 'Accepted'])).rows).toMatchObject(
    expected,
  );
  const own = runOwnProtocol(['Collect', 'Last', 'Begin', 'Vote']);
  expect(() => acceptorGrid(own)).toThrow(/no message of type Accept/);
  expect(acceptorGrid(own, { types: { Accept: 'Vote' } }).rows).toMatchObject(expected);
});

test('acceptorGrid() refuses a ballot that is not a number', () => {
  const compound = runOwnProtocol(['Collect', 'Last', 'Begin', 'Accept'], [1, 0]);
  expect(() => acceptorGrid(compound)).toThrow(/needs a number `round` or `ballot`/);
});

test('counts a value as chosen only if a quorum of distinct acceptors accepts it in one round', () => {
  const accept = (acceptor: string, round: number, accepted = 'x') => ({ acceptor, round, accepted });
  const acceptors = ['A', 'B', 'C'];
  const scattered = [accept('A', 1), accept('A', 1), accept('B', 2), accept('C', 2, 'y')];
  expect(listChosen(acceptorGrid(scattered, { acceptors }))).toEqual([]);
  expect(listChosen(acceptorGrid([accept('A', 1), accept('C', 1)], { acceptors }))).toEqual(['x chosen']);
  expect(listChosen(acceptorGrid([accept('A', 1), accept('C', 1)], { acceptors, quorum: 3 }))).toEqual([]);
  expect(() => acceptorGrid(scattered, { acceptors: ['A', 'B'] })).toThrow(
    /'C', but the acceptors are A and B/,
  );
});

test('acceptorGrid() escapes HTML in acceptor names and values', () => {
  const figure = acceptorGrid([{ acceptor: '<b>', round: 1, accepted: '<i>' }]);
  expect(labelsOf(figure).join(' ')).not.toContain('<');
});
