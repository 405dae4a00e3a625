/*
 * Computes one loss curve or attack and prints its result and its times in seconds as JSON.
 *
 * Usage: measure-once.ts NAME plain|sweep|attack|plain-rounds|rounds [CHECKOUT]. With CHECKOUT, it uses the library built there.
 */
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { defineKing, runPlainRounds, SIZES } from './king-in-rounds.ts';
import { runPlainLoop } from './plain-loop.ts';
import { allDecide, OWN_PROTOCOLS, type OwnProtocol } from './protocols.ts';

const [name = '', engine, checkout] = process.argv.slice(2);
if (checkout !== undefined) {
  const library = pathToFileURL(resolve(checkout, 'dist', 'index.js')).href;
  registerHooks({ resolve: (name, context, next) => next(name === 'quorumlab' ? library : name, context) });
}
const { compare, inRounds, machine, range, sweep, system, uniform } = await import('quorumlab');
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

/** The plain loop in rounds is too quick to time, so it runs this many times the trials. */
const repeats = engine === 'plain-rounds' ? 20 : 1;

function computeRatesInRounds(): unknown[] {
  const size = SIZES[name]!;
  const { nodes, depth, traitors } = size;
  const [loss, trials] = [range(0, 0.5, 0.05), 1_000];
  if (engine === 'plain-rounds') return loss.map((rate) => runPlainRounds(size, rate, repeats * trials));
  const build = () => system({ nodes, role: inRounds(defineKing(depth)) });
  return compare({ King: build }, { traitors, loss }, { trials, workers: 1 }).map(
    ({ success }) => success.rate,
  );
}

function compute(): unknown {
  if (engine === 'attack') return ATTACKS[name]?.();
  return engine?.endsWith('rounds')
    ? computeRatesInRounds()
    : computeRates(OWN_PROTOCOLS[name] as OwnProtocol);
}

const start = { cpu: process.cpuUsage(), time: performance.now() };
const result = compute();
const { user, system: kernel } = process.cpuUsage(start.cpu);
console.log(
  JSON.stringify({
    result,
    cpu: (user + kernel) / 1e6 / repeats,
    elapsed: (performance.now() - start.time) / 1e3 / repeats,
  }),
);
