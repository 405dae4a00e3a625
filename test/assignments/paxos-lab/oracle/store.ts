/* The statements of the store's stages, tested in random runs. */
import assert from 'node:assert';
import type { AnyRole } from 'quorumlab';
import { Cluster, type Packet, World } from './cluster.ts';

interface Call {
  readonly command: { client: number; seq: number; op: string; key: string; value: string };
  readonly called: number;
  answered?: number;
  result?: string;
}

const CLIENTS = [3, 4];

/** Tries every order of the answered calls that respects their times. */
function isLinearizable(
  calls: readonly Call[],
  data: Record<string, string> = {},
  tried = new Set<string>(),
): boolean {
  const position = JSON.stringify([calls.map(({ called }) => called), data]);
  if (tried.has(position)) return false;
  tried.add(position);
  const canBeFirst = (call: Call): boolean => {
    const { op, key, value } = call.command;
    const result = op === 'put' ? value : (data[key] ?? '') + value;
    return (
      result === call.result &&
      calls.every(({ answered }) => answered! > call.called) &&
      isLinearizable(
        calls.filter((other) => other !== call),
        { ...data, [key]: result },
        tried,
      )
    );
  };
  return calls.length === 0 || calls.some(canBeFirst);
}

/** A cluster with clients that make random calls. */
class Service {
  readonly cluster: Cluster;
  replyLoss = 0;
  answers = 0;
  private readonly calls: Call[] = [];
  private readonly pending = new Map<number, Call>();
  private readonly world: World;
  private readonly callsPerClient: number;
  private clock = 0;

  constructor(world: World, callsPerClient = 3) {
    this.world = world;
    this.callsPerClient = callsPerClient;
    this.cluster = new Cluster(world, { onReply: (client, reply) => this.receive(client, reply) });
  }

  callServer(client: number, server: number): void {
    const { world, calls, pending } = this;
    if (!pending.has(client)) {
      const seq = calls.filter(({ command }) => command.client === client).length + 1;
      if (seq > this.callsPerClient) return;
      const op = world.pick(['append', 'append', 'append', 'get', 'put']);
      const value = op === 'get' || world.random() < 0.1 ? '' : String(calls.length % 10);
      calls.push({
        command: { client, seq, op, key: world.pick([...'kkkkkm']), value },
        called: this.clock++,
      });
      pending.set(client, calls.at(-1)!);
    }
    this.cluster.submit(client, server, { type: 'Call', command: pending.get(client)!.command });
  }

  /** Runs in time, and throws unless all calls are answered, with a linearizable history. */
  finish(beforeEvent = (): void => {}): void {
    const { world } = this;
    const servers = CLIENTS.map(() => world.pick(world.ids));
    const call = (client: number, i: number): void =>
      this.callServer(client, servers[i]!++ % world.ids.length);
    const isDone = (): boolean => {
      beforeEvent();
      for (const [i, client] of CLIENTS.entries())
        if (!this.pending.has(client) && world.random() < 0.3) call(client, i);
      return this.answers === CLIENTS.length * this.callsPerClient;
    };
    const client = { every: 200, act: () => CLIENTS.forEach(call) };
    const events = 5000 + 500 * this.callsPerClient;
    assert(this.cluster.heal({ isDone, delays: [1, 5], client }, events), 'A call is not answered.');
    assert(isLinearizable(this.calls), 'A history is not linearizable.');
  }

  private receive(client: number, { seq, result }: { seq: number; result: string }): void {
    assert(
      CLIENTS.includes(client) && typeof seq === 'number' && typeof result === 'string',
      'A reply is malformed.',
    );
    const call = this.pending.get(client);
    if (call?.command.seq !== seq || this.world.random() < this.replyLoss) return;
    Object.assign(call, { result, answered: this.clock++ });
    this.pending.delete(client);
    this.answers += 1;
  }
}

/** Stage 1: a reliable network, on which one server crashes. A server on its own answers no write. */
export function requireFailover(role: AnyRole): void {
  const world = new World(role, 3);
  for (let run = 0; run < 300; run++) {
    const service = new Service(world);
    let events = Math.floor(world.random() * world.pick([20, 100, 300]));
    service.finish(() => {
      if (events-- === 0) service.cluster.up = world.pickSome(2);
    });
  }
  for (const server of world.ids) {
    const cluster = new Cluster(world, { onReply: () => assert.fail('A server answers on its own.') });
    cluster.up = [server];
    const command = { client: 3, seq: 1, op: 'put', key: 'k', value: 'a' };
    const act = (): void => cluster.submit(3, server, { type: 'Call', command });
    cluster.heal({ isDone: () => false, delays: [1, 5], client: { every: 600, act } }, 500);
  }
}

/** Stages 2 and 3: an asynchronous network, with restarts or with one server that stays down. */
export function requireStore(role: AnyRole, restarts: boolean): void {
  const world = new World(role, 3);
  for (let run = 0; run < 1000; run++) {
    const service = new Service(world);
    const { cluster } = service;
    service.replyLoss = 0.2;
    cluster.disturb({
      prompt: (server) => service.callServer(world.pick(CLIENTS), server),
      restarts,
      epochs: world.pick([5, 15, 30]),
    });
    cluster.loseMessages();
    service.replyLoss = 0;
    if (!restarts) cluster.up = world.pickSome(world.pick([2, 2, 3]));
    service.finish();
  }
}

/** Stage 4: long runs, in which one server is always down, and old messages return. */
export function requireCompaction(role: AnyRole): void {
  const world = new World(role, 3);
  for (const switchRate of [0, 0.02, 0.05, 0.1, 0.1, 0.2, 0.3, 0.5]) {
    const service = new Service(world, 100);
    const { cluster } = service;
    const sent: Packet[] = [];
    let answers = 0;
    service.replyLoss = 0.1;
    cluster.up = world.pickSome(2);
    service.finish(() => {
      sent.push(...cluster.inFlight);
      if (world.random() < 0.1) cluster.loseMessages();
      if (service.answers === answers) return;
      answers = service.answers;
      for (const id of cluster.up)
        assert(JSON.stringify(cluster.getState(id)).length <= 5000, 'A state is too large.');
      cluster.inFlight.push(...sent.slice(-200).filter(() => world.random() < 0.01));
      if (world.random() >= switchRate) return;
      const returning = world.ids.find((id) => !cluster.up.includes(id))!;
      cluster.up = [returning, world.pick(cluster.up)];
      cluster.restart(returning);
    });
  }
}
