/** The invalid arguments that the functions of `quorumlab/adversaries` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { paxosRound } from '../../../src/index.js';
import { call, testRefusals } from './refusals.js';

testRefusals('adversaries', {
  defeat: [
    [() => call.defeat(), /defeat\(\) takes a system.*undefined/],
    [() => call.defeat(paxosRound), /a function \(call it/],
    [() => call.defeat(paxosRound(), 'win'), /goal of defeat\(\).*'win'/],
    [() => call.defeat(paxosRound(), 'success', { runs: 1 }), /'runs'.*limits/],
    [() => call.defeat(paxosRound(), 'success', { limits: { runs: 0 } }), /limits\.runs.*is 0/],
  ],
  lastMessage: [
    [() => call.lastMessage(), /^The role of node 0 must be a role, .*undefined/],
    [() => call.lastMessage(library.general(1), { deadline: 'dawn' }), /^`deadline` .* but is 'dawn'\.$/],
  ],
  bivalence: [
    [() => call.bivalence(library.ownBit), /^bivalence\(\) takes its options as an object.*undefined/],
    [() => call.bivalence(3, { nodes: 2 }), /^The role of node 0 must be a role, .*3/],
    [
      () => call.bivalence(library.ownBit, { nodes: 99 }),
      /^`nodes` of bivalence\(\) .* from 1 to 12, but is 99\.$/,
    ],
  ],
  covering: [
    [() => call.covering(library.ownBit), /^covering\(\) takes its options as an object.*undefined/],
    [() => call.covering(3, { nodes: 3, traitors: 1 }), /^The role of node 0 must be a role, .*3/],
    [() => call.covering(library.ownBit, { nodes: 3 }), /^`traitors` of covering\(\) .*undefined/],
  ],
  rerun: [
    [() => call.rerun(), /^rerun\(\) needs the witness of a refutation, .*undefined/],
    [() => call.rerun({ moves: [] }), /^rerun\(\) needs the witness of a refutation, .*an object/],
  ],
});
