/*
 * Computes one loss curve or attack and prints its result and its times in seconds as JSON.
 *
 * Usage: measure-once.ts NAME plain|sweep|attack [CHECKOUT]. With CHECKOUT, it uses the library built there.
 */
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runPlainLoop } from './plain-loop.ts';
import { allDecide, OWN_PROTOCOLS, type OwnProtocol } from './protocols.ts';

const [name = '', engine, checkout] = process.argv.slice(2);
if (checkout !== undefined) {
  const library = pathToFileURL(resolve(checkout, 'dist', 'index.js')).href;
  registerHooks({ resolve: (name, context, next) => next(name === 'quorumlab' ? library : name, context) });
}
const { machine, sweep, system, uniform } = await import('quorumlab');
const { ATTACKS } = await import('./attacks.ts');
const LOSSES = [0.1, 0.2, 0.3, 0.4, 0.5];

function computeRates(protocol: OwnProtocol): number[] {
  const { nodes, trials } = protocol;
  if (engine === 'plain')
    return LOSSES.map(
      (loss) =>
        Array.from({ length: trials }, () => runPlainLoop(protocol, loss)).filter(Boolean).length / trials,
    );
  const role = machine(protocol.handlers);
  const inputs = Array.from({ length: nodes }, (_, id) => id % 2);
  const build = ({ loss = 0 }) =>
    system({ nodes, role, inputs, network: { loss, delay: uniform(1, 3) }, outcomes: { allDecide } });
  return sweep(build, { loss: LOSSES }, { trials, workers: 1 }).points.map(
    ({ sample }) => sample.allDecide.rate,
  );
}

const start = { cpu: process.cpuUsage(), time: performance.now() };
const result = engine === 'attack' ? ATTACKS[name]?.() : computeRates(OWN_PROTOCOLS[name] as OwnProtocol);
const { user, system: kernel } = process.cpuUsage(start.cpu);
console.log(
  JSON.stringify({ result, cpu: (user + kernel) / 1e6, elapsed: (performance.now() - start.time) / 1e3 }),
);
