/** The invalid arguments that the functions of `quorumlab/stats` refuse. */
// @module-tag quick
import { call, testRefusals } from './refusals.js';

testRefusals('stats', {
  wilson: [
    [() => call.wilson(), /trials.*undefined/],
    [() => call.wilson(11, 10), /count.*11/],
    [() => call.wilson(5, 10, 95), /confidence.*95/],
  ],
});
