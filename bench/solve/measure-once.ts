/*
 * Measures one cold call of `solve`, and prints the milliseconds, states and degree.
 *
 * usage: node measure-once.ts EXPERIMENT PARAMETERS
 */
import { experimentNamed, solve } from '../../dist/index.js';

const [name = 'paxos-round', parameters = '{}'] = process.argv.slice(2);
const system = experimentNamed(name)(JSON.parse(parameters));
const begin = performance.now();
const { outcomes, states } = solve(system as Parameters<typeof solve>[0]);
const milliseconds = performance.now() - begin;
const degree = Math.max(...Object.values(outcomes).map((one) => one.degree));
console.log(JSON.stringify({ milliseconds, states, degree }));
