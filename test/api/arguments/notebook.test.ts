/** The invalid arguments that the functions of `quorumlab/notebook` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { paxosRound } from '../../../src/index.js';
import { one, open, swept } from './fixtures.js';
import { call, testRefusals } from './refusals.js';

testRefusals('notebook', {
  loadChecks: [
    [() => call.loadChecks(3), /3/],
    [() => call.loadChecks({}, { program: 3 }), /`program` .* 3/],
  ],
  playHomework: [
    [() => call.playHomework(3), /homework 3 is not loaded/],
    [() => call.playHomework('week-9'), /'week-9' is not loaded/],
  ],
  practiceProblem: [
    [() => call.practiceProblem('raft'), /named 'raft'. The families are 'paxos'/],
    [() => call.practiceProblem('paxos', 1.5), /number .* 1\.5/],
  ],
  toleranceTable: [
    [() => call.toleranceTable(), /but was given undefined/],
    [() => call.toleranceTable({ a: 1 }), /^toleranceTable\(\) takes the rows that tolerance\(\) returns/],
  ],
  attackIn: [
    [() => call.attackIn([open]), /^No attack was found/],
    [() => call.attackIn(), /^attackIn\(\) takes the result of tolerance\(\).*undefined/],
  ],
  check: 'answers nonsense with feedback, which its own tests hold it to',
  clearOutput: [
    [() => call.clearOutput(3), /clearOutput.*3/],
    [() => call.clearOutput(null), /clearOutput.*null/],
  ],
  html: [
    [() => call.html(), /html\(\) takes a string.*undefined/],
    [() => call.html(3), /html\(\) takes a string.*3/],
  ],
  markdown: [
    [() => call.markdown(), /markdown\(\) takes a string.*undefined/],
    [() => call.markdown(['a']), /markdown\(\) takes a string.*an array of length 1/],
  ],
  myPoints: 'takes nothing',
  newDisplay: 'takes nothing, and shows anything',
  show: 'shows anything',
  explain: [
    [() => call.explain(), /explain\(\) takes a run.*undefined/],
    [() => call.explain(paxosRound), /a function\. Call it .* run first/],
    [() => call.explain(one, { names: ['A'] }), /names.*3 strings/],
    [() => call.explain(one, { label: 3 }), /label.*3/],
    [() => call.explain(one, { most: 0 }), /most.*is 0/],
  ],
  eventList: [
    [() => call.eventList(), /eventList takes a run.*undefined/],
    [() => call.eventList(paxosRound), /a function\. Call it .* run first/],
    [() => call.eventList(one, { most: 0 }), /most.*is 0/],
    [() => call.eventList(one, { names: 3 }), /names.*3/],
  ],
  withProgress: [
    [() => call.withProgress(), /withProgress takes.*undefined/],
    [() => call.withProgress(swept), /withProgress takes.*an object/],
  ],
  guessed: [
    [() => call.guessed(0.5, '50 %'), /guessed\(\) compares two numbers or two strings.*0\.5 and '50 %'/],
    [() => call.guessed(1, 2, { unit: 3 }), /`unit` of guessed\(\) must be a non-empty string, but is 3/],
  ],
  decisions: [
    [() => call.decisions(), /decisions\(\) takes a run.*undefined/],
    [() => call.decisions(one, ['A']), /names/],
  ],
  counterexample: [
    [
      () => call.counterexample(paxosRound(), library.consistency),
      /No counterexample to 'consistency' was found: .*'holds'/,
    ],
    [() => call.counterexample(3, library.consistency), /3/],
  ],
  scriptedRun: [
    [() => call.scriptedRun(3, []), /3/],
    [() => call.scriptedRun(paxosRound(), 'node 0 starts'), /script of scriptedRun\(\) must be an array/],
    [() => call.scriptedRun(paxosRound(), [], { nam: [] }), /no option 'nam'/],
  ],
  percent: [
    [() => call.percent(), /percent\(\) takes.*undefined/],
    [() => call.percent(Number.NaN), /percent\(\) takes.*NaN/],
    [() => call.percent(0.5, 0.5), /digits.*0\.5/],
  ],
  compare: [
    [() => call.compare({}, {}), /takes built-in experiments/],
    [() => call.compare(call.paxos), /grid of compare/],
    [() => call.compare(call.paxos, {}, { trails: 5 }), /has no option 'trails'/],
  ],
  table: [
    [() => call.table(), /table\(\) takes.*undefined/],
    [() => call.table([]), /table\(\) takes.*an array of length 0/],
    [() => call.table([3]), /Row 1.*3/],
    [() => call.table([{ a: {} }]), /'a'.*an object/],
    [() => call.table([{ a: 1 }], { column: ['a'] }), /no option 'column'/],
    [() => call.table([{ a: 1 }], { columns: 'a' }), /`columns` of table\(\) must be a list/],
    [() => call.table([{ a: 1 }], { columns: ['b'] }), /no column 'b'\. Choose from: a\./],
    [() => call.table([{ a: 1 }], { columns: { a: 2 } }), /heading of the column 'a'.* but is 2/],
    [() => call.table([{ a: 1 }], { digits: 2 }), /`digits` of table\(\) must be an object/],
    [() => call.table([{ a: 1 }], { digits: { a: -1 } }), /`digits\.a` of table\(\) must be a whole number/],
    [() => call.table([{ a: 1 }], { intervals: 'yes' }), /`intervals` of table\(\) must be true or false/],
  ],
  play: [
    [() => call.play(), /^play\(\) takes a system, such as .*, but was given undefined\.$/],
    [
      () => call.play(paxosRound(), { fault: {} }),
      /^play\(\) has no option 'fault': it takes faults, properties/,
    ],
    [
      () => call.play(paxosRound(), { properties: 3 }),
      /^`properties` of play\(\) must be an array, but is 3\.$/,
    ],
    [() => call.play(paxosRound(), { goal: 3 }), /^`goal` of play\(\) must be a non-empty string.*3/],
    [() => call.play(paxosRound(), { from: 3 }), /^`moves` of play\(\) must be an array, but is 3\.$/],
  ],
  sliders: [
    [() => call.sliders(3), /^sliders\(\) takes an experiment, such as paxosRound, but was given 3\.$/],
    [() => call.sliders(paxosRound, { nodes: 3 }), /^`nodes` of sliders\(\) must be an array, but is 3\.$/],
    [
      () => call.sliders(paxosRound, { nodes: [] }),
      /needs at least one value for `nodes`, but its array is empty/,
    ],
    [
      () => call.sliders(paxosRound, { loss: [0.1] }),
      /always has a slider for `loss`\. Remove `loss` from the grid/,
    ],
    [
      () => call.sliders(paxosRound, { nodes: Array(101).fill(3) }),
      /at most 100 combinations of values, but the grid has 101/,
    ],
    [
      () => call.sliders(paxosRound, { nodes: [3] }, { outcomes: ['win'] }),
      /`outcomes` of sliders\(\) must be one of success/,
    ],
  ],
  playGenerals: [
    [
      () => call.playGenerals({ nodes: 8, depth: 1, traitors: [] }),
      /^`nodes` of playGenerals must be .* 3 to 7/,
    ],
    [
      () => call.playGenerals({ nodes: 4, depth: 3, traitors: [] }),
      /^`depth` of playGenerals must be .* 0 to 2/,
    ],
    [
      () => call.playGenerals({ nodes: 4, depth: 1 }),
      /^`traitors` of playGenerals must be an array, but is undefined/,
    ],
    [
      () => call.playGenerals({ nodes: 3, depth: 1, traitors: [1, 2] }),
      /needs at least one loyal lieutenant. Remove a lieutenant from traitors/,
    ],
  ],
  challenge: [
    [() => call.challenge('chess'), /^The challenge must be one of slow or dead, .* is 'chess'\.$/],
    [() => call.challenge(), /^The challenge must be one of .* is undefined\.$/],
  ],
  widget: [
    [() => call.widget(), /widget\(\) takes its options as an object.*undefined/],
    [() => call.widget({ esm: 3, state: {} }), /`esm` of widget\(\) must be a non-empty string.*3/],
    [() => call.widget({ esm: 'export default {}', state: 3 }), /`state` of widget\(\).*3/],
  ],
  openComm: [
    [() => call.openComm(3), /`target` of openComm must be a non-empty string.*3/],
    [() => call.openComm('jupyter.widget'), /openComm works in a notebook only/],
  ],
  registerComm: [
    [() => call.registerComm('x', 3), /`opened` of registerComm must be a function.*3/],
    [() => call.registerComm(3, () => {}), /`target` of registerComm must be a non-empty string.*3/],
  ],
});
