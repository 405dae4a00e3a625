/** The invalid arguments that the functions of `quorumlab/engines` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { paxosRound, role, run, system } from '../../../src/index.js';
import { asked, explored, few, one, register, start, talk } from './fixtures.js';
import { call, type Refusal, testRefusals } from './refusals.js';

const watcher = { clients: [1], calls: () => [], object: register };
const ticking = role({
  start: () => [{}, library.setTimer('tick', 1)],
  timer: { tick: (me) => [me, library.setTimer('tick', 1)] },
});
/** Explores with symmetry reduction over three interchangeable acceptors. */
const exploreSymmetric = (options: object, network: object = {}) => {
  const paxos = library.referencePaxos({ leaders: 1, acceptors: 3 });
  const reduce = { symmetry: true };
  return call.explore({ ...paxos, network: { ...paxos.network, ...network } }, { ...options, reduce });
};
const propertyRefusals = (name: 'always' | 'sometimes' | 'eventually' | 'atEnd'): Refusal[] => [
  [() => call[name](), /^`name` of a property must be a non-empty string, but is undefined\.$/],
  [() => call[name](() => true), /^`name` of a property must be a non-empty string, but is a function\.$/],
  [() => call[name]('', () => true), /^`name` of a property must be a non-empty string, but is ''\.$/],
  [
    () => call[name]('agreed', true),
    /^`holds` of the property 'agreed' must be a function from the states of the nodes .*, but is true\.$/,
  ],
];

const consistent = { properties: [library.consistency] };

