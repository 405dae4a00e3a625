/*
 * Computes one loss curve or attack on one thread, and prints its result and CPU time as JSON.
 *
 * Usage: measure-once.ts NAME plain|sweep|compare|tolerance|fuzz [CHECKOUT]. With CHECKOUT, it uses the library built there.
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
const protocol = OWN_PROTOCOLS[name] as OwnProtocol;
const { nodes } = protocol;
const trials = Math.ceil(protocol.trials * Number(process.env.SCALE ?? 1));
const losses = [0.1, 0.2, 0.3, 0.4, 0.5];
const role = machine(protocol.handlers);
const inputs = Array.from({ length: nodes }, (_, id) => id % 2);
const build = ({ loss = 0 }) => system({ nodes, role, inputs, network: { loss, delay: uniform(1, 3) }, outcomes: { allDecide } });

function computeRates(): number[] {
  if (engine === 'sweep')
    return sweep(build, { loss: losses }, { trials, workers: 1 }).points.map(({ sample }) => sample.allDecide.rate);
  return losses.map((loss) => Array.from({ length: trials }, () => runPlainLoop(protocol, loss)).filter(Boolean).length / trials);
}

const start = process.cpuUsage();
const rates = computeRates();
const { user, system: kernel } = process.cpuUsage(start);
console.log(JSON.stringify({ rates, seconds: (user + kernel) / 1e6 }));
