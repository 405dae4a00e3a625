/** The invalid arguments that the functions of `quorumlab/model` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { start } from './fixtures.js';
import { call, testRefusals } from './refusals.js';

const action = 'plain data; the engine refuses a wrong one where a handler returns it, and names the handler';

testRefusals('model', {
  broadcast: action,
  cancelTimer: action,
  decide: action,
  send: action,
  setTimer: action,
  toss: action,
  flip: action,
  toEveryone: [
    [() => call.toEveryone(), /toEveryone.*undefined/],
    [() => call.toEveryone({ type: 'Collect' }), /toEveryone.*an object/],
  ],
  ArgumentError: 'an error',
  ProtocolError: 'an error',
  runUnwatched: [
    [() => call.runUnwatched(), /runUnwatched.*undefined/],
    [() => call.runUnwatched(5), /runUnwatched takes a function.*number/],
  ],
  constant: [
    [() => call.constant(), /constant delay.*undefined/],
    [() => call.constant(-1), /-1/],
  ],
  uniform: [
    [() => call.uniform(), /uniform delay.*undefined/],
    [() => call.uniform(2, 1), /at least 2, but is 1/],
  ],
  exponential: [
    [() => call.exponential(), /exponential delay.*undefined/],
    [() => call.exponential(Infinity), /Infinity/],
  ],
  pareto: [
    [() => call.pareto(1, 3), /pareto\(\) must be an object such as \{ least: 1, shape: 3 \}, but is 1/],
    [() => call.pareto({ shape: 3 }), /minimum of a Pareto delay.*undefined/],
    [() => call.pareto({ least: 1, shape: 0 }), /shape.*is 0/],
  ],
  longestDelay: [
    [() => call.longestDelay(), /`delay` must be.*undefined/],
    [() => call.longestDelay(true), /`delay` must be.*true/],
    [() => call.longestDelay({ law: 'constant', delay: -1 }), /-1/],
  ],
  machine: [
    [() => call.machine(), /machine.*undefined/],
    [() => call.machine({ start }), /`state` of machine.*a function.*undefined/],
    [() => call.machine({ state: { round: 0 } }), /`state` of machine.*an object.*state: \(\) =>/],
    [() => call.machine({ state: start, timers: {} }), /'timers'.*on, timer/],
    [() => call.machine({ state: start, start: null }), /'start' must be a function, but is null/],
    [() => call.machine({ state: start, on: { Ping: 'pong' } }), /on Ping.*'pong'/],
    [() => call.machine({ state: start, stable: 'round' }), /`stable`.*array of field names.*'round'/],
    [() => call.machine({ state: start, stable: [3] }), /`stable`.*field names.*3/],
    [() => call.machine({ state: start, needs: { fifo: true } }), /'fifo'.*inOrder/],
  ],
  role: [
    [() => call.role(), /role.*undefined/],
    [() => call.role({}), /role.*no `start` handler/],
    [() => call.role({ start, onn: {} }), /'onn'.*start, on/],
    [() => call.role({ start: 3 }), /'start' must be a function, but is 3/],
    [() => call.role({ start, on: { Ping: 'pong' } }), /on Ping.*'pong'/],
    [() => call.role({ start, timer: [() => 1] }), /timer.*an array of length 1/],
  ],
  system: [
    [() => call.system(), /system.*undefined/],
    [() => call.system({ nodes: 0, role: { start } }), /nodes.*is 0/],
    [() => call.system({ nodes: 1 }), /role of node 0.*undefined/],
    [() => call.system({ nodes: 1, role: { start }, name: 7 }), /name.*7/],
    [() => call.system({ nodes: 1, role: { start }, parameters: 'abc' }), /parameters.*'abc'/],
    [() => call.system({ nodes: 1, role: { start }, exact: { x: 'y' } }), /exact.*'x'/],
    [() => call.system({ nodes: 1, role: { start }, network: { los: 1 } }), /'los'.*loss/],
  ],
  perhaps: [
    [() => call.perhaps(), /^`chance` of perhaps\(\) must be a number from 0 to 1, but is undefined\.$/],
    [
      () => call.perhaps(20, { start }, { start }),
      /^`chance` of perhaps\(\) .* from 0 to 1, but is 20\. For 20%, write 0\.2\.$/,
    ],
    [
      () => call.perhaps(0.2, { start }),
      /^The role passed to perhaps\(\) must be a role, .*, but is undefined\.$/,
    ],
    [
      () => call.perhaps(0.2, { on: {} }, { start }),
      /^The strategy passed to perhaps\(\) must be a role.*no `start` handler/,
    ],
    [
      () => call.perhaps(0.2, { start }, { start, timers: {} }),
      /^The role passed to perhaps\(\) has no option 'timers'/,
    ],
  ],
  stopping: [
    [() => call.stopping(), /^The role passed to stopping\(\) must be a role, .*, but is undefined\.$/],
    [
      () => call.stopping(library.ownBit, {}),
      /^stopping\(\) needs exactly one of `after` and `within`: the number of messages/,
    ],
    [
      () => call.stopping(library.ownBit, { after: 1, within: 2 }),
      /^stopping\(\) needs exactly one of `after` and `within`/,
    ],
    [
      () => call.stopping(library.ownBit, { after: -1 }),
      /^`after` of stopping\(\) .* at least 0, but is -1\.$/,
    ],
    [() => call.stopping(library.ownBit, { within: 0.5 }), /^`within` of stopping\(\) .*, but is 0\.5\.$/],
  ],
  inRounds: [
    [() => call.inRounds({ rounds: 0, values: [0], send: start, receive: start }), /rounds.*0/],
    [() => call.inRounds({ rounds: 1, values: 2, send: start, receive: start }), /values.*2/],
    [() => call.inRounds({ rounds: 1, values: [0], send: start }), /receive.*undefined/],
  ],
  together: [
    [() => call.together(), /together.*undefined/],
    [() => call.together({ acceptor: 3 }), /acceptor.*3/],
    [() => call.together({ acceptor: { start, onn: {} } }), /acceptor.*'onn'/],
  ],
});