testRefusals('engines', {
  everyRun: [
    [() => call.everyRun(), /^everyRun takes a system.*undefined/],
    [
      () => call.everyRun(paxosRound({ loss: 0 }), { runs: 3 }),
      /^everyRun has no option 'runs': it takes limits\.$/,
    ],
    [
      () => call.everyRun(paxosRound({ loss: 0 }), { limits: { runs: 0 } }),
      /^`limits\.runs` of everyRun .* at least 1, but is 0\.$/,
    ],
    [() => call.everyRun(paxosRound({ loss: 0.2 })), /^everyRun supports no randomness other than tosses/],
    [
      () => call.everyRun(library.majorityVote({ nodes: 5, traitors: 1 }), { limits: { runs: 100 } }),
      /^The tosses of majority-vote have 256 combinations \(2\^8\), but everyRun is limited to 100 runs\. .* limits\.runs\.$/,
    ],
    [
      () => call.everyRun(library.system({ nodes: 1, role: ticking })),
      /^A run of system has more than 100,000 events\. everyRun needs a system whose runs all terminate\.$/,
    ],
  ],
  explore: [
    [() => call.explore(), /^explore takes a system, such as .*, but was given undefined\.$/],
    [() => call.explore(paxosRound), /^explore takes a system.*a function \(call it: paxosRound\(\)/],
    [
      () => call.explore(paxosRound(), { fault: {} }),
      /^explore has no option 'fault': it takes properties, faults, from, within, reduce, limits, workers\.$/,
    ],
    [() => call.explore(paxosRound(), 3), /^explore takes its options as an object, but was given 3\.$/],
    [
      () => explored({ properties: library.consistency }),
      /^`properties` must be an array, but is an object\.$/,
    ],
    [
      () => explored({ properties: [() => true] }),
      /^`properties\[0\]` must be created by always\(\), sometimes\(\), eventually\(\) or atEnd\(\), or be a built-in property such as consistency, but is a function\.$/,
    ],
    [
      () => explored({ properties: [library.validity, library.validity] }),
      /^Two properties are named 'validity'\. Give each a different name\.$/,
    ],
    [
      () => explored({ properties: [library.always('sure', () => 1 as never)] }),
      /^The property 'sure' must return true or false, but returned 1\.$/,
    ],
    [
      () => explored({ faults: { loss: 1 } }),
      /^`faults` of explore has no option 'loss': it takes lose, duplicate, crash, crashBetweenSteps, recover, byzantine, inputs\.$/,
    ],
    [
      () => explored({ faults: { lose: 'some' } }),
      /^`faults.lose`, unless it is 'any', must be a whole number from 0 to 1000000, but is 'some'\.$/,
    ],
    [
      () => explored({ faults: { duplicate: -1 } }),
      /^`faults.duplicate` must be a whole number .*, but is -1\.$/,
    ],
    [
      () => explored({ faults: { crash: 'any' } }),
      /^`faults.crash` must be a whole number .*, but is 'any'\.$/,
    ],
    [
      () => explored({ faults: { crash: { nodes: [5], atMost: 1 } } }),
      /^Each node in `faults.crash.nodes` must be a whole number from 0 to 4, but is 5\.$/,
    ],
    [
      () => explored({ faults: { crash: { node: 3 } } }),
      /^`faults.crash` of explore has no option 'node': it takes nodes, atMost\.$/,
    ],
    [
      () => explored({ faults: { recover: 1.5 } }),
      /^`faults.recover` must be a whole number .*, but is 1\.5\.$/,
    ],
    [
      () => explored({ faults: { byzantine: { 0: ['Last'] } } }),
      /^Message 1 of Byzantine node 0 must be an object with a string `type`, but is 'Last'\.$/,
    ],
    [
      () => explored({ faults: { byzantine: { traitor: [] } } }),
      /^The keys of `faults.byzantine` must be node numbers, such as 1, but one is 'traitor'\.$/,
    ],
    [
      () => explored({ faults: { byzantine: { 9: [] } } }),
      /^Each node in `faults.byzantine` must be a whole number from 0 to 4, but is 9\.$/,
    ],
    [
      () => explored({ faults: { byzantine: null } }),
      /^`faults.byzantine` must map node numbers to lists of messages, such as .*, but is null\.$/,
    ],
    [
      () => explored({ faults: { byzantine: 3 } }),
      /^Only fuzz\(\) can choose the traitors itself, as `byzantine: 3` asks/,
    ],
    [
      () => explored({ faults: { byzantine: new Map([[0, []]]) } }),
      /^`faults.byzantine` must .*, but is a Map\.$/,
    ],
    [
      () => explored({ limits: { steps: 3 } }),
      /^`limits` of explore has no option 'steps': it takes states, depth, copies\.$/,
    ],
    [() => explored({ limits: { states: 0 } }), /^`limits.states` .* of at least 1, but is 0\.$/],
    [() => explored({ limits: { depth: -1 } }), /^`limits.depth` .* of at least 0, but is -1\.$/],
    [() => explored({ workers: 0 }), /^`workers` must be a whole number from 1 to 64, but is 0\.$/],
    [() => explored({ workers: 65 }), /^`workers` must be a whole number .*, but is 65\.$/],
    [() => explored({ workers: 1.5 }), /^`workers` must be a whole number .*, but is 1\.5\.$/],
    [() => explored({ workers: '2' }), /^`workers` must be a whole number .*, but is '2'\.$/],
    [
      () => explored({ reduce: { symmetrical: true } }),
      /^`reduce` of explore has no option 'symmetrical': it takes dropDead, partialOrder, symmetry\.$/,
    ],
    [() => explored({ reduce: 1 }), /^`reduce` of explore takes .* as an object, but was given 1\.$/],
    [
      () => explored({ reduce: { symmetry: [[1, 2]] } }),
      /^`reduce.symmetry` must be true or false, but is an array of length 1\.$/,
    ],
    [() => explored({ reduce: { dropDead: 1 } }), /^`reduce.dropDead` must be true or false, but is 1\.$/],
    [
      () => explored({ reduce: { partialOrder: 'yes' } }),
      /^`reduce.partialOrder` must be true or false, but is 'yes'\.$/,
    ],
    [
      () => explored({ reduce: { symmetry: true } }),
      /^The system 'paxos-round' declares no interchangeable nodes\. .*remove `reduce.symmetry`\.$/,
    ],
    [
      () => exploreSymmetric({}, { fifo: true }),
      /does not support `reduce.symmetry` with FIFO channels\. Remove it/,
    ],
    [
      () => exploreSymmetric({ properties: [library.termination] }),
      /^The property 'termination' uses eventually\(\), .*`reduce.symmetry`\. Remove the reduction/,
    ],
    [
      () =>
        exploreSymmetric({
          properties: [
            library.sometimes<{ promised: number }>(
              'one has promised',
              ({ nodes: [, one] }) => one?.state?.promised === 1,
            ),
          ],
        }),
      /^The property 'one has promised' distinguishes nodes 1 and 2: .*remove `reduce.symmetry`/,
    ],
    [
      () => exploreSymmetric({ faults: { crash: { nodes: [2], atMost: 1 } } }),
      /^The system's `symmetry` declares nodes 1 and 2 interchangeable, but only node 2 may crash\. Change/,
    ],
  ],
  exploreSteps: [
    [() => call.exploreSteps().next(), /^explore takes a system.*undefined/],
    [
      () => call.exploreSteps(paxosRound(), { limits: 3 }).next(),
      /^`limits` of explore .*, but was given 3\.$/,
    ],
  ],
  fuzz: [
    [() => call.fuzz(), /^fuzz\(\) takes a system.*undefined/],
    [
      () => call.fuzz(paxosRound(), { steps: 9 }),
      /^fuzz\(\) has no option 'steps': it takes properties, seed, /,
    ],
    [
      () => call.fuzz(paxosRound(), { limits: { steps: 0 } }),
      /^`limits.steps` must be a whole number .*, but is 0\.$/,
    ],
    [
      () => call.fuzz(paxosRound(), { timing: 'sync' }),
      /must be one of synchronous, partial, asynchronous, but is 'sync'/,
    ],
    [() => call.fuzz(paxosRound(), { values: [] }), /^`values` of fuzz\(\) must be a list of inputs/],
    [() => call.fuzz(paxosRound(), { faults: { loss: 1 } }), /^`faults` of fuzz\(\) has no option 'loss'/],
    [
      () => call.fuzz(paxosRound(), { bound: {} }),
      /^`bound` of fuzz\(\) is empty\. Give `steps`, `rounds` or `ms`/,
    ],
    [
      () => call.fuzz(paxosRound(), { seed: null }),
      /^seed must be a finite number or a string, but is null\.$/,
    ],
  ],
  tolerance: [
    [() => call.tolerance(paxosRound(), few, {}), /^The first argument of tolerance\(\) must be a function/],
    [
      () => call.tolerance(paxosRound, { nodes: '4', traitors: [1] }, {}),
      /^`nodes` of tolerance\(\) must be an array.*4/,
    ],
    [() => call.tolerance(paxosRound, { nodes: [2], traitors: [1] }, {}), /has no size to try/],
    [
      () => call.tolerance(paxosRound, { nodes: [4, 10_000], traitors: [1] }, {}),
      /at most 1,000 nodes.*10,000/,
    ],
    [() => call.tolerance(call.gossip, few, {}), /^tolerance\(\) needs `properties`/],
    [() => call.tolerance(() => paxosRound(), few, consistent), /returned a system of 5 nodes/],
    [() => call.tolerance(() => {}, few, consistent), /which returned undefined/],
  ],
  toleranceSteps: [
    [() => call.toleranceSteps().next(), /must be a function/],
    [() => call.toleranceSteps(paxosRound, few, { trials: 9 }).next(), /has no option 'trials'/],
  ],
  compareSteps: [
    [() => call.compareSteps(3, {}).next(), /takes built-in experiments.*given 3/],
    [() => call.compareSteps(paxosRound, {}, { trials: 0 }).next(), /`trials` of compare/],
  ],
  fuzzSteps: [
    [() => call.fuzzSteps().next(), /^fuzz\(\) takes a system.*undefined/],
    [() => call.fuzzSteps(paxosRound(), { workers: 0 }).next(), /^`workers` must be .*, but is 0\.$/],
  ],
  possibleMoves: [
    [() => call.possibleMoves(), /^possibleMoves takes a system, such as .*, but was given undefined\.$/],
    [() => call.possibleMoves(paxosRound(), 3), /^`moves` of possibleMoves must be an array, but is 3\.$/],
    [
      () => call.possibleMoves(paxosRound(), [{}]),
      /^Move 1, \{\}, cannot be made: `move` must be one of start, crash, recover, timer, deliver, lose, duplicate, lie\.$/,
    ],
    [
      () => call.possibleMoves(paxosRound(), [], { loss: 1 }),
      /^possibleMoves has no option 'loss': it takes faults\.$/,
    ],
  ],
  replay: [
    [() => call.replay(), /^replay\(\) takes a system, such as .*, but was given undefined\.$/],
    [() => call.replay(paxosRound()), /^`moves` of replay\(\) must be an array, but is undefined\.$/],
    [
      () => call.replay(paxosRound(), [{}]),
      /^Move 1, \{\}, cannot be made: `move` must be one of start, crash, recover, timer, deliver, lose, duplicate, lie\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'crash', node: 5 }]),
      /^Move 1, .*, cannot be made: there is no node 5; the nodes are 0 to 4\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'timer', node: 0, name: 'wake' }]),
      /^Move 1, .*"name":"wake".*, cannot be made: that timer is not running\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'recover', node: 0 }]),
      /^Move 1, .*, cannot be made: node 0 has not crashed\.$/,
    ],
    [
      () => call.replay(paxosRound(), [3]),
      /^Move 1, 3, cannot be made: a move must be an object, such as \{ move: 'start', node: 0 \}\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'start', node: 0, faces: 3 }]),
      /^Move 1, .*, cannot be made: `faces` must be an array of whole numbers, one for each toss, but is 3\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'lose', from: 0, to: 1 }]),
      /^The message of move 1 must be an object with a string `type`, but is undefined\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'lie', from: 0, to: 77, message: { type: 'Last' } }]),
      /^Move 1, .*, cannot be made: there is no node 77; the nodes are 0 to 4\.$/,
    ],
    [
      () => call.replay(paxosRound(), [{ move: 'lie', from: 0, to: 0, message: { type: 'Last' } }]),
      /^Move 1, .*, cannot be made: a Byzantine node cannot send a message to itself\.$/,
    ],
    [
      () => call.replay(paxosRound(), [], { byzantine: {} }),
      /^replay\(\) has no option 'byzantine': it takes faults\.$/,
    ],
    [() => call.replay(paxosRound(), [], { faults: 3 }), /^`faults` of explore .*, but was given 3\.$/],
  ],
  always: propertyRefusals('always'),
  sometimes: propertyRefusals('sometimes'),
  eventually: propertyRefusals('eventually'),
  atEnd: propertyRefusals('atEnd'),
  obedience: 'a property',
  survivorAgreement: 'a property',
  totality: 'a property',
  unanimity: 'a property',
  obedienceTo: [
    [() => call.obedienceTo(-1), /at least 0, but is -1/],
    [() => call.obedienceTo('A'), /^`sender` of obedienceTo\(\) must be a whole number.*'A'/],
  ],
  termination: 'a property, which takes nothing',
  measure: [
    [() => call.measure(), /^measure\(\) takes a system.*undefined/],
    [
      () => call.measure(paxosRound()),
      /^The second argument of measure\(\) takes its options as an object.*undefined/,
    ],
    [() => call.measure(paxosRound(), {}), /^measure\(\) needs at least one function to measure, such as /],
    [() => call.measure(paxosRound(), { time: 3 }), /^The measure 'time' must be a function.*, but is 3\.$/],
    [
      () => call.measure(paxosRound(), { time: () => 'soon' }),
      /^The measure 'time' must return a finite number, or null for no value, but returned 'soon'\.$/,
    ],
    [() => call.measure(paxosRound(), { time: () => 1 }, { trials: 0 }), /^`trials` must be .*, but is 0\.$/],
  ],
  minimize: [
    [() => call.minimize(), /^minimize\(\) takes a system.*undefined/],
    [
      () => call.minimize(paxosRound(), run(paxosRound())),
      /^`properties\[0\]` must be created by always\(\), .* but is undefined\.$/,
    ],
    [
      () =>
        call.minimize(
          paxosRound(),
          run(paxosRound()),
          library.sometimes('once', () => true),
        ),
      /^minimize\(\) needs a property created by always\(\), but 'once' was created by sometimes\(\)\.$/,
    ],
    [
      () => call.minimize(paxosRound(), run(paxosRound()), library.consistency),
      /^The property 'consistency' does not fail in this run, so there is nothing to minimize\. Pass a run that violates it\.$/,
    ],
    [() => call.minimize(paxosRound(), {}, library.consistency), /^minimize\(\) needs a run.*an object/],
    [
      () => call.minimize(paxosRound(), { events: [], messages: [] }, library.consistency),
      /^minimize\(\) needs a run.*an object/,
    ],
  ],
  consistency: 'a property',
  validity: 'a property',
  decides: [
    [() => call.decides(), /^the value is undefined .*\. Use only null, .*\.$/],
    [() => call.decides(new Map()), /^the value is a Map\. Keep .* Use only .*\.$/],
    [() => call.decides([1, { at: Number.NaN }]), /^the value\[1\]\.at is NaN\. Use only .*\.$/],
  ],
  historyOf: [
    [() => call.historyOf(), /^historyOf takes a run, such as run\(system\), but was given undefined\.$/],
    [() => call.historyOf(one), /^`callsOf` of historyOf must be a function .*, but is undefined\.$/],
    [
      () => call.historyOf(one, () => 3),
      /^`callsOf` of historyOf must return an array of calls, .*, but returned 3 for node 0\.$/,
    ],
  ],
  conflictIn: [
    [() => call.conflictIn(), /^The history of conflictIn must be an array, but is undefined\.$/],
    [() => call.conflictIn([asked]), /^`apply` of a sequential object must be a function /],
    [() => call.conflictIn([asked], register, { most: 3 }), /^conflictIn has no option 'most'/],
  ],
  linearizable: 'a property',
  perKey: [
    [() => call.perKey(), /^`apply` of the object passed to perKey\(\) must be a function /],
    [() => call.perKey(register), /^`keyOf` of perKey\(\) must be a function /],
    [
      () =>
        call.linearize(
          [asked],
          call.perKey(register, () => undefined),
        ),
      /^`keyOf` of perKey\(\) returned no key for 'read'/,
    ],
  ],
  observed: [
    [() => call.observed(3, watcher), /^observed\(\) takes a system, .*, but was given 3\.$/],
    [() => call.observed(talk, { ...watcher, client: 1 }), /^observed\(\) has no option 'client': /],
    [
      () => call.observed(talk, { ...watcher, clients: 1 }),
      /^`clients` of observed\(\) must be an array, but is 1\.$/,
    ],
    [
      () => call.observed(talk, { ...watcher, clients: [] }),
      /^`clients` of observed\(\) is empty\. List at least one node/,
    ],
    [
      () => call.observed(talk, { ...watcher, clients: [2] }),
      /^A client of observed\(\) must be .* to 1, but is 2\.$/,
    ],
    [() => call.observed(talk, { ...watcher, calls: [] }), /^`calls` of observed\(\) must be a function /],
    [
      () => call.observed(talk, { ...watcher, object: 3 }),
      /^`apply` of the object passed to observed\(\) must be /,
    ],
  ],
  linearize: [
    [() => call.linearize(), /^The history of linearize must be an array, but is undefined\.$/],
    [() => call.linearize([3], register), /^history\[0\] takes its options as an object, but was given 3\.$/],
    [
      () => call.linearize([{ ...asked, node: -1 }], register),
      /^`node` of history\[0\] must be .*, but is -1\.$/,
    ],
    [
      () => call.linearize([asked, { ...asked, answered: 2 }], register),
      /^`answered` of history\[1\], which was called at 3 ms, must be a number of at least 3, but is 2\.$/,
    ],
    [
      () => call.linearize([{ ...asked, answered: null }], register),
      /^history\[0\] has an answer, but no answer time\. Set both `answer` and `answered`, or set both to null\.$/,
    ],
    [
      () => call.linearize([{ ...asked, operation: () => 1 }], register),
      /^operation of .* is a function\. Use only/,
    ],
    [
      () => call.linearize([asked]),
      /^`apply` of a sequential object must be a function .*, but is undefined\.$/,
    ],
    [
      () => call.linearize([asked], { ...register, apply: () => 3 }),
      /^the `apply` function of 'register' must return \[state, answer\] .*, but returned 3 for "read"\.$/,
    ],
    [
      () => call.linearize([asked], { ...register, apply: () => [Number.NaN, 1] }),
      /^the state that the `apply` function of 'register' returned is NaN\. Use only/,
    ],
    [
      () => call.linearize([asked], register, { most: 3 }),
      /^linearize has no option 'most': it takes limits\.$/,
    ],
    [
      () => call.linearize([asked], register, { limits: { steps: 0 } }),
      /^`limits\.steps` of linearize .*, but is 0\.$/,
    ],
  ],
  run: [
    [() => call.run(), /run takes a system.*undefined/],
    [() => call.run({ roles: [] }), /run takes a system.*an object/],
    [() => call.run({ nodes: 0, roles: [], inputs: [] }), /run takes a system.*an object/],
    [() => call.run(paxosRound(), { seeds: 1 }), /'seeds'.*seed/],
    [() => call.run(paxosRound(), { trial: -1 }), /trial.*-1/],
    [() => call.run(paxosRound(), { lose: 3 }), /`lose` must be/],
    [() => call.run(paxosRound(), { timers: [5, -1] }), /`timers` must be an array of timer delays in ms/],
  ],
  sample: [
    [() => call.sample(paxosRound), /sample takes a system.*a function/],
    [() => call.sample({ roles: [] }), /sample takes a system.*an object/],
    [() => call.sample(paxosRound(), 100), /sample.*100/],
    [() => call.sample(paxosRound(), { trials: 0.5 }), /trials.*0\.5/],
    [() => call.sample(paxosRound(), { confidence: 95 }), /confidence.*95/],
  ],
  solve: [
    [() => call.solve(), /^solve takes a system, such as .*, but was given undefined\.$/],
    [() => call.solve(paxosRound), /^solve takes a system.*a function \(call it: paxosRound\(\)/],
    [() => call.solve(paxosRound(), 0.2), /^solve takes its options as an object, but was given 0\.2\.$/],
    [
      () => call.solve(paxosRound(), { loss: 0.2 }),
      /^solve has no option 'loss': it takes outcomes, unknowns, counts, given, limits\.$/,
    ],
    [
      () => call.solve(paxosRound({ delay: library.exponential(1) })),
      /^solve needs constant message delays, .* exponential delays\. Set delay: constant\(ms\)/,
    ],
    [() => call.solve(system({ nodes: 1, role: role({ start }) })), /^solve needs an outcome/],
    [() => call.solve(paxosRound(), { outcomes: {} }), /^solve needs an outcome/],
    [
      () => call.solve(paxosRound(), { outcomes: ['success'] }),
      /^`outcomes` of solve takes its options as an object, but was given an array of length 1\.$/,
    ],
    [
      () => call.solve(paxosRound(), { outcomes: { sure: true } }),
      /^The outcome 'sure' must be a function of how the run ended, but is true\.$/,
    ],
    [
      () => call.solve(paxosRound(), { outcomes: { sure: () => 1 } }),
      /^The outcome 'sure' must return true or false, but returned 1\.$/,
    ],
    [
      () => call.solve(paxosRound(), { unknowns: 'loss' }),
      /^`unknowns` of solve must be an array, but is 'loss'\.$/,
    ],
    [
      () => call.solve(paxosRound(), { unknowns: [2] }),
      /^`unknowns\[0\]` of solve must be a non-empty string, but is 2\.$/,
    ],
    [
      () => call.solve(paxosRound(), { unknowns: ['lost'] }),
      /^Cannot solve for 'lost': it is not a valid unknown\. Use a name such as 'loss', /,
    ],
    [
      () => call.solve(paxosRound({ loss: 0.1 }), { unknowns: ['loss 0.2'] }),
      /^Cannot solve for 'loss 0\.2': no link has that loss rate\. The rates are: 0\.1\.$/,
    ],
    [
      () => call.solve(paxosRound(), { unknowns: ['crash'] }),
      /^Cannot solve for 'crash': this system has no random crash/,
    ],
    [
      () => call.solve(paxosRound(), { unknowns: ['toss coin'] }),
      /^Cannot solve for 'toss coin': no node calls flip\('coin', …\)\. This protocol has no flips\.$/,
    ],
    [
      () => call.solve(paxosRound(), { limits: { depth: 3 } }),
      /^`limits` of solve has no option 'depth': it takes states, draws, remainder, work\.$/,
    ],
    [
      () => call.solve(paxosRound(), { limits: { remainder: 2 } }),
      /^`limits\.remainder` must be a number from 0 to 1, but is 2\. For 2%, write 0\.02\.$/,
    ],
    [() => call.solve(paxosRound(), { counts: 3 }), /^`counts` of solve takes its options as an object/],
    [
      () => call.solve(paxosRound(), { counts: { sent: 3 } }),
      /^The count 'sent' must be a function that returns a number for each event, but is 3\.$/,
    ],
    [
      () => call.solve(paxosRound(), { counts: { sent: () => 'many' } }),
      /^The count 'sent' must return a finite number for every event, but returned 'many' for start at node 0\.$/,
    ],
    [
      () => call.solve(paxosRound(), { given: true }),
      /^`given` of solve must be a function of how the run ended, but is true\.$/,
    ],
    [
      () => call.solve(paxosRound(), { given: () => 1 }),
      /^The `given` condition must return true or false, but returned 1\.$/,
    ],
    [
      () => call.solve(paxosRound(), { given: () => false }),
      /^The `given` condition is false at the end of every run, so conditional/,
    ],
    [
      () => call.solve(paxosRound(), { given: () => true, counts: { sent: library.messagesSent } }),
      /^solve cannot combine `counts` with `given`.* Compute sent in a separate call without `given`\.$/,
    ],
    [
      () => call.solve(paxosRound(), { limits: { states: 0 } }),
      /^`limits\.states` .* of at least 1, but is 0\.$/,
    ],
    [
      () => call.solve(paxosRound(), { limits: { draws: 1e6 } }),
      /^`limits\.draws` must be a whole number from 1 to 30000, but is 1000000\.$/,
    ],
    [
      () => call.solve(paxosRound({ nodes: 2 })).outcomes.success.at(20),
      /^The loss rate passed to at\(\) must be a number from 0 to 1, but is 20\. For 20%, write 0\.2\.$/,
    ],
    [
      () => call.solve(paxosRound({ nodes: 2 })).outcomes.success.toLatex('x'),
      /^The argument of toLatex\(\) must be one of p, q, but is 'x'\.$/,
    ],
    [
      () => call.solve(paxosRound(), { limits: { states: 1 } }).outcomes.success.at(0.2),
      /^solve stopped at the state limit \(limits\.states is 1\), .* \.lower and \.upper bounds/,
    ],
  ],
  solveSteps: [
    [() => call.solveSteps(paxosRound).next(), /^solve takes a system.*a function/],
    [() => call.solveSteps(paxosRound(), { outcomes: {} }).next(), /^solve needs an outcome/],
  ],
  messagesSent: 'is called by solve, with what happens; types are enough',
  gridPoints: [
    [() => call.gridPoints(), /grid.*undefined/],
    [() => call.gridPoints([3]), /grid.*an array of length 1/],
    [() => call.gridPoints({ loss: [] }), /empty list for 'loss'/],
  ],
  rare: [
    [() => call.rare(paxosRound), /^rare\(\) takes a system.*a function/],
    [() => call.rare(paxosRound(), 100), /^rare\(\) takes its options as an object, but was given 100\.$/],
    [
      () => call.rare(library.twoGenerals()),
      /^`outcome` must be one of both, alone, neither, but is undefined\.$/,
    ],
    [() => call.rare(paxosRound(), { outcome: 'win' }), /^`outcome` must be .*'win'/],
    [() => call.rare(paxosRound(), { level: 3 }), /^`level` must be a function from .*, but is 3\.$/],
    [() => call.rare(paxosRound(), { level: () => 'x' }), /^The level must return a finite number.*'x'/],
    [() => call.rare(paxosRound(), { population: 1 }), /^`population` must be .*, but is 1\.$/],
    [() => call.rare(paxosRound(), { repetitions: 9 }), /^`repetitions` must be .*, but is 9\.$/],
    [() => call.rare(paxosRound(), { confidence: 95 }), /confidence.*95/],
  ],
  range: [
    [() => call.range(), /first number.*undefined/],
    [() => call.range(0, 'x', 1), /last number.*'x'/],
    [() => call.range(0, 1, 0), /step.*is 0/],
  ],
  sweep: [
    [() => call.sweep(), /sweep takes an experiment.*undefined/],
    [() => call.sweep(paxosRound(), {}), /sweep takes an experiment.*an object/],
    [() => call.sweep(paxosRound, 3), /grid.*3/],
    [() => call.sweep(paxosRound, {}, { point: 1 }), /'point'/],
    [() => call.sweep(() => 3, {}), /takes a system.*3/],
  ],
  sampleSteps: [
    [() => call.sampleSteps().next(), /sample takes a system.*undefined/],
    [
      () => call.sampleSteps(paxosRound(), { workers: 0 }).next(),
      /`workers` must be.*from 1 to 256, but is 0/,
    ],
  ],
  sweepSteps: [
    [() => call.sweepSteps().next(), /sweep takes an experiment.*undefined/],
    [() => call.sweepSteps(paxosRound, { loss: 2 }).next(), /`loss` of paxos-round.*2/],
  ],
  decisionsIn: 'gets the end of a run from the engines; types are enough',
});
