/*
 * Runs one engine on one protocol in one style, and prints its result and CPU time as JSON.
 *
 * Usage: measure-once.ts paxos|raft sample|explore|fuzz role|machine [CHECKOUT]. With CHECKOUT, it uses the library built there.
 */
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AnyRole, End, System } from 'quorumlab';

const [protocol, engine, style, checkout] = process.argv.slice(2);
if (checkout !== undefined) {
  const library = pathToFileURL(resolve(checkout, 'dist', 'index.js')).href;
  registerHooks({ resolve: (name, context, next) => next(name === 'quorumlab' ? library : name, context) });
}
const { explore, fuzz, sample, system, uniform } = await import('quorumlab');
const isRaft = protocol === 'raft';
const model = await (isRaft
  ? import('../../test/engines/models/raft.ts')
  : import('../../test/engines/models/paxos.ts'));

async function loadRoles(): Promise<readonly AnyRole[]> {
  if (style === 'role') return model.default().roles;
  if (isRaft) return Array(3).fill((await import('./raft.ts')).server);
  const { proposer, acceptor } = await import('./paxos.ts');
  return [proposer, proposer, acceptor, acceptor, acceptor];
}

const roles = await loadRoles();
const succeeds = ({ nodes }: End<{ commit: number }>): boolean =>
  nodes.some(({ state, decided }) => (isRaft ? state.commit > 15 : decided !== undefined));
const measured: System<'succeeds'> = system({
  nodes: roles.length,
  role: (id) => roles[id] as AnyRole,
  network: { delay: uniform(5, 15), loss: isRaft ? 0 : 0.3 },
  outcomes: { succeeds },
  until: 3000,
});

function runEngine(): number {
  const { properties } = model;
  if (engine === 'sample') return sample(measured, { trials: isRaft ? 2000 : 30_000 }).succeeds.count;
  if (engine === 'explore')
    return explore(measured, { properties, faults: {}, limits: { depth: 11 } }).states;
  const faults = { lose: 'any', duplicate: 1000, crash: 1000, recover: 1000 } as const;
  return fuzz(measured, { properties, faults, limits: { steps: 300_000 } }).runs;
}

const before = process.cpuUsage();
const result = runEngine();
const { user, system: kernel } = process.cpuUsage(before);
console.log(JSON.stringify({ result, seconds: (user + kernel) / 1e6 }));
